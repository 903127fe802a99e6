//! `refs` with the published schemas: references to missing resources, and deletes of referenced ones.

use emulator::{Emulator, Options, Profile, References, ResourceLocation, Switches};
use serde_json::{Value, json};

use super::support::Client;

const VPC: &str = "vpc-0123456789abcdef0";
const SUBNET: &str = "subnet-0123456789abcdef0";
const GROUP: &str = "sg-0123456789abcdef0";
const ROLE: &str = "arn:aws:iam::123456789012:role/missing";

fn start(refs: &str) -> Client {
    let profile = Profile::parse("refs", &format!("switches: {{ refs: '{refs}' }}")).unwrap();
    let emulator = Emulator::builder().profile(profile).start_blocking().unwrap();
    Client { emulator, account: "123456789012", region: "eu-west-1" }
}

/// Creates a resource, which must succeed, and returns its identifier.
#[track_caller]
fn create(client: &Client, kind: &str, desired: &Value) -> String {
    let event = client.create(&format!("AWS::{kind}"), desired);
    assert_eq!(event["OperationStatus"], "SUCCESS", "{desired}: {event}");
    event["Identifier"].as_str().unwrap().to_owned()
}

#[track_caller]
fn assert_missing(event: &Value, path: &str, kind: &str) {
    assert_eq!(event["ErrorCode"], "InvalidRequest", "{path}: {event}");
    let message = event["StatusMessage"].as_str().unwrap();
    assert!(
        message.contains(&format!(": {path} refers to")) && message.contains(&format!("'AWS::{kind}'")),
        "{message}"
    );
}

fn with(mut model: Value, more: &Value) -> Value {
    model.as_object_mut().unwrap().extend(more.as_object().unwrap().clone());
    model
}

fn subnet(vpc: &str) -> Value {
    json!({"VpcId": vpc, "CidrBlock": "10.0.0.0/24"})
}

fn vpc(client: &Client) -> String {
    create(client, "EC2::VPC", &json!({"CidrBlock": "10.0.0.0/16"}))
}

fn role(more: &Value) -> Value {
    with(json!({"AssumeRolePolicyDocument": {"Statement": []}}), more)
}

fn function(role: &str, more: &Value) -> Value {
    with(json!({"Role": role, "Code": {"S3Bucket": "of-another-account", "S3Key": "code.zip"}}), more)
}

fn permission(function: &str) -> Value {
    json!({"FunctionName": function, "Action": "lambda:InvokeFunction", "Principal": "sns.amazonaws.com"})
}

#[test]
fn subnet_of_a_missing_vpc_fails_only_under_strict() {
    for refs in ["off", "warn", "enforce"] {
        create(&start(refs), "EC2::Subnet", &subnet(VPC));
    }
    let client = start("strict");
    let event = client.create("AWS::EC2::Subnet", &subnet(VPC));
    let message = "Invalid request provided: VpcId refers to the resource 'vpc-0123456789abcdef0' of type \
                   'AWS::EC2::VPC', which does not exist.";
    assert_eq!(event["OperationStatus"], "FAILED");
    assert_eq!(event["StatusMessage"], message);
    assert_eq!(event.get("Identifier"), None);
    let listed = client.call("ListResources", &json!({"TypeName": "AWS::EC2::Subnet"})).json();
    assert_eq!(listed["ResourceDescriptions"], json!([]));

    let vpc = vpc(&client);
    let id = create(&client, "EC2::Subnet", &subnet(&vpc));
    assert_eq!(client.delete("AWS::EC2::VPC", &vpc)["ErrorCode"], "ResourceConflict", "strict includes enforce");
    client.delete("AWS::EC2::Subnet", &id);
    client.delete("AWS::EC2::VPC", &vpc);
    assert_missing(&client.create("AWS::EC2::Subnet", &subnet(&vpc)), "VpcId", "EC2::VPC");
}

