//! Regression tests for reported bugs in specific types: replacement order, warnings and create-only siblings.

use lifecycle::ChangeKind;
use lifecycle::cloud::{CloudError, CloudErrorKind};
use metadata::view::Resource;
use serde_json::{Value as Json, json};

use super::{assert_drift, assert_equivalent, patched, planned, refreshed, resource};

#[test]
fn create_only_siblings_stay_out_of_patches() {
    let cluster = resource("eks:Cluster");
    let inputs = |version: &str, balanced: bool| {
        let mut network = json!({ "serviceIpv4Cidr": "10.1.0.0/16" });
        if balanced {
            network["elasticLoadBalancing"] = json!({ "enabled": true });
        }
        json!({
            "name": "c", "version": version, "roleArn": "r", "kubernetesNetworkConfig": network,
            "bootstrapSelfManagedAddons": true, "accessConfig": { "bootstrapClusterCreatorAdminPermissions": true },
            "resourcesVpcConfig": { "subnetIds": ["subnet-1", "subnet-2"], "securityGroupIds": ["sg-1"] },
        })
    };
    let model = json!({
        "Name": "c", "Version": "1.33", "RoleArn": "r",
        "KubernetesNetworkConfig": {
            "ServiceIpv4Cidr": "10.1.0.0/16", "IpFamily": "ipv4", "ElasticLoadBalancing": { "Enabled": false },
        },
        "AccessConfig": { "AuthenticationMode": "CONFIG_MAP" },
        "ResourcesVpcConfig": {
            "SubnetIds": ["subnet-1", "subnet-2"], "SecurityGroupIds": ["sg-1"], "EndpointPublicAccess": true,
        },
    });

    let patch =
        |version: &str, balanced: bool| patched(cluster, &inputs("1.33", false), &inputs(version, balanced), &model);
    assert_eq!(patch("1.34", false), json!([{ "op": "replace", "path": "/Version", "value": "1.34" }]));
    assert_eq!(
        patch("1.33", true),
        json!([{ "op": "replace", "path": "/KubernetesNetworkConfig/ElasticLoadBalancing/Enabled", "value": true }])
    );
}

#[test]
fn known_types_delete_first_only_when_required() {
    let first = |token: &str, old: Json, new: Json| {
        let response = planned(resource(token), &old, &new, &json!({}));
        assert!(!response.replaces.is_empty(), "{token}");
        response.delete_before_replace
    };
    let cidr = |block: &str| json!({ "cidrBlock": block });
    assert!(!first("ec2:Vpc", cidr("10.20.0.0/16"), cidr("10.21.0.0/16")));
    let repository = |name: &str, kind: &str| json!({ "repositoryName": name, "encryptionConfiguration": { "encryptionType": kind } });
    assert!(first("ecr:Repository", repository("mine", "AES256"), repository("mine", "KMS")));
    assert!(!first("ecr:Repository", repository("mine", "AES256"), repository("other", "KMS")));
    // An auto-generated name.
    assert!(!first("ecr:Repository", repository("thing-dd5306f", "AES256"), repository("thing-dd5306f", "KMS")));
    let selection = |name: &str| {
        json!({ "restoreTestingPlanName": "p", "restoreTestingSelectionName": name, "iamRoleArn": "r",
            "protectedResourceType": "EBS" })
    };
    // The schema requires it, regardless of the name.
    assert!(first("backup:RestoreTestingSelection", selection("a"), selection("b")));
}

#[test]
fn unpatchable_types_warn() {
    let inputs =
        |name: &str| json!({ "name": name, "domainIdentifier": "d", "projectIdentifier": "p", "type": "GLUE" });
    let response = planned(resource("datazone:DataSource"), &inputs("a"), &inputs("b"), &json!({ "Name": "a" }));
    // The current schema no longer requires `type`.
    assert_eq!(
        response.warnings,
        ["this update may fail: the resource may need to be replaced, because AWS requires domainIdentifier, \
             projectIdentifier in every update.\n  \
             The provider cannot send such a value: AWS accepts it only at creation and never returns it."]
    );
    assert!(response.replaces.is_empty());
    assert_eq!(
        patched(resource("datazone:DataSource"), &inputs("a"), &inputs("b"), &json!({ "Name": "a" })),
        json!([{ "op": "replace", "path": "/Name", "value": "b" }])
    );
}

#[test]
fn create_only_object_blocks_updates_only_if_a_read_returns_part_of_it() {
    let warnings = |token: &str, name: &str, object: &Json, edited: &str, [old, new]: [Json; 2]| {
        let inputs = |value: Json| json!({ name: object, edited: value });
        let response = planned(resource(token), &inputs(old), &inputs(new), &json!({}));
        assert!(response.replaces.is_empty() && response.detailed.contains_key(edited), "{response:?}");
        response.warnings.join("\n")
    };
    let cluster = |name, object| warnings("emr:Cluster", name, &object, "stepConcurrencyLevel", [json!(1), json!(2)]);
    let found = cluster("kerberosAttributes", json!({ "realm": "EC2.INTERNAL", "kdcAdminPassword": "p" }));
    assert!(found.contains("AWS requires kerberosAttributes.kdcAdminPassword in every update"), "{found}");

    assert_eq!(cluster("bootstrapActions", json!([{ "name": "a", "scriptBootstrapAction": { "path": "p" } }])), "");
    let (template, source) =
        ("elasticbeanstalk:ConfigurationTemplate", json!({ "applicationName": "a", "templateName": "t" }));
    assert_eq!(warnings(template, "sourceConfiguration", &source, "description", [json!("a"), json!("b")]), "");
}

