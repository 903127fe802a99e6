//! Continues a stack in which the first 1.85.1000 left every combination of reserved keys that it writes.
//!
//! The tests assert plans and requests, never the keys themselves, so they hold for any later stored format.
//! The README of the release's folder gives the history and the keys of each resource.

use std::collections::BTreeMap;
use std::sync::mpsc::{Receiver, channel};

use serde_json::{Value as Json, json};
use tests::harness::cloud::Cloud;
use tests::harness::endpoint::{Endpoint, Reply};
use tests::harness::sandbox::Sandbox;

use super::{fixture_text, load};

const SECRET: &str = "AWS::SecretsManager::Secret";

/// The resources that the next `pulumi up` changes: name, operation and patched paths. All others stay as they are.
const CHANGES: [(&str, &str, &[&str]); 18] = [
    ("custom-replaced", "update", &[]),
    ("custom-unconfirmed", "replace", &[]),
    ("extension-imported", "update", &["/SecretString"]),
    ("extension-imported-update-failed", "update", &["/SecretString"]),
    ("extension-unsent", "update", &["/SecretString"]),
    ("extension-update-failed", "update", &[]),
    ("imported", "update", &[]),
    ("imported-tags-update-failed", "update", &["/SecretString"]),
    ("imported-update-failed", "update", &["/SecretString"]),
    ("imported-write-only", "update", &["/SecretString"]),
    ("rewritten-update-failed", "update", &[]),
    ("unsent", "update", &["/SecretString"]),
    // AWS has another create-only name, which replaces nothing.
    ("unsent-other-name", "update", &["/SecretString"]),
    ("unsent-refreshed", "update", &["/SecretString"]),
    ("unsent-unread", "update", &["/SecretString"]),
    ("unsent-update-failed", "update", &["/SecretString"]),
    // The failed update applied an input that its checkpoint lacks, so the next one records it.
    ("update-failed", "update", &[]),
    ("update-unknown", "update", &["/Description", "/KmsKeyId", "/SecretString"]),
];

#[track_caller]
fn assert_up_makes_the_changes(cloud: &Cloud, sandbox: &Sandbox, events: &Receiver<String>) {
    let operations = CHANGES.map(|(name, operation, _)| (name.to_owned(), operation.to_owned()));
    assert_eq!(plan(sandbox), operations.into());
    let count = cloud.all_resources().unwrap().len();
    sandbox.up().unwrap();

    let with_patch = CHANGES.into_iter().filter(|(.., paths)| !paths.is_empty());
    assert_eq!(json!(patched_paths(cloud)), with_patch.map(|(name, _, paths)| (name, json!(paths))).collect::<Json>());
    assert_eq!(cloud.all_resources().unwrap().len(), count);
    assert_eq!(
        cloud.resources("AWS::Logs::LogGroup").unwrap().iter().filter(|(_, log)| log["RetentionInDays"] == 7).count(),
        2
    );

    let received: Vec<_> = events.try_iter().collect();
    let of = |function: &str| received.iter().filter_map(|event| event.strip_prefix(function)).collect::<Vec<_>>();
    assert_eq!(of("custom-created "), [""; 0]);
    assert_eq!(of("custom-replaced "), ["Delete old"]);
    assert_eq!(of("custom-unconfirmed ").iter().map(|event| &event[..6]).collect::<Vec<_>>(), ["Delete", "Create"]);
}

/// The planned operation by resource. Omits `custom-failed`, for which both retrying and waiting for a change are safe.
fn plan(sandbox: &Sandbox) -> BTreeMap<String, String> {
    let mut steps = sandbox.preview().unwrap().steps;
    steps.retain(|step| !["refresh", "read"].contains(&step.operation.as_str()) && step.name != "custom-failed");
    steps.into_iter().map(|step| (step.name, step.operation)).collect()
}

/// The sorted paths of all patches, by the name of the secret.
fn patched_paths(cloud: &Cloud) -> BTreeMap<String, Vec<String>> {
    let url = format!("{}/_emu/log?operation=UpdateResource", cloud.url());
    let calls: Vec<Json> = ureq::get(url).call().unwrap().body_mut().read_json().unwrap();
    let mut patched = BTreeMap::<String, Vec<String>>::new();
    for call in calls {
        // An ARN ends with `:NAME-SUFFIX`.
        let name = call["identifier"].as_str().unwrap().rsplit(':').next().unwrap();
        let paths = patched.entry(name.rsplit_once('-').map_or(name, |(name, _)| name).to_owned()).or_default();
        paths
            .extend(call["patchDocument"].as_array().unwrap().iter().map(|op| op["path"].as_str().unwrap().to_owned()));
        paths.sort();
    }
    patched
}

