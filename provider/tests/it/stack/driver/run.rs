//! The order of the engine's calls in one run, as in the first table of `docs/dev/engine-steps.md`.

use std::collections::{BTreeMap, HashSet};
use std::rc::Rc;

use protocol::pulumirpc as pb;
use protocol::pulumirpc::diff_response::DiffChanges;
use protocol::status::{Detail, detail};
use sha2::{Digest as _, Sha256};
use tempfile::NamedTempFile;
use tokio_util::sync::CancellationToken;
use value::Map;

use super::process::{Process, decode};
use super::{Entry, Outcome, Resource, Settings, Stack, Status};
use crate::support::values::props;

type Called<T = ()> = Result<T, tonic::Status>;

/// A run in progress. After a failure that ends it, its methods call nothing.
#[must_use = "a run ends with `finish` or `stop`"]
pub struct Run<'a> {
    stack: &'a mut Stack,
    engine_address: String,
    /// By the id of the provider resource.
    processes: BTreeMap<String, Rc<Process>>,
    killed: CancellationToken,
    is_preview: bool,
    continues_on_error: bool,
    has_ended: bool,
    registered: HashSet<String>,
    /// The dependents that this run has deleted after a probe.
    probed: HashSet<String>,
    outcome: Outcome,
    _blocker: Option<NamedTempFile>,
}

impl<'a> Run<'a> {
    pub(super) fn start(stack: &'a mut Stack, is_preview: bool) -> Self {
        // Claims are shared by the engine's address. The path makes it unique, although ports are reused.
        let engine_address = format!("{}/{}", stack.engine_address, uuid::Uuid::new_v4());
        Self {
            _blocker: (!stack.settings.is_temporary_folder_writable).then(|| block_temporary_folder(&engine_address)),
            killed: stack.cloud.next_kill(),
            stack,
            engine_address,
            processes: BTreeMap::new(),
            is_preview,
            continues_on_error: false,
            has_ended: false,
            registered: HashSet::new(),
            probed: HashSet::new(),
            outcome: Outcome::default(),
        }
    }

    /// The flag `--continue-on-error`.
    pub fn continue_on_error(self) -> Self {
        Self { continues_on_error: true, ..self }
    }

    /// Changes the settings of the processes that start later in this run.
    pub fn with_settings(self, change: impl FnOnce(&mut Settings)) -> Self {
        change(&mut self.stack.settings);
        self
    }

    /// The flag `--refresh`.
    pub fn refresh(self) -> Self {
        self.refresh_where(|_| true)
    }

    pub(super) fn refresh_where(self, is_selected: fn(&Entry) -> bool) -> Self {
        self.attempt(|run| {
            for index in (0..run.stack.state.len()).rev() {
                let entry = &run.stack.state[index];
                if entry.status != Status::AwaitsReplacement && is_selected(entry) {
                    run.refresh_entry(index)?;
                }
            }
            Ok(())
        })
    }

    /// The program registers a resource.
    pub fn register(mut self, resource: &Resource) -> Self {
        self.registered.extend([resource.urn()].into_iter().chain(resource.alias_urn()));
        self.attempt(|run| run.step(resource))
    }

    pub(super) fn import(self, resource: &Resource, id: &str) -> Self {
        self.attempt(|run| {
            let found = run.own_process().read(&resource.urn(), id, None)?;
            run.add(run.entry(resource, found.id, decode(&found.inputs), decode(&found.properties)), None);
            Ok(())
        })
    }

    /// The program registers a dependent of a resource that has failed under `--continue-on-error`.
    pub fn skip(mut self, resource: &Resource) -> Self {
        self.registered.insert(resource.urn());
        self.outcome.steps.push("skip");
        let process = self.own_process();
        let inputs = props(resource.inputs.clone());
        // The engine ignores an error of this call.
        match self.find(resource) {
            Some(index) => _ = process.update(resource, &self.stack.state[index], &inputs, true),
            None => _ = process.create(&resource.urn(), &inputs, true),
        }
        self
    }

    /// Probes a dependent whose `input` comes from a resource that is deleted first, and deletes it if that replaces it.
    pub fn probe(self, resource: &Resource, input: &str) -> Self {
        self.attempt(|run| {
            let index = run.find(resource).unwrap();
            let entry = run.stack.state[index].clone();
            let mut news = entry.inputs.clone();
            news.insert(input.to_owned(), value::Unknown::String.into());
            if !run.process(&entry.provider).diff(&entry.urn, &entry, &news, &[])?.replaces.is_empty() {
                run.delete_first(index)?;
                run.probed.insert(entry.urn);
            }
            Ok(())
        })
    }

    /// An error hook retries a Create that has failed halfway, for which the engine sends an Update.
    pub fn retry(mut self, resource: &Resource) -> Self {
        self.outcome.errors.pop().unwrap();
        self.has_ended = false;
        let index = self.find(resource).unwrap();
        self.update(resource, index, self.stack.state[index].inputs.clone());
        self
    }

