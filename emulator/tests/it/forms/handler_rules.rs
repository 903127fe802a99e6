//! The rules of `data/handlers.yaml`, computed inputs, and transforms of values in other formats.

use emulator::{Check, Size};
use serde_json::{Value, json};

use super::realistic::{desired, realistic};
use super::subject::{Subject, assert_contains, outcome, tags};
use super::{created, start};

#[test]
fn a_resent_snapshot_identifier_is_not_updatable() {
    let client = realistic();
    let database = Subject::new(&client, "AWS::RDS::DBInstance", json!({"DBSnapshotIdentifier": "nightly"}));
    let resent = json!({"/DBInstanceClass": "db.t4g.small", "/DBSnapshotIdentifier": "nightly"});
    assert_contains(&database.update(resent), "NotUpdatable");
    assert_eq!(database.update(json!({"/DBInstanceClass": "db.t4g.small"})), "SUCCESS");
    assert_eq!(database.stored()["DBSnapshotIdentifier"], "nightly");
}

#[test]
fn code_reads_as_empty_and_is_deployed_only_if_sent() {
    for client in [realistic(), start(&[])] {
        let function = Subject::new(&client, "AWS::Lambda::Function", json!({"Code": {"ZipFile": "real"}}));
        assert_eq!(function.read()["Code"], json!({}));
        assert_eq!(function.update(json!({"/MemorySize": 256})), "SUCCESS");
        assert_eq!(function.stored()["Code"]["ZipFile"], "real");
        let replace = json!([{"op": "replace", "path": "/Code", "value": {"ZipFile": "placeholder"}}]);
        client.finish(&client.update(function.type_name, &function.id, &replace));
        assert_eq!(function.stored()["Code"], json!({"ZipFile": "placeholder"}));
    }
}

#[test]
fn a_no_echo_parameter_reads_as_a_mask_that_an_update_stores() {
    let client = realistic();
    let template = json!({
        "Parameters": {"Password": {"Type": "String", "NoEcho": true}, "Size": {"Type": "String"}},
        "Outputs": {"Received": {"Value": {"Ref": "Password"}}, "Unknown": {"Value": {"Fn::GetAtt": "A.B"}}},
    });
    let outputs = |value: &str| json!([{"OutputKey": "Received", "OutputValue": value}]);
    for (name, body) in [("object", template.clone()), ("string", template.to_string().into())] {
        let properties = json!({"StackName": name, "TemplateBody": body, "Parameters": {"Password": "p", "Size": "1"}});
        let stack = Subject::new(&client, "AWS::CloudFormation::Stack", properties);
        assert_eq!(stack.read()["Parameters"], json!({"Password": "****", "Size": "1"}));
        assert_eq!(stack.read()["Outputs"], outputs("p"));
        assert_eq!(stack.update(json!({"/Parameters/Size": "2"})), "SUCCESS");
        assert_eq!(stack.read()["Outputs"], outputs("****"));
        assert_eq!(stack.update(json!({"/Parameters/Password": "q"})), "SUCCESS");
        assert_eq!(stack.read()["Outputs"], outputs("q"));
    }
}

#[test]
fn an_empty_description_fails_validation() {
    let client = realistic();
    let acl = Subject::new(&client, "AWS::WAFv2::WebACL", json!({}));
    acl.needs_removal(json!({"/DefaultAction": {"Block": {}}}), "#/Description", &["/Description"]);
    assert_eq!((&acl.read()["Description"], &acl.read()["DefaultAction"]), (&json!(""), &json!({"Block": {}})));
}

