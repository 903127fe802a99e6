//! Names the data that a replacement loses.

use crate::model::existence;

/// The lines about the cost of replacing a resource of this type, if it holds data.
///
/// The engine reads both options from the old resource's state, so adding one together with the change keeps nothing.
pub(crate) fn cost(cfn_type: &str) -> Option<String> {
    existence::is_stateful(cfn_type).then(|| {
        format!(
            "\n  \
             caution: a replacement deletes the existing {cfn_type} with its data, which the new one does not \
             get.\n  \
             To keep it, undo the change and deploy the resource option `protect` or `retainOnDelete` on its own. \
             Neither stops the delete in the run that adds it."
        )
    })
}

/// [`cost`] as the end of a message that advises a replacement.
pub(crate) fn cost_clause(cfn_type: &str) -> String {
    cost(cfn_type).unwrap_or_default()
}

/// The shorter form of [`cost`] for errors, whose entry has the rest. Any type may hold data that the table does not list.
pub(super) fn loss(cfn_type: &str) -> String {
    let data = if existence::is_stateful(cfn_type) { "with its data" } else { "and any data that it holds" };
    format!(
        "\n  \
         caution: a replacement deletes the existing {cfn_type} {data}, unless an earlier run has deployed \
         `retainOnDelete`."
    )
}

/// [`loss`] as the end of a message, if the type holds data.
pub(crate) fn loss_clause(cfn_type: &str) -> String {
    if existence::is_stateful(cfn_type) { loss(cfn_type) } else { String::new() }
}
