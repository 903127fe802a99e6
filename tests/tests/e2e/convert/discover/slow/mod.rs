//! The slow tier, which `make test-slow` runs.

mod config;
mod ministack;
mod program;

use super::*;

#[test]
fn demo_discovers_and_imports() {
    let mut output = Vec::new();
    discover::demo(&mut output).unwrap();
    let output = String::from_utf8(output).unwrap();
    assert_contains(
        &output,
        &[
            "1 created by AWS: a service-linked role",
            "owned by the stack shop",
            "-- --stack shop --region eu-west-1",
            "vpcId: ${mainVpc.vpcId}",
            "${invoicesBucket.arn}/*",
            "queueName: invoices",
            "Imported 6 resources",
        ],
    );
}

#[test]
fn entry_of_a_shared_list_is_declared_once_and_a_cycle_is_broken() {
    let account = Templates::new(&[]);
    let vpc = account.create("AWS::EC2::VPC", &json!({"CidrBlock": "10.0.0.0/16"}));
    let group = |name| json!({"GroupName": name, "GroupDescription": name, "VpcId": vpc});
    let [web, database] = ["web", "database"].map(|name| account.create("AWS::EC2::SecurityGroup", &group(name)));
    let rule =
        |port, source| json!({"IpProtocol": "tcp", "FromPort": port, "ToPort": port, "SourceSecurityGroupId": source});
    let mut separate = rule(5432, &web);
    separate["GroupId"] = database.as_str().into();
    account.create("AWS::EC2::SecurityGroupIngress", &separate);
    for (target, source) in [(&web, &database), (&database, &web)] {
        let [(_, model)] = &Vec::from_iter(
            account.cloud.resources("AWS::EC2::SecurityGroup").unwrap().into_iter().filter(|(id, _)| id == target),
        )[..] else {
            panic!("{target}")
        };
        let mut rules = model["SecurityGroupIngress"].as_array().cloned().unwrap_or_default();
        rules.push(rule(22, source));
        let patch = json!([{"op": "add", "path": "/SecurityGroupIngress", "value": rules}]);
        account.cloud.drift("AWS::EC2::SecurityGroup", target, &patch).unwrap();
    }
    account.take_over(&["--type", "ec2:Vpc,ec2:SecurityGroup,ec2:SecurityGroupIngress"], &[]);
    let program = account.read("Main.yaml");
    let counts = ["fromPort: 5432", "fromPort: 22", "would form a cycle"].map(|text| program.matches(text).count());
    assert_eq!(counts, [1, 2, 1], "{program}");
}

#[test]
fn secret_and_write_only_values_become_secret_config() {
    const PASSWORD: &str = "correct-horse-battery";
    let account = Templates::new(&[]);
    account.create("AWS::IAM::Role", &role("worker", "/"));
    account.create(
        "AWS::Lambda::Function",
        &json!({
            "FunctionName": "worker",
            "Role": format!("arn:aws:iam::{ACCOUNT}:role/worker"),
            "Runtime": "python3.12",
            "Handler": "index.handle",
            "Code": {"S3Bucket": "code", "S3Key": "worker.zip"},
            "Environment": {"Variables": {"DB_PASSWORD": PASSWORD}},
        }),
    );
    let filters = ["--type", "lambda:Function,iam:Role"];
    let output = account.take_over(&filters, &[("workerFunctionDbPassword", PASSWORD)]);
    assert_contains(&output, &["from config: `workerFunctionDbPassword`"]);
    assert_contains(&account.read("Main.yaml"), &["role: ${workerRole.arn}", "AWS does not return the value of code"]);
    let files = ["Main.yaml", "Pulumi.yaml", "discovery.json"].map(|file| account.read(file));
    let others = [output, account.sandbox.export().unwrap().to_string(), account.discover(&filters).to_string()];
    assert!(!files.iter().chain(&others).any(|text| text.contains(PASSWORD)));

    // Pulumi prints the code of the inputs that the converter supplies.
    account.sandbox.succeed(&["state", "delete", "--all", "--force", "--yes"]).unwrap();
    let import = [&["import", "--from", "cloudformation", "--preview-only", "--", "--discover"], &filters[..]].concat();
    let preview = account.sandbox.succeed(&import).unwrap().all();
    assert!(preview.contains("index.handle") && !preview.contains(PASSWORD), "{preview}");
    assert!(account.import_discovered(&filters).ok);
    account.sandbox.succeed(&["refresh", "--preview-only", "--expect-no-changes"]).unwrap();
    account.sandbox.succeed(&["up", "--yes", "--skip-preview", "--expect-no-changes"]).unwrap();
}

