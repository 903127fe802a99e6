//! No data is lost without a consent. This file has the settings, and its modules have the default.

use std::collections::BTreeSet;

use serde_json::{Value as Json, json};

use super::{DESTROY, LOGS, Stack, TABLE, advised, assert_contains, log_group, resource, table, with_options};

mod consents;
mod deletes;
#[cfg(unix)]
mod last_store;
mod proofs;
mod replacements;

const QUEUE: &str = "AWS::SQS::Queue";
const LOSES: &str = "and lose its data";
const OPTIONS: [&str; 3] = ["with its data", "`protect`", "`retainOnDelete`"];

impl Stack {
    /// Like [`Self::deployed`], for a test of something else than the guard.
    pub(super) fn disposable(resources: &Json) -> Self {
        let stack = Self::new();
        stack.allow_losses();
        stack.up(resources, &[]);
        stack
    }

    pub(super) fn allow_losses(&self) {
        self.sandbox.allow_losses().unwrap();
    }

    /// Pastes each consent in an error into a shell. That of a destroy needs the name of the stack.
    #[track_caller]
    pub(super) fn consent(&self, error: &str) {
        let is_consent = |line: &&str| line.starts_with("pulumi config set --path 'aws-native:allowDataLossOnce.");
        let commands = BTreeSet::from_iter(error.lines().map(str::trim).filter(is_consent));
        assert!(!commands.is_empty(), "no consent in:\n{error}");
        for command in commands {
            let mut shell = self.sandbox.process("sh".as_ref()).unwrap();
            let output = shell.args(["-c", &command.replace("<STACK>", "dev")]).output().unwrap();
            assert!(output.status.success(), "{command}: {output:?}");
        }
    }
}

fn queue() -> Json {
    resource("sqs:Queue", json!({}))
}

#[test]
fn planned_replacement_names_the_data_and_a_new_key_advises_none() {
    let database = |is_encrypted: bool| {
        let properties = json!({"dbInstanceIdentifier": "prod", "engine": "postgres", "dbInstanceClass": "db.t4g.micro", "storageEncrypted": is_encrypted});
        resource("rds:DbInstance", properties)
    };
    let stack = Stack::disposable(&json!({"database": database(false), "orders": table("orders")}));
    assert_contains(&stack.run(&json!({"database": database(true)}), &["preview"], true), &OPTIONS);

    let mut rekeyed = table("orders");
    rekeyed["properties"]["keySchema"][0]["attributeName"] = json!("key");
    let output = stack.run(&json!({"orders": rekeyed}), &["preview"], true);
    assert_contains(&output, &["keySchema", "declare a second resource with another name, and copy the data"]);
}

#[test]
fn options_keep_the_data_when_deployed_as_the_warning_says() {
    let program = |name: &str, option: &str| json!({"orders": with_options(table(name), json!({option: true}))});
    let stack = Stack::disposable(&json!({"orders": table("orders")}));
    // Added with the change, even `protect` lets the plan through.
    let warning = stack.run(&program("orders-v2", "protect"), &["preview"], true);
    assert_contains(&warning, &["undo the change and deploy", "on its own. Neither stops the delete"]);

    stack.up(&program("orders", "protect"), &[]);
    assert_contains(&stack.fail(&program("orders-v2", "protect"), &[]), &["marked for protection"]);
    stack.up(&program("orders", "retainOnDelete"), &[]);
    stack.up(&program("orders-v2", "retainOnDelete"), &[]);
    assert_eq!(stack.ids(TABLE), ["orders", "orders-v2"]);
}

#[test]
fn protected_data_goes_only_where_it_is_allowed() {
    let stack = Stack::deployed(&json!({"orders": table("orders"), "topic": resource("sns:Topic", json!({}))}));
    stack.sandbox.configure("aws-native:protectData", "true", false).unwrap();
    assert_contains(
        &stack.run(&json!({"orders": table("orders-v2")}), &["preview"], false),
        &["`protectData` forbids"],
    );
    // The topic holds no data.
    stack.up(&json!({"orders": table("orders")}), &[]);
    assert_contains(&stack.run(&json!({}), &DESTROY, false), &["`protectData` forbids"]);
    assert_eq!(stack.ids(TABLE), ["orders"]);
    stack.sandbox.configure("aws-native:allowDataLoss", r#"["orders"]"#, false).unwrap();
    stack.assert_destroys();
}

#[test]
fn advised_allowance_opens_only_that_resource() {
    let program = |name: &str| {
        let mut logs = log_group(name);
        logs["name"] = json!("orders");
        json!({"logs": logs, "orders": table("orders")})
    };
    let stack = Stack::deployed(&program("first"));
    stack.sandbox.configure("aws-native:protectData", "true", false).unwrap();
    stack.sandbox.succeed(&advised(&stack.fail(&program("second"), &[]), "config set")).unwrap();
    stack.up(&program("second"), &[]);
    let error = stack.fail(&json!({"logs": program("second")["logs"]}), &[]);
    assert_eq!(stack.ids(TABLE), ["orders"]);
    stack.sandbox.succeed(&advised(&error, "config set")).unwrap();
    stack.up(&json!({"logs": program("second")["logs"]}), &[]);
    assert_eq!((stack.ids(TABLE).len(), stack.ids(LOGS).len()), (0, 1));
}

#[test]
fn config_protects_an_explicit_provider_in_a_plain_destroy_and_lifts_nothing_in_code() {
    for in_code in [None, Some(true)] {
        let settings = json!({"region": "eu-west-1", "protectData": in_code});
        let provider = json!({"type": "pulumi:providers:aws-native", "properties": settings});
        let resources =
            json!({"own": provider, "orders": with_options(table("orders"), json!({"provider": "${own}"}))});
        let stack = Stack::deployed(&resources);
        stack.sandbox.configure("aws-native:protectData", "true", false).unwrap();
        assert_contains(&stack.run(&resources, &DESTROY, false), &["`protectData` forbids"]);
        stack.sandbox.configure("aws-native:allowDataLoss", r#"["orders"]"#, false).unwrap();
        stack.run(&resources, &DESTROY, in_code.is_none());
    }
}

#[test]
fn nested_name_is_stored_where_the_go_provider_looks_for_it() {
    let database = |name: &str| json!({"sales": resource("glue:Database", json!({"catalogId": "123456789012", "databaseInput": {"name": name}}))});
    let stack = Stack::new();
    stack.allow_losses();
    for name in ["sales", "orders"] {
        stack.up(&database(name), &[]);
        assert_eq!(stack.sandbox.state().unwrap()[0]["inputs"]["databaseName"], name);
        assert_eq!(stack.ids("AWS::Glue::Database"), [name]);
    }
}
