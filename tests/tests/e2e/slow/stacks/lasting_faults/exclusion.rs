//! What the printed `--exclude` command deploys, and what it leaves for a full run.

use serde_json::{Value as Json, json};

use super::super::{BUCKET, FUNCTION, LOGS, Stack, UP, advised, assert_contains, function, resource, with_options};
use super::{bucket, failing};

const QUEUE: &str = "AWS::SQS::Queue";

impl Stack {
    /// Runs a whole program twice, and then the command in the second error, which it returns.
    fn exclude_after_two_failures(&self, program: &Json) -> String {
        self.sandbox.write_program(&program.to_string()).unwrap();
        let [_, error] = [(); 2].map(|()| self.sandbox.run(&UP).unwrap());
        assert!(!error.ok, "{}", error.all());
        let error = error.all();
        self.sandbox.succeed(&[advised(&error, "up --exclude"), vec!["--yes"]].concat()).unwrap();
        error
    }

    fn deploy_whole(&self, program: &Json) {
        self.sandbox.write_program(&program.to_string()).unwrap();
        self.sandbox.succeed(&UP).unwrap();
    }
}

fn whole(resources: &Json) -> Json {
    json!({"name": "stacks", "runtime": "yaml", "resources": resources})
}

fn logs(retention: u32) -> Json {
    resource("logs:LogGroup", json!({"retentionInDays": retention}))
}

#[derive(Debug, Clone, Copy)]
enum Layout {
    Flat,
    FunctionInComponent,
    BothInOneComponent,
    EachInItsOwnComponent,
}

/// A function whose code and queue have the name `version`.
fn worker(layout: Layout, version: &str, retention: u32) -> Json {
    let function = |queue: &str| {
        let mut function = function(json!({"environment": {"variables": {"QUEUE": format!("${{{queue}}}")}}}));
        function["properties"]["code"]["zipFile"] = version.into();
        function
    };
    let (queue, url) = (resource("sqs:Queue", json!({"queueName": version})), format!("{version}.queueUrl"));
    let user = |url: &str| json!({"type": "components:Worker", "properties": {"url": format!("${{{url}}}")}});
    let component = json!({"inputs": {"url": {"type": "string"}}, "resources": {"worker": function("url")}});

    let (mut resources, components) = match layout {
        Layout::Flat => (json!({version: queue, "worker": function(&url)}), json!({})),
        Layout::FunctionInComponent => (json!({version: queue, "app": user(&url)}), json!({"Worker": component})),
        Layout::BothInOneComponent => (
            json!({"app": {"type": "components:Worker"}}),
            json!({"Worker": {"resources": {version: queue, "worker": function(&url)}}}),
        ),
        Layout::EachInItsOwnComponent => (
            json!({"jobs": {"type": "components:Jobs"}, "app": user("jobs.url")}),
            json!({"Worker": component, "Jobs": {"resources": {version: queue}, "outputs": {"url": format!("${{{url}}}")}}}),
        ),
    };
    resources["logs"] = logs(retention);
    let mut program = whole(&resources);
    program["components"] = components;
    program
}

#[test]
fn queue_that_the_excluded_function_still_uses_stays_until_a_full_run() {
    use Layout::{BothInOneComponent, EachInItsOwnComponent, Flat, FunctionInComponent};
    for layout in [Flat, FunctionInComponent, BothInOneComponent, EachInItsOwnComponent] {
        let stack = Stack::new();
        stack.allow_losses();
        stack.deploy_whole(&worker(layout, "old", 7));
        stack.always("update", FUNCTION, failing("AccessDenied"));
        let error = stack.exclude_after_two_failures(&worker(layout, "new", 14));
        assert_contains(&error, &["removed resources stay until a full run"]);

        let used = stack.model(FUNCTION)["Environment"]["Variables"]["QUEUE"].take();
        assert!(used.as_str().unwrap().ends_with("/old"), "{used}");
        assert!(stack.ids(QUEUE).iter().any(|url| *url == used), "{layout:?}");
        assert_eq!(stack.retention(), 14);

        stack.end_faults();
        stack.deploy_whole(&worker(layout, "new", 14));
        assert_eq!(stack.ids(QUEUE).len(), 1, "{layout:?}");
    }
}

#[test]
fn secret_waits_for_the_database_that_rejects_its_password() {
    const SECRET: &str = "AWS::SecretsManager::Secret";
    let program = |password: &str, retention| {
        let database = json!({"engine": "mysql", "dbInstanceClass": "db.t4g.micro", "masterUserPassword": password});
        let secret = resource("secretsmanager:Secret", json!({"secretString": password}));
        whole(&json!({
            "database": resource("rds:DbInstance", database),
            "secret": with_options(secret, json!({"dependsOn": ["${database}"]})),
            "logs": logs(retention),
        }))
    };
    let stack = Stack::new();
    stack.deploy_whole(&program("old-password", 7));
    stack.always("update", "AWS::RDS::DBInstance", failing("InvalidRequest"));
    assert_contains(&stack.exclude_after_two_failures(&program("new-password", 14)), &["Its dependents wait"]);
    assert!(stack.whole_models(SECRET)[0]["SecretString"] == "old-password" && stack.retention() == 14);
}

#[test]
fn unrelated_removal_waits_and_outputs_can_change_as_the_note_says() {
    let program = |resources: Json, output: &str| {
        let mut program = whole(&resources);
        program["outputs"] = json!({"arn": output});
        program
    };
    let stack = Stack::new();
    stack.deploy_whole(&program(json!({"logs": logs(7)}), "${logs.arn}"));
    stack.always("read", BUCKET, failing("AccessDenied"));
    let edited = program(json!({"files": bucket()}), "${files.arn}");
    let error = stack.exclude_after_two_failures(&edited);
    assert_contains(&error, &["removed resources stay until a full run, and the stack's outputs can change"]);

    let outputs = || stack.sandbox.succeed(&["stack", "output", "--json"]).unwrap().out;
    assert!(stack.ids(LOGS).len() == 1 && !outputs().contains("arn:"), "{}", outputs());
    stack.end_faults();
    stack.deploy_whole(&edited);
    assert!(stack.ids(LOGS).is_empty() && outputs().contains("arn:"), "{}", outputs());
}
