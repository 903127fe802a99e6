//! Conditions that read an output.

use super::*;

const SETTING: &str = "Setting: {Type: 'AWS::SSM::Parameter', Properties: {Type: String, Value: prod}}, Nat: {Type: 'AWS::EC2::NatGateway'}, \
    Subnet: {Type: 'AWS::EC2::Subnet', Properties: {VpcId: vpc-1}}";
const IS_PROD: &str = "!Equals [!Ref Mode, prod]";
const HAS_MODE: &str = "!Not [!Equals [!Ref Mode, '']]";
const CONDITIONAL: &str = "Queue: {Type: 'AWS::SQS::Queue', Condition: Holds}";
const CHOOSING: &str = "Queue: {Type: 'AWS::SQS::Queue', Properties: {DelaySeconds: !If [Holds, 1, 2]}}";
const STOP: &str = r#"notImplemented("a resource's condition compares `Mode`, which is not known"#;

fn instance(name: &str, mode: &str) -> String {
    format!(
        "{name}: {{Type: 'AWS::CloudFormation::Stack', Properties: {{TemplateURL: c, Parameters: {{Mode: {mode}}}}}}}"
    )
}

fn child(file: &str, condition: &str, resource: &str) -> Stack {
    let text = format!(
        "Parameters: {{Mode: {{Type: String}}}}\nConditions: {{Holds: {condition}}}\nResources: {{{resource}}}"
    );
    stack(file, text.as_bytes(), &mut Diagnostics::default())
}

/// Converts a parent with one instance of `child` for each of `modes`.
fn project(modes: &[&str], child: &Stack) -> Project {
    let names = Vec::from_iter((0..modes.len()).map(|index| format!("Child{index}")));
    let instances = Vec::from_iter(names.iter().zip(modes).map(|(name, mode)| instance(name, mode))).join(", ");
    let mut diagnostics = Diagnostics::default();
    let mut parent = stack("p.yaml", format!("Resources: {{{SETTING}, {instances}}}").as_bytes(), &mut diagnostics);
    parent.nested = names.into_iter().map(|name| (name, child.clone())).collect();
    finish(&parent, diagnostics).0
}

fn component(modes: &[&str], child: &Stack) -> String {
    project(modes, child).remove("child0-component/main.pp").unwrap()
}

#[test]
fn property_has_the_comparison_of_an_output_but_the_variable_of_a_plain_value() {
    let child = child("c.yaml", IS_PROD, CHOOSING);
    assert_has(&component(&["!GetAtt Setting.Value"], &child), &[r#"delaySeconds = modeOutput == "prod" ? 1 : 2"#]);
    assert_has(&component(&["prod"], &child), &[r#"holds = mode == "prod""#, "delaySeconds = holds ? 1 : 2"]);
}

#[test]
fn resource_under_such_a_condition_stops_the_program_unless_it_is_deployed() {
    let mut child = child("c.yaml", IS_PROD, CONDITIONAL);
    assert_has(&component(&["!GetAtt Setting.Value"], &child), &[STOP, "== true", "range = holds"]);
    child.template.deployed_conditions.insert("Holds".to_owned(), true);
    assert_has(&component(&["!GetAtt Setting.Value"], &child), &["As deployed", "holds = true"]);
    assert_has(&component(&["prod"], &child), &[r#"holds = mode == "prod""#]);
}

#[test]
fn test_for_an_empty_value_is_folded_only_if_no_instance_can_pass_one() {
    let child = child("c.yaml", HAS_MODE, CONDITIONAL);
    assert_has(&component(&["!Ref Setting", "fixed", "!Sub 'a${Setting.Value}'"], &child), &["holds = true"]);
    assert_has(&component(&["!GetAtt Nat.NatGatewayId"], &child), &["holds = true"]);
    assert_has(&component(&["!GetAtt Subnet.VpcId"], &child), &["holds = true"]);
    assert_has(&component(&["!GetAtt Subnet.OutpostArn"], &child), &[STOP]);
    assert_has(&component(&["!GetAtt Nat.RouteTableId"], &child), &[STOP]);
    assert_has(&component(&["!Ref Setting", "''"], &child), &[STOP]);
    assert_has(&component(&["!GetAtt Setting.Value"], &child), &[STOP]);
}

#[test]
fn choice_by_an_output_is_an_output_for_the_next_component() {
    let mut middle = child("c.yaml", IS_PROD, &instance("Inner", "!If [Holds, prod, dev]"));
    middle.nested.insert("Inner".to_owned(), child("i.yaml", IS_PROD, CHOOSING));
    assert_has(
        &project(&["!GetAtt Setting.Value"], &middle)["inner-component/main.pp"],
        &[r#"modeOutput == "prod" ?"#],
    );
}

fn with_ssm_parameter(conditions: &str, resource: &str) -> String {
    let parameters = "Parameters: {Mode: {Type: 'AWS::SSM::Parameter::Value<String>'}}";
    format!("{parameters}\nConditions: {{{conditions}}}\nResources: {{{resource}}}")
}

#[test]
fn ssm_parameter_decides_a_property_but_not_a_resource_or_its_policy() {
    let template = |resource| with_ssm_parameter(&format!("Holds: {IS_PROD}"), resource);
    check(&template(CHOOSING), &[r#"delaySeconds = modeParameter.value == "prod" ? 1 : 2"#], &[]);
    check(&template(CONDITIONAL), &[STOP], &["compare plain config instead"]);
    let retained = "Queue: {Type: 'AWS::SQS::Queue', DeletionPolicy: !If [Holds, Retain, Delete]}";
    check(&template(retained), &["retainOnDelete = true"], &["does not read it", "always retained"]);
}

#[test]
fn choice_by_an_output_is_untyped_where_the_generators_would_cast_it() {
    for (resource_type, property, choice, expected) in [
        ("SQS::Queue", "DelaySeconds", "0, !Ref AWS::NoValue", "? 0 : null, notImplemented("),
        ("SQS::Queue", "FifoQueue", "!Ref AWS::NoValue, true", "? null : true, notImplemented("),
        ("SQS::Queue", "FifoQueue", "true, false", r#"fifoQueue = modeParameter.value == "prod" ? true : false"#),
        ("SQS::Queue", "Tags", "[], !Ref AWS::NoValue", r#"tags = modeParameter.value == "prod" ? [] : noValue"#),
        (
            "Logs::LogGroup",
            "LogGroupClass",
            "STANDARD, DELIVERY",
            r#"logGroupClass = try(modeParameter.value == "prod" ?"#,
        ),
    ] {
        let resource =
            format!("It: {{Type: 'AWS::{resource_type}', Properties: {{{property}: !If [Holds, {choice}]}}}}");
        check(&with_ssm_parameter(&format!("Holds: {IS_PROD}"), &resource), &[expected], &[]);
    }
    let plain = child("c.yaml", IS_PROD, &CHOOSING.replace('2', "!Ref AWS::NoValue"));
    assert_has(&component(&["prod"], &plain), &["delaySeconds = holds ? 1 : noValue"]);
}

#[test]
fn conditions_that_double_at_each_step_are_not_written_out() {
    let doubled = (1..60).map(|it| format!("C{it}: !Or [!Condition C{0}, !Condition C{0}], ", it - 1));
    let conditions = format!("C0: {IS_PROD}, {}Holds: !Not [!Condition C59]", String::from_iter(doubled));
    check(&with_ssm_parameter(&conditions, CHOOSING), &[STOP, "holds ? 1 : 2"], &["compare plain config instead"]);
}
