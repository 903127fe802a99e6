//! Check reports a finding only if the old inputs did not have it.

use lifecycle::{Absence, CheckRequest, Settings};
use protocol::codec::{EncodeOptions, encode};
use protocol::engine::EngineClient;
use protocol::pulumirpc as pb;
use protocol::pulumirpc::resource_provider_server::ResourceProvider as _;
use provider::catalog::Catalog;
use provider::rpc::Provider;
use serde_json::{Value as Json, json};
use tokio_util::sync::CancellationToken;
use tonic::Request;

use crate::support::calls::{check, check_against, embedded_schema};
use crate::support::server::{Reply, Server};
use crate::support::values::{deployed, props, state, urn};
use crate::wire::service::configure;

fn request(olds: &Json, news: &Json) -> CheckRequest {
    let (olds, news) = (props(olds.clone()), props(news.clone()));
    CheckRequest { urn: urn("thing"), olds: deployed(olds), news, random_seed: vec![1; 32], naming: None }
}

/// Returns the paths of the failures under `strictValidation`, and asserts that there is no warning.
#[track_caller]
fn failed(token: &str, olds: &Json, news: &Json) -> Vec<String> {
    let resource = generated::resource(&format!("aws-native:{token}")).unwrap();
    let checked = check(resource, request(olds, news), &Settings { strict: true, ..Settings::default() }).unwrap();
    assert_eq!(checked.warnings, [""; 0]);
    checked.failures.into_iter().map(|failure| failure.property).collect()
}

fn pool(names: &[&str]) -> Json {
    json!({"userPoolName": "users", "schema": Vec::from_iter(names.iter().map(|name| json!({"name": name})))})
}

/// A standard attribute that is longer than the schema allows.
const LONG: &str = "phone_number_verified";

#[test]
fn deployed_value_is_not_reported_wherever_it_moves() {
    let old = pool(&[LONG]);
    for (olds, news, expected) in [
        (&json!({}), old.clone(), &["schema[0].name"][..]),
        (&old, old.clone(), &[]),
        (&old, pool(&["email", LONG]), &[]),
        (&old, pool(&[LONG, "another_long_attribute"]), &["schema[1].name"]),
        (&old, pool(&["phone_number_verifier"]), &["schema[0].name"]),
    ] {
        assert_eq!(failed("cognito:UserPool", olds, &news), expected, "{news}");
    }
}

#[test]
fn secretness_does_not_make_a_value_new() {
    let secret = |names: &[&str]| json!({"userPoolName": "users", "schema": {"$secret": pool(names)["schema"]}});
    for (olds, news) in [(pool(&[LONG]), secret(&[LONG])), (secret(&[LONG]), pool(&[LONG]))] {
        assert_eq!(failed("cognito:UserPool", &olds, &news), [""; 0], "{news}");
        assert_eq!(failed("cognito:UserPool", &news, &news), [""; 0], "{news}");
    }
    assert_eq!(failed("cognito:UserPool", &secret(&[LONG]), &secret(&["phone_number_verifier"])), ["schema[0].name"]);
}

#[test]
fn deployed_combination_is_not_reported_after_an_unrelated_edit() {
    let subnet = |public: bool| {
        json!({
            "vpcId": "vpc-1", "cidrBlock": "10.0.0.0/24", "mapPublicIpOnLaunch": public,
            "availabilityZone": "us-east-1a", "availabilityZoneId": "use1-az1",
        })
    };
    assert_eq!(failed("ec2:Subnet", &json!({}), &subnet(false)), [""]);
    assert_eq!(failed("ec2:Subnet", &subnet(false), &subnet(true)), [""; 0]);
}

