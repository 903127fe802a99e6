//! Opens what release 10d351b3 stored. `tests/states/README.md` gives the history of each fixture.
//!
//! The tests assert plans, requests and the resulting resources, never the keys, so they hold for any later format.

mod interrupted;
mod stack;
mod tools;

use std::collections::BTreeMap;
use std::path::PathBuf;
use std::sync::mpsc::{Receiver, channel};

use serde_json::{Value as Json, json};
use tests::harness::binaries::repository;
use tests::harness::cloud::Cloud;
use tests::harness::endpoint::{Endpoint, Reply};

fn fixture(name: &str) -> PathBuf {
    repository().join("tests/states/release-10d351b3").join(name)
}

fn fixture_json(name: &str) -> Json {
    serde_json::from_slice(&std::fs::read(fixture(name)).unwrap()).unwrap()
}

/// The bucket of all objects and custom resource responses, which no stack manages.
struct Bucket<'a>(&'a Cloud);

impl Bucket<'_> {
    const AUTHORIZATION: &'static str =
        "AWS4-HMAC-SHA256 Credential=test/20300101/eu-west-1/s3/aws4_request, SignedHeaders=host, Signature=none";

    /// Uploads the recorded objects with their marks, because an emulator snapshot has no objects.
    fn restore(&self, name: &str) {
        for (key, object) in fixture_json(name).as_object().unwrap() {
            let mut request = ureq::put(self.url(key)).header("authorization", Self::AUTHORIZATION);
            for (name, value) in object["headers"].as_object().unwrap() {
                request = request.header(name, value.as_str().unwrap());
            }
            request.send(object["body"].as_str().unwrap()).unwrap();
        }
    }

    fn delete(&self, key: &str) {
        ureq::delete(self.url(key)).header("authorization", Self::AUTHORIZATION).call().unwrap();
    }

    /// Starts a multipart upload and returns its ID.
    fn start_upload(&self, key: &str) -> String {
        let request = ureq::post(self.url(&format!("{key}?uploads"))).header("authorization", Self::AUTHORIZATION);
        elements(&request.send_empty().unwrap().body_mut().read_to_string().unwrap(), "UploadId").remove(0)
    }

    /// The keys of the open multipart uploads.
    fn uploads(&self) -> Vec<String> {
        elements(&self.get("?uploads"), "Key")
    }

    /// The content of each object, by key.
    fn objects(&self) -> BTreeMap<String, String> {
        elements(&self.get("?list-type=2"), "Key").into_iter().map(|key| (key.clone(), self.get(&key))).collect()
    }

    fn get(&self, path: &str) -> String {
        let request = ureq::get(self.url(path)).header("authorization", Self::AUTHORIZATION);
        request.call().unwrap().body_mut().read_to_string().unwrap()
    }

    fn url(&self, path: &str) -> String {
        format!("{}/files/{path}", self.0.url())
    }
}

fn elements(xml: &str, name: &str) -> Vec<String> {
    xml.split(&format!("<{name}>")).skip(1).map(|rest| rest.split('<').next().unwrap().to_owned()).collect()
}

/// Serves the function of the custom resources. It succeeds, and reports each event as
/// `Name: RequestType PhysicalResourceId Size`.
fn serve_function(cloud: &Cloud) -> Receiver<String> {
    let (sender, events) = channel();
    let function = Endpoint::scripted(move |_, body| {
        let event: Json = serde_json::from_str(body).unwrap();
        let paths = [
            "/ResourceProperties/Name",
            "/RequestType",
            "/PhysicalResourceId",
            "/ResourceProperties/Size",
            "/ResponseURL",
        ];
        let [name, kind, id, size, url] = paths.map(|path| event.pointer(path).and_then(Json::as_str).unwrap_or("new"));
        // Some tests drop the receiver.
        let _ = sender.send(format!("{name}: {kind} {id} {size}"));
        let id = if id == "new" { format!("{name}-new") } else { id.to_owned() };
        ureq::put(url).send_json(json!({"Status": "SUCCESS", "PhysicalResourceId": id})).unwrap();
        Reply::Says(200, "application/json", "null".to_owned())
    })
    .unwrap();
    let rules = json!([{"name": "handler", "then": {"forward": format!("{}/", function.url())}}]);
    ureq::put(format!("{}/_emu/functions", cloud.url())).send_json(rules).unwrap();
    events
}

/// Finishes the requests that the release left running, and returns their tokens.
fn complete_requests(cloud: &Cloud) -> Vec<String> {
    let running =
        cloud.accepted().unwrap().into_iter().filter(|request| request["event"]["OperationStatus"] == "IN_PROGRESS");
    let tokens: Vec<_> = running.map(|request| request["token"].as_str().unwrap().to_owned()).collect();
    tokens.iter().for_each(|token| cloud.complete(token).unwrap());
    tokens
}