#[test]
fn empty_destinations_fail_in_validation_or_in_the_handler() {
    let client = realistic();
    let (success, failure) = ("/DestinationConfig/OnSuccess", "/DestinationConfig/OnFailure");
    let config = Subject::new(&client, "AWS::Lambda::EventInvokeConfig", json!({}));
    config.needs_removal(json!({"/MaximumRetryAttempts": 1}), "required key [Destination]", &[success, failure]);
    let destination = json!({"Destination": "arn:aws:sqs:eu-west-1:123456789012:failed"});
    config.needs_removal(json!({failure: destination}), "required key [Destination]", &[success]);
    assert_eq!(config.read()["DestinationConfig"], json!({"OnSuccess": {}, "OnFailure": destination}));
    let mapping = Subject::new(&client, "AWS::Lambda::EventSourceMapping", json!({"StartingPosition": "LATEST"}));
    mapping.needs_removal(json!({"/BatchSize": 5}), "InvalidRequest: The Destination field", &[failure]);
}

#[test]
fn a_metrics_prefix_is_read_with_a_null_tag_filter() {
    let client = realistic();
    let metrics = json!({"MetricsConfigurations": [{"Id": "logs", "Prefix": "logs/"}]});
    let bucket = Subject::new(&client, "AWS::S3::Bucket", metrics);
    assert_eq!(bucket.read()["MetricsConfigurations"][0]["TagFilters"], json!([null]));
    bucket.needs_removal(json!({"/Tags": tags()}), "TagFilters/0", &["/MetricsConfigurations/0/TagFilters"]);
    let whole = Subject::new(&client, "AWS::S3::Bucket", json!({"MetricsConfigurations": [{"Id": "all"}]}));
    assert_eq!(whole.update(json!({"/Tags": tags()})), "SUCCESS");
}

#[test]
fn filled_in_values_exclude_another_volume_type_or_health_check() {
    let client = realistic();
    let volume = Subject::new(&client, "AWS::EC2::Volume", json!({"VolumeType": "gp3"}));
    volume.needs_removal(json!({"/VolumeType": "gp2"}), "iops is not supported", &["/Iops", "/Throughput"]);
    let checked = json!({"Protocol": "TCP", "Port": 80, "HealthCheckProtocol": "HTTP"});
    let group = Subject::new(&client, "AWS::ElasticLoadBalancingV2::TargetGroup", checked);
    let tcp = json!({"/HealthCheckProtocol": "TCP", "/HealthCheckPath": null});
    group.needs_removal(tcp, "matchers are not supported", &["/Matcher"]);
}

#[test]
fn filled_in_capacity_excludes_workers() {
    let client = realistic();
    let job = Subject::new(&client, "AWS::Glue::Job", json!({"WorkerType": "G.1X", "NumberOfWorkers": 10}));
    job.needs_removal(json!({"/Timeout": 60}), "Max Capacity", &["/MaxCapacity", "/AllocatedCapacity"]);
    assert_eq!(job.read()["MaxCapacity"], 10);
}

#[test]
fn some_removed_values_stay() {
    let properties = json!({"SqsManagedSseEnabled": false, "DelaySeconds": 5});
    for (client, expected) in [(realistic(), json!(false)), (start(&[("defaults", "off")]), Value::Null)] {
        let queue = Subject::new(&client, "AWS::SQS::Queue", properties.clone());
        assert_eq!(queue.update(json!({"/SqsManagedSseEnabled": null, "/DelaySeconds": null})), "SUCCESS");
        assert_eq!(queue.read()["SqsManagedSseEnabled"], expected);
        assert_ne!(queue.read()["DelaySeconds"], 5);
    }
    let client = realistic();
    let role = Subject::new(&client, "AWS::IAM::Role", json!({"MaxSessionDuration": 43200}));
    for (sent, expected) in [(Value::Null, 43200), (json!(3600), 3600)] {
        assert_eq!(role.update(json!({"/MaxSessionDuration": sent})), "SUCCESS");
        assert_eq!(role.read()["MaxSessionDuration"], expected);
    }
}

