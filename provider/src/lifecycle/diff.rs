//! Diff: what an update would change.

use std::collections::BTreeSet;

use metadata::view::Resource;

use super::sides::Sides;
use super::{DiffAnswer, DiffRequest};
use crate::change::plan::{Plan, replacement};
use crate::change::predict::stable::Stable;
use crate::compare::transforms::report;
use crate::lifecycle::advice;
use crate::model::resource_type::Subject;
use crate::state::checkpoint;
use crate::state_keys;

/// Compares new inputs with the recorded state. Pure.
///
/// The recorded inputs are those of the checkpoint; a state without one is compared by the inputs that the engine has,
/// else by its outputs, of which then only what the program mentions counts.
pub fn diff(subject: impl Into<Subject>, request: &DiffRequest) -> DiffAnswer {
    let subject = subject.into();
    let resource = subject.resource;
    // Most previews change nothing, and plainly equal inputs need no rules to tell.
    if checkpoint::inputs(&request.olds) == Some(&request.news) && !request.olds.contains_key(state_keys::UNSENT) {
        return DiffAnswer::default();
    }
    let state = (&request.olds, request.old_inputs.as_ref());
    let sides = Sides::new(subject, &request.urn, state, &request.news, &request.ignore_changes);
    let (olds, news, recorded) = (&*sides.olds, &*sides.news, sides.recorded());
    let plan = sides.plan();
    let before = recorded.inputs.unwrap_or(olds);
    // Also where nothing here replaces: the engine may make a replacement of any change (`replaceOnChanges`), and
    // asks for the order only then.
    let deletes_first = !plan.is_empty() && {
        // The resource also holds the names and addresses that AWS chose for it.
        let mut held = olds.clone();
        held.extend(before.clone());
        replacement::deletes_first(resource, &request.urn, &held, news)
    };
    let stables = match plan.detailed.is_empty() || !plan.replaces.is_empty() {
        true => Vec::new(),
        false => Stable::of(resource, recorded.inputs, news).names(olds, before, news).map(str::to_owned).collect(),
    };
    let mut warnings = warnings(resource, &plan);
    warnings.extend(plan.rules_ended.then(|| report::ended(resource)));
    warnings.extend(unowned_values(&sides, &plan));
    let warnings_once = report::unreadable(resource, plan.unreadable);
    DiffAnswer {
        detailed: plan.detailed,
        record_only: plan.record_only,
        replaces: plan.replaces.into_iter().collect(),
        delete_before_replace: deletes_first,
        stables,
        warnings,
        warnings_once,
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
            "imported values that the program does not set are left unchanged in AWS: {names}; to remove one, keep it in \
             the program until the resource has been updated once"
        ));
    }
    let last_write = sides.last_write();
    let lists: BTreeSet<&str> = plan.detailed.keys().filter_map(|path| Some(path.split_once('[')?.0)).collect();
    for name in lists.into_iter().filter(|name| plan.tags.as_deref() != Some(name)) {
        if let count @ 1.. = last_write.extra_elements(name) {
            warnings.push(format!(
                "{name} is sent as a whole, so AWS may reset or remove the entries that the program does not list \
                 ({count}); add those that must stay to the program"
            ));
        }
    }
    warnings
}

fn warnings(resource: Resource, plan: &Plan) -> Vec<String> {
    let mut warnings = Vec::new();
    if plan.replaces.is_empty() && !plan.conditional.is_empty() {
        let paths = plan.conditional.iter().map(String::as_str).collect::<Vec<_>>().join(", ");
        warnings.push(format!(
            "changing {paths} may replace the resource: {} allows it in place only under conditions that the service \
             decides",
            resource.cfn_type()
        ));
    }
    let demanded = advice::demanded_and_hidden(resource);
    if plan.replaces.is_empty() && !plan.detailed.is_empty() && !demanded.is_empty() {
        warnings.push(format!("this update may fail: {}", advice::cannot_be_patched(&demanded)));
    }
    let fixed_tags = resource.tags().is_some_and(|tags| !tags.updatable);
    if let Some(tags) = plan.tags.as_ref().filter(|tags| fixed_tags && !plan.replaces.contains(*tags)) {
        warnings.push(format!(
            "changing {tags} may fail: by its schema, {} cannot change tags after creation; if it does, replace the resource \
             with `pulumi up --replace`",
            resource.cfn_type()
        ));
    }
    warnings
}
