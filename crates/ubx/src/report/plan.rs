//! Builds the summary of a preview.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;

use value::{PropertyPath, Value};

use super::engine_event::{EngineEvent, STACK_TYPE, State, Step, display, is_masked};
use super::targets::Targets;

/// The engine's operations that the summary lists as changes, and their symbols.
const OPERATIONS: [(&str, &str); 4] = [("create", "+"), ("update", "~"), ("replace", "+-"), ("delete", "-")];

#[derive(Default)]
pub(crate) struct Plan {
    /// Descriptions by resource name and URN, so that the order does not depend on the engine's scheduling.
    changes: BTreeMap<(String, String), String>,
    counts: BTreeMap<String, usize>,
    /// The `delete-replaced` steps of a resource minus its `replace` steps, by name, type and URN. A surplus deletes
    /// what an interrupted replacement left behind.
    leftovers: BTreeMap<[String; 3], isize>,
    outputs: Vec<String>,
    warnings: BTreeSet<String>,
    targets: Targets,
}

impl Plan {
    pub(crate) fn new(targets: &[String]) -> Self {
        Self { targets: Targets::new(targets), ..Self::default() }
    }

    pub(crate) fn record(&mut self, event: EngineEvent) {
        if let Some(warning) = event.diagnostic.filter(|diagnostic| diagnostic.severity == "warning") {
            self.warnings.insert(warning.text());
        } else if let Some(event) = event.started {
            self.record_step(&event.metadata);
        } else if let Some(event) = event.completed.filter(|event| event.metadata.token == STACK_TYPE) {
            self.outputs = output_changes(&event.metadata);
        }
    }

    fn record_step(&mut self, step: &Step) {
        // A changed provider is listed because it explains replacements.
        if step.is_internal() && !matches!(step.op.as_str(), "update" | "replace") || self.targets.skips(step) {
            return;
        }
        *self.counts.entry(step.op.clone()).or_default() += 1;
        if matches!(step.op.as_str(), "delete-replaced" | "replace") {
            let key = [step.name(), &step.token, &step.urn].map(str::to_owned);
            *self.leftovers.entry(key).or_default() += if step.op == "replace" { -1 } else { 1 };
        }
        let Some((operation, symbol)) = OPERATIONS.iter().find(|(operation, _)| *operation == step.op) else { return };
        let mut text = format!("{symbol:>2} {operation} {} ({})", step.name(), step.token);
        if step.op == "replace" {
            text += &format!(", because {}", replacement_cause(step));
        }
        text.extend(property_changes(step).iter().map(|line| format!("\n     {line}")));
        self.changes.insert((step.name().to_owned(), step.urn.clone()), text);
    }
}

impl fmt::Display for Plan {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let mut leftovers = Vec::new();
        for ([name, token, _], surplus) in &self.leftovers {
            let text = format!(" - delete {name} ({token}), the old resource of an earlier replacement");
            leftovers.extend((0..*surplus).map(|_| text.clone()));
        }
        let count = |operation| {
            self.counts.get(operation).unwrap_or(&0) + if operation == "delete" { leftovers.len() } else { 0 }
        };
        if self.changes.is_empty() && leftovers.is_empty() && self.outputs.is_empty() {
            write!(f, "No changes: {} unchanged.", count("same"))?;
        } else {
            let counts = OPERATIONS.map(|(operation, _)| format!("{} to {operation}", count(operation)));
            writeln!(f, "Plan: {}, {} unchanged.", counts.join(", "), count("same"))?;
        }
        self.changes.values().chain(&leftovers).chain(&self.outputs).try_for_each(|change| write!(f, "\n{change}"))?;
        self.targets.message().iter().try_for_each(|skipped| write!(f, "\n{skipped}"))?;
        self.warnings.iter().try_for_each(|warning| write!(f, "\nwarning: {warning}"))
    }
}

fn replacement_cause(step: &Step) -> String {
    let detailed = step.detailed_diff.iter().flatten().filter(|(_, diff)| diff.diff_kind.ends_with("-replace"));
    let paths: BTreeSet<&str> = detailed.map(|(path, _)| path).chain(&step.keys).map(String::as_str).collect();
    match paths.is_empty() {
        true => "a dependency is replaced or an earlier replacement is unfinished".to_owned(),
        false => format!("{} cannot change in place", Vec::from_iter(paths).join(", ")),
    }
}

fn property_changes(step: &Step) -> Vec<String> {
    let Some(new) = step.new.as_ref().map(State::inputs) else { return Vec::new() };
    let Some(old) = step.old.as_ref().map(State::inputs) else {
        let properties = new.as_object().into_iter().flatten();
        return properties.map(|(name, value)| format!("{name}: {}", display(value))).collect();
    };
    let change = |path: &String| format!("{path}: {}", transition(find(&old, path), find(&new, path)));
    match step.detailed_diff.as_ref().filter(|paths| !paths.is_empty()) {
        Some(paths) => paths.keys().map(change).collect(),
        None => step.diffs.iter().map(change).collect(),
    }
}

fn output_changes(stack: &Step) -> Vec<String> {
    let [old, new] = [&stack.old, &stack.new].map(|state| state.as_ref().map(State::outputs).unwrap_or_default());
    let changed: BTreeSet<_> = old.keys().chain(new.keys()).filter(|name| old.get(*name) != new.get(*name)).collect();
    changed.into_iter().map(|name| format!("   output {name}: {}", transition(old.get(name), new.get(name)))).collect()
}

/// Returns the value at `path`, or the secret that contains it.
fn find<'a>(properties: &'a Value, path: &str) -> Option<&'a Value> {
    let mut path = PropertyPath::parse(path).ok()?;
    let exact = path.get(properties);
    let mut ancestors = std::iter::from_fn(|| path.pop().map(|_| path.get(properties))).flatten();
    exact.or_else(|| ancestors.find(|value| is_masked(value)))
}

fn transition(old: Option<&Value>, new: Option<&Value>) -> String {
    [old, new].map(|value| value.map_or_else(|| "(not set)".to_owned(), display)).join(" => ")
}