#[test]
fn enabling_object_lock_succeeds_without_effect() {
    let client = realistic();
    let bucket = Subject::new(&client, "AWS::S3::Bucket", json!({}));
    assert_eq!(bucket.update(json!({"/ObjectLockEnabled": true, "/Tags": tags()})), "SUCCESS");
    assert_eq!((bucket.read().get("ObjectLockEnabled"), &bucket.read()["Tags"]), (None, &tags()));
    let locked = Subject::new(&client, "AWS::S3::Bucket", json!({"ObjectLockEnabled": true}));
    assert_eq!(locked.read()["ObjectLockEnabled"], true);
}

#[test]
fn a_schedule_in_another_group_is_created_but_never_found() {
    let client = realistic();
    let schedule = Subject::new(&client, "AWS::Scheduler::Schedule", json!({"GroupName": "batch"}));
    let target = json!({"TypeName": schedule.type_name, "Identifier": schedule.id});
    assert_contains(&client.rejected("GetResource", &target), "ResourceNotFoundException");
    assert_contains(&schedule.update(json!({"/Description": "nightly"})), "ResourceNotFoundException");
    assert_contains(&schedule.delete(), "NotFound");
    assert_eq!(schedule.stored()["GroupName"], "batch");
    assert_eq!(Subject::new(&client, schedule.type_name, json!({"GroupName": "default"})).delete(), "SUCCESS");
}

#[test]
fn images_block_a_delete_despite_empty_on_delete() {
    let client = realistic();
    let repository = Subject::new(&client, "AWS::ECR::Repository", json!({"EmptyOnDelete": true}));
    let change =
        |operation: Value| client.emulator.admin().change(&repository.filter(), &json!([operation]), Check::Off);
    change(json!({"op": "add", "path": "/Images", "value": ["latest"]})).unwrap();
    assert_eq!(repository.read().get("Images"), None);
    assert_eq!(repository.update(json!({"/Tags": tags(), "/EmptyOnDelete": true})), "SUCCESS");
    assert_contains(&repository.delete(), "still contains images");
    change(json!({"op": "remove", "path": "/Images"})).unwrap();
    assert_eq!(repository.delete(), "SUCCESS");
}

#[test]
fn a_deleted_attachment_blocks_the_first_delete_of_its_gateway() {
    let client = realistic();
    let [gateway, other, late] = [(); 3].map(|()| Subject::new(&client, "AWS::EC2::TransitGateway", json!({})));
    let attach = |to: &Subject<'_>| {
        Subject::new(&client, "AWS::EC2::TransitGatewayAttachment", json!({"TransitGatewayId": to.id}))
    };
    let attachment = attach(&gateway);
    let blocked = format!("{} has non-deleted VPC Attachments: {}", gateway.id, attachment.id);
    assert_contains(&gateway.delete(), &blocked);
    assert_eq!([attachment.delete(), other.delete()], ["SUCCESS"; 2]);
    assert_contains(&gateway.delete(), &blocked);
    assert_eq!([gateway.delete(), attach(&late).delete()], ["SUCCESS"; 2]);
    client.emulator.admin().advance(std::time::Duration::from_secs(60));
    assert_eq!(late.delete(), "SUCCESS");
}

fn definition() -> Value {
    json!({"openapi": "3.0.1", "info": {"title": "shop", "version": "1"}, "paths": {}})
}

#[test]
fn a_definition_excludes_a_name() {
    let (client, type_name) = (realistic(), "AWS::ApiGatewayV2::Api");
    let named = json!({"Body": definition(), "Name": "api-5ca7ff1"});
    assert_contains(&outcome(&client.create(type_name, &named)), "Redundant fields [name]");
    let (_, api) = created(&client, type_name, &json!({"Body": definition()}));
    assert_eq!((&api["Name"], &api["ProtocolType"]), (&json!("shop"), &json!("HTTP")));
    created(&client, type_name, &client.emulator.admin().generate(type_name, Size::Maximal).unwrap());
}

