//! Warnings about a write that succeeded without its full effect.

use value::Urn;

use crate::diagnostics::commands::Pulumi;
use crate::state::unapplied::Unapplied;

/// Longer values are usually documents.
const MAX_VALUE_LENGTH: usize = 80;

pub(in crate::operations) fn warnings(unapplied: &Unapplied, urn: &Urn) -> Vec<String> {
    let mut warnings = Vec::new();
    if !unapplied.ineffective.is_empty() {
        warnings.push(format!(
            "AWS reported success but does not return the program's value for {}.\n  \
             AWS may have ignored the value, or may need more time to show it.\n  \
             next step: check with `{}`.",
            unapplied.ineffective.join(", "),
            Pulumi::for_step(urn).refresh()
        ));
    }
    if !unapplied.unconfirmed.is_empty() {
        warnings.push(format!(
            "AWS reported success but does not confirm {}.\n  \
             If AWS ignored the value, no refresh will show that.\n  \
             next step: check the value directly in AWS.",
            unapplied.unconfirmed.join(", ")
        ));
    }
    if !unapplied.retained.is_empty() {
        let describe = |(path, value): &(String, Option<String>)| match value {
            Some(value) if value.len() <= MAX_VALUE_LENGTH => format!("{path} ({value:?})"),
            _ => path.clone(),
        };
        warnings.push(format!(
            "AWS still returns the former value of {} after its removal from the program.\n  \
             AWS does not always reset a property that is removed.\n  \
             next step: if that value is not the default, set the value that you want explicitly.",
            unapplied.retained.iter().map(describe).collect::<Vec<_>>().join(", ")
        ));
    }
    warnings
}

/// The warning for properties that AWS returns in the same form after an update as after an earlier write. That form is
/// then taken to be AWS's normalization of the input.
pub(in crate::operations) fn own_form(names: &[String]) -> Option<String> {
    (!names.is_empty()).then(|| {
        format!(
            "AWS again returns a value for {} that differs from the program's, although the update succeeded.\n  \
             The provider assumes that AWS only rewrites the value, so a refresh no longer reports it as drift.\n  \
             next step: check in the resource's outputs that the value means the same as yours.",
            names.join(", ")
        )
    })
}
