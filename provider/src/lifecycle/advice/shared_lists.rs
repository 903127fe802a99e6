//! Messages about the entries of shared lists.

use value::Map;

use crate::model::resource_type::ResourceType;
use crate::state::shared_lists::{Finding, Foreign, ListUpdate};
use crate::state::stored::{StoredState, Write};

/// A service may register hundreds of targets.
const MAX_ENTRIES: usize = 50;

/// The one warning after a refresh or an update about the entries that the read `earlier` lacked.
pub(in crate::lifecycle) fn new_entries(state: &StoredState, earlier: &Map) -> Option<String> {
    let lists =
        messages(&state.foreign_entries(earlier, Foreign::New), |list, entries| format!("in {list}: {entries}"));
    (!lists.is_empty()).then(|| {
        format!(
            "entries that the program does not list have appeared since the last read, {}; updates preserve them, so \
             delete those that no other resource or service manages",
            lists.join("; ")
        )
    })
}

/// The information after a refresh about the other foreign entries.
pub(in crate::lifecycle) fn foreign(state: &StoredState, earlier: &Map) -> Vec<String> {
    messages(&state.foreign_entries(earlier, Foreign::Known), |list, entries| {
        format!("{list} also has entries that the program does not list, and updates preserve them: {entries}")
    })
}

/// The warnings after a refresh.
pub(in crate::lifecycle) fn suspects(state: &StoredState) -> Vec<String> {
    messages(&state.foreign_entries(state.outputs(), Foreign::Suspect), |list, entries| {
        format!(
            "{list} lost an entry of the program and gained others outside it: {entries}; an update restores the \
             program's entry but does not remove these, so delete them in AWS or add them to the program, unless \
             another resource manages them"
        )
    })
}

/// The warnings for the update that takes over an import.
pub(in crate::lifecycle) fn omitted(findings: &[Finding]) -> Vec<String> {
    messages(findings, |list, entries| {
        format!(
            "imported entries of {list} that the program does not list stay in AWS, because other resources may manage \
             them: {entries}; to remove one, list it in the program for one update and then drop it"
        )
    })
}

/// The warnings for an update, and its preview, about removed entries that the program may never have listed.
pub(in crate::lifecycle) fn removed(resource_type: ResourceType, state: &StoredState, news: &Map) -> Vec<String> {
    let Some(olds) = state.inputs() else { return Vec::new() };
    let ownership = state.ownership();
    let update = ListUpdate { olds, news, live: state.outputs() };
    let remedy = match resource_type.tags.has_exclusive_lists(resource_type.cfn_type()) {
        true => {
            "remove the type from `exclusiveLists`, run `pulumi up`, and then `pulumi up --refresh` to create it again"
        }
        false => "run `pulumi up --refresh` afterward to create it again",
    };
    let mut warnings = messages(&ownership.unverified(resource_type, update), |list, entries| {
        format!(
            "this update removes entries of {list} that a refresh or an import may have recorded: {entries}; if another \
             resource manages one, {remedy}"
        )
    });
    warnings.extend(messages(&ownership.replaced_defaults(resource_type, update), |list, entries| {
        format!(
            "setting {list} removes its default entries: {entries}; to keep one, list it too; if another resource manages \
             such an entry, {remedy}"
        )
    }));
    warnings
}

/// The warnings for an update that drops entries which it cannot find.
pub(in crate::lifecycle) fn unidentified(
    resource_type: ResourceType,
    state: &StoredState,
    write: Write<'_>,
) -> Vec<String> {
    let update = ListUpdate { olds: write.applied, news: write.news, live: write.before };
    let findings = state.ownership().unidentified(resource_type, update);
    messages(&findings, |list, entries| {
        format!(
            "the program dropped entries of {list} that match no single entry in AWS, so none was removed for them: \
             {entries}; run `pulumi refresh` to see the entries that remain"
        )
    })
}

fn messages(findings: &[Finding], describe: impl Fn(&str, &str) -> String) -> Vec<String> {
    let message = |Finding { list, entries }: &Finding| {
        let (shown, rest) = entries.split_at(entries.len().min(MAX_ENTRIES));
        let rest = if rest.is_empty() { String::new() } else { format!(" and {} more in the outputs", rest.len()) };
        describe(list, &format!("{}{rest}", shown.join(", ")))
    };
    findings.iter().map(message).collect()
}
