mod recordings;
mod rows;

use serde_json::json;

use super::*;

const ARN: &str = "arn:aws:events:eu-west-1:111122223333";

fn resource(name: &str) -> Resource {
    generated::resource_by_cfn(&format!("AWS::{name}")).unwrap_or_else(|| panic!("no type {name}"))
}

fn account() -> Account {
    Account { partition: "aws".into(), region: "eu-west-1".into(), id: "111122223333".into() }
}

#[track_caller]
fn check_parts(name: &str, set: &[&str], expected: &[Part]) {
    assert_eq!(parts(resource(name), &|property| set.contains(&property)).as_deref(), Some(expected));
}

#[track_caller]
fn check_identifiers(name: &str, physical_id: &str, properties: &Json, expected: &[&str]) {
    assert_eq!(identifiers(resource(name), physical_id, &|path| scalar(properties, path), &account()), expected);
}

#[test]
fn ref_is_the_identifier_by_default() {
    check_parts("S3::Bucket", &[], &[Part::Identifier]);
    check_parts("WAFv2::WebACL", &[], &[Part::Identifier]);
    check_parts("ApplicationAutoScaling::ScalableTarget", &[], &[Part::Identifier]);
}

#[test]
fn ref_is_built_from_properties() {
    check_parts("ApiGateway::Stage", &[], &[Part::Property("StageName")]);
    check_parts("Cognito::UserPoolResourceServer", &[], &[Part::Property("Identifier")]);
    check_parts("Batch::JobDefinition", &[], &[Part::Property("JobDefinitionArn")]);
    check_parts(
        "EC2::TransitGatewayRouteTablePropagation",
        &[],
        &[Part::Property("TransitGatewayAttachmentId"), Part::Text("_"), Part::Property("TransitGatewayRouteTableId")],
    );
}

#[test]
fn ref_depends_on_the_properties_that_are_set() {
    check_parts("EC2::SecurityGroup", &["VpcId"], &[Part::Identifier]);
    check_parts("EC2::SecurityGroup", &[], &[Part::Property("GroupName")]);
    check_parts("ApiGateway::BasePathMapping", &[], &[Part::Property("DomainName"), Part::Text("|(none)")]);
    check_parts("Events::Rule", &[], &[Part::Property("Name")]);
    check_parts(
        "Events::Rule",
        &["EventBusName"],
        &[Part::Property("EventBusName"), Part::Text("|"), Part::Property("Name")],
    );
}

#[test]
fn generated_ref_is_unknown() {
    assert_eq!(parts(resource("CodePipeline::CustomActionType"), &|_| true), None);
}

#[test]
fn physical_id_takes_its_position_in_the_identifier() {
    let api = json!({"RestApiId": "api"});
    check_identifiers("ApiGateway::Stage", "prod", &api, &["api|prod"]);
    check_identifiers("ApiGateway::Deployment", "d1", &api, &["d1|api"]);
    check_identifiers("Lambda::Permission", "app-Allow-1A2B", &json!({"FunctionName": "f"}), &["f|app-Allow-1A2B"]);
    check_identifiers("Glue::Table", "t", &json!({"CatalogId": 1, "DatabaseName": "d"}), &["1|d|t"]);
    check_identifiers("S3::Bucket", "actual", &json!({"BucketName": "declared"}), &["actual"]);
}

#[test]
fn missing_part_gives_no_candidate() {
    check_identifiers("ApiGateway::Stage", "prod", &json!({}), &[]);
    check_identifiers("EC2::EIP", "192.0.2.1", &json!({}), &[]);
    check_identifiers("Batch::JobDefinition", "not an ARN", &json!({}), &[]);
    check_identifiers("S3::Bucket", "", &json!({}), &[]);
}

#[test]
fn identifier_is_cut_from_the_physical_id() {
    let none = json!({});
    check_identifiers("Batch::JobDefinition", "arn:aws:batch:r:1:job-definition/render:7", &none, &["render"]);
    check_identifiers("AppSync::ApiKey", "arn:aws:appsync:r:1:apis/api/apikeys/key", &none, &["api|key"]);
    check_identifiers(
        "EC2::TransitGatewayRouteTablePropagation",
        "tgw-attach-1_tgw-rtb-2",
        &none,
        &["tgw-rtb-2|tgw-attach-1"],
    );
    check_identifiers(
        "AutoScalingPlans::ScalingPlan",
        "arn:aws:autoscaling:r:1:scalingPlan:scalingPlanName/web:scalingPlanVersion/1",
        &none,
        &["1|web"],
    );
    check_identifiers(
        "ApplicationAutoScaling::ScalingPolicy",
        "arn:policy",
        &json!({"ScalingTargetId": "table/t|dynamodb:table:ReadCapacityUnits|dynamodb"}),
        &["arn:policy|dynamodb:table:ReadCapacityUnits"],
    );
}

