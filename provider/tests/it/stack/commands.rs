//! The commands and options in messages. `tests/tests/e2e/slow/stacks/pasted.rs` runs them.

use serde_json::json;

use super::driver::{
    Fault, OTHER_ACCOUNT, OTHER_REGION, Outcome, Resource, Stack, database, function, log_group, resource, role, table,
};

const DELETE_FIRST: &str = "set `deleteBeforeReplace` for one run, then run:\n    pulumi up --replace '";

/// Deploys `old`, and lets AWS reject the update to `new` with this message.
fn rejected(old: &Resource, new: &Resource, message: &'static str) -> Outcome {
    let mut stack = Stack::deployed(old);
    stack.cloud.fail_next("update", Fault::Rejected(message));
    stack.up(new)
}

fn rejected_timeout(function: &Resource) -> Outcome {
    rejected(function, &function.clone().with("timeout", json!(9)), "The timeout cannot be changed")
}

fn unnamed_function() -> Resource {
    function("worker").with("functionName", json!(null))
}

#[test]
fn command_of_the_programs_step_names_its_stack() {
    let mut stack = Stack::deployed(&table("orders"));
    let named = format!("'{}' --stack dev\n", table("orders").urn());

    stack.settings.config = json!({"protectData": true});
    stack.preview(&table("orders-v2")).fails_with(&["pulumi config set --path ", "' --stack dev\n"]);

    stack.settings.region = OTHER_REGION;
    stack.preview(&table("orders-v2")).fails_with(&["pulumi up --replace ", &named]);

    stack.settings.account = OTHER_ACCOUNT;
    stack.preview(&table("orders")).fails_with(&["pulumi state delete ", &named]);
}

/// After `pulumi stack import --force`, the URNs in the state name the source of the copy.
#[test]
fn command_takes_no_stack_from_the_state() {
    let mut stack = Stack::disposable(&table("orders"));
    stack.state[0].urn = table("orders").urn().replace(":dev::", ":prod::");
    let unnamed = format!("'{}' --stack <STACK>\n", stack.state[0].urn);

    stack.cloud.fail_next("delete", Fault::Rejected("Cannot delete entity"));
    let refresh = "`pulumi refresh --stack <STACK>`";
    stack.destroy().fails_with(&[refresh, "pulumi state delete ", &unnamed]).never_mentions("--stack prod");

    stack.settings.config = json!({"protectData": true});
    stack.destroy().fails_with(&["pulumi config set --path ", "' --stack <STACK>\n"]).never_mentions("--stack prod");

    stack.settings.account = OTHER_ACCOUNT;
    for outcome in [stack.refresh(), stack.destroy()] {
        outcome.fails_with(&["pulumi state delete ", &unnamed]).never_mentions("--stack prod");
    }
}

#[test]
fn probe_and_emptying_of_the_state_name_no_stack() {
    let mut stack = Stack::deployed(&log_group("app"));
    stack.settings.region = OTHER_REGION;
    stack
        .preview(&log_group("app"))
        .warns(&["\n    pulumi up --stack dev --replace <URN>\n", "\n    pulumi state delete --all --stack <STACK>"]);
    stack.run().probe(&log_group("app"), "logGroupName").stop().fails_with(&["::main' --stack <STACK>\n"]);
}

#[test]
fn protected_data_has_the_step_that_keeps_it_first() {
    let mut stack = Stack::deployed(&table("orders"));
    stack.settings.config = json!({"protectData": true});
    for (outcome, step) in [
        (
            stack.preview(&table("orders-v2")),
            "undo the change. If AWS already has the new value, deploy with `--refresh`",
        ),
        (stack.destroy(), "deploy the resource option `retainOnDelete` first"),
    ] {
        outcome.fails_with(&[&format!("next step: to keep it, {step}.\n  If you accept the loss")]);
        outcome.never_mentions("disposable").never_mentions("urn:pulumi");
    }
}

#[test]
fn urn_with_a_wildcard_gets_no_command() {
    const WILDCARD: &str = "Avoid `--replace`: this URN's `*` would also match other names.";
    for outcome in [
        rejected_timeout(&unnamed_function().named("*.example.com")),
        rejected_timeout(&function("worker").named("GET /*")),
    ] {
        outcome.fails_with(&["set `replaceOnChanges`", WILDCARD]).never_mentions("pulumi up --replace");
    }

    // That option moves nothing to another region.
    let mut stack = Stack::deployed(&log_group("app").named("*"));
    stack.settings.region = OTHER_REGION;
    let outcome = stack.preview(&log_group("app-v2").named("*"));
    outcome.fails_with(&[WILDCARD]).never_mentions("pulumi up --replace").never_mentions("replaceOnChanges");
}

