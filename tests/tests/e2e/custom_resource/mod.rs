//! Tests `CustomResourceEmulator` over gRPC, against a stub of Lambda and S3.

use std::collections::{BTreeMap, VecDeque};
use std::sync::{Arc, Mutex};
use std::time::Duration;

use serde_json::{Value as Json, json};
use tests::harness::endpoint::{Endpoint, Reply};

use crate::support::{Lifecycle, Provider, Recorded, assert_error, secret};

mod recovery;
mod slow;

const TOKEN: &str = "cloudformation:CustomResourceEmulator";

/// The function's reaction to one event.
enum Reaction {
    /// Successive reads of the response object return these bodies; the last one stays.
    Upload(Vec<String>),
    /// Lambda rejects the invocation with this error code.
    Reject(&'static str),
}

fn respond(status: &str, id: &str) -> Reaction {
    Reaction::Upload(vec![body(status, id)])
}

fn body(status: &str, id: &str) -> String {
    json!({"Status": status, "PhysicalResourceId": id, "Reason": "no room"}).to_string()
}

#[derive(Default)]
struct Aws {
    reactions: VecDeque<Reaction>,
    /// Each delivered event as `function RequestType PhysicalResourceId`, followed by the old and new `Name` property.
    events: Vec<String>,
    objects: BTreeMap<String, Vec<String>>,
}

impl Aws {
    fn handle(&mut self, head: &str, body: &str) -> Reply {
        let [method, path] = [0, 1].map(|index| head.split(' ').nth(index).unwrap());
        let (status, body) = match (method, self.objects.get_mut(path)) {
            ("POST", _) => self.invoke(path, &serde_json::from_str(body).unwrap()),
            ("DELETE", _) => (if self.objects.remove(path).is_some() { 204 } else { 404 }, String::new()),
            (_, Some(versions)) if versions.len() > 1 => (200, versions.remove(0)),
            (_, Some(versions)) if versions.len() == 1 => (200, versions[0].clone()),
            _ if path.starts_with("/responses/") => (404, "<Error><Code>NoSuchKey</Code></Error>".to_owned()),
            _ => (404, "<Error><Code>NoSuchBucket</Code></Error>".to_owned()),
        };
        Reply::Says(status, "application/octet-stream", body)
    }

