//! Diff: compares new inputs with the state. It does not call AWS.

use std::cell::LazyCell;
use std::collections::{BTreeMap, BTreeSet};

use metadata::view::Resource;
use value::{PropertyPath, Value};

use super::sides::Sides;
use super::{Lifecycle, order};
use crate::change::obstacles;
use crate::change::patch::{self, Decision, Intent};
use crate::change::plan::Plan;
use crate::change::predict::stable::Stable;
use crate::compare::transforms::report;
use crate::model::convert;
use crate::model::ignore_changes::IgnoreChanges;
use crate::model::place::Object;
use crate::model::requests::ChangeKind;
use crate::model::resource_type::ResourceType;
use crate::operations::advice;
use crate::requests::{DiffRequest, DiffResult};
use crate::state::stored::undeclared;
use crate::step::DiffKind;

/// Starts the warning about an update that AWS can only sometimes apply in place.
pub const MAY_NEED_REPLACEMENT: &str = "AWS may reject the change";

impl Lifecycle<'_> {
    /// Compares new inputs with the checkpoint, or else with the engine's old inputs, or else with the outputs that the
    /// program mentions.
    pub fn diff(self, request: &DiffRequest) -> DiffResult {
        let mut result = self.diff_inputs(request);
        if self.has_drift_note(&request.state) {
            self.report_drift_note(request, self.kind(request), &mut result);
        }
        result
    }

    fn diff_inputs(self, request: &DiffRequest) -> DiffResult {
        let resource_type = self.resource_type;
        let resource = resource_type.resource;
        let has_drifted = self.has_new_immutable_drift(request);
        if request.state.is_current(&request.news) {
            let warnings = self.misspelled_paths(request);
            return DiffResult { record_only: has_drifted, warnings, ..DiffResult::default() };
        }

        let name_origin = self.name_origin(&request.urn, &request.news);
        let old_inputs = request.old_inputs.as_ref();
        let declared =
            old_inputs.and_then(|old| undeclared::without_unchanged(old, &request.news, Object::of(resource)));
        let (old_inputs, news) = declared.as_ref().map_or((old_inputs, &request.news), |[old, new]| (Some(old), new));
        let sides = Sides::new(
            resource_type,
            &request.urn,
            &request.state,
            old_inputs,
            news,
            name_origin,
            &request.ignore_changes,
        );
        let (olds, news, recorded) = (sides.state.outputs(), &*sides.news, sides.recorded());

        let mut plan = sides.plan();
        let is_probe = self.kind(request) == DiffKind::Probe;
        if is_probe {
            plan.limit_to_probe(resource_type, news);
        }
        let is_only_missing = self.replace_if_missing(&request.urn, &sides.state, &mut plan);

        let old = recorded.inputs.unwrap_or(olds);
        // The order of a replacement is computed for every change, because `replaceOnChanges` can turn any into one.
        let deletes_first =
            !plan.is_empty() && !is_only_missing && order::deletes_first(resource, &request.urn, name_origin, &sides);
        let stables = match plan.detailed.is_empty() || !plan.replaces.is_empty() {
            true => Vec::new(),
            false => Stable::of(resource, recorded.inputs, news).names(olds, old, news).map(str::to_owned).collect(),
        };

        let mut warnings = alternatives_to_update(resource, &sides, &plan);
        for path in dropped_foreign_values(resource_type, &sides, &plan).unwrap_or_default() {
            plan.detailed.entry(path.to_string()).or_insert(ChangeKind::Delete);
        }
        warnings.extend(self.misspelled_paths(request));
        warnings.extend(plan.rules_ended.then(|| report::ended(resource)));
        warnings.extend(unowned_values(&sides, &plan));
        warnings.extend(advice::hidden::earlier_refresh(resource, &sides, &plan).filter(|_| !is_probe));
        // The dependent's own Diff follows, with values that it can judge.
        if is_probe && plan.replaces.is_empty() {
            warnings.clear();
        }
        let warnings_once = report::unreadable(resource, plan.unreadable);

        DiffResult {
            detailed: plan.detailed,
            outputs: BTreeMap::new(),
            record_only: plan.record_only || has_drifted,
            replaces: plan.replaces.into_iter().collect(),
            delete_before_replace: deletes_first,
            stables,
            warnings,
            warnings_once,
        }
    }

    /// A caller without records has no steps, and sends only the program's Diff.
    fn kind(self, request: &DiffRequest) -> DiffKind {
        let Some(records) = self.records else { return DiffKind::Program };
        records.steps().with(request.urn.as_str(), |step| step.classify(&request.news))
    }

    /// Any other Diff has the paths of the state, which the program may have corrected.
    fn misspelled_paths(self, request: &DiffRequest) -> Vec<String> {
        if request.ignore_changes.is_empty() || self.kind(request) != DiffKind::Program {
            return Vec::new();
        }
        advice::ignored::misspelled(self.resource_type.resource, &IgnoreChanges::parse(&request.ignore_changes))
    }
}

/// The values that someone has set, and that the edit of their list or object removes. A refresh adds no such value to the inputs, so a
/// stop in the update would have no way out.
fn dropped_foreign_values(resource_type: ResourceType, sides: &Sides<'_>, plan: &Plan) -> Option<Vec<PropertyPath>> {
    let (state, new) = (&sides.state, &*sides.news);
    let is_affected = |path: &String| path.split(['.', '[']).next().is_some_and(|name| state.has_foreign_value(name));
    if !plan.replaces.is_empty() || !plan.detailed.keys().any(is_affected) || new.values().any(Value::contains_unknown)
    {
        return None;
    }

    let (old, ignore_changes) = (sides.recorded().inputs?, &sides.ignore_changes);
    let model = convert::to_cfn(state.outputs(), Object::of(resource_type)).ok()?;
    let intent =
        Intent { resource_type, schema: None, state, plan, old, new, planned: Some(old), ignore_changes, retry: None };
    match patch::decide(intent, &model, None).ok()? {
        Decision::Send { removals, .. } => Some(removals.foreign),
        Decision::Stop(_) => None,
    }
}