    /// An error hook retries an Update, for which the engine sends the entry as it was `before`.
    pub fn retry_update(mut self, resource: &Resource, before: Entry) -> Self {
        self.outcome.errors.pop().unwrap();
        self.has_ended = false;
        let index = self.find(resource).unwrap();
        self.stack.state[index] = before;
        self.update(resource, index, props(resource.inputs.clone()));
        self
    }

    pub fn meanwhile(self, change: impl FnOnce(&Stack)) -> Self {
        change(self.stack);
        self
    }

    /// Deletes the entries that await deletion or that the program has not registered, the latest first, and ends the run.
    pub fn finish(mut self) -> Outcome {
        if self.has_ended {
            return self.stop();
        }
        for index in (0..self.stack.state.len()).rev() {
            let entry = &self.stack.state[index];
            if entry.status == Status::AwaitsDeletion || !self.registered.contains(&entry.urn) {
                match self.delete(index) {
                    Ok(()) => _ = self.stack.state.remove(index),
                    Err(error) => self.outcome.errors.push(error.message().to_owned()),
                }
            }
        }
        self.stop()
    }

    /// Ends the run without the deletions, as the failure of a later resource does.
    pub fn stop(mut self) -> Outcome {
        self.processes.values().for_each(|process| process.end());
        let logs = self.stack.engine.take();
        let logged =
            |severity| logs.iter().filter(move |log| log.severity() == severity).map(|log| log.message.clone());
        self.outcome.warnings = logged(pb::LogSeverity::Warning).collect();
        self.outcome.errors.splice(..0, logged(pb::LogSeverity::Error));
        self.outcome.writes = self.stack.cloud.take_writes();
        self.outcome.assert_advice_is_short();
        self.outcome
    }

    /// Runs calls whose failure ends the run even under `--continue-on-error`.
    fn attempt(mut self, calls: impl FnOnce(&mut Self) -> Called) -> Self {
        if !self.has_ended
            && let Err(error) = calls(&mut self)
        {
            self.outcome.errors.push(error.message().to_owned());
            self.has_ended = true;
        }
        self
    }

    fn step(&mut self, resource: &Resource) -> Called {
        let urn = resource.urn();
        let process = self.own_process();
        let program = props(resource.inputs.clone());
        let mut old = self.find(resource);
        if let Some(id) = &resource.import
            && old.is_none_or(|index| self.stack.state[index].id != *id)
        {
            self.outcome.steps.push("import");
            let found = match process.read(&urn, id, None) {
                Ok(found) if !found.id.is_empty() => found,
                result => {
                    self.import_failed(&urn, result.as_ref().err().map_or("does not exist", tonic::Status::message));
                    return Ok(());
                }
            };
            let imported = self.entry(resource, found.id, decode(&found.inputs), decode(&found.properties));
            old = Some(self.add(imported, old));
        }
        if let Some(index) = old.filter(|_| resource.is_triggered) {
            process.check(&urn, &self.stack.state[index].inputs, &program)?;
        }
        let has_no_diff = resource.is_forced || resource.is_triggered || self.probed.contains(&urn);
        let (Some(index), false) = (old, has_no_diff) else {
            let inputs = process.check(&urn, &Map::new(), &program)?;
            if let Some(index) = old.filter(|_| resource.deletes_first) {
                self.delete_first(index)?;
            }
            self.create(resource, old, inputs);
            return Ok(());
        };

        let entry = self.stack.state[index].clone();
        let mut news = program.clone();
        for name in &resource.ignore_changes {
            news.remove(name);
            news.extend(entry.inputs.get(name).map(|value| (name.clone(), value.clone())));
        }
        let inputs = process.check(&urn, &entry.inputs, &news)?;
        let diff = process.diff(&urn, &entry, &inputs, &resource.ignore_changes)?;
        let has_changes = diff.changes() == DiffChanges::DiffSome;
        let is_replaced = !diff.replaces.is_empty() || (!diff.diffs.is_empty() && resource.replaces_on_changes);
        if is_replaced || entry.status == Status::AwaitsReplacement {
            let inputs = process.check(&urn, &Map::new(), &program)?;
            if diff.delete_before_replace {
                self.delete_first(index)?;
            }
            self.create(resource, old, inputs);
        } else if has_changes || entry.has_errors {
            self.outcome.steps.push("update");
            self.update(resource, index, inputs);
        } else {
            self.outcome.steps.push("same");
            self.stack.state[index] = self.entry(resource, entry.id, inputs, entry.outputs);
        }
        Ok(())
    }

    fn create(&mut self, resource: &Resource, old: Option<usize>, inputs: Map) {
        self.outcome.steps.push(if old.is_some() { "replace" } else { "create" });
        let created = match self.own_process().create(&resource.urn(), &inputs, self.is_preview) {
            Ok(created) => Some(self.entry(resource, created.id, inputs, decode(&created.properties))),
            Err(error) => self.write_failed(resource, &error),
        };
        if let Some(entry) = created {
            self.add(entry, old);
        }
    }

