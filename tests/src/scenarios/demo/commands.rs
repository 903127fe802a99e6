//! Runs CLI commands for the demo and prints their effects.

use anyhow::{Context, Result, ensure};
use serde_json::Value as Json;

use super::{Demo, MAX_RETRIES};
use crate::harness::cloud::FaultCounts;
use crate::harness::plan::Plan;

impl Demo<'_> {
    pub(super) fn preview(&mut self, step: &'static str) -> Result<Plan> {
        let plan = self.sandbox.preview()?;
        for change in &plan.steps {
            let paths: Vec<String> = change.changes.iter().map(|(path, kind)| format!("{path} ({kind})")).collect();
            self.print(&format!(
                "   plan: {:<18} {} {} {}",
                change.operation,
                change.token,
                change.name,
                paths.join(", ")
            ));
        }
        self.evidence.plans.push((step, plan.clone()));
        Ok(plan)
    }

    pub(super) fn up(&mut self, step: &'static str) -> Result<()> {
        self.run(&["up", "--yes", "--skip-preview"])?;
        self.evidence.mutations.push((step, self.cloud.mutations()?));
        self.evidence.exports.push((step, self.sandbox.export()?));
        Ok(())
    }

    /// Clears the call log and runs the CLI, retrying under fault injection.
    pub(super) fn run(&mut self, arguments: &[&str]) -> Result<String> {
        let command = arguments.first().copied().unwrap_or_default();
        self.cloud.clear_log()?;
        for attempt in 1.. {
            let output = self.sandbox.run(arguments)?;
            self.evidence.said.push_str(&output.out);
            self.evidence.said.push_str(&output.err);
            if output.ok {
                self.print_faults()?;
                return Ok(output.out);
            }
            let text = format!("{}\n{}", output.out, output.err);
            ensure!(attempt < self.attempts, "pulumi {} failed:\n{text}", arguments.join(" "));
            let reason =
                text.lines().map(str::trim).find(|line| line.starts_with("error:") && !line.contains("update failed"));
            self.print(&format!("   pulumi {command} failed: {}", reason.unwrap_or("see the log")));
            self.print(&format!("   retrying pulumi {command} ({attempt} of {MAX_RETRIES})"));
            self.evidence.repeated += 1;
        }
        Ok(String::new())
    }

    /// Prints the faults injected since the call log was cleared.
    fn print_faults(&mut self) -> Result<()> {
        let faults = FaultCounts::of(&self.cloud.requests()?);
        if faults != FaultCounts::default() {
            self.print(&format!("   injected faults: {faults}"));
        }
        self.evidence.weather.push(faults);
        Ok(())
    }

    pub(super) fn only(&self, type_name: &str) -> Result<(String, Json)> {
        let mut resources = self.cloud.resources(type_name)?;
        ensure!(resources.len() == 1, "{} resources of type {type_name}", resources.len());
        resources.pop().context("no resource")
    }

    pub(super) fn print(&mut self, line: &str) {
        (self.listener)(line.trim_end());
    }

    pub(super) fn print_mutations(&mut self, step: &str) {
        for call in self.evidence.mutations(step) {
            let operations: Vec<String> = call.patch.iter().map(operation).collect();
            self.print(&format!("   request: {} {} {}", call.operation, call.type_name, operations.join(", ")));
        }
    }
}

fn operation(operation: &Json) -> String {
    format!("{} {}", operation["op"].as_str().unwrap_or("?"), operation["path"].as_str().unwrap_or("?"))
}