#[test]
fn missing_ids_names_and_arns_are_rejected_at_any_depth() {
    let client = start("strict");
    let known_subnet = create(&client, "EC2::Subnet", &subnet(&vpc(&client)));
    let known_group = create(&client, "EC2::SecurityGroup", &json!({"GroupDescription": "known"}));
    let known_role = format!("arn:aws:iam::123456789012:role/{}", create(&client, "IAM::Role", &role(&json!({}))));
    // A resource of another type with the same name is not the missing one.
    create(&client, "Logs::LogGroup", &json!({"LogGroupName": "missing"}));
    let check = |kind: &str, desired: Value, path: &str, missing: &str| {
        assert_missing(&client.create(&format!("AWS::{kind}"), &desired), path, missing);
    };
    let in_vpc = |config: Value| function(&known_role, &json!({"VpcConfig": config}));
    check("EC2::Subnet", subnet("main"), "VpcId", "EC2::VPC");
    check("EC2::Instance", json!({"KeyName": "missing"}), "KeyName", "EC2::KeyPair");
    check("Lambda::Function", function(ROLE, &json!({})), "Role", "IAM::Role");
    let subnets = json!({"SubnetIds": [known_subnet, SUBNET], "SecurityGroupIds": [known_group]});
    check("Lambda::Function", in_vpc(subnets), "VpcConfig/SubnetIds/1", "EC2::Subnet");
    let groups = json!({"SubnetIds": [known_subnet], "SecurityGroupIds": [GROUP]});
    check("Lambda::Function", in_vpc(groups), "VpcConfig/SecurityGroupIds/0", "EC2::SecurityGroup");
    check("Lambda::Permission", permission("missing"), "FunctionName", "Lambda::Function");
    check("IAM::InstanceProfile", json!({"Roles": ["missing"]}), "Roles/0", "IAM::Role");
    let policies = json!({"ManagedPolicyArns": ["arn:aws:iam::123456789012:policy/missing"]});
    check("IAM::Role", role(&policies), "ManagedPolicyArns/0", "IAM::ManagedPolicy");
    check("S3::BucketPolicy", json!({"Bucket": "missing", "PolicyDocument": {}}), "Bucket", "S3::Bucket");
    check("ApiGateway::Deployment", json!({"RestApiId": "abcde12345"}), "RestApiId", "ApiGateway::RestApi");
    let subscription = json!({"Protocol": "sqs", "TopicArn": "arn:aws:sns:eu-west-1:123456789012:missing"});
    check("SNS::Subscription", subscription, "TopicArn", "SNS::Topic");
    let balancer = "arn:aws:elasticloadbalancing:eu-west-1:123456789012:loadbalancer/app/missing/0123456789abcdef";
    let listener = json!({"LoadBalancerArn": balancer, "DefaultActions": [{"Type": "forward"}]});
    check("ElasticLoadBalancingV2::Listener", listener, "LoadBalancerArn", "ElasticLoadBalancingV2::LoadBalancer");
}

#[test]
fn existing_resources_are_found_in_every_form() {
    let client = start("strict");
    create(&client, "IAM::Role", &role(&json!({"RoleName": "worker", "Path": "/app/"})));
    let role = "arn:aws:iam::123456789012:role/app/worker";
    create(&client, "Lambda::Function", &function(role, &json!({"FunctionName": "api"})));
    let arn = "arn:aws:lambda:eu-west-1:123456789012:function:api";
    for name in ["api", "api:live", "123456789012:function:api", arn, &format!("{arn}:7")] {
        create(&client, "Lambda::Permission", &permission(name));
    }
    create(&client, "IAM::InstanceProfile", &json!({"Roles": ["WORKER"]}));
    create(&client, "SecretsManager::Secret", &json!({"Name": "app/db"}));
    let partial = "arn:aws:secretsmanager:eu-west-1:123456789012:secret:app/db";
    create(&client, "SecretsManager::ResourcePolicy", &json!({"SecretId": partial, "ResourcePolicy": {}}));

    // Resources that come with another one.
    let group = client.read("AWS::EC2::VPC", &vpc(&client))["DefaultSecurityGroup"].clone();
    create(
        &client,
        "EC2::SecurityGroupIngress",
        &json!({"GroupId": group, "IpProtocol": "-1", "CidrIp": "10.0.0.0/8"}),
    );
    let api = create(&client, "ApiGateway::RestApi", &json!({"Name": "api"}));
    let root = client.read("AWS::ApiGateway::RestApi", &api)["RootResourceId"].clone();
    create(&client, "ApiGateway::Resource", &json!({"RestApiId": api, "ParentId": root, "PathPart": "orders"}));

    client.begin("AWS::S3::Bucket", &json!({"BucketName": "in-progress"}));
    create(&client, "S3::BucketPolicy", &json!({"Bucket": "in-progress", "PolicyDocument": {}}));
}