/// Warnings about values that no program wrote, which the plan does not show.
fn unowned_values(sides: &Sides<'_>, plan: &Plan) -> Vec<String> {
    let mut warnings = Vec::new();
    if plan.is_empty() || !plan.replaces.is_empty() {
        return warnings;
    }
    if let Some(adoption) = sides.adoption.as_ref().filter(|adoption| !adoption.unmanaged.is_empty()) {
        let names = adoption.unmanaged.iter().map(String::as_str).collect::<Vec<_>>().join(", ");
        warnings.push(format!(
            "imported values that the program does not set are left unchanged in AWS: {names}; to change one, set it; to remove one that AWS does not keep, \
             deploy once with the code that the import printed, then again without the value"
        ));
    }
    let last_write = LazyCell::new(|| sides.state.last_write(sides.state.outputs()));
    let lists: BTreeSet<&str> = plan.detailed.keys().filter_map(|path| Some(path.split_once('[')?.0)).collect();
    for name in lists.into_iter().filter(|name| !name.contains('.') && plan.tags.as_deref() != Some(name)) {
        if let count @ 1.. = last_write.extra_elements(name) {
            warnings.push(format!(
                "{name} is sent as a whole, so AWS may reset or remove the entries that the program does not list \
                 ({count}); add those that must stay to the program"
            ));
        }
    }
    warnings
}

/// The warning about inputs whose difference from the last read is not planned, with the step that applies it.
fn ambiguous(names: &BTreeSet<String>, step: &str) -> Option<String> {
    (!names.is_empty()).then(|| {
        format!(
            "AWS has a different value for {}, which is left unchanged because it may only be AWS's form of the \
             program's; compare it in the outputs, and if you meant a change, {step}",
            names.iter().map(String::as_str).collect::<Vec<_>>().join(", ")
        )
    })
}

/// Warnings about what an update may not apply. The last one that advises a replacement names its cost.
fn alternatives_to_update(resource: Resource, sides: &Sides<'_>, plan: &Plan) -> Vec<String> {
    if !plan.replaces.is_empty() {
        return Vec::new();
    }

    let cfn_type = resource.cfn_type();
    let mut warnings = Vec::new();
    // See `Order::HoldsData` for why a change that AWS may accept gets no advice to force a replacement.
    let holds_data = order::holds_data(resource, sides);
    let step = |replace: &str| if holds_data { advice::data::second_resource(cfn_type) } else { replace.to_owned() };
    if !plan.conditional.is_empty() {
        let paths = plan.conditional.iter().map(String::as_str).collect::<Vec<_>>().join(", ");
        warnings.push(format!(
            "{MAY_NEED_REPLACEMENT} of {paths}: {cfn_type} can only sometimes update it in place; if so, {}",
            step(
                "list that path in the resource option `replaceOnChanges` for one run, and remove the option afterward"
            )
        ));
    }
    let without_cost = if holds_data { warnings.len() } else { 0 };
    if !plan.detailed.is_empty() {
        let nested = obstacles::nested_unpatchable(resource, &sides.news);
        let mut unpatchable: Vec<&str> = advice::unpatchable_properties(resource);
        unpatchable.extend(nested.iter().map(String::as_str));
        if !unpatchable.is_empty() {
            warnings.push(format!("this update may fail: {}", advice::cannot_be_patched(&unpatchable)));
        }
    }

    if !sides.withheld_nulls.is_empty() {
        warnings.push(format!(
            "the resource was created without the nulls in {}, which cannot be updated; remove them from the program, \
             or apply them with `pulumi up --replace`",
            sides.withheld_nulls.join(", ")
        ));
    }
    if !sides.withheld_tags.is_empty() {
        warnings.push(format!(
            "the resource keeps its tags, which differ from defaultTags in {}: {cfn_type} accepts tags only at creation; to \
             apply them, replace it with `pulumi up --replace`",
            sides.withheld_tags.iter().map(String::as_str).collect::<Vec<_>>().join(", ")
        ));
    }

    warnings.extend(ambiguous(&sides.ambiguous.immutable, "replace the resource with `pulumi up --replace`"));
    if let Some(warning) = warnings.iter_mut().skip(without_cost).last() {
        warning.push_str(&advice::data::cost_clause(cfn_type));
    }
    warnings.extend(ambiguous(&sides.ambiguous.updatable, "write the value in full, such as an ARN with its revision"));

    let plan = &*obstacles::without_final_newlines(resource, plan, sides.state.outputs(), &sides.news);
    let mut unchangeable = Vec::new();
    for (row, path) in
        obstacles::unchangeable_rows(resource, plan).filter(|(row, _)| row.applies_to(resource, &sides.news))
    {
        match row.advice {
            Some(advice) => warnings.push(format!("this update may fail: AWS cannot change {path} in place; {advice}")),
            None => unchangeable.push(path),
        }
    }
    if !unchangeable.is_empty() {
        warnings.push(format!("this update may fail: {}", advice::beyond_update::cannot_be_changed(&unchangeable)));
    }
    warnings
}
