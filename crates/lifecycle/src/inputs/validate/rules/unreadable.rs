//! Stops a new resource that Cloud Control would create, but could never find again.
//!
//! Each run would otherwise leave one more in AWS. Check stops it, because a replacement may delete before its Create.

use value::Value;

use super::{Layout, Subject};
use crate::model::requests::{CheckFailure, CheckResult};
use crate::model::writes::{self, UnseenInput};

/// The name by which `ignoreRules` lifts the stop, since AWS may repair a handler.
pub const UNREADABLE_RULE: &str = "unreadable-resource";

pub(super) fn check(subject: Subject<'_>, checked: &mut CheckResult) {
    let inputs = match subject.layout {
        Layout::Sdk(_) => Some(&checked.inputs),
        Layout::Nested(name) => checked.inputs.get(name).map(Value::unsecret).and_then(Value::as_object),
    };
    let Some(inputs) = inputs.filter(|_| subject.olds.is_none() && !(subject.is_ignored)(UNREADABLE_RULE)) else {
        return;
    };

    for UnseenInput { property, advice, .. } in writes::unreadable(subject.cfn_type, inputs) {
        let reason = format!(
            "with this {property}, Cloud Control would create the resource but could not read, update or delete it.\n  \
             next step: {advice}.\n  \
             note: if AWS has fixed this, add `{UNREADABLE_RULE}` to `ignoreRules`."
        );
        checked.failures.push(CheckFailure::invalid(property, reason));
    }
    for (UnseenInput { property, advice, .. }, assumed) in writes::possibly_unreadable(subject.cfn_type, inputs) {
        checked.warnings.push(format!(
            "the deployment stops before this create unless {property} is `{assumed}`, which the preview cannot know.\n  \
             With another value, Cloud Control could not read, update or delete the resource.\n  \
             next step: {advice}."
        ));
    }
}
