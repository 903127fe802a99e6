//! Messages about removed inputs whose value AWS keeps.

use value::{PropertyPath, Urn};

use crate::change::kept::{Edit, Effect, KEPT_VALUE_RULE, Kept};
use crate::diagnostics::manual::Topic;

const MAX_LISTED: usize = 10;

/// The error of a plan that removes an input which grants access or names a resource.
pub(in crate::operations) fn stop(kept: &[Kept], urn: &Urn) -> Option<String> {
    let mut parts = Vec::new();
    for Kept { path, effect, .. } in kept {
        let Effect::Grants { instead } = effect else { continue };
        parts.push(format!(
            "removing {path} would not end the access that it grants, because AWS keeps its value.\n  \
             next step: set it to {instead} instead, or restore it to keep the access."
        ));
    }

    let references = Vec::from_iter(kept.iter().filter(|kept| kept.effect == Effect::Refers));
    if !references.is_empty() {
        parts.push(format!(
            "AWS {} using the value of {} after its removal, so this run could delete a resource that is in use.\n  \
             next step: {}.",
            if references.iter().all(|kept| kept.is_certain) { "would keep" } else { "may keep" },
            listed(references.iter().map(|kept| &kept.path)),
            keep_or_exchange(references.iter().map(|kept| &kept.path))
        ));
    }
    (!parts.is_empty()).then(|| {
        format!(
            "{}\n  note: if AWS does clear the value, add `{KEPT_VALUE_RULE}:{}` to `ignoreRules`.{}",
            parts.join("\n  "),
            urn.name(),
            Topic::KEPT_VALUE
        )
    })
}

/// The error of an update after which AWS still has a removed reference.
pub(in crate::operations) fn still_in_use(paths: &[PropertyPath]) -> String {
    format!(
        "updating resource: AWS still uses the former value of {} after its removal, so the run stops before it can \
         delete a resource that is in use.\n  \
         next step: {}.{}",
        listed(paths),
        keep_or_exchange(paths),
        Topic::KEPT_VALUE
    )
}

/// No step names `ignoreChanges`, under which the run would delete the resource that is still in use.
fn keep_or_exchange<'p>(paths: impl IntoIterator<Item = &'p PropertyPath>) -> String {
    let has_key = paths.into_iter().any(|path| path.to_string().to_lowercase().contains("kms"));
    format!(
        "restore the input and keep the resource that it names, or set another value{}",
        if has_key { ", such as AWS's own key `alias/aws/SERVICE`" } else { "" }
    )
}

/// The error of an update that has stored removals which only a command completes. It names what that command needs,
/// because no later run does.
pub(in crate::operations) fn lasting<'k>(
    kept: impl Iterator<Item = &'k Kept>,
    edit: Edit<'_>,
    id: &str,
) -> Option<String> {
    let describe = |kept: &Kept| {
        let Effect::Lasts { step } = kept.effect else { return None };
        let items = edit.removed_strings(&kept.path);
        let items = if items.is_empty() { String::new() } else { format!("\n  removed: {items:?}") };
        Some(format!("removing {} had no effect in AWS.\n  id: {id}{items}\n  next step: {step}.", subject(kept)))
    };
    let parts = Vec::from_iter(kept.filter_map(describe));
    (!parts.is_empty()).then(|| {
        format!(
            "the update is complete, but {}\n  \
             note: skip that if another resource now manages the value. The next `pulumi up` succeeds either way.{}",
            parts.join("\n  Also, "),
            Topic::LASTING_VALUE
        )
    })
}

/// A deployment reports a lasting value only in its error.
pub(in crate::operations) fn warnings(kept: &[Kept], is_preview: bool) -> Vec<String> {
    let (mut warnings, mut plain) = (Vec::new(), Vec::new());
    for kept in kept {
        match kept.effect {
            Effect::Lasts { step } if is_preview => warnings.push(format!(
                "removing {} has no effect in AWS, so the deployment will fail once, after this update.\n  \
                 next step: {step}.",
                subject(kept)
            )),
            Effect::Stays { step: None } if kept.is_readable => plain.push(&kept.path),
            Effect::Stays { step } => warnings.push(unseen(kept, step)),
            Effect::Grants { .. } | Effect::Refers | Effect::Lasts { .. } => {}
        }
    }
    if !plain.is_empty() {
        warnings.push(format!(
            "AWS keeps the current value of {}, which the program no longer manages.\n  \
             next step: to change such a value, set the one that you want instead of removing the input.",
            listed(plain)
        ));
    }
    warnings
}

fn unseen(kept: &Kept, step: Option<&str>) -> String {
    format!(
        "removing {} {} no effect in AWS.{}\n  next step: {}.",
        subject(kept),
        if kept.is_certain { "has" } else { "may have" },
        match kept.is_readable {
            true => "",
            false => "\n  Cloud Control cannot read this property back, so it does not notice the removal.",
        },
        step.unwrap_or("set the value that you want explicitly, or make the change directly in AWS")
    )
}

fn subject(kept: &Kept) -> String {
    format!("{}{}", if kept.is_partial { "items of " } else { "" }, kept.path)
}

/// Only the items of one list can be many.
fn listed<'p>(paths: impl IntoIterator<Item = &'p PropertyPath>) -> String {
    let (mut names, mut items) = (Vec::new(), 0);
    for path in paths.into_iter().map(PropertyPath::to_string) {
        items += usize::from(path.contains('['));
        if items <= MAX_LISTED || !path.contains('[') {
            names.push(path);
        }
    }
    names.extend((items > MAX_LISTED).then(|| format!("and {} more", items - MAX_LISTED)));
    names.join(", ")
}
