//! The secret config that the import of a running stack stores.

use super::*;

const TASK: &str = "AWS::ECS::TaskDefinition";

fn task(variables: &[(&str, Json)]) -> Json {
    let environment: Json = variables.iter().map(|(name, value)| json!({"Name": name, "Value": value})).collect();
    json!({"Family": "web", "ContainerDefinitions": [{"Name": "app", "Image": "nginx", "Environment": environment}]})
}

impl Templates {
    #[track_caller]
    fn import_stack_and_store(&self) -> String {
        let command = ["import", "--from", "cloudformation", "--yes", "--skip-preview", "--generate-code=false", "--"];
        self.sandbox.succeed(&[&command[..], &["--config-stack", "dev", "--stack", "shop"]].concat()).unwrap().all()
    }
}

#[test]
fn import_stores_what_aws_returns_and_asks_for_the_rest() {
    let account = Templates::new(&[]);
    let hidden = json!({"Type": "String", "NoEcho": true});
    let declared = task(&[
        ("LOGIN", json!({"Ref": "Login"})),
        ("VENDORS", json!({"Fn::Join": [",", {"Ref": "Vendors"}]})),
        ("KEY", json!("{{resolve:secretsmanager:vendor:SecretString:key}}")),
    ]);
    let arguments = json!({"TemplateURL": "https://example.com/child.yaml", "Parameters": {"Inner": {"Ref": "Token"}}});
    let template = json!({
        "Parameters": {"Login": hidden, "Token": hidden, "Vendors": {"Type": "CommaDelimitedList"}},
        "Resources": {
            "Web": {"Type": TASK, "Properties": declared},
            "User": {"Type": "AWS::IAM::User", "Properties": {"LoginProfile": {"Password": {"Ref": "Login"}}}},
            "Child": {"Type": "AWS::CloudFormation::Stack", "Properties": arguments},
        },
    });
    let mut inner = task(&[("TOKEN", json!({"Ref": "Inner"})), ("MAX_HEAP", json!("unset"))]);
    inner["Family"] = "jobs".into();
    let child = json!({"Parameters": {"Inner": hidden}, "Resources": {"Jobs": {"Type": TASK, "Properties": inner}}});
    let vendors = "Zk3Jq8Lm2Xv9,acme";
    let mut web = task(&[("LOGIN", json!(PASSWORD)), ("VENDORS", json!(vendors)), ("KEY", json!("before-rotation"))]);
    // The template omits it, so only the state has it.
    web["ContainerDefinitions"][0]["Command"] = json!(["serve", "--requirepass", "midwinter"]);
    let mut jobs = task(&[("TOKEN", json!("midsummer")), ("MAX_HEAP", json!("512m\n"))]);
    jobs["Family"] = "jobs".into();
    let user = account.create("AWS::IAM::User", &json!({"UserName": "ana", "LoginProfile": {"Password": PASSWORD}}));
    let secret = |value: &str| json!({"value": value, "noEcho": true});
    account.place(&json!({
        "shop": {
            "template": template.to_string(),
            "parameters": {"Login": secret(PASSWORD), "Token": secret("midsummer"), "Vendors": {"value": vendors}},
            "resources": {
                "Web": member(TASK, &account.create(TASK, &web)),
                "User": member("AWS::IAM::User", &user),
                "Child": member("AWS::CloudFormation::Stack", "shop-Child-1AB"),
            },
        },
        "shop-Child-1AB": {
            "template": child.to_string(),
            "parameters": {"Inner": secret("midsummer")},
            "resources": {"Jobs": member(TASK, &account.create(TASK, &jobs))},
        },
    }));
    let mut output = account.convert_stack();
    assert_contains(&output, &["-- --config-stack STACK --stack shop", "from config: `childJobsMaxHeap`, `vendorKey`"]);
    assert_contains(&account.read("Main.yaml"), &["of `Child-Jobs` (MAX_HEAP)"]);
    output += &account.import_stack_and_store();
    assert_contains(&account.read(".gitignore"), &["pulumi-import-*.json"]);
    // `login` is also a write-only password, for which the variable's value is only a guess.
    let expected = json!({
        "childJobsMaxHeap": "512m\n",
        "token": "midsummer",
        "vendorKey": "before-rotation",
        "vendors": r#"["Zk3Jq8Lm2Xv9","acme"]"#,
    });
    assert_eq!(account.secret_config(), expected);
    assert_contains(&output, &["enter the value that is in effect: pulumi config set --secret login"]);
    account.sandbox.configure("login", PASSWORD, true).unwrap();
    account.assert_first_up_changes_nothing();
    let files = ["Main.yaml", "Pulumi.dev.yaml", "adoption.txt"].map(|file| account.read(file));
    let all = [files.concat(), output, account.sandbox.export().unwrap().to_string()].concat();
    assert_eq!(
        [PASSWORD, "midsummer", "midwinter", "before-rotation", "Zk3Jq8Lm2Xv9"].iter().find(|it| all.contains(**it)),
        None
    );
}

#[test]
fn parameter_that_the_program_no_longer_reads_is_not_asked_for() {
    let account = Templates::new(&[]);
    let properties = json!({"DisplayName": {"Ref": "DisplayName"}, "TopicName": "alerts"});
    let template = json!({
        "Parameters": {"DisplayName": {"Type": "String"}, "Topic": {"Type": "String", "NoEcho": true}},
        "Resources": {"Alerts": {"Type": "AWS::SNS::Topic", "Properties": properties}},
    });
    // Both keys occur in the program, as the name of an input or a part of one.
    let parameters = json!({"DisplayName": {"value": "Zk3Jq8Lm2Xv9"}, "Topic": {"value": "midsummer", "noEcho": true}});
    let topic = json!({"DisplayName": "Alerts", "TopicName": "alerts"});
    account.place_stack(
        &template.to_string(),
        &[("Alerts", "AWS::SNS::Topic", topic)],
        json!({"parameters": parameters}),
    );
    let output = account.convert_stack();
    assert_contains(&output, &["`DisplayName` is omitted", "`Topic` is omitted"]);
    assert!(!output.contains("--secret displayName") && !output.contains("--secret topic"), "{output}");
    account.import_stack_and_store();
    account.assert_first_up_changes_nothing();
}

