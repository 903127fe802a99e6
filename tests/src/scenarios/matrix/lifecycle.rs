//! Takes one program through the steps of the matrix.

use anyhow::{Context, Result, bail, ensure};
use bytes::Bytes;
use lifecycle::model::convert::from_cfn;
use metadata::view::{Operation, Resource};
use protocol::pulumirpc::DiffResponse;
use protocol::pulumirpc::diff_response::DiffChanges;
use protocol::pulumirpc::property_diff::Kind;
use value::Map;

use super::engine::{Engine, State};
use super::report::{Coverage, Outcome, Step, UNPATCHABLE};
use super::testbed::Testbed;
use super::{ReplacedBy, lookups};
use crate::harness::provider::properties;
use crate::scenarios::models::Program;
use crate::scenarios::models::edits::{self, Change};
use crate::scenarios::models::oracle::{self, Write};

/// Seeds for generated names.
const FIRST_SEED: u8 = 1;
const LATER_SEED: u8 = 2;

/// One resource under test.
pub struct Lifecycle<'a> {
    pub engine: &'a Engine<'a>,
    pub replaced_by: ReplacedBy,
    pub testbed: &'a dyn Testbed,
    pub resource: Resource,
    pub program: Program,
    pub state: State,
    /// The cloud's model after the last write.
    pub live: Map,
    pub coverage: &'a mut Coverage,
}

