//! The output of `pulumi preview --json`.

use std::collections::{HashMap, HashSet};

use aws_smithy_types::DateTime;
use aws_smithy_types::date_time::Format;
use lifecycle::MAY_NEED_REPLACEMENT;
use lifecycle::state::Summary;
use serde::Deserialize;
use serde_json::value::RawValue;
use value::{Map, Value};

use crate::stack::plan_check::Verdict;

/// The text in place of each secret value.
const SECRET: &str = "[secret]";

#[derive(Deserialize)]
pub(super) struct Plan<'a> {
    #[serde(borrow, default)]
    steps: Vec<Step<'a>>,
    #[serde(default)]
    diagnostics: Vec<Diagnostic>,
}

#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
struct Step<'a> {
    op: String,
    urn: String,
    #[serde(borrow)]
    old_state: Option<State<'a>>,
    new_state: Option<State<'a>>,
}

/// An entry of the state, before or after its step.
#[derive(Deserialize, Default)]
#[serde(default, rename_all = "camelCase")]
pub(super) struct State<'a> {
    pub(super) urn: String,
    r#type: String,
    pub(super) id: String,
    #[serde(rename = "importID")]
    import_id: String,
    /// The URN and the id of its provider.
    provider: String,
    /// False for a component.
    custom: bool,
    /// Whether this run or an earlier one has replaced it.
    #[serde(rename = "delete")]
    awaits_deletion: bool,
    retain_on_delete: bool,
    pub(super) deleted_with: String,
    created: Option<String>,
    #[serde(borrow)]
    inputs: Option<&'a RawValue>,
    outputs: Option<&'a RawValue>,
}

#[derive(Deserialize)]
struct Diagnostic {
    #[serde(default)]
    urn: String,
    #[serde(default)]
    message: String,
    #[serde(default)]
    severity: String,
}

/// A step that removes a resource from its cloud.
pub(super) struct Deletion<'a> {
    /// The URN that the program uses, which differs from the entry's under an alias.
    pub(super) urn: &'a str,
    pub(super) state: &'a State<'a>,
    /// Whether an earlier run has replaced the entry.
    pub(super) is_old: bool,
}

impl<'a> Plan<'a> {
    pub(super) fn parse(json: &'a [u8]) -> Option<Self> {
        serde_json::from_slice(json).ok()
    }

    /// The diagnostics that explain a failed preview. A program's own output may have the cause.
    pub(super) fn errors(&self) -> String {
        let shown = self.diagnostics.iter().filter(|it| matches!(it.severity.as_str(), "error" | "info#err"));
        let line = |Diagnostic { urn, message, .. }: &Diagnostic| match urn.as_str() {
            "" => message.trim_end().to_owned(),
            urn => format!("{urn}:\n{}", message.trim_end()),
        };
        Vec::from_iter(shown.map(line)).join("\n")
    }

    /// Whether there is anything to judge.
    pub(super) fn has_risks(&self) -> bool {
        !self.deletions().is_empty() || !self.doubtful_updates().is_empty()
    }

