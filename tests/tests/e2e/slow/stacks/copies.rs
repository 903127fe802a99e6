//! A copy of a stack in another region leaves the source's resources alone, and a renamed stack keeps its own.

use serde_json::{Value as Json, json};

use super::{
    DESTROY, LOGS, REFRESH, Stack, TABLE, arguments, assert_contains, code_spans, resource, role, table, urn,
    with_options,
};

const FOREIGN: &str = "a stack or project of another name deployed it in eu-west-1";
const LEFT: &str = "orders leaves the state but stays in eu-west-1";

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
fn destroy_of_a_copy_in_the_same_region_keeps_the_data_of_the_source() {
    let stack = Stack::deployed(&resources(7));
    stack.copy();
    let error = stack.run(&resources(7), &[&DESTROY[..], &["--continue-on-error"]].concat(), false);
    assert_contains(&error, &["orders and lose its data", "and lose what it holds", "of another name deployed it"]);

    let command = code_spans(&error).find(|it| it.starts_with("pulumi state ")).expect(&error);
    let command = command.replace("<STACK>", "copy");
    stack.sandbox.succeed(&Vec::from_iter(arguments(&command).skip(1).chain(["--yes"]))).unwrap();
    stack.run(&resources(7), &DESTROY, true);
    assert_eq!(stack.regions(), [["eu-west-1"]; 2]);
}

#[test]
fn renamed_stack_updates_and_destroys_its_resources() {
    let stack = Stack::deployed(&resources(7));
    stack.rename("prod");
    stack.up(&resources(7), &["--refresh", "--expect-no-changes"]);
    stack.up(&resources(14), &[]);
    assert_eq!(stack.model(LOGS)["RetentionInDays"], 14);
    // The table has had no update, so it may still be another stack's.
    let error = stack.run(&resources(14), &[&DESTROY[..], &["--continue-on-error"]].concat(), false);
    stack.consent(&error.replace("<STACK>", "prod"));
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
fn renamed_stack_in_another_region_goes_on_with_its_old_region_or_a_provider_for_it() {
    let stack = Stack::deployed(&resources(7));
    stack.rename("prod");
    stack.set_region("eu-west-2");
    assert_contains(&stack.fail(&resources(14), &[]), &[FOREIGN, "the provider's region set to eu-west-1 again"]);
    stack.set_region("eu-west-1");
    stack.up(&resources(14), &[]);

    stack.set_region("eu-west-2");
    let mut pinned = resources(30);
    pinned["old"] = json!({"type": "pulumi:providers:aws-native", "properties": {"region": "eu-west-1"}});
    pinned["logs"]["options"] = json!({"provider": "${old}"});
    stack.up(&pinned, &[]);
    assert_eq!((stack.model(LOGS)["RetentionInDays"].take(), stack.regions()[1].len()), (30.into(), 1));
}

#[test]
fn renamed_stack_moves_a_resource_and_leaves_the_old_one() {
    let stack = Stack::deployed(&resources(7));
    stack.rename("prod");
    stack.set_region("eu-west-2");
    let replace = ["--replace", &urn("dynamodb:Table", "orders").replace(":dev:", ":prod:")];

    // A move that deletes first does not start.
    let mut deleting_first = resources(7);
    deleting_first["orders"] = with_options(table("orders"), json!({"deleteBeforeReplace": true}));
    let error = stack.fail(&deleting_first, &replace);
    assert_contains(&super::advice::explained(&error, "E231"), &["without `deleteBeforeReplace`"]);
    assert_eq!(stack.regions()[0], ["eu-west-1"]);

    assert_contains(&stack.up(&resources(7), &replace), &[LEFT, "delete the old resource in eu-west-1"]);
    assert_eq!(stack.regions()[0], ["eu-west-1", "eu-west-2"]);
    stack.delete_in_aws(TABLE, "orders");
    stack.up(&resources(7), &["--refresh", "--expect-no-changes"]);
    assert_eq!(stack.regions()[0], ["eu-west-2"]);
}

#[test]
fn destroy_of_a_copy_stops_before_the_roles_of_the_source_also_halfway_through_a_move() {
    let mut program = json!({"access": role(json!({})), "orders": with_options(table("orders"), json!({"dependsOn": ["${access}"]}))});
    let stack = Stack::deployed(&program);
    stack.copy();
    stack.set_region("eu-west-2");
    stack.up(&program, &[]);

    let assert_stops = |program: &Json| {
        for flags in [&[][..], &["--run-program"]] {
            assert_contains(&stack.run(program, &[&DESTROY[..], flags].concat(), false), &[FOREIGN]);
            assert_eq!((stack.ids("AWS::IAM::Role").len(), stack.regions()[0][0].as_str()), (1, "eu-west-1"));
        }
    };
    assert_stops(&program);

    program["logs"] = with_options(resource("logs:LogGroup", json!({})), json!({"dependsOn": ["${orders}"]}));
    stack.deny("create", LOGS);
    stack.fail(&program, &["--replace", &urn("dynamodb:Table", "orders").replace(":dev:", ":copy:")]);
    assert_eq!(stack.regions()[0].len(), 2);
    assert_stops(&program);
}
