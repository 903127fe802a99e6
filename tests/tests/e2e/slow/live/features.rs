//! The feature checks of `make live`, where they depend on behavior of AWS that the emulator lacks.

use std::collections::BTreeSet;
use std::sync::{Arc, Mutex};

use serde_json::{Value as Json, json};
use tests::harness::cloud::{ACCOUNT, Cloud};
use tests::harness::proxy::{Call, Phase, Proxy, Verdict};

use super::{Live, Output, REGION, interrupted, no_rows, shared_account};

const GROUP: &str = "AWS::AutoScaling::AutoScalingGroup";
const NODE_GROUP: &str = "AWS::EKS::Nodegroup";
const SECRET: &str = "AWS::SecretsManager::Secret";
const SECURITY_GROUP: &str = "AWS::EC2::SecurityGroup";
const STAGE: &str = "AWS::ApiGatewayV2::Stage";

/// Runs the checks. Before each read of a type, `change` returns the values to set in each of its stored models.
pub(super) fn run(
    cloud: &Arc<Cloud>,
    flags: &[&str],
    change: impl Fn(&Cloud, &str, &Json) -> Vec<(String, Json)> + Send + Sync + 'static,
) -> Output {
    // The proxy outlives the test, and must not keep the emulator running.
    let admin = Arc::downgrade(cloud);
    let listener = move |call: &Call, phase| {
        if call.operation == "GetResource"
            && phase == Phase::Arrived
            && let Some(admin) = admin.upgrade()
        {
            for (id, model) in admin.resources(&call.type_name).unwrap() {
                for (path, value) in change(&admin, &call.type_name, &model) {
                    admin.drift(&call.type_name, &id, &json!([{"op": "add", "path": path, "value": value}])).unwrap();
                }
            }
        }
        Verdict::Go
    };
    let proxy = Proxy::start(cloud.url(), Arc::new(listener)).unwrap();
    let arguments = [&["--account", ACCOUNT, "--region", REGION, "--types", "features"], flags].concat();
    Live::start(proxy.url(), &arguments, no_rows()).wait()
}

fn entries(list: &Json) -> &[Json] {
    list.as_array().map_or(&[], Vec::as_slice)
}

/// The values that AWS adds to a model.
fn filled_in(cloud: &Cloud, type_name: &str, model: &Json) -> Vec<(String, Json)> {
    let mut values = Vec::new();
    match type_name {
        GROUP => {
            for index in 0..entries(&model["Tags"]).len() {
                values.push((format!("/Tags/{index}/ResourceId"), model["AutoScalingGroupName"].clone()));
                values.push((format!("/Tags/{index}/ResourceType"), "auto-scaling-group".into()));
            }
        }
        SECURITY_GROUP => {
            if matches!(entries(&model["SecurityGroupEgress"]), [only] if only["CidrIp"] == "0.0.0.0/0") {
                let rule = json!({"IpProtocol": "-1", "FromPort": -1, "ToPort": -1, "CidrIpv6": "::/0"});
                values.push(("/SecurityGroupEgress/-".into(), rule));
            }
        }
        "AWS::EC2::Instance" if !cloud.resources("AWS::EC2::EIP").unwrap().is_empty() => {
            values.push(("/NetworkInterfaces/0/AssociatePublicIpAddress".into(), true.into()));
        }
        STAGE if !cloud.resources("AWS::ApiGatewayV2::Route").unwrap().is_empty() => {
            values.push(("/DeploymentId".into(), "abc123".into()));
        }
        NODE_GROUP if model["LaunchTemplate"]["Id"].is_string() => {
            values.push(("/LaunchTemplate/Name".into(), "template".into()));
        }
        NODE_GROUP if model["ReleaseVersion"].is_null() => {
            let release = format!("{}.0-20251208", model["Version"].as_str().unwrap());
            values.push(("/ReleaseVersion".into(), release.into()));
        }
        _ => {}
    }
    values
}

#[track_caller]
pub(super) fn assert_line(report: &str, start: &str, detail: &str) {
    assert!(report.lines().any(|line| line.starts_with(start) && line.contains(detail)), "{start}: {detail}: {report}");
}

#[test]
fn all_checks_pass_with_the_values_that_aws_adds() {
    let (cloud, foreign) = shared_account();
    let cloud = Arc::new(cloud);
    for (identifier, path) in [("*-templated", "LaunchTemplate/Name"), ("*-imported", "ReleaseVersion")] {
        let reject = json!({"reject-readback": {"path": format!("/properties/{path}")}});
        cloud.rule(&json!({"when": {"type": NODE_GROUP, "identifier": identifier}, "then": reject})).unwrap();
    }
    let reject = json!({"reject-readback": {"path": "/properties/DeploymentId"}});
    cloud.rule(&json!({"when": {"type": STAGE}, "then": reject})).unwrap();
    let Output { ok, err, report, .. } = run(&cloud, &["--paid"], filled_in);
    assert!(ok && report.contains("Features: 32 of 36 passed"), "{err}{report}");
    assert_line(&report, "- ok: a tag edit", "Cloud Control rejects the tags as a read returns them");
    assert_line(&report, "- ok: an egress rule", "AWS added both");
    assert_line(&report, "- ok: a stage", "rejects an update that keeps the deployment id");
    assert_line(&report, "- ok: an object", "Cloud Control rejects the removal");
    super::edits::assert_corrected(&cloud, &report);
    assert_eq!(cloud.all_resources().unwrap(), foreign);
}

