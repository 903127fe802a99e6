//! Warnings about a write that succeeded without its full effect.

use crate::state::unapplied::Unapplied;

/// Longer values are usually documents.
const MAX_VALUE_LENGTH: usize = 80;

pub(in crate::lifecycle) fn warnings(unapplied: &Unapplied) -> Vec<String> {
    let mut warnings = Vec::new();
    if !unapplied.ignored.is_empty() {
        warnings.push(format!(
            "AWS reported success but does not return the program's value for {}; it may have ignored the value, or \
             the read may lag; check with `pulumi refresh`",
            unapplied.ignored.join(", ")
        ));
    }
    if !unapplied.unconfirmed.is_empty() {
        warnings.push(format!(
            "the read after the write does not confirm {}; if AWS ignored the value, no refresh will show that",
            unapplied.unconfirmed.join(", ")
        ));
    }
    if !unapplied.retained.is_empty() {
        let describe = |(path, value): &(String, Option<String>)| match value {
            Some(value) if value.len() <= MAX_VALUE_LENGTH => format!("{path} ({value:?})"),
            _ => path.clone(),
        };
        warnings.push(format!(
            "AWS still returns the former value of {} after its removal; if that is not the default, set the value \
             that you want explicitly",
            unapplied.retained.iter().map(describe).collect::<Vec<_>>().join(", ")
        ));
    }
    warnings
}

/// The warning for properties that AWS returns in the same form after an update as after an earlier write. That form is
/// then taken to be AWS's normalization of the input.
pub(in crate::lifecycle) fn own_form(names: &[String]) -> Option<String> {
    (!names.is_empty())
        .then(|| format!("AWS keeps its own form of {}, which a refresh no longer reports as drift", names.join(", ")))
}
