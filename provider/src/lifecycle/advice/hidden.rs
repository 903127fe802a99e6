//! Messages about live values that the plan of an update does not show.

use metadata::view::Resource;
use value::{Map, Urn};

use crate::change::patch::Entries;
use crate::change::plan::Plan;
use crate::diagnostics::commands::Pulumi;
use crate::diagnostics::manual::Topic;
use crate::lifecycle::sides::Sides;
use crate::model::place::Object;
use crate::model::resource_type::ResourceType;
use crate::state::stored::StoredState;
use crate::state::unlisted::Fate;
use crate::state::{immutable, masks};

/// The warnings for an update, and its preview, about masks that it sends and entries that it removes.
pub(in crate::lifecycle) fn of_update(resource_type: ResourceType, sides: &Sides<'_>, plan: &Plan) -> Vec<String> {
    let (state, news) = (&sides.state, &*sides.news);
    let Some(olds) = sides.recorded().inputs.filter(|_| !plan.detailed.is_empty()) else { return Vec::new() };
    let mut warnings = Vec::from_iter(masked(resource_type, state, olds, news));
    for list in state.unlisted(olds, news, state.outputs()).iter().filter(|list| list.is_outer_list_changed) {
        if let Some(named) = Entries::of(list, list.entries.iter().filter(|entry| entry.fate == Fate::Named)) {
            warnings.push(format!(
                "this update removes items that AWS has and the program does not list, {}.\n  \
                 next step: add those that must stay to the program.",
                describe(&named)
            ));
        }
    }
    warnings
}

fn masked(resource_type: ResourceType, state: &StoredState, olds: &Map, news: &Map) -> Option<String> {
    let object = Object::of(resource_type);
    if !state.outputs().values().any(masks::may_have_any) {
        return None;
    }
    let mut live = masks::filled(olds, state.outputs(), object).into_owned();
    live.retain(|name, _| news.contains_key(name) || !olds.contains_key(name));
    // An import by an earlier release printed its masks into the program.
    let written =
        if state.is_imported() { masks::resolved(&Map::new(), news, object).into_owned() } else { news.clone() };
    let paths = masks::unknown(&written, &live, object);
    (!paths.is_empty()).then(|| {
        format!(
            "this update can overwrite {} with a placeholder such as ****.\n  \
             AWS returns a placeholder instead of the real value. The program has no value there, so the update \
             sends the placeholder back.\n  \
             next step: set the value in the program.",
            paths.join(", ")
        )
    })
}

/// The error of an update that would remove entries which no plan has shown.
pub(in crate::lifecycle) fn blocking(lists: &[Entries], urn: &Urn) -> String {
    format!(
        "updating resource: nothing was changed, because the update would remove items that the plan did not show, \
         {}.\n  \
         They were added outside the program or by an interrupted run.\n  \
         next step: add each item to the program or delete it in AWS, then run `pulumi up` again.\n  \
         {}\n  \
         caution: that command also reverts every other change to the resource, such as a scaled capacity or another \
         tool's tags.{}",
        lists.iter().map(describe).collect::<Vec<_>>().join(" and "),
        refresh_step("Or let Pulumi remove them", urn),
        Topic::UNPLANNED_REMOVAL
    )
}

/// Completes `introduction` with the way to refresh the resource and deploy it.
pub(super) fn refresh_step(introduction: &str, urn: &Urn) -> String {
    match Pulumi::for_step(urn).refresh_and_update(urn) {
        Ok(command) => format!("{introduction}:\n    {command}"),
        Err(wildcard) => format!(
            "{introduction}: add `--refresh` to your command, which then reverts the drift of all resources.\n  {wildcard}"
        ),
    }
}

/// The warning of a refresh that found another value in AWS for immutable inputs.
pub(in crate::lifecycle) fn immutable_drift(paths: &[String]) -> Option<String> {
    // A preview stores no refresh, and without one the advised edit would plan a replacement.
    (!paths.is_empty()).then(|| {
        format!(
            "{} changed in AWS and now differs from the program.\n  \
             Only a replacement could change that back, so the resource stays as it is.\n  \
             next step: to accept the new value, copy it from the resource's outputs into the program and deploy \
             with `{}`.",
            paths.join(", "),
            Pulumi::UNKNOWN_STACK.plain("up --refresh")
        )
    })
}

/// The warning for a replacement whose cause may be a refresh by the Go provider or an earlier release.
pub(in crate::lifecycle) fn earlier_refresh(resource: Resource, sides: &Sides<'_>, plan: &Plan) -> Option<String> {
    let may_be_drift = |name: &&String| {
        immutable::can_drift(resource, name) && sides.news.get(*name).is_none_or(|new| !new.contains_unknown())
    };
    let names: Vec<_> = plan.replaces.iter().filter(may_be_drift).map(String::as_str).collect();
    (!names.is_empty() && sides.state.may_hold_immutable_drift()).then(|| {
        format!(
            "if you did not edit {}, this replacement comes from a change that was made in AWS.\n  \
             A refresh with an older version of the aws-native provider may have stored that change in the state.\n  \
             next step: to keep the resource, set the property in the program to the old value that the plan shows, \
             or list it in `ignoreChanges`.",
            names.join(", ")
        )
    })
}

fn describe(Entries { path, labels }: &Entries) -> String {
    format!("in {path}: {}", labels.join(", "))
}
