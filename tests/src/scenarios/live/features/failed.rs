//! A resource after a failed write, and what the engine's next run does with it.

use anyhow::Result;
use bytes::Bytes;
use protocol::pulumirpc::diff_response::DiffChanges;
use protocol::pulumirpc::{CreateRequest, ErrorResourceInitFailed, ReadRequest, UpdateRequest};
use protocol::status::{Detail, detail};
use serde_json::Value as Json;
use tonic::Status;

use super::deployed::{Deployed, ensure_in_place};
use super::stack::{Stack, map};
use crate::scenarios::matrix::engine::State;

pub(super) struct Failed<'a> {
    pub(super) deployed: Deployed<'a>,
    /// The checked inputs of the write that failed.
    pub(super) sent: Bytes,
    /// Whether the engine has stored an error, which makes it call Update even without a diff.
    has_error: bool,
    needs_refresh: bool,
}

/// The result of a write that is meant to fail.
pub(super) enum Attempt<'a> {
    Failed(Box<Failed<'a>>),
    /// The reason why there is no failed resource to examine.
    Untested(String),
}

/// The end of a `pulumi up` with the same program.
pub(super) enum NextRun {
    Succeeded,
    Failed(String),
    /// The refresh did not find the resource, so the engine would create another.
    Recreates,
}

impl<'a> Failed<'a> {
    pub(super) fn create(stack: &Stack<'a>, type_name: &str, inputs: &Json) -> Result<Attempt<'a>> {
        let subject = stack.subject(type_name)?;
        let engine = subject.engine();
        let sent = engine.check(&State::default(), &map(inputs), 1)?;
        let (ledger, index) = (&stack.runner.ledger, subject.begin(subject.desired(Some(&sent))?)?);
        let request = CreateRequest { urn: engine.urn.clone(), properties: Some(sent.clone()), ..Default::default() };
        let status = match engine.runtime.block_on(engine.client.clone().create(request)) {
            Ok(response) => {
                ledger.identify(index, &response.into_inner().id);
                return Ok(Attempt::Untested("the create succeeded".into()));
            }
            Err(status) => status,
        };
        let Some(partial) = partial_state(&status).filter(|partial| !partial.id.is_empty()) else {
            return Ok(Attempt::Untested(format!("the create left no resource in the state: {}", status.message())));
        };
        ledger.identify(index, &partial.id);
        let state = State { id: partial.id, inputs: Some(sent.clone()), outputs: partial.properties };
        let (deployed, needs_refresh) = (Deployed { subject, state }, partial.refresh_before_update);
        Ok(Attempt::Failed(Box::new(Self { deployed, sent, has_error: true, needs_refresh })))
    }

    pub(super) fn update(deployed: Deployed<'a>, inputs: &Json) -> Result<Attempt<'a>> {
        let sent = deployed.subject.engine().check(&deployed.state, &map(inputs), 1)?;
        let mut failed = Self { deployed, sent, has_error: false, needs_refresh: false };
        Ok(match failed.run(inputs)? {
            NextRun::Failed(_) => Attempt::Failed(Box::new(failed)),
            NextRun::Succeeded | NextRun::Recreates => Attempt::Untested("the update succeeded".into()),
        })
    }

    /// Sends the calls of a `pulumi up`, and stores what the engine would.
    pub(super) fn run(&mut self, inputs: &Json) -> Result<NextRun> {
        self.deployed.ensure_running()?;
        if self.needs_refresh
            && let Some(end) = self.refresh()
        {
            return Ok(end);
        }
        let (engine, state) = (self.deployed.subject.engine(), &mut self.deployed.state);
        let news = engine.check(state, &map(inputs), 1)?;
        let plan = engine.diff(state, &news)?;
        ensure_in_place(&plan)?;
        if plan.changes() == DiffChanges::DiffNone && !self.has_error {
            return Ok(NextRun::Succeeded);
        }

        let request = UpdateRequest {
            id: state.id.clone(),
            urn: engine.urn.clone(),
            olds: state.outputs.clone(),
            news: Some(news.clone()),
            old_inputs: state.inputs.clone(),
            ..Default::default()
        };
        match engine.runtime.block_on(engine.client.clone().update(request)) {
            Ok(response) => {
                (state.inputs, state.outputs) = (Some(news), response.into_inner().properties);
                (self.has_error, self.needs_refresh) = (false, false);
                Ok(NextRun::Succeeded)
            }
            Err(status) => {
                // The engine keeps the old inputs.
                if let Some(partial) = partial_state(&status) {
                    state.outputs = partial.properties;
                    (self.has_error, self.needs_refresh) = (true, partial.refresh_before_update);
                }
                Ok(NextRun::Failed(status.message().to_owned()))
            }
        }
    }

    /// Returns the end of the run if the refresh decides it.
    fn refresh(&mut self) -> Option<NextRun> {
        let (engine, state) = (self.deployed.subject.engine(), &mut self.deployed.state);
        let request = ReadRequest {
            id: state.id.clone(),
            urn: engine.urn.clone(),
            properties: state.outputs.clone(),
            inputs: state.inputs.clone(),
            ..Default::default()
        };
        let (inputs, outputs) = match engine.runtime.block_on(engine.client.clone().read(request)) {
            Ok(response) if response.get_ref().id.is_empty() => return Some(NextRun::Recreates),
            Ok(response) => {
                let read = response.into_inner();
                (self.has_error, self.needs_refresh) = (false, read.refresh_before_update);
                (read.inputs, read.properties)
            }
            Err(status) => match partial_state(&status) {
                Some(partial) => (partial.inputs, partial.properties),
                None => return Some(NextRun::Failed(status.message().to_owned())),
            },
        };
        (state.inputs, state.outputs) = (inputs.or(state.inputs.take()), outputs);
        None
    }
}

fn partial_state(status: &Status) -> Option<ErrorResourceInitFailed> {
    match detail(status)? {
        Detail::InitFailed(partial) => Some(partial),
        Detail::MissingKeys(_) => None,
    }
}
