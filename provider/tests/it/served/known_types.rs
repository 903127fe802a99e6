//! Rules for particular types that also need the RPCs. The crate `lifecycle` tests the others.

use serde_json::{Value as Json, json};

use super::{Served, resource};
use crate::support::calls::patch;
use crate::support::deployment::{Deployment, NOTHING, with};
use crate::support::values::props;

#[tokio::test]
async fn later_runs_of_an_import_remember_its_first_program() {
    const SERVICE: &str = "ecs:Service";
    let (written, read) = ("web", "arn:aws:ecs:us-east-1:111111111111:task-definition/web:7");
    let (program, model) = (json!({ "taskDefinition": written }), json!({ "TaskDefinition": read }));
    let mut state = Deployment::imported(SERVICE, &model).await.state.clone();
    state.insert("__marked".to_owned(), true.into());

    // The first run sent no update, so only the engine has its inputs, until a refresh overwrites them.
    for (first, plan) in [(written, &[][..]), (read, &["Update taskDefinition"])] {
        let mut served = Served::with(SERVICE, "a|a", json!({})).await;
        served.load(SERVICE, &state, &props(json!({ "taskDefinition": first })));
        assert_eq!(served.plan(&program).await, plan);

        served.read(&model).await;
        assert_eq!(served.plan(&program).await, plan);
    }
}

#[tokio::test]
async fn a_part_of_the_identifier_replaces_an_extension_resource() {
    let record = json!({ "HostedZoneId": "Z", "Name": "a.example.com", "Type": "A" });
    let program = |properties| json!({ "type": "AWS::Route53::RecordSet", "properties": properties });
    let mut served = Served::new("index:ExtensionResource", "a.example.com|Z|A|").await;
    served.create(&program(record.clone()), &record).await;
    for (name, change) in [("b.example.com", "UpdateReplace"), ("A.example.com.", "Update")] {
        let plan = served.plan(&program(with(&record, &json!({ "Name": name })))).await;
        assert_eq!(plan, [format!("{change} properties.Name")]);
    }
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
            let patch = Json::from(patch(resource("apigatewayv2:Route"), &props(old), &props(program.clone()), &live));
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
    let launch = with(&both, &json!({ "Overrides": [both] }));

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
            "ecs:Service",
            json!({ "SchedulingStrategy": "DAEMON", "DesiredCount": 3 }),
            json!({ "schedulingStrategy": "DAEMON" }),
            json!({ "schedulingStrategy": "DAEMON" }),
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
        let mut served = Served::new(token, if token == "ecs:Service" { "id|cluster" } else { "id" }).await;
        served.read(&live).await;
        assert_eq!(served.inputs(), imported);
        for program in [&imported, &other] {
            assert_eq!(served.plan(program).await, NOTHING, "{program}");
        }
        assert_eq!(served.update(&other, &live).await, Json::Null, "{token}");
    }
}

#[tokio::test]
async fn imported_dns_name_matches_the_program_in_any_case_and_without_its_dot() {
    for (token, pointer, live) in [
        (
            "route53:RecordSet",
            "/aliasTarget/dnsName",
            json!({ "Name": "a.test", "Type": "A", "AliasTarget": { "DNSName": "web-1.elb.test.", "HostedZoneId": "Z" } }),
        ),
        (
            "route53resolver:ResolverRule",
            "/domainName",
            json!({ "RuleType": "SYSTEM", "DomainName": "web-1.elb.test." }),
        ),
        (
            "cloudfront:DistributionTenant",
            "/domains/0",
            json!({ "DistributionId": "d", "Name": "shop", "Domains": ["web-1.elb.test"] }),
        ),
    ] {
        let id = if token == "route53:RecordSet" { "a.test|Z|A|" } else { "id-1" };
        let mut served = Served::with(token, id, json!({})).await;
        served.read(&live).await;

        let mut program = served.inputs();
        *program.pointer_mut(pointer).unwrap() = "Web-1.elb.test".into();
        assert_eq!(served.plan(&program).await, NOTHING, "{token}");
        *program.pointer_mut(pointer).unwrap() = "Web-2.elb.test".into();
        assert_ne!(served.plan(&program).await, NOTHING, "{token}");
    }

    // This domain is not a DNS name.
    let (program, live) = (json!({ "domainName": "shop" }), json!({ "DomainName": "shop" }));
    let stack = Deployment::created("customerprofiles:Domain", &program, &live).await;
    assert_eq!(stack.diff(&json!({ "domainName": "Shop" })).replaces, ["domainName"]);
}

#[tokio::test]
async fn the_inputs_of_an_import_can_be_edited() {
    let attribute = |key: &str, value: &str| json!({"Key": key, "Value": value});
    let timeout = |seconds| attribute("idle_timeout.timeout_seconds", seconds);
    let option = "override_main_response_version";
    let feature = |name: &str, status: &str| json!({"Name": name, "Status": status});
    let [eks, runtime] = ["EKS_RUNTIME_MONITORING", "RUNTIME_MONITORING"].map(|name| feature(name, "DISABLED"));
    for (token, live, pointer, value, patch) in [
        (
            "elasticloadbalancingv2:LoadBalancer",
            json!({"Name": "a", "LoadBalancerAttributes": [attribute("access_logs.s3.prefix", ""), timeout("60")]}),
            "/loadBalancerAttributes/0/value",
            json!("90"),
            json!({"op": "replace", "path": "/LoadBalancerAttributes", "value": [timeout("90")]}),
        ),
        (
            "opensearchservice:Domain",
            json!({"DomainName": "a", "EBSOptions": {"VolumeSize": 10}, "AdvancedOptions": {"own": "1", "other": "false", option: "false"}}),
            "/ebsOptions/volumeSize",
            json!(20),
            json!({"op": "remove", "path": format!("/AdvancedOptions/{option}")}),
        ),
        (
            "guardduty:Detector",
            json!({"Enable": true, "Features": [eks, feature("S3_DATA_EVENTS", "DISABLED"), runtime]}),
            "/features/0/status",
            json!("ENABLED"),
            json!({"op": "replace", "path": "/Features", "value": [feature("S3_DATA_EVENTS", "ENABLED"), runtime]}),
        ),
    ] {
        let mut served = Served::with(token, "a", json!({})).await;
        served.read(&live).await;
        let mut program = served.inputs();
        assert_eq!(served.plan(&program).await, NOTHING, "{token}");
        served.read(&live).await;
        assert_eq!(served.inputs(), program);

        *program.pointer_mut(pointer).unwrap() = value;
        assert_eq!(served.plan(&program).await.len(), 1, "{token}");
        assert_eq!(served.update(&program, &live).await.as_array().unwrap().last(), Some(&patch));
    }
}
