//! The program of an account that is in use: its secrets, its first edits, and its relation to the import.

use serde_json::json;
use tests::harness::cloud::ACCOUNT;

use super::column;
use crate::convert::{Templates, assert_contains, assert_fails};

const LOG_GROUP: &str = "AWS::Logs::LogGroup";
const LOG_GROUPS: [&str; 2] = ["--type", "logs:LogGroup"];
const UP: [&str; 3] = ["up", "--yes", "--skip-preview"];

impl Templates {
    /// Converts the log groups with these names, and creates the stack.
    fn with_log_groups(names: &[&str]) -> Self {
        let account = Self::new(&[]);
        for name in names {
            account.create(LOG_GROUP, &json!({"LogGroupName": name, "RetentionInDays": 7}));
        }
        assert!(account.convert(&[&["--discover"], &LOG_GROUPS[..]].concat()).ok);
        account.sandbox.init_stack().unwrap();
        account
    }

    fn edit_main(&self, from: &str, to: &str) {
        let program = self.read("Main.yaml");
        assert_contains(&program, &[from]);
        self.write("Main.yaml", &program.replace(from, to));
    }

    fn replace_log_group(&self, from: &str, to: &str) {
        self.edit_main(&format!("logGroupName: {from}"), &format!("logGroupName: {to}"));
        self.edit_main("protect: true", "protect: false");
        self.sandbox.succeed(&["state", "unprotect", "--all", "--yes"]).unwrap();
        self.sandbox.allow_losses().unwrap();
        self.sandbox.succeed(&UP).unwrap();
    }
}

#[test]
fn derived_values_are_not_declared_so_the_first_edits_work() {
    let account = Templates::new(&[]);
    let instance = json!({"ImageId": "ami-1", "SecurityGroupIds": ["sg-1"], "SecurityGroups": ["web"]});
    let instance = account.create("AWS::EC2::Instance", &instance);
    let rule = json!({"GroupId": "sg-1", "GroupName": "web", "IpProtocol": "tcp", "FromPort": 80, "ToPort": 80});
    account.create("AWS::EC2::SecurityGroupIngress", &rule);
    account.take_over(&["--type", "ec2:Instance,ec2:SecurityGroupIngress"], &[]);
    assert!(!account.read("Main.yaml").contains("web"));

    account.edit_main("[sg-1]", "[sg-1, sg-2]");
    account.edit_main("Port: 80", "Port: 443");
    account.edit_main("protect: true", "protect: false");
    account.sandbox.succeed(&["state", "unprotect", "--all", "--yes"]).unwrap();
    account.sandbox.up().unwrap();
    let [rule] = &account.models("AWS::EC2::SecurityGroupIngress")[..] else { panic!() };
    assert!(rule["FromPort"] == 443 && rule.get("GroupName").is_none(), "{rule}");
    let names = json!([{"op": "add", "path": "/SecurityGroups/-", "value": "admin"}]);
    account.cloud.drift("AWS::EC2::Instance", &instance, &names).unwrap();
    account.sandbox.succeed(&["preview", "--refresh", "--expect-no-changes"]).unwrap();
}

#[test]
fn program_has_only_what_its_language_accepts() {
    let account = Templates::new(&[]);
    for name in ["plain", "secure"] {
        account.create("AWS::SSM::Parameter", &json!({"Name": name, "Type": "String", "Value": "on"}));
    }
    let secure = json!([{"op": "replace", "path": "/Type", "value": "SecureString"}]);
    account.cloud.drift("AWS::SSM::Parameter", "secure", &secure).unwrap();
    account.create("AWS::SecretsManager::Secret", &json!({"Name": "key"}));
    let layer = json!({"LayerName": "tools", "Content": {"S3Bucket": "code", "S3Key": "tools.zip"}});
    account.create("AWS::Lambda::LayerVersion", &layer);
    let [(layer, _)] = &account.cloud.resources("AWS::Lambda::LayerVersion").unwrap()[..] else { panic!() };
    let filters =
        ["--type", "ssm:Parameter,secretsmanager:Secret", "--resource", &format!("lambda:LayerVersion={layer}")];
    let name = column(&account.discover(&filters), "resources", "name")[0].to_owned();
    let output =
        account.take_over(&filters, &[(&format!("{name}S3Bucket"), "code"), (&format!("{name}S3Key"), "tools.zip")]);
    assert_contains(
        &output,
        &["1 that no program can declare: AWS::SSM::Parameter: its `type` cannot be `SecureString`"],
    );
    let program = account.read("Main.yaml");
    assert_contains(
        &program,
        &["AWS does not return secretString", concat!("SDK of aws-native ", env!("CARGO_PKG_VERSION"))],
    );
    assert!(!program.contains("secure") && !output.contains("YAML host cannot run"), "{output}\n{program}");
}

