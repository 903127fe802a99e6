//! Replacement order, derived properties, and plans and patches of long lists.

use serde_json::{Value as Json, json};

use crate::known_types::values::{props, state, urn};
use crate::known_types::{json_of, patched, planned, refreshed, resource};
use crate::support::calls::diff;
use crate::support::deployment::{Deployment, NOTHING};
use crate::support::stored::DiffRequest;

fn deletes_first(token: &str, old: &Json, change: Json) -> bool {
    let mut new = old.clone();
    json_patch::merge(&mut new, &change);
    let diff = planned(resource(token), old, &new, &json!({}));
    assert!(!diff.detailed.is_empty(), "{token} {change}");
    diff.delete_before_replace
}

#[test]
fn a_replacement_that_keeps_a_fixed_name_deletes_first() {
    for (token, name, other) in [
        ("ec2:SecurityGroup", "groupName", "groupDescription"),
        ("iam:ManagedPolicy", "managedPolicyName", "description"),
        // Only `replaceOnChanges` makes this one a replacement.
        ("sns:Topic", "topicName", "displayName"),
    ] {
        let named = |text: &str| json!({ name: text, other: "one" });
        assert!(deletes_first(token, &named("web"), json!({ other: "two" })), "{token}");
        assert!(!deletes_first(token, &named("web"), json!({ name: "api" })), "{token}");
        assert!(!deletes_first(token, &named("thing-dd5306f"), json!({ other: "two" })), "{token}");
    }
}

#[test]
fn a_replacement_that_keeps_an_exclusive_value_deletes_first() {
    let balancer = |mapping: Json| json!({ "name": "a", "subnetMappings": [mapping] });
    let (rename, elb) = (json!({ "name": "b" }), "elasticloadbalancingv2:LoadBalancer");
    for (token, old, change, expected) in [
        ("ec2:Subnet", json!({ "cidrBlock": "10.0.1.0/24" }), json!({ "availabilityZone": "b" }), true),
        ("ec2:NatGateway", json!({ "allocationId": "e" }), json!({ "subnetId": "b" }), true),
        ("ec2:VolumeAttachment", json!({ "volumeId": "v", "instanceId": "a" }), json!({ "instanceId": "b" }), true),
        ("ec2:Instance", json!({ "privateIpAddress": "10.0.0.5" }), json!({ "imageId": "b" }), true),
        ("ec2:Instance", json!({ "privateIpAddress": "10.0.0.5" }), json!({ "privateIpAddress": "10.0.0.6" }), false),
        ("ec2:Instance", json!({ "imageId": "a" }), json!({ "imageId": "b" }), false),
        ("ecs:TaskDefinition", json!({ "family": "f" }), json!({ "cpu": "512" }), false),
        ("vpclattice:Rule", json!({ "name": "a", "priority": 1 }), rename.clone(), true),
        ("route53resolver:ResolverRuleAssociation", json!({ "name": "a" }), rename.clone(), true),
        ("iam:RolePolicy", json!({ "policyName": "a", "roleName": "r" }), json!({ "policyName": "b" }), true),
        ("iam:UserPolicy", json!({ "policyName": "a", "userName": "u" }), json!({ "policyName": "b" }), true),
        ("iam:GroupPolicy", json!({ "policyName": "a", "groupName": "g" }), json!({ "policyName": "b" }), true),
        ("oam:Sink", json!({ "name": "a" }), rename.clone(), true),
        (elb, balancer(json!({ "subnetId": "s", "allocationId": "e" })), rename.clone(), true),
        (elb, balancer(json!({ "subnetId": "s" })), rename, false),
    ] {
        assert_eq!(deletes_first(token, &old, change), expected, "{token} {old}");
    }
}