#[test]
fn generated_physical_id_is_replaced_by_properties() {
    let old = "app-Thing-1A2B3C";
    let route = json!({"RouteTableId": "rtb-1", "DestinationIpv6CidrBlock": "::/0"});
    check_identifiers("EC2::Route", old, &route, &["rtb-1|::/0"]);
    check_identifiers("EC2::Route", "rtb-1|::/0", &route, &["rtb-1|::/0"]);
    check_identifiers("EC2::VPCGatewayAttachment", old, &json!({"VpcId": "v", "VpnGatewayId": "g"}), &["VGW|v"]);
    check_identifiers("Events::EventBusPolicy", old, &json!({"StatementId": "s"}), &["default|s"]);
    check_identifiers("Events::EventBusPolicy", old, &json!({"StatementId": "s", "EventBusName": "b"}), &["b|s"]);
    check_identifiers("S3::BucketPolicy", old, &json!({"Bucket": "b"}), &["b", old]);
    let method = json!({"RestApiId": "a", "ResourceId": "r", "HttpMethod": "GET"});
    check_identifiers("ApiGateway::Method", old, &method, &["a|r|GET"]);
}

#[test]
fn native_equivalents_are_identified_by_properties() {
    let old = "app-Policy-1A2B3C";
    check_identifiers("IAM::RolePolicy", old, &json!({"PolicyName": "p", "RoleName": "r"}), &["p|r"]);
    check_identifiers("IAM::UserPolicy", old, &json!({"PolicyName": "p", "UserName": "u"}), &["p|u"]);
    check_identifiers("IAM::GroupPolicy", old, &json!({"PolicyName": "p", "GroupName": "g"}), &["p|g"]);
    check_identifiers("SQS::QueueInlinePolicy", old, &json!({"Queue": "https://q"}), &["https://q", old]);
    let mut record = json!({"Name": "WWW.example.com.", "HostedZoneId": "Z", "Type": "A"});
    check_identifiers("Route53::RecordSet", old, &record, &["www.example.com|Z|A|", "WWW.example.com.|Z|A|"]);
    record["SetIdentifier"] = json!("b");
    check_identifiers("Route53::RecordSet", old, &record, &["www.example.com|Z|A|b", "WWW.example.com.|Z|A|b"]);
}

#[test]
fn rule_arn_names_its_bus() {
    for (physical_id, bus, path) in [
        ("nightly", None, "nightly"),
        ("nightly", Some("default"), "nightly"),
        ("default|nightly", None, "nightly"),
        ("jobs|nightly", None, "jobs/nightly"),
        ("nightly", Some("jobs"), "jobs/nightly"),
        ("aws.partner/example.com/1|nightly", None, "aws.partner/example.com/1/nightly"),
        (&format!("{ARN}:event-bus/jobs|nightly"), None, "jobs/nightly"),
        (&format!("{ARN}:rule/nightly"), None, "nightly"),
    ] {
        check_identifiers("Events::Rule", physical_id, &json!({"EventBusName": bus}), &[&format!("{ARN}:rule/{path}")]);
    }
}

#[test]
fn unique_physical_id_selects_a_listed_resource() {
    let (address, group) = (resource("EC2::EIP"), resource("EC2::SecurityGroup"));
    assert!(matches(address, "192.0.2.1", "192.0.2.1|eipalloc-1", &json!({})));
    assert!(!matches(address, "192.0.2.1", "192.0.2.11|eipalloc-1", &json!({})));
    assert!(matches(group, "web", "sg-1", &json!({"GroupName": "web", "VpcId": "vpc-1"})));
    assert!(!matches(group, "web", "sg-1", &json!({"GroupName": "db", "GroupDescription": "web"})));
    assert!(!matches(group, "web", "sg-1", &json!({})));
}

#[test]
fn shared_name_selects_nothing() {
    assert!(!matches(resource("ApiGateway::Stage"), "prod", "api|prod", &json!({"StageName": "prod"})));
    assert!(!matches(resource("Route53::RecordSet"), "a.test", "a.test|Z|A|", &json!({"Name": "a.test"})));
    let (rule, arn) = (resource("Events::Rule"), format!("{ARN}:rule/jobs/nightly"));
    assert!(!matches(rule, "nightly", &arn, &json!({"Name": "nightly"})));
    assert!(matches(rule, "jobs|nightly", &arn, &json!({})));
}
