//! Unchanged write-only inputs that AWS rejects, or on which it acts again.

use serde_json::{Value as Json, json};

use super::{Case, WRITERS, Writer, case, tag};
use crate::support::deployment::{Deployment, with};
use crate::support::fake_cloud::Outcome;

fn broker(engine: &str) -> Case {
    case("amazonmq:Broker", json!({"EngineType": engine, "Users": [{"Username": "app", "Password": "long enough"}]}))
}

fn group() -> Case {
    case("elasticache:ReplicationGroup", json!({"ReplicationGroupDescription": "cache", "NumNodeGroups": 2}))
}

fn database() -> Case {
    case("rds:DbInstance", json!({"Engine": "postgres", "MasterUserAuthenticationType": "password"}))
}

fn vault() -> Case {
    case("backup:BackupVault", json!({"LockConfiguration": {"MinRetentionDays": 7, "ChangeableForDays": 5}}))
}

fn journal(days: u32) -> Json {
    json!({"MetadataConfiguration": {"JournalTableConfiguration": {"RecordExpiration": {"Expiration": "ENABLED", "Days": days}}}})
}

fn encryption(algorithm: &str) -> Json {
    json!({"MetadataConfiguration": {"JournalTableConfiguration": {"EncryptionConfiguration": {"SseAlgorithm": algorithm}}}})
}

/// Each has an unrelated edit, and an edit of the rejected input.
fn rejected() -> Vec<(Case, Json, Json)> {
    let regions = |regions: &[&str]| json!({"ReplicationSpecification": {"RegionList": regions}});
    let keyspace = with(
        &regions(&["eu-west-1", "eu-west-2"]),
        &json!({"ReplicationSpecification": {"ReplicationStrategy": "MULTI_REGION"}}),
    );
    let replica = |zone: &str| json!({"ReplicationConfiguration": {"Destinations": [{"Region": "eu-west-2", "AvailabilityZoneName": zone}]}});
    let refresh = |interval: &str| json!({"Settings": {"Index": {"Knn": true, "RefreshInterval": interval}}});
    let image = |is_latest: bool| json!({"ComputeResources": {"Type": "EC2", "MaxvCpus": 4, "UpdateToLatestImageVersion": is_latest}});
    let bucket = case("s3:Bucket", with(&journal(30), &encryption("aws:kms")));
    vec![
        (group(), json!({"SnapshotRetentionLimit": 3}), json!({"NumNodeGroups": 3})),
        (
            broker("RABBITMQ"),
            json!({"AutoMinorVersionUpgrade": true}),
            json!({"Users": [{"Username": "app", "Password": "another one"}]}),
        ),
        (
            case("opensearchserverless:Index", refresh("10s")),
            json!({"Mappings": {"Properties": {"title": {"Type": "text"}}}}),
            refresh("30s"),
        ),
        (case("cassandra:Keyspace", keyspace), tag(), regions(&["eu-west-1", "eu-west-2", "eu-west-3"])),
        (case("efs:FileSystem", replica("eu-west-2a")), json!({"ThroughputMode": "elastic"}), replica("eu-west-2b")),
        (bucket.clone(), json!({"VersioningConfiguration": {"Status": "Enabled"}}), encryption("AES256")),
        (bucket, journal(60), encryption("AES256")),
        (database(), json!({"BackupRetentionPeriod": 7}), json!({"MasterUserAuthenticationType": "iam-db-auth"})),
        (case("batch:ComputeEnvironment", image(true)), json!({"ComputeResources": {"MaxvCpus": 8}}), image(false)),
    ]
}

#[tokio::test]
async fn rejected_input_is_sent_only_if_it_is_edited() {
    for (case, unrelated, own) in rejected() {
        case.sends_only(unrelated).await;
        case.sends_only(own).await;
    }
}

#[tokio::test]
async fn rejected_input_is_not_sent_after_a_failed_edit_of_it() {
    for (case, unrelated, own) in rejected() {
        for writer in WRITERS {
            let mut deployment = case.deployed(writer).await;
            deployment.aws().dictated = Some(case.read());
            deployment.aws().outcome = Outcome::LandsLate;
            deployment.update(&case.edited(&own)).await.unwrap_err();

            let sent = deployment.update(&case.edited(&unrelated)).await.unwrap();
            let write_only = super::resource(case.token).write_only();
            let readable = super::without(&sent, super::resource(case.token), write_only);
            assert_eq!(sent, readable, "{} {writer:?}", case.token);
        }
    }
}

#[tokio::test]
async fn imported_group_is_assumed_to_have_its_shards() {
    let mut deployment = Deployment::imported(group().token, &group().read()).await;
    let sent = deployment.update(&group().edited(&tag())).await.unwrap();
    assert_eq!(sent, with(&group().read(), &tag()));
}

#[tokio::test]
async fn input_accompanies_the_edits_that_need_it() {
    let password = json!({"MasterUserPassword": "long enough"});
    let kind = json!({"MasterUserAuthenticationType": "password"});
    database().sends(password.clone(), kind.clone()).await;
    database().sends(json!({"ManageMasterUserPassword": true}), kind.clone()).await;
    case("rds:DbInstance", password.clone()).sends(kind, password).await;

    let lock = json!({"LockConfiguration": {"MinRetentionDays": 14}});
    vault().sends(lock, json!({"LockConfiguration": {"ChangeableForDays": 5}})).await;

    let image = json!({"ComputeResources": {"Type": "EC2", "UpdateToLatestImageVersion": true}});
    case("batch:ComputeEnvironment", image.clone())
        .sends(json!({"ComputeResources": {"InstanceTypes": ["m7a"]}}), image)
        .await;

    let user = json!({"AdvancedSecurityOptions": {"Enabled": true, "MasterUserOptions": {"MasterUserName": "admin"}}});
    let domain = case("elasticsearch:Domain", user.clone());
    domain.sends_only(tag()).await;
    domain.sends(json!({"AdvancedSecurityOptions": {"InternalUserDatabaseEnabled": true}}), user).await;
}

