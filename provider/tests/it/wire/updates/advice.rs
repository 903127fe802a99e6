//! The advice before and after a rejected update.

use serde_json::{Value as Json, json};

use super::Edit;

fn database(change: Json) -> Edit {
    Edit::new("rds:DbInstance", &json!({"dbSnapshotIdentifier": "nightly"}), change, &json!({}))
}

#[tokio::test]
async fn no_replacement_is_advised_unless_a_changed_input_explains_the_rejection() {
    let resized = database(json!({"dbInstanceClass": "db.t4g.small"}));
    let retained = database(json!({"backupRetentionPeriod": 7}));
    let volume = Edit::new("ec2:Volume", &json!({}), json!({"volumeType": "gp2"}), &json!({}));
    for (edit, code, message) in [
        (&resized, "NotUpdatable", "Resource of type 'AWS::RDS::DBInstance' with identifier 'db' is not updatable"),
        (&resized, "InvalidRequest", "The instance cannot be modified in its current state"),
        (&resized, "InvalidRequest", "Invalid DB instance class"),
        (&retained, "InvalidRequest", "Insufficient capacity"),
        (&retained, "NotUpdatable", "/properties/Engine cannot be updated"),
        (&volume, "InvalidRequest", "The parameter iops is not supported for gp2 volumes"),
    ] {
        let next = edit.next_step(code, message).await;
        assert!(!next.contains("replace"), "{message}: {next}");
    }
}

#[tokio::test]
async fn advice_to_replace_names_the_input_and_the_loss() {
    let both = database(json!({"engine": "mysql", "dbInstanceClass": "db.t4g.small"}));
    let volume = Edit::new("ec2:Volume", &json!({}), json!({"encrypted": true}), &json!({}));
    for (edit, code, message, input) in [
        (&both, "NotUpdatable", "Resource is immutable", "engine"),
        (&both, "InvalidRequest", "Invalid engine", "engine"),
        (&both, "InvalidRequest", "The DB instance class cannot be changed", "dbInstanceClass"),
        (&volume, "InvalidRequest", "Volume properties other than type, size and IOPS cannot be updated", "encrypted"),
    ] {
        let next = edit.next_step(code, message).await;
        let reason = match code {
            "NotUpdatable" => format!("AWS cannot change {input} in place"),
            _ => format!("only if AWS means that {input} can never change"),
        };
        for part in [&reason, "declare a second resource", "deletes the existing AWS::"] {
            assert!(next.contains(part), "{message}: {next}");
        }
    }
}

#[test]
fn a_conditional_change_may_be_rejected_but_replaces_nothing() {
    let template = |version: &str| json!({"launchTemplate": {"launchTemplateId": "lt-1", "version": version}});
    assert_eq!(
        Edit::new("autoscaling:AutoScalingGroup", &template("1"), template("2"), &json!({})).warnings(),
        "AWS may reject the change of launchTemplate.version: AWS::AutoScaling::AutoScalingGroup can only sometimes \
         update it in place; if so, list that path in the resource option `replaceOnChanges` for one run, and remove \
         the option afterward"
    );
}

#[tokio::test]
async fn waiting_comes_first_if_the_message_names_no_input() {
    let edit = |token, change, live| Edit::new(token, &json!({}), change, &live);
    let volume = edit("ec2:Volume", json!({"size": 9}), json!({}));
    let memory = edit("bedrockagentcore:Memory", json!({"eventExpiryDuration": 9}), json!({}));
    let group = edit("athena:WorkGroup", json!({"description": "d"}), json!({"State": "ENABLED"}));
    let encrypted = edit("ec2:Volume", json!({"encrypted": true}), json!({"AutoEnableIO": false, "Iops": 3000}));
    for (edit, message) in [
        (volume, "Volume vol-1 cannot be modified in modification state OPTIMIZING"),
        (memory, "Cannot update memory while strategies are being modified"),
        (group, "The workgroup cannot be modified in its current state"),
        (encrypted, "Volume properties other than AutoEnableIO, type, size, and IOPS cannot be updated"),
    ] {
        let next = edit.next_step("InvalidRequest", message).await;
        assert!(next.starts_with("if the resource is busy, wait and run again. Revert or replace only if "), "{next}");
        assert!(next.contains("To replace it, ") && !next.contains("deleteBeforeReplace"), "{next}");
    }
}

#[tokio::test]
async fn live_value_is_named_only_if_the_program_lacks_it() {
    let live = json!({
        "AccelerateConfiguration": {"AccelerationStatus": "Enabled"},
        "CorsConfiguration": {"CorsRules": [{"AllowedMethods": ["GET"], "AllowedOrigins": ["*"], "MaxAge": 5}]},
        "DomainName": "b.s3.amazonaws.com",
        "VersioningConfiguration": {"Status": "Enabled"},
    });
    let old = json!({"corsConfiguration": {"corsRules": [{"allowedMethods": ["GET"], "allowedOrigins": ["*"]}]}});
    let edit = Edit::new("s3:Bucket", &old, json!({"tags": [{"key": "k", "value": "v"}]}), &live);
    let max_age = Some("corsConfiguration.corsRules[*].maxAge");
    for (code, message, expected) in [
        ("InvalidRequest", "AccelerateConfiguration is not supported here", Some("accelerateConfiguration")),
        ("InvalidRequest", "AccelerateConfiguration cannot be modified", Some("accelerateConfiguration")),
        ("GeneralServiceException", "Bad acceleration status", Some("accelerateConfiguration.accelerationStatus")),
        ("InvalidRequest", "You cannot provide both MaxAge and AllowedOrigins", max_age),
        ("ValidationException", "Model validation failed (#/CorsConfiguration/CorsRules/0/MaxAge: x)", max_age),
        (
            "InvalidRequest",
            "#/VersioningConfiguration: required key [Status] not found",
            Some("versioningConfiguration"),
        ),
        ("InvalidRequest", "Model validation failed (#/Tags/0/Key: x)", None),
        ("InvalidRequest", "AllowedOrigins is invalid", None),
        ("InvalidRequest", "Unexpected status of the domain name", None),
        ("GeneralServiceException", "Access denied to the accelerate configuration", None),
    ] {
        let next = edit.next_step(code, message).await;
        let named = next.strip_prefix("the message names ").and_then(|rest| rest.split(", which").next());
        assert_eq!(named, expected, "{message}: {next}");
        assert!(!next.contains("replace"), "{message}: {next}");
    }
}

#[tokio::test]
async fn deleting_first_is_offered_for_a_given_name_but_not_for_a_generated_one_or_for_data() {
    for (token, old, is_offered) in [
        ("bedrockagentcore:Runtime", json!({"agentRuntimeName": "agent"}), true),
        ("bedrockagentcore:Gateway", json!({"name": "r-1a2b3c4"}), false),
        ("bedrockagentcore:Memory", json!({"name": "chat"}), false),
        ("efs:FileSystem", json!({}), false),
    ] {
        let name = if token == "efs:FileSystem" { "throughputMode" } else { "description" };
        let edit = Edit::new(token, &old, json!({name: "elastic"}), &json!({}));
        let next = edit.next_step("NotUpdatable", &format!("{name} cannot be updated")).await;
        assert!(next.contains("To replace it, ") && next.contains("caution: "), "{next}");
        assert_eq!(next.contains("`deleteBeforeReplace`"), is_offered, "{next}");
    }
}
