//! The steps of the demo.

use anyhow::{Context, Result, ensure};
use serde_json::json;

use super::{API_KEY, DB_PASSWORD, Demo, resources};
use crate::scenarios::refusal::Refusal;

/// A title and the function that runs the step.
pub(super) type Step = (&'static str, fn(&mut Demo<'_>) -> Result<()>);

pub(super) const STEPS: [Step; 7] = [
    ("Create the stack (pulumi up)", |demo| demo.create()),
    ("Confirm that there is nothing left to do (pulumi preview)", |demo| demo.empty_preview()),
    ("Change one nested property (pulumi config set versioning Suspended; pulumi up)", |demo| demo.nested_change()),
    ("Confirm that there is no drift (pulumi refresh)", |demo| demo.empty_refresh()),
    ("Detect and repair an out-of-band change to log retention (pulumi refresh; pulumi up)", |demo| {
        demo.drift_and_repair()
    }),
    (
        "Rename a table, which replaces it only with your consent (pulumi config set ordersTable ...; pulumi up)",
        |demo| demo.replacement(),
    ),
    ("Delete the stack (pulumi destroy)", |demo| demo.destroy()),
];

impl Demo<'_> {
    fn create(&mut self) -> Result<()> {
        let plan = self.preview("create")?;
        let creates = plan.steps.iter().filter(|step| step.operation == "create").count();
        ensure!(creates >= 9, "the preview creates {creates} resources, not the stack and its eight resources");
        self.up("create")?;
        self.print(&format!("   created {} resources", creates - 1));
        self.print_mutations("create");
        let (_, state) = self.evidence.exports.last().context("no exported state")?;
        let state = state.to_string();
        ensure!(!state.contains(API_KEY) && !state.contains(DB_PASSWORD), "the state contains a plaintext secret");
        self.print("   state: the function's API_KEY and the parameter's value are encrypted in inputs and outputs");
        Ok(())
    }

    fn empty_preview(&mut self) -> Result<()> {
        let plan = self.preview("preview")?;
        ensure!(plan.is_empty(), "expected no changes, found {plan:?}");
        self.print("   no changes");
        Ok(())
    }

    fn nested_change(&mut self) -> Result<()> {
        self.sandbox.configure("versioning", "Suspended", false)?;
        let plan = self.preview("update")?;
        let step = plan.step("update", "uploads").context("the preview does not update the bucket")?;
        ensure!(plan.steps.len() == 1, "the preview changes more than the bucket: {plan:?}");
        ensure!(
            step.changes.keys().eq(["versioningConfiguration.status"]),
            "the plan names {:?} instead of the one nested property",
            step.changes
        );
        self.up("update")?;
        let calls = self.evidence.mutations("update");
        ensure!(calls.len() == 1 && calls[0].patch.len() == 1, "expected one patch operation, found {calls:?}");
        ensure!(self.preview("after update")?.is_empty(), "a preview after the update is not empty");
        self.print_mutations("update");
        Ok(())
    }

    fn empty_refresh(&mut self) -> Result<()> {
        let before = self.sandbox.export()?;
        self.run(&["refresh", "--yes", "--skip-preview", "--expect-no-changes"])?;
        let (before, after) = (resources(&before), resources(&self.sandbox.export()?));
        for (before, after) in before.iter().zip(&after) {
            ensure!(before == after, "a refresh without drift changed the state\nfrom {before}\nto   {after}");
        }
        ensure!(before.len() == after.len(), "a refresh without drift changed the number of resources");
        self.print("   no changes");
        Ok(())
    }

    fn drift_and_repair(&mut self) -> Result<()> {
        let (group, _) = self.only("AWS::Logs::LogGroup")?;
        let patch = json!([{"op": "replace", "path": "/RetentionInDays", "value": 1}]);
        self.cloud.drift("AWS::Logs::LogGroup", &group, &patch)?;
        let output = self.run(&["refresh", "--yes", "--skip-preview", "--diff"])?;
        let shown = output.lines().find(|line| line.contains("retentionInDays"));
        let shown = shown.with_context(|| format!("the refresh does not show the drift:\n{output}"))?;
        self.print(&format!("   refresh: aws-native:logs:LogGroup workerLogs {}", shown.trim()));
        let plan = self.preview("drift")?;
        let step = plan.step("update", "workerLogs").context("the preview does not repair the log group")?;
        ensure!(
            plan.steps.len() == 1 && step.changes.contains_key("retentionInDays"),
            "expected only retentionInDays to change, found {plan:?}"
        );
        self.up("drift")?;
        let (_, model) = self.only("AWS::Logs::LogGroup")?;
        ensure!(model["RetentionInDays"] == json!(14), "the log group was not repaired: {model}");
        self.print_mutations("drift");
        Ok(())
    }

    fn replacement(&mut self) -> Result<()> {
        self.sandbox.configure("ordersTable", "first-steps-orders-v2", false)?;
        self.consent()?;
        let plan = self.preview("replace")?;
        let step = plan.step("replace", "orders").or_else(|| plan.step("create-replacement", "orders"));
        let step = step.context("the preview does not replace the table")?;
        ensure!(
            step.changes.get("tableName").is_some_and(|kind| kind.contains("replace")),
            "the plan does not say that tableName forces the replacement: {:?}",
            step.changes
        );
        self.up("replace")?;
        let (table, _) = self.only("AWS::DynamoDB::Table")?;
        ensure!(table == "first-steps-orders-v2", "unexpected table {table}");
        ensure!(self.preview("after replace")?.is_empty(), "a preview after the replacement is not empty");
        self.print_mutations("replace");
        self.print("   note: lists are replaced whole, and the function's code is not deployed again");
        Ok(())
    }

    /// Shows the error that keeps the table, and runs the command in it.
    fn consent(&mut self) -> Result<()> {
        let error = self.sandbox.run(&["preview"])?.all();
        let refusal = Refusal::parse(&error).with_context(|| format!("the preview asks for no consent:\n{error}"))?;
        let reason = error.lines().find_map(|line| line.find("a change of ").map(|start| &line[start..]));
        self.print(&format!("   refused: {}", reason.context("the error names no change")?));
        self.print("   consent: pulumi config set --path 'aws-native:allowDataLossOnce...', as the error prints it");
        refusal.paste(&self.sandbox)
    }

    fn destroy(&mut self) -> Result<()> {
        self.run(&["destroy", "--yes", "--skip-preview"])?;
        self.evidence.mutations.push(("destroy", self.cloud.mutations()?));
        let left = self.cloud.resources("AWS::S3::Bucket")?;
        ensure!(left.is_empty(), "resources remain after destroy: {left:?}");
        self.print_mutations("destroy");
        Ok(())
    }
}