#[test]
fn trigger_or_route_stays_until_its_replacement_exists_unless_both_would_collide() {
    let mapping = "lambda:EventSourceMapping";
    let source = |arn: &str| json!({ "functionName": "f", "eventSourceArn": arn });
    let kafka =
        |server: &str| json!({ "selfManagedEventSource": { "endpoints": { "kafkaBootstrapServers": [server] } } });
    let in_group = |mut inputs: Json| {
        inputs["selfManagedKafkaEventSourceConfig"] = json!({ "consumerGroupId": "g" });
        inputs
    };
    let (key, route) = (json!({ "keyId": "k", "usagePlanId": "p" }), json!({ "apiId": "a", "routeKey": "GET /" }));
    for (token, old, change, expected) in [
        (mapping, source("arn:a"), source("arn:b"), false),
        (mapping, source("arn:a"), json!({ "startingPosition": "LATEST" }), true),
        (mapping, kafka("a:9092"), kafka("b:9092"), false),
        (mapping, kafka("a:9092"), json!({ "startingPosition": "LATEST" }), true),
        (mapping, in_group(kafka("a:9092")), kafka("b:9092"), true),
        ("lambda:Permission", json!({ "functionName": "f", "sourceArn": "a" }), json!({ "sourceArn": "b" }), false),
        ("apigateway:UsagePlanKey", key.clone(), json!({ "keyId": "l" }), false),
        ("apigateway:UsagePlanKey", key, json!({ "usagePlanId": "q" }), true),
        ("apigateway:Resource", json!({ "pathPart": "{id}" }), json!({ "pathPart": "{orderId}" }), true),
        ("apigatewayv2:Route", route.clone(), json!({ "apiId": "b" }), false),
        ("apigatewayv2:Route", route, json!({ "operationName": "get" }), true),
        ("apigatewayv2:VpcLink", json!({ "name": "n", "subnetIds": ["a"] }), json!({ "subnetIds": ["b"] }), false),
    ] {
        assert_eq!(deletes_first(token, &old, change.clone()), expected, "{token} {old} {change}");
    }
}

#[test]
fn an_edit_that_the_go_provider_suppressed_does_not_replace_the_resource_later() {
    let key = |id: &str| json!({ "kmsKeyId": id });
    for (last_run, replaces) in [("b", false), ("a", true)] {
        let request = DiffRequest {
            id: "fs-1".to_owned(),
            urn: urn("thing"),
            olds: state(key("a"), key("a")),
            news: props(key("b")),
            old_inputs: Some(props(key(last_run))),
            ignore_changes: Vec::new(),
        };
        assert_eq!(diff(resource("efs:FileSystem"), &request).replaces.len(), usize::from(replaces));
    }
}

fn after_patch(token: &str, old: &Json, new: &Json, live: &Json) -> Json {
    let patch: json_patch::Patch = serde_json::from_value(patched(resource(token), old, new, live)).unwrap();
    let mut model = live.clone();
    json_patch::patch(&mut model, &patch).unwrap();
    model
}

#[tokio::test]
async fn only_the_encoding_that_the_program_gives_is_sent() {
    let rule = |name: &str, search: Json| json!({ "name": name, "statement": { "byteMatchStatement": search } });
    let held = |name: &str, search: Json| json!({ "Name": name, "Statement": { "ByteMatchStatement": search } });
    let live = json!({ "Rules": [held("a", json!({ "SearchString": "/admin", "SearchStringBase64": "L2FkbWlu" }))] });
    for (sdk, cfn, text) in
        [("searchString", "SearchString", "/admin"), ("searchStringBase64", "SearchStringBase64", "L2FkbWlu")]
    {
        let (own, sent) = (rule("a", json!({ sdk: text })), held("a", json!({ cfn: text })));
        for (new, expected) in [
            (json!({ "rules": [rule("a", json!({ sdk: "eA==" }))] }), json!([held("a", json!({ cfn: "eA==" }))])),
            (
                json!({ "rules": [own, rule("b", json!({ sdk: text }))] }),
                json!([sent, held("b", json!({ cfn: text }))]),
            ),
            (json!({ "rules": [own], "tokenDomains": ["d"] }), json!([sent])),
        ] {
            assert_eq!(
                after_patch("wafv2:WebAcl", &json!({ "rules": [own] }), &new, &live)["Rules"],
                expected,
                "{new}"
            );
        }
    }
    let imported = Deployment::imported("wafv2:WebAcl", &live).await.inputs();
    assert_eq!(json_of(imported), json!({ "rules": [rule("a", json!({ "searchString": "/admin" }))] }));
}

