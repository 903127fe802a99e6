//! Removed inputs whose value AWS keeps.

use serde_json::{Value as Json, json};

use super::{json_of, outputs, resource};
use crate::support::deployment::{Deployment, History, with};
use crate::support::fake_cloud::Outcome;
use crate::support::stored::Failure;

const ROLE: &str = "arn:aws:iam::111122223333:role/orders";
const OTHER_ROLE: &str = "arn:aws:iam::111122223333:role/other";
const KEY_ID: &str = "1234abcd-12ab-34cd-56ef-1234567890ab";
const KEY: &str = "arn:aws:kms:us-east-1:111122223333:key/1234abcd-12ab-34cd-56ef-1234567890ab";
const GROUP: &str = "arn:aws:logs:us-east-1:111122223333:log-group:orders";
const HISTORIES: [History; 3] = [History::Created, History::Switched, History::Imported];
const STEPS: &str = "restore the input and keep the resource that it names, or set another value";

fn program(token: &str, model: &Json) -> Json {
    json_of(outputs(resource(token), model))
}

/// A resource whose reads keep showing `model`, and its program after `edit`, in which null removes.
async fn keeping(history: History, token: &str, model: &Json, edit: &Json) -> (Deployment, Json) {
    let mut read = model.clone();
    let properties = resource(token).properties();
    let is_hidden =
        |name: &str| resource(token).write_only().iter().any(|it| it == properties.get_cfn(name).unwrap().name());
    read.as_object_mut().unwrap().retain(|name, _| !is_hidden(name));
    let deployment = Deployment::new(history, token, &program(token, model), &read).await;
    let mut added = edit.clone();
    added.as_object_mut().unwrap().retain(|name, value| {
        !value.is_null() && !is_hidden(name) && model.get(name).is_none_or(|old| !old.is_array() && !old.is_object())
    });
    deployment.aws().dictated = Some(with(&read, &added));
    (deployment, program(token, &with(model, edit)))
}

fn message(result: Result<Json, Failure>) -> String {
    match result {
        Err(Failure::Refused { message, .. } | Failure::InitFailed { message, .. }) => message,
        Ok(_) => panic!("the update succeeded"),
    }
}

fn database(more: &Json) -> Json {
    with(&json!({"DBInstanceIdentifier": "orders", "DBInstanceClass": "db.t4g.micro", "Engine": "postgres"}), more)
}

fn stage(more: &Json) -> Json {
    with(&json!({"RestApiId": "a1", "StageName": "live"}), more)
}

#[tokio::test]
async fn removing_a_grant_stops_and_names_the_value_to_write() {
    for history in HISTORIES {
        let public = database(&json!({"PubliclyAccessible": true}));
        let (mut deployment, removed) =
            keeping(history, "rds:DbInstance", &public, &json!({"PubliclyAccessible": null})).await;
        let error = deployment.stopped(&removed).await;
        assert!(error.contains("removing publiclyAccessible") && error.contains("set it to false"), "{error}");

        deployment.aws().dictated = None;
        deployment.up(&with(&removed, &json!({"publiclyAccessible": false}))).await;
        assert_eq!(deployment.model()["PubliclyAccessible"], false);
        deployment.up(&removed).await;
    }
}

#[tokio::test]
async fn removing_a_reference_with_a_row_stops_at_any_depth() {
    let namespace = json!({"NamespaceName": "orders", "IamRoles": [ROLE]});
    let logged = stage(&json!({"AccessLogSetting": {"DestinationArn": GROUP, "Format": "$context.requestId"}}));
    let secret_with = |key| json!({"Name": "orders", "KmsKeyId": key});
    for (token, model, name, input) in [
        ("secretsmanager:Secret", secret_with(KEY), "KmsKeyId", "kmsKeyId"),
        ("secretsmanager:Secret", secret_with(KEY_ID), "KmsKeyId", "kmsKeyId"),
        ("secretsmanager:Secret", secret_with("alias/orders"), "KmsKeyId", "kmsKeyId"),
        ("redshiftserverless:Namespace", namespace, "IamRoles", "iamRoles"),
        ("apigateway:Stage", logged, "AccessLogSetting", "accessLogSetting"),
    ] {
        for history in HISTORIES {
            let (mut deployment, removed) = keeping(history, token, &model, &json!({name: null})).await;
            let error = deployment.stopped(&removed).await;
            assert!(error.contains(input) && error.contains(STEPS) && !error.contains("ignoreChanges"), "{error}");
            assert_eq!(error.contains("alias/aws/"), name == "KmsKeyId", "{error}");
        }
    }
}

