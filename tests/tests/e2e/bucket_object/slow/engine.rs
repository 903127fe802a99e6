//! Runs programs with objects in the real engine.

use std::fs;
use std::sync::atomic::{AtomicBool, Ordering};

use serde_json::{Value as Json, json};
use tests::harness::binaries::repository;
use tests::harness::cloud::Cloud;
use tests::harness::engine::{Engine, plugins, signal};
use tests::harness::sandbox::Sandbox;

use super::relay::{self, Action};
use super::{BUCKET, Bucket, large_file, sha256};
use crate::support::{assert_destroys, assert_settled, stack_outputs};

fn program(properties: &Json, options: &Json) -> String {
    let object = json!({"type": "aws-native:s3:BucketObject", "properties": properties, "options": options});
    format!("name: files\nruntime: yaml\nresources:\n  object: {object}\noutputs:\n  key: ${{object.key}}\n")
}

pub(super) fn steps(sandbox: &Sandbox) -> Vec<String> {
    let output = sandbox.up().unwrap().out;
    let done =
        output.lines().filter_map(|line| line.split_once("aws-native:")?.1.split_once(" (")).map(|(step, _)| step);
    done.filter(|step| !step.contains("ing")).map(str::to_owned).collect()
}

#[test]
fn example_updates_the_function_and_publishes_a_version_on_change() {
    let cloud = Cloud::start().unwrap();
    let sandbox = Sandbox::of_folder(&repository().join("examples/function-from-folder"), cloud.url()).unwrap();
    sandbox.succeed(&["up", "--yes"]).unwrap();
    assert_settled(&sandbox);
    let first = stack_outputs(&sandbox);

    fs::write(sandbox.program().join("code/greeting.mjs"), "export const greeting = 'Hi';").unwrap();
    let steps = steps(&sandbox);
    let position =
        |step: &str| steps.iter().position(|done| done == step).unwrap_or_else(|| panic!("{step}: {steps:?}"));
    assert!(position("lambda:Function handler updated") < position("lambda:Version version created replacement"));
    assert!(position("lambda:Function handler updated") < position("s3:BucketObject code deleted original"));
    let second = stack_outputs(&sandbox);
    assert!(first["codeObject"] != second["codeObject"] && first["versionArn"] != second["versionArn"]);

    let url = |outputs: &Json| format!("{}/{}", cloud.url(), outputs["codeObject"].as_str().unwrap());
    assert!(ureq::get(url(&first)).call().is_err());
    let zip = ureq::get(url(&second)).call().unwrap().body_mut().read_to_vec().unwrap();
    let version = sandbox.state().unwrap().into_iter().find(|resource| resource["type"] == "aws-native:lambda:Version");
    assert_eq!(version.unwrap()["inputs"]["codeSha256"], sha256(&zip));
    assert_settled(&sandbox);
    assert_destroys(&sandbox, &cloud);
}

#[test]
fn stacks_with_the_same_name_and_content_share_nothing() {
    let (cloud, bucket) = Bucket::on_emulator();
    let program = program(&json!({"bucket": BUCKET, "source": {"fn::stringAsset": "same"}}), &json!({}));
    let [one, other] = [(); 2].map(|()| Sandbox::of_text(&program, cloud.url()).unwrap());
    one.up().unwrap();
    other.up().unwrap();
    one.succeed(&["destroy", "--yes", "--skip-preview"]).unwrap();
    other.succeed(&["up", "--yes", "--skip-preview", "--replace", "**::object"]).unwrap();
    let overwritten = stack_outputs(&other)["key"].as_str().unwrap().to_owned();
    assert_eq!(bucket.keys(), [overwritten.as_str()]);

    bucket.put(&overwritten, "foreign");
    assert!(!other.run(&["refresh", "--preview-only", "--expect-no-changes"]).unwrap().ok);
    let output = other.succeed(&["up", "--yes", "--skip-preview", "--refresh"]).unwrap().all();
    assert!(output.contains("so it was not deleted"), "{output}");
    assert_eq!(bucket.text(stack_outputs(&other)["key"].as_str().unwrap()), "same");
    assert_eq!(bucket.text(&overwritten), "foreign");
}

