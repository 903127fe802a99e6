//! The realistic profile: filled-in defaults, added entries, reordering, rewritten values and unique names.

use super::support::Client;
use super::{created, start};
use crate::support::stale::assert_few_stale;
use emulator::{Emulator, Profile, Size};
use serde_json::{Value, json};

const GROUP: &str = "AWS::EC2::SecurityGroup";
const WITHOUT_DELAYS: &str = "extends: realistic\ntime-scale: 0\nlooks: 1\nswitches: { throttle: off }\n";
/// Types whose minimal model is read with an empty value that their schema rejects, as on AWS.
const READ_AS_INVALID: [&str; 7] = [
    "AWS::KinesisVideo::SignalingChannel",
    "AWS::KinesisVideo::Stream",
    "AWS::Lambda::EventInvokeConfig",
    "AWS::WAFv2::IPSet",
    "AWS::WAFv2::RegexPatternSet",
    "AWS::WAFv2::RuleGroup",
    "AWS::WAFv2::WebACL",
];

fn start_with(profile: Profile) -> Client {
    let emulator = Emulator::builder().profile(profile).start_blocking().unwrap();
    Client { emulator, account: "123456789012", region: "eu-west-1" }
}

pub(super) fn realistic() -> Client {
    start_with(Profile::parse("without-delays", WITHOUT_DELAYS).unwrap())
}

/// The minimal desired state of a type with some properties set.
pub(super) fn desired(client: &Client, type_name: &str, properties: &Value) -> Value {
    let mut desired = client.emulator.admin().generate(type_name, Size::Minimal).unwrap();
    json_patch::merge(&mut desired, properties);
    desired
}

fn read_back(client: &Client, type_name: &str, properties: &Value) -> Value {
    created(client, type_name, &desired(client, type_name, properties)).1
}

fn set(client: &Client, type_name: &str, identifier: &str, path: &str, value: Value) -> Value {
    client.finish(&client.update(type_name, identifier, &json!([{"op": "add", "path": path, "value": value}])))
}

#[test]
fn omitted_properties_get_recorded_defaults() {
    let client = realistic();
    let table = read_back(&client, "AWS::DynamoDB::Table", &json!({"SSESpecification": {"SSEEnabled": true}}));
    assert_eq!(table["TimeToLiveSpecification"], json!({"Enabled": false}));
    assert_eq!(table["SSESpecification"]["SSEEnabled"], true);
    assert_eq!(
        read_back(&client, "AWS::EC2::VPCEndpointService", &json!({}))["SupportedRegions"],
        json!(["eu-west-1"])
    );
    let fifo = read_back(&client, "AWS::SQS::Queue", &json!({"FifoQueue": true}));
    assert_eq!(fifo["DeduplicationScope"], "queue");
    assert_eq!(read_back(&client, "AWS::SQS::Queue", &json!({})).get("DeduplicationScope"), None);
}

#[test]
fn general_rules_cover_types_without_recordings() {
    let (client, type_name) = (realistic(), "AWS::AppStream::AppBlockBuilder");
    let model = read_back(&client, type_name, &json!({}));
    assert_eq!((&model["Tags"], &model["EnableDefaultInternetAccess"]), (&json!([]), &json!(false)));
    let off = start_with(Profile::parse("off", &format!("{WITHOUT_DELAYS}model-facts: off")).unwrap());
    assert_eq!(read_back(&off, type_name, &json!({})).get("Tags"), None);
}

#[test]
fn declared_lists_gain_entries_on_create_and_update() {
    let (client, type_name) = (realistic(), "AWS::ElasticLoadBalancingV2::TargetGroup");
    let attribute = |value: &str| json!({"Key": "stickiness.type", "Value": value});
    let (id, _) = created(&client, type_name, &json!({"TargetGroupAttributes": [attribute("app_cookie")]}));
    let check = |value: &str| {
        let model = client.read(type_name, &id);
        let attributes = model["TargetGroupAttributes"].as_array().unwrap();
        let declared: Vec<&Value> = attributes.iter().filter(|entry| entry["Key"] == "stickiness.type").collect();
        assert!(attributes.len() > 10 && declared == [&attribute(value)], "{model}");
    };
    check("app_cookie");
    set(&client, type_name, &id, "/TargetGroupAttributes", json!([attribute("source_ip")]));
    check("source_ip");
    let pool = read_back(&client, "AWS::Cognito::UserPool", &json!({"Schema": [{"Name": "email"}]}));
    assert!(pool["Schema"].as_array().unwrap().iter().any(|attribute| attribute["Name"] == "sub"), "{pool}");
    let trail = read_back(&client, "AWS::CloudTrail::Trail", &json!({"EventSelectors": []}));
    assert_eq!(trail["EventSelectors"][0]["ReadWriteType"], "All");
}