#[tokio::test]
async fn the_revert_of_a_failed_release_is_applied_and_fails_only_for_the_key_that_stays() {
    let (old, new) = (json!({"name": "orders", "description": "old"}), json!({"description": "new", "kmsKeyId": KEY}));
    let mut deployment = Deployment::deployed("secretsmanager:Secret", &old).await;
    deployment.aws().outcome = Outcome::FailsAfterEffect;
    deployment.up(&with(&old, &new)).await;

    deployment.aws().outcome = Outcome::Succeeds;
    let reverted = with(&deployment.model(), &json!({"Description": "old"}));
    deployment.aws().dictated = Some(reverted);
    let error = message(deployment.next_run().update(&old).await);
    assert!(error.contains("AWS still uses the former value of kmsKeyId"), "{error}");
    assert_eq!(deployment.model()["Description"], "old");

    deployment.aws().dictated = None;
    deployment.up(&with(&old, &json!({"kmsKeyId": "alias/aws/secretsmanager"}))).await;
    deployment.up(&old).await;
}

#[tokio::test]
async fn a_secret_reference_stops_without_being_quoted() {
    let model = json!({"Name": "orders", "KmsKeyId": KEY});
    let mut deployment =
        Deployment::created("secretsmanager:Secret", &json!({"name": "orders", "kmsKeyId": {"$secret": KEY}}), &model)
            .await;
    let error = deployment.stopped(&json!({"name": "orders"})).await;
    assert!(error.contains("kmsKeyId") && !error.contains(KEY_ID), "{error}");
}

#[tokio::test]
async fn what_no_program_can_delete_only_warns() {
    let linked = "arn:aws:iam::111122223333:role/aws-service-role/redshift.amazonaws.com/AWSServiceRoleForRedshift";
    for (token, model, name) in [
        ("secretsmanager:Secret", json!({"Name": "a", "KmsKeyId": "alias/aws/secretsmanager"}), "KmsKeyId"),
        (
            "kinesisvideo:Stream",
            json!({"Name": "a", "KmsKeyId": "arn:aws:kms:us-east-1:111122223333:alias/aws/kinesisvideo"}),
            "KmsKeyId",
        ),
        ("redshiftserverless:Namespace", json!({"NamespaceName": "abc", "IamRoles": [linked]}), "IamRoles"),
        (
            "drs:LaunchConfigurationTemplate",
            json!({"CopyTags": true, "ExportBucketArn": "arn:aws:s3:::exports"}),
            "ExportBucketArn",
        ),
    ] {
        for history in HISTORIES {
            let (mut deployment, removed) = keeping(history, token, &model, &json!({name: null})).await;
            deployment.up(&removed).await;
            deployment.assert_warnings([&["AWS keeps the current value of"]]);
        }
    }
}

#[tokio::test]
async fn the_first_program_after_an_import_may_omit_a_key() {
    let mut deployment =
        Deployment::imported("secretsmanager:Secret", &json!({"Name": "orders", "KmsKeyId": KEY})).await;
    deployment.up(&json!({"name": "orders"})).await;
    assert_eq!(deployment.model()["KmsKeyId"], KEY);
}

#[tokio::test]
async fn any_other_value_is_foretold_and_said_once() {
    let model =
        database(&json!({"BackupRetentionPeriod": 14, "DeletionProtection": true, "PubliclyAccessible": false}));
    let edit = json!({"BackupRetentionPeriod": null, "DeletionProtection": null, "PubliclyAccessible": null});
    for history in HISTORIES {
        let (mut deployment, removed) = keeping(history, "rds:DbInstance", &model, &edit).await;
        let expected = "AWS keeps the current value of backupRetentionPeriod, deletionProtection, publiclyAccessible";
        assert!(deployment.preview(&removed).await.contains(expected));
        deployment.up(&removed).await;
        deployment.assert_warnings([&[expected, "set the one that you want"]]);
    }
}

