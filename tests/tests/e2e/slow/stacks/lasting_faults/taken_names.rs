//! AWS cancels or forgets a create that a run has lost sight of, and someone else may take its name.

use std::time::Duration;

use serde_json::{Value as Json, json};
use tests::harness::engine::{Engine, plugins, signal};

use super::super::{
    BUCKET, DESTROY, LOGS, Stack, TABLE, UP, advised, assert_contains, log_group, program, resource, table, urn,
};
use super::{bucket, failing, impatient};

const MAY_BE_FOREIGN: &str = "so the name may be someone else's";

#[derive(Debug, Clone, Copy)]
enum Ending {
    Canceled,
    Forgotten,
}

impl Stack {
    fn forget_requests(&self, type_name: &str) {
        self.always("poll", type_name, json!({"error": {"code": "RequestTokenNotFoundException"}}));
    }

    /// The create has no effect.
    fn lose_create(&self, type_name: &str, resources: &Json, ending: Ending) {
        let token = self.abandon_create(type_name, resources);
        match ending {
            Ending::Canceled => self.cancel(&token),
            Ending::Forgotten => {
                self.cloud.fail(&token, "ServiceLimitExceeded").unwrap();
                self.forget_requests(type_name);
            }
        }
    }
}

fn only(resource: Json) -> Json {
    json!({"subject": impatient(resource, "create")})
}

#[test]
fn no_command_deletes_or_adopts_the_name() {
    let run_program = ["--refresh", "--run-program"];
    let subjects = [(LOGS, log_group("files"), "LogGroupName"), (BUCKET, bucket(), "BucketName")];
    let commands = ["revert", "revert without a refresh", "destroy", "retry", "retry without a refresh"];
    std::thread::scope(|scope| {
        for (ending, (type_name, subject, name)) in [Ending::Canceled, Ending::Forgotten].into_iter().zip(&subjects) {
            for command in commands {
                scope.spawn(move || {
                    let (stack, resources) = (Stack::new(), only(subject.clone()));
                    stack.lose_create(type_name, &resources, ending);
                    stack.cloud.create_resource("eu-west-1", type_name, &json!({*name: "files"})).unwrap();
                    if let Ending::Forgotten = ending {
                        stack.always("read", type_name, failing("AccessDenied"));
                    }

                    let output = match command {
                        "revert" => stack.up(&json!({}), &[]),
                        "revert without a refresh" => stack.up(&json!({}), &run_program),
                        "destroy" => stack.run(&resources, &DESTROY, true),
                        "retry" => stack.fail(&resources, &[]),
                        _ => stack.fail(&resources, &run_program),
                    };
                    assert_contains(&output, &[MAY_BE_FOREIGN]);
                    assert!(output.contains("pulumi import") || output.contains("pulumi refresh --target"), "{output}");
                    assert_eq!(stack.ids(type_name), ["files"], "{command}: {output}");
                    assert_eq!(["UPDATE", "DELETE"].map(|it| stack.requests(it, "files")), [0, 0], "{command}");
                });
            }
        }
    });
}

#[test]
fn own_resource_of_a_forgotten_create_returns_with_the_printed_import() {
    let (stack, resources) = (Stack::new(), only(log_group("files")));
    stack.cloud.complete(&stack.abandon_create(LOGS, &resources)).unwrap();
    assert_returns_with_the_printed_import(&stack, &resources);
}

#[test]
fn generated_name_of_a_resumed_and_forgotten_create_stays_in_the_stack() {
    let stack = Stack::new();
    let resources = lose_create_twice(&stack, resource("logs:LogGroup", json!({})));
    let ids = stack.ids(LOGS);
    stack.forget_requests(LOGS);
    let output = stack.run(&resources, &["refresh", "--yes", "--skip-preview"], true);
    assert!(!output.contains(MAY_BE_FOREIGN) && stack.sandbox.state().unwrap().len() == 1, "{output}");

    stack.cloud.clear_rules().unwrap();
    stack.up(&resources, &[]);
    assert_eq!((ids.len(), stack.ids(LOGS)), (1, ids));
    stack.assert_destroys();
}

#[test]
fn chosen_name_of_a_forgotten_create_is_disowned_although_it_looks_generated() {
    const NAME: &str = "subject-82f987b";
    let (stack, resources) = (Stack::new(), only(log_group(NAME)));
    stack.cloud.complete(&stack.abandon_create(LOGS, &resources)).unwrap();
    assert_returns_with_the_printed_import(&stack, &resources);

    let resumed = Stack::new();
    let resources = lose_create_twice(&resumed, log_group(NAME));
    resumed.forget_requests(LOGS);
    resumed.run(&resources, &DESTROY, true);
    assert_eq!((resumed.ids(LOGS), resumed.requests("DELETE", NAME)), (vec![NAME.to_owned()], 0));
}

