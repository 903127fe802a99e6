//! A seeded tenth of the lifecycle matrix; `make matrix` runs all types.

use tests::harness::binaries::built;
use tests::scenarios::matrix;

#[test]
fn a_tenth_of_all_types_pass_their_lifecycle() {
    let report = check(&[""], 10);
    // Guards against a silent loss of coverage.
    assert!(report.lowest_pass_rate() > 0.75, "{report}");
    let coverage = report.coverage();
    assert!(coverage.filled_in > 1000 && coverage.reordered > 50 && coverage.rewritten > 5, "{report}");
}

#[test]
fn list_accepts_nested_sdk_names_a_parent_arn_and_partial_filters() {
    check(&["AWS::Rbin::Rule", "AWS::APS::RuleGroupsNamespace", "AWS::SageMaker::Context"], 100);
}

#[test]
fn types_with_unusual_deletion_protections_complete_their_lifecycle() {
    check(&["AWS::DynamoDB::GlobalTable", "AWS::EMR::Cluster", "AWS::SSMIncidents::ReplicationSet"], 100);
}

fn check(prefixes: &[&str], percent: usize) -> matrix::Report {
    let [provider, emulator] = ["pulumi-resource-aws-native", "cloudcontrol-emulator"].map(|name| built(name).unwrap());
    let types = matrix::select(prefixes, percent, 1);
    let report = matrix::run(&provider, matrix::ReplacedBy::Provider, &emulator, &types, &|| ()).unwrap();
    assert!(report.unexpected().is_empty(), "{report}{:#?}", report.unexpected());
    report
}
