//! Write-only inputs, as AWS's published handlers treat them: removals, resent values and values that read as others.

use serde_json::{Value as Json, json};

use crate::support::deployment::{Deployment, NOTHING};
use crate::support::fake_cloud::Outcome;

/// Creates a resource and changes top-level inputs, with null for a removal. Returns the patch and the warnings.
pub(super) async fn edit(token: &str, old: &Json, change: Json, live: &Json) -> (Json, String) {
    let mut stack = Deployment::created(token, old, live).await;
    let patch = stack.update_to(&with(old, change), live).await;
    // The stub's model never changes.
    let warnings = stack.warnings();
    let mut is_kept = true;
    let warnings = warnings.lines().filter(|line| {
        // An indented line continues its warning.
        if !line.starts_with(' ') {
            is_kept = !line.starts_with("AWS ");
        }
        is_kept
    });
    (patch, warnings.collect::<Vec<_>>().join("\n"))
}

pub(super) fn with(object: &Json, change: Json) -> Json {
    let mut object = object.as_object().unwrap().clone();
    object.extend(change.as_object().unwrap().clone());
    object.retain(|_, value| !value.is_null());
    Json::Object(object)
}

fn add(path: &str, value: Json) -> Json {
    json!({"op": "add", "path": path, "value": value})
}

fn remove(path: &str) -> Json {
    json!({"op": "remove", "path": path})
}

const CAUSE: &str =
    "no effect in AWS.\n  Cloud Control cannot read this property back, so it does not notice the removal.";

#[tokio::test]
async fn removed_replica_source_fails_once_and_advises_no_replacement() {
    let (old, live) = (json!({"sourceDbInstanceIdentifier": "primary"}), json!({"Engine": "mysql"}));
    let mut stack = Deployment::created("rds:DbInstance", &old, &live).await;
    let plan = stack.diff(&json!({}));
    assert!(plan.replaces.is_empty() && plan.warnings.is_empty(), "{plan:?}");
    let error = format!("{:?}", stack.update(&json!({})).await.unwrap_err());
    assert!(error.contains("keeps replicating; promote it in RDS with `aws rds promote-read-replica`"), "{error}");
    stack.update(&json!({})).await.unwrap();
    assert_eq!(stack.cloud.patches().len(), 0);
}

#[tokio::test]
async fn removal_without_a_known_reset_warns() {
    let warning = format!(
        "removing cacheParameterGroupName may have {CAUSE}\n  \
         next step: set the value that you want explicitly, or make the change directly in AWS."
    );
    let (old, change) = (json!({"cacheParameterGroupName": "tuned"}), json!({"cacheParameterGroupName": null}));
    assert_eq!(edit("elasticache:ReplicationGroup", &old, change, &json!({})).await, (json!([]), warning));

    let rules = |rule: Json| json!({"lifecycleConfiguration": {"rules": [rule]}});
    let rule = json!({"id": "a", "status": "Enabled"});
    let old = rules(with(&rule, json!({"noncurrentVersionExpirationInDays": 7})));
    let (_, warning) = edit("s3:Bucket", &old, rules(rule), &json!({})).await;
    assert!(warning.starts_with("removing lifecycleConfiguration.rules[0].noncurrentVersionExpirationInDays may have"));
}

