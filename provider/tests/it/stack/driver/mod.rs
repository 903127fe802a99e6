//! Plays the engine's call sequences of `docs/dev/engine-steps.md` against providers in this process.
//!
//! | module | job |
//! |---|---|
//! | here | a [`Stack`]: its state and settings, and the common commands |
//! | `program` | the resources that a program declares |
//! | `run` | the order of the calls in one run |
//! | `process` | one provider process and its RPCs |
//! | `cloud`, `world` | AWS, with accounts, regions and injected faults; its responses |
//! | `outcome` | assertions on the messages and writes of a run |
//!
//! The driver has no dependency graph. A test registers resources in order, and calls [`Run::probe`] or [`Run::skip`]
//! where the engine would.

mod cloud;
mod outcome;
mod process;
mod program;
mod run;
mod world;

use std::collections::HashMap;
use std::rc::Rc;

use provider::process::parent::Parent;
use serde_json::{Value as Json, json};
use tokio::runtime::Runtime;
use value::Map;

use crate::support::engine::RecordingEngine;
pub use cloud::{ACCOUNT, Cloud, Fault, OTHER_ACCOUNT, OTHER_REGION, REGION};
pub use outcome::Outcome;
pub use program::{Resource, alarm, bucket, database, file_system, function, log_group, resource, role, table, vpc};
pub use run::Run;

