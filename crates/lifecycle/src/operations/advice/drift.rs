//! The message about changes that only a plain refresh accepts.

use value::Urn;

use crate::diagnostics::commands::Pulumi;
use crate::state::stored::unaccepted::Unaccepted;

/// The warning of a deployment that has seen such changes. The drift job shows their values.
pub(in crate::operations) fn unaccepted(changes: &Unaccepted, urn: &Urn) -> Option<String> {
    (!changes.is_empty()).then(|| {
        format!(
            "AWS has changed values or items that the program lacks: {}.\n  \
             This run neither undoes nor accepts them, whatever its diff of outputs shows, so a drift job still fails.\n  \
             next step: undo them in AWS, set them in the program, or accept them with `{}`.",
            Vec::from_iter(changes.paths()).join(", "),
            Pulumi::for_step(urn).refresh_one(urn)
        )
    })
}
