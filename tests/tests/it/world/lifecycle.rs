//! Drives one resource through its lifecycle.

use std::collections::BTreeMap;

use bytes::Bytes;
use emulator::{ResourceFilter, Size};
use metadata::view::{Operation, Resource};
use protocol::pulumirpc::property_diff::Kind;
use provider::model::convert::to_cfn;
use provider::model::marks::Mark;
use provider::model::place::Object;
use value::{Map, Urn};

use crate::world::engine::State;
use crate::world::environment::{World, read};
use crate::world::program::{leaves, program, rewritten};
use crate::world::variants::variants_of;

/// Coverage counters.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Counter {
    /// Types that can be created.
    Types,
    /// Variants that the schema rejected.
    Rejected,
    /// Resources that were created.
    Created,
    /// Leaves that programs sent.
    Sent,
    /// Leaves that the service normalized.
    Normalized,
    /// Leaves that the service added.
    FilledIn,
    /// Refreshes after which nothing was planned.
    Refreshed,
    /// Resources of which a property was changed.
    Updated,
    /// Resources that were imported with inputs that preview empty.
    Imported,
    /// Imports that needed a state-only update.
    Recorded,
}

/// The results for one type.
#[derive(Default)]
pub struct Report {
    pub counts: BTreeMap<Counter, usize>,
    /// Failures: type, phase and path.
    pub problems: Vec<[String; 3]>,
}

impl Report {
    fn count(&mut self, counter: Counter, count: usize) {
        *self.counts.entry(counter).or_default() += count;
    }
}

/// Tests a type's maximal program, minimal program and variants.
pub async fn run(world: &World, resource: Resource) -> Report {
    let mut report = Report::default();
    if resource.handler(Operation::Create).is_none() {
        return report;
    }
    report.count(Counter::Types, 1);
    let sized = [Size::Maximal, Size::Minimal].map(|size| program(world, resource, size));
    let variants = sized[0].as_ref().map(|largest| variants_of(resource, largest)).unwrap_or_default();
    let sized = sized.into_iter().flatten().map(|program| (program, false));
    for (index, (program, is_variant)) in sized.chain(variants.into_iter().map(|other| (other, true))).enumerate() {
        let urn = Urn::new("dev", "test", None, resource.token(), &format!("thing{index}")).unwrap();
        let one = Instance { world, resource, urn: urn.to_string() };
        match one.run(&program, &mut report).await {
            // A variant may be invalid.
            Err(problem) if is_variant && is_rejected(&problem) => report.count(Counter::Rejected, 1),
            Err(problem) => report.problems.push([resource.cfn_type().to_owned(), problem, String::new()]),
            Ok(()) => {}
        }
    }
    report
}

fn is_rejected(problem: &str) -> bool {
    problem.starts_with("check: ") || (problem.starts_with("create: ") && is_schema_rejection(problem))
}

pub(crate) fn is_schema_rejection(message: &str) -> bool {
    message.contains("Model validation failed")
}

/// A resource under test.
pub(crate) struct Instance<'w> {
    pub(crate) world: &'w World,
    pub(crate) resource: Resource,
    pub(crate) urn: String,
}

