//! Messages about the entries of shared lists.

use value::{Map, Urn};

use crate::diagnostics::commands::Pulumi;
use crate::model::resource_type::ResourceType;
use crate::state::shared_lists::{Finding, Foreign};
use crate::state::stored::{StoredState, Write};

/// A service may register hundreds of targets. Only information is shortened, because a warning asks for a step on each.
const MAX_KNOWN_ENTRIES: usize = 50;

/// The one warning after a refresh or an update about the entries that the read `earlier` lacked.
pub(in crate::operations) fn new_entries(state: &StoredState, earlier: &Map) -> Option<String> {
    let lists =
        messages(&state.foreign_entries(earlier, Foreign::New), |list, entries| format!("in {list}: {entries}"));
    (!lists.is_empty()).then(|| {
        format!(
            "AWS has new items that this resource does not list inline, {}.\n  \
             Updates preserve them. They are expected if a separate resource or an AWS service manages them, and \
             otherwise you can delete them in AWS.\n  \
             If they fail a drift job, `pulumi up --refresh` accepts those of this stack's own resources, and \
             `pulumi refresh` accepts all.",
            lists.join("; ")
        )
    })
}

/// The information after a refresh about the other foreign entries.
pub(in crate::operations) fn foreign(state: &StoredState, earlier: &Map) -> Vec<String> {
    let message = |Finding { list, entries }: &Finding| {
        let (shown, rest) = entries.split_at(entries.len().min(MAX_KNOWN_ENTRIES));
        let rest = if rest.is_empty() { String::new() } else { format!(" and {} more in the outputs", rest.len()) };
        let shown = shown.join(", ");
        format!(
            "{list} also has items that this resource does not list inline, and updates preserve them: {shown}{rest}"
        )
    };
    state.foreign_entries(earlier, Foreign::Known).iter().map(message).collect()
}

/// The warnings after a refresh.
pub(in crate::operations) fn suspects(state: &StoredState) -> Vec<String> {
    messages(&state.foreign_entries(state.outputs(), Foreign::Suspect), |list, entries| {
        format!(
            "{list} lost an item of the program in AWS, and gained others: {entries}.\n  \
             The item may have been edited outside Pulumi. An update restores the program's item but does not remove \
             the others.\n  \
             next step: delete them in AWS or add them to the program, unless another resource manages them."
        )
    })
}

/// The warnings for the update that takes over an import.
pub(in crate::operations) fn omitted(findings: &[Finding]) -> Vec<String> {
    messages(findings, |list, entries| {
        format!(
            "imported items of {list} that the program does not list stay in AWS: {entries}.\n  \
             They are kept because other resources may manage them.\n  \
             next step: to remove one, add it to the program and deploy, then remove it and deploy again."
        )
    })
}

/// The warnings for an update, and its preview, about removed entries that the program may never have listed. Unless the
/// list is exclusive, the user has been asked about each.
pub(in crate::operations) fn removed(
    resource_type: ResourceType,
    state: &StoredState,
    news: &Map,
    urn: &Urn,
) -> Vec<String> {
    let Some(olds) = state.inputs() else { return Vec::new() };
    let ownership = state.ownership();
    let write = Write { old: olds, new: news, live: state.outputs() };

    let [up, restore] = ["up", "up --refresh"].map(|command| Pulumi::for_step(urn).plain(command));
    let is_exclusive = resource_type.has_exclusive_lists();
    let remedy = match is_exclusive {
        true => format!(
            "remove {} from the provider setting `exclusiveLists` and run `{up}`. Then run `{restore}` to create the \
             item again",
            resource_type.resource.token()
        ),
        false => format!("run `{restore}` afterward to create it again"),
    };

    let mut warnings = messages(&ownership.unverified(resource_type, write), |list, entries| {
        format!(
            "this update removes items of {list} that the program does not list: {entries}.\n  \
             A refresh or an import may have recorded them for this resource although they belong to another.\n  \
             next step: if another resource manages such an item, {remedy}."
        )
    });
    warnings.extend(messages(&ownership.replaced_defaults(resource_type, write), |list, entries| {
        format!(
            "setting {list} removes the default items that AWS created: {entries}.\n  \
             next step: to keep one, list it in the program too.\n  \
             If another resource manages such an item, {remedy}."
        )
    }));
    warnings
}

/// The warnings for an update that drops entries which it cannot find.
pub(in crate::operations) fn unidentified(
    resource_type: ResourceType,
    state: &StoredState,
    write: Write<'_>,
    urn: &Urn,
) -> Vec<String> {
    let findings = state.ownership().unidentified(resource_type, write);
    messages(&findings, |list, entries| {
        format!(
            "items that you removed from {list} in the program may still be in AWS: {entries}.\n  \
             They match no single item in AWS, so the update removed nothing for them.\n  \
             next step: run `{}` to see the items that remain.",
            Pulumi::for_step(urn).refresh()
        )
    })
}

fn messages(findings: &[Finding], describe: impl Fn(&str, &str) -> String) -> Vec<String> {
    findings.iter().map(|Finding { list, entries }| describe(list, &entries.join(", "))).collect()
}
