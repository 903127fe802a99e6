//! Names the data that a replacement loses.

use crate::model::existence;

/// The cost of replacing a resource of this type, if it holds data.
pub(crate) fn cost(cfn_type: &str) -> Option<String> {
    existence::is_stateful(cfn_type).then(|| {
        format!(
            "a replacement deletes the existing {cfn_type} with its data, which the new one does not get; the resource \
             option `protect` prevents that, and `retainOnDelete` keeps the old resource"
        )
    })
}

/// [`cost`] as the end of a message that advises a replacement.
pub(crate) fn cost_clause(cfn_type: &str) -> String {
    cost(cfn_type).map(|cost| format!("; {cost}")).unwrap_or_default()
}