#[test]
fn conditional_properties_of_known_types_may_replace() {
    let template = |version: &str| json!({ "launchTemplateId": "lt-1", "version": version });
    for (token, name, old, new) in [
        ("ec2:Vpc", "instanceTenancy", json!("dedicated"), json!("default")),
        ("rds:DbInstance", "engine", json!("mysql"), json!("mariadb")),
        ("ecs:Service", "launchType", json!("EC2"), json!("FARGATE")),
        ("autoscaling:AutoScalingGroup", "launchTemplate", template("1"), template("2")),
        ("lambda:Function", "durableConfig", json!({ "executionTimeout": 1 }), json!({ "executionTimeout": 2 })),
    ] {
        let response = planned(resource(token), &json!({ name: old }), &json!({ name: new }), &json!({}));
        assert!(response.replaces.is_empty(), "{token}");
        let is_update = |kind: &ChangeKind| matches!(kind, ChangeKind::Update);
        assert!(
            !response.detailed.is_empty() && response.detailed.values().all(is_update),
            "{token}: {:?}",
            response.detailed
        );
        let warning = format!("AWS may reject the change of {name}");
        let step = if token == "rds:DbInstance" { "declare a second resource" } else { "`replaceOnChanges`" };
        assert!(
            response.warnings.iter().any(|text| text.starts_with(&warning) && text.contains(step)),
            "{token}: {:?}",
            response.warnings
        );
    }
}

#[test]
fn settable_read_only_inputs_of_known_types_are_preserved() {
    for (token, inputs, model) in [
        (
            "codeartifact:Domain",
            json!({ "domainName": "d", "encryptionKey": "arn:aws:kms:eu-west-1:111122223333:key/1" }),
            json!({ "DomainName": "d", "EncryptionKey": "arn:aws:kms:eu-west-1:111122223333:key/1", "Owner": "1" }),
        ),
        (
            "codeartifact:Repository",
            json!({ "repositoryName": "r", "domainName": "d", "domainOwner": "111122223333" }),
            json!({ "RepositoryName": "r", "DomainName": "d", "DomainOwner": "111122223333", "Arn": "a" }),
        ),
        (
            "signer:SigningProfile",
            json!({ "platformId": "p", "profileName": "n" }),
            json!({ "PlatformId": "p", "ProfileName": "n", "ProfileVersion": "1" }),
        ),
    ] {
        let resource: Resource = resource(token);
        assert_eq!(refreshed(resource, &inputs, &model), inputs, "{token}");
        let response = planned(resource, &inputs, &inputs, &model);
        assert!(response.replaces.is_empty() && response.detailed.is_empty(), "{token}: {response:?}");
    }
}

#[test]
fn name_limits_missing_from_schemas_apply() {
    for (token, limit) in [
        ("iam:Role", 64),
        ("lambda:Function", 64),
        ("elasticloadbalancingv2:TargetGroup", 32),
        ("sqs:Queue", 80),
        ("s3:Bucket", 63),
    ] {
        assert_eq!(resource(token).auto_name().map(|name| name.max_length), Some(limit), "{token}");
    }
    let limited = |resource: &Resource| resource.auto_name().is_some_and(|name| name.max_length > 0);
    assert!(generated::resources().filter(limited).count() >= 100);
}

#[test]
fn rejections_that_no_input_can_fix_suggest_a_replacement() {
    for (violation, expected) in [
        ("#/SourceParameters/KinesisStreamParameters: required key [StartingPosition] not found", true),
        ("#/CurrentState: failed validation constraint for keyword [enum]", true),
        ("#/DesiredState: failed validation constraint for keyword [enum]", false),
        ("#: required key [RoleArn] not found", false),
    ] {
        let kind = CloudErrorKind::Service { code: "ValidationException".to_owned() };
        let error = CloudError::new(kind, format!("Model validation failed ({violation})"));
        let urn = crate::known_types::values::urn("thing");
        let message = lifecycle::advice::unsettled_update(resource("pipes:Pipe"), &Default::default(), &urn, &error);
        assert_eq!(message.contains("--replace"), expected, "{message}");
    }
}

#[test]
fn keys_that_the_go_provider_respelled_in_a_refresh_plan_nothing() {
    let program = |name: &str| json!({ "keySchema": [{ "AttributeName": name, "KeyType": "HASH" }] });
    let refreshed_by_go = json!({ "keySchema": [{ "attributeName": "id", "keyType": "HASH" }] });
    let model = json!({ "KeySchema": [{ "AttributeName": "id", "KeyType": "HASH" }] });
    assert_equivalent("dynamodb:Table", program("id"), model.clone());

    let table = resource("dynamodb:Table");
    assert!(!planned(table, &refreshed_by_go, &program("ID"), &model).detailed.is_empty());
    assert_ne!(patched(table, &refreshed_by_go, &program("ID"), &model), json!([]));
    assert_drift("dynamodb:Table", program("ID"), model);
}