#[test]
fn replacement_under_a_given_name_deletes_first_and_says_what_that_costs() {
    let inputs = json!({"name": "tools", "authorizerType": "AWS_IAM", "roleArn": "arn:aws:iam::123456789012:role/a"});
    let gateway = resource("bedrockagentcore:Gateway", inputs);
    let edited = gateway.clone().with("authorizerType", json!("CUSTOM_JWT"));
    for outcome in [
        rejected(&gateway, &edited, "Authorizer type cannot be updated for an existing gateway"),
        rejected_timeout(&function("worker")),
        // A name that only looks generated.
        rejected_timeout(&function("main-1a2b3c4")),
    ] {
        outcome.fails_with(&[
            "Revert or replace only if",
            DELETE_FIRST,
            "dependents",
            "policy lapses",
            "nothing is left",
        ]);
    }
}

#[test]
fn generated_name_is_never_deleted_first() {
    let definition = |effect: &str| json!({"static": {"statement": format!("{effect}(principal, action, resource);")}});
    let inputs = json!({"policyStoreId": "store", "definition": definition("forbid")});
    let policy = resource("verifiedpermissions:Policy", inputs);
    let edited = policy.clone().with("definition", definition("permit"));
    let mut stack = Stack::deployed(&policy);
    stack.cloud.fail_next("update", Fault::Rejected("The statement cannot be changed"));
    for outcome in [stack.up(&edited), rejected_timeout(&unnamed_function())] {
        outcome.fails_with(&["\n    pulumi up --replace '"]).never_mentions("deleteBeforeReplace");
    }
}

#[test]
fn named_resource_with_data_is_copied_instead_of_deleted_first() {
    let changed = |old: Resource, input: &str, value| (old.clone(), old.with(input, value));
    for ((old, new), message) in [
        (changed(log_group("app"), "retentionInDays", json!(7)), "RetentionInDays cannot be changed"),
        (changed(database("orders"), "engine", json!("mysql")), "The engine cannot be changed"),
    ] {
        let outcome = rejected(&old, &new, message);
        outcome.fails_with(&["revert the change, declare a second resource with another name, and "]);
        outcome.never_mentions("deleteBeforeReplace").never_mentions("pulumi up --replace");
    }
}

#[test]
fn import_option_is_quoted_and_for_one_stack() {
    let domain: fn(&str) -> Resource = |name| resource("apigatewayv2:DomainName", json!({"domainName": name}));
    let logs: fn(&str) -> Resource = |name| log_group(name);
    for (named, taken) in [(domain, "*.example.com"), (logs, "2024")] {
        let mut stack = Stack::unguarded();
        stack.run().register(&named(taken).named("other")).register(&named("www.example.com")).finish().succeeds();
        stack.state.remove(0);

        let option = format!("`import: '{taken}'` for one run in this stack only (others would adopt it)");
        stack.up(&named(taken)).fails_with(&[&option]);
    }
}

#[test]
fn import_that_finds_nothing_says_where_it_looked_and_what_an_id_is() {
    let queue = resource("sqs:Queue", json!({}));
    for (resource, warning) in [
        (queue, "found no AWS::SQS::Queue in eu-west-1, account 123456789012; its id is the `QueueUrl`"),
        (role("orders"), "found no AWS::IAM::Role in account 123456789012; its id is the `RoleName`"),
    ] {
        Stack::new().up(&resource.importing("orders")).fails_with(&["does not exist"]).warns(&[warning]);
    }

    let mut stack = Stack::new();
    stack.settings.config = json!({"region": {"$secret": "eu-west-1"}});
    let outcome = stack.up(&log_group("app").importing("app"));
    outcome.warns(&["found no AWS::Logs::LogGroup in the provider's region"]).never_mentions("eu-west-1");
}

#[test]
fn refresh_that_finds_nothing_stays_silent() {
    let mut stack = Stack::deployed(&log_group("app"));
    stack.cloud.delete("app");
    stack.refresh().succeeds().never_mentions("found no");
    assert_eq!(stack.ids(), [""; 0]);
}

#[test]
fn other_spelling_of_an_input_in_ignore_changes_is_named() {
    let logs = |days: u8, path: &str| log_group("app").with("retentionInDays", json!(days)).ignoring(path);
    for (path, input) in
        [("RetentionInDays", "retentionInDays"), ("retention_in_days", "retentionInDays"), ("Tags[0].Value", "tags")]
    {
        let warning = format!("in `ignoreChanges` has no effect, because the input is spelled `{input}`");
        let mut stack = Stack::deployed(&logs(7, path));
        stack.preview(&logs(7, path)).plans(&["same"]).warns(&[&warning]);
        stack.preview(&logs(30, path)).plans(&["update"]).warns(&[&warning]);
        stack.refresh().never_mentions("ignoreChanges");
    }

    // A transform may set a path that only other types have.
    let mut stack = Stack::deployed(&logs(7, "tags"));
    for path in ["retentionInDays", "tags", "DesiredCount", "RetentionDays", "Arn", "*"] {
        stack.preview(&logs(30, path)).succeeds().never_mentions("ignoreChanges");
    }
}