#[test]
fn explicit_key_survives_replace_and_honors_ignore_changes() {
    let (cloud, bucket) = Bucket::on_emulator();
    let properties = json!({"bucket": BUCKET, "key": "page", "source": {"fn::fileAsset": "./page.html"}});
    let sandbox = Sandbox::of_text(&program(&properties, &json!({"ignoreChanges": ["source"]})), cloud.url()).unwrap();
    fs::write(sandbox.program().join("page.html"), "one").unwrap();
    sandbox.up().unwrap();
    sandbox.succeed(&["up", "--yes", "--skip-preview", "--replace", "**::object"]).unwrap();
    fs::write(sandbox.program().join("page.html"), "two").unwrap();
    sandbox.up().unwrap();
    assert_eq!(bucket.text("page"), "one");
    sandbox.write_program(&program(&properties, &json!({}))).unwrap();
    sandbox.succeed(&["up", "--yes"]).unwrap();
    assert_eq!(bucket.text("page"), "two");
}

#[test]
fn imported_object_is_adopted_without_an_upload_and_secret_content_stays_encrypted() {
    let (cloud, bucket) = Bucket::on_emulator();
    bucket.put("old", "by hand");
    let sandbox = Sandbox::of_text("name: files\nruntime: yaml\n", cloud.url()).unwrap();
    let import = ["import", "aws-native:s3:BucketObject", "object", "my.files/old", "--yes", "--generate-code=false"];
    let output = sandbox.succeed(&import).unwrap().all();
    assert!(!output.contains("failed to validate"), "{output}");
    let mut properties = json!({"bucket": BUCKET, "key": "old", "source": {"fn::stringAsset": "by hand"}});
    sandbox.write_program(&program(&properties, &json!({}))).unwrap();
    sandbox.up().unwrap();
    assert_eq!(bucket.header("old", "content-type"), "text/plain");

    fs::write(sandbox.program().join("token"), "canary-object").unwrap();
    properties["source"] = json!({"fn::secret": {"fn::fileAsset": "./token"}});
    sandbox.write_program(&program(&properties, &json!({}))).unwrap();
    sandbox.up().unwrap();
    assert_settled(&sandbox);
    assert_eq!(bucket.text("old"), "canary-object");
    let (state, etag) = (sandbox.export().unwrap().to_string(), bucket.header("old", "etag"));
    // The emulator's ETag is the start of the SHA-256 in hexadecimal.
    assert!(!state.contains(etag.trim_matches('"')) && !state.contains(&sha256(b"canary-object")), "{state}");
}

#[test]
fn rerun_without_the_journal_aborts_the_upload_to_a_generated_key_and_shows_progress() {
    let ((_cloud, bucket), large) = (Bucket::on_emulator(), large_file());
    let (sender, arrived) = std::sync::mpsc::channel();
    let is_first = AtomicBool::new(true);
    let relay = relay::start(&bucket, move |head| {
        if head[0].contains("partNumber=2") && is_first.swap(false, Ordering::SeqCst) {
            sender.send(()).unwrap();
            loop {
                std::thread::park();
            }
        }
        Action::Forward
    });
    let properties = json!({"bucket": BUCKET, "source": {"fn::fileAsset": large.path()}});
    let mut sandbox = Sandbox::of_text(&program(&properties, &json!({})), &relay.endpoint).unwrap();
    sandbox.set_env("PULUMI_AWS_NATIVE_JOURNAL", "off");
    let engine = Engine::start(&sandbox, &["up", "--yes", "--skip-preview"]).unwrap();
    arrived.recv_timeout(std::time::Duration::from_secs(300)).unwrap();
    for plugin in plugins(engine.id()) {
        signal("KILL", &plugin.to_string()).unwrap();
    }
    assert!(!engine.wait().unwrap().ok);
    bucket.send("POST", "object-of-another?uploads", &[], b"").unwrap();
    assert_eq!(bucket.list("uploads").len(), 2);

    let output = sandbox.up().unwrap().all();
    assert!(output.contains("uploaded 80%"), "{output}");
    assert_eq!((bucket.list("uploads"), bucket.keys().len()), (vec!["object-of-another".to_owned()], 1));
}

#[test]
fn archive_that_is_overwritten_without_a_version_warns_about_its_consumers() {
    let (cloud, _bucket) = Bucket::on_emulator();
    let properties = json!({"bucket": BUCKET, "key": "app.zip", "source": {"fn::fileArchive": "./code"}});
    let sandbox = Sandbox::of_text(&program(&properties, &json!({})), cloud.url()).unwrap();
    fs::create_dir(sandbox.program().join("code")).unwrap();
    for (code, warns) in [("first", false), ("second", true)] {
        fs::write(sandbox.program().join("code/index.mjs"), code).unwrap();
        let output = sandbox.up().unwrap().out;
        assert_eq!(output.contains("keeps its old code"), warns, "{output}");
    }
}
