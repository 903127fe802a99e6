//! Owners that only a resource's service names. The responses have the format of botocore's service models.

use serde_json::{Value as Json, json};
use tests::harness::binaries::built;
use tests::harness::cloud::ACCOUNT;
use tests::harness::endpoint::{Endpoint, Reply};

use super::column;
use crate::convert::{CONVERTER, Templates, assert_contains};

const OTHER_ACCOUNT: &str = "999999999999";

impl Templates {
    /// Lets a script stand for a service. `variable` ends the name of its endpoint's variable.
    pub(super) fn script(
        &mut self,
        variable: &str,
        respond: impl FnMut(&str, &str) -> Reply + Send + 'static,
    ) -> Endpoint {
        let endpoint = Endpoint::scripted(respond).unwrap();
        self.sandbox.set_env(&format!("AWS_ENDPOINT_URL_{variable}"), endpoint.url());
        endpoint
    }

    /// Each list is an operation and the content of its response. There is no default network.
    fn script_ec2(&mut self, lists: Vec<(&'static str, String)>) -> Endpoint {
        self.script("EC2", move |_, body| {
            let list = lists.iter().find(|(action, _)| body.starts_with(&format!("Action={action}&")));
            match list {
                Some((_, content)) if !body.contains("Filter") => xml(content),
                _ => xml("<vpcSet/>"),
            }
        })
    }
}

fn xml(content: &str) -> Reply {
    Reply::Says(200, "text/xml", format!("<Response>{content}</Response>"))
}

fn json_reply(body: &Json) -> Reply {
    Reply::Says(200, "application/x-amz-json-1.1", body.to_string())
}

/// Each item is an id and the other elements.
fn set(name: &str, id: &str, items: &[(&str, &str)]) -> String {
    let items: Vec<_> = items.iter().map(|(value, rest)| format!("<item><{id}>{value}</{id}>{rest}</item>")).collect();
    format!("<{name}>{}</{name}>", items.concat())
}

fn sorted(mut items: Vec<&str>) -> Vec<&str> {
    items.sort_unstable();
    items
}

#[test]
fn shared_network_is_omitted_but_not_what_the_user_runs_in_it() {
    let mut account = Templates::new(&[]);
    let [shared, own] =
        ["10.0.0.0/16", "10.1.0.0/16"].map(|it| account.create("AWS::EC2::VPC", &json!({"CidrBlock": it})));
    let subnet = account.create("AWS::EC2::Subnet", &json!({"VpcId": shared, "CidrBlock": "10.0.1.0/24"}));
    // EC2 does not list the table here, so only its VPC shows its owner.
    let table = account.create("AWS::EC2::RouteTable", &json!({"VpcId": shared}));
    let association = json!({"SubnetId": subnet, "RouteTableId": table});
    account.create("AWS::EC2::SubnetRouteTableAssociation", &association);
    let group = account.create("AWS::EC2::SecurityGroup", &json!({"GroupDescription": "web", "VpcId": shared}));
    let instance = account.create("AWS::EC2::Instance", &json!({"ImageId": "ami-1", "SubnetId": subnet}));
    let [interface, foreign] = ["mine", "resolver"]
        .map(|it| account.create("AWS::EC2::NetworkInterface", &json!({"SubnetId": subnet, "Description": it})));
    let [mine, theirs] = [ACCOUNT, OTHER_ACCOUNT].map(|it| format!("<ownerId>{it}</ownerId>"));
    let managed = format!("{mine}<requesterManaged>true</requesterManaged>");
    let interfaces = [(&*interface, &*mine), (&*foreign, &*managed)];
    account.script_ec2(vec![
        ("DescribeVpcs", set("vpcSet", "vpcId", &[(&shared, &theirs), (&own, &mine)])),
        ("DescribeSubnets", set("subnetSet", "subnetId", &[(&subnet, &theirs)])),
        ("DescribeNetworkInterfaces", set("networkInterfaceSet", "networkInterfaceId", &interfaces)),
    ]);

    let types = "ec2:Vpc,ec2:Subnet,ec2:RouteTable,ec2:SubnetRouteTableAssociation,ec2:SecurityGroup,ec2:Instance,ec2:NetworkInterface";
    let result = account.discover(&["--type", types]);
    assert_eq!(result["complete"], true, "{}", result["problems"]);
    assert_eq!(column(&result, "resources", "id"), [&instance, &interface, &group, &own]);
    assert_eq!(column(&result, "leftOut", "owner"), ["aws", "account", "account", "account", "account"]);
    assert_contains(column(&result, "leftOut", "detail")[4], &[OTHER_ACCOUNT]);
    assert_eq!(account.discover(&["--type", types, "--include", "account,aws"])["leftOut"], json!([]));
    let alone = account.discover(&["--type", "ec2:SubnetRouteTableAssociation"]);
    assert_eq!(column(&alone, "leftOut", "owner"), ["account"]);
}

#[test]
fn zone_and_health_check_of_another_service_are_omitted_with_their_parts() {
    const LINK: &str =
        "<LinkedService><ServicePrincipal>servicediscovery.amazonaws.com</ServicePrincipal></LinkedService>";
    let mut account = Templates::new(&[]);
    let [own, linked] = ["example.com", "shop.local"].map(|name| {
        let zone = account.create("AWS::Route53::HostedZone", &json!({"Name": name}));
        let record = json!({"HostedZoneId": zone, "Name": format!("a.{name}"), "Type": "A", "TTL": "60", "ResourceRecords": ["192.0.2.1"]});
        account.create("AWS::Route53::RecordSet", &record);
        zone
    });
    let check = account.create("AWS::Route53::HealthCheck", &json!({"HealthCheckConfig": {"Type": "TCP", "Port": 80}}));
    let zone = |id: &str, rest: &str| {
        format!("<HostedZones><HostedZone><Id>/hostedzone/{id}</Id>{rest}</HostedZone></HostedZones>")
    };
    let first = zone(&own, "") + "<NextMarker>next</NextMarker>";
    let second = zone(&linked, LINK);
    let endpoint = account.script("ROUTE_53", move |head, _| match () {
        () if !head.contains("/us-east-1/route53/") => Reply::Says(403, "text/xml", String::new()),
        () if head.contains("/healthcheck") => {
            xml(&format!("<HealthChecks><HealthCheck><Id>{check}</Id>{LINK}</HealthCheck></HealthChecks>"))
        }
        () if head.contains("marker=next") => xml(&second),
        () => xml(&first),
    });
    let result = account.discover(&["--type", "route53:HostedZone,route53:RecordSet,route53:HealthCheck"]);
    assert_eq!(column(&result, "leftOut", "detail"), ["managed by servicediscovery.amazonaws.com"; 3]);
    let kept = column(&result, "resources", "id");
    assert!(kept.len() == 2 && kept.iter().all(|it| it.contains(&own)), "{kept:?}");
    assert_eq!((&result["complete"], endpoint.requests()), (&json!(true), 3));
}

#[test]
fn secrets_and_rules_name_their_manager() {
    let mut account = Templates::new(&[]);
    let [own, managed, replica] =
        ["own", "managed", "replica"].map(|it| account.create("AWS::SecretsManager::Secret", &json!({"Name": it})));
    let secrets = json!({"SecretList": [
        {"ARN": own, "PrimaryRegion": super::REGION},
        {"ARN": managed, "OwningService": "appflow"},
        {"ARN": replica, "PrimaryRegion": "us-east-1"},
    ]});
    account.script("SECRETS_MANAGER", move |_, _| json_reply(&secrets));
    account.create("AWS::Events::EventBus", &json!({"Name": "jobs"}));
    let [on_default, on_custom] = ["default", "jobs"].map(|bus| {
        let rule = json!({"Name": format!("on-{bus}"), "EventBusName": bus, "EventPattern": {"source": ["shop"]}});
        json!({"Rules": [{"Arn": account.create("AWS::Events::Rule", &rule), "ManagedBy": format!("{bus}.amazonaws.com")}]})
    });
    account
        .script("EVENTBRIDGE", move |_, body| json_reply(if body.contains("jobs") { &on_custom } else { &on_default }));
    let result = account.discover(&["--type", "secretsmanager:Secret,events:Rule"]);
    assert_eq!(column(&result, "resources", "id"), [own]);
    assert_eq!(
        sorted(column(&result, "leftOut", "detail")),
        ["another region", "managed by appflow", "managed by default.amazonaws.com", "managed by jobs.amazonaws.com"]
    );
}

#[test]
fn denied_call_leaves_the_tables_in_force_and_is_named() {
    let mut account = Templates::new(&[]);
    let zone = account.create("AWS::Route53::HostedZone", &json!({"Name": "example.com"}));
    let [key, _] = ["orders", "Default key that protects my queues"]
        .map(|it| account.create("AWS::KMS::Key", &json!({"Description": it})));
    let filters = ["--type", "kms:Key,route53:HostedZone,secretsmanager:Secret"];
    assert_eq!(account.discover(&filters)["complete"], true);

    let denial = Reply::Says(400, "application/x-amz-json-1.1", json!({"__type": "AccessDeniedException"}).to_string());
    // No secret exists, so its call is not needed.
    for service in ["KMS", "SECRETS_MANAGER"] {
        let denial = denial.clone();
        account.script(service, move |_, _| denial.clone());
    }
    let denial = "<ErrorResponse><Error><Code>AccessDenied</Code></Error></ErrorResponse>";
    account.script("ROUTE_53", move |_, _| Reply::Says(403, "text/xml", denial.to_owned()));
    let result = account.discover(&filters);
    assert_eq!(column(&result, "resources", "id"), [key, zone]);
    assert_eq!(column(&result, "leftOut", "owner"), ["aws"]);
    assert_eq!(column(&result, "problems", "cause"), ["denied"; 2]);
    let output = account.command(&[&["discover"], &filters[..]].concat());
    assert_contains(&output.out, &["The result is partial", "grant kms:ListAliases", "grant route53:ListHostedZones"]);
}

#[test]
fn no_call_leaves_an_emulator_that_stands_only_for_cloud_control() {
    let account = Templates::new(&[]);
    account.create("AWS::EC2::VPC", &json!({"CidrBlock": "10.0.0.0/16"}));
    account.create("AWS::Route53::HostedZone", &json!({"Name": "example.com"}));
    account.create("AWS::Events::EventBus", &json!({"Name": "jobs"}));
    // A request for AWS would end here.
    let proxy = Endpoint::start(Reply::Says(403, "text/plain", String::new())).unwrap();
    let mut command = account.sandbox.process(&built(CONVERTER).unwrap()).unwrap();
    command
        .args(["discover", "--json", "--type", "ec2:Vpc,route53:HostedZone,events:Rule"])
        .env_remove("AWS_ENDPOINT_URL");
    command.envs(["AWS_ENDPOINT_URL_CLOUDCONTROL", "AWS_ENDPOINT_URL_STS"].map(|name| (name, account.cloud.url())));
    command.envs(["HTTPS_PROXY", "https_proxy"].map(|name| (name, proxy.url())));
    command.envs(["NO_PROXY", "no_proxy"].map(|name| (name, "127.0.0.1")));
    let result: Json = serde_json::from_slice(&command.output().unwrap().stdout).unwrap();
    let messages = column(&result, "problems", "message");
    assert_eq!((proxy.requests(), column(&result, "resources", "id").len(), messages.len()), (0, 2, 6), "{messages:?}");
    assert!(messages.iter().all(|it| it.contains("Cloud Control has a custom endpoint")), "{messages:?}");
}