#[test]
fn checks_fail_if_an_update_loses_or_keeps_a_value() {
    let (cloud, foreign) = shared_account();
    let cloud = Arc::new(cloud);
    let damaged = Mutex::new(BTreeSet::new());
    let Output { ok, report, .. } = run(&cloud, &[], move |_, type_name, model| {
        let has_tag = |value: &str| entries(&model["Tags"]).iter().any(|tag| tag["Value"] == value);
        let (path, value) = match type_name {
            SECRET if model["Description"] == "second" => ("/SecretString", json!("another")),
            "AWS::CloudFormation::Stack" if has_tag("edit") => ("/Parameters/Password", json!("****")),
            GROUP if has_tag("second") => {
                ("/Tags", json!([{"Key": "team", "Value": "second", "PropagateAtLaunch": false}]))
            }
            SECURITY_GROUP if model["SecurityGroupEgress"].to_string().contains("10.0.0.0/8") => {
                ("/SecurityGroupEgress/-", json!({"IpProtocol": "-1", "CidrIpv6": "::/0"}))
            }
            "AWS::Athena::WorkGroup" if model["Description"] == "second" => {
                ("/WorkGroupConfiguration/EngineVersion", json!({"EffectiveEngineVersion": "3"}))
            }
            "AWS::Synthetics::Canary" if has_tag("tagged") => ("/Code/Handler", json!("another.handler")),
            "AWS::KinesisAnalyticsV2::Application" if has_tag("tagged") => ("/ApplicationConfiguration", json!({})),
            _ => return Vec::new(),
        };
        // Once for each resource, so that a list does not grow with every read.
        let is_first = damaged.lock().unwrap().insert(format!("{type_name} {} {}", model["Id"], model["Name"]));
        is_first.then(|| (path.to_owned(), value)).into_iter().collect()
    });
    assert!(!ok && report.contains("Features: 19 of 31 passed"), "{report}");
    for (claim, error) in [
        ("a secret keeps", "an update without SecretString changed the value"),
        ("an unrelated edit", "the edit replaced the rotated value"),
        ("a stack's masked", "a tag edit overwrote the parameter"),
        ("a tag edit", "the edit removed AmazonECSManaged"),
        ("an egress rule", "still allows all traffic to ::/0"),
        ("an object", "only its read-only property"),
        ("a canary", "the new tag changed the code"),
        ("a Flink", "the new tag removed the jar"),
    ] {
        assert_line(&report, &format!("- FAILED: {claim}"), error);
    }
    assert!(!report.contains("live-value"), "{report}");
    let paid = [
        "AWS::EC2::Instance",
        "AWS::EC2::NatGateway",
        "AWS::EC2::VPCEndpoint",
        "AWS::EKS::Cluster",
        "AWS::ElasticLoadBalancingV2::LoadBalancer",
    ];
    assert!(cloud.mutations().unwrap().iter().all(|call| !paid.contains(&&*call.type_name)));
    assert_eq!(cloud.all_resources().unwrap(), foreign);
}

#[test]
fn failed_paid_checks_leave_nothing_behind() {
    let (cloud, foreign) = shared_account();
    // The attachment has neither a name nor tags, so the clean-up must find it by its VPC.
    let lost = json!({"fail": {"code": "NotStabilized", "left": "everything", "identifier": "nobody"}});
    let when = json!({"operation": "create", "type": "AWS::EC2::VPCGatewayAttachment", "nth": 1});
    cloud.rule(&json!({"when": when, "then": lost})).unwrap();
    let denied = json!({"error": {"code": "AccessDeniedException"}});
    cloud.rule(&json!({"when": {"operation": "update", "type": NODE_GROUP}, "then": denied})).unwrap();
    let arguments = ["--account", ACCOUNT, "--region", REGION, "--types", "AWS::SQS", "--paid"];
    let Output { ok, report, .. } = Live::start(cloud.url(), &arguments, no_rows()).wait();
    assert!(!ok && report.contains("Features: 2 of 5 passed. Leftovers: 0."), "{report}");
    assert_line(&report, "- FAILED: node groups", ": the group with a template: Update: ");
    assert_line(&report, "- FAILED: node groups", "; the imported group: Update: ");
    assert_eq!(cloud.all_resources().unwrap(), foreign);
}

#[test]
fn interruption_of_a_check_leaves_nothing_behind() {
    let (cloud, foreign) = shared_account();
    let Output { ok, err, .. } = interrupted(&cloud, "features", |call, phase| {
        call.operation == "CreateResource" && call.type_name == "AWS::EC2::VPCCidrBlock" && phase == Phase::Arrived
    });
    assert!(!ok && err.contains("everything that it created was deleted"), "{err}");
    assert_eq!(cloud.all_resources().unwrap(), foreign);
}
