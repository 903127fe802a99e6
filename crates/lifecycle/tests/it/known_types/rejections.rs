//! The preview's warnings about changes that AWS may reject follow the published handlers, not the schemas.

use serde_json::{Value as Json, json};

use super::{planned, resource};
use crate::support::deployment::{Deployment, History, NOTHING};

fn warnings(token: &str, old: Json, new: Json, live: Json) -> String {
    let plan = planned(resource(token), &old, &new, &live);
    assert!(plan.replaces.is_empty() && !plan.detailed.is_empty(), "{token} {new}: {plan:?}");
    plan.warnings.join("\n")
}

#[test]
fn change_that_the_handler_accepts_gets_no_warning() {
    let versioned = |content: &str| json!({"content": content, "updateMethod": "NewVersion"});
    for (token, old, new, live) in [
        ("rds:DbInstance", json!({}), json!({"multiAz": true}), json!({"MultiAZ": false})),
        ("rds:DbInstance", json!({}), json!({"backupRetentionPeriod": 7}), json!({"BackupRetentionPeriod": 1})),
        ("rds:DbInstance", json!({}), json!({"dbParameterGroupName": "p"}), json!({})),
        ("rds:DbInstance", json!({}), json!({"performanceInsightsKmsKeyId": "k"}), json!({})),
        (
            "rds:DbInstance",
            json!({"availabilityZone": "a"}),
            json!({"multiAz": true}),
            json!({"AvailabilityZone": "a"}),
        ),
        ("rds:DbInstance", json!({"dbSnapshotIdentifier": "s"}), json!({}), json!({})),
        ("rds:DbCluster", json!({"globalClusterIdentifier": "g"}), json!({}), json!({"GlobalClusterIdentifier": "g"})),
        ("ssm:Document", versioned("a"), versioned("b"), json!({"Content": "a"})),
        ("iot:ThingGroup", json!({"queryString": "a"}), json!({"queryString": "b"}), json!({"QueryString": "a"})),
    ] {
        assert_eq!(warnings(token, old, new.clone(), live), "", "{token} {new}");
    }
}

#[test]
fn change_that_needs_a_replacement_warns_even_if_the_schema_allows_it() {
    for (token, name, old, new, live) in [
        (
            "rds:DbInstance",
            "performanceInsightsKmsKeyId",
            Json::Null,
            json!("k"),
            json!({"PerformanceInsightsKMSKeyId": "j"}),
        ),
        ("rds:DbInstance", "availabilityZone", json!("a"), Json::Null, json!({"AvailabilityZone": "a"})),
        ("rds:DbCluster", "globalClusterIdentifier", Json::Null, json!("g"), json!({})),
        ("ssm:Document", "content", json!("a"), json!("b"), json!({"Content": "a"})),
        (
            "bedrockagentcore:Gateway",
            "authorizerType",
            json!("AWS_IAM"),
            json!("CUSTOM_JWT"),
            json!({"AuthorizerType": "AWS_IAM"}),
        ),
        ("bedrockagentcore:Gateway", "name", json!("a"), json!("b"), json!({"Name": "a"})),
        ("osis:Pipeline", "vpcOptions", Json::Null, json!({"subnetIds": ["subnet-1"]}), json!({})),
        ("kms:Key", "keySpec", json!("RSA_2048"), json!("RSA_4096"), json!({"KeySpec": "RSA_2048"})),
        ("connect:User", "username", json!("a"), json!("b"), json!({"Username": "a"})),
        ("iot:ThingGroup", "queryString", Json::Null, json!("b"), json!({})),
    ] {
        let step = match token {
            "rds:DbInstance" | "rds:DbCluster" | "kms:Key" => {
                "revert the change, declare a second resource with another name, and copy the data"
            }
            "connect:User" => "revert the change, declare a second resource with another name, and move to it",
            _ => {
                "list that path in the resource option `replaceOnChanges` for one run, and remove the option afterward"
            }
        };
        let expected = format!(
            "AWS may reject the change of {name}: {} can only sometimes update it in place; if so, {step}",
            resource(token).cfn_type()
        );
        assert_eq!(warnings(token, json!({name: old}), json!({name: new}), live), expected);
    }
}