#[test]
fn default_vpc_with_its_subnets_and_route_table_exists() {
    let client = start("strict");
    let first = |action: &str, element: &str| {
        let headers = "content-type: application/x-www-form-urlencoded\r\nauthorization: AWS4-HMAC-SHA256 \
                       Credential=123456789012/20260101/eu-west-1/ec2/aws4_request, SignedHeaders=host, Signature=0\r\n";
        let text = client.send("POST", "/", headers, &format!("Version=2016-11-15&Action={action}")).text;
        text.split_once(&format!("<{element}>")).unwrap().1.split_once('<').unwrap().0.to_owned()
    };
    create(&client, "EC2::Subnet", &subnet(&first("DescribeVpcs", "vpcId")));
    let association = json!({
        "SubnetId": first("DescribeSubnets", "subnetId"),
        "RouteTableId": first("DescribeRouteTables", "routeTableId"),
    });
    create(&client, "EC2::SubnetRouteTableAssociation", &association);
}

#[test]
fn values_that_aws_accepts_are_not_rejected() {
    let client = start("strict");
    let vpc = vpc(&client);
    let accept = |kind: &str, desired: Value| drop(create(&client, kind, &desired));
    let foreign = "arn:aws:iam::999999999999:role/missing";
    // Provided by AWS.
    accept("IAM::Role", role(&json!({"ManagedPolicyArns": ["arn:aws:iam::aws:policy/ReadOnlyAccess"]})));
    let linked = "arn:aws:iam::123456789012:role/aws-service-role/ecs.amazonaws.com/AWSServiceRoleForECS";
    accept("Lambda::Function", function(linked, &json!({})));
    for key in ["alias/aws/kinesis", "arn:aws:kms:eu-west-1:123456789012:alias/aws/kinesis"] {
        accept("Kinesis::Stream", json!({"StreamEncryption": {"EncryptionType": "KMS", "KeyId": key}}));
    }
    accept("EC2::Instance", json!({"ImageId": "ami-0123456789abcdef0", "SecurityGroups": ["default"]}));
    accept(
        "RDS::DBInstance",
        json!({"DBParameterGroupName": "default.mysql8.0", "OptionGroupName": "default:mysql-8-0"}),
    );
    accept("ECS::Cluster", json!({"CapacityProviders": ["FARGATE", "FARGATE_SPOT"]}));
    let rule = json!({"IpProtocol": "-1", "DestinationPrefixListId": "pl-6da54004"});
    accept("EC2::SecurityGroup", json!({"GroupDescription": "egress", "SecurityGroupEgress": [rule]}));
    // Another account or region.
    accept("Lambda::Function", function(foreign, &json!({})));
    accept("SNS::Subscription", json!({"Protocol": "sqs", "TopicArn": "arn:aws:sns:us-west-2:123456789012:missing"}));
    accept("EC2::VPCPeeringConnection", json!({"VpcId": vpc, "PeerVpcId": VPC, "PeerRegion": "us-west-2"}));
    let rule =
        json!({"IpProtocol": "-1", "SourceSecurityGroupId": GROUP, "SourceSecurityGroupOwnerId": "999999999999"});
    accept("EC2::SecurityGroup", json!({"GroupDescription": "peer", "SecurityGroupIngress": [rule]}));
    // Documents, maps, patterns and properties that take any type.
    accept(
        "IAM::Role",
        json!({"AssumeRolePolicyDocument": {"Statement": [{"Principal": {"AWS": ROLE}, "RoleArn": ROLE}]}}),
    );
    let others = json!({
        "Environment": {"Variables": {"RoleArn": ROLE, "VpcId": VPC}},
        "Tags": [{"Key": "VpcId", "Value": VPC}],
        "DeadLetterConfig": {"TargetArn": "arn:aws:sqs:eu-west-1:123456789012:missing"},
        "LoggingConfig": {"LogGroup": "created-on-first-use"},
    });
    accept("Lambda::Function", function(foreign, &others));
    accept("SNS::Subscription", json!({"Protocol": "sqs", "TopicArn": "arn:aws:sns:eu-west-1:123456789012:*"}));
    // Resolved only on use.
    accept("EC2::LaunchTemplate", json!({"LaunchTemplateData": {"SecurityGroupIds": [GROUP]}}));
    // The resource's own name.
    accept("CloudWatch::CompositeAlarm", json!({"AlarmName": "all", "AlarmRule": "TRUE"}));
    let cache = json!({"CacheSubnetGroupName": "cache", "Description": "own name", "SubnetIds": []});
    accept("ElastiCache::SubnetGroup", cache);
    accept("ECR::PublicRepository", json!({"RepositoryName": "tools"}));
}

