//! Stacks whose resources differ from their templates.

use super::*;

const ROLE: &str = "arn:aws:iam::123456789012:role/app";

fn function(variables: &Json) -> Json {
    let code = json!({"S3Bucket": "code", "S3Key": "app.zip"});
    json!({"FunctionName": "app", "Role": ROLE, "Code": code, "Environment": {"Variables": variables}})
}

fn function_template(variables: &str) -> String {
    format!(
        "
  App:
    Type: AWS::Lambda::Function
    Properties:
      Role: '{ROLE}'
      Code: {{S3Bucket: code, S3Key: app.zip}}
      Environment: {{Variables: {variables}}}"
    )
}

#[test]
fn edits_after_adoption_keep_the_entries_of_separate_resources() {
    let account = Templates::new(&[]);
    let template = "
Resources:
  Group:
    Type: AWS::EC2::SecurityGroup
    Properties:
      GroupDescription: db
      VpcId: vpc-1
      SecurityGroupEgress: [{IpProtocol: tcp, FromPort: 443, ToPort: 443, CidrIp: 0.0.0.0/0}]
      SecurityGroupIngress: [{IpProtocol: tcp, FromPort: 22, ToPort: 22, CidrIp: 10.0.0.0/8}]
  Rule:
    Type: AWS::EC2::SecurityGroupIngress
    Properties: {GroupId: !Ref Group, IpProtocol: tcp, FromPort: 5432, ToPort: 5432, CidrIp: 10.0.0.0/8}
  Role:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument: {Statement: []}
      Policies: [{PolicyName: logs, PolicyDocument: {Statement: [{Effect: Allow, Action: 'logs:Get*', Resource: '*'}]}}]
  Grants:
    Type: AWS::IAM::Policy
    Properties: {PolicyName: DefaultPolicy, Roles: [!Ref Role], PolicyDocument: {Statement: []}}";
    let rule = |port, cidr| json!({"IpProtocol": "tcp", "FromPort": port, "ToPort": port, "CidrIp": cidr});
    let rules = [rule(443, "0.0.0.0/0"), rule(22, "10.0.0.0/8")].map(|rule| json!([rule]));
    let group = json!({"GroupDescription": "db", "VpcId": "vpc-1", "SecurityGroupEgress": rules[0], "SecurityGroupIngress": rules[1]});
    let group = account.create("AWS::EC2::SecurityGroup", &group);
    let mut separate = rule(5432, "10.0.0.0/8");
    separate["GroupId"] = group.as_str().into();
    let (empty, logs) = (json!({"Statement": []}), json!({"Effect": "Allow", "Action": "logs:Get*", "Resource": "*"}));
    let policies = json!([{"PolicyName": "logs", "PolicyDocument": {"Statement": [logs]}}]);
    let models = [
        ("Rule", "AWS::EC2::SecurityGroupIngress", separate),
        ("Role", "AWS::IAM::Role", json!({"RoleName": "app", "AssumeRolePolicyDocument": empty, "Policies": policies})),
        (
            "Grants",
            "AWS::IAM::RolePolicy",
            json!({"RoleName": "app", "PolicyName": "DefaultPolicy", "PolicyDocument": empty}),
        ),
    ];
    account.place_stack(template, &models, json!({"resources": {"Group": member("AWS::EC2::SecurityGroup", &group)}}));
    assert!(!account.adopt(&[]).contains("keeps AWS's values"));

    account.edit_program("logs:Get*", "logs:Put*");
    account.edit_program("fromPort: 22", "fromPort: 21");
    let output = account.sandbox.up().unwrap().all();
    assert!(!output.lines().any(|line| line.contains("warning:") && !line.contains("from $PATH")), "{output}");
    assert_contains(&account.model("AWS::IAM::Role", "app")["Policies"].to_string(), &["logs:Put*", "DefaultPolicy"]);
    let ingress = account.model("AWS::EC2::SecurityGroup", &group)["SecurityGroupIngress"].to_string();
    assert_contains(&ingress, &[r#""FromPort":21"#, r#""FromPort":5432"#]);
}

#[test]
fn scaled_service_keeps_its_count() {
    let account = Templates::new(&[]);
    let template = "
Resources:
  Web: {Type: AWS::ECS::Service, Properties: {Cluster: main, DesiredCount: 2, HealthCheckGracePeriodSeconds: 30}}
  Fixed: {Type: AWS::ECS::Service, Properties: {Cluster: main, DesiredCount: 2}}";
    let service =
        json!({"ServiceName": "web", "Cluster": "main", "DesiredCount": 14, "HealthCheckGracePeriodSeconds": 30});
    let models = [
        ("Web", "AWS::ECS::Service", service),
        ("Fixed", "AWS::ECS::Service", json!({"ServiceName": "fixed", "Cluster": "main", "DesiredCount": 2})),
    ];
    account.place_stack(template, &models, json!({}));
    account.convert_stack();
    let program = account.read("Main.yaml");
    assert_contains(
        &program,
        &["desiredCount: AWS's value; the template has 2.", "edits have no effect", "desiredCount: 14"],
    );
    assert_eq!(program.matches("ignoreChanges").count(), 1, "{program}");
    assert_contains(&account.read("adoption.txt"), &["desiredCount: AWS has 14; the template has 2"]);

    let web = || {
        account
            .cloud
            .resources("AWS::ECS::Service")
            .unwrap()
            .into_iter()
            .find(|it| it.1["ServiceName"] == "web")
            .unwrap()
    };
    let scale = |count| {
        account.cloud.drift(
            "AWS::ECS::Service",
            &web().0,
            &json!([{"op": "add", "path": "/DesiredCount", "value": count}]),
        )
    };
    scale(15).unwrap();
    assert!(account.import().ok);
    account.assert_first_up_changes_nothing();
    scale(16).unwrap();
    account.edit_program("Seconds: 30", "Seconds: 60");
    account.sandbox.succeed(&["up", "--yes", "--refresh"]).unwrap();
    assert_eq!((&web().1["DesiredCount"], &web().1["HealthCheckGracePeriodSeconds"]), (&json!(16), &json!(60)));
}

#[test]
fn change_after_the_conversion_stops_the_import() {
    let account = Templates::new(&[]);
    let template = "Resources: {Logs: {Type: AWS::Logs::LogGroup, Properties: {RetentionInDays: 7}}}";
    let models = [("Logs", "AWS::Logs::LogGroup", json!({"LogGroupName": "logs", "RetentionInDays": 7}))];
    account.place_stack(template, &models, json!({}));
    account.convert_stack();
    account.write("adoption.txt", &format!("\u{feff}{}", account.read("adoption.txt").replace('\n', "\r\n")));
    account
        .cloud
        .drift("AWS::Logs::LogGroup", "logs", &json!([{"op": "add", "path": "/RetentionInDays", "value": 365}]))
        .unwrap();
    let import = ["import", "--cwd", "release", "--from", "cloudformation", "--yes", "--", "--stack", "shop"];
    let output = account.sandbox.run(&import).unwrap();
    assert!(!output.ok && account.imported().is_empty());
    assert_contains(&output.all(), &["AWS has changed since the conversion", "`Logs`"]);

    account.write("adoption.txt", &account.read("adoption.txt").replace("stack/shop/", "stack/shop-dev/"));
    assert_contains(&account.import().all(), &["the program was converted from another stack"]);
}

#[test]
fn masked_text_is_restored_in_the_program_and_the_release() {
    let account = Templates::new(&[]);
    let template = "
Resources:
  Logs: {Type: AWS::Logs::LogGroup}
  Greeting:
    Type: AWS::SSM::Parameter
    Properties:
      Type: String
      Value: !Sub 'Gr??e an ${Logs}?'"
        .to_owned()
        + &function_template("{}").replace("S3Bucket: code, S3Key: app.zip", "ZipFile: 'print(\"Gr??e\")'");
    let models = [
        ("Logs", "AWS::Logs::LogGroup", json!({"LogGroupName": "logs"})),
        ("Greeting", "AWS::SSM::Parameter", json!({"Type": "String", "Value": "Grüße an logs?"})),
        ("App", "AWS::Lambda::Function", function(&json!({}))),
    ];
    account.place_stack(&template, &models, json!({}));
    let warnings = account.adopt(&[]);
    assert!(warnings.contains("a `?` in `App`") && !warnings.contains("a `?` in `Greeting`"), "{warnings}");
    assert_contains(&account.read("Main.yaml"), &["Grüße an ${"]);
    assert_contains(&account.read("release/template.json"), &[r#""Value": "Grüße an logs?""#]);
}

#[test]
fn secret_is_not_reset_to_the_placeholder() {
    let account = Templates::new(&[]);
    let template = "
Resources:
  Key: {Type: AWS::SecretsManager::Secret, Properties: {Description: old, SecretString: replace-me}}";
    let secret = json!({"Name": "key", "Description": "edited", "SecretString": PASSWORD});
    account.place_stack(template, &[("Key", "AWS::SecretsManager::Secret", secret)], json!({}));
    account.adopt(&[]);
    account.edit_program("description: edited", "description: again");
    account.sandbox.up().unwrap();
    let mutations = format!("{:?}", account.cloud.mutations().unwrap());
    assert!(mutations.contains("again") && !mutations.contains("SecretString"), "{mutations}");
}

#[test]
fn values_from_secrets_become_config_and_matching_references_stay() {
    let account = Templates::new(&[]);
    let variables = "{URL: !Sub 'db://app:${Password}@${Logs}', VIA: !Sub 'old://${Password}', LOGS: !Ref Logs, LEVEL: info, \
                     KEY: '{{resolve:secretsmanager:vendor:SecretString:key}}'}";
    let template = "
Parameters: {Password: {Type: String, NoEcho: true}}
Resources:
  Logs: {Type: AWS::Logs::LogGroup}"
        .to_owned()
        + &function_template(variables)
        + "\n      Description: old";
    let secrets = [
        ("password", PASSWORD),
        ("appVia", "new://rotated-value"),
        ("appCopy", &format!("copy of {PASSWORD}")),
        ("appApiToken", "added-by-hand"),
        ("vendorKey", "before-rotation"),
    ];
    let actual = json!({
        "URL": format!("db://app:{PASSWORD}@logs"), "VIA": secrets[1].1, "COPY": secrets[2].1, "API_TOKEN": secrets[3].1,
        "KEY": secrets[4].1, "LOGS": "logs", "LEVEL": "debug",
    });
    let mut app = function(&actual);
    app["Description"] = "${debug} {{resolve:ssm:x}}".into();
    let models =
        [("Logs", "AWS::Logs::LogGroup", json!({"LogGroupName": "logs"})), ("App", "AWS::Lambda::Function", app)];
    account.place_stack(&template, &models, json!({"parameters": {"Password": {"value": PASSWORD, "noEcho": true}}}));
    let warnings = account.adopt(&secrets);
    let program = account.read("Main.yaml");
    assert_contains(&program, &["db://app:${password}@${", r#"LEVEL: AWS's value; the template has "info""#]);
    assert_contains(&account.read("adoption.txt"), &["VIA: AWS has another value; the template has a secret"]);
    let state = account.sandbox.export().unwrap().to_string();
    for text in [warnings, program, account.read("adoption.txt"), account.read("release/template.json"), state] {
        assert!(secrets.iter().all(|(_, secret)| !text.contains(secret)), "{text}");
    }
}

#[test]
fn name_from_a_secret_stays_out_of_the_project() {
    let account = Templates::new(&[]);
    let template = "
Parameters: {Name: {Type: String, NoEcho: true}}
Resources: {Logs: {Type: AWS::Logs::LogGroup, Properties: {LogGroupName: !Ref Name}}}";
    let parameters = json!({"parameters": {"Name": {"value": PASSWORD, "noEcho": true}}});
    account.place_stack(template, &[("Logs", "AWS::Logs::LogGroup", json!({"LogGroupName": PASSWORD}))], parameters);
    let warnings = account.adopt(&[("name", PASSWORD)]);
    let files = ["Main.yaml", "adoption.txt", "release/release.sh"].map(|file| account.read(file));
    assert!(files.iter().chain([&warnings]).all(|text| !text.contains(PASSWORD)), "{files:?} {warnings}");
}

#[test]
fn hidden_write_only_value_is_sent_only_once_it_changes() {
    let account = Templates::new(&[]);
    let template = "
Parameters: {Password: {Type: String, NoEcho: true}}
Resources:
  User: {Type: AWS::IAM::User, Properties: {LoginProfile: {Password: !Ref Password, PasswordResetRequired: false}}}";
    let user = json!({"UserName": "ana", "LoginProfile": {"Password": PASSWORD, "PasswordResetRequired": false}});
    let parameters = json!({"parameters": {"Password": {"value": PASSWORD, "noEcho": true}}});
    account.place_stack(template, &[("User", "AWS::IAM::User", user)], parameters);
    account.convert_and_import(&[("password", PASSWORD)]);
    account.sandbox.succeed(&["refresh", "--yes"]).unwrap();
    account.assert_first_up_changes_nothing();
    account.sandbox.configure("password", "another-password", true).unwrap();
    account.sandbox.up().unwrap();
    assert_contains(&format!("{:?}", account.cloud.mutations().unwrap()), &["another-password"]);
}

#[test]
fn retained_instance_survives_a_newer_image_and_an_edit() {
    let account = Templates::new(&[]);
    let template = "
Resources:
  Host:
    Type: AWS::EC2::Instance
    DeletionPolicy: Retain
    UpdateReplacePolicy: Retain
    Properties: {ImageId: '{{resolve:ssm:/ami/latest}}'}";
    account.create("AWS::SSM::Parameter", &json!({"Name": "/ami/latest", "Type": "String", "Value": "ami-new"}));
    account.place_stack(template, &[("Host", "AWS::EC2::Instance", json!({"ImageId": "ami-old"}))], json!({}));
    account.convert_and_import(&[]);
    assert_contains(&account.read("Main.yaml"), &[r#"the template has "{{resolve:ssm:/ami/latest}}""#]);
    assert_contains(&account.read("release/template.json"), &[r#""ImageId": "ami-old""#]);

    account.edit_program("imageId: ami-old", "imageId: ami-new");
    let output = account.sandbox.run(&["up", "--yes", "--skip-preview"]).unwrap();
    assert!(!output.ok && output.all().contains("marked for protection"), "{}", output.all());
    account.edit_program("imageId: ami-new", "imageId: ami-old");
    account.assert_first_up_changes_nothing();
}

#[test]
fn only_tags_that_every_resource_has_become_default_tags() {
    let account = Templates::new(&[]);
    let template = "
Resources:
  Full: {Type: AWS::Logs::LogGroup, Properties: {Tags: [{Key: own, Value: '1'}]}}
  Partial: {Type: AWS::Logs::LogGroup}";
    let group = |name: &str, tags: &[(&str, &str)]| json!({"LogGroupName": name, "Tags": Vec::from_iter(tags.iter().map(|(key, value)| json!({"Key": key, "Value": value})))});
    let models = [
        ("Full", "AWS::Logs::LogGroup", group("full", &[("team", "sales"), ("own", "1"), ("cost", "42")])),
        ("Partial", "AWS::Logs::LogGroup", group("partial", &[("team", "support")])),
    ];
    account.place_stack(template, &models, json!({"tags": {"team": "sales", "cost": "42"}}));
    assert_contains(&account.adopt(&[]), &["the stack's tag `cost` is not in `defaultTags`, because `Partial`"]);
    assert!(account.read("Pulumi.yaml").contains("team") && !account.read("Pulumi.yaml").contains("cost"));
    account.sandbox.succeed(&["up", "--yes", "--refresh"]).unwrap();
    assert!(account.cloud.mutations().unwrap().is_empty());
}

#[test]
fn instances_of_one_policy_keep_their_own_documents() {
    let account = Templates::new(&[]);
    let template = "
Parameters: {Roles: {Type: CommaDelimitedList}}
Resources:
  Read:
    Type: AWS::IAM::Policy
    Properties: {PolicyName: read, Roles: !Ref Roles, PolicyDocument: {Statement: [{Effect: Allow, Action: [a], Resource: r}]}}
  Logs: {Type: AWS::Logs::LogGroup, DependsOn: Read}";
    for (role, resource) in [("one", "r"), ("two", "other")] {
        let document = json!({"Statement": [{"Effect": "Allow", "Action": "a", "Resource": resource}]});
        account.create(
            "AWS::IAM::RolePolicy",
            &json!({"RoleName": role, "PolicyName": "read", "PolicyDocument": document}),
        );
    }
    let rest = json!({"parameters": {"Roles": {"value": "one,two,gone"}}, "resources": {"Read": member("AWS::IAM::Policy", "x")}});
    account.place_stack(template, &[("Logs", "AWS::Logs::LogGroup", json!({}))], rest);
    assert_contains(&account.adopt(&[]), &["`Read-gone` (AWS::IAM::RolePolicy) is omitted"]);
    assert_eq!(account.imported().into_keys().collect::<Vec<_>>(), ["Logs", "Read-one", "Read-two"]);
    assert_eq!(account.read("adoption.txt").matches("AWS has").count(), 1, "{}", account.read("adoption.txt"));
}

#[test]
fn other_spellings_are_no_difference() {
    let account = Templates::new(&[]);
    let template = "
Resources:
  Route:
    Type: AWS::ApiGatewayV2::Route
    Properties: {ApiId: api, RouteKey: $connect, RequestParameters: {route.request.header.x: {Required: 'true'}}}
  Flow:
    Type: AWS::StepFunctions::StateMachine
    Properties: {RoleArn: 'arn:aws:iam::123456789012:role/app', Definition: {StartAt: Done, States: {Done: {Type: Succeed}}}}
  Queue:
    Type: AWS::SQS::Queue
    Properties: {DelaySeconds: '5', RedrivePolicy: {maxReceiveCount: '3', deadLetterTargetArn: 'arn:aws:sqs:dead'}}";
    let route = json!({"ApiId": "api", "RouteKey": "$connect", "RequestParameters": {"route.request.header.x": {"Required": true}}});
    let definition = "{\n \"States\": {\"Done\": {\"Type\": \"Succeed\"}},\n \"StartAt\": \"Done\"\n}";
    let redrive = json!({"maxReceiveCount": 3, "deadLetterTargetArn": "arn:aws:sqs:dead"});
    let models = [
        ("Route", "AWS::ApiGatewayV2::Route", route),
        ("Flow", "AWS::StepFunctions::StateMachine", json!({"RoleArn": ROLE, "DefinitionString": definition})),
        ("Queue", "AWS::SQS::Queue", json!({"DelaySeconds": 5, "RedrivePolicy": redrive})),
    ];
    account.place_stack(template, &models, json!({}));
    account.adopt(&[]);
    assert!(!account.read("adoption.txt").contains("AWS has"), "{}", account.read("adoption.txt"));
    account.sandbox.succeed(&["up", "--yes", "--refresh"]).unwrap();
    assert!(account.cloud.mutations().unwrap().is_empty());
}

#[test]
fn physical_id_can_be_one_part_of_the_identifier() {
    let account = Templates::new(&[]);
    let template = "
Resources:
  Version:
    Type: AWS::ElasticBeanstalk::ApplicationVersion
    Properties: {ApplicationName: app, SourceBundle: {S3Bucket: b, S3Key: k}}
  Environment: {Type: AWS::ElasticBeanstalk::Environment, Properties: {ApplicationName: app, VersionLabel: !Ref Version}}
  Alias: {Type: AWS::Bedrock::AgentAlias, Properties: {AgentId: AGENT12345, AgentAliasName: live}}
  Note: {Type: AWS::SSM::Parameter, Properties: {Type: String, Value: !Ref Alias}}";
    let version = json!({"ApplicationName": "app", "SourceBundle": {"S3Bucket": "b", "S3Key": "k"}});
    let version = account.create("AWS::ElasticBeanstalk::ApplicationVersion", &version);
    // The table has no row for this type.
    let alias = account.create("AWS::Bedrock::AgentAlias", &json!({"AgentId": "AGENT12345", "AgentAliasName": "live"}));
    let [label, alias_id] = [&version, &alias].map(|identifier| identifier.split_once('|').unwrap().1);
    let models = [
        ("Environment", "AWS::ElasticBeanstalk::Environment", json!({"ApplicationName": "app", "VersionLabel": label})),
        ("Note", "AWS::SSM::Parameter", json!({"Type": "String", "Value": alias_id})),
    ];
    let resources = json!({
        "Version": member("AWS::ElasticBeanstalk::ApplicationVersion", label),
        "Alias": member("AWS::Bedrock::AgentAlias", alias_id),
    });
    account.place_stack(template, &models, json!({"resources": resources}));
    account.adopt(&[]);
    assert_eq!([&account.imported()["Version"], &account.imported()["Alias"]], [&version, &alias]);
    let program = account.read("Main.yaml");
    assert!(!program.contains(label) && !program.contains(alias_id), "{program}");
}

#[test]
fn free_values_that_differ_from_the_template_reach_no_file() {
    let account = Templates::new(&[]);
    let variables =
        "{DATABASE_URL: unset, SIGNING_KEY: unset, VENDOR: !Ref Vendor, LEVEL: info, API_TOKEN: in-the-template}";
    let template = "Parameters: {Vendor: {Type: String}}\nResources:".to_owned() + &function_template(variables);
    let secrets = [
        ("appDatabaseUrl", "postgres://app:midsummer@db/shop"),
        ("appSigningKey", "pem -----BEGIN PRIVATE KEY----- midwinter"),
        ("vendor", "Zk3Jq8Lm2Xv9"),
    ];
    let actual = json!({
        "DATABASE_URL": secrets[0].1,
        "SIGNING_KEY": secrets[1].1,
        "VENDOR": secrets[2].1,
        "LEVEL": "debug",
        "API_TOKEN": "in-the-template",
    });
    let parameters = json!({"parameters": {"Vendor": {"value": secrets[2].1}}});
    account.place_stack(&template, &[("App", "AWS::Lambda::Function", function(&actual))], parameters);
    let output = account.adopt(&secrets);
    let files =
        ["Main.yaml", "adoption.txt", "release/template.json", "release/release.sh"].map(|file| account.read(file));
    let all = [files.concat(), output, account.sandbox.export().unwrap().to_string()].concat();
    assert_contains(&all, &["LEVEL: debug", "the template's `API_TOKEN` looks like a credential"]);
    assert_eq!(["midsummer", "midwinter", secrets[2].1].iter().find(|it| all.contains(**it)), None);
}