#[tokio::test]
async fn an_input_that_takes_the_place_of_the_removed_one_ends_the_matter() {
    let template = json!({"LaunchTemplateId": "lt-1", "Version": "1"});
    let group = json!({"AutoScalingGroupName": "web", "MinSize": "1", "MaxSize": "2", "LaunchTemplate": template});
    let mixed = json!({"LaunchTemplate": null, "MixedInstancesPolicy": {"LaunchTemplate": {"LaunchTemplateSpecification": template}}});
    let cluster = json!({"DBClusterIdentifier": "orders", "MonitoringInterval": 60, "MonitoringRoleArn": ROLE});
    for (token, model, edit) in [
        ("autoscaling:AutoScalingGroup", &group, mixed),
        ("rds:DbCluster", &cluster, json!({"MonitoringInterval": 0, "MonitoringRoleArn": null})),
    ] {
        let (mut deployment, edited) = keeping(History::Created, token, model, &edit).await;
        assert_eq!(deployment.preview(&edited).await, "");
        deployment.update(&edited).await.unwrap();
        assert_eq!(deployment.warnings(), "");
    }

    // The monitoring goes on.
    for interval in [json!(30), Json::Null] {
        let edit = json!({"MonitoringInterval": interval, "MonitoringRoleArn": null});
        let (mut deployment, edited) = keeping(History::Created, "rds:DbCluster", &cluster, &edit).await;
        assert!(deployment.stopped(&edited).await.contains("monitoringRoleArn"));
    }
}

#[tokio::test]
async fn an_unknown_value_is_no_removal() {
    let model = json!({"Name": "orders", "KmsKeyId": KEY});
    let (deployment, _) = keeping(History::Created, "secretsmanager:Secret", &model, &json!({})).await;
    assert_eq!(deployment.preview(&json!({"name": "orders", "kmsKeyId": "$unknown"})).await, "");
}

#[tokio::test]
async fn a_reference_that_aws_has_lost_stops_nothing() {
    let model = json!({"Name": "orders", "KmsKeyId": KEY});
    let (mut deployment, removed) =
        keeping(History::Created, "secretsmanager:Secret", &model, &json!({"KmsKeyId": null})).await;
    deployment.aws().dictated = None;
    deployment.refresh_to(&json!({"Name": "orders"})).await;
    deployment.up(&removed).await;
}

fn rule(more: &Json) -> Json {
    with(&json!({"Name": "nightly", "ScheduleExpression": "rate(1 day)"}), more)
}

fn target(more: &Json) -> Json {
    json!({"Targets": [with(&json!({"Id": "a", "Arn": "arn:aws:sqs:us-east-1:111122223333:jobs"}), more)]})
}

#[tokio::test]
async fn a_reference_without_a_row_fails_after_the_write_until_a_step_is_taken() {
    let roles = |roles: &[&str]| json!({"NamespaceName": "orders", "IamRoles": roles});
    for (token, model, edit, path) in [
        ("events:Rule", rule(&json!({"RoleArn": ROLE})), json!({"RoleArn": null}), "roleArn"),
        ("events:Rule", rule(&json!({"RoleArn": ROLE})), json!({"RoleArn": null, "Description": "new"}), "roleArn"),
        ("events:Rule", rule(&target(&json!({"RoleArn": ROLE}))), target(&json!({})), "targets[0].roleArn"),
        ("redshiftserverless:Namespace", roles(&[OTHER_ROLE, ROLE]), roles(&[OTHER_ROLE]), "iamRoles[1]"),
        ("redshiftserverless:Namespace", roles(&[ROLE]), roles(&[]), "iamRoles[0]"),
    ] {
        for history in HISTORIES {
            let (mut deployment, removed) = keeping(history, token, &model, &edit).await;
            assert_eq!(deployment.preview(&removed).await, "");
            for _ in 0..2 {
                let error = message(deployment.next_run().update(&removed).await);
                assert!(error.contains(&format!("former value of {path} ")) && error.contains(STEPS), "{error}");
                assert!(!error.contains("ignoreChanges"), "{error}");
            }

            // The restored program also reverts what the failed update has applied.
            deployment.aws().dictated = None;
            deployment.up(&program(token, &model)).await;
            assert_eq!(deployment.model(), model, "{history:?}");
            assert!(deployment.plan(&program(token, &model)).is_empty());
        }
    }
}