#[test]
fn withheld_parameter_in_an_identifier_stays_out_of_the_release_script() {
    const RECORD: &str = "AWS::Route53::RecordSet";
    const STREAM: &str = "AWS::Logs::LogStream";
    const VALUE: &str = "Zk3Jq8Lm2Xv9";
    let account = Templates::new(&[]);
    let zone = account.create("AWS::Route53::HostedZone", &json!({"Name": "example.com"}));
    account.create("AWS::Logs::LogGroup", &json!({"LogGroupName": VALUE}));
    let record = |zone: Json| json!({"HostedZoneId": zone, "Name": "a.example.com", "Type": "A"});
    let stream = |group: Json| json!({"LogGroupName": group, "LogStreamName": "events"});
    assert!(account.create(RECORD, &record(json!(zone))).ends_with("|A|"));
    account.create(STREAM, &stream(json!(VALUE)));
    let template = json!({
        "Parameters": {"ZoneToken": {"Type": "String"}, "Group": {"Type": "String"}},
        "Resources": {
            "Record": {"Type": RECORD, "Properties": record(json!({"Ref": "ZoneToken"}))},
            "Stream": {"Type": STREAM, "Properties": stream(json!({"Ref": "Group"}))},
        },
    });
    let rest = json!({
        "parameters": {"ZoneToken": {"value": zone}, "Group": {"value": VALUE}},
        "resources": {"Record": member(RECORD, "a.example.com"), "Stream": member(STREAM, "events")},
    });
    account.place_stack(&template.to_string(), &[], rest);
    let output = account.convert_stack() + &account.read("release/release.sh");
    assert!(!output.contains(&zone) && !output.contains(VALUE), "{output}");
    assert_contains(&output, &[r#"grep -F -e '"aws-native:"#]);
    account.import_stack_and_store();
    assert_eq!(account.secret_config(), json!({"group": VALUE, "zoneToken": zone}));
    account.assert_first_up_changes_nothing();
}

#[test]
fn numbered_keys_of_a_released_adoption_stay_with_their_variables() {
    let account = Templates::new(&[]);
    let declared = task(&[("SERVICE_NAME", json!("unset")), ("MAX_HEAP", json!("unset"))]);
    let template = json!({"Resources": {"Web": {"Type": TASK, "Properties": declared}}});
    let web = task(&[("SERVICE_NAME", json!("order-authorizer-logging")), ("MAX_HEAP", json!("512m"))]);
    account.place_stack(&template.to_string(), &[("Web", TASK, web)], json!({}));
    account.write_released_project("adoption", &["Main.yaml", "Pulumi.yaml", "adoption.txt"]);
    account.sandbox.init_stack().unwrap();
    account.import_stack_and_store();
    assert_eq!(account.secret_config(), json!({"webValue": "order-authorizer-logging", "webValue2": "512m"}));

    assert!(account.convert(&["--force", "--stack", "shop"]).ok);
    let id = &account.imported()["Web"];
    let patch = json!([{"op": "replace", "path": "/ContainerDefinitions/0/Environment/0/Value", "value": "unset"}]);
    account.cloud.drift(TASK, id, &patch).unwrap();
    account.write("adoption.txt", &account.read("adoption.txt").replace('\n', "\r\n"));
    assert!(account.convert(&["--force", "--stack", "shop"]).ok);
    let program = account.read("Main.yaml");
    assert!(program.contains("${webValue2}") && !program.contains("${webValue}"), "{program}");
}

#[test]
fn added_variable_that_looks_masked_and_a_key_in_an_id_are_not_passed_over() {
    let account = Templates::new(&[]);
    let api = account.create("AWS::AppSync::GraphQLApi", &json!({"Name": "shop", "AuthenticationType": "API_KEY"}));
    let api = account.model("AWS::AppSync::GraphQLApi", &api)["ApiId"].clone();
    let key = account.create("AWS::AppSync::ApiKey", &json!({"ApiId": api}));
    let (api, key) = key.split_once('|').unwrap();
    let arn = format!("arn:aws:appsync:{REGION}:{ACCOUNT}:apis/{api}/apikeys/{key}");
    let stage = |variables: Json| json!({"ApiId": "a1", "StageName": "prod", "StageVariables": variables});
    let template = json!({"Resources": {
        "Key": {"Type": "AWS::AppSync::ApiKey", "Properties": {"ApiId": api}},
        "Stage": {"Type": "AWS::ApiGatewayV2::Stage", "Properties": stage(json!({"level": "info"}))},
    }});
    account.create("AWS::ApiGatewayV2::Stage", &stage(json!({"level": "info", "censor": "****"})));
    let resources =
        json!({"Key": member("AWS::AppSync::ApiKey", &arn), "Stage": member("AWS::ApiGatewayV2::Stage", "prod")});
    account.place_stack(&template.to_string(), &[], json!({"resources": resources}));
    let output = account.convert(&["--stack", "shop"]).all();
    let files = ["Main.yaml", "adoption.txt", "release/release.sh"].map(|file| account.read(file)).concat();
    assert_contains(
        &files,
        &["2 of 2 resources", "stageVariables.censor: omitted, because AWS returns only a placeholder"],
    );
    assert!(!files.contains(key) && !output.contains(key), "{files}{output}");
}