#[test]
fn names_and_tags_stay_text() {
    let account = Templates::new(&[]);
    let values = ["\"a\" 'b'", "${x} $${y} %{z}", "one\ntwo\r\n", "{{resolve:ssm:x}}", "\\ # \u{1b}[2J", "fn::invoke"];
    for (index, value) in values.iter().enumerate() {
        let tags = json!({"Name": value, format!("key {}", value.replace(['\r', '\n'], "")): value});
        let model = json!({"Name": format!("api{index}"), "Description": value, "ProtocolType": "HTTP", "Tags": tags});
        account.create("AWS::ApiGatewayV2::Api", &model);
    }
    let filters = ["--type", "apigatewayv2:Api"];
    assert!(!account.command(&[&["discover"], &filters[..]].concat()).out.contains('\u{1b}'));
    account.take_over(&filters, &[]);
    let state = account.discovered();
    assert!(values.iter().all(|value| state.iter().any(|entry| entry["inputs"]["tags"]["Name"] == *value)));
}

#[test]
fn import_takes_exactly_what_the_program_declares() {
    let account = Templates::new(&[]);
    account.create("AWS::Logs::LogGroup", &json!({"LogGroupName": "orders", "RetentionInDays": 7}));
    let filters = ["--type", "logs:LogGroup"];
    assert!(account.convert(&[&["--discover"], &filters[..]].concat()).ok);
    account.sandbox.init_stack().unwrap();
    // The program would delete a resource that it does not declare.
    account.create("AWS::Logs::LogGroup", &json!({"LogGroupName": "later"}));
    assert_contains(&account.import_discovered(&filters).all(), &["the import skips laterLogGroup"]);
    assert_eq!(account.discovered().len(), 1);
    assert!(account.sandbox.preview().unwrap().is_empty());
}

#[test]
fn second_conversion_keeps_the_names_of_the_project_and_its_resources() {
    let account = Templates::new(&[]);
    let vpc = json!({"CidrBlock": "10.0.0.0/16", "Tags": [{"Key": "Name", "Value": "main"}]});
    account.create("AWS::EC2::VPC", &vpc);
    let output = account.take_over(&["--type", "ec2:Vpc"], &[]);
    assert_contains(&output, &["--generate-code=false -- --config-stack STACK --discover --type ec2:Vpc`"]);
    let before = account.discovered();
    account.create("AWS::EC2::VPC", &vpc);
    assert!(account.convert(&["--force", "--discover", "--type", "ec2:Vpc"]).ok);
    assert!(account.import_discovered(&["--type", "ec2:Vpc"]).ok);
    assert!(account.sandbox.preview().unwrap().is_empty());
    let after = account.discovered();
    assert!(after.len() == 2 && after.iter().any(|it| it["urn"] == before[0]["urn"] && it["id"] == before[0]["id"]));
    account.create("AWS::Logs::LogGroup", &json!({"LogGroupName": "orders"}));
    let narrower = account.convert(&["--force", "--discover", "--type", "logs:LogGroup"]);
    assert_contains(&narrower.all(), &["no longer declares mainVpc", "pulumi state delete"]);
    let elsewhere = account.convert(&["--force", "--discover", "--type", "ec2:Vpc", "--region", "us-east-1"]);
    assert_fails(&elsewhere, &["region eu-west-1", "a new directory"]);
}