#[tokio::test]
async fn a_reference_that_aws_clears_or_that_the_program_still_has_deploys() {
    let model = rule(&json!({"RoleArn": ROLE}));
    let (mut deployment, removed) = keeping(History::Created, "events:Rule", &model, &json!({"RoleArn": null})).await;
    deployment.aws().dictated = None;
    deployment.up(&removed).await;
    assert_eq!(deployment.warnings(), "");

    let mut moved = target(&json!({"RoleArn": ROLE}));
    moved["RoleArn"] = Json::Null;
    let (mut deployment, moved) = keeping(History::Created, "events:Rule", &model, &moved).await;
    deployment.up(&moved).await;
    deployment.assert_warnings([&["AWS still returns the former value of roleArn"]]);

    // AWS is slow to show a change, which is no removal.
    let (mut deployment, _) = keeping(History::Created, "events:Rule", &model, &json!({})).await;
    deployment.up(&program("events:Rule", &rule(&json!({"RoleArn": OTHER_ROLE})))).await;
}

#[tokio::test]
async fn an_exchanged_item_fails_only_if_aws_has_it_beside_the_new_one() {
    let roles = |roles: &[&str]| json!({"NamespaceName": "orders", "IamRoles": roles});
    for (read, fails) in [(roles(&[ROLE]), false), (roles(&[ROLE, OTHER_ROLE]), true)] {
        let (mut deployment, edited) =
            keeping(History::Created, "redshiftserverless:Namespace", &roles(&[ROLE]), &roles(&[OTHER_ROLE])).await;
        deployment.aws().dictated = Some(read);
        assert_eq!(deployment.update(&edited).await.is_err(), fails);
    }
}

#[tokio::test]
async fn a_reference_in_an_object_that_is_turned_off_deploys() {
    let options = json!({"Enabled": true, "UserPoolId": "pool", "IdentityPoolId": "identities", "RoleArn": ROLE});
    let model = json!({"DomainName": "search", "CognitoOptions": options});
    let (mut deployment, edited) =
        keeping(History::Created, "opensearchservice:Domain", &model, &json!({"CognitoOptions": {"Enabled": false}}))
            .await;
    deployment.aws().dictated =
        Some(with(&model, &json!({"CognitoOptions": with(&options, &json!({"Enabled": false}))})));
    deployment.up(&edited).await;
}

#[tokio::test]
async fn a_write_only_reference_counts_as_kept() {
    let topic = "arn:aws:sns:us-east-1:111122223333:alerts";
    let model =
        json!({"ReplicationGroupId": "cache", "ReplicationGroupDescription": "a", "NotificationTopicArn": topic});
    let (mut deployment, removed) =
        keeping(History::Created, "elasticache:ReplicationGroup", &model, &json!({"NotificationTopicArn": null})).await;
    let error = deployment.stopped(&removed).await;
    assert!(error.contains("may keep using the value of notificationTopicArn"), "{error}");

    // The same edit ends the replication, and the origin of the first data is not in use.
    let replicated =
        json!({"AutomaticBackupReplicationRegion": "us-west-2", "AutomaticBackupReplicationKmsKeyId": KEY});
    let restored = json!({"DBSnapshotIdentifier": "arn:aws:rds:us-east-1:111122223333:snapshot:first"});
    for inputs in [replicated, restored] {
        let edit = Json::from_iter(inputs.as_object().unwrap().keys().map(|name| (name.clone(), Json::Null)));
        let (mut deployment, removed) = keeping(History::Created, "rds:DbInstance", &database(&inputs), &edit).await;
        deployment.aws().dictated = None;
        deployment.up(&removed).await;
    }
}

#[tokio::test]
async fn access_that_no_value_ends_fails_once() {
    let subnets = ["arn:aws:ec2:us-east-1:111122223333:subnet/a", "arn:aws:ec2:us-east-1:111122223333:subnet/b"];
    let share = json!({"Name": "network", "ResourceArns": subnets, "Principals": ["444455556666", "777788889999"]});
    let allow = json!({"Statement": [{"Effect": "Allow", "Principal": "*", "Action": "events:PutEvents"}]});
    let bus = json!({"Name": "orders", "Policy": allow});
    for (token, model, edit, command) in [
        (
            "ram:ResourceShare",
            &share,
            json!({"ResourceArns": [subnets[0]]}),
            "disassociate-resource-share --resource-share-arn ID --resource-arns",
        ),
        (
            "ram:ResourceShare",
            &share,
            json!({"ResourceArns": null}),
            "disassociate-resource-share --resource-share-arn ID --resource-arns",
        ),
        (
            "ram:ResourceShare",
            &share,
            json!({"Principals": ["444455556666"]}),
            "disassociate-resource-share --resource-share-arn ID --principals",
        ),
        ("events:EventBus", &bus, json!({"Policy": null}), "aws events remove-permission"),
    ] {
        for history in HISTORIES {
            let (mut deployment, removed) = keeping(history, token, model, &edit).await;
            let preview = deployment.preview(&removed).await;
            assert!(preview.contains("will fail once") && preview.contains(command), "{preview}");
            let result = deployment.update(&removed).await;
            assert!(
                matches!(&result, Err(Failure::InitFailed { message, .. }) if message.contains(command)),
                "{result:?}"
            );
            assert!(!deployment.warnings().contains(command), "{}", deployment.warnings());

            deployment.next_run().update(&removed).await.unwrap();
            assert_eq!(deployment.cloud.patches().len(), 0, "{token} {history:?}");
        }
    }
}