fn secret(cloud: &Cloud, name: &str) -> (String, Json) {
    cloud.resources(SECRET).unwrap().into_iter().find(|(_, model)| model["Name"] == name).unwrap()
}

fn name(resource: &Json) -> &str {
    resource["urn"].as_str().unwrap().rsplit("::").next().unwrap()
}

/// Loads the stack. Its custom resources succeed, and report each event as `FUNCTION RequestType PhysicalResourceId`.
fn start() -> (Cloud, Sandbox, Receiver<String>) {
    let cloud = Cloud::start().unwrap();
    let sandbox = load("stack", &cloud);
    let (sender, events) = channel();
    let function = Endpoint::scripted(move |head, body| {
        let event: Json = serde_json::from_str(body).unwrap();
        let [kind, id, url] =
            ["RequestType", "PhysicalResourceId", "ResponseURL"].map(|key| event[key].as_str().unwrap_or("created"));
        sender.send(format!("{} {kind} {id}", &head.split(' ').nth(1).unwrap()[1..])).unwrap();
        ureq::put(url).send_json(json!({"Status": "SUCCESS", "PhysicalResourceId": id})).unwrap();
        Reply::Says(200, "application/json", "null".to_owned())
    })
    .unwrap();
    let rules = ["custom-created", "custom-failed", "custom-replaced", "custom-unconfirmed"]
        .map(|name| json!({"name": name, "then": {"forward": format!("{}/{name}", function.url())}}));
    ureq::put(format!("{}/_emu/functions", cloud.url())).send_json(rules).unwrap();
    (cloud, sandbox, events)
}

mod slow {
    use super::*;

    #[test]
    fn up_finishes_what_was_left_and_changes_nothing_else() {
        let (cloud, sandbox, events) = start();
        assert_up_makes_the_changes(&cloud, &sandbox, &events);
        sandbox.succeed(&["refresh", "--yes", "--skip-preview"]).unwrap();
        assert_eq!(plan(&sandbox), BTreeMap::new());
        assert!(!sandbox.export().unwrap().to_string().contains("-password"));
    }

    #[test]
    fn refresh_preserves_what_was_left_and_later_changes_are_exact() {
        let (cloud, sandbox, events) = start();
        sandbox.succeed(&["refresh", "--yes", "--skip-preview"]).unwrap();
        assert_up_makes_the_changes(&cloud, &sandbox, &events);

        // AWS's form of a value hides no later drift, and a tag that no program wrote survives a change of the others.
        let drifted = ["rewritten", "extension-rewritten"];
        for name in drifted {
            let patch = json!([{"op": "replace", "path": "/Description", "value": "drift"}]);
            cloud.drift(SECRET, &secret(&cloud, name).0, &patch).unwrap();
        }
        sandbox.write_program(&fixture_text("stack/Pulumi.yaml").replace("\"shop\"", "\"web\"")).unwrap();
        sandbox.succeed(&["up", "--yes", "--skip-preview", "--refresh"]).unwrap();
        assert_eq!(drifted.map(|name| secret(&cloud, name).1["Description"].take()), ["first", "first"]);
        for name in ["adopted", "imported-tags-update-failed"] {
            let model = secret(&cloud, name).1;
            let tags = model["Tags"].as_array().unwrap().iter();
            let tags: BTreeMap<_, _> =
                tags.map(|tag| (tag["Key"].as_str().unwrap(), tag["Value"].as_str().unwrap())).collect();
            assert_eq!(tags, [("owner", "platform"), ("team", "web")].into(), "{name}");
            assert!(model["ReplicaRegions"].is_array(), "{name}");
        }
    }

    #[test]
    fn destroy_deletes_everything_that_the_stack_owns() {
        let (cloud, sandbox, events) = start();
        let unconfirmed = sandbox.state().unwrap().into_iter().find(|resource| name(resource) == "custom-unconfirmed");
        let request_id = unconfirmed.unwrap()["id"].as_str().unwrap().to_owned();
        sandbox.succeed(&["destroy", "--yes", "--skip-preview"]).unwrap();
        let left: Vec<_> = cloud.all_resources().unwrap().into_iter().map(|(_, identifier, _)| identifier).collect();
        assert_eq!(left, ["responses".to_owned(), secret(&cloud, "external").0]);
        let mut received: Vec<_> = events.try_iter().collect();
        received.sort();
        let expected = [
            "custom-created Delete custom-created",
            "custom-failed Delete custom-failed",
            "custom-replaced Delete new",
            "custom-replaced Delete old",
            &format!("custom-unconfirmed Delete {request_id}"),
        ];
        assert_eq!(received, expected);
    }
}
