//! A printed consent works as pasted, covers one record, and changes nothing else.

use serde_json::{Value as Json, json};

use super::super::{DESTROY, Stack, TABLE, assert_contains, program, table, vpc, with_options};
use super::{LOSES, QUEUE, queue};

/// The arguments of an explicit provider, or `None` for the default one.
fn providers() -> [Option<Json>; 3] {
    [None, Some(json!({"region": "eu-west-1"})), Some(json!({"region": "eu-west-1", "protectData": true}))]
}

/// Gives the resources that provider, and adds one without data, so that every run checks something.
fn under(provider: Option<&Json>, mut resources: Json) -> Json {
    resources["network"] = vpc();
    if let Some(properties) = provider {
        resources.as_object_mut().unwrap().values_mut().for_each(|it| it["options"]["provider"] = json!("${own}"));
        resources["own"] = json!({"type": "pulumi:providers:aws-native", "properties": properties});
    }
    resources
}

fn provider_inputs(stack: &Stack) -> Vec<Json> {
    let export = stack.sandbox.export().unwrap();
    let entries = export["deployment"]["resources"].as_array().unwrap().iter();
    entries.filter(|it| it["type"] == "pulumi:providers:aws-native").map(|it| it["inputs"].clone()).collect()
}

#[test]
fn consent_covers_one_replacement_and_is_not_stored() {
    for provider in providers() {
        let program = |name: &str| under(provider.as_ref(), json!({"orders": table(name)}));
        let stack = Stack::deployed(&program("first"));
        let inputs = provider_inputs(&stack);
        stack.consent(&stack.fail(&program("second"), &[]));
        stack.up(&program("second"), &[]);
        assert_eq!(provider_inputs(&stack), inputs);

        assert_contains(&stack.fail(&program("third"), &[]), &[&format!("second {LOSES}")]);
        assert_eq!(stack.ids(TABLE), ["second"]);
    }
}

/// The successor has the same inputs, so Check cannot tell that the consent is spent.
#[test]
fn consent_for_inputs_covers_one_replacement() {
    for provider in providers() {
        let program = |trigger: &str| {
            let options = json!({"replacementTrigger": trigger, "deleteBeforeReplace": true});
            under(provider.as_ref(), json!({"orders": with_options(table("orders"), options)}))
        };
        let stack = Stack::deployed(&program("first"));
        for (trigger, deletes) in [("second", 0), ("third", 1)] {
            let error = stack.fail(&program(trigger), &[]);
            assert_eq!(stack.requests("DELETE", "orders"), deletes);
            stack.consent(&error);
            stack.up(&program(trigger), &[]);
        }
        assert_eq!((stack.requests("DELETE", "orders"), stack.ids(TABLE).len()), (2, 1));
    }
}

#[test]
fn consent_keeps_a_saved_plan_valid() {
    for provider in providers() {
        let mut stack = Stack::deployed(&under(provider.as_ref(), json!({"jobs": queue()})));
        stack.sandbox.set_env("PULUMI_EXPERIMENTAL", "true");
        let remaining = under(provider.as_ref(), json!({}));
        stack.run(&remaining, &["preview", "--save-plan", "plan.json"], true);
        stack.consent(&stack.fail(&remaining, &["--plan", "plan.json"]));
        stack.up(&remaining, &["--plan", "plan.json"]);
        assert!(stack.ids(QUEUE).is_empty());
    }
}

#[test]
fn consent_does_not_hide_the_exemptions_of_the_project() {
    for provider in &providers()[..2] {
        let stack = Stack::new();
        let up = |name: &str| {
            let resources =
                under(provider.as_ref(), json!({"orders": table(name), "cache": table(&format!("{name}-cache"))}));
            let mut project: Json = program(&resources).parse().unwrap();
            project["config"] = json!({"aws-native:allowDataLoss": {"value": ["cache"]}});
            stack.sandbox.write_program(&project.to_string()).unwrap();
            stack.sandbox.run(&["up", "--yes"]).unwrap()
        };
        assert!(up("first").ok);
        stack.consent(&up("second").all());
        let output = up("second");
        assert!(output.ok, "{}", output.all());
        assert_eq!(stack.ids(TABLE), ["second", "second-cache"]);
    }
}

#[test]
fn consents_of_a_protected_destroy_work_together_for_every_provider() {
    let own = json!({"region": "eu-west-1", "protectData": true});
    let mut resources = under(Some(&own), json!({"jobs": queue()}));
    resources["orders"] = table("orders");
    let stack = Stack::deployed(&resources);
    stack.sandbox.configure("aws-native:protectData", "true", false).unwrap();
    stack.up(&resources, &[]);
    stack.consent(&stack.run(&resources, &[&DESTROY[..], &["--continue-on-error"]].concat(), false));
    stack.assert_destroys();
}
