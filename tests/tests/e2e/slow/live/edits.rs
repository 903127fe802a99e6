//! The checks of `make live` for edits that need a correction by the provider.

use serde_json::json;
use tests::harness::cloud::Cloud;

use super::features::assert_line;
use super::{Live, Output, REGION, no_rows, shared_account};

/// Asserts that the checks of a run with `--paid` reach the corrections that they are meant to test.
pub(super) fn assert_corrected(cloud: &Cloud, report: &str) {
    for claim in ["an imported DataSync task", "an imported Image Builder", "a delivery", "a listener rule"] {
        assert_line(report, &format!("- ok: {claim}"), "rejects an update that keeps the rest of the read");
    }

    let calls = cloud.mutations().unwrap();
    for (type_name, omitted) in [
        ("AWS::Batch::ComputeEnvironment", "/UpdatePolicy"),
        ("AWS::CloudFront::KeyValueStore", "/ImportSource"),
        ("AWS::DMS::Endpoint", "/Password"),
        ("AWS::KinesisAnalyticsV2::Application", "/ApplicationConfiguration"),
        ("AWS::StepFunctions::StateMachineAlias", "/DeploymentPreference"),
        ("AWS::Synthetics::Canary", "/Code"),
    ] {
        let update = calls.iter().find(|call| call.type_name == type_name && call.operation == "UpdateResource");
        let patch = json!(update.unwrap().patch).to_string();
        assert!(!patch.contains(omitted), "{type_name}: {patch}");
    }
}

#[test]
fn lost_creates_are_found_without_a_name_in_their_arn_and_buckets_are_emptied() {
    let (cloud, _) = shared_account();
    let endpoint = json!({"EndpointIdentifier": "foreign", "EndpointType": "source", "EngineName": "mysql"});
    cloud.create_resource(REGION, "AWS::DMS::Endpoint", &endpoint).unwrap();
    let foreign = cloud.all_resources().unwrap();
    let lost = json!({"fail": {"code": "NotStabilized", "left": "everything", "identifier": "nobody"}});
    for type_name in ["AWS::DMS::Endpoint", "AWS::DataSync::LocationS3", "AWS::KinesisAnalyticsV2::Application"] {
        cloud.rule(&json!({"when": {"operation": "create", "type": type_name}, "then": lost})).unwrap();
    }

    let Output { ok, report, .. } = Live::of_types(cloud.url(), "features", no_rows()).wait();
    assert!(!ok && report.contains("Leftovers: 0."), "{report}");
    for claim in ["a DMS endpoint", "an imported DataSync task", "a Flink application"] {
        assert_line(&report, &format!("- FAILED: {claim}"), "NotStabilized");
    }
    assert_eq!(cloud.all_resources().unwrap(), foreign);
}
