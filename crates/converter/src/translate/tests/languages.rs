//! PCL that binds in any form, but that only one form of works in Python and TypeScript. `make check-converter` runs them.

use super::*;

#[test]
fn inline_definition_of_a_state_machine_is_sent_as_a_string() {
    let template = "
Resources:
  Flow:
    Type: AWS::StepFunctions::StateMachine
    Properties: {RoleArn: r, Definition: {StartAt: Done, States: {Done: {Type: Succeed}}}}";
    check(template, &[r#"definitionString = toJSON({ StartAt = "Done""#], &[]);
}

#[test]
fn free_form_value_escapes_an_object_type_without_properties() {
    let template = "
Resources:
  Policy: {Type: AWS::Lex::ResourcePolicy, Properties: {ResourceArn: a, Policy: {Version: '2012-10-17'}}}";
    check(template, &[r#"policy = [{ Version = "2012-10-17" }][0]"#], &[]);
}

#[test]
fn variable_is_renamed_only_where_an_apply_would_hide_it() {
    let template = "
Parameters: {DomainName: {Type: String}, Arn: {Type: String}}
Resources: {Site: {Type: AWS::S3::Bucket}}
Outputs:
  Route: {Value: !Sub '${DomainName} -> ${Site.DomainName}'}
  Given: {Value: !Ref Arn}
  Own: {Value: !GetAtt Site.Arn}";
    let program = [
        r#"config "domainNameParameter" "string" { __logicalName = "domainName" }"#,
        r#"config "arn" "string""#,
        r#""${domainNameParameter} -> ${site.domainName}""#,
    ];
    check(template, &program, &[]);
}

#[test]
fn number_is_text_if_zero_could_select_its_default() {
    let template = "
Parameters:
  Delay: {Type: Number, Default: 5}
  Size: {Type: Number, Default: 1024, MinValue: 1024}
  Wait: {Type: Number, Default: 0}
Resources:
  Queue:
    Type: AWS::SQS::Queue
    Properties: {DelaySeconds: !Ref Delay, MaximumMessageSize: !Ref Size, ReceiveMessageWaitTimeSeconds: !Ref Wait}";
    check(template, &[r#"config "delay" "string""#, r#"config "size" "int""#, r#"config "wait" "int""#], &[]);
}

#[test]
fn dependency_on_a_repeated_resource_lists_its_instances() {
    let template = "
Parameters: {Roles: {Type: CommaDelimitedList}}
Resources:
  Policy: {Type: AWS::IAM::Policy, Properties: {PolicyName: p, PolicyDocument: {}, Roles: !Ref Roles}}
  Queue: {Type: AWS::SQS::Queue, DependsOn: Policy}";
    check(template, &["dependsOn = [for item in policy : item]"], &[]);
}

#[test]
fn output_of_another_stack_becomes_config() {
    let template = "
Resources:
  Queue:
    Type: AWS::SQS::Queue
    Properties: {QueueName: {Fn::GetStackOutput: {StackName: net, Region: !Ref AWS::Region, OutputName: Url}}}";
    let warning = "the program needs the output Url of the CloudFormation stack net next step: run \
         `pulumi config set netUrl --stack <STACK>`";
    check(template, &[r#"config "netUrl" "string""#, "queueName = netUrl"], &[warning]);
    let (_, messages) = convert(template.replace("OutputName", "Output"));
    assert_has(&messages, &["error: t.yaml:5:", "write `Fn::GetStackOutput: {StackName: NAME, OutputName: NAME}`"]);
}

#[test]
fn template_is_read_inside_the_output_of_get_template() {
    let yaml = "Resources:\n  Queue:\n    Type: AWS::SQS::Queue\n    Properties: {QueueName: \"é\"}\n";
    let expected = check(yaml, &["é"], &[]);
    let object =
        serde_json::json!({"Resources": {"Queue": {"Type": "AWS::SQS::Queue", "Properties": {"QueueName": "é"}}}});
    let whole = |body: serde_json::Value| serde_json::json!({"TemplateBody": body, "StagesAvailable": ["Original"]});
    for printed in [yaml.into(), object.to_string().into(), whole(yaml.into()), whole(object)] {
        assert_eq!(convert(format!("\u{feff}{printed:#}\r\n")), (expected.clone(), String::new()), "{printed}");
    }
    let (_, messages) = convert(serde_json::Value::from("Resources:\n  Queue: {}").to_string());
    assert_has(&messages, &["t.yaml (inside its string):2:3: the resource `Queue` has no `Type`"]);
}

#[test]
fn physical_id_that_is_an_optional_output_fills_a_required_property() {
    let template = "
Resources:
  Cron: {Type: AWS::Events::Rule, Properties: {ScheduleExpression: rate(1 minute)}}
  Failed:
    Type: AWS::CloudWatch::Alarm
    Properties: {Dimensions: [{Name: RuleName, Value: !Ref Cron}]}";
    check(template, &[r#"value = join("", [cron.name])"#], &[]);
}

#[test]
fn optional_output_becomes_a_string_in_a_map_and_in_a_list_of_enums() {
    let template = "
Resources:
  Table: {Type: AWS::SSM::Parameter, Properties: {Type: String, Value: a}}
  Stage: {Type: AWS::ApiGateway::Stage, Properties: {RestApiId: a, Variables: {name: !GetAtt Table.Name}}}
  Providers:
    Type: AWS::ECS::ClusterCapacityProviderAssociations
    Properties: {Cluster: a, CapacityProviders: [!GetAtt Table.Name], DefaultCapacityProviderStrategy: []}";
    check(template, &[r#"name = join("", [table.name])"#, r#"[join("", [table.name])]"#], &[]);
}
