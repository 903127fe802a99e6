//! Property transforms, defaults and normalization.

mod echoes;
mod handler_rules;
mod realistic;
mod removals;
mod resends;
mod subject;
use crate::support;

use emulator::{Emulator, Options, Size, Switches};
use serde_json::{Value, json};
use support::Client;

fn switched(switches: &[(&str, &str)]) -> Options {
    let mut options = Options { switches: Switches::default(), ..Options::default() };
    for (name, value) in switches {
        options.switches.set(name, value).unwrap();
    }
    options
}

/// Starts an emulator with the embedded schemas.
fn start(switches: &[(&str, &str)]) -> Client {
    let emulator = Emulator::builder().options(switched(switches)).start_blocking();
    Client { emulator: emulator.unwrap(), account: "123456789012", region: "eu-west-1" }
}

fn created(client: &Client, type_name: &str, desired: &Value) -> (String, Value) {
    let event = client.create(type_name, desired);
    assert_eq!(event["OperationStatus"], "SUCCESS", "{event}");
    let identifier = event["Identifier"].as_str().unwrap().to_owned();
    let read = client.read(type_name, &identifier);
    (identifier, read)
}

#[test]
fn reads_return_transformed_values() {
    let client = start(&[]);
    let group = json!({
        "GroupDescription": "d",
        "SecurityGroupIngress": [{"IpProtocol": "6", "FromPort": 80, "ToPort": 80, "CidrIp": "0.0.0.0/0"}],
    });
    let (identifier, read) = created(&client, "AWS::EC2::SecurityGroup", &group);
    assert_eq!(read["SecurityGroupIngress"][0]["IpProtocol"], "tcp");
    // An update transforms only new values.
    let patch = json!([{"op": "add", "path": "/SecurityGroupIngress/-", "value": {"IpProtocol": "UDP", "FromPort": 53, "ToPort": 53, "CidrIp": "10.0.0.0/8"}}]);
    client.finish(&client.update("AWS::EC2::SecurityGroup", &identifier, &patch));
    let read = client.read("AWS::EC2::SecurityGroup", &identifier);
    let protocols: Vec<&Value> =
        read["SecurityGroupIngress"].as_array().unwrap().iter().map(|rule| &rule["IpProtocol"]).collect();
    assert_eq!(protocols, ["tcp", "udp"]);
    let (_, read) = created(&client, "AWS::EC2::EIP", &json!({"Domain": "standard"}));
    assert_eq!(read["Domain"], "vpc");
    let subnet = json!({"VpcId": "vpc-0123456789abcdef0", "CidrBlock": "10.0.1.17/24"});
    let (_, read) = created(&client, "AWS::EC2::Subnet", &subnet);
    assert_eq!(read["CidrBlock"], "10.0.1.0/24");
    let off = start(&[("transforms", "off")]);
    let (_, read) = created(&off, "AWS::EC2::Subnet", &subnet);
    assert_eq!(read["CidrBlock"], "10.0.1.17/24");
}

#[test]
fn identifiers_are_normalized_on_write_but_not_on_lookup() {
    let client = start(&[]);
    let desired = json!({"DBSubnetGroupName": "My-Group", "DBSubnetGroupDescription": "d", "SubnetIds": ["subnet-1", "subnet-2"]});
    let (identifier, read) = created(&client, "AWS::RDS::DBSubnetGroup", &desired);
    assert_eq!((identifier.as_str(), &read["DBSubnetGroupName"]), ("my-group", &json!("my-group")));
    let rejection =
        client.rejected("GetResource", &json!({"TypeName": "AWS::RDS::DBSubnetGroup", "Identifier": "My-Group"}));
    assert!(rejection.starts_with("ResourceNotFoundException: "), "{rejection}");
    let event = client.create("AWS::RDS::DBSubnetGroup", &desired);
    assert_eq!((&event["ErrorCode"], &event["Identifier"]), (&json!("AlreadyExists"), &json!("my-group")));
}

#[test]
fn transforms_switch_enables_normalization() {
    let document = json!({"Content": "{\"schemaVersion\":\"2.2\",\"mainSteps\":[]}", "Name": "Document-1", "DocumentType": "Command"});
    let volume = json!({"AvailabilityZone": "eu-west-1a", "Size": 8, "Encrypted": true, "KmsKeyId": "alias/mine"});
    let client = start(&[]);
    let (_, read) = created(&client, "AWS::SSM::Document", &document);
    assert_eq!(read["Content"], json!({"schemaVersion": "2.2", "mainSteps": []}));
    let (_, read) = created(&client, "AWS::EC2::Volume", &volume);
    let key = read["KmsKeyId"].as_str().unwrap();
    assert!(key.starts_with("arn:aws:kms:eu-west-1:123456789012:key/"), "{key}");
    let (_, again) = created(&client, "AWS::EC2::Volume", &volume);
    assert_eq!(again["KmsKeyId"], key, "the same alias is the same key");
    let client = start(&[("transforms", "off")]);
    let (_, read) = created(&client, "AWS::SSM::Document", &document);
    assert_eq!(read["Content"], document["Content"]);
}

