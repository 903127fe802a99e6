//! Finds each resource in the region that the release recorded for it or for its provider.

use serde_json::json;
use tests::harness::cloud::Cloud;
use tests::harness::sandbox::Sandbox;

use super::run::Run;
use super::state::State;
use super::{assert_contains, fixture, model, restore_cloud};
use crate::support::{assert_destroys, load_recorded_stack};

#[tokio::test]
async fn provider_in_another_region_leaves_resources_and_deletes_them_where_they_are() {
    let cloud = restore_cloud("stack");
    let state = State::load("stack/state.json");
    let run = Run::start_with(&cloud, &state.entry("default"), &json!({"region": "eu-west-2"})).await;
    for name in ["network", "secret-network", "extension", "custom"] {
        let entry = state.entry(name);
        assert_eq!(run.diff(&entry, &entry.program()).await.unwrap().replaces, [""; 0], "{name}");
    }
    assert_contains(&run.warnings(), "existing resources stay in eu-west-1");
    for entry in ["network", "secret-network", "extension"].map(|name| state.entry(name)) {
        assert!(model(&cloud, &entry.id).is_some());
        run.delete(&entry).await.unwrap();
        assert_eq!(model(&cloud, &entry.id), None);
    }
}

#[test]
fn up_after_half_a_move_deletes_the_replaced_resources_and_moves_no_other() {
    let (cloud, sandbox) = load_half_a_move();
    sandbox.up().unwrap();
    let mut requests =
        Vec::from_iter(cloud.mutations().unwrap().into_iter().map(|it| it.operation + " " + &it.type_name));
    requests.sort();
    assert_eq!(requests, ["DeleteResource AWS::EC2::VPC", "DeleteResource AWS::SNS::Topic"]);
    // The managed policy is global.
    assert_eq!(regions(&cloud), ["", "eu-west-1", "eu-west-1", "eu-west-2", "eu-west-2"]);
    sandbox.succeed(&["refresh", "--yes", "--skip-preview"]).unwrap();
    assert_destroys(&sandbox, &cloud);
}

#[test]
fn destroy_after_half_a_move_empties_both_regions() {
    let (cloud, sandbox) = load_half_a_move();
    assert_eq!(regions(&cloud), ["", "eu-west-1", "eu-west-1", "eu-west-1", "eu-west-1", "eu-west-2", "eu-west-2"]);
    assert_destroys(&sandbox, &cloud);
}

#[tokio::test]
async fn guessed_region_counts_if_a_read_finds_the_generated_id_there() {
    let cloud = restore_cloud("guessed-region");
    let state = State::load("guessed-region/state.json");
    let run = Run::start(&cloud, &state.entry("default")).await;
    let network = state.entry("network");
    assert_eq!(run.changed_paths(&network, &network.program()).await, [""; 0]);
    run.delete(&network).await.unwrap();
    assert_eq!(model(&cloud, &network.id), None);
}

fn load_half_a_move() -> (Cloud, Sandbox) {
    let cloud = Cloud::start().unwrap();
    let sandbox = Sandbox::of_folder(&fixture("moving"), cloud.url()).unwrap();
    load_recorded_stack("release-1.85.1001/moving", &cloud, &sandbox);
    (cloud, sandbox)
}

/// The region of each resource, sorted.
fn regions(cloud: &Cloud) -> Vec<String> {
    let snapshot = cloud.snapshot().unwrap();
    let resources = snapshot["resources"].as_array().unwrap().iter();
    let mut regions = Vec::from_iter(resources.map(|it| it["place"]["region"].as_str().unwrap().to_owned()));
    regions.sort();
    regions
}
