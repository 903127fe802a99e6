//! Opens what release 1.85.1001 stored. `tests/states/README.md` gives the history of each fixture.
//!
//! The tests assert plans, requests and the resulting resources, never the keys, so they hold for any later format.

mod claims;
mod imports;
mod regions;
mod run;
mod stack;
mod state;
mod tools;
mod ubx;

use std::path::PathBuf;

use serde_json::Value as Json;
use tests::harness::binaries::repository;
use tests::harness::cloud::Cloud;

use super::bucket::Bucket;

fn fixture(name: &str) -> PathBuf {
    repository().join("tests/states/release-1.85.1001").join(name)
}

fn fixture_json(name: &str) -> Json {
    serde_json::from_slice(&std::fs::read(fixture(name)).unwrap()).unwrap()
}

/// Starts an emulator with the resources and objects of a fixture folder.
fn restore_cloud(folder: &str) -> Cloud {
    let cloud = Cloud::start().unwrap();
    cloud.restore(&fixture_json(&format!("{folder}/cloud.json"))).unwrap();
    let objects = format!("{folder}/objects.json");
    if fixture(&objects).exists() {
        Bucket(&cloud).restore(&fixture_json(&objects));
    }
    cloud
}

fn model(cloud: &Cloud, identifier: &str) -> Option<Json> {
    cloud.all_resources().unwrap().into_iter().find(|(_, id, _)| id == identifier).map(|(.., model)| model)
}

#[track_caller]
fn assert_contains(text: &str, expected: &str) {
    assert!(text.contains(expected), "expected {expected:?} in:\n{text}");
}