#[test]
fn self_references_and_types_that_cannot_be_created_are_accepted() {
    let reference = |kind: &str| {
        let target = json!({"typeName": format!("AWS::IAM::{kind}"), "propertyPath": "/properties/Arn"});
        json!({"type": "string", "relationshipRef": target})
    };
    let schema = |kind: &str, handlers: Value| {
        json!({
            "typeName": format!("AWS::IAM::{kind}"),
            "properties": {"Name": {"type": "string"}, "Peer": reference("Role"), "Member": reference("User")},
            "primaryIdentifier": ["/properties/Name"],
            "handlers": handlers,
        })
    };
    let profile = Profile::parse("refs", "switches: { refs: strict }").unwrap();
    let mut switches = Switches::default();
    profile.apply(&mut switches).unwrap();
    assert_eq!(switches.refs, References::Strict);
    let schemas = [schema("Role", json!({"create": {}, "read": {}, "delete": {}})), schema("User", json!({}))];
    let client = Client::start(&schemas, Options { profile, switches, ..Options::default() });
    assert_missing(&client.create("AWS::IAM::Role", &json!({"Name": "other", "Peer": ROLE})), "Peer", "IAM::Role");
    create(&client, "IAM::Role", &json!({"Name": "missing", "Peer": ROLE}));
    create(&client, "IAM::Role", &json!({"Name": "other", "Member": "arn:aws:iam::123456789012:user/missing"}));
}

#[test]
fn update_is_rejected_only_for_a_reference_that_it_adds() {
    let client = start("strict");
    let type_name = "AWS::Lambda::Function";
    let location =
        ResourceLocation { account: client.account.into(), region: client.region.into(), type_name: type_name.into() };
    // The admin API checks no references.
    client.emulator.admin().create(&location, Some(function(ROLE, &json!({"FunctionName": "api"})))).unwrap();
    let set = |path: &str, value: Value| {
        client.finish(&client.update(type_name, "api", &json!([{"op": "add", "path": path, "value": value}])))
    };
    assert_eq!(set("/Description", json!("changed"))["OperationStatus"], "SUCCESS");
    assert_missing(&set("/Role", json!(format!("{ROLE}-too"))), "Role", "IAM::Role");
    assert_eq!(client.read(type_name, "api")["Role"], ROLE);
}

#[test]
fn resources_of_snapshots_and_other_accounts_exist() {
    let owner = start("off");
    let vpc = vpc(&owner);
    let mut client = start("strict");
    client.emulator.admin().import(&owner.emulator.admin().export(None), None).unwrap();
    create(&client, "EC2::Subnet", &subnet(&vpc));
    // The VPC may be shared.
    client.account = "999999999999";
    create(&client, "EC2::SecurityGroup", &json!({"GroupDescription": "shared", "VpcId": vpc}));
}

