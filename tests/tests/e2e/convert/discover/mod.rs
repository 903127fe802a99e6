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
fn policy_needs_no_account() {
    let account = Templates::new(&[]);
    let policy: Json = account.command(&["discover", "--policy", "--type", "sqs:Queue"]).out.parse().unwrap();
    let actions = policy["Statement"][0]["Action"].to_string();
    assert_contains(&actions, &["cloudformation:ListResources", "sqs:ListQueues", "sqs:GetQueueAttributes"]);
    assert!(!actions.contains("s3:") && account.cloud.requests().unwrap().is_empty(), "{actions}");
}
