//! Opens files that releases wrote: 1.85.0 here, the first 1.85.1000 in `journal`, `stack` and `tools`, and each later
//! one in its own module. The fixtures must never be regenerated.
//!
//! The README in each folder of `tests/states` gives the history of its fixtures.
//!
//! `make test` starts the engine only for the newest release's stack. The other tests that need it are in modules named `slow`.

mod bucket;
mod function;
mod histories;
mod journal;
mod release;
mod release_1_85_1000_second;
mod release_1_85_1001;
mod release_1_85_1002;
mod release_1_85_1003;
mod release_1_85_1004;
mod release_1_85_1005;
mod release_1_85_1006;
mod release_1_85_1007;
mod release_1_85_1008;
mod release_1_85_1009;
mod release_1_85_1010;
mod run;
mod stack;
mod state;
mod tools;

use std::time::Duration;

use aws::journal::{Journal, Place};
use codegen::compat::names::NameLock;
use codegen::fetch::lock::Lock;
use codegen::source::overlay::Overlays;
use serde_json::json;
use tests::harness::binaries::repository;
use tests::harness::cloud::Cloud;
use tests::harness::sandbox::Sandbox;

use crate::support::{assert_destroys, assert_settled, load_recorded_stack};

fn path(name: &str) -> std::path::PathBuf {
    repository().join("tests/states/release-1.85.0").join(name)
}

fn read(name: &str) -> String {
    std::fs::read_to_string(path(name)).unwrap()
}

/// The path of a file that the first 1.85.1000 wrote.
fn fixture(name: &str) -> std::path::PathBuf {
    repository().join("tests/states/release-1.85.1000-first").join(name)
}

fn fixture_text(name: &str) -> String {
    std::fs::read_to_string(fixture(name)).unwrap()
}

/// Loads the program, the state and the emulator snapshot in a folder of the first 1.85.1000.
fn load(name: &str, cloud: &Cloud) -> Sandbox {
    let sandbox = Sandbox::of_folder(&fixture(name), cloud.url()).unwrap();
    load_recorded_stack(&format!("release-1.85.1000-first/{name}"), cloud, &sandbox);
    sandbox
}

#[test]
fn released_name_lock_keeps_every_name() {
    let entries =
        |lock: &str| lock.lines().filter(|line| !line.starts_with('#')).map(str::to_owned).collect::<Vec<_>>();
    let released = read("names.lock");
    assert_eq!(entries(&NameLock::parse(&released).unwrap().render()), entries(&released));
}

#[test]
fn released_schema_lock_keeps_both_pins() {
    let lock = Lock::read(&path("lock.json")).unwrap();
    assert_eq!((lock.version.as_str(), lock.documentation.unwrap().version.as_str()), ("1.58.0", "0.1.216"));
}

#[test]
fn released_overlay_applies() {
    let overlays = Overlays::parse([("overlay.yaml", read("overlay.yaml").as_str())]).unwrap();
    let mut schema =
        json!({"typeName": "AWS::Some::Thing", "properties": {"Size": {"type": ["string", "integer"]}, "Old": {}}});
    overlays.apply("AWS::Some::Thing", &mut schema).unwrap();
    assert_eq!(
        schema,
        json!({"typeName": "AWS::Some::Thing", "properties": {"Size": {"type": "integer"}, "Name": {"type": "string"}}})
    );
}

#[test]
fn released_journal_resumes_its_create() {
    const URN: &str = "urn:pulumi:dev::shop::aws-native:logs:LogGroup::lg";
    let (folder, place) = (tempfile::tempdir().unwrap(), Place::default());
    // The file name is part of the format: the hash of the scope, then a unique part.
    let name = format!("66687aadf862bd776c8fc18b-{}.jsonl", "0".repeat(32));
    std::fs::write(folder.path().join(name), read("journal.jsonl")).unwrap();
    let journal = Journal::open(folder.path().to_owned(), &place, &place, || Duration::from_secs(1_798_162_600));
    let entry = journal.unfinished(URN).unwrap();
    assert_eq!(entry.client_token, "b8344606-0fac-4e08-9302-1b9c4e0e0a58");
    assert_eq!(entry.request_token.as_deref(), Some("6ff49fb6-bede-46b8-a6fc-704af33b7dc9"));
    assert!(entry.is_of(r#"{"LogGroupName":"lg-53c8d9d","RetentionInDays":7}"#));
    assert_eq!(journal.name(URN, "logGroupName").as_deref(), Some("lg-53c8d9d"));
}

mod slow {
    use super::*;

    #[test]
    fn released_stack_state_plans_nothing_and_can_be_updated() {
        assert!(["\"__inputs\"", "\"__imported\""].iter().all(|key| read("state.json").contains(key)));
        let cloud = Cloud::start().unwrap();
        let sandbox = Sandbox::of_program("released", cloud.url()).unwrap();
        load_recorded_stack("release-1.85.0", &cloud, &sandbox);
        assert_eq!(sandbox.preview().unwrap().steps, []);
        assert_settled(&sandbox);
        sandbox.edit("visibilityTimeout: 60", "visibilityTimeout: 90").unwrap();
        sandbox.up().unwrap();
        let patches: Vec<_> = cloud.mutations().unwrap().into_iter().map(|call| call.patch).collect();
        assert_eq!(patches, [[json!({"op": "replace", "path": "/VisibilityTimeout", "value": 90})]]);
        assert!(!sandbox.export().unwrap().to_string().contains("released-password"));
        assert_destroys(&sandbox, &cloud);
    }
}
