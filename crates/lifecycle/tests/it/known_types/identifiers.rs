//! Inputs that identify a resource, and inputs that exclude each other.

use serde_json::{Value as Json, json};

use crate::known_types::served::Served;
use crate::known_types::values::state;
use crate::known_types::{patched, planned, resource};
use crate::support::deployment::{Deployment, NOTHING};
use crate::support::models;

fn with(base: &Json, name: &str, value: Json) -> Json {
    let mut changed = base.clone();
    changed[name] = value;
    changed
}

#[test]
fn a_part_of_the_identifier_replaces_unless_it_is_respelled() {
    let record = json!({ "hostedZoneId": "Z", "name": "*.example.com", "type": "A", "setIdentifier": "a", "ttl": "1" });
    let stack = Deployment::stored("route53:RecordSet", state(record.clone(), record.clone()));
    for (name, value) in [("name", "b.example.com"), ("type", "AAAA"), ("setIdentifier", "b")] {
        assert_eq!(stack.plan(&with(&record, name, json!(value))), [format!("UpdateReplace {name}")]);
    }
    for name in ["*.example.com.", "*.Example.COM", "*.Example.com.", "\\052.example.com."] {
        assert_eq!(stack.plan(&with(&record, "name", json!(name))), NOTHING, "{name}");
    }
    assert_eq!(stack.plan(&with(&record, "ttl", json!("2"))), ["Update ttl"]);
}

#[test]
fn a_part_of_the_identifier_replaces_in_any_type() {
    let resource = models::resource(|model| {
        model.properties = ["content", "zoneId"].map(|name| models::prop(name, metadata::model::Type::String)).into();
        model.primary_identifier = vec!["zoneId".to_owned(), "awsId".to_owned()];
    });
    let (old, live) = (json!({ "zoneId": "a", "content": "x" }), json!({ "ZoneId": "a", "Content": "x" }));
    assert_eq!(planned(resource, &old, &with(&old, "zoneId", json!("b")), &live).replaces, ["zoneId"]);
    assert!(planned(resource, &old, &with(&old, "content", json!("y")), &live).replaces.is_empty());
}

#[tokio::test]
async fn a_part_of_the_identifier_replaces_an_extension_resource() {
    let record = json!({ "HostedZoneId": "Z", "Name": "a.example.com", "Type": "A" });
    let program = |properties| json!({ "type": "AWS::Route53::RecordSet", "properties": properties });
    let mut served = Served::new("index:ExtensionResource", "a.example.com|Z|A|").await;
    served.create(&program(record.clone()), &record).await;
    for (name, change) in [("b.example.com", "UpdateReplace"), ("A.example.com.", "Update")] {
        let plan = served.plan(&program(with(&record, "Name", json!(name)))).await;
        assert_eq!(plan, [format!("{change} properties.Name")]);
    }
}

#[test]
fn a_change_of_the_nested_name_replaces() {
    let program = |input| json!({ "catalogId": "1", "databaseInput": input });
    let outputs = with(&program(json!({ "name": "sales" })), "databaseName", json!("sales"));
    let stack = Deployment::stored("glue:Database", state(outputs, program(json!({ "name": "sales" }))));
    assert_eq!(stack.plan(&program(json!({ "name": "orders" }))), ["UpdateReplace databaseInput.name"]);
    assert_eq!(stack.plan(&program(json!({ "name": "Sales" }))), NOTHING);
    let moved = with(&program(json!({})), "databaseName", json!("sales"));
    assert!(stack.diff(&moved).replaces.is_empty());
    // `replaceOnChanges` would reuse the name.
    assert!(stack.diff(&program(json!({ "name": "sales", "description": "d" }))).delete_before_replace);
}

