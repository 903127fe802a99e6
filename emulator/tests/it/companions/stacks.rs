//! CloudFormation stacks: the admin endpoint that sets them, and the operations that read them.

use super::{Client, Response, element, elements, start, start_in};
use emulator::{Options, Switches};
use serde_json::{Value, json};

const SCOPE: &str = "account=123456789012&region=eu-west-1";

fn put(client: &Client, stacks: &Value) -> Response {
    client.send("PUT", &format!("/_emu/stacks?{SCOPE}"), "", &stacks.to_string())
}

fn call(client: &Client, form: &str) -> String {
    client.query("cloudformation", client.account, &format!("Version=2010-05-15&Action={form}")).text
}

fn containing(child: &str) -> Value {
    json!({"template": "", "resources": {"Child": {"type": "AWS::CloudFormation::Stack", "physicalId": child}}})
}

#[test]
fn stack_is_described_by_name_or_id_with_no_echo_masked() {
    let client = start(Options::default());
    let stack = json!({
        "template": "", "status": "UPDATE_IN_PROGRESS", "terminationProtection": true,
        "parameters": {
            "Image": {"value": "/images/latest", "resolvedValue": "ami-1"},
            "Password": {"value": "/hidden", "resolvedValue": "hidden", "noEcho": true}
        },
        "outputs": {"Url": {"value": "a&b", "exportName": "shop-url"}},
        "tags": {"team": "sales"}, "capabilities": ["CAPABILITY_IAM"], "notificationArns": ["arn:topic"]
    });
    let placed = put(&client, &json!({"shop": stack, "plain": {"template": ""}}));
    let described = call(&client, "DescribeStacks&StackName=shop");
    let id = element(&described, "StackId").unwrap();
    assert!(id.starts_with("arn:aws:cloudformation:eu-west-1:123456789012:stack/shop/") && placed.text.contains(&id));
    let by_id = call(&client, &format!("DescribeStacks&StackName={id}"));
    assert_eq!(element(&by_id, "Stacks"), element(&described, "Stacks"));
    assert_eq!(elements(&described, "ParameterValue"), ["/images/latest", "****"]);
    assert_eq!(elements(&described, "ResolvedValue"), ["ami-1", "****"]);
    for (name, expected) in [
        ("StackStatus", "UPDATE_IN_PROGRESS"),
        ("EnableTerminationProtection", "true"),
        ("OutputValue", "a&amp;b"),
        ("ExportName", "shop-url"),
        ("Tags", "<member><Key>team</Key><Value>sales</Value></member>"),
        ("Capabilities", "<member>CAPABILITY_IAM</member>"),
        ("NotificationARNs", "<member>arn:topic</member>"),
    ] {
        assert_eq!(element(&described, name).unwrap(), expected);
    }
    let plain = call(&client, "DescribeStacks&StackName=plain");
    assert!(plain.contains("CREATE_COMPLETE") && plain.contains("<Tags/>") && !plain.contains("Parameters"), "{plain}");
}

#[test]
fn nested_stacks_refer_to_each_other_by_id() {
    let client = start(Options::default());
    put(&client, &json!({"a": containing("b"), "b": containing("c"), "c": {"template": ""}}));
    let all = call(&client, "DescribeStacks");
    let ids = elements(&all, "StackId");
    assert_eq!(elements(&all, "ParentId"), ids[..2]);
    assert_eq!(elements(&all, "RootId"), [ids[0].as_str(); 2]);
    assert_eq!(elements(&call(&client, "ListStackResources&StackName=b"), "PhysicalResourceId"), ids[2..]);
}

#[test]
fn template_keeps_its_whitespace_in_both_stages() {
    let client = start(Options::default());
    put(&client, &json!({"a": {"template": "A:\r\n\t<é>\n", "processedTemplate": "{}"}, "b": {"template": "B"}}));
    for (form, expected) in [
        ("a&TemplateStage=Original", "A:&#xD;\n\t&lt;é&gt;\n"),
        ("a&TemplateStage=Processed", "{}"),
        ("b&TemplateStage=Processed", "B"),
    ] {
        assert_eq!(
            element(&call(&client, &format!("GetTemplate&StackName={form}")), "TemplateBody").unwrap(),
            expected
        );
    }
}

#[test]
fn resources_are_listed_in_pages_of_100() {
    let client = start(Options::default());
    let names: Vec<String> = (0..200).map(|index| format!("Queue{index:03}")).collect();
    let resources: Value = names.iter().map(|name| (name, json!({"type": "AWS::SQS::Queue"}))).collect();
    put(&client, &json!({"a": {"template": "", "resources": resources}}));
    let first = call(&client, "ListStackResources&StackName=a");
    let token = element(&first, "NextToken").unwrap().replace('=', "%3D");
    let second = call(&client, &format!("ListStackResources&StackName=a&NextToken={token}"));
    assert_eq!(elements(&first, "LogicalResourceId"), names[..100]);
    assert_eq!(elements(&second, "LogicalResourceId"), names[100..]);
    assert_eq!(element(&second, "NextToken"), None);
}

#[test]
fn imports_are_listed_and_invalid_calls_are_validation_errors() {
    let client = start(Options::default());
    put(&client, &json!({"a": {"template": "", "imports": ["vpc"]}, "b": {"template": ""}}));
    assert_eq!(elements(&call(&client, "ListImports&ExportName=vpc"), "member"), ["a"]);
    for (form, expected) in [
        ("ListImports&ExportName=url", "Export 'url' is not imported by any stack."),
        ("ListImports", "Value null at 'exportName'"),
        ("GetTemplate&StackName=c", "Stack with id c does not exist"),
        ("GetTemplate&StackName=a&TemplateStage=Final", "Value 'Final' at 'templateStage'"),
        ("ListStackResources", "Value null at 'stackName'"),
        ("ListStackResources&StackName=a&NextToken=!", "NextToken is not valid"),
    ] {
        let response = call(&client, form);
        assert!(response.contains("<Code>ValidationError</Code>") && response.contains(expected), "{response}");
    }
}

#[test]
fn stacks_are_scoped_replaced_persisted_and_reset() {
    let folder = tempfile::tempdir().unwrap();
    let client = start_in(folder.path(), Switches::default());
    client.send("PUT", "/_emu/stacks", "", r#"{"default-region": {"template": ""}}"#);
    put(&client, &json!({"old": {"template": ""}}));
    put(&client, &json!({"new": {"template": ""}}));
    drop(client);
    let mut client = start_in(folder.path(), Switches::default());
    assert_eq!(elements(&call(&client, "DescribeStacks"), "StackName"), ["new"]);
    client.send("POST", &format!("/_emu/reset?{SCOPE}"), "", "");
    assert!(call(&client, "DescribeStacks").contains("<Stacks/>"));
    client.region = "us-east-1";
    assert_eq!(elements(&call(&client, "DescribeStacks"), "StackName"), ["default-region"]);
}

#[test]
fn invalid_stacks_are_rejected_and_change_nothing() {
    let client = start(Options::default());
    put(&client, &json!({"shop": {"template": ""}}));
    for (stacks, expected) in [
        (json!({"a_b": {"template": ""}}), "letters, digits and hyphens"),
        (json!({"a": {}}), "template"),
        (json!({"a": {"template": "", "tag": {}}}), "tag"),
        (json!({"a": containing("b"), "b": containing("a")}), "is nested in itself"),
    ] {
        let response = put(&client, &stacks);
        assert!(response.status == 400 && response.text.contains(expected), "{stacks}: {}", response.text);
    }
    assert_eq!(elements(&call(&client, "DescribeStacks"), "StackName"), ["shop"]);
}