    pub(super) fn deletions(&self) -> Vec<Deletion<'_>> {
        // The project option `refresh` shows a resource that is gone as a delete, and the program then creates it.
        let created = HashSet::<&str>::from_iter(self.with_op(&["create"]).map(|step| step.urn.as_str()));
        let replaced = self.with_op(&["replace"]).filter_map(|step| Some(step.old_state.as_ref()?.identity()));
        let replaced = HashSet::<_>::from_iter(replaced);
        let deletions = self.with_op(&["delete", "delete-replaced"]).filter_map(|step| {
            let state = step.old_state.as_ref()?;
            let is_gone = step.op == "delete" && !state.awaits_deletion && created.contains(step.urn.as_str());
            let is_resource = state.custom && !state.r#type.starts_with("pulumi:providers:");
            let is_old = state.awaits_deletion && !replaced.contains(&state.identity());
            (is_resource && !is_gone && !state.retain_on_delete).then_some(Deletion { urn: &step.urn, state, is_old })
        });
        deletions.collect()
    }

    /// The entries whose update AWS may reject, because it needs a replacement.
    pub(super) fn doubtful_updates(&self) -> Vec<&State<'a>> {
        let warnings = self.diagnostics.iter().filter(|it| it.message.contains(MAY_NEED_REPLACEMENT));
        let urns = HashSet::<&str>::from_iter(warnings.map(|it| it.urn.as_str()));
        let updates = self.with_op(&["update"]).filter(|step| urns.contains(step.urn.as_str()));
        updates.filter_map(|step| step.new_state.as_ref()).collect()
    }

    /// The entries that the program declares, by their URNs.
    pub(super) fn declared(&self) -> HashMap<&str, &State<'a>> {
        self.current().filter_map(|step| Some((step.urn.as_str(), step.new_state.as_ref()?))).collect()
    }

    /// The entries of the resources that stay in the stack, by their types and ids.
    pub(super) fn kept(&self) -> HashMap<(&str, &str), Vec<&State<'a>>> {
        let mut kept = HashMap::<_, Vec<_>>::new();
        for step in self.current() {
            let state = match step.op.as_str() {
                "same" | "update" => &step.old_state,
                // The new entry of a replacement has an id only if it is imported.
                "import" | "import-replacement" | "replace" => &step.new_state,
                _ => continue,
            };
            let Some(state) = state else { continue };
            let id = if state.id.is_empty() { &state.import_id } else { &state.id };
            kept.entry((state.r#type.as_str(), id.as_str())).or_default().push(state);
        }
        kept
    }

    pub(super) fn verdicts(&self) -> HashSet<Verdict> {
        self.diagnostics.iter().flat_map(|it| Verdict::find(&it.message)).collect()
    }

    /// The steps of the program. The refresh of a removed resource can look like an update, and is omitted.
    fn current(&self) -> impl Iterator<Item = &Step<'a>> {
        let mut removed = HashSet::<&str>::new();
        // The refresh comes first, and a create may follow its delete.
        let steps = self.steps.iter().rev().filter(move |step| {
            let is_removal = step.op == "delete" && step.old_state.as_ref().is_some_and(|it| !it.awaits_deletion);
            removed.extend(is_removal.then_some(step.urn.as_str()));
            step.op != "refresh" && !removed.contains(step.urn.as_str())
        });
        Vec::from_iter(steps).into_iter().rev()
    }

    fn with_op(&self, ops: &'static [&str]) -> impl Iterator<Item = &Step<'a>> {
        self.steps.iter().filter(|step| ops.contains(&step.op.as_str()))
    }
}

impl State<'_> {
    pub(super) fn token(&self) -> &str {
        &self.r#type
    }

    /// After a revert, two entries of a URN have one id.
    fn identity(&self) -> (&str, &str, Option<&str>) {
        (&self.urn, &self.id, self.created.as_deref())
    }

    pub(super) fn provider_urn(&self) -> &str {
        self.provider.rsplit_once("::").map_or("", |(urn, _)| urn)
    }

    /// When the engine stored the entry first, in Unix milliseconds.
    pub(super) fn since(&self) -> Option<f64> {
        Some(DateTime::from_str(self.created.as_ref()?, Format::DateTimeWithOffset).ok()?.as_secs_f64() * 1000.0)
    }

    /// The inputs, with an empty secret in place of each hidden value.
    pub(super) fn inputs(&self) -> Map {
        properties(self.inputs)
    }

    pub(super) fn summary(&self) -> Summary {
        Summary::of(properties(self.outputs))
    }
}

fn properties(json: Option<&RawValue>) -> Map {
    let mut parsed = json.and_then(|json| value::json::parse(json.get().as_bytes()).ok()).unwrap_or(Value::Null);
    seal(&mut parsed);
    parsed.as_object_mut().map(std::mem::take).unwrap_or_default()
}

fn seal(value: &mut Value) {
    if value.as_str() == Some(SECRET) {
        *value = Value::secret(Map::new());
    } else {
        value.each_child_mut(seal);
    }
}