#[tokio::test]
async fn request_parameters_of_a_route_are_a_map() {
    let key = "route.request.querystring.token";
    let route = |parameters| json!({ "apiId": "a", "routeKey": "$connect", "requestParameters": parameters });
    let keyed = |required| json!([{ "mapKey": key, "required": required }]);
    for parameters in [keyed(true), json!({ key: { "required": true } }), json!({ key: { "Required": true } })] {
        let program = route(parameters);
        let (live, expected) = (json!({ "ApiId": "a", "RouteKey": "$connect" }), json!({ key: { "Required": true } }));
        let mut served = Served::new("apigatewayv2:Route", "a|r").await;
        assert_eq!(served.create(&program, &live).await["RequestParameters"], expected);
        for old in [json!({}), route(keyed(false))] {
            let patch = patched(resource("apigatewayv2:Route"), &old, &program, &live);
            assert_eq!(patch, json!([{ "op": "add", "path": "/RequestParameters", "value": expected }]));
        }
    }
}

#[tokio::test]
async fn an_import_keeps_one_property_of_each_exclusive_group() {
    let subnets = json!([{ "SubnetId": "subnet-1" }]);
    let addresses = json!([{ "SubnetId": "subnet-1", "AllocationId": "eipalloc-1" }]);
    let override_of = |template| json!({ "launchTemplateSpecification": template });
    let group = |template: Json| {
        let launch = json!({ "launchTemplateSpecification": template, "overrides": [override_of(template.clone())] });
        json!({ "minSize": "0", "maxSize": "1", "mixedInstancesPolicy": { "launchTemplate": launch } })
    };
    let both = json!({ "LaunchTemplateSpecification": { "LaunchTemplateId": "lt-1", "LaunchTemplateName": "web", "Version": "1" } });
    let launch = with(&both, "Overrides", json!([both]));

    for (token, live, imported, other) in [
        (
            "ec2:Subnet",
            json!({ "VpcId": "vpc-1", "CidrBlock": "10.0.0.0/24", "AvailabilityZone": "us-east-1a", "AvailabilityZoneId": "use1-az1" }),
            json!({ "vpcId": "vpc-1", "cidrBlock": "10.0.0.0/24", "availabilityZone": "us-east-1a" }),
            json!({ "vpcId": "vpc-1", "cidrBlock": "10.0.0.0/24", "availabilityZoneId": "use1-az1" }),
        ),
        (
            "elasticloadbalancingv2:LoadBalancer",
            json!({ "Type": "network", "Subnets": ["subnet-1"], "SubnetMappings": subnets }),
            json!({ "type": "network", "subnets": ["subnet-1"] }),
            json!({ "type": "network", "subnetMappings": [{ "subnetId": "subnet-1" }] }),
        ),
        (
            "elasticloadbalancingv2:LoadBalancer",
            json!({ "Type": "network", "Subnets": ["subnet-1"], "SubnetMappings": addresses }),
            json!({ "type": "network", "subnetMappings": [{ "subnetId": "subnet-1", "allocationId": "eipalloc-1" }] }),
            json!({ "type": "network", "subnets": ["subnet-1"] }),
        ),
        (
            "ec2:PlacementGroup",
            json!({ "Strategy": "spread", "PartitionCount": 2 }),
            json!({ "strategy": "spread" }),
            json!({ "strategy": "spread" }),
        ),
        (
            "ec2:Instance",
            json!({ "ImageId": "ami-1", "SubnetId": "subnet-1", "NetworkInterfaces": [{ "DeviceIndex": "0", "SubnetId": "subnet-1" }] }),
            json!({ "imageId": "ami-1", "subnetId": "subnet-1" }),
            json!({ "imageId": "ami-1", "networkInterfaces": [{ "deviceIndex": "0", "subnetId": "subnet-1" }] }),
        ),
        (
            "autoscaling:AutoScalingGroup",
            json!({ "MinSize": "0", "MaxSize": "1", "MixedInstancesPolicy": { "LaunchTemplate": launch } }),
            group(json!({ "launchTemplateId": "lt-1", "version": "1" })),
            group(json!({ "launchTemplateName": "web", "version": "1" })),
        ),
    ] {
        let mut served = Served::new(token, "id").await;
        served.read(&live).await;
        assert_eq!(served.inputs(), imported);
        for program in [&imported, &other] {
            assert_eq!(served.plan(program).await, NOTHING, "{program}");
        }
        assert_eq!(served.update(&other, &live).await, Json::Null, "{token}");
    }
}
