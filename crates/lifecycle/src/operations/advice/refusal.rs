//! Recognizes an update that AWS refused because of a value that no program wrote.

use metadata::view::Resource;

use super::{class, mentions};
use crate::cloud::UpdateFailure;
use crate::cloud::classify::ErrorClass;

/// AWS's message, if the update has ended and the handler or the service rejected its values.
pub(crate) fn message(failure: &UpdateFailure) -> Option<&str> {
    let is_rejection = matches!(
        class(&failure.error)?,
        ErrorClass::InvalidRequest | ErrorClass::GeneralService | ErrorClass::Validation
    );
    (is_rejection && !failure.unsettled).then(|| failure.error.aws_message())
}

/// Whether the message names a property, as in "Cannot specify RecoveryPeriodInDays when disabling recovery".
pub(crate) fn names(message: &str, resource: Resource, property: &str) -> bool {
    !mentions::among(vec![property], message, resource.cfn_type()).is_empty()
}

/// The warnings before a second attempt, which lacks the `omitted` paths and keeps the objects at the `spared` pointers.
pub(crate) fn retry_warnings(resource: Resource, omitted: &[String], spared: &[String]) -> Vec<String> {
    let mut warnings = Vec::new();
    if !omitted.is_empty() {
        warnings.push(format!(
            "AWS rejected the update with a message that mentions or may concern {}, which the program does not \
             set.\n  \
             The update included the value that AWS had there, and is now sent again without it.\n  \
             next step: to keep such a value, set it in the program.",
            omitted.join(", ")
        ));
    }
    let spared: Vec<_> = spared.iter().filter_map(|pointer| mentions::path(resource.properties(), pointer)).collect();
    if !spared.is_empty() {
        warnings.push(format!(
            "AWS rejected the removal of {}, so it stays in effect.\n  \
             It contains read-only values, which an update cannot remove.\n  \
             next step: to turn it off, put it back in the program with the values that you want.",
            spared.join(", ")
        ));
    }
    warnings
}