#[tokio::test]
async fn the_error_names_the_removed_items_unless_they_are_secret() {
    let (kept, removed) = ("444455556666", "777788889999");
    for (principals, is_named) in [(json!([kept, removed]), true), (json!([kept, {"$secret": removed}]), false)] {
        let program = json!({"name": "network", "principals": principals});
        let mut deployment = Deployment::created("ram:ResourceShare", &program, &json!({"Name": "network"})).await;
        let error = message(deployment.update(&json!({"name": "network", "principals": [kept]})).await);
        assert!(error.contains(removed) == is_named && !error.contains(kept), "{error}");
    }
}

#[tokio::test]
async fn the_statements_of_others_are_not_the_removed_policy() {
    let statement = |id: &&str| json!({"Sid": id, "Effect": "Allow", "Principal": "*", "Action": "events:PutEvents"});
    let bus =
        |ids: &[&str]| json!({"Name": "orders", "Policy": {"Statement": Json::from_iter(ids.iter().map(statement))}});
    let (mut deployment, removed) =
        keeping(History::Created, "events:EventBus", &bus(&["own"]), &json!({"Policy": null})).await;
    deployment.aws().dictated = None;
    deployment.refresh_to(&bus(&["own", "separate"])).await;
    deployment.up(&removed).await;
    assert_eq!(deployment.model(), bus(&["separate"]));
}

#[tokio::test]
async fn a_kept_policy_that_only_denies_does_not_fail() {
    let bus = json!({"Name": "orders", "Policy": {"Statement": [{"Effect": "Deny", "Principal": "*", "Action": "*"}]}});
    let (mut deployment, removed) = keeping(History::Created, "events:EventBus", &bus, &json!({"Policy": null})).await;
    deployment.up(&removed).await;
    deployment.assert_warnings([&["removing policy has no effect"]]);
}

#[tokio::test]
async fn a_stack_set_fails_only_for_a_lost_account_or_region() {
    let (first, second) = ("444455556666", "777788889999");
    let group =
        |accounts: &[&str], regions: &[&str]| json!({"DeploymentTargets": {"Accounts": accounts}, "Regions": regions});
    let overrides = json!({"ParameterOverrides": [{"ParameterKey": "Size", "ParameterValue": "2"}]});
    let both = group(&[first, second], &["us-east-1", "us-west-2"]);
    let model = json!({"StackSetName": "base", "PermissionModel": "SELF_MANAGED", "TemplateBody": "{}", "StackInstancesGroup": [with(&both, &overrides)]});
    for (groups, fails) in [
        (json!([both]), false),
        (json!([group(&[second], &["us-west-2", "us-east-1"]), group(&[first], &["us-east-1", "us-west-2"])]), false),
        (json!([group(&[first], &["us-east-1", "us-west-2"])]), true),
        (json!([group(&[first, second], &["us-east-1"])]), true),
        (json!([group(&[first], &["us-east-1"]), group(&[second], &["us-west-2"])]), true),
    ] {
        let edit = json!({"StackInstancesGroup": groups});
        let (mut deployment, edited) = keeping(History::Created, "cloudformation:StackSet", &model, &edit).await;
        assert_eq!(deployment.update(&edited).await.is_err(), fails, "{groups}");
        assert_eq!(deployment.warnings(), "");
    }
}

#[tokio::test]
async fn removing_a_canned_acl_makes_the_bucket_private() {
    let model = json!({"BucketName": "site", "AccessControl": "PublicRead"});
    let (mut deployment, removed) =
        keeping(History::Created, "s3:Bucket", &model, &json!({"AccessControl": null})).await;
    assert_eq!(deployment.update(&removed).await.unwrap()["AccessControl"], "Private");
    assert_eq!(deployment.warnings(), "");
}