#[test]
fn values_are_rewritten_and_lists_reordered() {
    let client = realistic();
    for (type_name, property, declared, expected) in [
        ("AWS::EMRServerless::Application", "Type", json!("SPARK"), json!("Spark")),
        ("AWS::ECS::TaskSet", "PlatformVersion", json!("LATEST"), json!("1.4.0")),
        ("AWS::ECS::TaskSet", "PlatformVersion", json!("1.3.0"), json!("1.3.0")),
        ("AWS::EC2::KeyPair", "PublicKeyMaterial", json!("ssh-ed25519 AAAA"), json!("ssh-ed25519 AAAA\n")),
        ("AWS::Glue::Crawler", "Role", json!("arn:aws:iam::123456789012:role/crawl"), json!("crawl")),
        ("AWS::OpenSearchServerless::SecurityPolicy", "Policy", json!(r#"{"a":1}"#), json!("{\n  \"a\": 1\n}")),
        ("AWS::WAFv2::IPSet", "Addresses", json!(["10.0.0.0/8", "11.0.0.0/8"]), json!(["11.0.0.0/8", "10.0.0.0/8"])),
    ] {
        assert_eq!(read_back(&client, type_name, &json!({property: declared}))[property], expected, "{type_name}");
    }
}

/// Creating `first` with `change` applied fails while `first` exists; with `coexists` applied it succeeds.
#[track_caller]
fn check_exclusive(type_name: &str, first: Value, change: Value, coexists: Value) {
    let client = realistic();
    let mut model = desired(&client, type_name, &first);
    let (id, _) = created(&client, type_name, &model);
    json_patch::merge(&mut model, &change);
    let event = client.create(type_name, &model);
    assert_eq!((&event["ErrorCode"], event.get("Identifier")), (&json!("AlreadyExists"), None), "{event}");
    let mut other = model.clone();
    json_patch::merge(&mut other, &coexists);
    created(&client, type_name, &other);
    client.delete(type_name, &id);
    created(&client, type_name, &model);
}

#[test]
fn names_are_unique_beside_generated_identifiers() {
    let group = json!({"GroupName": "web", "VpcId": "vpc-1"});
    check_exclusive(GROUP, group, json!({"GroupDescription": "two"}), json!({"VpcId": "vpc-2"}));
    let policy = |name: &str| json!({"ManagedPolicyName": name});
    check_exclusive("AWS::IAM::ManagedPolicy", policy("read"), json!({"Path": "/other/"}), policy("write"));
    let client = realistic();
    for _ in 0..2 {
        created(&client, GROUP, &json!({"GroupDescription": "unnamed"}));
        created(&client, "AWS::Route53::HostedZone", &json!({"Name": "example.com"}));
    }
}

#[test]
fn security_group_names_are_unique_within_a_vpc_in_every_profile() {
    let in_default_vpc = json!({"GroupName": "web", "GroupDescription": "d"});
    let in_other_vpc = json!({"GroupName": "web", "GroupDescription": "d", "VpcId": "vpc-1"});
    for client in [start(&[]), realistic()] {
        for group in [&in_default_vpc, &in_other_vpc] {
            let (id, _) = created(&client, GROUP, group);
            assert_eq!(set(&client, GROUP, &id, "/Tags", json!([]))["OperationStatus"], "SUCCESS");
            assert_eq!(client.create(GROUP, group)["ErrorCode"], "AlreadyExists", "{group}");
            client.delete(GROUP, &id);
            created(&client, GROUP, group);
        }
        created(&Client { region: "eu-west-2", ..client }, GROUP, &in_default_vpc);
    }
}

#[test]
fn ranges_addresses_and_route_keys_are_exclusive() {
    let range = |range: &str| json!({"CidrBlock": range});
    check_exclusive(
        "AWS::EC2::Subnet",
        range("10.0.1.0/24"),
        json!({"AvailabilityZone": "eu-west-1b"}),
        range("10.0.2.0/24"),
    );
    let address = |id: &str| json!({"AllocationId": id});
    check_exclusive(
        "AWS::EC2::NatGateway",
        address("eipalloc-1"),
        json!({"SubnetId": "subnet-2"}),
        address("eipalloc-2"),
    );

    let (client, route) = (realistic(), "AWS::ApiGatewayV2::Route");
    let [_, id] = ["GET /a", "GET /b"].map(|key| created(&client, route, &json!({"ApiId": "api", "RouteKey": key})).0);
    assert_eq!(set(&client, route, &id, "/RouteKey", json!("GET /a"))["ErrorCode"], "AlreadyExists");
    assert_eq!(set(&client, route, &id, "/RouteKey", json!("GET /c"))["OperationStatus"], "SUCCESS");
}

#[test]
fn snapshots_with_duplicate_names_import_and_stay_updatable() {
    let (lenient, client) = (start(&[]), realistic());
    let type_name = "AWS::EC2::Subnet";
    let subnet = json!({"CidrBlock": "10.0.1.0/24", "VpcId": "vpc-1"});
    let ids = [(); 2].map(|()| created(&lenient, type_name, &subnet).0);
    client.emulator.admin().import(&lenient.emulator.admin().export(None), None).unwrap();
    for id in ids {
        assert_eq!(set(&client, type_name, &id, "/Tags", json!([]))["OperationStatus"], "SUCCESS");
    }
    assert_eq!(client.create(type_name, &subnet)["ErrorCode"], "AlreadyExists");
}

#[test]
fn facts_and_unique_keys_name_existing_properties() {
    let client = realistic();
    let (mut stale, mut total) = (Vec::new(), 0);
    let mut check = |type_name: &str, property: &str| {
        let schema = client.send("GET", &format!("/_emu/schemas/{type_name}"), "", "").json();
        total += 1;
        if !schema["schema"]["properties"][property].is_object() {
            stale.push(format!("{type_name} has no {property}"));
        }
    };
    let unique: Value = serde_saphyr::from_str(include_str!("../../../data/unique.yaml")).unwrap();
    for (type_name, key) in unique["keys"].as_object().unwrap() {
        key.as_array().unwrap().iter().for_each(|property| check(type_name, property.as_str().unwrap()));
    }
    for line in include_str!("../../../data/recorded-facts.tsv").lines().filter(|line| line.starts_with("AWS::")) {
        let cells: Vec<&str> = line.split(['\t', '/']).collect();
        if !cells[2].is_empty() {
            check(cells[0], cells[2]);
        }
    }
    let types = unique["duplicates-allowed"].as_array().unwrap().iter().filter_map(Value::as_str);
    stale.extend(types.filter(|type_name| client.emulator.admin().handlers(type_name).is_empty()).map(str::to_owned));
    assert_few_stale(&stale, total);
}

#[test]
fn a_profile_reads_its_own_facts_and_reports_bad_lines() {
    let folder = tempfile::tempdir().unwrap();
    let file = folder.path().join("profile.yaml");
    std::fs::write(&file, "model-facts: facts.tsv").unwrap();
    assert!(Profile::read(&file).unwrap_err().to_string().contains("facts.tsv: "));
    let read = |table: &str| {
        std::fs::write(folder.path().join("facts.tsv"), table).unwrap();
        Profile::read(&file)
    };
    let client = start_with(read("AWS::SNS::Topic\t/KmsMasterKeyId\tdefault\t\"alias/{region}\"").unwrap());
    assert_eq!(read_back(&client, "AWS::SNS::Topic", &json!({}))["KmsMasterKeyId"], "alias/eu-west-1");
    for (table, expected) in [
        ("# comment\nT", "facts.tsv:2: expected tab-separated columns"),
        ("T\tName\tname", "facts.tsv:1: expected a path"),
        ("T\t/Name\tguess", "facts.tsv:1: unknown variant `guess`"),
        ("T\t/Name\tdefault\t{", "facts.tsv:1: EOF"),
    ] {
        let error = read(table).unwrap_err().to_string();
        assert!(error.starts_with(expected), "{error}");
    }
}

mod slow {
    use super::*;

    #[test]
    fn filled_in_models_of_every_type_survive_an_update_unchanged() {
        let client = realistic();
        let (admin, mut updated, mut problems) = (client.emulator.admin(), 0, Vec::new());
        let types = client.send("GET", "/_emu/schemas", "", "").json()["types"].take();
        for type_name in types.as_array().unwrap().iter().filter_map(Value::as_str) {
            if !["CREATE", "READ", "UPDATE"].iter().all(|handler| admin.handlers(type_name).contains(handler)) {
                continue;
            }
            let (id, before) = created(&client, type_name, &desired(&client, type_name, &json!({})));
            let response = client.update(type_name, &id, &json!([]));
            let schema = client.send("GET", &format!("/_emu/schemas/{type_name}"), "", "").json()["schema"].take();
            if response.status != 200 {
                // Required write-only values must be sent again, in every profile.
                let is_expected = schema["writeOnlyProperties"].is_array() || READ_AS_INVALID.contains(&type_name);
                assert!(is_expected, "{type_name}: {}", response.text);
                continue;
            }
            client.finish(&response);
            updated += 1;
            let read_only = schema["readOnlyProperties"].to_string();
            for (property, value) in client.read(type_name, &id).as_object().unwrap() {
                if before[property] != *value && !read_only.contains(&format!("/properties/{property}")) {
                    problems.push(format!("{type_name}.{property}: {} became {value}", before[property]));
                }
            }
        }
        assert!(
            problems.is_empty() && updated * 4 > types.as_array().unwrap().len() * 3,
            "{updated} updated: {problems:#?}"
        );
    }
}
