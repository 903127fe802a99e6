//! Messages about inputs that Cloud Control does not pass to the handler that needs them.
//!
//! CloudFormation gives every handler the template's properties. Cloud Control gives the read and delete handlers only the
//! identifier, so `finalSnapshotName` takes no snapshot, and a schedule is looked up in the default group.
//! The update handler gets a read as the previous model, so it cannot see that a write-only input was removed.

use metadata::view::Resource;
use value::Map;

use crate::change::patch::is_ignored;
use crate::change::removals::{self, Remedy, Removal};
use crate::lifecycle::sides::Sides;
use crate::model::containers::Container;
use crate::model::substitutions;
use crate::model::writes::{self, UnseenInput};

/// The warnings for inputs that a create or an update introduces.
pub(in crate::lifecycle) fn warnings(resource: Resource, olds: Option<&Map>, news: &Map) -> Vec<String> {
    let mut warnings = messages(resource, news);
    if let Some(olds) = olds.filter(|_| !warnings.is_empty()) {
        let old_warnings = messages(resource, olds);
        warnings.retain(|warning| !old_warnings.contains(warning));
    }
    warnings
}

/// The warnings of an update, including those for changes that it records but cannot apply.
pub(in crate::lifecycle) fn of_update(resource: Resource, sides: &Sides<'_>, ignore_changes: &[String]) -> Vec<String> {
    let (olds, news) = (sides.state.inputs(), &*sides.news);
    let mut warnings = warnings(resource, olds, news);
    let Some(olds) = olds else { return warnings };
    warnings.extend(removals::find(resource, olds, news).iter().filter_map(of_removal));
    for (template, substitutions) in substitutions::stale_templates(resource, olds, news) {
        if is_ignored(template, ignore_changes) {
            warnings.push(format!(
                "the change of {substitutions} has no effect while `ignoreChanges` lists {template}, because AWS \
                 stores it with the placeholders filled in"
            ));
        }
    }
    if !sides.assumed.write_only.is_empty() {
        warnings.push(format!(
            "the imported resource is assumed to have the program's {}, which is recorded but not sent; if it does \
             not, make the change in the service",
            sides.assumed.write_only.join(", ")
        ));
    }
    warnings
}

fn of_removal(removal: &Removal) -> Option<String> {
    let Remedy::Warn { advice, is_partial } = removal.remedy else { return None };
    Some(format!(
        "removing {}{} {} no effect in AWS, because Cloud Control does not show the handler the previous value of a \
         write-only input; {}",
        if is_partial { "entries of " } else { "" },
        removal.path,
        if is_partial || advice.is_some() { "has" } else { "may have" },
        advice.unwrap_or("set the value that you want explicitly, or make the change in the service")
    ))
}

/// The messages for inputs that should affect a delete but cannot.
pub(in crate::lifecycle) fn of_delete(resource: Resource, inputs: &Map) -> Vec<String> {
    let describe = |UnseenInput { property, advice, .. }| {
        format!("{property} has no effect, because Cloud Control does not pass it to the delete handler; {advice}")
    };
    let implemented = Container::of(resource).map(Container::input);
    let unseen = writes::delete_only(resource.cfn_type(), inputs).into_iter();
    unseen.filter(|input| Some(input.property) != implemented).map(describe).collect()
}

fn messages(resource: Resource, inputs: &Map) -> Vec<String> {
    let mut messages = of_delete(resource, inputs);
    for UnseenInput { property, advice, .. } in writes::unreadable(resource.cfn_type(), inputs) {
        messages.push(format!(
            "with this {property}, Cloud Control can create the resource but cannot read, update or delete it; {advice}"
        ));
    }
    messages
}