#[track_caller]
fn assert_deleted(client: &Client, kind: &str, identifier: &str) {
    let event = client.delete(&format!("AWS::{kind}"), identifier);
    assert_eq!(event["OperationStatus"], "SUCCESS", "{event}");
}

#[track_caller]
fn assert_used(client: &Client, kind: &str, identifier: &str, user: &str) {
    let event = client.delete(&format!("AWS::{kind}"), identifier);
    assert_eq!(event["ErrorCode"], "ResourceConflict", "{event}");
    assert!(event["StatusMessage"].as_str().unwrap().contains(&format!("used by the resource of type 'AWS::{user}'")));
}

#[test]
fn namesake_in_another_region_does_not_block_a_delete() {
    for refs in ["enforce", "strict"] {
        let mut client = start(refs);
        for region in ["us-west-2", "eu-west-1"] {
            client.region = region;
            create(&client, "Logs::LogGroup", &json!({"LogGroupName": "app"}));
            if region == "us-west-2" {
                create(&client, "Logs::LogStream", &json!({"LogGroupName": "app"}));
            }
        }
        assert_deleted(&client, "Logs::LogGroup", "app");
        client.region = "us-west-2";
        assert_used(&client, "Logs::LogGroup", "app", "Logs::LogStream");
    }
}

#[test]
fn child_with_the_identifier_of_its_parent_is_deleted_first() {
    for refs in ["enforce", "strict"] {
        let client = start(refs);
        for (parent, child, link) in [
            ("S3::Bucket", "S3::BucketPolicy", "Bucket"),
            ("SNS::Topic", "SNS::TopicInlinePolicy", "TopicArn"),
            ("SQS::Queue", "SQS::QueueInlinePolicy", "Queue"),
        ] {
            let id = create(&client, parent, &json!({}));
            assert_eq!(create(&client, child, &json!({link: id, "PolicyDocument": {"Statement": []}})), id);
            assert_used(&client, parent, &id, child);
            assert_deleted(&client, child, &id);
            assert_deleted(&client, parent, &id);
        }
    }
}

#[test]
fn arn_blocks_a_delete_only_as_a_typed_reference() {
    let client = start("enforce");
    let arn = |name: &str| {
        format!("arn:aws:iam::123456789012:role/{}", create(&client, "IAM::Role", &role(&json!({"RoleName": name}))))
    };
    let mentions = json!({"FunctionName": "named", "Environment": {"Variables": {"RoleArn": arn("named")}}});
    create(&client, "Lambda::Function", &function(&arn("used"), &mentions));
    assert_used(&client, "IAM::Role", "used", "Lambda::Function");
    assert_deleted(&client, "IAM::Role", "named");
}

#[test]
fn cycle_of_references_is_deleted_after_what_refers_to_it() {
    const KIND: &str = "EC2::SecurityGroup";
    let rules = |source: &str| json!([{"IpProtocol": "-1", "SourceSecurityGroupId": source}]);
    for length in 1..=3 {
        let client = start("enforce");
        let group = |source: &str| {
            create(&client, KIND, &json!({"GroupDescription": "linked", "SecurityGroupIngress": rules(source)}))
        };
        let mut cycle = vec![group(GROUP)];
        while cycle.len() < length {
            cycle.push(group(cycle.last().unwrap()));
        }
        let patch = json!([{"op": "add", "path": "/SecurityGroupIngress", "value": rules(cycle.last().unwrap())}]);
        let closed = client.finish(&client.update("AWS::EC2::SecurityGroup", &cycle[0], &patch));
        assert_eq!(closed["OperationStatus"], "SUCCESS");
        let outside = group(&cycle[0]);
        assert_used(&client, KIND, &cycle[0], KIND);
        assert_deleted(&client, KIND, &outside);
        assert_deleted(&client, KIND, &cycle[0]);
        for id in cycle[1..].iter().rev() {
            assert_deleted(&client, KIND, id);
        }
    }
}

#[test]
fn profile_error_lists_strict() {
    let error = Profile::parse("p.yaml", "switches: { refs: all }").unwrap_err().to_string();
    assert!(error.contains("refs: expected one of off, warn, enforce, strict"), "{error}");
}
