//! Takes a custom resource through failures and their recovery in the real engine.

use std::sync::{Arc, Mutex};

use serde_json::json;
use tests::harness::sandbox::Sandbox;

use super::{Aws, Reaction, body, respond, serve};

const UP: &[&str] = &["up"];
const DESTROY: &[&str] = &["destroy"];
const REPLACE: &[&str] = &["up", "--replace", "**::thing"];
const REFRESH_WITH_PROGRAM: &[&str] = &["up", "--refresh", "--run-program"];

/// A stack with the resource `thing`, whose function is `f`, and optionally a dependent, whose function is `user`.
struct Stack {
    sandbox: Sandbox,
    aws: Arc<Mutex<Aws>>,
}

impl Stack {
    fn new() -> Self {
        let (endpoint, aws) = serve([]);
        let sandbox = Sandbox::of_text("name: custom\nruntime: yaml\n", endpoint.url()).unwrap();
        sandbox.configure("aws-native:skipRequestingAccountId", "true", false).unwrap();
        let stack = Self { sandbox, aws };
        stack.write("A", None, "{}");
        stack
    }

    /// Starts with the physical resource `id`.
    fn with(id: &str) -> Self {
        let stack = Self::new();
        stack.succeeds(UP, [respond("SUCCESS", id)], &["f Create - A"]);
        stack
    }

    fn write(&self, name: &str, dependent: Option<&str>, options: &str) {
        let resource = |function: &str, name: &str| {
            let properties = json!({
                "bucketName": "responses", "bucketKeyPrefix": "custom", "resourceType": "Custom::Thing",
                "serviceToken": format!("arn:aws:lambda:eu-west-1:123456789012:function:{function}"),
                "customResourceProperties": {"Name": name, "Password": {"fn::secret": format!("hunter2-{name}")}},
            });
            format!("    type: aws-native:cloudformation:CustomResourceEmulator\n    properties: {properties}\n")
        };
        let mut program = "name: custom\nruntime: yaml\nresources:\n".to_owned();
        program += &format!("  thing:\n{}    options: {options}\n", resource("f", name));
        if let Some(name) = dependent {
            program += &format!("  user:\n{}    options: {{dependsOn: [\"${{thing}}\"]}}\n", resource("user", name));
        }
        self.sandbox.write_program(&program).unwrap();
    }

    #[track_caller]
    fn succeeds<const N: usize>(&self, command: &[&str], reactions: [Reaction; N], events: &[&str]) -> String {
        self.run(true, command, reactions.into(), events)
    }

    #[track_caller]
    fn fails<const N: usize>(&self, command: &[&str], reactions: [Reaction; N], events: &[&str]) -> String {
        self.run(false, command, reactions.into(), events)
    }

    #[track_caller]
    fn run(&self, ok: bool, command: &[&str], reactions: Vec<Reaction>, events: &[&str]) -> String {
        self.aws.lock().unwrap().reactions = reactions.into();
        let output = self.sandbox.run(&[command, &["--yes", "--skip-preview"]].concat()).unwrap();
        let received = std::mem::take(&mut self.aws.lock().unwrap().events);
        assert_eq!(received, events, "{}", output.all());
        assert!(output.ok == ok && !output.all().contains("hunter2"), "{}", output.all());
        output.all()
    }

    fn answer_late(&self, status: &str, id: &str) {
        let mut aws = self.aws.lock().unwrap();
        aws.objects.values_mut().find(|versions| versions.is_empty()).unwrap().push(body(status, id));
    }

    #[track_caller]
    fn assert_settled(&self, id: &str) {
        assert_eq!(self.sandbox.preview().unwrap().steps, []);
        assert_eq!(self.sandbox.state().unwrap()[0]["outputs"]["physicalResourceId"], id);
        assert_eq!(self.aws.lock().unwrap().objects.len(), 0);
    }
}

fn silence() -> Reaction {
    Reaction::Upload(Vec::new())
}

#[test]
fn failed_create_is_deleted_and_created_again() {
    let stack = Stack::new();
    stack.fails(UP, [respond("FAILED", "x")], &["f Create - A"]);
    stack.succeeds(&["refresh"], [], &[]);
    for command in [&["up", "--run-program"][..], &["up", "--target", "**::thing"]] {
        stack.fails(command, [respond("SUCCESS", "x"), respond("FAILED", "x")], &["f Delete x A", "f Create - A"]);
    }
    // The properties that made Create fail also make Delete fail.
    stack.write("B", None, "{}");
    let output =
        stack.succeeds(UP, [respond("FAILED", "x"), respond("SUCCESS", "y")], &["f Delete x A", "f Create - B"]);
    assert!(output.contains("manually delete anything that the function created for x"), "{output}");
    stack.assert_settled("y");
    assert_eq!(stack.sandbox.state().unwrap()[0]["id"], "y");
}