    fn invoke(&mut self, path: &str, event: &Json) -> (u16, String) {
        let versions = match self.reactions.pop_front().unwrap_or_else(|| respond("FAILED", "")) {
            Reaction::Reject(code) => return (409, json!({"__type": code}).to_string()),
            Reaction::Upload(versions) => versions,
        };
        let function = path.trim_end_matches("/invocations").rsplit("%3A").next().unwrap();
        let [kind, id, request] =
            ["RequestType", "PhysicalResourceId", "RequestId"].map(|key| event[key].as_str().unwrap_or("-"));
        let names = ["OldResourceProperties", "ResourceProperties"].map(|key| event[key]["Name"].as_str());
        let names = names.into_iter().flatten().collect::<Vec<_>>().join(">");
        self.events.push(format!("{function} {kind} {id} {names}").trim_end().to_owned());
        self.objects.insert(format!("/responses/custom/{request}.json"), versions);
        (202, String::new())
    }
}

fn serve<const N: usize>(reactions: [Reaction; N]) -> (Endpoint, Arc<Mutex<Aws>>) {
    let aws = Arc::new(Mutex::new(Aws { reactions: reactions.into(), ..Aws::default() }));
    let shared = aws.clone();
    let endpoint = Endpoint::scripted(move |head, body| shared.lock().unwrap().handle(head, body)).unwrap();
    (endpoint, aws)
}

async fn start<const N: usize>(reactions: [Reaction; N]) -> (Provider, Lifecycle, Arc<Mutex<Aws>>) {
    let (endpoint, aws) = serve(reactions);
    let unused = Endpoint::start(Reply::Says(400, "text/plain", String::new())).unwrap();
    let settings = json!({"endpoints": {"s3": endpoint.url(), "lambda": endpoint.url()}});
    let provider = Provider::start_with(unused.url(), settings, &[("PULUMI_AWS_NATIVE_RPC_LOG", "-")]).await;
    let custom = provider.resource(TOKEN);
    (provider, custom, aws)
}

fn inputs(function: &str) -> Json {
    json!({
        "bucketName": "responses", "bucketKeyPrefix": "custom", "resourceType": "Custom::Thing",
        "serviceToken": format!("arn:aws:lambda:us-east-1:123456789012:function:{function}"),
        "customResourceProperties": {"Password": secret("hunter2hunter2")},
    })
}

#[tokio::test]
async fn missing_physical_id_falls_back_and_response_objects_are_deleted() {
    let (_provider, custom, aws) =
        start([respond("SUCCESS", ""), respond("SUCCESS", ""), respond("SUCCESS", "")]).await;
    let created = custom.create(&inputs("f")).await.unwrap();
    custom.delete(&custom.update(&created, &inputs("g")).await.unwrap()).await.unwrap();
    let (aws, id) = (aws.lock().unwrap(), created.id);
    assert_eq!(aws.events, ["f Create -".to_owned(), format!("g Update {id}"), format!("g Delete {id}")]);
    assert!(id.len() == 36 && aws.objects.is_empty());
}

#[tokio::test]
async fn no_echo_data_and_echoed_secrets_are_secret() {
    let data = json!({"Url": "db://app:hunter2hunter2@host", "Host": "host", "ApiToken": "summer"});
    let reactions = [true, false].map(|no_echo| {
        Reaction::Upload(vec![json!({"Status": "SUCCESS", "NoEcho": no_echo, "Data": data}).to_string()])
    });
    let (_provider, custom, _) = start(reactions).await;
    let state = custom.create(&inputs("f")).await.unwrap().state;
    assert_eq!((&state["data"], &state["noEcho"]), (&secret(data.clone()), &json!(true)));
    assert_eq!(
        custom.create(&inputs("f")).await.unwrap().state["data"],
        json!({"Url": secret(data["Url"].clone()), "Host": "host", "ApiToken": secret("summer")})
    );
}

#[tokio::test]
async fn replaced_physical_resource_is_deleted_by_its_own_function_and_retried() {
    let gone = Reaction::Reject("ResourceNotFoundException");
    let reactions = [
        respond("SUCCESS", "a"),
        respond("SUCCESS", "b"),
        respond("FAILED", "a"),
        gone,
        respond("SUCCESS", "a"),
        respond("SUCCESS", "b"),
    ];
    let (_provider, custom, aws) = start(reactions).await;
    let created = custom.create(&inputs("old")).await.unwrap();
    let updated = custom.update(&created, &inputs("new")).await.unwrap();
    let retried = custom.update(&updated, &inputs("new")).await.unwrap();
    custom.delete(&retried).await.unwrap();
    assert_eq!(
        aws.lock().unwrap().events,
        ["old Create -", "new Update a", "old Delete a", "new Delete a", "new Delete b"]
    );
}

#[tokio::test]
async fn pending_function_is_invoked_again() {
    let (_provider, custom, _) = start([Reaction::Reject("ResourceConflictException"), respond("SUCCESS", "a")]).await;
    assert_eq!(custom.create(&inputs("f")).await.unwrap().id, "a");
}

#[tokio::test]
async fn failed_create_is_recorded_only_with_a_physical_id() {
    let (_provider, custom, _) =
        start([Reaction::Reject("ResourceNotFoundException"), respond("FAILED", ""), respond("FAILED", "a")]).await;
    let mut wrong_bucket = inputs("f");
    wrong_bucket["bucketName"] = "absent".into();
    for (inputs, error, id) in [
        (wrong_bucket, "NoSuchBucket", None),
        (inputs("f"), "ResourceNotFoundException", None),
        (inputs("f"), "no room", None),
        (inputs("f"), "no room", Some("a")),
    ] {
        let status = assert_error(custom.create(&inputs).await, error);
        assert_eq!(Recorded::from_failure(&status).map(|partial| partial.id).as_deref(), id);
    }
}

#[tokio::test]
async fn create_with_an_invalid_response_is_rolled_back() {
    for (response, error) in [
        ("garbage".to_owned(), "invalid JSON"),
        ("[".repeat(300), "invalid JSON"),
        ("{}".to_owned(), "expected a JSON object with a Status"),
        (" ".repeat(20_000_000), "larger than 16 MiB"),
    ] {
        let (_provider, custom, aws) = start([Reaction::Upload(vec![response]), respond("FAILED", "")]).await;
        let partial = Recorded::from_failure(&assert_error(custom.create(&inputs("f")).await, error)).unwrap();
        assert_eq!(custom.diff(&partial, &inputs("f")).await.replaces, ["physicalResourceId"]);
        custom.delete(&partial).await.unwrap();
        let aws = aws.lock().unwrap();
        assert_eq!((&aws.events[1], aws.objects.len()), (&format!("f Delete {}", partial.id), 0));
    }
}

#[tokio::test]
async fn response_after_the_timeout_identifies_the_resource_to_delete() {
    let (_provider, mut custom, aws) = start([Reaction::Upload(Vec::new()), respond("SUCCESS", "late")]).await;
    custom.timeout = 5.0;
    let partial = Recorded::from_failure(&assert_error(custom.create(&inputs("f")).await, "timed out")).unwrap();
    aws.lock().unwrap().objects.values_mut().for_each(|versions| versions.push(body("SUCCESS", "late")));
    custom.delete(&partial).await.unwrap();
    assert_eq!(aws.lock().unwrap().events, ["f Create -", "f Delete late"]);
}

#[tokio::test]
async fn cancel_ends_the_wait_and_keeps_the_resource() {
    let (provider, custom, aws) = start([Reaction::Upload(Vec::new())]).await;
    let create = tokio::spawn(async move { custom.create(&inputs("f")).await });
    while aws.lock().unwrap().events.is_empty() && !create.is_finished() {
        tokio::time::sleep(Duration::from_millis(10)).await;
    }
    provider.client().cancel(()).await.unwrap();
    assert!(Recorded::from_failure(&assert_error(create.await.unwrap(), "canceled")).is_some());
}

#[tokio::test]
async fn second_response_is_reported_and_ignored() {
    let (mut provider, custom, _) = start([Reaction::Upload(vec![body("SUCCESS", "a"), body("FAILED", "b")])]).await;
    assert_eq!(custom.create(&inputs("f")).await.unwrap().id, "a");
    let log = provider.0.log().unwrap();
    assert!(log.contains("responded twice") && !log.contains("X-Amz-Signature"), "{log}");
}

#[tokio::test]
async fn s3_use_path_style_moves_the_bucket_into_the_path() {
    // A proxy sees the whole URL, so the host name is never resolved.
    let proxy = Endpoint::scripted(|head, _| {
        Reply::Says(
            400,
            "text/xml",
            format!("<Error><Code>Seen</Code><Message>{}</Message></Error>", head.lines().next().unwrap()),
        )
    })
    .unwrap();
    let environment = [("HTTP_PROXY", proxy.url()), ("http_proxy", ""), ("NO_PROXY", ""), ("no_proxy", "")];
    for (path_style, url) in
        [(false, "GET http://responses.s3.test/custom/"), (true, "GET http://s3.test/responses/custom/")]
    {
        let settings = json!({"endpoints": {"s3": "http://s3.test"}, "s3UsePathStyle": path_style});
        let provider = Provider::start_with(proxy.url(), settings, &environment).await;
        assert_error(provider.resource(TOKEN).create(&inputs("f")).await, url);
    }
}
