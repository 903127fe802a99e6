use super::{assert_has, check, convert};

const DECLARATIONS: &str = "
Parameters:
  Name: {Type: String}
  Count: {Type: Number, Default: 2}
  Names: {Type: CommaDelimitedList, Default: 'a, b'}
  Image: {Type: 'AWS::SSM::Parameter::Value<String>', Default: /images/latest}
Mappings:
  Sizes: {dev: {Cpu: 1}, prod: {Cpu: 8}}
Conditions:
  IsProd: !Equals [!Ref Name, prod]
Resources:
  Bucket: {Type: 'AWS::S3::Bucket'}
  Database: {Type: 'AWS::RDS::DBInstance', DeletionPolicy: Delete}
  Stage: {Type: 'AWS::ApiGateway::Stage', Properties: {RestApiId: api}}
  Rule: {Type: 'AWS::Events::Rule'}
";

#[track_caller]
fn check_value(written: &str, expected: &[&str]) {
    let (program, messages) = convert(format!("{DECLARATIONS}Outputs:\n  Result:\n    Value: {written}\n"));
    assert!(!messages.contains("error: "), "{messages}");
    assert_has(&program, expected);
}

#[test]
fn intrinsic_functions() {
    for (written, expected) in [
        ("!Sub '${Name}-${Bucket.Arn}/${Bucket}'", r#"value = "${name}-${bucket.arn}/${bucket.id}""#),
        ("!Sub ['${a}-${Name}', {a: !Ref Count}]", r#"value = "${count}-${name}""#),
        ("!Join ['/', [a, 1, !Ref Name]]", r#"value = "a/1/${name}""#),
        ("!Join [',', !Ref Names]", r#"value = join(",", names)"#),
        ("!Select [1, !Split ['/', !Ref Name]]", r#"value = split("/", name)[1]"#),
        ("!Select [1, [a, !Ref Name]]", "value = name }"),
        ("!Select [0, !GetAZs '']", "value = zones.azs[0]"),
        ("!If [IsProd, a, b]", r#"value = isProd ? "a" : "b""#),
        ("!FindInMap [Sizes, prod, Cpu]", "value = 8"),
        ("!FindInMap [Sizes, !Ref Name, Cpu]", r#"value = sizes[name]["Cpu"]"#),
        ("!FindInMap [Sizes, !Ref Name, Cpu, {DefaultValue: x}]", r#"value = try(sizes[name]["Cpu"], "x")"#),
        ("!FindInMap [!Ref Name, dev, Cpu]", r#"value = allMappings["${name}/dev"]["Cpu"]"#),
        ("{'Fn::Base64': !Ref Name}", "value = toBase64(name)"),
        ("{'Fn::Length': !Ref Names}", "value = length(names)"),
        ("{'Fn::ToJsonString': {Key: !Ref Name}}", "value = toJSON({ Key = name })"),
        ("!Cidr [10.0.0.0/16, '4', 8]", r#"{ ipBlock = "10.0.0.0/16" count = 4 cidrBits = 8 })"#),
        ("!GetAtt Database.Endpoint.Address", "value = database.endpoint.address"),
        ("!GetAtt [Bucket, !Ref Name]", "Arn = bucket.arn"),
        ("!Ref AWS::Region", "value = currentRegion.region"),
        ("!Ref AWS::StackName", r#"default = "${project()}-${stack()}""#),
        ("!Ref Image", r#"invoke("aws-native:index:getSsmParameterString", { name = image })"#),
    ] {
        check_value(written, &[expected]);
    }
}

#[test]
fn ref_is_the_physical_id() {
    check_value("!Ref Stage", &[r#"value = split("|", stage.id)[1]"#]);
    check_value("!Ref Rule", &["value = rule.name"]);
}

#[test]
fn import_under_a_condition_is_not_hoisted() {
    check_value("!ImportValue net-Vpc", &["importedNetVpc = invoke(", "value = importedNetVpc.value"]);
    check_value("!If [IsProd, !ImportValue net-Vpc, '']", &["value = isProd ? ", "invoke("]);
}

#[test]
fn dynamic_references_are_resolved_across_joins() {
    check_value("'{{resolve:ssm:/app/size:3}}'", &[r#"name = "/app/size:3""#, "value = appSize3.value"]);
    check_value("!Sub 'a{{resolve:ssm-secure:/${Name}}}'", &[r#"name = "/${name}""#, r#""a${secret("#]);
    let joined = "!Join ['', ['{{resolve:secretsmanager:', !Ref Bucket, ':SecretString:password::}}']]";
    let lookup = r#"bucketPassword = invoke("aws-native:secretsmanager:getSecretVersion""#;
    check_value(joined, &[lookup, r#"jsonKey = "password""#, "value = secret(bucketPassword.secretString)"]);
    let arn = "!Sub '{{resolve:secretsmanager:arn:aws:secretsmanager:r:1:secret:db::${Name}:AWSPREVIOUS}}'";
    let id = r#"secretId = "arn:aws:secretsmanager:r:1:secret:db""#;
    check_value(arn, &[id, "jsonKey = name", r#"versionStage = "AWSPREVIOUS""#]);
    check_value("'{{resolve:secretsmanager:db::::v1}}'", &[r#"secretId = "db""#, r#"versionId = "v1""#]);
}

#[test]
fn lookup_by_name_waits_for_the_secret_that_the_template_creates() {
    let template = "
Resources:
  Topic: {Type: 'AWS::SNS::Topic', Properties: {DisplayName: '{{resolve:secretsmanager:db}}'}}
  Key: {Type: 'AWS::SecretsManager::Secret', Properties: {Name: db}}";
    check(template, &["secretId = key.id"], &[]);
}

#[test]
fn text_that_generators_do_not_escape_is_joined() {
    for (written, expected) in [
        (r"!Sub '${!x}'", r#"value = "\u0024{x}""#),
        (r"!Sub '${!a-${Name}}'", r#"value = join("", [ "\u0024{a-", name, "}", ])"#),
        (r"!Sub 'a\${Name}'", r#"value = join("", [ "a\\", name, ])"#),
        (r"!Sub '$${Name}'", r#"value = join("", [ "$", name, ])"#),
        (r#""echo $HOME\nls\n""#, r#"value = join("\n", [ "echo $HOME", "ls", "", ])"#),
        (r#"!Sub "cd ${Name}\nls\n""#, r#"value = "cd ${name}\nls\n""#),
    ] {
        check_value(written, &[expected]);
    }
}

#[test]
fn descriptions_cannot_end_their_comment() {
    let template = r#"{"Description": "a\rb\u2028c */ d\ne", "Resources": {}}"#;
    assert_eq!(check(template, &[], &[]), "// a b c * / d\n// e\n");
}

#[test]
fn conditions_use_plain_config_and_are_sorted() {
    let template = "
Parameters:
  Password: {Type: String, NoEcho: true}
  Size: {Type: Number}
Conditions:
  Both: !And [!Condition HasPassword, !Equals [!Ref Size, '0'], !Equals [!Ref 'AWS::Region', eu-west-1]]
  HasPassword: !Not [!Equals [!Ref Password, '']]
  Unused: !Equals [!Ref 'AWS::AccountId', '1']
Resources:
  Value: {Type: 'AWS::SSM::Parameter', Condition: Both, Properties: {Type: String, Value: !Ref Password}}";
    let expected = [
        r#"config "password" "string" {}"#,
        r#"hasPassword = password != "" both = hasPassword && (size == "0") && (awsRegion == "eu-west-1")"#,
        "value = secret(password) options { range = both }",
    ];
    assert!(
        !check(template, &expected, &["a condition reads `Password`", "needs the same region"]).contains("Account")
    );
}

#[test]
fn no_value_removes_properties_and_items() {
    let template = "
Parameters: {Env: {Type: String}}
Conditions: {IsOn: !Equals [!Ref Env, a]}
Resources:
  Topic: {Type: 'AWS::SNS::Topic', Properties: {DisplayName: !Ref 'AWS::NoValue'}}
  Role:
    Type: AWS::IAM::Role
    Properties:
      Path: !If [IsOn, /a/, !Ref 'AWS::NoValue']
      ManagedPolicyArns: [a, !If [IsOn, b, !Ref 'AWS::NoValue']]
      AssumeRolePolicyDocument:
        Statement: [{Sid: a}, !If [IsOn, {Sid: b}, !Ref 'AWS::NoValue']]
        Condition: {A: null, B: !If [IsOn, b, !Ref 'AWS::NoValue']}
        Resource: [!Ref Topic, !If [IsOn, c, !Ref 'AWS::NoValue']]";
    let expected = [
        r#"__logicalName = "Topic" }"#,
        r#"path = isOn ? "/a/" : noValue managedPolicyArns = [ "a", isOn ? "b" : noValue, ]"#,
        "Statement = [for item in [",
        r#"Condition = isOn ? { A = null B = "b" } : { A = null }"#,
        r#"Resource = isOn ? [ topic.id, "c", ] : [topic.id]"#,
    ];
    check(template, &expected, &[]);
}

#[test]
fn for_each_declares_resources_properties_and_outputs() {
    let template = "
Transform: AWS::LanguageExtensions
Resources:
  Fn::ForEach::Topics:
    - Name
    - [a-1, b]
    - Topic&{Name}: {Type: 'AWS::SNS::Topic', Properties: {TopicName: !Sub 'x-${Name}', DisplayName: !Ref Name}}
Outputs:
  Fn::ForEach::Arns: [Name, [b], {'Arn${Name}': {Value: {Ref: !Sub 'Topic${Name}'}}}]";
    let expected = [r#""Topica1" topicName = "x-a-1" displayName = "a-1""#, r#"output "Arnb" { value = topicb.id }"#];
    check(template, &expected, &[]);
}

#[test]
fn copies_of_a_loop_keep_their_own_secrets_and_variables() {
    let template = "
Mappings: {Secrets: {a: {Id: first}, b: {Id: second}}}
Resources: {}
Outputs:
  Fn::ForEach::L:
    - Name
    - [a, b]
    - Key${Name}: {Value: !Join ['', ['{{resolve:secretsmanager:', !FindInMap [Secrets, !Ref Name, Id], '}}']]}
      Own${Name}: {Value: !Sub ['${Name}', {Name: local}]}";
    check(template, &[r#"secretId = "first""#, r#"value = "local""#, r#"secretId = "second""#], &[]);
}

#[test]
fn every_spelling_of_true_in_a_mapping_is_tested() {
    let template = "
Parameters: {Size: {Type: String}}
Mappings: {Sizes: {small: {Fifo: 'True'}, large: {Fifo: 'TRUE'}}}
Resources:
  Queue: {Type: 'AWS::SQS::Queue', Properties: {FifoQueue: !FindInMap [Sizes, !Ref Size, Fifo]}}";
    check(template, &[r#"== "True")"#, r#"== "TRUE")"#, r#"== "true")"#], &[]);
}

#[test]
fn dynamic_reference_with_a_computed_end_is_a_placeholder() {
    let reference = "!Join [':', ['{{resolve:ssm:a', !If [IsProd, '1', !Ref 'AWS::NoValue'], '}}']]";
    check_value(reference, &["notImplemented(\"the end of this dynamic reference"]);
}
