//! Opens what the second 1.85.1000 stored. `tests/states/README.md` gives the history of each fixture.
//!
//! The tests assert plans, requests and the resulting resources, never the keys, so they hold for any later format.

mod interrupted;
mod stack;
mod tools;

use std::path::PathBuf;

use serde_json::Value as Json;
use tests::harness::binaries::repository;
use tests::harness::cloud::Cloud;

use super::bucket::Bucket;
use super::function::serve_function;

fn fixture(name: &str) -> PathBuf {
    repository().join("tests/states/release-1.85.1000-second").join(name)
}

fn fixture_json(name: &str) -> Json {
    serde_json::from_slice(&std::fs::read(fixture(name)).unwrap()).unwrap()
}

/// Finishes the requests that the release left running, and returns their tokens.
fn complete_requests(cloud: &Cloud) -> Vec<String> {
    let running =
        cloud.accepted().unwrap().into_iter().filter(|request| request["event"]["OperationStatus"] == "IN_PROGRESS");
    let tokens: Vec<_> = running.map(|request| request["token"].as_str().unwrap().to_owned()).collect();
    tokens.iter().for_each(|token| cloud.complete(token).unwrap());
    tokens
}
