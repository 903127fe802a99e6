//! Messages about inputs that Cloud Control does not pass to the handler that needs them.
//!
//! CloudFormation gives every handler the template's properties. Cloud Control gives the read and delete handlers only the
//! identifier, so `finalSnapshotName` takes no snapshot, and a schedule is looked up in the default group.

use std::collections::BTreeSet;

use metadata::view::Resource;
use value::Map;

use crate::change::plan::Plan;
use crate::model::containers::Container;
use crate::model::marks::Mark;
use crate::model::substitutions;
use crate::model::updates::{self, NOT_RESENT, Row, Target};
use crate::model::writes::{self, UnseenInput};
use crate::operations::sides::Sides;

/// The warnings for inputs that a create or an update introduces.
pub(in crate::operations) fn warnings(resource: Resource, olds: Option<&Map>, news: &Map) -> Vec<String> {
    // Check has stopped a new resource that would be unreadable, unless the stack ignores that rule.
    let Some(olds) = olds else { return of_delete(resource, news) };
    let mut warnings = messages(resource, news);
    if !warnings.is_empty() {
        let old_warnings = messages(resource, olds);
        warnings.retain(|warning| !old_warnings.contains(warning));
    }
    warnings
}

/// The warnings of an update, including those for changes that it records but cannot apply.
pub(in crate::operations) fn of_update(resource: Resource, sides: &Sides<'_>) -> Vec<String> {
    let (olds, news) = (sides.state.inputs(), &*sides.news);
    let mut warnings = warnings(resource, olds, news);
    let Some(olds) = olds else { return warnings };
    for (template, substitutions) in substitutions::stale_templates(resource, olds, news) {
        if sides.ignore_changes.overlaps_property(template) {
            warnings.push(format!(
                "the change of {substitutions} has no effect while `ignoreChanges` lists {template}.\n  \
                 AWS stores {template} with the placeholders filled in, so new values apply only when it is sent \
                 again.\n  \
                 next step: to apply such a change, remove {template} from `ignoreChanges`."
            ));
        }
    }
    if !sides.assumed.write_only.is_empty() {
        warnings.push(format!(
            "the imported resource is assumed to have the program's {}.\n  \
             AWS never returns such a value, so it cannot be compared. It is recorded in the state but not sent.\n  \
             next step: if the resource has another value, change it directly in AWS.",
            sides.assumed.write_only.join(", ")
        ));
    }
    warnings
}

/// The warnings about unchanged inputs that an update must send again, although that disturbs the resource.
///
/// They are no lines of the plan, where they could trigger `replaceOnChanges`.
pub(in crate::operations) fn resent(resource: Resource, sides: &Sides<'_>, plan: &Plan) -> Vec<String> {
    let property = |path: &String| path.split(['.', '[']).next().map(str::to_owned);
    let edited = BTreeSet::from_iter(plan.detailed.keys().filter_map(property));
    if edited.iter().all(|name| plan.tags.as_ref() == Some(name)) {
        return Vec::new();
    }

    let is_always_omitted = |target: &Target| {
        updates::targets(&NOT_RESENT, resource)
            .any(|(row, other)| other.path == target.path && !row.is_limited() && row.applies_to(resource, &sides.news))
    };
    let is_resent = |target: &Target| {
        let input =
            sides.news.get(&target.path).filter(|_| !edited.contains(&target.path) && !is_always_omitted(target));
        input.is_some_and(|input| target.place.is_write_only() || target.place.touches(input, Mark::WriteOnly))
    };
    let warning = |row: &Row| {
        let companions = row.companions(resource);
        let is_companion =
            |name: &String| resource.properties().get(name).is_some_and(|it| companions.contains(&it.cfn_name()));
        if edited.iter().all(is_companion) {
            return None;
        }

        let targets = row.paths.iter().filter_map(|path| updates::resolve(resource, path));
        let names = Vec::from_iter(targets.filter(is_resent).map(|target| target.path));
        let effect = row.effect.filter(|_| !names.is_empty())?;
        Some(format!(
            "this update {effect}, because it must send the unchanged {} again.\n  \
             AWS does not return that input, and may lose what an update omits.",
            names.join(", ")
        ))
    };
    updates::rows(&NOT_RESENT, resource).filter_map(warning).collect()
}

/// The messages for inputs that should affect a delete but cannot.
pub(in crate::operations) fn of_delete(resource: Resource, inputs: &Map) -> Vec<String> {
    let describe = |UnseenInput { property, advice, .. }| {
        format!(
            "{property} has no effect, because Cloud Control ignores it when it deletes the resource.\n  \
             note: {advice}."
        )
    };
    let implemented = Container::of(resource).map(Container::input);
    let unseen = writes::delete_only(resource.cfn_type(), inputs).into_iter();
    unseen.filter(|input| Some(input.property) != implemented).map(describe).collect()
}

fn messages(resource: Resource, inputs: &Map) -> Vec<String> {
    let mut messages = of_delete(resource, inputs);
    for UnseenInput { property, advice, .. } in writes::unreadable(resource.cfn_type(), inputs) {
        messages.push(format!(
            "with this {property}, Cloud Control can create the resource but cannot read, update or delete it.\n  \
             next step: {advice}."
        ));
    }
    messages
}
