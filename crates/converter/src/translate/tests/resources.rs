use super::{assert_has, check, convert, finish, stack};
use crate::diagnostic::Diagnostics;

#[test]
fn only_typed_properties_are_renamed_and_converted() {
    let template = "
Resources:
  Function:
    Type: AWS::Lambda::Function
    Properties:
      Role: !GetAtt Role.Arn
      Code: {ZipFile: x}
      Timeout: '30'
      Environment: {Variables: {LOG_LEVEL: 1.10, Debug: yes, Account: 012345678901}}
  Role:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument: {Version: 2012-10-17, Statement: [{Condition: {Bool: {'aws:SecureTransport': true}}}]}";
    let expected = [
        r#"assumeRolePolicyDocument = { Version = "2012-10-17" Statement = [{ Condition"#,
        r#""aws:SecureTransport" = true"#,
        r#"role = role.arn code = { zipFile = "x" } timeout = 30"#,
        r#"variables = { LOG_LEVEL = "1.10" Debug = "true" Account = "012345678901" }"#,
    ];
    check(template, &expected, &[]);
}

#[test]
fn number_parameter_is_text_unless_properties_need_a_number() {
    let template = "
Parameters:
  Version: {Type: Number, Default: '8.0'}
  Ports: {Type: 'List<Number>', Default: '80,443'}
  Periods: {Type: Number, Default: 3, MinValue: 1}
  Ratio: {Type: Number, Default: 1, MinValue: 1}
  Enabled: {Type: String, Default: 'True'}
Resources:
  Alarm:
    Type: AWS::CloudWatch::Alarm
    Properties:
      AlarmName: !Sub 'mysql${Version}-${Periods}'
      AlarmDescription: !Join [',', !Ref Ports]
      EvaluationPeriods: !Ref Periods
      Threshold: !Ref Ratio
      ActionsEnabled: !Ref Enabled";
    let expected = [
        r#"config "version" "string" { default = "8.0" }"#,
        r#"config "ports" "list(string)""#,
        r#"config "periods" "int" { description = "Minimum: 1" default = 3 }"#,
        r#"config "ratio" "number" { description = "Minimum: 1" default = 1 }"#,
        r#"actionsEnabled = (enabled == "True") || (enabled == "true")"#,
    ];
    check(template, &expected, &[]);
}

#[test]
fn json_and_saved_forms_give_the_same_program() {
    let yaml = "Resources:\n  A: &queue\n    Type: AWS::SQS::Queue\n    Properties: {QueueName: 😀/, DelaySeconds: 5}\n  B: {<<: *queue}\n";
    let queue = r#"{"Type": "AWS::SQS::Queue", "Properties": {"QueueName": "\ud83d\ude00\/", "DelaySeconds": 5}}"#;
    let expected = check(yaml, &["😀/", "😀/"], &[]);
    let utf16 = format!("\u{feff}{yaml}").encode_utf16().flat_map(u16::to_le_bytes).collect();
    let json = format!("\u{feff}{{\r\n\t\"Resources\": {{\r\n\t\t\"A\": {queue}, \"B\": {queue}}}}}").into_bytes();
    for bytes in [json, utf16, yaml.replace('\n', "\r\n").into_bytes()] {
        assert_eq!(convert(bytes), (expected.clone(), String::new()));
    }
}