#[test]
fn missing_input_is_tolerated_only_if_an_import_can_lack_it() {
    let layer = json!({"layerName": "tools"});
    assert_eq!(failed("lambda:LayerVersion", &json!({}), &layer), ["content"]);
    assert_eq!(failed("lambda:LayerVersion", &layer, &layer), [""; 0]);
    let complete = json!({"layerName": "tools", "content": {"s3Bucket": "code", "s3Key": "tools.zip"}});
    assert_eq!(failed("lambda:LayerVersion", &complete, &layer), ["content"]);

    let role = json!({"roleName": "worker"});
    assert_eq!(failed("iam:Role", &role, &role), ["assumeRolePolicyDocument"]);
    let group = |rules: Json| json!({"groupDescription": "web", "groupName": "web", "securityGroupIngress": rules});
    let old = group(json!([{"cidrIp": "10.0.0.0/8"}]));
    let shifted = group(json!([{"ipProtocol": "-1", "cidrIp": "10.1.0.0/16"}, {"cidrIp": "10.0.0.0/8"}]));
    assert_eq!(failed("ec2:SecurityGroup", &old, &shifted), [""; 0]);
}

#[test]
fn existing_resource_gets_no_warning_about_its_region_or_size() {
    let resource = generated::resource("aws-native:ssm:Parameter").unwrap();
    let inputs = json!({"name": "large", "type": "String", "value": "x".repeat(300_000)});
    for (olds, count) in [(&json!({}), 2), (&inputs, 0)] {
        let absent = Some(Absence { region: "us-east-2", offered_in: &["us-west-2"] });
        let checked = check_against(resource, request(olds, &inputs), &Settings::default(), None, absent);
        assert_eq!(checked.warnings.len(), count, "{:?}", checked.warnings);
    }
}

/// The cluster breaks a rule, whose advice concerns a create-only input, and its schema.
#[tokio::test]
async fn strict_validation_blocks_neither_a_deployed_resource_nor_its_replacement() {
    let server = Server::start(|_, _| Reply::json(400, r#"{"__type":"ResourceNotFoundException"}"#)).await;
    let catalog =
        Catalog { resource: generated::resource, schema: embedded_schema, rules: generated::RULES, ..Catalog::EMPTY };
    let provider = Provider::new(catalog, EngineClient::detached(), &CancellationToken::new(), |_| None);
    let mut settings = configure(&server.url, json!({"strictValidation": "true"}));
    // Only a deployment records its plans, and its provider has a UUID.
    settings.get_mut().id = Some("8c1f6a52-3b0e-4d7a-9f21-5e6c7d8a9b0c".to_owned());
    provider.configure(settings).await.unwrap();
    let urn = "urn:pulumi:dev::p::aws-native:rds:DbCluster::db".to_owned();
    let wire = |json: &Json| Some(encode(&props(json.clone()), EncodeOptions::KEEP));
    let failed = async |olds: &Json, news: &Json| {
        let request = pb::CheckRequest { urn: urn.clone(), olds: wire(olds), news: wire(news), ..Default::default() };
        let failures = provider.check(Request::new(request)).await.unwrap().into_inner().failures;
        Vec::from_iter(failures.into_iter().map(|failure| failure.property))
    };
    let cluster = |name: &str| {
        json!({
            "dbClusterIdentifier": name, "engine": "aurora-mysql", "masterUsername": "_boss",
            "scalingConfiguration": {"minCapacity": 1},
        })
    };
    let (none, old, new) = (json!({}), cluster("one"), cluster("two"));
    assert_eq!(failed(&none, &old).await, ["masterUsername", "scalingConfiguration"]);
    assert_eq!(failed(&old, &old).await, [""; 0]);

    assert_eq!(failed(&old, &new).await, [""; 0]);
    let olds = Some(encode(&state(old.clone(), old.clone()), EncodeOptions::KEEP));
    let request = pb::DiffRequest { urn: urn.clone(), id: "one".into(), olds, news: wire(&new), ..Default::default() };
    assert_eq!(provider.diff(Request::new(request)).await.unwrap().into_inner().replaces, ["dbClusterIdentifier"]);
    assert_eq!(failed(&none, &new).await, [""; 0]);
}
