//! The third stage: adds the unchanged values that the handler would otherwise lose.
//!
//! [`write_only`] adds those that no read returns, and [`unconfirmed`] those that this read lacks or masks. Both follow the
//! verdicts of [`omit`]. [`retry`] adds the edit of a failed update, although the read has it.

pub(super) mod omit;
mod resent_list;
pub(super) mod restored;
pub(super) mod retry;
mod unconfirmed;
mod write_only;

use serde_json::Value as Json;

use super::Resend;
use super::document::Patch;
use super::merge::{Draft, Merge};
use crate::model::convert::ConvertError;
use crate::model::marks::{Cursor, Mark};
use crate::model::place::Object;
use crate::model::updates::{self, Row};

/// Does nothing unless there is a reason to write: a change, a removed write-only value, or an earlier failure.
pub(super) fn add(merge: &Merge<'_>, draft: &mut Draft) -> Result<(), ConvertError> {
    let follows_failure = merge.options.resend == Resend::Always || merge.options.retry.is_some();
    if draft.patch.is_empty() && !follows_failure && !merge.has_removal {
        return Ok(());
    }

    let omitted = omitted_paths(merge, &draft.patch)?;
    if merge.options.refusal.is_none() {
        draft.omitted = omitted;
    } else {
        // A second attempt removes values, beside which the handler may need these.
        draft.repeats_action = omitted.iter().any(|path| has_write_only_input(merge, path));
    }
    add_except(merge, &mut draft.patch, &draft.omitted)?;
    if draft.patch.is_empty() && merge.has_removal {
        restate_one(merge.object(), merge.unmasked.model, &mut draft.patch);
    }
    Ok(())
}

/// Adds the unchanged values that the read does not show, except for the `omitted` properties.
fn add_except(merge: &Merge<'_>, patch: &mut Patch, omitted: &[&'static str]) -> Result<(), ConvertError> {
    let verdicts = omit::Verdicts::of(merge.resource(), merge.update(&merge.unmasked), merge.options, omitted);
    write_only::add(merge, patch, &verdicts)?;
    unconfirmed::add(merge, patch, &verdicts)
}

/// The paths of the `tags-only` and `beside` rows that allow the program's `changes` and all other resent values.
fn omitted_paths(merge: &Merge<'_>, changes: &Patch) -> Result<Vec<&'static str>, ConvertError> {
    let resource = merge.resource();
    let allows = |row: &Row, patch: &Patch| patch.is_within(&row.companions(resource));
    let mut rows = omit::limited_rows(resource, merge.update(&merge.unmasked), merge.options);
    rows.retain(|row| !merge.has_removal && allows(row, changes));

    // The values of a row that does not apply are sent, which can rule out another row.
    while !rows.is_empty() {
        let paths = Vec::from_iter(rows.iter().flat_map(|row| row.paths).copied());
        let mut others = Patch::default();
        add_except(merge, &mut others, &paths)?;
        if rows.iter().all(|row| allows(row, &others)) {
            return Ok(paths);
        }
        rows.retain(|row| allows(row, &others));
    }
    Ok(Vec::new())
}

/// Whether the program has a write-only value in this top-level property.
fn has_write_only_input(merge: &Merge<'_>, cfn_name: &str) -> bool {
    updates::resolve(merge.resource(), cfn_name).is_some_and(|target| {
        merge.new.get(&target.path).is_some_and(|input| write_only::has_resendable_value(input, target.place))
    })
}

/// Sets one updatable value to what it is, preferably a scalar, because an empty patch would not be sent.
fn restate_one(object: Object, model: &Json, patch: &mut Patch) {
    let is_free = |marks: Cursor| {
        let restrictions = [Mark::CreateOnly, Mark::ReadOnly, Mark::Conditional, Mark::WriteOnly];
        restrictions.into_iter().all(|mark| !marks.covered(mark) && !marks.below(mark))
    };
    let free = object.properties.iter().filter(|property| property.input() && is_free(object.place(*property).marks));
    let present = free.filter_map(|property| Some((property.cfn_name(), model.get(property.cfn_name())?)));
    if let Some((name, json)) = present.min_by_key(|(_, json)| json.is_null() || json.is_array() || json.is_object()) {
        patch.at(name, |patch| patch.replace(json.clone()));
    }
}