#[test]
fn no_patch_can_send_a_definition() {
    let client = realistic();
    let api = Subject::new(&client, "AWS::ApiGatewayV2::Api", json!({"Body": definition()}));
    assert_contains(&api.update(json!({"/Body": definition()})), "Redundant fields");
    assert_contains(&api.update(json!({"/Body": definition(), "/Name": null})), "Redundant fields");
    assert_contains(&api.update(json!({"/Body": definition(), "/ProtocolType": null})), "createOnlyProperties");
    assert_eq!(api.update(json!({"/Tags": {"team": "shop"}})), "SUCCESS");
    assert_eq!(api.stored()["Body"], definition());
}

#[test]
fn reserved_name_prefixes_are_rejected() {
    let client = realistic();
    for (type_name, property, name) in [
        ("AWS::SSM::Parameter", "Name", "SsmEndpoint-5ca7ff1"),
        ("AWS::SSM::Parameter", "Name", "awsRegion-5ca7ff1"),
        ("AWS::ElasticLoadBalancingV2::LoadBalancer", "Name", "internal-5ca7ff1"),
    ] {
        let event = client.create(type_name, &desired(&client, type_name, &json!({property: name})));
        assert_contains(&outcome(&event), "InvalidRequest");
        Subject::new(&client, type_name, json!({property: format!("my-{name}")}));
    }
}

#[test]
fn omitted_inputs_are_computed() {
    let client = start(&[]);
    let read = |type_name, properties| Subject::new(&client, type_name, properties).read();
    let provided = read("AWS::EC2::VPCCidrBlock", json!({"AmazonProvidedIpv6CidrBlock": true}));
    let address: std::net::Ipv6Addr =
        provided["Ipv6CidrBlock"].as_str().unwrap().strip_suffix("/56").unwrap().parse().unwrap();
    assert!(address.to_bits().trailing_zeros() >= 128 - 56, "{provided}");
    assert_eq!(read("AWS::EC2::VPCCidrBlock", json!({"CidrBlock": "10.1.0.0/16"})).get("Ipv6CidrBlock"), None);
    for (type_name, property) in [
        ("AWS::ApiGateway::ApiKey", "Value"),
        ("AWS::EFS::AccessPoint", "ClientToken"),
        ("AWS::Lambda::Version", "CodeSha256"),
    ] {
        assert!(read(type_name, json!({}))[property].is_string(), "{type_name}");
    }
}

#[test]
fn alternatives_for_other_formats_do_not_apply() {
    let client = start(&[]);
    let mut roots = 0;
    // The alternative depends on the value, so each format is tried with several.
    for n in 10..26 {
        let role = format!("arn:aws:iam::123456789012:role/r{n}");
        let alias = format!("arn:aws:lambda:eu-west-1:123456789012:function:f{n}:live");
        for (type_name, property, value) in [
            ("AWS::Lambda::Permission", "Principal", format!("service{n}.amazonaws.com")),
            ("AWS::Lambda::Permission", "Principal", role.clone()),
            ("AWS::ECS::TaskDefinition", "ExecutionRoleArn", role),
            ("AWS::Lambda::EventSourceMapping", "FunctionName", alias),
        ] {
            assert_eq!(Subject::new(&client, type_name, json!({property: value})).read()[property], value);
        }
        let account = format!("1111222233{n}");
        let permission = Subject::new(&client, "AWS::Lambda::Permission", json!({"Principal": account}));
        roots += usize::from(permission.read()["Principal"] == format!("arn:aws:iam::{account}:root"));
    }
    assert!(roots > 0, "account IDs are still expanded");
}

#[test]
fn a_state_machine_is_read_with_a_string_that_excludes_its_definition() {
    let client = realistic();
    let definition = |start: &str| json!({"StartAt": start, "States": {start: {"Type": "Succeed"}}});
    let machine = Subject::new(&client, "AWS::StepFunctions::StateMachine", json!({"Definition": definition("A")}));
    machine.needs_removal(json!({"/Definition": definition("B")}), "Please use one of", &["/DefinitionString"]);
    assert_eq!(machine.read()["DefinitionString"], definition("B").to_string());
}