/// One record in the state.
#[derive(Clone)]
pub struct Entry {
    pub urn: String,
    pub id: String,
    pub inputs: Map,
    pub outputs: Map,
    pub status: Status,
    /// The id of the provider resource that the entry names.
    provider: String,
    is_retained: bool,
    ignore_changes: Vec<String>,
    /// Whether its last Create or Update has failed, so that the next run updates it.
    pub has_errors: bool,
    /// Whether the provider has requested a refresh before the next update.
    needs_refresh: bool,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Status {
    Current,
    AwaitsDeletion,
    /// A replacement has deleted the resource first, and has not created the new one.
    AwaitsReplacement,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Journal {
    On,
    Off,
    Unwritable,
}

/// What every provider process of the next run gets.
pub struct Settings {
    pub region: &'static str,
    /// The account of the credentials.
    pub account: &'static str,
    /// Further provider settings, such as `protectData`.
    pub config: Json,
    pub environment: HashMap<&'static str, String>,
    /// By default that is not the CLI, so only the calls decide.
    pub parent: Parent,
    pub journal: Journal,
    pub is_temporary_folder_writable: bool,
    /// The id of the program's provider resource. The engine assigns a UUID.
    pub provider: String,
    /// Its name, which shows whether it is a default provider.
    pub provider_name: &'static str,
}

pub struct Stack {
    pub settings: Settings,
    pub state: Vec<Entry>,
    pub cloud: Cloud,
    engine: RecordingEngine,
    engine_address: String,
    home: tempfile::TempDir,
    runtime: Rc<Runtime>,
}

impl Stack {
    pub fn new() -> Self {
        let runtime = Rc::new(tokio::runtime::Builder::new_current_thread().enable_all().build().unwrap());
        let engine = RecordingEngine::default();
        Self {
            settings: Settings {
                region: REGION,
                account: ACCOUNT,
                config: json!({}),
                environment: HashMap::new(),
                parent: Parent::UNKNOWN,
                journal: Journal::On,
                is_temporary_folder_writable: true,
                provider: uuid::Uuid::new_v4().to_string(),
                provider_name: "default",
            },
            state: Vec::new(),
            cloud: runtime.block_on(Cloud::start()),
            engine_address: runtime.block_on(engine.listen()),
            engine,
            home: tempfile::tempdir().unwrap(),
            runtime,
        }
    }

    #[track_caller]
    pub fn deployed(resource: &Resource) -> Self {
        let mut stack = Self::new();
        stack.up(resource).succeeds();
        stack
    }

    /// A stack with `protectData: false`, for the rules that hold without the guard.
    pub fn unguarded() -> Self {
        let mut stack = Self::new();
        stack.settings.config = json!({"protectData": false});
        stack
    }

    /// Deploys `resource` to an unguarded stack.
    #[track_caller]
    pub fn disposable(resource: &Resource) -> Self {
        let mut stack = Self::unguarded();
        stack.up(resource).succeeds();
        stack
    }

    /// Runs the commands that the errors of `refused` print for a consent.
    #[track_caller]
    pub fn consent(&mut self, refused: &Outcome) {
        let commands = refused.errors.iter().filter_map(|error| error.split_once("'aws-native:allowDataLossOnce."));
        let words = Vec::from_iter(commands.map(|(_, rest)| Vec::from_iter(rest.split('\''))));
        assert!(!words.is_empty(), "expected a consent: {refused:#?}");
        for words in words {
            self.settings.config["allowDataLossOnce"][words[0]] = json!(words[2]);
        }
    }

    /// In an unguarded stack, deploys `old` and replaces it with `new` in a run that fails, so that the entry of `old`
    /// awaits deletion.
    #[track_caller]
    pub fn after_failed_replacement(old: &Resource, new: &Resource) -> Self {
        let mut stack = Self::disposable(old);
        stack.up_until_deletions(new).succeeds().plans(&["replace"]);
        stack
    }

    /// Starts a run of `pulumi up`.
    pub fn run(&mut self) -> Run<'_> {
        Run::start(self, false).refresh_where(|entry| entry.needs_refresh)
    }

    /// `pulumi up` of a program with one resource.
    pub fn up(&mut self, resource: &Resource) -> Outcome {
        self.run().register(resource).finish()
    }

    /// Like [`Self::up`], but a later resource fails, so the engine deletes nothing.
    pub fn up_until_deletions(&mut self, resource: &Resource) -> Outcome {
        self.run().register(resource).stop()
    }

    pub fn preview(&mut self, resource: &Resource) -> Outcome {
        self.preview_with(|run| run.register(resource))
    }

    pub fn preview_with(&mut self, steps: impl FnOnce(Run<'_>) -> Run<'_>) -> Outcome {
        let state = self.state.clone();
        let outcome = steps(Run::start(self, true)).stop();
        self.state = state;
        outcome
    }

    pub fn refresh(&mut self) -> Outcome {
        Run::start(self, false).refresh().stop()
    }

    /// `pulumi refresh --preview-only`.
    pub fn drift_job(&mut self) -> Outcome {
        self.preview_with(|run| run.refresh())
    }

    /// `pulumi import`, which runs no program.
    pub fn import(&mut self, resource: &Resource, id: &str) {
        self.run().import(resource, id).stop().succeeds();
    }

    pub fn destroy(&mut self) -> Outcome {
        Run::start(self, false).finish()
    }

    /// Gives the program a new provider resource, as an SDK upgrade does. Older entries go to another process.
    pub fn upgrade_sdk(&mut self) {
        self.settings.provider = uuid::Uuid::new_v4().to_string();
    }

    /// The ids of all entries, the oldest first.
    pub fn ids(&self) -> Vec<&str> {
        self.state.iter().map(|entry| entry.id.as_str()).collect()
    }

    /// The id of the oldest entry.
    pub fn first_id(&self) -> String {
        self.state[0].id.clone()
    }

    /// The only current entry.
    #[track_caller]
    pub fn current(&mut self) -> &mut Entry {
        let mut current = Vec::from_iter(self.state.iter_mut().filter(|entry| entry.status == Status::Current));
        assert_eq!(current.len(), 1);
        current.remove(0)
    }

    /// Removes the recorded regions and accounts, which the Go provider does not store.
    pub fn forget_locations(&mut self) {
        for entry in &mut self.state {
            entry.outputs.retain(|key, _| key != "__region" && key != "__account");
        }
    }

    /// Destroys the stack, and asserts that neither an entry nor a resource is left.
    #[track_caller]
    pub fn assert_destroys(&mut self) {
        self.destroy().succeeds();
        assert_eq!(self.ids(), [""; 0]);
        assert_eq!(self.cloud.resources(), [""; 0]);
    }
}
