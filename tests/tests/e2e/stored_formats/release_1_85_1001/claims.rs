//! Deletes entries while a process of the release, in the same run, has claimed their identifiers.

use std::fs::{self, File};

use sha2::{Digest as _, Sha256};
use tests::harness::cloud::Cloud;

use super::super::bucket::Bucket;
use super::run::Run;
use super::state::State;
use super::{fixture, model, restore_cloud};

/// The endpoint during the recording, whose digest is in the first line of each file.
const RECORDED_ENDPOINT: &str = "http://127.0.0.1:35963";

#[tokio::test]
async fn claims_of_an_up_spare_what_it_created_or_compared() {
    let (cloud, state, run) = load().await;
    let _lock = publish("claims/up", &cloud, &run);
    for name in ["stale", "first-owner", "old-page"] {
        run.delete(&state.entry(name)).await.unwrap();
    }
    assert_eq!(cloud.mutations().unwrap().len(), 0);
    assert!(Bucket(&cloud).objects().contains_key("index.html"));

    // The entries that made the claims are not outranked.
    for name in ["second-owner", "new-page"] {
        run.delete(&state.entry(name)).await.unwrap();
    }
    assert_eq!(model(&cloud, "shared"), None);
    assert!(Bucket(&cloud).objects().is_empty());
}

#[tokio::test]
async fn claims_of_a_refresh_spare_what_a_later_entry_lists() {
    let (cloud, state, run) = load().await;
    let _lock = publish("claims/refresh", &cloud, &run);
    run.delete(&state.entry("first-owner")).await.unwrap();
    assert!(model(&cloud, "shared").is_some());
    run.delete(&state.entry("second-owner")).await.unwrap();
    assert_eq!(model(&cloud, "shared"), None);
}

#[tokio::test]
async fn claims_of_a_killed_process_are_removed() {
    let (cloud, state, run) = load().await;
    drop(publish("claims/up", &cloud, &run));
    run.delete(&state.entry("stale")).await.unwrap();
    assert_eq!(model(&cloud, "recreated"), None);
    assert_eq!(fs::read_dir(run.journal().join("runs")).unwrap().count(), 0);
}

async fn load() -> (Cloud, State, Run) {
    let cloud = restore_cloud("claims");
    let state = State::load("claims/state.json");
    let run = Run::start(&cloud, &state.entry("default")).await;
    (cloud, state, run)
}

/// Adds the recorded file to the run, with this engine and endpoint. Returns the lock that a running process holds.
fn publish(folder: &str, cloud: &Cloud, run: &Run) -> File {
    let recorded = fs::read_dir(fixture(folder)).unwrap().next().unwrap().unwrap();
    let name = recorded.file_name().into_string().unwrap();
    let path = run.journal().join(format!("runs/{}-{}", digest(&run.engine), name.split_once('-').unwrap().1));
    let lines = fs::read_to_string(recorded.path()).unwrap().replace(&digest(RECORDED_ENDPOINT), &digest(cloud.url()));
    fs::create_dir_all(path.parent().unwrap()).unwrap();
    fs::write(&path, lines).unwrap();
    let lock = File::open(path).unwrap();
    lock.lock().unwrap();
    lock
}

/// The release's digest of an address. It is part of the format.
fn digest(address: &str) -> String {
    Sha256::digest(address)[..16].iter().map(|byte| format!("{byte:02x}")).collect()
}