impl Instance<'_> {
    async fn run(&self, program: &Map, report: &mut Report) -> Result<(), String> {
        let mut inputs = self.checked(program, None).await?;
        let mut state = self.created(&inputs).await?;
        self.count_leaves(&state, report)?;
        self.check_no_diff("create", &state, &inputs, report).await?;
        let can = |operation| self.resource.handler(operation).is_some();
        if can(Operation::Read) {
            state = self.refresh("create", &state, &inputs, report).await?;
        }
        if can(Operation::Update)
            && let Some((changed, news)) = self.changed(&state, &inputs).await?
        {
            report.count(Counter::Updated, 1);
            inputs = news;
            self.check_no_diff("update", &changed, &inputs, report).await?;
            state = self.refresh("update", &changed, &inputs, report).await?;
        }
        if can(Operation::Read) {
            self.import(&state.id, &inputs, report).await?;
        }
        self.delete(&state).await
    }

    /// Counts the leaves that the service normalized or added.
    fn count_leaves(&self, state: &State, report: &mut Report) -> Result<(), String> {
        let sent = to_cfn(&read(&state.inputs), Object::of(self.resource)).map_err(|error| error.to_string())?;
        let kept = self.world.cloud.admin().resources(&ResourceFilter::one(self.resource.cfn_type(), &state.id));
        let kept = &kept.first().ok_or("it is not in the cloud")?.model;
        report.count(Counter::Created, 1);
        report.count(Counter::Sent, leaves(&sent));
        report.count(Counter::Normalized, rewritten(&sent, kept));
        report.count(Counter::FilledIn, leaves(kept).saturating_sub(leaves(&sent)));
        Ok(())
    }

    /// Checks that the unchanged program has no diff.
    async fn check_no_diff(
        &self,
        when: &str,
        state: &State,
        news: &Bytes,
        report: &mut Report,
    ) -> Result<bool, String> {
        let paths: Vec<String> = self.changes(state, news).await?.into_keys().collect();
        let nothing = paths.is_empty();
        report.problems.extend(paths.into_iter().map(|path| self.problem(&format!("after {when}"), path)));
        Ok(nothing)
    }

    /// A refresh leaves the inputs as they are and plans nothing, and a second one changes nothing.
    async fn refresh(&self, when: &str, state: &State, news: &Bytes, report: &mut Report) -> Result<State, String> {
        let first = self.read(&state.id, Some(state)).await?;
        let when = format!("{when} and refresh");
        let mut differing = differences(&state.inputs, &first.inputs);
        let second = self.read(&state.id, Some(&first)).await?;
        differing.extend(differences(&first.outputs, &second.outputs));
        let quiet = differing.is_empty();
        report.problems.extend(differing.into_iter().map(|name| self.problem(&format!("read after {when}"), name)));
        let nothing = self.check_no_diff(&when, &second, news, report).await?;
        report.count(Counter::Refreshed, usize::from(quiet && nothing));
        Ok(second)
    }

    /// After an import the program removes nothing and changes only write-only values. An update that merely records the
    /// program's inputs is expected where they differ from the imported ones.
    async fn import(&self, id: &str, program: &Bytes, report: &mut Report) -> Result<(), String> {
        let imported = self.read(id, None).await?;
        let news = self.checked(&read(program), Some(&imported.inputs)).await?;
        let changes = self.changes(&imported, &news).await?;
        let (mut recorded, mut otherwise) = (false, Vec::new());
        for (path, kind) in changes {
            let name = path.split(['.', '[']).next().unwrap_or(&path);
            if kind.is_none() && !differences(&imported.inputs, &news).is_empty() {
                recorded = true;
            } else if matches!(kind, Some(Kind::Delete | Kind::DeleteReplace)) || !self.is_write_only(name) {
                otherwise.push(path);
            }
        }
        let found = [(Counter::Imported, otherwise.is_empty()), (Counter::Recorded, recorded)];
        found.into_iter().for_each(|(found, seen)| report.count(found, usize::from(seen)));
        report.problems.extend(otherwise.into_iter().map(|path| self.problem("after import", path)));
        Ok(())
    }

    fn problem(&self, when: &str, path: String) -> [String; 3] {
        [self.resource.cfn_type().to_owned(), when.to_owned(), path]
    }

    /// Whether any part of the property is write-only.
    fn is_write_only(&self, name: &str) -> bool {
        let place = Object::of(self.resource).member(name).1;
        place.hidden() || place.marks.below(Mark::WriteOnly)
    }
}

/// The names of the properties that differ.
fn differences(one: &Bytes, other: &Bytes) -> Vec<String> {
    let (one, other) = (read(one), read(other));
    let names = one.keys().chain(other.keys().filter(|name| !one.contains_key(*name)));
    names.filter(|name| one.get(*name) != other.get(*name)).cloned().collect()
}
