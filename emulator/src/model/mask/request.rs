//! Masks request members for the call log, and identifiers for error messages.
//!
//! A misspelled or misplaced member can contain secrets, so everything not known to be safe is masked.

use std::borrow::Cow;

use serde_json::Value;

use super::{MASK, client_model, document};
use crate::api::members::has_member;
use crate::codec::json;
use crate::schema::{InstancePath, ResourceType};

/// The members that contain serialized JSON.
pub(crate) const DOCUMENTS: [&str; 3] = ["DesiredState", "PatchDocument", "ResourceModel"];

/// The context for masking one call.
pub(crate) struct CallContext<'r> {
    pub(crate) operation: &'r str,
    /// The call's resource type, if known.
    pub(crate) resource: Option<&'r ResourceType>,
    /// Whether the call failed, in which case its model could contain anything.
    pub(crate) is_rejected: bool,
}

impl CallContext<'_> {
    /// Masks one member. Embedded documents must already be parsed.
    pub(crate) fn member(&self, name: &str, mut member: Value) -> Value {
        let is_safe = has_member(self.operation, name)
            && match (name, &mut member) {
                ("Identifier", Value::String(text)) => {
                    let masked = self.resource.map(|resource| identifier(resource, text).into_owned());
                    match masked {
                        Some(masked) => *text = masked,
                        None if text.trim_start().starts_with('{') => MASK.clone_into(text),
                        None => {}
                    }
                    true
                }
                // The paths of a rejected patch stay visible.
                ("PatchDocument", patch) => {
                    document(self.resource, patch);
                    if let (true, Value::Array(operations)) = (self.is_rejected, patch) {
                        let values = operations.iter_mut().filter_map(|operation| operation.get_mut("value"));
                        values.for_each(|value| *value = Value::from(MASK));
                    }
                    true
                }
                ("DesiredState" | "ResourceModel", model) => {
                    client_model(self.resource, model);
                    model.is_object() && !self.is_rejected
                }
                ("ResourceRequestStatusFilter", filter) => filter.is_object() && !self.is_rejected,
                ("MaxResults", count) => count.is_number(),
                (_, text) => text.is_string(),
            };

        if is_safe { member } else { Value::from(MASK) }
    }
}

/// Masks the fields of a JSON identifier that are not scalar identifier properties, or all of it if it is malformed.
/// Plain identifiers are unchanged.
pub(crate) fn identifier<'t>(resource: &ResourceType, given: &'t str) -> Cow<'t, str> {
    if !given.trim_start().starts_with('{') {
        return Cow::Borrowed(given);
    }
    let Ok(Value::Object(mut fields)) = json::parse(given) else { return Cow::Borrowed(MASK) };
    let paths = || resource.identifier_paths();
    let is_part = |name: &str| paths().any(|path: &InstancePath| path.short_name() == name || path.pointer() == name);
    let mut is_masked = false;
    for (name, member) in &mut fields {
        if !is_part(name) || member.is_object() || member.is_array() {
            *member = Value::from(MASK);
            is_masked = true;
        }
    }
    if is_masked { Cow::Owned(Value::Object(fields).to_string()) } else { Cow::Borrowed(given) }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn only_safe_members_are_shown() {
        let schema = json!({
            "primaryIdentifier": ["/properties/Name"],
            "additionalIdentifiers": [["/properties/Arn"]],
            "properties": {"Name": {"type": "string"}, "Secret": {"type": "string"}},
            "writeOnlyProperties": ["/properties/Secret"],
        });
        let resource = ResourceType::new("T::T::T".to_owned(), schema);
        let model = json!({"Name": "n", "Secret": "s"});
        let patch = json!([{"op": "add", "path": "/Name", "value": "n"}]);
        for (operation, is_rejected, name, member, expected) in [
            ("CreateResource", false, "TypeName", json!("T::T::T"), json!("T::T::T")),
            ("CreateResource", true, "TypeName", json!({"Secret": "s"}), json!("***")),
            ("CreateResource", false, "desiredState", model.clone(), json!("***")),
            ("CreateResource", false, "DesiredState", model.clone(), json!({"Name": "n", "Secret": "***"})),
            ("CreateResource", true, "DesiredState", model.clone(), json!("***")),
            ("GetResource", false, "DesiredState", model, json!("***")),
            ("UpdateResource", false, "PatchDocument", patch.clone(), patch.clone()),
            ("UpdateResource", true, "PatchDocument", patch, json!([{"op": "add", "path": "/Name", "value": "***"}])),
            ("UpdateResource", true, "PatchDocument", json!("[{"), json!("***")),
            ("ListResources", true, "MaxResults", json!(5), json!(5)),
            ("ListResources", true, "MaxResults", json!("s"), json!("***")),
            ("GetResource", true, "Identifier", json!("n"), json!("n")),
            ("GetResource", true, "Identifier", json!("{\"Arn\":\"a\"}"), json!("{\"Arn\":\"a\"}")),
            ("GetResource", true, "Identifier", json!("{\"Secret\":\"s\"}"), json!("{\"Secret\":\"***\"}")),
            ("GetResource", true, "Identifier", json!("{\"Name\":[\"s\"]}"), json!("{\"Name\":\"***\"}")),
            ("GetResource", true, "Identifier", json!(" {\"Secret\":\"s\""), json!("***")),
        ] {
            let shown = CallContext { operation, resource: Some(&resource), is_rejected }.member(name, member.clone());
            assert_eq!(shown, expected, "{operation} {name} {member}");
        }
        let unknown = CallContext { operation: "GetResource", resource: None, is_rejected: true };
        assert_eq!(unknown.member("Identifier", json!("{\"Secret\":\"s\"}")), "***");
    }
}