impl Lifecycle<'_> {
    /// Runs the steps in order. A failure ends the run only if it leaves the cloud without exactly the recorded resource.
    pub fn run(mut self) -> Vec<Outcome> {
        let mut outcomes = Vec::new();
        for step in Step::ALL {
            if !self.advance(step, &mut outcomes) {
                break;
            }
        }
        outcomes
    }

    /// Runs one step and appends its outcome. Returns whether the run can continue.
    pub fn advance(&mut self, step: Step, outcomes: &mut Vec<Outcome>) -> bool {
        let result = self.step(step);
        let is_lost = result.is_err() && self.observe().is_err();
        outcomes.push(result.unwrap_or_else(|error| Outcome::Failed(format!("{error:#}"))));
        !is_lost
    }

    /// Repeats a check for as long as the cloud's reads may be stale.
    fn eventually<T>(&mut self, check: impl Fn(&mut Self) -> Result<T>) -> Result<T> {
        let mut failures = 0;
        loop {
            let result = check(self);
            if result.is_ok() || !self.testbed.wait_for_consistency(failures) {
                return result;
            }
            failures += 1;
        }
    }

    fn step(&mut self, step: Step) -> Result<Outcome> {
        match step {
            Step::Create => self.create(),
            Step::Refresh => self.refresh(),
            Step::Diff => self.empty_diff(&self.state, &self.program.inputs),
            Step::Update => self.update(),
            Step::Replace => self.replace(),
            Step::Import => self.import(),
            Step::Adopt => self.adopt(),
            Step::Getter => lookups::getter(self.engine, self.resource, &self.state.id, &self.live),
            Step::List => self.eventually(|this| {
                lookups::list(this.engine, this.resource, &this.state.id, &this.live, this.testbed.is_shared())
            }),
            Step::Delete => self.delete(),
        }
    }

    fn create(&mut self) -> Result<Outcome> {
        let inputs = self.engine.check(&State::default(), &self.program.inputs, FIRST_SEED)?;
        self.state = self.testbed.create(self.engine, inputs)?;
        self.verify(Write::Create)?;
        self.coverage.add_fields(&self.program.inputs, &self.live);
        Ok(Outcome::Passed)
    }

    /// A refresh must not change the inputs, and a second one must not change the outputs.
    fn refresh(&mut self) -> Result<Outcome> {
        let inputs = properties(self.state.inputs.as_ref())?;
        self.state = self.engine.read(&self.state)?;
        oracle::ensure_unchanged(&inputs, &properties(self.state.inputs.as_ref())?).context("refreshed inputs")?;
        let outputs = properties(self.state.outputs.as_ref())?;
        oracle::ensure_reported(self.resource, &outputs, &self.live)?;
        self.state = self.engine.read(&self.state)?;
        oracle::ensure_unchanged(&outputs, &properties(self.state.outputs.as_ref())?).context("second refresh")?;
        Ok(Outcome::Passed)
    }

    fn update(&mut self) -> Result<Outcome> {
        if !self.has(Operation::Update) {
            return Ok(Outcome::NotApplicable("no update handler"));
        }
        let Some(program) = self.testbed.changed(&self.program, Change::Update)? else {
            return Ok(Outcome::NotApplicable("no valid change of a mutable input was found"));
        };
        let (news, diff) = self.plan(&self.state, &program.inputs)?;
        ensure!(diff.changes() != DiffChanges::DiffNone, "Diff reported no change");
        ensure!(!is_replacement(&diff), "Diff reported a replacement for mutable inputs: {:?}", diff.replaces);
        match self.engine.update(&self.state, news) {
            Err(error) if !self.testbed.is_patchable(&program)? => return self.unpatchable(error),
            updated => (self.state, self.program) = (updated?, program),
        }
        self.verify(Write::Update)?;
        self.refresh()?;
        self.empty_diff(&self.state, &self.program.inputs).context("after a refresh")
    }

    /// If no patch can succeed, the error must suggest a replacement and the resource must be unchanged.
    fn unpatchable(&mut self, error: anyhow::Error) -> Result<Outcome> {
        ensure!(error.to_string().contains("To replace it, "), "the error suggests no replacement: {error}");
        let before = std::mem::take(&mut self.live);
        self.observe()?;
        oracle::ensure_unchanged(&before, &self.live)?;
        Ok(UNPATCHABLE)
    }

    fn replace(&mut self) -> Result<Outcome> {
        if self.has(Operation::Update) && self.resource.create_only().is_empty() {
            return Ok(Outcome::NotApplicable("no create-only property"));
        }
        let Some(program) = self.testbed.changed(&self.program, Change::Replacement)? else {
            return Ok(Outcome::NotApplicable("no valid change of a create-only input was found"));
        };
        let (_, diff) = self.plan(&self.state, &program.inputs)?;
        let is_replaced_by_sdk = self.replaced_by == ReplacedBy::Sdk && diff.changes() != DiffChanges::DiffNone;
        if !is_replacement(&diff) && !is_replaced_by_sdk {
            oracle::ensure_unchanged(&self.program.inputs, &program.inputs).context("Diff reported no replacement")?;
        }
        // The engine checks a replacement without the old inputs, so that it gets a new generated name.
        let news = self.engine.check(&State::default(), &program.inputs, LATER_SEED)?;
        if diff.delete_before_replace {
            self.delete()?;
        }
        let replacement = self.testbed.create(self.engine, news)?;
        if !diff.delete_before_replace {
            self.testbed.delete(self.engine, &self.state)?;
        }
        (self.state, self.program) = (replacement, program);
        self.verify(Write::Create)
    }

    /// `pulumi import`: the program that it generates from the inputs must have no diff.
    fn import(&self) -> Result<Outcome> {
        let Some(imported) = self.imported()? else { return Ok(Outcome::NotApplicable("no read handler")) };
        oracle::ensure_reported(self.resource, &properties(imported.outputs.as_ref())?, &self.live)?;
        let mut generated = properties(imported.inputs.as_ref())?;
        let unreadable = edits::with_required_write_only(self.resource, &self.program.inputs);
        if unreadable.is_empty() || self.engine.check(&imported, &generated, LATER_SEED).is_ok() {
            return self.empty_diff(&imported, &generated);
        }
        // The user has to complete the program, after which only inputs with a write-only part may differ.
        generated.extend(unreadable);
        self.ensure_adopts(&imported, &generated)?;
        Ok(Outcome::NotApplicable("a required input is write-only"))
    }

    /// The `import` option: the original program must remove nothing and change only inputs with a write-only part.
    fn adopt(&self) -> Result<Outcome> {
        let Some(imported) = self.imported()? else { return Ok(Outcome::NotApplicable("no read handler")) };
        self.ensure_adopts(&imported, &self.program.inputs)
    }

    fn ensure_adopts(&self, imported: &State, program: &Map) -> Result<Outcome> {
        let (news, diff) = self.plan(imported, program)?;
        ensure!(!is_replacement(&diff), "Diff reported a replacement: {:?}", diff.replaces);
        for (path, change) in &diff.detailed_diff {
            let name = path.split(['.', '[']).next().unwrap_or(path);
            let is_expected = change.kind() != Kind::Delete && oracle::has_write_only_part(self.resource, name);
            ensure!(is_expected, "Diff reported {:?} of {path}", change.kind());
        }
        // An update that only records the program's inputs is expected if they differ from the imported ones.
        let is_recorded = properties(Some(&news))? == properties(imported.inputs.as_ref())?;
        ensure!(!is_recorded || diff.changes() == DiffChanges::DiffNone, "Diff reported a change of equal inputs");
        Ok(Outcome::Passed)
    }

    fn delete(&mut self) -> Result<Outcome> {
        self.testbed.delete(self.engine, &self.state)?;
        self.eventually(|this| {
            let remaining = this.testbed.resources()?.len();
            ensure!(remaining == 0, "{remaining} resources remain in the cloud");
            Ok(Outcome::Passed)
        })
    }

    fn imported(&self) -> Result<Option<State>> {
        let state = State { id: self.state.id.clone(), ..State::default() };
        self.has(Operation::Read).then(|| self.engine.read(&state)).transpose()
    }

    /// Checks that the cloud, the state and the program agree after a write.
    fn verify(&mut self, write: Write) -> Result<Outcome> {
        let named = self.with_generated_name()?;
        self.eventually(|this| {
            this.observe()?;
            oracle::ensure_applied(this.resource, named.as_ref().unwrap_or(&this.program), &this.live, write)
        })?;
        oracle::ensure_reported(self.resource, &properties(self.state.outputs.as_ref())?, &self.live)?;
        self.empty_diff(&self.state, &self.program.inputs)
    }

    /// The program with the name that Check added, if any. The service may derive other values from it.
    fn with_generated_name(&self) -> Result<Option<Program>> {
        let spec = self.resource.auto_name().filter(|spec| !self.program.inputs.contains_key(spec.property));
        let Some(spec) = spec else { return Ok(None) };
        let mut inputs = self.program.inputs.clone();
        inputs.extend(properties(self.state.inputs.as_ref())?.remove_entry(spec.property));
        self.testbed.program(inputs).map(Some)
    }

    /// Loads the cloud's model.
    fn observe(&mut self) -> Result<()> {
        match self.testbed.resources()?.as_slice() {
            [(id, model)] if *id == self.state.id => self.live = from_cfn(model, self.resource.properties())?,
            other => bail!(
                "the cloud has {:?}, expected {:?}",
                Vec::from_iter(other.iter().map(|(id, _)| id)),
                self.state.id
            ),
        }
        Ok(())
    }

    fn empty_diff(&self, state: &State, program: &Map) -> Result<Outcome> {
        let (_, diff) = self.plan(state, program)?;
        let is_empty = diff.changes() == DiffChanges::DiffNone && diff.detailed_diff.is_empty();
        ensure!(is_empty, "Diff reported changes for an unchanged program: {:?}", diff.detailed_diff.keys());
        Ok(Outcome::Passed)
    }

    fn plan(&self, state: &State, program: &Map) -> Result<(Bytes, DiffResponse)> {
        let news = self.engine.check(state, program, LATER_SEED)?;
        let diff = self.engine.diff(state, &news)?;
        Ok((news, diff))
    }

    fn has(&self, operation: Operation) -> bool {
        self.resource.handler(operation).is_some()
    }
}

fn is_replacement(diff: &DiffResponse) -> bool {
    let mut kinds = diff.detailed_diff.values().map(|change| change.kind());
    !diff.replaces.is_empty()
        || kinds.any(|kind| matches!(kind, Kind::AddReplace | Kind::DeleteReplace | Kind::UpdateReplace))
}
