//! Types that Cloud Control cannot provision.

use super::*;

#[test]
fn resource_becomes_a_stack_that_returns_what_the_program_reads() {
    let template = r#"
Parameters: {Label: {Type: String}, Key: {Type: String, NoEcho: true}}
Resources:
  Api: {Type: AWS::SQS::Queue}
  App:
    Type: AWS::Pinpoint::App
    Properties: {Name: !Sub '"${Label}" ${!Literal}', Tags: {Api: !Ref Api, Key: !Sub 'k-${Key}'}}
Outputs: {Id: {Value: !Ref App}, Arn: {Value: !GetAtt App.Arn}}"#;
    let program = [
        r#"resource "app" "aws-native:cloudformation:Stack""#,
        r#"Parameters = { Secret1 = { Type = "String" NoEcho = true"#,
        r#"Type = "AWS::Pinpoint::App" Properties = { Name = join("", [ "\"", label,"#,
        r#"Api = api.id Key = { Ref = "Secret1" }"#,
        r#"Outputs = { AttributeArn = { Value = { "Fn::GetAtt" = [ "Resource", "Arn", ] } } Ref = {"#,
        r#"parameters = { Secret1 = "k-${key}" }"#,
        r#"Effect = "Deny" Action = [ "Update:Replace", "Update:Delete", ]"#,
        r#"item.outputValue if item.outputKey == "Ref"][0]"#,
        r#"item.outputKey == "AttributeArn"][0]"#,
    ];
    check(template, &program, &["t.yaml:5:3: Cloud Control does not manage AWS::Pinpoint::App"]);
}

#[test]
fn lists_cross_the_stack_as_text() {
    let template = "
Parameters: {Users: {Type: CommaDelimitedList, NoEcho: true}}
Resources:
  Members: {Type: AWS::IAM::UserToGroupAddition, Properties: {GroupName: g, Users: !Ref Users}}
  Channel: {Type: AWS::MediaLive::Channel}
Outputs: {Input: {Value: !Select [0, !GetAtt Channel.Inputs]}}";
    let program = [
        r#"Type = "CommaDelimitedList""#,
        r#"Secret1 = join(",", users) } capabilities = ["CAPABILITY_NAMED_IAM"]"#,
        r#""Fn::Join" = [ ",", { "Fn::GetAtt""#,
        r#"split(",", [for item in channel.outputs"#,
    ];
    check(template, &program, &["`Members` becomes a CloudFormation stack", "`Channel` becomes"]);
}