#[tokio::test]
async fn changed_key_of_a_table_is_never_advised_a_forced_replacement() {
    let keys = |name: &str| json!({"keySchema": [{"attributeName": name, "keyType": "HASH"}]});
    let live = json!({"KeySchema": [{"AttributeName": "id", "KeyType": "HASH"}]});
    let mut table = Deployment::new(History::Created, "dynamodb:Table", &keys("id"), &live).await;
    let diff = table.diff(&keys("order"));
    assert!(diff.replaces.is_empty() && diff.warnings.concat().contains("keySchema"));
    assert!(!diff.warnings.concat().contains("sometimes"), "{:?}", diff.warnings);

    table.refuse("NotUpdatable", "KeySchema cannot be updated");
    let error = format!("{:?}", table.update(&keys("order")).await.unwrap_err());
    for message in [diff.warnings.concat(), error] {
        assert!(message.contains("declare a second resource with another name, and copy the data"), "{message}");
        assert!(!message.contains("--replace") && !message.contains("replaceOnChanges"), "{message}");
    }
}

#[test]
fn instance_whose_data_is_in_its_cluster_is_still_advised_a_replacement() {
    let zone = |zone: &str| json!({"dbClusterIdentifier": "c", "availabilityZone": zone});
    let found = warnings("rds:DbInstance", zone("a"), zone("b"), json!({"AvailabilityZone": "a"}));
    assert!(found.contains("`replaceOnChanges`"), "{found}");
}

#[test]
fn change_that_the_handler_always_rejects_gets_no_advice_to_replace() {
    for (token, name) in
        [("rds:DbInstance", "engineLifecycleSupport"), ("organizations:Account", "email"), ("connect:User", "password")]
    {
        let expected = format!(
            "this update may fail: Cloud Control cannot change {name} in place.\n  \
             Make the change directly in AWS, and list the property in `ignoreChanges`."
        );
        assert_eq!(warnings(token, json!({name: "a"}), json!({name: "b"}), json!({})), expected);
    }
}

#[test]
fn change_that_the_service_never_makes_gets_its_own_advice() {
    let class = |class: &str| json!({"logGroupClass": class});
    let live = || json!({"LogGroupClass": "STANDARD"});
    assert_eq!(
        warnings("logs:LogGroup", class("STANDARD"), class("INFREQUENT_ACCESS"), live()),
        "this update may fail: AWS cannot change logGroupClass in place; revert the change, or declare a new log group \
         of the other class"
    );
    for (old, new) in
        [(class("STANDARD"), class("STANDARD")), (json!({}), class("STANDARD")), (class("STANDARD"), json!({}))]
    {
        let mut new = new;
        new["retentionInDays"] = 7.into();
        assert_eq!(warnings("logs:LogGroup", old, new, live()), "");
    }
    let usernames = |name: &str| json!({"usernameAttributes": [name]});
    let found = warnings("cognito:UserPool", usernames("email"), usernames("phone_number"), json!({}));
    assert!(found.contains("cannot change usernameAttributes"), "{found}");
}

#[test]
fn ttl_attribute_cannot_change_while_ttl_stays_enabled() {
    let ttl = |enabled: bool, name: &str| match name {
        "" => json!({"timeToLiveSpecification": {"enabled": enabled}}),
        _ => json!({"timeToLiveSpecification": {"enabled": enabled, "attributeName": name}}),
    };
    for token in ["dynamodb:Table", "dynamodb:GlobalTable"] {
        for (old, new, warns) in [
            (ttl(true, "a"), ttl(true, "b"), true),
            (ttl(true, "a"), ttl(false, "a"), false),
            (ttl(true, "a"), ttl(false, ""), false),
            (ttl(true, "a"), json!({}), false),
            (ttl(false, "a"), ttl(true, "b"), false),
            (ttl(false, "a"), ttl(false, "b"), false),
            (ttl(false, ""), ttl(true, "b"), false),
            (json!({}), ttl(true, "b"), false),
        ] {
            let found = planned(resource(token), &old, &new, &old).warnings.join("\n");
            assert_eq!(!found.is_empty(), warns, "{token} {old} {new}: {found}");
            assert_eq!(found.contains("timeToLiveSpecification.attributeName in place; deploy with"), warns, "{found}");
        }
    }
}

#[tokio::test]
async fn major_version_ends_the_downgrade_that_an_earlier_refresh_has_stored() {
    let program = |version: &str| json!({"engineVersion": version});
    for token in ["rds:DbInstance", "rds:DbCluster"] {
        let live = json!({"EngineVersion": "16.3"});
        let mut database = Deployment::new(History::Created, token, &program("16.3"), &live).await;
        database.set("/EngineVersion", json!("16.8"));
        database.refresh().await;
        database.store_inputs(program("16.8"));

        assert_eq!(database.plan(&program("16.3")), ["Update engineVersion"], "{token}");
        assert_eq!(database.plan(&program("16")), NOTHING, "{token}");
    }
}