#[tokio::test]
async fn removal_sends_the_value_that_resets_it() {
    let (on, off) = (json!({"applyOn": "PublishedVersions"}), json!({"ApplyOn": "None"}));
    let revocation = json!({"CrlConfiguration": {"Enabled": false}, "OcspConfiguration": {"Enabled": false}});
    for (token, name, old, reset) in [
        ("kms:Key", "rotationPeriodInDays", json!(90), add("/RotationPeriodInDays", json!(365))),
        ("ssm:Parameter", "description", json!("d"), add("/Description", json!(""))),
        ("ssm:Parameter", "policies", json!("[{\"Type\":\"Expiration\"}]"), add("/Policies", json!("[{}]"))),
        ("lambda:Function", "snapStart", on, add("/SnapStart", off)),
        ("synthetics:Canary", "startCanaryAfterCreation", json!(true), add("/StartCanaryAfterCreation", json!(false))),
        (
            "acmpca:CertificateAuthority",
            "revocationConfiguration",
            json!({"ocspConfiguration": {"enabled": true}}),
            add("/RevocationConfiguration", revocation),
        ),
    ] {
        let rest = if token == "kms:Key" { json!({"enableKeyRotation": true}) } else { json!({}) };
        let live = if token == "kms:Key" { json!({"EnableKeyRotation": true}) } else { json!({}) };
        let found = edit(token, &with(&rest, json!({name: old})), json!({name: null}), &live).await;
        assert_eq!(found, (json!([reset]), String::new()), "{token} {name}");
    }
}

#[tokio::test]
async fn nested_removal_is_reset_unless_its_parent_goes_too() {
    let old = json!({"runConfig": {"timeoutInSeconds": 60, "environmentVariables": {"A": "1"}}});
    let live = json!({"RunConfig": {"TimeoutInSeconds": 60}});
    let found = edit("synthetics:Canary", &old, json!({"runConfig": {"timeoutInSeconds": 60}}), &live).await;
    assert_eq!(found, (json!([add("/RunConfig/EnvironmentVariables", json!({}))]), String::new()));
    let (_, warning) = edit("synthetics:Canary", &old, json!({"runConfig": null}), &live).await;
    assert!(warning.starts_with("removing runConfig.environmentVariables may have no effect"), "{warning}");
}

#[tokio::test]
async fn removed_entry_warns_if_the_handler_only_adds() {
    let parameters = |parameters: Json| json!({"parameters": parameters});
    let subnets = |subnets: Json| json!({"vpcSubnets": subnets});
    for (token, smaller, larger) in [
        ("memorydb:ParameterGroup", parameters(json!({"a": "1"})), parameters(json!({"a": "2", "b": "2"}))),
        ("gamelift:GameServerGroup", subnets(json!(["subnet-1"])), subnets(json!(["subnet-2", "subnet-1"]))),
    ] {
        let (_, warning) = edit(token, &larger, smaller.clone(), &json!({})).await;
        assert!(warning.starts_with("removing items of ") && warning.contains(CAUSE), "{token}: {warning}");
        assert_eq!(edit(token, &smaller, larger, &json!({})).await.1, "", "{token}");
    }
}

#[tokio::test]
async fn removed_part_of_a_write_only_value_sends_the_rest() {
    let code = json!({"s3Bucket": "b", "s3Key": "k"});
    let old = json!({"code": with(&code, json!({"s3ObjectVersion": "1"}))});
    assert_eq!(
        edit("lambda:Function", &old, json!({"code": code}), &json!({"Code": {}})).await,
        (json!([add("/Code/S3Bucket", json!("b")), add("/Code/S3Key", json!("k"))]), String::new())
    );
}

#[tokio::test]
async fn removal_is_quiet_if_nothing_stays_in_effect() {
    for (token, old, change) in [
        ("rds:DbInstance", json!({"allowMajorVersionUpgrade": true}), json!({"allowMajorVersionUpgrade": null})),
        ("rds:DbInstance", json!({"dbSnapshotIdentifier": "s"}), json!({"dbSnapshotIdentifier": null})),
        (
            "rds:DbInstance",
            json!({"masterUserPassword": "pw"}),
            json!({"masterUserPassword": null, "manageMasterUserPassword": true}),
        ),
        ("ecr:Repository", json!({"emptyOnDelete": true}), json!({"emptyOnDelete": null})),
        (
            "kms:Key",
            json!({"enableKeyRotation": true, "rotationPeriodInDays": 90}),
            json!({"enableKeyRotation": false, "rotationPeriodInDays": null}),
        ),
        (
            "stepfunctions:StateMachine",
            json!({"definition": {"StartAt": "a"}}),
            json!({"definition": null, "definitionString": "{}"}),
        ),
        ("lambda:Function", json!({"code": {"zipFile": "z"}}), json!({"code": {"s3Bucket": "b", "s3Key": "k"}})),
    ] {
        assert_eq!(edit(token, &old, change, &json!({})).await.1, "", "{token} {old}");
    }
}

