//! Values that a read returns and that the handler rejects.

use serde_json::{Value as Json, json};

use super::{Case, WRITERS, case, tag};
use crate::support::deployment::with;

const HEADERS: &str = "customHeaders:\n  - pattern: '/api/*'\n    headers: [{key: Cache-Control, value: no-store}]\n";

fn app() -> Case {
    let read = r#"[{"pattern":"/api/*","headers":[{"key":"Cache-Control","value":"no-store"}]}]"#;
    case("amplify:App", json!({"Name": "shop", "CustomHeaders": HEADERS})).filled(json!({"CustomHeaders": read}))
}

fn levels(prefix: &str) -> Json {
    let level = |number| (format!("Level{number}"), json!({"AcrValue": format!("{prefix}:{number}")}));
    json!({"AcrConfiguration": Json::from_iter((1..=4).map(level))})
}

fn pool(tier: &str) -> Case {
    case("cognito:UserPool", json!({"UserPoolTier": tier})).filled(levels("urn:cognito:loa"))
}

fn association(preference: &str) -> Case {
    let options = json!({"DnsOptions": {"PrivateDnsPreference": preference, "PrivateDnsSpecifiedDomains": ["*"]}});
    case("vpclattice:ServiceNetworkVpcAssociation", json!({"PrivateDnsEnabled": true})).filled(options)
}

fn database() -> Case {
    let directory = json!({"DomainFqdn": "corp.example.com", "DomainDnsIps": ["10.0.0.2", "10.0.1.2"]});
    case("rds:DbInstance", json!({"Domain": "d-0123456789"})).filled(directory)
}

#[tokio::test]
async fn rejected_value_is_omitted_also_after_an_import() {
    let (mfa, groups) = (json!({"MfaConfiguration": "OPTIONAL"}), json!({"SecurityGroupIds": ["sg-0a1b2c3d"]}));
    let (no_levels, no_domains) =
        (json!({"AcrConfiguration": null}), json!({"DnsOptions": {"PrivateDnsSpecifiedDomains": null}}));
    let action = case("autoscaling:ScheduledAction", json!({"MaxSize": 2})).filled(json!({"EndTime": "null"}));
    let replica = json!({"Region": "eu-west-1"});
    let mode = json!({"GlobalTableSettingsReplicationMode": "ENABLED_WITH_OVERRIDES"});
    let table = case("dynamodb:GlobalTable", json!({"Replicas": [replica]}))
        .filled(json!({"Replicas": [with(&replica, &mode)]}));
    for (case, edit, omitted) in [
        (app(), json!({"Description": "the shop"}), json!({"CustomHeaders": null})),
        (pool("LITE"), mfa, no_levels.clone()),
        (pool("ESSENTIALS"), json!({"UserPoolTier": "LITE"}), no_levels),
        (association("VERIFIED_DOMAINS_ONLY"), groups.clone(), no_domains.clone()),
        (association("ALL_DOMAINS"), groups, no_domains),
        (database(), json!({"BackupRetentionPeriod": 7}), json!({"DomainFqdn": null, "DomainDnsIps": null})),
        (action, json!({"MaxSize": 3}), json!({"EndTime": null})),
        (table, json!({"BillingMode": "PAY_PER_REQUEST"}), json!({"Replicas": [replica]})),
    ] {
        case.sends(edit.clone(), omitted.clone()).await;
        case.sends_after_import(edit, omitted).await;
    }
}

#[tokio::test]
async fn value_that_an_edit_makes_invalid_is_omitted() {
    let fargate = json!({"PlatformCapabilities": ["FARGATE"], "ContainerProperties": {"Image": "shop"}});
    let version = |value: Json| json!({"ContainerProperties": {"FargatePlatformConfiguration": value}});
    let job = case("batch:JobDefinition", fargate).filled(version(json!({"PlatformVersion": "LATEST"})));
    job.sends(json!({"PlatformCapabilities": ["EC2"]}), version(Json::Null)).await;
    job.sends_only(json!({"PropagateTags": true})).await;

    let document = json!({"UpdateMethod": "NewVersion", "Content": {"schemaVersion": "2.2"}});
    for (token, program, name, value, edit) in [
        (
            "rds:DbCluster",
            json!({"GlobalClusterIdentifier": "all"}),
            "EnableGlobalWriteForwarding",
            json!(false),
            json!({"GlobalClusterIdentifier": null}),
        ),
        (
            "rds:DbInstance",
            json!({"Domain": "d-0123456789"}),
            "DomainFqdn",
            json!("corp.example.com"),
            json!({"Domain": null}),
        ),
        (
            "docdb:DbCluster",
            json!({"Port": 27017}),
            "MasterUserSecretKmsKeyId",
            json!("key"),
            json!({"RotateMasterUserPassword": true}),
        ),
        (
            "ec2:Route",
            json!({"VpcEndpointId": "vpce-1"}),
            "GatewayId",
            json!("vpce-1"),
            json!({"VpcEndpointId": "vpce-2"}),
        ),
        (
            "autoscaling:ScalingPolicy",
            json!({"PolicyType": "StepScaling"}),
            "MetricAggregationType",
            json!("Average"),
            json!({"PolicyType": "SimpleScaling", "ScalingAdjustment": 2}),
        ),
        (
            "events:EventBusPolicy",
            json!({"Principal": "111122223333"}),
            "Statement",
            json!({"Effect": "Allow"}),
            json!({"Principal": "444455556666"}),
        ),
        (
            "ssm:Document",
            document,
            "VersionName",
            json!("first"),
            json!({"UpdateMethod": "NewVersion", "Content": {"description": "new"}}),
        ),
    ] {
        case(token, program).filled(json!({name: value})).sends(edit, json!({name: null})).await;
    }
}