#[test]
fn reads_include_defaults() {
    let queue = json!({"QueueName": "q", "VisibilityTimeout": 5});
    let client = start(&[]);
    let (identifier, read) = created(&client, "AWS::SQS::Queue", &queue);
    assert_eq!((&read["VisibilityTimeout"], &read["MessageRetentionPeriod"]), (&json!(5), &json!(345_600)));
    assert_eq!(read["SqsManagedSseEnabled"], true);
    // A removed property reverts to its default.
    let patch = json!([{"op": "remove", "path": "/VisibilityTimeout"}]);
    client.finish(&client.update("AWS::SQS::Queue", &identifier, &patch));
    assert_eq!(client.read("AWS::SQS::Queue", &identifier)["VisibilityTimeout"], 30);
    let encrypted = json!({"QueueName": "k", "KmsMasterKeyId": "alias/aws/sqs"});
    assert_eq!(created(&client, "AWS::SQS::Queue", &encrypted).1.get("SqsManagedSseEnabled"), None);
    // A default that only the documentation states.
    let hook = json!({"AutoScalingGroupName": "g", "LifecycleTransition": "autoscaling:EC2_INSTANCE_LAUNCHING"});
    assert_eq!(created(&client, "AWS::AutoScaling::LifecycleHook", &hook).1["DefaultResult"], "ABANDON");
    let plain = start(&[("defaults", "schema")]);
    assert_eq!(created(&plain, "AWS::SQS::Queue", &queue).1.get("MessageRetentionPeriod"), None);
    assert_eq!(created(&plain, "AWS::Logs::LogGroup", &json!({"LogGroupName": "g"})).1["LogGroupClass"], "STANDARD");
    let off = start(&[("defaults", "off")]);
    assert_eq!(created(&off, "AWS::Logs::LogGroup", &json!({"LogGroupName": "g"})).1.get("LogGroupClass"), None);
}

fn known(folder: &str) -> String {
    let folder = format!("{}/data/{folder}", env!("CARGO_MANIFEST_DIR"));
    let files = std::fs::read_dir(folder).unwrap();
    files.map(|file| std::fs::read_to_string(file.unwrap().path()).unwrap()).collect()
}

mod slow {
    use super::*;

    /// Covers every type that has normalization data.
    #[test]
    fn normalized_models_survive_an_update_unchanged() {
        let client = start(&[("reorder", "on")]);
        let admin = client.emulator.admin();
        let types: Vec<String> =
            serde_json::from_value(client.send("GET", "/_emu/schemas", "", "").json()["types"].clone()).unwrap();
        let known: String = ["services", "forms"].iter().map(|folder| known(folder)).collect();
        let mut seen = 0;
        for type_name in types {
            let kind = type_name.rsplit("::").next().unwrap();
            let is_known =
                admin.type_report(&type_name).unwrap().transforms > 0 || known.contains(&format!("\n  {kind}:\n"));
            let handlers = admin.handlers(&type_name);
            if !is_known || !["CREATE", "READ", "UPDATE"].iter().all(|handler| handlers.contains(handler)) {
                continue;
            }
            let desired = admin.generate(&type_name, Size::Maximal).unwrap();
            let (identifier, read) = created(&client, &type_name, &desired);
            let response = client.update(&type_name, &identifier, &json!([]));
            // A patch fails unless it resends required write-only values.
            if response.status != 200 {
                assert!(
                    ["required key", "subschema"].iter().any(|text| response.text.contains(text)),
                    "{type_name}: {}",
                    response.text
                );
                continue;
            }
            assert_eq!(client.finish(&response)["OperationStatus"], "SUCCESS", "{type_name}");
            let mut after = client.read(&type_name, &identifier);
            let mut read = read;
            // Generated values may change.
            let schema = admin.schema(&type_name).unwrap();
            for pointer in schema["readOnlyProperties"].as_array().into_iter().flatten().filter_map(Value::as_str) {
                let name = pointer.split('/').nth(2).unwrap();
                for model in [&mut after, &mut read] {
                    model.as_object_mut().unwrap().remove(name);
                }
            }
            assert_eq!(after, read, "{type_name}");
            seen += 1;
        }
        assert!(seen * 20 > client.emulator.type_count(), "only {seen} types were tested");
    }
}
