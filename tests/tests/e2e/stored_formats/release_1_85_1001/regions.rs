//! Finds resources without a recorded region in the former region of their provider.

use tests::harness::cloud::Cloud;
use tests::harness::sandbox::Sandbox;

use super::super::release::model;
use super::super::run::Run;
use super::super::state::State;
use super::RELEASE;
use crate::support::{assert_destroys, load_recorded_stack};

fn load_half_a_move() -> (Cloud, Sandbox) {
    let cloud = Cloud::start().unwrap();
    let sandbox = Sandbox::of_folder(&RELEASE.path("moving"), cloud.url()).unwrap();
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

mod slow {
    use super::*;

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
        let cloud = RELEASE.cloud("guessed-region");
        let state = State::load(RELEASE, "guessed-region/state.json");
        let run = Run::start(&cloud, &state.entry("default")).await;
        let network = state.entry("network");
        assert_eq!(run.changed_paths(&network, &network.program()).await, [""; 0]);
        run.delete(&network).await.unwrap();
        assert_eq!(model(&cloud, &network.id), None);
    }
}