#[test]
fn late_response_does_not_delete_the_replacement() {
    let stack = Stack::new();
    stack.write("A", None, "{customTimeouts: {create: 5s}}");
    stack.fails(UP, [silence()], &["f Create - A"]);
    stack.answer_late("SUCCESS", "table-1");
    stack.write("A", None, "{}");
    let output = stack.succeeds(REPLACE, [respond("SUCCESS", "table-1")], &["f Create - A"]);
    assert!(output.contains("table-1 was not deleted"), "{output}");
    stack.assert_settled("table-1");
}

#[test]
fn pending_clean_up_does_not_delete_the_replacement() {
    let stack = Stack::with("x");
    stack.write("B", None, "{}");
    stack.succeeds(UP, [respond("SUCCESS", "y"), respond("FAILED", "x")], &["f Update x A>B", "f Delete x A"]);
    stack.succeeds(REPLACE, [respond("SUCCESS", "x"), respond("SUCCESS", "y")], &["f Create - B", "f Delete y B"]);
    stack.assert_settled("x");
}

#[test]
fn later_run_does_not_delete_the_replacement_of_a_custom_resource() {
    let stack = Stack::with("x");
    // The dependent fails, so the run ends before the engine deletes the old resource.
    let interrupt_replacement = || {
        stack.write("A", Some("U"), "{}");
        stack.fails(REPLACE, [respond("SUCCESS", "x"), respond("FAILED", "")], &["f Create - A", "user Create - U"]);
        stack.write("A", None, "{}");
    };
    for command in [UP, &["up", "--refresh"], REFRESH_WITH_PROGRAM] {
        interrupt_replacement();
        assert!(stack.succeeds(command, [], &[]).contains("x was not deleted"));
        assert_eq!(stack.sandbox.state().unwrap().len(), 1);
    }
    interrupt_replacement();
    let deletions = [respond("SUCCESS", "x"), respond("SUCCESS", "x")];
    stack.succeeds(&["destroy", "--refresh", "--run-program"], deletions, &["f Delete x A", "f Delete x A"]);
}

#[test]
fn failed_clean_up_warns_and_is_retried_after_the_dependents() {
    let stack = Stack::with("cert-1");
    stack.write("A", Some("${thing.physicalResourceId}"), "{}");
    stack.succeeds(UP, [respond("SUCCESS", "u")], &["user Create - cert-1"]);
    stack.write("B", Some("${thing.physicalResourceId}"), "{}");
    let output = stack.succeeds(
        UP,
        [respond("SUCCESS", "cert-2"), respond("FAILED", "cert-1"), respond("SUCCESS", "u")],
        &["f Update cert-1 A>B", "f Delete cert-1 A", "user Update u cert-1>cert-2"],
    );
    assert!(output.contains("the next run retries the clean-up"), "{output}");
    assert_eq!(stack.sandbox.preview().unwrap().steps.len(), 1, "the dependent's inputs are known");
    stack.succeeds(UP, [respond("SUCCESS", "cert-1")], &["f Delete cert-1 A"]);
    stack.assert_settled("cert-2");
}

#[test]
fn failed_update_is_rolled_back_after_a_revert() {
    let stack = Stack::with("x");
    stack.write("B", None, "{}");
    let reason = json!({"Status": "FAILED", "Reason": "hunter2-B is too weak"}).to_string();
    stack.fails(UP, [Reaction::Upload(vec![reason.clone()])], &["f Update x A>B"]);
    assert!(!stack.sandbox.export().unwrap().to_string().contains("hunter2"));
    stack.write("A", None, "{}");
    let output = stack.succeeds(REFRESH_WITH_PROGRAM, [Reaction::Upload(vec![reason])], &["f Update x B>A"]);
    assert!(output.contains("[secret] is too weak") && output.contains("retries the rollback"), "{output}");
    assert!(output.contains("that update: customResourceProperties.Name, customResourceProperties.Password"));
    stack.succeeds(UP, [respond("SUCCESS", "x")], &["f Update x B>A"]);
    stack.assert_settled("x");
}

#[test]
fn late_response_to_an_update_is_deleted_by_destroy() {
    let stack = Stack::with("thing-1");
    stack.write("B", None, "{customTimeouts: {update: 5s}}");
    stack.fails(UP, [silence()], &["f Update thing-1 A>B"]);
    stack.answer_late("SUCCESS", "thing-2");
    let deletions = [respond("SUCCESS", ""), respond("SUCCESS", "")];
    stack.succeeds(DESTROY, deletions, &["f Delete thing-2 B", "f Delete thing-1 A"]);
    assert_eq!(stack.aws.lock().unwrap().objects.len(), 0);
}