#[test]
fn write_only_enum_is_a_choice_between_its_members() {
    let account = Templates::new(&[]);
    let model = json!({"Name": "orders", "ApplicationIdentifier": "app-0123456789", "EnvironmentIdentifier": "env-0123456789", "EndpointType": "URL"});
    let service = account.create("AWS::RefactorSpaces::Service", &model);
    let filters = ["--resource", &format!("refactorspaces:Service={service}")];
    assert!(account.command(&[&["convert", "--discover", "--out", "pcl"], &filters[..]].concat()).ok);
    assert_contains(&account.read("pcl/main.pp"), &[r#"EndpointType == "LAMBDA" ? "LAMBDA" : "URL""#]);
}

#[test]
fn optional_output_fills_a_required_input_as_the_id_or_after_a_test_for_null() {
    let account = Templates::new(&[]);
    account.create("AWS::S3::Bucket", &json!({"BucketName": "photos"}));
    account.create("AWS::S3::BucketPolicy", &json!({"Bucket": "photos", "PolicyDocument": {"Version": "2012-10-17"}}));
    account.create("AWS::SQS::Queue", &json!({"QueueName": "jobs"}));
    let dimensions = json!([{"Name": "QueueName", "Value": "jobs"}]);
    account.create("AWS::CloudWatch::Alarm", &json!({"Namespace": "AWS/SQS", "Dimensions": dimensions}));
    let filters = ["--type", "s3:Bucket,s3:BucketPolicy,sqs:Queue,cloudwatch:Alarm"];
    assert!(account.command(&[&["convert", "--discover", "--out", "pcl"], &filters[..]].concat()).ok);
    let expected = ["bucket = photosBucket.id", r#"jobsQueue.queueName == null ? "" : jobsQueue.queueName"#];
    assert_contains(&account.read("pcl/main.pp"), &expected);
    account.take_over(&filters, &[]);
}

#[test]
fn free_values_and_typed_credentials_reach_no_file() {
    let account = Templates::new(&[]);
    let secrets = [
        ("partnerApiKeyValue", "anExampleOfAnApiKeyValue"),
        ("workerFunctionStripeKey", "stripes"),
        ("workerFunctionDbPass", "midsummer"),
        ("workerFunctionSecretKeyBase", "0f3a9c"),
        ("workerFunctionStore", "Server=db;Password=midwinter"),
        ("workerFunctionVendor", "Zk3Jq8Lm2Xv9"),
    ];
    account.create("AWS::ApiGateway::ApiKey", &json!({"Name": "partner", "Value": secrets[0].1}));
    let names = ["STRIPE_KEY", "DB_PASS", "SECRET_KEY_BASE", "STORE", "VENDOR"];
    let variables = names.into_iter().zip(secrets[1..].iter().map(|it| it.1)).chain([("LEVEL", "info")]);
    let function = json!({
        "FunctionName": "worker",
        "Role": format!("arn:aws:iam::{ACCOUNT}:role/worker"),
        "Code": {"S3Bucket": "code", "S3Key": "worker.zip"},
        "Environment": {"Variables": variables.collect::<serde_json::Value>()},
    });
    account.create("AWS::Lambda::Function", &function);
    let output = account.take_over(&["--type", "apigateway:ApiKey,lambda:Function"], &secrets);
    let files = ["Main.yaml", "Pulumi.yaml", "discovery.json"].map(|file| account.read(file)).concat();
    let all = [files, output, account.sandbox.export().unwrap().to_string()].concat();
    assert_contains(&all, &["LEVEL: info"]);
    assert_eq!(secrets.iter().find(|(_, value)| all.contains(value)), None);
}

#[test]
fn first_up_keeps_a_count_that_has_scaled_since_the_conversion() {
    let account = Templates::new(&[]);
    let service =
        account.create("AWS::ECS::Service", &json!({"ServiceName": "web", "Cluster": "prod", "DesiredCount": 2}));
    let target = json!({
        "ServiceNamespace": "ecs",
        "ResourceId": "service/prod/web",
        "ScalableDimension": "ecs:service:DesiredCount",
        "MinCapacity": 1,
        "MaxCapacity": 4,
    });
    account.create("AWS::ApplicationAutoScaling::ScalableTarget", &target);
    // The target scales the service even if the program does not declare it.
    let filters = ["--type", "ecs:Service"];
    assert!(account.convert(&[&["--discover"], &filters[..]].concat()).ok);
    account.sandbox.init_stack().unwrap();
    let patch = json!([{"op": "replace", "path": "/DesiredCount", "value": 3}]);
    account.cloud.drift("AWS::ECS::Service", &service, &patch).unwrap();
    assert!(account.import_discovered(&filters).ok);
    account.sandbox.succeed(&UP).unwrap();
    assert!(account.discovered().len() == 1 && account.cloud.mutations().unwrap().is_empty());
}

#[test]
fn up_before_the_import_creates_nothing() {
    let account = Templates::with_log_groups(&["orders"]);
    let refused = account.sandbox.run(&UP).unwrap();
    assert!(!refused.ok);
    assert_contains(&refused.all(), &["runPulumiImportFirst", "not imported yet", "-- --config-stack dev --discover"]);
    assert!(account.import_discovered(&LOG_GROUPS).ok);
    account.sandbox.succeed(&UP).unwrap();

    account.create(LOG_GROUP, &json!({"LogGroupName": "later"}));
    assert!(account.convert(&[&["--force", "--discover"], &LOG_GROUPS[..]].concat()).ok);
    let refused = account.sandbox.run(&UP).unwrap();
    assert!(!refused.ok && refused.all().contains("runPulumiImportFirst2"), "{}", refused.all());
    assert!(account.cloud.mutations().unwrap().is_empty());
}

#[test]
fn destroy_before_the_first_up_sends_the_guard_no_event() {
    let account = Templates::with_log_groups(&["orders"]);
    assert!(account.import_discovered(&LOG_GROUPS).ok);
    account.sandbox.succeed(&["state", "unprotect", "--all", "--yes"]).unwrap();
    account.sandbox.succeed(&["destroy", "--yes", "--skip-preview"]).unwrap();
    assert!(account.sandbox.state().unwrap().is_empty());
}

#[test]
fn removed_resource_is_not_imported_and_a_changed_one_shows_in_the_preview() {
    let account = Templates::with_log_groups(&["orders", "terraform"]);
    let program = account.read("Main.yaml");
    account.write("Main.yaml", program.split("  terraformLogGroup:").next().unwrap());
    account.write("removed.yaml", &program);
    let patch = json!([{"op": "replace", "path": "/RetentionInDays", "value": 14}]);
    account.cloud.drift(LOG_GROUP, "orders", &patch).unwrap();
    let imported = account.import_discovered(&LOG_GROUPS);
    assert!(imported.ok, "{}", imported.all());
    assert_contains(&imported.all(), &["the import skips terraformLogGroup", "may not match ordersLogGroup"]);
    assert!(account.discovered().len() == 1 && account.cloud.mutations().unwrap().is_empty());
    let [step] = &account.sandbox.preview().unwrap().steps[..] else { panic!() };
    assert!(step.operation == "update" && step.changes.keys().eq(["retentionInDays"]), "{step:?}");
}

#[test]
fn resource_that_is_restored_after_the_import_is_not_created() {
    let account = Templates::with_log_groups(&["orders", "terraform"]);
    let program = account.read("Main.yaml");
    account.write("Main.yaml", program.split("  terraformLogGroup:").next().unwrap());
    assert!(account.import_discovered(&LOG_GROUPS).ok);
    account.sandbox.succeed(&UP).unwrap();
    account.write("Main.yaml", &program);
    account.cloud.clear_log().unwrap();
    for command in [&["preview"][..], &UP] {
        let refused = account.sandbox.run(command).unwrap();
        assert!(!refused.ok && refused.all().contains("was skipped by the import"), "{}", refused.all());
    }
    assert!(account.cloud.mutations().unwrap().is_empty());
    assert!(account.import_discovered(&LOG_GROUPS).ok);
    account.replace_log_group("terraform", "own");
}

#[test]
fn resource_of_the_stack_is_never_imported_under_a_second_name() {
    let account = Templates::with_log_groups(&["a-b", "orders"]);
    let convert = |filters: &[&str]| {
        let converted = account.convert(&[&["--force", "--discover"], filters].concat());
        assert!(converted.ok, "{}", converted.all());
    };
    assert!(account.import_discovered(&LOG_GROUPS).ok);
    account.replace_log_group("orders", "sales");
    let imported = account.import_discovered(&LOG_GROUPS);
    assert!(imported.ok && !imported.all().contains("the import skips"), "{}", imported.all());
    // The narrower conversion forgets `a-b`, whose namesake then changes the name that it would get.
    convert(&["--resource", "logs:LogGroup=sales"]);
    account.create(LOG_GROUP, &json!({"LogGroupName": "a.b"}));
    convert(&LOG_GROUPS);
    let program = account.read("Main.yaml");

    let manifest = account.read("discovery.json");
    account.write("Main.yaml", &program.replace("ordersLogGroup", "salesLogGroup"));
    account.write("discovery.json", &manifest.replace("ordersLogGroup", "salesLogGroup"));
    assert_contains(&account.import_discovered(&LOG_GROUPS).all(), &["under other names: salesLogGroup"]);
    account.write("Main.yaml", &program);
    account.write("discovery.json", &manifest);

    assert!(account.import_discovered(&LOG_GROUPS).ok);
    let state = account.discovered();
    let name_of = |id| state.iter().find(|it| it["id"] == id).unwrap()["urn"].as_str().unwrap().rsplit("::").next();
    assert_eq!((state.len(), name_of("sales"), name_of("a-b")), (3, Some("ordersLogGroup"), Some("aBLogGroup")));
    assert!(account.sandbox.preview().unwrap().is_empty());
}

#[test]
fn import_without_the_manifest_fails_in_a_converted_program_and_warns_in_another() {
    let account = Templates::with_log_groups(&["orders"]);
    std::fs::remove_file(account.sandbox.program().join("discovery.json")).unwrap();
    let refused = account.import_discovered(&LOG_GROUPS);
    assert!(!refused.ok && refused.all().contains("which lists its resources, is missing"), "{}", refused.all());

    account.write("Main.yaml", &format!("resources:\n  own-group:\n    type: aws-native:{}\n", LOG_GROUPS[1]));
    account.sandbox.succeed(&UP).unwrap();
    let imported = account.import_discovered(&LOG_GROUPS);
    assert_contains(&imported.all(), &["adds 1 resource, all that the filters select: ordersLogGroup"]);
    assert!(imported.ok && account.discovered().len() == 2, "{}", imported.all());
}

#[test]
fn error_for_a_missing_resource_advises_the_import_only_with_other_filters() {
    let account = Templates::with_log_groups(&["orders", "sales"]);
    let narrower = account.import_discovered(&["--resource", "logs:LogGroup=orders"]).all();
    assert_contains(&narrower, &["did not find: salesLogGroup", "--discover --type logs:LogGroup`, which has"]);
    account.cloud.reset().unwrap();
    account.create(LOG_GROUP, &json!({"LogGroupName": "orders", "RetentionInDays": 7}));
    let gone = account.import_discovered(&LOG_GROUPS);
    assert_contains(&gone.all(), &["did not find: salesLogGroup", "remove from the program what is gone"]);
    assert!(!gone.ok && !gone.all().contains("pulumi import"), "{}", gone.all());
}

#[test]
fn new_stack_imports_nothing_and_creates_its_own_resources() {
    let account = Templates::with_log_groups(&["orders"]);
    account.sandbox.configure("aws-native:region", "us-east-1", false).unwrap();
    account.cloud.clear_log().unwrap();
    assert!(account.import_discovered(&["--new-stack"]).ok);
    assert!(account.discovered().is_empty() && account.cloud.requests().unwrap().is_empty());
    account.sandbox.succeed(&UP).unwrap();
    assert_eq!(account.cloud.all_resources().unwrap().len(), 2);
    account.sandbox.succeed(&["state", "unprotect", "--all", "--yes"]).unwrap();
    account.sandbox.succeed(&["destroy", "--yes", "--skip-preview"]).unwrap();
    assert_eq!(account.models(LOG_GROUP).len(), 1);
}

#[test]
fn filters_exclude_types_services_and_tags() {
    let account = Templates::new(&[]);
    for tool in ["terraform", "none"] {
        let model = json!({"Name": tool, "ProtocolType": "HTTP", "Tags": {"tool": tool}});
        let api = account.create("AWS::ApiGatewayV2::Api", &model);
        account.create("AWS::ApiGatewayV2::Route", &json!({"ApiId": api, "RouteKey": "GET /items"}));
        account.create("AWS::ApiGatewayV2::Stage", &json!({"ApiId": api, "StageName": "prod"}));
    }
    account.create("AWS::SQS::Queue", &json!({"QueueName": "jobs"}));
    let excluded =
        ["--exclude-service", "sqs", "--exclude-type", "apigatewayv2:Stage", "--exclude-tag", "tool=terraform"];
    let result = account.discover(&[&["--service", "apigatewayv2,sqs"], &excluded[..]].concat());
    assert_eq!(column(&result, "resources", "name"), ["noneApi", "noneGetItemsRoute"]);
    assert_eq!(column(&result, "leftOut", "owner"), ["excluded"; 2]);
    assert_fails(&account.command(&["discover", "--exclude-type", "s3:Buckett"]), &["unknown resource type"]);
}

impl Templates {
    #[track_caller]
    fn import_into(&self, stack: &str) -> String {
        let command = ["import", "--stack", stack, "--from", "cloudformation", "--generate-code=false", "--yes"];
        let arguments = ["--skip-preview", "--", "--config-stack", stack, "--discover"];
        self.sandbox.succeed(&[&command[..], &arguments, &LOG_GROUPS].concat()).unwrap().all()
    }
}

#[test]
fn import_into_a_second_stack_warns_whichever_is_selected() {
    const WARNING: &str = "the stack dev manages some of these resources already";
    let account = Templates::with_log_groups(&["orders"]);
    account.import_into("dev");
    account.sandbox.succeed(&["stack", "init", "other"]).unwrap();
    for name in ["dev", "organization/dev"] {
        assert!(!account.import_into(name).contains(WARNING), "{name}");
    }
    account.sandbox.succeed(&["stack", "select", "dev"]).unwrap();
    assert_contains(&account.import_into("other"), &[WARNING]);
    assert!(!account.has(".gitignore"), "the import has no secret");
}

#[test]
fn names_in_the_selected_stack_do_not_keep_another_from_importing() {
    let account = Templates::with_log_groups(&["orders"]);
    assert!(account.import_discovered(&["--new-stack"]).ok);
    account.edit_main("logGroupName: orders", "logGroupName: trial");
    account.sandbox.succeed(&UP).unwrap();
    account.edit_main("logGroupName: trial", "logGroupName: orders");
    account.sandbox.succeed(&["stack", "init", "prod", "--no-select"]).unwrap();

    account.import_into("prod");
    account.sandbox.succeed(&["preview", "--stack", "prod", "--expect-no-changes"]).unwrap();
}
