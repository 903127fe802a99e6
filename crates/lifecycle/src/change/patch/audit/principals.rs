//! Recognizes the deleted users and roles in a policy.
//!
//! AWS shows the unique id of a deleted principal in place of its ARN, as `AIDA…` for a user and `AROA…` for a role. That
//! id matches no one, and nobody has edited the policy, so an update loses nothing by overwriting it. In a condition, the
//! same id is a value that someone has written.

use std::collections::HashSet;

use value::Value;

use crate::compare::pairing::{By, Pairs};
use crate::model::place::{Place, items, member, unsecret_mut};

/// The start of an id, and the part of an ARN that has the same kind of principal.
const KINDS: [(&str, &str); 2] = [("AIDA", ":user/"), ("AROA", ":role/")];
const ELEMENTS: [&str; 2] = ["Principal", "NotPrincipal"];
const AWS: &str = "AWS";
const MIN_ID_LENGTH: usize = 16;

/// Gives the `live` statements the ARNs of the `earlier` ones in place of such ids. Their principals must be lists.
pub(super) fn restore_deleted(live: &mut [Value], earlier: &[Value], element: Place) {
    let is_any_id = |principal: &Value| KINDS.iter().any(|(prefix, _)| is_id(principal, prefix));
    if !live.iter().any(|statement| ELEMENTS.iter().any(|name| principals(Some(statement), name).iter().any(is_any_id)))
    {
        return;
    }

    let partners = Pairs::of(earlier, live, element, By::SimilarityOrOrder).into_first_indexes();
    for (statement, partner) in live.iter_mut().zip(partners) {
        for name in ELEMENTS {
            let list = [name, AWS]
                .into_iter()
                .try_fold(&mut *statement, |parent, name| unsecret_mut(parent).as_object_mut()?.get_mut(name));
            if let Some(Value::Array(list)) = list.map(unsecret_mut) {
                restore(list, principals(partner.and_then(|at| earlier.get(at)), name));
            }
        }
    }
}

fn restore(live: &mut Vec<Value>, earlier: &[Value]) {
    let known: HashSet<_> = earlier.iter().filter_map(text).collect();
    for (prefix, kind) in KINDS {
        let length = live.len();
        live.retain(|principal| !is_id(principal, prefix) || text(principal).is_some_and(|id| known.contains(id)));

        let remaining: HashSet<_> = live.iter().filter_map(text).collect();
        let is_missing = |arn: &&Value| text(arn).is_some_and(|arn| arn.contains(kind) && !remaining.contains(arn));
        let missing = Vec::from_iter(earlier.iter().filter(is_missing).cloned());
        // If more are missing, someone has also revoked one, and nothing shows which.
        if missing.len() <= length - live.len() {
            live.extend(missing);
        }
    }
}

fn principals<'v>(statement: Option<&'v Value>, name: &str) -> &'v [Value] {
    items(member(member(statement, name), AWS))
}

fn is_id(principal: &Value, prefix: &str) -> bool {
    text(principal).is_some_and(|id| {
        id.starts_with(prefix)
            && id.len() >= MIN_ID_LENGTH
            && id.bytes().all(|byte| byte.is_ascii_uppercase() || byte.is_ascii_digit())
    })
}

fn text(value: &Value) -> Option<&str> {
    value.unsecret().as_str()
}
