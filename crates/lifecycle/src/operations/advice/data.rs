//! Names the data that a replacement loses.

use crate::model::existence::{self, Class};

/// The lines about the cost of replacing a resource of this type, if it holds data.
///
/// The engine reads both options from the old resource's state, so adding one together with the change keeps nothing.
pub fn cost(cfn_type: &str) -> Option<String> {
    existence::is_stateful(cfn_type).then(|| {
        let contents = contents(cfn_type);
        format!(
            "\n  \
             caution: a replacement deletes the existing {cfn_type} {contents}, which the new one does not \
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

/// The shorter form of [`cost`] for errors, whose entry has the rest.
pub(super) fn loss(cfn_type: &str) -> String {
    let data = contents(cfn_type);
    format!(
        "\n  \
         caution: a replacement deletes the existing {cfn_type} {data}, unless an earlier run has deployed \
         `retainOnDelete`."
    )
}

/// [`loss`] as the end of a message, if the type holds data.
pub fn loss_clause(cfn_type: &str) -> String {
    if existence::is_stateful(cfn_type) { loss(cfn_type) } else { String::new() }
}

/// The step that applies a change which AWS rejects, without a loss.
pub(in crate::operations) fn second_resource(cfn_type: &str) -> String {
    let last = if existence::class_of_type(cfn_type) == Some(Class::Identity) { "move to it" } else { "copy the data" };
    format!("revert the change, declare a second resource with another name, and {last}")
}

/// The words that follow the name of a deleted resource. "Data" does not describe a user's password or an address.
/// Any type may hold data that the table does not list.
fn contents(cfn_type: &str) -> &'static str {
    match existence::class_of_type(cfn_type).filter(|_| existence::is_reviewed(cfn_type)) {
        Some(Class::Store | Class::Machine) => "with its data",
        Some(Class::Identity) => "with what it holds",
        None => "and any data that it holds",
    }
}
