//! Decides which unchanged write-only values an update omits, because sending them again is a write.
//!
//! For example, Lambda deploys whatever `Code` it gets, and keeps the current code if it gets `Code: {}`.

use metadata::view::Resource;
use value::Map;

use crate::change::patch::{Options, Resend, Update};
use crate::compare::is_equivalent;
use crate::inputs::validate::model::Rules;
use crate::model::place::lookup;
use crate::model::updates::{self, NOT_RESENT, RESENT, Row, Target, UNCHANGEABLE};

/// The effect of a `not-resent` or `resent` row on one update.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Verdict {
    Omit,
    Send,
    /// The model needs the object, but none of its values.
    SendEmpty,
}

/// The verdicts of the rows that apply to one update. A row's path is a JSON pointer without the leading `/`.
pub(super) struct Verdicts {
    by_path: Vec<(&'static str, Verdict)>,
    /// The paths of the `not-resent` rows among them.
    pub(super) not_resent: Vec<&'static str>,
}

impl Verdicts {
    /// `omitted` has the paths of the `tags-only` and `beside` rows that apply.
    pub(super) fn of(resource: Resource, update: Update<'_>, options: Options<'_>, omitted: &[&'static str]) -> Self {
        let mut by_path = Vec::from_iter(omitted.iter().map(|path| (*path, Verdict::Omit)));
        for row in rows(resource, update).filter(|row| !row.is_limited()) {
            for path in row.paths {
                if let Some(target) = updates::resolve(resource, path) {
                    by_path.push((*path, verdict(resource, row, path, &target, update, options)));
                }
            }
        }
        let not_resent = by_path.iter().map(|(path, _)| *path).collect();
        by_path.extend(updates::rows(&RESENT, resource).flat_map(|row| row.paths).map(|path| (*path, Verdict::Send)));
        Self { by_path, not_resent }
    }

    /// The verdict for a path. The ancestors of a value that is sent count as sent.
    pub(super) fn at(&self, pointer: &str) -> Option<Verdict> {
        let pointer = pointer.strip_prefix('/')?;
        self.by_path.iter().find_map(|(path, verdict)| match path.strip_prefix(pointer)? {
            "" => Some(*verdict),
            below if below.starts_with('/') && *verdict == Verdict::Send => Some(Verdict::Send),
            _ => None,
        })
    }
}

/// The `tags-only` and `beside` rows whose paths can all stay as they were read.
pub(super) fn limited_rows(resource: Resource, update: Update<'_>, options: Options<'_>) -> Vec<&'static Row> {
    // Cloud Control validates what the read has in place of the value, which may lack a required write-only part.
    let can_stay = |path: &&str| {
        let Some(target) = updates::resolve(resource, path) else { return false };
        let is_valid = match update.model.get(*path) {
            Some(json) => {
                !Rules::of(options.schema).expanded(update.model).member(path).expanded(json).fails_validation(json)
            }
            None => !target.property.required(),
        };
        is_valid && !changes(&target, update)
    };
    let limited = rows(resource, update).filter(|row| row.is_limited() && options.resend != Resend::Always);
    limited.filter(|row| row.paths.iter().all(can_stay)).collect()
}

/// The `not-resent` rows whose `when` holds before and after the update.
fn rows(resource: Resource, update: Update<'_>) -> impl Iterator<Item = &'static Row> {
    updates::rows(&NOT_RESENT, resource)
        .filter(move |row| update.old.into_iter().chain([update.new]).all(|inputs| row.applies_to(resource, inputs)))
}

/// Decides on one `path` of a `not-resent` row. `target` is that path, resolved in the schema.
fn verdict(
    resource: Resource,
    row: &Row,
    path: &str,
    target: &Target,
    update: Update<'_>,
    options: Options<'_>,
) -> Verdict {
    if changes(target, update) {
        return Verdict::Send;
    }

    let is_missing = target.property.required() && update.model.pointer(&format!("/{path}")).is_none();
    // Something else manages an ignored value, so the program's is a placeholder.
    if options.ignore_changes.overlaps_property(&target.path) {
        return if is_missing { Verdict::SendEmpty } else { Verdict::Omit };
    }

    // A failed write may have changed the value, unless the handler rejects it or every change of it. No action is repeated.
    let is_in_doubt = options.resend == Resend::Always
        && !row.one_time
        && !row.rejected
        && options.state.zip(target.path.split('/').next()).is_none_or(|(state, name)| state.is_in_doubt(name))
        && !updates::rows(&UNCHANGEABLE, resource).any(|row| row.paths.contains(&path));
    let mut related = row.unless_changed.iter().filter_map(|path| updates::resolve(resource, path));
    if row.if_ignored || is_missing || is_in_doubt || related.any(|related| changes(&related, update)) {
        Verdict::Send
    } else {
        Verdict::Omit
    }
}

/// Whether the program adds, changes or removes the value at `target`.
pub(crate) fn changes(target: &Target, update: Update<'_>) -> bool {
    match (lookup(update.old.unwrap_or(&Map::new()), &target.path), lookup(update.new, &target.path)) {
        (Some(old), Some(new)) => !is_equivalent(old, new, target.place),
        (old, new) => old.is_some() != new.is_some(),
    }
}
