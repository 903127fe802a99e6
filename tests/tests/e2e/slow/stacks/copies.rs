//! A copy of a stack in another region leaves the source's resources alone, and a renamed stack keeps its own.

use serde_json::{Value as Json, json};

use super::{DESTROY, LOGS, REFRESH, Stack, TABLE, arguments, assert_contains, code_spans, resource, table, urn};

const FOREIGN: &str = "a stack or project of another name deployed it in eu-west-1";

fn resources(retention: u32) -> Json {
    json!({"orders": table("orders"), "logs": resource("logs:LogGroup", json!({"retentionInDays": retention}))})
}

impl Stack {
    /// For the provider, a rename and a copy with rewritten URNs are the same.
    fn rename(&self, name: &str) {
        self.sandbox.succeed(&["stack", "rename", name]).unwrap();
    }

    /// Selects a new stack `copy` that has this one's state.
    fn copy(&self) {
        let state = self.sandbox.succeed(&["stack", "export", "--show-secrets"]).unwrap().out;
        let folder = self.sandbox.program();
        std::fs::write(folder.join("state.json"), state.replace("urn:pulumi:dev::", "urn:pulumi:copy::")).unwrap();
        std::fs::copy(folder.join("Pulumi.dev.yaml"), folder.join("Pulumi.copy.yaml")).unwrap();
        self.sandbox.succeed(&["stack", "init", "copy"]).unwrap();
        self.sandbox.succeed(&["stack", "import", "--file", "state.json"]).unwrap();
    }

    fn regions(&self) -> [Vec<String>; 2] {
        [TABLE, LOGS].map(|type_name| self.places(type_name, "region"))
    }
}

#[test]
fn copy_neither_updates_nor_deletes_and_gets_its_own_resources_after_the_advised_command() {
    let stack = Stack::deployed(&resources(7));
    stack.copy();
    stack.set_region("eu-west-2");
    stack.cloud.clear_log().unwrap();
    // This still uses the provider of the source.
    stack.run(&resources(7), &REFRESH, true);
    stack.up(&resources(7), &["--refresh"]);

    assert_contains(&stack.run(&resources(14), &["preview"], false), &["was not updated", FOREIGN]);
    assert_contains(&stack.fail(&resources(14), &[]), &["was not updated", FOREIGN]);
    let error = stack.run(&resources(7), &[&DESTROY[..], &["--continue-on-error"]].concat(), false);
    assert_contains(&error, &["orders was not deleted", FOREIGN]);
    assert_eq!(stack.cloud.mutations().unwrap().len(), 0);

    let command = code_spans(&error).find(|it| it.starts_with("pulumi state ")).expect(&error);
    let command = command.replace("<STACK>", "copy");
    stack.sandbox.succeed(&Vec::from_iter(arguments(&command).skip(1).chain(["--yes"]))).unwrap();
    stack.up(&resources(14), &[]);
    assert_eq!(stack.regions(), [["eu-west-1", "eu-west-2"]; 2]);
    stack.run(&resources(14), &DESTROY, true);
    assert_eq!(stack.regions(), [["eu-west-1"]; 2]);
}

#[test]
fn renamed_stack_updates_and_destroys_its_resources() {
    let stack = Stack::deployed(&resources(7));
    stack.rename("prod");
    stack.up(&resources(7), &["--refresh", "--expect-no-changes"]);
    stack.up(&resources(14), &[]);
    assert_eq!(stack.model(LOGS)["RetentionInDays"], 14);
    stack.assert_destroys();
}

#[test]
fn stack_that_changes_its_region_updates_and_destroys_its_resources() {
    let stack = Stack::deployed(&resources(7));
    stack.set_region("eu-west-2");
    stack.up(&resources(14), &[]);
    assert_eq!(stack.model(LOGS)["RetentionInDays"], 14);
    stack.assert_destroys();
}

#[test]
fn renamed_stack_in_another_region_goes_on_with_its_old_region_or_its_old_name() {
    let stack = Stack::deployed(&resources(7));
    stack.rename("prod");
    stack.set_region("eu-west-2");
    assert_contains(&stack.fail(&resources(14), &[]), &[FOREIGN, "the provider's region set to eu-west-1 again"]);
    stack.set_region("eu-west-1");
    stack.up(&resources(14), &[]);

    stack.set_region("eu-west-2");
    let moved = urn("dynamodb:Table", "orders").replace(":dev:", ":prod:");
    let error = stack.fail(&resources(14), &["--replace", &moved]);
    assert_contains(&error, &["restore its former name for one run with `pulumi stack rename`"]);
    assert_contains(&super::advice::explained(&error, "E231"), &["pulumi stack rename"]);
    stack.rename("dev");
    stack.up(&resources(14), &[]);
    assert_eq!(stack.regions(), [["eu-west-2"], ["eu-west-1"]]);
    stack.assert_destroys();
}
