//! An import omits the entries that an update rejects, and the runs after it do not take that for a removal.

use serde_json::json;

use super::driver::{Stack, resource};

#[test]
fn an_import_writes_nothing_whether_or_not_the_program_lists_such_an_entry() {
    let attributes =
        json!([{"key": "deletion_protection.enabled", "value": "true"}, {"key": "access_logs.s3.prefix", "value": ""}]);
    let features = json!([{"name": "S3_DATA_EVENTS", "status": "ENABLED"}, {"name": "EKS_RUNTIME_MONITORING", "status": "DISABLED"}]);
    let options = json!({"own": "1", "override_main_response_version": "false"});
    for (base, name, short, full) in [
        (
            resource("elasticloadbalancingv2:LoadBalancer", json!({"name": "web"})),
            "loadBalancerAttributes",
            json!([attributes[0]]),
            attributes,
        ),
        (resource("guardduty:Detector", json!({"enable": true})), "features", json!([features[0]]), features),
        (
            resource("opensearchservice:Domain", json!({"domainName": "logs"})),
            "advancedOptions",
            json!({"own": "1"}),
            options,
        ),
    ] {
        for listed in [&short, &full] {
            let mut stack = Stack::deployed(&base.clone().with(name, full.clone()));
            let id = stack.first_id();
            stack.state.clear();

            let program = base.clone().with(name, listed.clone());
            stack.up(&program.clone().importing(&id)).succeeds().writes(&[]);
            stack.up(&program).changes_nothing();
            stack.up(&program).changes_nothing();
            stack.refresh().succeeds().reports_drift(&[]);
            stack.up(&program).changes_nothing();
        }
    }
}