#[test]
fn policies_become_one_resource_per_principal() {
    let template = "
Parameters: {Groups: {Type: CommaDelimitedList}}
Conditions: {IsOn: !Equals [!Ref 'AWS::StackName', a]}
Resources:
  Topic: {Type: 'AWS::SNS::Topic', DependsOn: Logs}
  Logs:
    Type: AWS::IAM::Policy
    Properties:
      PolicyName: logs
      PolicyDocument: {}
      Roles: [a, !If [IsOn, b, !Ref 'AWS::NoValue']]
      Groups: !Ref Groups
  Access: {Type: 'AWS::SQS::QueuePolicy', Properties: {Queues: [url], PolicyDocument: {}}}
  Publish: {Type: 'AWS::SNS::TopicPolicy', Properties: {Topics: [arn], PolicyDocument: {}}}
  Records:
    Type: AWS::Route53::RecordSetGroup
    Properties: {HostedZoneId: Z, RecordSets: [{Name: a., Type: A}, {Name: b., Type: A}]}
  CDKMetadata: {Type: 'AWS::CDK::Metadata'}";
    let expected = [
        r#""aws-native:iam:RolePolicy" { __logicalName = "Logs" roleName = "a" policyName = "logs""#,
        r#""Logs2" roleName = "b""#,
        "range = isOn",
        r#""aws-native:iam:GroupPolicy" { __logicalName = "LogsGroups" groupName = range.key"#,
        "range = { for item in groups : item => item }",
        "dependsOn = logs2 != null ? [ logs, logsGroups, logs2, ] : [ logs, logsGroups, ]",
        r#""aws-native:sqs:QueueInlinePolicy" { __logicalName = "Access" queue = "url""#,
        r#""aws-native:sns:TopicInlinePolicy" { __logicalName = "Publish" topicArn = "arn""#,
        r#""Records" hostedZoneId = "Z" name = "a.""#,
        r#""Records2" hostedZoneId = "Z" name = "b.""#,
    ];
    assert!(!check(template, &expected, &[]).contains("CDK"));
}