/// Inputs that act when they are resent, with their pointers.
fn acting() -> [(&'static str, &'static str, &'static str); 11] {
    [
        ("rds:DbInstance", "masterUserPassword", "/MasterUserPassword"),
        ("rds:DbInstance", "tdeCredentialPassword", "/TdeCredentialPassword"),
        ("rds:DbCluster", "masterUserPassword", "/MasterUserPassword"),
        ("redshift:Cluster", "masterUserPassword", "/MasterUserPassword"),
        ("redshiftserverless:Namespace", "adminUserPassword", "/AdminUserPassword"),
        ("redshiftserverless:Workgroup", "snapshotName", "/SnapshotName"),
        ("redshiftserverless:Workgroup", "recoveryPointId", "/RecoveryPointId"),
        ("docdbelastic:Cluster", "adminUserPassword", "/AdminUserPassword"),
        ("lightsail:Database", "masterUserPassword", "/MasterUserPassword"),
        ("connect:User", "password", "/Password"),
        ("organizations:Account", "roleName", "/RoleName"),
    ]
}

fn tags() -> (Json, Json) {
    (json!({"tags": [{"key": "k", "value": "v"}]}), add("/Tags", json!([{"Key": "k", "Value": "v"}])))
}

#[tokio::test]
async fn value_that_acts_is_sent_only_if_it_changes() {
    let (tags, tagged) = tags();
    for (token, name, path) in acting() {
        let old = json!({name: "one"});
        assert_eq!(edit(token, &old, tags.clone(), &json!({})).await, (json!([tagged]), String::new()), "{token}");
        assert_eq!(edit(token, &old, json!({name: "two"}), &json!({})).await.0, json!([add(path, json!("two"))]));
    }
}

#[tokio::test]
async fn value_that_acts_is_recorded_but_not_sent_after_an_import() {
    let (tags, live) = (tags().0, json!({"Tags": [{"Key": "k", "Value": "v"}]}));
    let source = ("rds:DbInstance", "sourceDbInstanceIdentifier", "/SourceDBInstanceIdentifier");
    for (token, name, path) in acting().into_iter().chain([source]) {
        let (mut stack, program) = (Deployment::imported(token, &live).await, with(&tags, json!({name: "one"})));
        let plan = stack.diff(&program);
        assert!(plan.record_only && plan.detailed.is_empty(), "{token}: {plan:?}");
        assert_eq!(stack.update_to(&program, &live).await, json!([]), "{token}");
        assert_eq!(
            stack.warnings(),
            format!(
                "the imported resource is assumed to have the program's {name}.\n  \
                 AWS never returns such a value, so it cannot be compared. It is recorded in the state but not \
                 sent.\n  \
                 next step: if the resource has another value, change it directly in AWS."
            )
        );
        assert_eq!(stack.plan(&program), NOTHING);
        let changed = with(&tags, json!({name: "two"}));
        assert_eq!(stack.update_to(&changed, &live).await, json!([add(path, json!("two"))]), "{token}");
    }
}

#[tokio::test]
async fn failed_update_does_not_make_the_next_one_restore_a_snapshot() {
    let old = json!({"snapshotName": "nightly", "subnetIds": ["a"]});
    let mut stack = Deployment::created("redshiftserverless:Workgroup", &old, &json!({})).await;
    stack.aws().outcome = Outcome::FailsAfterEffect;
    stack.update_to(&with(&old, json!({"subnetIds": ["b"]})), &json!({"BaseCapacity": 8})).await;
    assert_eq!(stack.update_to(&old, &json!({"BaseCapacity": 8})).await, json!([add("/SubnetIds", json!(["a"]))]));
}

#[tokio::test]
async fn rotation_period_is_sent_only_if_rotation_changes() {
    let key = |rotates: bool| json!({"enableKeyRotation": rotates, "rotationPeriodInDays": 90, "enabled": false});
    let live = |rotates: bool| json!({"EnableKeyRotation": rotates, "Enabled": false});
    let (patch, _) = edit("kms:Key", &key(true), json!({"description": "d"}), &live(true)).await;
    assert_eq!(patch, json!([add("/Description", json!("d"))]));
    let (patch, _) = edit("kms:Key", &key(false), json!({"enableKeyRotation": true}), &live(false)).await;
    let enable = json!({"op": "replace", "path": "/EnableKeyRotation", "value": true});
    assert_eq!(patch, json!([enable, add("/RotationPeriodInDays", json!(90))]));
}

#[tokio::test]
async fn plain_s3_destination_replaces_the_extended_one_that_it_reads_as() {
    const STREAM: &str = "kinesisfirehose:DeliveryStream";
    let destination =
        |prefix: &str| json!({"s3DestinationConfiguration": {"bucketArn": "b", "roleArn": "r", "prefix": prefix}});
    let live = json!({"ExtendedS3DestinationConfiguration": {"BucketARN": "b", "RoleARN": "r", "Prefix": "a/"}});
    let plain =
        |prefix: &str| add("/S3DestinationConfiguration", json!({"BucketARN": "b", "RoleARN": "r", "Prefix": prefix}));
    let removal = remove("/ExtendedS3DestinationConfiguration");
    assert_eq!(edit(STREAM, &destination("a/"), destination("b/"), &live).await.0, json!([plain("b/"), removal]));
    let (tags, tagged) = tags();
    assert_eq!(edit(STREAM, &destination("a/"), tags, &live).await.0, json!([tagged, plain("a/"), removal]));
    let switch = json!({"s3DestinationConfiguration": null, "splunkDestinationConfiguration": {"hecEndpoint": "e"}});
    assert_eq!(
        edit(STREAM, &destination("a/"), switch, &live).await,
        (json!([add("/SplunkDestinationConfiguration", json!({"HECEndpoint": "e"})), removal]), String::new())
    );
}

#[tokio::test]
async fn readable_value_that_takes_precedence_is_removed() {
    let updates = |enforce: bool| json!({"enforceWorkGroupConfiguration": enforce});
    for (token, name, old, new, read, value) in [
        (
            "athena:WorkGroup",
            "workGroupConfigurationUpdates",
            updates(true),
            updates(false),
            "WorkGroupConfiguration",
            json!({"EnforceWorkGroupConfiguration": true}),
        ),
        ("cloudformation:Stack", "templateUrl", json!("a"), json!("b"), "TemplateBody", json!({"Resources": {"A": 1}})),
        ("cloudformation:StackSet", "templateUrl", json!("a"), json!("b"), "TemplateBody", json!("{}")),
        ("appsync:Resolver", "codeS3Location", json!("a"), json!("b"), "Code", json!("old")),
        ("bedrock:Flow", "definitionString", json!("a"), json!("b"), "Definition", json!({"Nodes": [{"Name": "n"}]})),
        (
            "redshift:Cluster",
            "deferMaintenanceDuration",
            json!(14),
            json!(30),
            "DeferMaintenanceEndTime",
            json!("2030-01-01T00:00:00Z"),
        ),
    ] {
        let (patch, _) = edit(token, &json!({name: old}), json!({name: new}), &json!({read: value})).await;
        let operations = patch.as_array().unwrap();
        assert!(operations.len() == 2 && operations[0]["op"] == "add", "{token}: {patch}");
        assert_eq!(operations[1], remove(&format!("/{read}")), "{token}");
    }
}