#[tokio::test]
async fn public_key_can_change_only_its_comment_and_final_newline() {
    const ADVICE: &str = "declare a second public key";
    let live =
        json!({"PublicKeyConfig": {"CallerReference": "a", "Comment": "a", "EncodedKey": "a\nb\n", "Name": "a"}});
    for (name, value, is_rejected) in [
        ("encodedKey", "a\nc\n", true),
        ("encodedKey", "a\nc", true),
        ("encodedKey", "ab\n", true),
        ("name", "b", true),
        ("callerReference", "b", true),
        ("comment", "b", false),
        ("encodedKey", "a\nb", false),
    ] {
        let mut key = Deployment::imported("cloudfront:PublicKey", &live).await;
        let mut program =
            json!({"publicKeyConfig": {"callerReference": "a", "comment": "new", "encodedKey": "a\nb", "name": "a"}});
        program["publicKeyConfig"][name] = value.into();

        let diff = key.diff(&program);
        assert_eq!(diff.replaces, NOTHING);
        let advised = diff.warnings.iter().filter(|warning| warning.contains(ADVICE));
        assert_eq!(advised.count(), usize::from(is_rejected), "{program}: {diff:?}");

        key.refuse("InvalidRequest", "Invalid request provided: AWS::CloudFront::PublicKey");
        let error = key.update(&program).await.unwrap_err().to_string();
        assert_eq!(error.contains(ADVICE), is_rejected, "{program}: {error}");
    }
}

#[test]
fn final_newline_changes_a_password() {
    let found =
        warnings("connect:User", json!({"password": "a"}), json!({"password": "a\n"}), json!({"Password": "a"}));
    assert!(found.contains("password"), "{found}");
}

#[test]
fn runtime_warns_about_another_kind_of_artifact_but_not_about_a_new_image() {
    let image = |uri: &str| json!({"agentRuntimeArtifact": {"containerConfiguration": {"containerUri": uri}}});
    let archive = |runtime: &str| json!({"agentRuntimeArtifact": {"codeConfiguration": {"runtime": runtime}}});
    let live_image = json!({"AgentRuntimeArtifact": {"ContainerConfiguration": {"ContainerUri": "agent:1"}}});
    let live_archive = json!({"AgentRuntimeArtifact": {"CodeConfiguration": {"Runtime": "PYTHON_3_12"}}});
    let runtime = |old, new, live: &Json| warnings("bedrockagentcore:Runtime", old, new, live.clone());

    assert_eq!(runtime(image("agent:1"), image("agent:2"), &live_image), "");
    assert_eq!(runtime(archive("PYTHON_3_12"), archive("PYTHON_3_13"), &live_archive), "");

    // `replaceOnChanges` on the whole artifact would replace the runtime with every new image.
    let members = "of agentRuntimeArtifact.codeConfiguration, agentRuntimeArtifact.containerConfiguration: ";
    for warning in [
        runtime(image("agent:1"), archive("PYTHON_3_12"), &live_image),
        runtime(archive("PYTHON_3_12"), image("agent:1"), &live_archive),
    ] {
        assert!(warning.contains(members) && warning.contains("remove the option afterward"), "{warning}");
    }
}

#[tokio::test]
async fn only_a_lasting_rejection_of_the_change_advises_a_replacement() {
    let policy = |text: &str| json!({"definition": {"static": {"statement": text}}});
    for (message, is_advised) in [
        ("You can't change the principal of a policy", true),
        ("The effect can't be modified", true),
        ("The policy is in transitional state UPDATING. Cannot update the policy.", false),
        ("You can't use that action in this policy store", false),
    ] {
        let live = json!({"Definition": {"Static": {"Statement": "permit (a)"}}});
        let mut deployment =
            Deployment::new(History::Created, "verifiedpermissions:Policy", &policy("permit (a)"), &live).await;
        assert_eq!(deployment.diff(&policy("permit (b)")).warnings, [""; 0]);

        deployment.refuse("InvalidRequest", message);
        let error = format!("{:?}", deployment.update(&policy("permit (b)")).await.unwrap_err());
        assert_eq!(error.contains("To replace it, "), is_advised, "{error}");
    }
}
