//! Messages about inputs that Cloud Control does not pass to the handler that needs them.
//!
//! CloudFormation gives every handler the template's properties. Cloud Control gives the read and delete handlers only the
//! identifier, so `emptyOnDelete` empties no repository, and a schedule is looked up in the default group.

use metadata::view::Resource;
use value::Map;

use crate::model::writes::{self, UnseenInput};

/// The warnings for inputs that a create or an update introduces.
pub(in crate::lifecycle) fn warnings(resource: Resource, olds: Option<&Map>, news: &Map) -> Vec<String> {
    let mut warnings = messages(resource, news);
    if let Some(olds) = olds.filter(|_| !warnings.is_empty()) {
        let old_warnings = messages(resource, olds);
        warnings.retain(|warning| !old_warnings.contains(warning));
    }
    warnings
}

/// The messages for inputs that should affect a delete but cannot.
pub(in crate::lifecycle) fn of_delete(resource: Resource, inputs: &Map) -> Vec<String> {
    let describe = |UnseenInput { property, advice, .. }| {
        format!("{property} has no effect, because Cloud Control does not pass it to the delete handler; {advice}")
    };
    writes::delete_only(resource.cfn_type(), inputs).into_iter().map(describe).collect()
}

fn messages(resource: Resource, inputs: &Map) -> Vec<String> {
    let mut messages = of_delete(resource, inputs);
    for UnseenInput { property, advice, .. } in writes::unreadable(resource.cfn_type(), inputs) {
        messages.push(format!(
            "with this {property}, Cloud Control can create the resource but cannot read, update or delete it; {advice}"
        ));
    }
    messages
}
