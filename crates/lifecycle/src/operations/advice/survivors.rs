//! Warnings about entries that AWS still returns after an update has removed them.

use crate::state::last_write::{Survivors, Verdict};

/// Returns `None` if the general warning about an ignored value says all that is known.
pub(in crate::operations) fn warning(survivors: &Survivors) -> Option<String> {
    let explanation = match survivors.verdict {
        Verdict::Accepted => {
            "They are probably defaults of AWS that an earlier refresh stored as inputs, so they no longer count as \
             drift unless they change.\n  \
             next step: check their values in the resource's outputs. If one is wrong, add it to the program with the value that \
             you want."
        }
        Verdict::UnlistedAttribute => {
            "AWS always returns these attributes, so every refresh reports them as drift.\n  \
             next step: to end that, list each of them in the program with the value that you want."
        }
        Verdict::Drift => return None,
    };
    let (property, entries) = (&survivors.property, survivors.labels.join(", "));
    Some(format!("AWS kept items of {property} that this update tried to remove: {entries}.\n  {explanation}"))
}
