//! One resource of a check, as the engine and as another client of Cloud Control see it.

use anyhow::{Context, Result, bail, ensure};
use aws::cloud_control::api::Mutation;
use protocol::pulumirpc::DiffResponse;
use protocol::pulumirpc::diff_response::DiffChanges;
use serde_json::{Value as Json, json};

use super::Finding;
use super::stack::{entries, map, string};
use crate::harness::provider::properties;
use crate::scenarios::live::subject::Subject;
use crate::scenarios::matrix::engine::State;
use crate::scenarios::matrix::testbed::Testbed as _;

pub(super) struct Deployed<'a> {
    pub(super) subject: Subject<'a>,
    pub(super) state: State,
}

impl Deployed<'_> {
    pub(super) fn output(&self, name: &str) -> Result<String> {
        Ok(string(&properties(self.state.outputs.as_ref())?, name).to_owned())
    }

    /// Plans and applies an update, and returns the warnings of both steps.
    pub(super) fn update(&mut self, inputs: &Json) -> Result<Vec<String>> {
        self.ensure_running()?;
        self.take_warnings();
        let engine = self.subject.engine();
        let checked = engine.check(&self.state, &map(inputs), 1)?;
        ensure_in_place(&engine.diff(&self.state, &checked)?)?;
        self.state = engine.update(&self.state, checked)?;
        Ok(self.take_warnings())
    }

    /// Adds a first tag to the inputs and deploys them. Returns the model that has the tag.
    pub(super) fn add_tag(&mut self, inputs: &mut Json) -> Result<Json> {
        inputs["tags"] = json!([{"key": "step", "value": "tagged"}]);
        self.update(inputs)?;
        self.await_model("the new tag", |model| entries(&model["Tags"]).iter().any(|tag| tag["Value"] == "tagged"))
    }

    /// Returns the warnings of the refresh.
    pub(super) fn refresh(&mut self) -> Result<Vec<String>> {
        self.take_warnings();
        self.state = self.subject.engine().read(&self.state)?;
        Ok(self.take_warnings())
    }

    /// Replaces the state with the one that the `import` option of a program with these inputs gives.
    pub(super) fn import(&mut self, inputs: &Json) -> Result<()> {
        let engine = self.subject.engine();
        let imported = engine.read(&State { id: self.state.id.clone(), ..State::default() })?;
        self.state = State { inputs: Some(engine.check(&imported, &map(inputs), 1)?), ..imported };
        Ok(())
    }

    pub(super) fn plan(&self, inputs: &Json) -> Result<DiffResponse> {
        let engine = self.subject.engine();
        engine.diff(&self.state, &engine.check(&self.state, &map(inputs), 1)?)
    }

    /// Fails if the program has something to change after a refresh.
    pub(super) fn expect_no_drift(&mut self, inputs: &Json) -> Result<()> {
        self.refresh()?;
        let plan = self.plan(inputs)?;
        ensure!(plan.changes() == DiffChanges::DiffNone, "after a refresh, the plan changes {}", plan.diffs.join(", "));
        Ok(())
    }

    pub(super) fn delete(&self) -> Result<Finding> {
        self.subject.delete(&self.subject.engine(), &self.state)?;
        self.expect("that the resource is deleted", |model| model.is_none())
    }

    /// Reads the model without the provider. `None` is a missing resource.
    pub(super) fn read(&self) -> Result<Option<Json>> {
        self.subject.runner.aws.get(self.subject.resource, &self.state.id)
    }

    /// Sends a patch without the provider, and returns the reason if AWS rejects its content.
    pub(super) fn try_patch(&self, patch: &Json) -> Result<Option<String>> {
        self.ensure_running()?;
        let mutation = Mutation::Update { identifier: &self.state.id, patch: &patch.to_string() };
        self.subject.runner.aws.write(self.subject.resource, mutation)?.rejection()
    }

    pub(super) fn patch(&self, patch: &Json) -> Result<()> {
        match self.try_patch(patch)? {
            Some(reason) => bail!("a direct update failed with {reason}"),
            None => Ok(()),
        }
    }

    /// Waits for a direct read that satisfies the condition.
    pub(super) fn expect(&self, expected: &str, holds: impl Fn(Option<&Json>) -> bool) -> Result<Finding> {
        ensure!(self.eventually(|| Ok(holds(self.read()?.as_ref())))?, "expected {expected}");
        Ok(Finding::Passed)
    }

    /// Returns the first model that satisfies the condition. After a write, that read is known not to be stale.
    pub(super) fn await_model(&self, expected: &str, holds: impl Fn(&Json) -> bool) -> Result<Json> {
        let mut model = None;
        self.eventually(|| {
            model = self.read()?.filter(&holds);
            Ok(model.is_some())
        })?;
        model.with_context(|| format!("expected {expected}"))
    }

    /// Whether a condition comes to hold within the time that reads can lag.
    pub(super) fn eventually(&self, mut holds: impl FnMut() -> Result<bool>) -> Result<bool> {
        let mut failures = 0;
        while !holds()? {
            if !self.subject.wait_for_consistency(failures) {
                return Ok(false);
            }
            failures += 1;
        }
        Ok(true)
    }

    fn take_warnings(&self) -> Vec<String> {
        self.subject.runner.warnings.take(&self.subject.engine().urn)
    }

    /// An update can take many minutes, which would delay the clean-up.
    pub(super) fn ensure_running(&self) -> Result<()> {
        ensure!(!self.subject.runner.stop.is_cancelled(), "interrupted");
        Ok(())
    }
}

pub(super) fn ensure_in_place(plan: &DiffResponse) -> Result<()> {
    ensure!(plan.replaces.is_empty(), "the plan replaces the resource because of {}", plan.replaces.join(", "));
    Ok(())
}

/// Whether a warning names a property, by its SDK or CloudFormation name.
pub(super) fn mentions(warnings: &[String], property: &str) -> bool {
    warnings.iter().any(|warning| warning.to_lowercase().contains(&property.to_lowercase()))
}
