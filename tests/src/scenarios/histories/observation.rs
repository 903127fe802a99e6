//! What a user can see after a command: the engine's events, the state and other files.

use std::collections::BTreeMap;

use anyhow::{Context, Result};
use serde::Deserialize;
use serde_json::Value as Json;

use super::kind::{SECRET, Subject};
use crate::harness::sandbox::CliOutput;

/// A resource in the state.
#[derive(Debug, Clone, Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
pub(super) struct Entry {
    urn: String,
    #[serde(rename = "id")]
    pub(super) engine_id: String,
    /// The id in the cloud. It differs after the Update of a custom resource has returned a new one.
    #[serde(skip)]
    pub(super) id: String,
    pub(super) inputs: Json,
    outputs: Json,
    /// It was replaced, and waits for its deletion.
    delete: bool,
    /// It was deleted, and waits for its replacement.
    pub(super) pending_replacement: bool,
    pub(super) init_errors: Vec<String>,
}

/// What concerns one resource.
#[derive(Debug, Clone, Default)]
pub(super) struct Seen {
    /// The operations that the engine started.
    pub(super) operations: Vec<String>,
    /// Whether the engine has finished the resource's registration without an error.
    pub(super) has_succeeded: bool,
    /// The engine ids whose delete step succeeded.
    pub(super) deleted: Vec<String>,
    /// Its warnings and errors.
    pub(super) messages: String,
    pub(super) has_error: bool,
    pub(super) entries: Vec<Entry>,
}

pub(super) struct Observation {
    pub(super) has_succeeded: bool,
    /// By position in the stack. Everything that belongs to no history is under `usize::MAX`.
    pub(super) resources: BTreeMap<usize, Seen>,
    /// Every line of a message that stays on the screen.
    pub(super) messages: Vec<String>,
    /// Each place that has a secret in clear, with the start of that secret.
    pub(super) leaks: Vec<(&'static str, String)>,
}

#[derive(Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
struct Event {
    diagnostic_event: Option<Diagnostic>,
    resource_pre_event: Option<StepEvent>,
    res_outputs_event: Option<StepEvent>,
    res_op_failed_event: Option<StepEvent>,
}

#[derive(Default, Deserialize)]
#[serde(default)]
struct Diagnostic {
    urn: String,
    message: String,
    severity: String,
    ephemeral: bool,
}

#[derive(Deserialize)]
struct StepEvent {
    metadata: Step,
}

#[derive(Deserialize)]
struct Step {
    op: String,
    urn: String,
    old: Option<Identified>,
}

#[derive(Default, Deserialize)]
#[serde(default)]
struct Identified {
    id: String,
}

impl Entry {
    /// Whether the state claims that the resource exists and will stay.
    pub(super) fn is_current(&self) -> bool {
        !self.delete && !self.pending_replacement
    }
}

impl std::fmt::Display for Entry {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        let Self { id, inputs, outputs, delete, pending_replacement, .. } = self;
        let mark = if *delete {
            " (to delete)"
        } else if *pending_replacement {
            " (to replace)"
        } else {
            ""
        };
        write!(f, "{id}{mark} inputs {inputs} outputs {outputs}")
    }
}

impl Observation {
    pub(super) fn new(output: &CliOutput, results: &BTreeMap<String, bool>, entries: Vec<Entry>) -> Self {
        let messages = output.err.lines().map(str::to_owned).collect();
        let mut observation =
            Self { has_succeeded: output.ok, resources: BTreeMap::new(), messages, leaks: Vec::new() };
        for (name, has_succeeded) in results {
            observation.of(name).has_succeeded = *has_succeeded;
        }
        for mut entry in entries {
            entry.id = entry.outputs["physicalResourceId"].as_str().unwrap_or(&entry.engine_id).to_owned();
            observation.of(&entry.urn.clone()).entries.push(entry);
        }
        // A kill can tear the last line.
        for event in output.out.lines().filter_map(|line| serde_json::from_str(line).ok()) {
            observation.add(event);
        }
        observation
    }

    /// Looks for secrets in the text of a place.
    pub(super) fn scan(&mut self, place: &'static str, text: &str) {
        let length = SECRET.len() + "hx000".len();
        let secrets = text.match_indices(SECRET).filter_map(|(at, _)| text.get(at..at + length));
        self.leaks.extend(secrets.map(|secret| (place, secret.to_owned())));
    }

    fn of(&mut self, urn: &str) -> &mut Seen {
        self.resources.entry(Subject::index_in(urn).unwrap_or(usize::MAX)).or_default()
    }

    fn add(&mut self, event: Event) {
        if let Some(StepEvent { metadata }) = event.resource_pre_event {
            self.of(&metadata.urn).operations.push(metadata.op);
        }
        if let Some(StepEvent { metadata }) =
            event.res_outputs_event.filter(|step| step.metadata.op.starts_with("delete"))
        {
            self.of(&metadata.urn).deleted.extend(metadata.old.map(|old| old.id));
        }
        if let Some(StepEvent { metadata }) = event.res_op_failed_event {
            self.of(&metadata.urn).has_succeeded &= metadata.op.starts_with("delete");
        }
        let Some(Diagnostic { urn, message, severity, ephemeral: false }) = event.diagnostic_event else { return };
        if matches!(&*severity, "warning" | "error") {
            let seen = self.of(&urn);
            seen.messages += &format!("{severity}: {}\n", message.trim_end());
            seen.has_error |= severity == "error";
        }
        if severity != "debug" {
            self.messages.extend(message.lines().map(str::to_owned));
        }
    }
}

/// The resources of a checkpoint file.
pub(super) fn entries(checkpoint: &str) -> Result<Vec<Entry>> {
    #[derive(Default, Deserialize)]
    #[serde(default)]
    struct Level {
        checkpoint: Option<Box<Level>>,
        latest: Option<Box<Level>>,
        resources: Vec<Entry>,
    }
    let file: Level = serde_json::from_str(checkpoint).context("parsing the checkpoint")?;
    Ok(file.checkpoint.and_then(|checkpoint| checkpoint.latest).map(|latest| latest.resources).unwrap_or_default())
}
