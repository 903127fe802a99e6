//! Discovery of existing resources, as a command and through the Pulumi CLI.

mod claims;
mod faults;
mod gaps;
mod owners;
mod slow;

use serde_json::{Value as Json, json};
use tests::harness::cloud::ACCOUNT;
use tests::harness::sandbox::{CliOutput, Sandbox};
use tests::scenarios::discover;

use super::{REGION, Templates, assert_contains, assert_fails};

impl Templates {
    /// Returns the JSON of a search, whether it is complete or not.
    #[track_caller]
    fn discover(&self, filters: &[&str]) -> Json {
        let output = self.command(&[&["discover", "--json"], filters].concat());
        output.out.parse().unwrap_or_else(|_| panic!("{}", output.all()))
    }

    /// Returns the state without its import guards.
    fn discovered(&self) -> Vec<Json> {
        discover::without_guards(self.sandbox.state().unwrap())
    }

    fn import_discovered(&self, filters: &[&str]) -> CliOutput {
        let command = ["import", "--from", "cloudformation", "--generate-code=false", "--yes", "--skip-preview", "--"];
        self.sandbox.run(&[&command[..], &["--discover"], filters].concat()).unwrap()
    }

    /// Converts and imports, and checks that `up` then has nothing to do. Returns the output of both commands.
    #[track_caller]
    fn take_over(&self, filters: &[&str], secrets: &[(&str, &str)]) -> String {
        self.cloud.clear_log().unwrap();
        let converted = self.convert(&[&["--discover"], filters].concat());
        assert!(converted.ok, "{}", converted.all());
        self.sandbox.init_stack().unwrap();
        secrets.iter().for_each(|(key, value)| self.sandbox.configure(key, value, true).unwrap());
        let imported = self.import_discovered(filters);
        assert!(imported.ok, "{}", imported.all());
        self.sandbox.succeed(&["up", "--yes", "--skip-preview", "--refresh", "--expect-no-changes"]).unwrap();
        assert!(self.cloud.mutations().unwrap().is_empty());
        converted.all() + &imported.all()
    }
}

/// Returns one member of each item of a list in the result.
fn column<'j>(result: &'j Json, list: &str, member: &str) -> Vec<&'j str> {
    result[list].as_array().unwrap().iter().map(|item| item[member].as_str().unwrap()).collect()
}

fn role(name: &str, path: &str) -> Json {
    let trust =
        json!({"Effect": "Allow", "Principal": {"Service": "lambda.amazonaws.com"}, "Action": "sts:AssumeRole"});
    json!({"RoleName": name, "Path": path, "AssumeRolePolicyDocument": {"Statement": [trust]}})
}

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
fn owned_resources_are_left_out_until_a_flag_includes_them() {
    let account = Templates::new(&[]);
    for name in ["free", "in-stack", "in-state"] {
        account.create("AWS::Logs::LogGroup", &json!({"LogGroupName": name}));
    }
    account.create("AWS::IAM::Role", &role("AWSServiceRoleForECS", "/aws-service-role/ecs.amazonaws.com/"));
    let resources = json!({"Logs": {"type": "AWS::Logs::LogGroup", "physicalId": "in-stack"}});
    let url = format!("{}/_emu/stacks?account={ACCOUNT}&region={REGION}", account.cloud.url());
    ureq::put(url).send_json(json!({"shop": {"template": "", "resources": resources}})).unwrap();
    let entry = json!({"urn": "urn", "type": "aws-native:logs:LogGroup", "id": "in-state"});
    account.write("prod.json", &json!({"version": 3, "deployment": {"resources": [entry]}}).to_string());

    let filters = ["--type", "logs:LogGroup,iam:Role", "--state", "prod.json"];
    let result = account.discover(&filters);
    assert_eq!(column(&result, "resources", "id"), ["free"]);
    assert_eq!(column(&result, "leftOut", "detail"), ["a service-linked role", "shop", "prod.json"]);
    for (owner, id) in [("aws", "AWSServiceRoleForECS"), ("cloudformation", "in-stack"), ("pulumi", "in-state")] {
        let result = account.discover(&[&filters[..], &["--include", owner]].concat());
        let found = column(&result, "resources", "id");
        assert!(found.len() == 2 && found.contains(&id), "{owner}: {found:?}");
    }
}

#[test]
fn tag_filter_keeps_the_parts_of_a_resource() {
    let account = Templates::new(&[]);
    for team in ["shop", "bank"] {
        let model = json!({"Name": team, "ProtocolType": "HTTP", "Tags": {"team": team}});
        let api = account.create("AWS::ApiGatewayV2::Api", &model);
        account.create("AWS::ApiGatewayV2::Route", &json!({"ApiId": api, "RouteKey": "GET /items"}));
    }
    let result = account.discover(&["--service", "apigatewayv2", "--tag", "team=shop"]);
    assert_eq!(column(&result, "resources", "name"), ["shopApi", "shopGetItemsRoute"]);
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

#[test]
fn policy_needs_no_account() {
    let account = Templates::new(&[]);
    let policy: Json = account.command(&["discover", "--policy", "--type", "sqs:Queue"]).out.parse().unwrap();
    let actions = policy["Statement"][0]["Action"].to_string();
    assert_contains(&actions, &["cloudformation:ListResources", "sqs:ListQueues", "sqs:GetQueueAttributes"]);
    assert!(!actions.contains("s3:") && account.cloud.requests().unwrap().is_empty(), "{actions}");
}
