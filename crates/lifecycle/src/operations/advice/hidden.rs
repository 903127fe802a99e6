//! Messages about live values that the plan of an update does not show.

use metadata::view::Resource;
use value::{Map, PropertyPath, Urn};

use crate::change::patch::Entries;
use crate::change::plan::Plan;
use crate::diagnostics::commands::Pulumi;
use crate::diagnostics::manual::Topic;
use crate::model::place::Object;
use crate::model::resource_type::ResourceType;
use crate::operations::sides::Sides;
use crate::state::stored::StoredState;
use crate::state::unlisted::Fate;
use crate::state::{growing, immutable, masks, write_only};

/// The warnings for an update, and its preview, about masks in the program and entries that it removes.
pub(in crate::operations) fn of_update(resource_type: ResourceType, sides: &Sides<'_>, plan: &Plan) -> Vec<String> {
    let (state, news) = (&sides.state, &*sides.news);
    let Some(olds) = sides.recorded().inputs.filter(|_| !plan.detailed.is_empty()) else { return Vec::new() };
    let mut warnings = Vec::from_iter(printed_masks(resource_type, state, news));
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

/// The import of another provider or release prints masks into the program, where they count as the user's choice.
fn printed_masks(resource_type: ResourceType, state: &StoredState, news: &Map) -> Option<String> {
    if !state.is_imported() {
        return None;
    }
    let paths = masks::unknown(&Map::new(), news, Object::of(resource_type));
    (!paths.is_empty()).then(|| {
        format!(
            "the program has a placeholder such as **** in {}, which this update sends as the value.\n  \
             next step: if an import has printed it, write the real value instead.",
            paths.join(", ")
        )
    })
}

/// The error of a preview whose update would send a placeholder for a secret. The update itself judges a new read.
pub(in crate::operations) fn planned_guess(
    resource_type: ResourceType,
    sides: &Sides<'_>,
    plan: &Plan,
) -> Option<String> {
    let (object, state, news) = (Object::of(resource_type), &sides.state, &*sides.news);
    let olds = sides.recorded().inputs.filter(|_| !plan.detailed.is_empty() && plan.replaces.is_empty())?;
    let mut paths = Vec::new();
    if state.outputs().values().any(masks::may_have_any) {
        let mut live = masks::filled(olds, state.outputs(), object).into_owned();
        live.retain(|name, _| news.contains_key(name) || !olds.contains_key(name));
        paths = masks::unknown(news, &live, object);
    }
    if state.is_imported() {
        let empty = write_only::empty_credentials(news, object, &PropertyPath::new()).into_iter();
        paths.extend(empty.filter(|path| plan.detailed.keys().any(|planned| path.starts_with(planned))));
    }
    (!paths.is_empty()).then(|| guessed_secrets(&paths))
}

pub(in crate::operations) fn guessed_secrets(paths: &[String]) -> String {
    format!(
        "updating resource: nothing was changed, because the update would overwrite {} with a placeholder.\n  \
         AWS does not return the real value, and the program has none.\n  \
         next step: set the value in the program, outside `ignoreChanges`. If you do not know it, choose a new one.{}",
        paths.join(", "),
        Topic::GUESSED_SECRET
    )
}

/// The error of an update that would remove entries which no plan has shown.
pub(in crate::operations) fn blocking(lists: &[Entries], refresh: RefreshStep<'_>) -> String {
    format!(
        "updating resource: nothing was changed, because the update would remove items that the plan did not show, \
         {}.\n  \
         They were added outside the program or by an interrupted run.\n  \
         next step: add each item to the program or delete it in AWS, then run `pulumi up` again.\n  \
         {}{}",
        lists.iter().map(describe).collect::<Vec<_>>().join(" and "),
        refresh.after("Or let Pulumi remove them"),
        Topic::UNPLANNED_REMOVAL
    )
}

/// The step that refreshes a resource and deploys it.
#[derive(Clone, Copy)]
pub(in crate::operations) struct RefreshStep<'a> {
    pub(in crate::operations) urn: &'a Urn,
    /// The paths of the other changes that it would revert. With any, there is no command to paste.
    pub(in crate::operations) reverted: &'a [String],
}

impl RefreshStep<'_> {
    pub(super) fn after(self, introduction: &str) -> String {
        if !self.reverted.is_empty() {
            return format!(
                "{introduction} by adding `--refresh` and `--target`. That also reverts the changes in {}, so first \
                 list the values that must stay in `ignoreChanges`.",
                self.reverted.join(", ")
            );
        }
        let step = refresh_step(introduction, self.urn);
        format!("{step}\n  caution: that command also reverts every other change to the resource.")
    }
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

/// The warnings of a refresh that found another value in AWS for inputs that no update can restore.
pub(in crate::operations) fn immutable_drift(resource: Resource, paths: &[String]) -> Vec<String> {
    let (grown, others): (Vec<_>, Vec<_>) =
        paths.iter().map(String::as_str).partition(|path| growing::has(resource, path));
    let mut warnings = Vec::new();
    if !grown.is_empty() {
        warnings.push(format!(
            "{} has been raised in AWS and now differs from the program.\n  \
             Updates keep the new value.\n  \
             next step: copy it from the resource's outputs into the program.",
            grown.join(", ")
        ));
    }
    // A preview stores no refresh, and without one the advised edit would plan a replacement.
    if !others.is_empty() {
        warnings.push(format!(
            "{} changed in AWS and now differs from the program.\n  \
             Only a replacement could change that back, so the resource stays as it is.\n  \
             next step: to accept the new value, copy it from the resource's outputs into the program and deploy \
             with `{}`.",
            others.join(", "),
            Pulumi::UNKNOWN_STACK.plain("up --refresh")
        ));
    }
    warnings
}

/// The warning for a replacement whose cause may be a refresh by the Go provider or an earlier release.
pub(in crate::operations) fn earlier_refresh(resource: Resource, sides: &Sides<'_>, plan: &Plan) -> Option<String> {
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