#[tokio::test]
async fn input_without_a_row_is_sent_with_a_tag() {
    let strategy = json!({"SemanticMemoryStrategy": {"Name": "facts", "RecordExpirySpecification": {"RecordExpiryDurationDays": 30}}});
    let strategies = json!({"MemoryStrategies": [strategy]});
    case("bedrockagentcore:Memory", strategies.clone()).sends(json!({"Tags": {"team": "shop"}}), strategies).await;
}

#[tokio::test]
async fn input_that_acts_is_omitted_only_beside_the_measured_edits() {
    let user = json!({"AdvancedSecurityOptions": {"Enabled": true, "MasterUserOptions": {"MasterUserName": "admin"}}});
    let dkim = json!({"DkimSigningAttributes": {"DomainSigningSelector": "mail", "DomainSigningPrivateKey": "key"}});
    let mongo = json!({"MongoDbSettings": {"ServerName": "db", "Password": "long enough"}});
    let ingress = json!({"SecurityGroupIngress": [{"IpProtocol": "tcp", "SourceSecurityGroupName": "web"}]});
    let ldap = json!({"LdapServerMetadata": {
        "Hosts": ["ldap"], "RoleBase": "r", "RoleSearchMatching": "r", "UserBase": "u", "UserSearchMatching": "u",
        "ServiceAccountUsername": "app",
    }});
    let ldap = with(&ldap, &json!({"LdapServerMetadata": {"ServiceAccountPassword": "long enough"}}));
    let rules =
        json!({"LifecycleConfiguration": {"Rules": [{"Status": "Enabled", "ExpiredObjectDeleteMarker": true}]}});
    let scaling = json!({"MinCapacity": 1, "MaxCapacity": 9, "SeedCapacity": 2, "TargetTrackingScalingPolicyConfiguration": {"TargetValue": 70}});
    let capacity = json!({"WriteProvisionedThroughputSettings": {"WriteCapacityAutoScalingSettings": scaling}});
    let table = case("dynamodb:GlobalTable", with(&capacity, &json!({"Replicas": [{"Region": "eu-west-1"}]})));
    let stream = json!({"StreamSpecification": {"StreamViewType": "KEYS_ONLY"}});

    for (case, measured, other) in [
        (vault(), json!({"BackupVaultTags": {"team": "shop"}}), json!({"AccessPolicy": {"Version": "2012-10-17"}})),
        (case("opensearchservice:Domain", user), tag(), json!({"IPAddressType": "dualstack"})),
        (case("ses:EmailIdentity", dkim), tag(), json!({"FeedbackAttributes": {"EmailForwardingEnabled": false}})),
        (case("dms:Endpoint", mongo), tag(), json!({"SslMode": "require"})),
        (case("ec2:SecurityGroup", ingress), tag(), json!({"SecurityGroupEgress": [{"IpProtocol": "-1"}]})),
        (broker("ACTIVEMQ"), tag(), json!({"AutoMinorVersionUpgrade": true})),
        (case("amazonmq:Broker", ldap), json!({"Logs": {"Audit": true}}), json!({"AutoMinorVersionUpgrade": true})),
        (case("s3:Bucket", rules), tag(), json!({"VersioningConfiguration": {"Status": "Enabled"}})),
        (table, stream, json!({"TimeToLiveSpecification": {"Enabled": false}})),
    ] {
        case.sends_only(measured).await;
        case.sends(other, case.program.clone()).await;
    }
}

#[tokio::test]
async fn other_write_only_input_brings_the_omitted_one_along_unless_it_was_measured() {
    let access = json!({"AccessString": "on ~* +@all"});
    let user = case("elasticache:User", with(&access, &json!({"Passwords": ["a password that is long enough"]})));
    user.sends(tag(), access).await;

    let user = user.setting(json!({"NoPasswordRequired": false}));
    user.sends(tag(), user.program.clone()).await;
}

#[tokio::test]
async fn preview_warns_only_of_an_action_that_the_update_repeats() {
    let upgrade = json!({"AutoMinorVersionUpgrade": true});
    let ldap = case("amazonmq:Broker", json!({"LdapServerMetadata": {"ServiceAccountPassword": "long enough"}}));
    for (case, edit, warns) in [
        (broker("ACTIVEMQ"), upgrade.clone(), true),
        (broker("RABBITMQ"), upgrade.clone(), false),
        (ldap.clone(), upgrade, true),
        (ldap, json!({"Logs": {"Audit": true}}), false),
        (vault(), json!({"AccessPolicy": {"Version": "2012-10-17"}}), true),
        (vault(), json!({"BackupVaultTags": {"team": "shop"}}), false),
    ] {
        let warnings = case.deployed(Writer::Rust).await.preview(&case.edited(&edit)).await;
        assert_eq!(warnings.contains("must send the unchanged"), warns, "{} {edit}: {warnings}", case.token);
    }
}

#[tokio::test]
async fn refused_tag_does_not_restart_a_lock_for_the_sake_of_an_empty_value() {
    let vault =
        vault().filled(json!({"Notifications": {"BackupVaultEvents": [], "SNSTopicArn": ""}, "AccessPolicy": ""}));
    let mut deployment = vault.deployed(Writer::Rust).await;
    deployment.refuse("InvalidRequest", "The key is reserved");
    deployment.update(&vault.edited(&json!({"BackupVaultTags": {"team": "shop"}}))).await.unwrap_err();
    assert_eq!(deployment.cloud.patches().len(), 1);
}