#[test]
fn whatever_cloudformation_would_keep_is_retained() {
    let cluster = "Type: 'AWS::RDS::DBCluster'";
    let queue = "Type: 'AWS::SQS::Queue'";
    for (declaration, attributes, expected) in [
        (queue, "", None),
        (queue, "DeletionPolicy: Delete", None),
        (queue, "DeletionPolicy: Retain", Some("true")),
        (queue, "DeletionPolicy: RetainExceptOnCreate", Some("true")),
        (queue, "DeletionPolicy: Delete, UpdateReplacePolicy: Retain", Some("true")),
        (queue, "DeletionPolicy: !If [IsOn, Delete, Retain]", Some("!isOn")),
        (queue, "DeletionPolicy: !Ref Policy", Some(r#"policy != "Delete""#)),
        ("Type: 'AWS::EC2::Volume', Properties: {AvailabilityZone: a}", "DeletionPolicy: Snapshot", Some("true")),
        (cluster, "", Some("true")),
        (cluster, "DeletionPolicy: !If [IsOn, Delete, !Ref 'AWS::NoValue']", Some("true")),
        (cluster, "DeletionPolicy: Delete", None),
        ("Type: 'AWS::RDS::DBInstance'", "", Some("true")),
        ("Type: 'AWS::RDS::DBInstance', Properties: {DBClusterIdentifier: c}", "", None),
        ("Type: 'AWS::RDS::DBInstance', Properties: {DBClusterIdentifier: !Ref Policy}", "", Some("true")),
    ] {
        let header = "Parameters: {Policy: {Type: String}}\nConditions: {IsOn: !Equals [!Ref Policy, a]}";
        let (program, messages) = convert(format!("{header}\nResources: {{Kept: {{{declaration}, {attributes}}}}}"));
        assert!(program.contains("Kept"), "{messages}");
        let option = program.lines().find_map(|line| line.trim().strip_prefix("retainOnDelete = "));
        assert_eq!(option, expected, "{declaration}, {attributes}");
    }
}

#[test]
fn nothing_is_dropped_silently() {
    let template = "
Parameters: {Unused: {Type: String}}
Rules: {Check: {}}
Resources:
  Handle: {Type: 'AWS::IAM::AccessKey'}
  Queue:
    Type: AWS::SQS::Queue
    CreationPolicy: {}
    Properties:
      QueueName: !Ref Handle
      QueueName: !Ref Handle
      DelaySecond: 5
      FifoQueue: [true]
Outputs:
  Url: {Value: !Ref Queue, Export: {Name: !Sub '${AWS::StackName}-url'}}";
    let program = [
        "handle = notImplemented(",
        "unknownDelaySecond = notImplemented(",
        "// TODO: CreationPolicy has no equivalent (line 8)",
        "queueName = handle fifoQueue = notImplemented(",
        "dependsOn = [unknownDelaySecond]",
    ];
    let warnings = [
        "t.yaml:2:14: the parameter `Unused`",
        "t.yaml:3:9: the program does not check the rule `Check`",
        "t.yaml:5:3: `Handle`",
        "t.yaml:8:5: CreationPolicy",
        "t.yaml:10:7: the key `QueueName` appears again",
        "t.yaml:12:7: the schema has no input `DelaySecond` here next step: did you mean `DelaySeconds`",
        "t.yaml:13:7: the schema expects a boolean",
        "`${AWS::StackName}-url` is a stack output now",
    ];
    check(template, &program, &warnings);
}

#[test]
fn custom_and_third_party_resources() {
    let template = "
Resources:
  Seed: {Type: 'Custom::Seed', Properties: {ServiceToken: arn, ServiceTimeout: 60, RowCount: 3}}
  Monitor: {Type: 'Acme::Status::Monitor', Properties: {Url: !GetAtt Seed.Url, Name: !Ref Seed}}
Outputs: {Id: {Value: !GetAtt Monitor.Id}}";
    let expected = [
        r#"resourceType = "Custom::Seed" serviceToken = "arn" bucketName = customResourceBucket"#,
        r#"RowCount = 3 } options { customTimeouts = { create = "60s""#,
        r#"properties = { Url = seed.data["Url"] Name = seed.physicalResourceId }"#,
        r#"value = monitor.outputs["Id"]"#,
    ];
    check(template, &expected, &["an existing bucket", "the schema of Acme::Status::Monitor"]);
}

#[test]
fn value_of_a_conditional_resource_has_a_variable_outside_its_condition() {
    let template = "
Conditions: {IsOn: !Equals [!Ref 'AWS::StackName', a]}
Resources:
  Key: {Type: 'AWS::KMS::Key', Condition: IsOn}
  Inside: {Type: 'AWS::SQS::Queue', Condition: IsOn, Properties: {KmsMasterKeyId: !GetAtt Key.Arn}}
  Outside: {Type: 'AWS::SQS::Queue', Properties: {KmsMasterKeyId: !If [IsOn, !GetAtt Key.Arn, default]}}";
    check(template, &["kmsMasterKeyId = key.arn", "keyArn = isOn ? key.arn : ", r#"= isOn ? keyArn : "default""#], &[]);
}

#[test]
fn nested_stack_becomes_a_component() {
    let parent = "
Parameters: {Password: {Type: String, NoEcho: true}}
Resources:
  Vpc: {Type: 'AWS::EC2::VPC'}
  Web:
    Type: AWS::CloudFormation::Stack
    DeletionPolicy: Retain
    Properties: {TemplateURL: web.yaml, Parameters: {VpcId: !Ref Vpc, Ports: '80, 443', Token: !Ref Password}}
Outputs: {Queue: {Value: !GetAtt Web.Outputs.QueueUrl}}";
    let child = "
Parameters:
  VpcId: {Type: String}
  Token: {Type: String}
  Ports: {Type: 'List<Number>'}
  Delay: {Type: Number, Default: 5}
Resources:
  Queue:
    Type: AWS::SQS::Queue
    Properties:
      QueueName: !Sub '${AWS::StackName}-${VpcId}-${Token}'
      DelaySeconds: !Ref Delay
      VisibilityTimeout: !Select [0, !Ref Ports]
Outputs: {QueueUrl: {Value: !Ref Queue}}";
    let mut diagnostics = Diagnostics::default();
    let mut root = stack("t.yaml", parent.as_bytes(), &mut diagnostics);
    root.nested.insert("Web".to_owned(), stack("web.yaml", child.as_bytes(), &mut diagnostics));
    let (project, messages) = finish(&root, diagnostics);
    assert_eq!(messages, "");
    let inputs = r#"vpcId = vpc.id tokenParameter = password ports = [ "80", "443", ] delay = "5" stackName = "${stackName}-Web""#;
    let instance = [r#"component "web" "./web-component""#, inputs, "retainOnDelete = true", "value = web.queueUrl"];
    assert_has(&project["main.pp"], &instance);
    let body =
        ["vpcIdOutput = unsecret(secret(vpcId))", r#""${stackNameValue}-${vpcIdOutput}-${secret(tokenParameter)}""#];
    assert_has(&project["web-component/main.pp"], &body);
    assert_eq!(super::super::component_tokens(&root)["web.yaml"], "components:index:WebComponent");
}

#[test]
fn component_waits_for_an_output_that_it_compares_even_if_it_is_secret() {
    let parent = "
Parameters: {Password: {Type: String, NoEcho: true, Default: ''}, Plain: {Type: String}}
Resources:
  Secret: {Type: 'AWS::SSM::Parameter', Properties: {Type: String, Value: !Ref Password}}
  Public: {Type: 'AWS::SSM::Parameter', Properties: {Type: String, Value: !Ref Plain}}
  Logs:
    Type: AWS::CloudFormation::Stack
    Properties: {TemplateURL: logs.yaml, Parameters: {Compared: ARGUMENT, Other: !Ref Password}}";
    let child = "
Transform: AWS::LanguageExtensions
Parameters: {Compared: {Type: String, NoEcho: true}, Other: {Type: String}}
Conditions: {IsProd: !Equals [!Ref Compared, prod]}
Resources:
  Group:
    Type: AWS::Logs::LogGroup
    DeletionPolicy: !Ref Compared
    Properties: {LogGroupName: !Ref Other, RetentionInDays: !If [IsProd, 365, 1]}";

    for (argument, is_output) in [
        ("!Ref Password", true),
        ("!GetAtt Secret.Type", true),
        ("!GetAtt Public.Value", true),
        ("!Ref Plain", false),
        ("prod", false),
    ] {
        let mut diagnostics = Diagnostics::default();
        let mut root = stack("t.yaml", parent.replace("ARGUMENT", argument).as_bytes(), &mut diagnostics);
        root.nested.insert("Logs".to_owned(), stack("logs.yaml", child.as_bytes(), &mut diagnostics));
        let (project, messages) = finish(&root, diagnostics);

        let component = &project["logs-component/main.pp"];
        assert_eq!(component.contains("isProd ? 365"), !is_output, "{argument}: {component}");
        assert_eq!(messages.contains("this policy is not known"), is_output, "{argument}: {messages}");
    }
}

#[test]
fn secret_stays_marked_on_its_way_into_a_component() {
    let parent = "
Parameters: {Password: {Type: String, NoEcho: true}}
Resources:
  First: {Type: 'AWS::SSM::Parameter', Properties: {Type: String, Value: !Ref Password}}
  Second: {Type: 'AWS::SSM::Parameter', Properties: {Type: String, Value: !GetAtt First.Value}}
  Source: {Type: 'AWS::CloudFormation::Stack'}
  Sink:
    Type: AWS::CloudFormation::Stack
    Properties: {Parameters: {Copied: !GetAtt Second.Value, Returned: !GetAtt Source.Outputs.Key}}";
    let source =
        "Parameters: {Key: {Type: String, NoEcho: true, Default: k}}\nResources: {}\nOutputs: {Key: {Value: !Ref Key}}";
    let sink = "
Parameters: {Copied: {Type: String}, Returned: {Type: String}}
Resources: {Queue: {Type: 'AWS::SQS::Queue', Properties: {QueueName: !Sub '${Copied}-${Returned}'}}}";
    let mut diagnostics = Diagnostics::default();
    let mut root = stack("t.yaml", parent.as_bytes(), &mut diagnostics);
    for (name, text) in [("Source", source), ("Sink", sink)] {
        root.nested.insert(name.to_owned(), stack(name, text.as_bytes(), &mut diagnostics));
    }
    assert_has(&finish(&root, diagnostics).0["sink-component/main.pp"], &["${secret(copied)}-${secret(returned)}"]);
}