/// Kills a run during the create. The next run resumes it and loses sight of it, and then AWS finishes it.
#[allow(clippy::disallowed_methods, reason = "polls other processes")]
fn lose_create_twice(stack: &Stack, subject: Json) -> Json {
    stack.sandbox.write_program(&program(&json!({"subject": subject}))).unwrap();
    stack.always("create", LOGS, json!({"stuck": {}}));
    let engine = Engine::start(&stack.sandbox, &UP).unwrap();
    let pause = |_| {
        std::thread::sleep(Duration::from_millis(20));
        stack.running_requests().pop()
    };
    (0..3000).find_map(pause).unwrap();
    plugins(engine.id()).iter().for_each(|pid| signal("KILL", &pid.to_string()).unwrap());
    engine.wait().unwrap();

    let resources = only(subject);
    stack.cloud.complete(&stack.abandon_create(LOGS, &resources)).unwrap();
    resources
}

fn assert_returns_with_the_printed_import(stack: &Stack, resources: &Json) {
    let id = stack.ids(LOGS).remove(0);
    stack.forget_requests(LOGS);
    let output = stack.run(resources, &["refresh", "--yes", "--skip-preview"], true);
    assert!(stack.sandbox.state().unwrap().is_empty(), "{output}");

    stack.cloud.clear_rules().unwrap();
    let command = output.lines().map(str::trim).find_map(|line| line.strip_prefix("pulumi import ")).expect(&output);
    let arguments = ["import", "--yes"].into_iter().chain(super::super::arguments(command));
    stack.sandbox.succeed(&Vec::from_iter(arguments)).unwrap();
    stack.up(resources, &[]);
    assert_eq!((stack.requests("CREATE", &id), stack.ids(LOGS)), (1, vec![id]));
    stack.assert_destroys();
}

#[test]
fn create_that_succeeded_or_has_a_generated_name_is_still_deleted() {
    for is_named in [true, false] {
        let subject = if is_named { log_group("files") } else { resource("logs:LogGroup", json!({})) };
        let stack = Stack::new();
        stack.cloud.complete(&stack.abandon_create(LOGS, &only(subject))).unwrap();
        if !is_named {
            let when = json!({"operation": "poll", "times": 1});
            let then = json!({"error": {"code": "RequestTokenNotFoundException"}});
            stack.cloud.rule(&json!({"when": when, "then": then})).unwrap();
        }

        let output = stack.up(&json!({}), &["--refresh", "--run-program"]);
        assert!(stack.ids(LOGS).is_empty() && !output.contains(MAY_BE_FOREIGN), "{output}");
    }
}

#[test]
fn revert_of_a_replacement_returns_to_the_old_resource_and_spares_the_new_name() {
    let stack = Stack::disposable(&only(table("orders")));
    stack.lose_create(TABLE, &only(table("orders-v2")), Ending::Canceled);
    let mut theirs = stack.model(TABLE);
    theirs
        .as_object_mut()
        .unwrap()
        .retain(|name, _| ["AttributeDefinitions", "KeySchema", "BillingMode"].contains(&&**name));
    theirs["TableName"] = "orders-v2".into();
    stack.cloud.create_resource("eu-west-1", TABLE, &theirs).unwrap();

    assert_contains(&stack.up(&only(table("orders")), &[]), &["orders is taken back"]);
    assert_eq!(stack.ids(TABLE), ["orders", "orders-v2"]);
    assert_eq!((stack.requests("DELETE", "orders"), stack.sandbox.state().unwrap().len()), (0, 1));
}

#[test]
fn update_that_finds_the_name_in_doubt_names_the_refresh_that_drops_it() {
    let (stack, resources) = (Stack::new(), only(log_group("files")));
    stack.lose_create(LOGS, &resources, Ending::Canceled);
    stack.edit_state(|entries| entries.iter_mut().for_each(|entry| entry["refreshBeforeUpdate"] = false.into()));
    let error = stack.fail(&resources, &[]);
    stack.sandbox.succeed(&[advised(&error, "refresh --target"), vec!["--yes"]].concat()).unwrap();
    stack.up(&resources, &[]);
    assert_eq!(stack.ids(LOGS), ["files"]);
}

/// A known issue, with its remedy.
#[test]
fn import_keeps_the_old_resource_of_an_abandoned_forced_replacement() {
    let resources = only(resource("logs:LogGroup", json!({})));
    let stack = Stack::deployed(&resources);
    let old = stack.ids(LOGS);
    stack.always("create", LOGS, json!({"stuck": {}}));
    stack.refuse_cancellation();
    stack.fail(&resources, &["--replace", &urn("logs:LogGroup", "subject")]);
    stack.cloud.clear_rules().unwrap();
    stack.cloud.fail(&stack.running_requests()[0], "ServiceLimitExceeded").unwrap();
    assert_contains(&stack.run(&resources, &["preview"], true), &["delete original"]);

    let mut importing = resources.clone();
    importing["subject"]["properties"]["logGroupName"] = old[0].as_str().into();
    importing["subject"]["options"]["import"] = old[0].as_str().into();
    stack.up(&importing, &[]);
    assert_eq!(stack.ids(LOGS), old);
    assert_eq!(stack.sandbox.state().unwrap().len(), 1);
}