#[tokio::test]
async fn headers_are_sent_only_by_an_edit_of_them() {
    let (description, omitted) = (json!({"Description": "the shop"}), json!({"CustomHeaders": null}));
    app().sends_only(json!({"CustomHeaders": HEADERS.replace("no-store", "private")})).await;
    app().setting(omitted.clone()).sends(description.clone(), omitted).await;

    for writer in WRITERS {
        let mut deployment = app().deployed(writer).await;
        deployment.ignore_changes = vec!["customHeaders".to_owned()];
        let sent = deployment.update(&app().edited(&description)).await.unwrap();
        assert_eq!(sent, json!({"Name": "shop", "Description": "the shop"}), "{writer:?}");
    }
}

#[tokio::test]
async fn values_that_someone_has_chosen_stay() {
    let mfa = json!({"MfaConfiguration": "OPTIONAL"});
    let own_names = pool("ESSENTIALS").filled(levels("urn:shop"));
    own_names.sends_only(mfa.clone()).await;
    own_names.sends_after_import(mfa, json!({})).await;
    own_names.setting(levels("urn:shop")).sends_only(levels("urn:cognito:loa")).await;

    let (own_domains, groups) = (association("SPECIFIED_DOMAINS_ONLY"), json!({"SecurityGroupIds": ["sg-0a1b2c3d"]}));
    own_domains.sends_only(groups.clone()).await;
    own_domains.sends_after_import(groups, json!({})).await;

    database().setting(json!({"Domain": null})).sends_only(json!({"BackupRetentionPeriod": 7})).await;
}

#[tokio::test]
async fn lite_pool_omits_the_default_levels_that_its_program_lists() {
    let pool = pool("LITE").setting(levels("urn:cognito:loa"));
    pool.sends(json!({"MfaConfiguration": "OPTIONAL"}), json!({"AcrConfiguration": null})).await;
}

#[tokio::test]
async fn volume_keeps_its_iops_beside_a_tag() {
    let volume = case("ec2:Volume", json!({"VolumeType": "gp2", "Size": 20})).filled(json!({"Iops": 100}));
    volume.sends_only(tag()).await;
    volume.sends(with(&tag(), &json!({"Size": 30})), json!({"Iops": null})).await;
}

#[tokio::test]
async fn second_attempt_omits_empty_values_whatever_the_message_says() {
    let vpc = json!({"ResourcesVpcConfig": {"SubnetIds": ["subnet-1"], "SecurityGroupIds": []}});
    let logging = json!({"LoggingProperties": {"LogExports": []}});
    let acl = json!({"DefaultAction": {"Block": {}}, "TokenDomains": []});
    for (token, program, filled, omitted) in [
        (
            "lambda:Function",
            json!({"Layers": []}),
            json!({"Description": "", "FileSystemConfigs": []}),
            json!({"Description": null, "FileSystemConfigs": null}),
        ),
        ("lambda:Function", json!({"Timeout": 9}), json!({"KmsKeyArn": ""}), json!({"KmsKeyArn": null})),
        ("apigateway:Stage", json!({"StageName": "live"}), json!({"Variables": {}}), json!({"Variables": null})),
        (
            "sqs:Queue",
            json!({"DelaySeconds": 1}),
            json!({"NewerList": [], "NewerObject": {}}),
            json!({"NewerList": null}),
        ),
        ("wafv2:WebAcl", json!({"Scope": "REGIONAL"}), acl, json!({"TokenDomains": null})),
        ("eks:Cluster", json!({"Version": "1.35"}), vpc, json!({})),
        ("redshift:Cluster", json!({"Port": 5439}), logging, json!({})),
    ] {
        let case = case(token, program).filled(filled);
        for writer in WRITERS {
            let mut deployment = case.deployed(writer).await;
            deployment.refuse("InvalidRequest", "Invalid request provided");
            let sent = deployment.update(&case.edited(&tag())).await.ok();
            let expected = (omitted != json!({})).then(|| with(&with(&case.read(), &tag()), &omitted));
            assert_eq!(sent, expected, "{token} {writer:?}");
        }
    }
}