    fn update(&mut self, resource: &Resource, index: usize, inputs: Map) {
        let old = self.stack.state[index].clone();
        self.stack.state[index] = match self.own_process().update(resource, &old, &inputs, self.is_preview) {
            Ok(outputs) => self.entry(resource, old.id, inputs, outputs),
            // The engine keeps its old inputs, whatever the error has.
            Err(error) => match self.write_failed(resource, &error) {
                Some(partial) => Entry { inputs: old.inputs, ..partial },
                None => old,
            },
        };
    }

    /// Records the error of a Create or Update, and returns the entry that it carries.
    fn write_failed(&mut self, resource: &Resource, error: &tonic::Status) -> Option<Entry> {
        self.outcome.errors.push(error.message().to_owned());
        self.has_ended = !self.continues_on_error;
        let Detail::InitFailed(partial) = detail(error)? else { return None };
        let entry = self.entry(resource, partial.id, decode(&partial.inputs), decode(&partial.properties));
        Some(Entry { has_errors: true, needs_refresh: partial.refresh_before_update, ..entry })
    }

    /// The engine takes a URN whose import has failed for one that the program has removed.
    fn import_failed(&mut self, urn: &str, message: &str) {
        self.outcome.errors.push(message.to_owned());
        self.has_ended = !self.continues_on_error;
        self.registered.remove(urn);
    }

    fn delete_first(&mut self, index: usize) -> Called {
        self.delete(index)?;
        self.stack.state[index].status = Status::AwaitsReplacement;
        Ok(())
    }

    fn delete(&mut self, index: usize) -> Called {
        let entry = self.stack.state[index].clone();
        if self.is_preview || entry.is_retained || entry.status == Status::AwaitsReplacement {
            return Ok(());
        }
        self.process(&entry.provider).delete(&entry)
    }

    fn refresh_entry(&mut self, index: usize) -> Called {
        let old = self.stack.state[index].clone();
        let process = self.process(&old.provider);
        let (id, inputs, outputs, has_errors) = match process.read(&old.urn, &old.id, Some(&old)) {
            Ok(found) => (found.id, found.inputs, found.properties, false),
            // A resource that is still unfinished does not fail the refresh.
            Err(error) => match detail(&error) {
                Some(Detail::InitFailed(partial)) => (partial.id, partial.inputs, partial.properties, true),
                _ => return Err(error),
            },
        };
        if id.is_empty() {
            self.stack.state.remove(index);
            return Ok(());
        }
        let new = Entry {
            id,
            inputs: decode(&inputs),
            outputs: decode(&outputs),
            has_errors,
            needs_refresh: has_errors,
            ..old.clone()
        };
        let diff = process.diff(&new.urn, &new, &old.inputs, &old.ignore_changes)?;
        if diff.changes() == DiffChanges::DiffSome {
            self.outcome.drifted.push(old.id);
        }
        // The engine inverts the kinds.
        for (path, change) in diff.detailed_diff.iter().filter(|(_, change)| !change.input_diff) {
            let sign = match change.kind() {
                pb::property_diff::Kind::Add => '-',
                pb::property_diff::Kind::Delete => '+',
                _ => '~',
            };
            self.outcome.shown.insert(format!("{sign}{path}"));
        }
        self.stack.state[index] = new;
        Ok(())
    }

    /// Adds a current entry in place of the one at `old`, and returns its index.
    fn add(&mut self, entry: Entry, old: Option<usize>) -> usize {
        let state = &mut self.stack.state;
        match old {
            Some(index) if state[index].status == Status::AwaitsReplacement => _ = state.remove(index),
            Some(index) => state[index].status = Status::AwaitsDeletion,
            None => {}
        }
        state.push(entry);
        state.len() - 1
    }

    fn entry(&self, resource: &Resource, id: String, inputs: Map, outputs: Map) -> Entry {
        Entry {
            urn: resource.urn(),
            id,
            inputs,
            outputs,
            status: Status::Current,
            provider: self.stack.settings.provider.clone(),
            is_retained: resource.is_retained,
            ignore_changes: resource.ignore_changes.clone(),
            has_errors: false,
            needs_refresh: false,
        }
    }

    fn find(&self, resource: &Resource) -> Option<usize> {
        let position =
            |urn| self.stack.state.iter().position(|entry| entry.urn == urn && entry.status != Status::AwaitsDeletion);
        position(resource.urn()).or_else(|| position(resource.alias_urn()?))
    }

    /// The process of the program's provider.
    fn own_process(&mut self) -> Rc<Process> {
        self.process(&self.stack.settings.provider.clone())
    }

    fn process(&mut self, provider: &str) -> Rc<Process> {
        let start = || Rc::new(Process::start(self.stack, &self.engine_address, provider, self.killed.clone()));
        self.processes.entry(provider.to_owned()).or_insert_with(start).clone()
    }
}

/// Puts a file where the providers of this engine would create their folder. `TMPDIR` is shared with other tests.
fn block_temporary_folder(engine_address: &str) -> NamedTempFile {
    let name = format!("pulumi-aws-native-{}", hex::encode(&Sha256::digest(engine_address)[..16]));
    tempfile::Builder::new().prefix(&name).rand_bytes(0).tempfile().unwrap()
}
