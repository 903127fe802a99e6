//! `make live` in a region that lacks some of its types.

use serde_json::json;
use tests::harness::cloud::{ACCOUNT, Cloud};

use super::{Live, Output, REGION, no_rows};

const BUCKET: &str = "AWS::S3Vectors::VectorBucket";
const MEMORY: &str = "AWS::BedrockAgentCore::Memory";
/// The package has no data on this region.
const NEW_REGION: &str = "eu-east-9";

/// Runs one type in an AWS that answers every call for it with the error `code`.
fn run(region: &str, type_name: &str, code: &str) -> (Output, Cloud) {
    let cloud = Cloud::start().unwrap();
    cloud.rule(&json!({"when": {"type": type_name}, "then": {"error": {"code": code}}})).unwrap();
    let arguments = ["--account", ACCOUNT, "--region", region, "--types", type_name];
    (Live::start(cloud.url(), &arguments, no_rows()).wait(), cloud)
}

#[test]
fn type_that_the_region_lacks_is_skipped() {
    let memory = generated::resource_by_cfn(MEMORY).unwrap();
    let known = generated::regions().iter().find(|region| generated::is_offered_in(memory, region) == Some(false));
    for (region, type_name) in [(*known.unwrap(), MEMORY), (NEW_REGION, BUCKET)] {
        let (Output { ok, err, report, .. }, cloud) = run(region, type_name, "TypeNotFoundException");
        assert!(ok && report.contains(&format!("- {type_name}: not offered in the region")), "{err}{report}");
        assert!(cloud.mutations().unwrap().is_empty());
    }
}

#[test]
fn check_that_needs_a_type_which_the_region_lacks_is_untested() {
    let (cloud, foreign) = super::shared_account();
    let missing = json!({"error": {"code": "TypeNotFoundException"}});
    cloud.rule(&json!({"when": {"type": "AWS::DataSync::Task"}, "then": missing})).unwrap();
    let arguments = ["--account", ACCOUNT, "--region", NEW_REGION, "--types", "features"];
    let Output { ok, err, report, .. } = Live::start(cloud.url(), &arguments, no_rows()).wait();
    assert!(ok && report.contains("AWS::DataSync::Task is not offered in the region"), "{err}{report}");
    assert_eq!(cloud.all_resources().unwrap(), foreign);
}

/// A failed clean-up pauses before its retries, so both runs are concurrent.
#[test]
fn denied_type_and_type_that_should_be_offered_fail() {
    std::thread::scope(|scope| {
        for (region, code) in [(NEW_REGION, "AccessDeniedException"), (REGION, "TypeNotFoundException")] {
            scope.spawn(move || {
                let (Output { ok, report, .. }, _) = run(region, BUCKET, code);
                assert!(!ok && report.contains(&format!("- {BUCKET}, Create: ")), "{region}: {report}");
                assert!(!report.contains("## Skipped"), "{region}: {report}");
            });
        }
    });
}