#[test]
fn a_property_derived_from_a_changed_one_is_not_sent() {
    let action = |arn: &str| json!({ "defaultActions": [{ "type": "forward", "targetGroupArn": arn }] });
    let forward = json!({ "TargetGroups": [{ "TargetGroupArn": "old", "Weight": 1 }] });
    let live = json!({ "DefaultActions": [{ "Type": "forward", "Order": 1, "TargetGroupArn": "old", "ForwardConfig": forward }] });
    assert_eq!(
        after_patch("elasticloadbalancingv2:Listener", &action("old"), &action("new"), &live),
        json!({ "DefaultActions": [{ "Type": "forward", "Order": 1, "TargetGroupArn": "new" }] })
    );
    let template = |id: &str| json!({ "launchTemplate": { "launchTemplateId": id, "version": "1" } });
    let live = json!({ "LaunchTemplate": { "LaunchTemplateId": "a", "LaunchTemplateName": "old", "Version": "1" } });
    assert_eq!(
        after_patch("autoscaling:AutoScalingGroup", &template("a"), &template("b"), &live),
        json!({ "LaunchTemplate": { "LaunchTemplateId": "b", "Version": "1" } })
    );
}

fn range(number: usize) -> String {
    format!("10.{}.{}.0/24", number / 256, number % 256)
}

#[tokio::test]
async fn addresses_and_prefix_list_entries_are_sets() {
    for (token, list, live_list, keys) in [
        ("wafv2:IpSet", "addresses", "Addresses", None),
        ("ec2:PrefixList", "entries", "Entries", Some(["cidr", "Cidr"])),
    ] {
        let entry = |side: usize| move |n| keys.map_or(json!(range(n)), |keys| json!({ keys[side]: range(n) }));
        let program = |first| json!({ list: (first..=1000).map(entry(0)).collect::<Json>() });
        let mut stack = Deployment::stored(token, state(program(1), program(1)));
        stack.refresh_to(&json!({ live_list: (1..=1000).rev().map(entry(1)).collect::<Json>() })).await;
        assert_eq!(stack.plan(&program(1)), NOTHING);
        assert_eq!(stack.plan(&program(0)), [format!("Add {list}[0]")]);
    }
}

#[test]
fn one_new_policy_statement_or_action_is_one_change() {
    let policy = |first: usize, action: Json| {
        let statement = |n| json!({ "Effect": "Allow", "Action": action, "Resource": format!("r{n}") });
        json!({ "policyDocument": { "Statement": (first..=50).map(statement).collect::<Json>() } })
    };
    let plan = |old: Json, new: Json| Deployment::stored("iam:ManagedPolicy", state(old.clone(), old)).plan(&new);
    assert_eq!(plan(policy(1, json!("a")), policy(0, json!(["a"]))), ["Add policyDocument.Statement[0]"]);
    assert_eq!(plan(policy(0, json!("a")), policy(1, json!("a"))), ["Delete policyDocument.Statement[0]"]);
    let (old, new) = (policy(50, json!(["b", "c"])), policy(50, json!(["a", "b", "c"])));
    assert_eq!(plan(old, new), ["Add policyDocument.Statement[0].Action[0]"]);
}

#[test]
fn long_lists_are_matched_like_short_ones() {
    let rule =
        |n| json!({ "ipProtocol": "tcp", "fromPort": n % 40, "sourceSecurityGroupId": format!("sg-{}", n / 40) });
    let held = |n| {
        let group = format!("sg-{}", n / 40);
        json!({ "IpProtocol": "tcp", "FromPort": n % 40, "SourceSecurityGroupId": group, "SourceSecurityGroupOwnerId": "1" })
    };
    let program = |count: usize| json!({ "securityGroupIngress": (0..count).map(rule).collect::<Json>() });
    for count in [100, 400, 2000] {
        let live = json!({ "SecurityGroupIngress": (0..count).rev().map(held).collect::<Json>() });
        assert!(refreshed(resource("ec2:SecurityGroup"), &program(count), &live) == program(count), "{count}");
        let model = after_patch("ec2:SecurityGroup", &program(count), &program(count + 1), &live);
        assert_eq!(model.to_string().matches("OwnerId").count(), count);
    }
}

#[test]
fn check_warns_about_a_desired_state_above_the_limit() {
    let warnings = |body: String| {
        let program = json!({ "dashboardName": "$unknown", "dashboardBody": { "$secret": body } });
        Deployment::undeployed("cloudwatch:Dashboard").check(&program).warnings
    };
    assert_eq!(warnings("é".repeat(260_000)), NOTHING);
    for body in ["x".repeat(270_000), "\"".repeat(135_000)] {
        let found = warnings(body);
        assert!(found[0].contains("262144") && found[0].contains("shorten dashboardBody"), "{found:?}");
    }
}
