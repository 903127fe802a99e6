//! Deletes entries while a process of the release, in the same run, has claimed their identifiers.

use std::fs::{self, File};
use std::path::Path;

use sha2::{Digest as _, Sha256};
use tests::harness::cloud::Cloud;

use super::super::bucket::Bucket;
use super::super::release::{Release, model};
use super::super::run::Run;
use super::super::state::State;

/// The endpoint during every recording, whose digest is in the first line of each file.
const RECORDED_ENDPOINT: &str = "http://127.0.0.1:35963";

pub(in crate::stored_formats) async fn claims_of_an_up_spare_what_it_created_or_compared(release: Release) {
    let (cloud, state, run) = load(release).await;
    let _lock = publish(&release.path("claims/up"), "runs", &cloud, &run);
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

pub(in crate::stored_formats) async fn claims_of_a_refresh_spare_what_a_later_entry_lists(release: Release) {
    let (cloud, state, run) = load(release).await;
    let _lock = publish(&release.path("claims/refresh"), "runs", &cloud, &run);
    run.delete(&state.entry("first-owner")).await.unwrap();
    assert!(model(&cloud, "shared").is_some());
    run.delete(&state.entry("second-owner")).await.unwrap();
    assert_eq!(model(&cloud, "shared"), None);
}

pub(in crate::stored_formats) async fn claims_of_a_killed_process_are_removed(release: Release) {
    let (cloud, state, run) = load(release).await;
    drop(publish(&release.path("claims/up"), "runs", &cloud, &run));
    run.delete(&state.entry("stale")).await.unwrap();
    assert_eq!(model(&cloud, "recreated"), None);
    assert_eq!(fs::read_dir(run.folder().join("runs")).unwrap().count(), 0);
}

async fn load(release: Release) -> (Cloud, State, Run) {
    let cloud = release.cloud("claims");
    let state = State::load(release, "claims/state.json");
    let run = Run::start(&cloud, &state.entry("default")).await;
    (cloud, state, run)
}

/// Adds a recorded file to a folder of the run, with this engine and endpoint.
/// Returns the lock that a running process holds.
pub(in crate::stored_formats) fn publish(from: &Path, to: &str, cloud: &Cloud, run: &Run) -> File {
    let recorded = fs::read_dir(from).unwrap().next().unwrap().unwrap();
    let name = recorded.file_name().into_string().unwrap();
    let path = run.folder().join(format!("{to}/{}-{}", digest(&run.engine), name.split_once('-').unwrap().1));
    let lines = fs::read_to_string(recorded.path()).unwrap().replace(&digest(RECORDED_ENDPOINT), &digest(cloud.url()));
    fs::create_dir_all(path.parent().unwrap()).unwrap();
    fs::write(&path, lines).unwrap();
    let lock = File::open(path).unwrap();
    lock.lock().unwrap();
    lock
}

/// The release's digest of an address. It is part of the format.
pub(in crate::stored_formats) fn digest(address: &str) -> String {
    Sha256::digest(address)[..16].iter().map(|byte| format!("{byte:02x}")).collect()
}
