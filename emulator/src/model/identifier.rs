//! Builds identifiers from models and parses them from requests.

use serde_json::Value;

use crate::codec::json;
use crate::schema::{InstancePath, ResourceType};

/// The Cloud Control limit on identifier length, in characters.
const MAX_IDENTIFIER_LENGTH: usize = 1024;

/// Characters excluded by the API's pattern `.+`.
const LINE_ENDS: [char; 5] = ['\n', '\r', '\u{85}', '\u{2028}', '\u{2029}'];

/// A parsed identifier.
#[derive(Debug, PartialEq)]
pub(crate) enum ParsedIdentifier {
    Primary(String),
    /// Values of the additional identifier at this index.
    Additional(usize, Vec<Value>),
}

/// Removes empty optional parts of the primary identifier and rejects empty required ones.
///
/// Cloud Control identifiers cannot be empty. Patterns such as that of `BucketName` allow an empty string to request a
/// generated name.
pub(crate) fn remove_empty_parts(resource: &ResourceType, desired: &mut Value) -> Result<(), String> {
    for path in &resource.primary_identifier {
        if path.get(desired).and_then(Value::as_str) != Some("") {
            continue;
        }
        if resource.is_required(path) {
            let steps: Vec<&str> = path.segments().iter().filter_map(|segment| segment.name()).collect();
            return Err(format!("Model validation failed (#/{}: expected minLength: 1, actual: 0)", steps.join("/")));
        }
        path.remove(desired);
    }
    Ok(())
}

/// Joins the parts of the primary identifier with `|`. Returns `None` if a needed part is missing, empty or not a scalar.
pub(crate) fn from_model(resource: &ResourceType, model: &Value) -> Option<String> {
    if resource.primary_identifier.is_empty() {
        return None;
    }
    Some(parts_of(resource, model)?.join("|"))
}

/// The parts of the primary identifier in schema order.
fn parts_of(resource: &ResourceType, model: &Value) -> Option<Vec<String>> {
    resource.primary_identifier.iter().map(|path| part(resource, path, path.get(model))).collect()
}

fn part(resource: &ResourceType, path: &InstancePath, value: Option<&Value>) -> Option<String> {
    let text = value.and_then(text);
    if resource.is_optional_part(path) { Some(text.unwrap_or_default()) } else { text }
}

/// Checks that an identifier satisfies the API's constraints.
pub(crate) fn check(identifier: &str) -> Result<(), String> {
    let length = identifier.chars().count();
    if length > MAX_IDENTIFIER_LENGTH {
        return Err(format!(
            "the primary identifier has {length} characters; at most {MAX_IDENTIFIER_LENGTH} are allowed"
        ));
    }
    if identifier.contains(LINE_ENDS) {
        return Err("the primary identifier must not contain a line break".to_owned());
    }
    Ok(())
}

/// Returns the values of an additional identifier, or `None` if one is missing.
pub(crate) fn additional_from_model(paths: &[InstancePath], model: &Value) -> Option<Vec<Value>> {
    paths.iter().map(|path| path.get(model).cloned()).collect()
}

/// Parses the identifier of a request. Fails if it has the wrong number of parts.
///
/// Parts may themselves contain `|`. `model_of` resolves this ambiguity: extra separators are accepted if the resource
/// exists, and the parts of a JSON identifier must match its model.
pub(crate) fn parse(
    resource: &ResourceType,
    given: &str,
    model_of: impl Fn(&str) -> Option<Value>,
) -> Result<ParsedIdentifier, String> {
    if given.trim_start().starts_with('{')
        && let Ok(Value::Object(fields)) = json::parse(given)
    {
        if let Some(values) = pick(&resource.primary_identifier, &fields) {
            let pairs = resource.primary_identifier.iter().zip(&values);
            let parts: Option<Vec<String>> = pairs.map(|(path, value)| part(resource, path, Some(value))).collect();
            if let Some(parts) = parts {
                let joined = parts.join("|");
                // The parts `a|b`, `c` and `a`, `b|c` join to the same string. If the stored resource has the other
                // split, the JSON itself is returned, so that the lookup misses it.
                let is_ambiguous = joined.split('|').count() > parts.len();
                let names_other_resource =
                    is_ambiguous && model_of(&joined).is_some_and(|model| parts_of(resource, &model) != Some(parts));
                return Ok(ParsedIdentifier::Primary(if names_other_resource { given.to_owned() } else { joined }));
            }
        }

        for (index, paths) in resource.additional_identifiers.iter().enumerate() {
            if let Some(values) = pick(paths, &fields) {
                return Ok(ParsedIdentifier::Additional(index, values));
            }
        }
    }

    let wanted = resource.primary_identifier.len();
    let parts = if wanted == 1 { 1 } else { given.split('|').count() };
    if parts == wanted || (parts > wanted && model_of(given).is_some()) {
        return Ok(ParsedIdentifier::Primary(given.to_owned()));
    }
    let pointers: Vec<&str> = resource.primary_identifier.iter().map(InstancePath::pointer).collect();
    Err(format!("Identifier {given} is not valid for identifier [{}]", pointers.join(", ")))
}

/// Returns the values for `paths` if the object has exactly those keys, as short names or pointers.
fn pick(paths: &[InstancePath], fields: &serde_json::Map<String, Value>) -> Option<Vec<Value>> {
    if paths.is_empty() || fields.len() != paths.len() {
        return None;
    }
    let value = |path: &InstancePath| fields.get(path.short_name()).or_else(|| fields.get(path.pointer())).cloned();
    paths.iter().map(value).collect()
}

/// Formats an identifier part. Integral numbers have no fraction.
fn text(value: &Value) -> Option<String> {
    match value {
        Value::String(text) if text.is_empty() => None,
        Value::String(text) => Some(text.clone()),
        Value::Number(number) => match number.as_f64() {
            Some(float) if number.is_f64() && float.fract() == 0.0 => Some(format!("{float:.0}")),
            _ => Some(number.to_string()),
        },
        Value::Bool(boolean) => Some(boolean.to_string()),
        Value::Null | Value::Array(_) | Value::Object(_) => None,
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    fn route() -> ResourceType {
        let schema = json!({
            "primaryIdentifier": ["/properties/ApiId", "/properties/RouteId"],
            "additionalIdentifiers": [["/properties/Arn"]],
        });
        ResourceType::new("AWS::Api::Route".to_owned(), schema)
    }

    #[test]
    fn identifiers_are_built_in_schema_order() {
        let nested = ResourceType::new("A::B::C".to_owned(), json!({"primaryIdentifier": ["/properties/Device/Name"]}));
        let number = ResourceType::new("A::B::C".to_owned(), json!({"primaryIdentifier": ["/properties/Version"]}));
        for (resource, model, expected) in [
            (&route(), json!({"RouteId": "r", "ApiId": "a"}), Some("a|r")),
            (&route(), json!({"RouteId": "r"}), None),
            (&route(), json!({"RouteId": "r", "ApiId": ""}), None),
            (&nested, json!({"Device": {"Name": "d"}}), Some("d")),
            (&number, json!({"Version": 3}), Some("3")),
            (&number, json!({"Version": 3.0}), Some("3")),
            (&number, json!({"Version": 2.5}), Some("2.5")),
            (&number, json!({"Version": []}), None),
        ] {
            assert_eq!(from_model(resource, &model).as_deref(), expected, "{model}");
        }
    }

    #[test]
    fn identifiers_violating_api_constraints_are_rejected() {
        for (identifier, expected) in [
            ("é".repeat(1024), None),
            ("é".repeat(1025), Some("the primary identifier has 1025 characters; at most 1024 are allowed")),
            ("a\nb".to_owned(), Some("the primary identifier must not contain a line break")),
            ("a\u{2028}".to_owned(), Some("the primary identifier must not contain a line break")),
            ("a\tb".to_owned(), None),
        ] {
            assert_eq!(check(&identifier).err().as_deref(), expected, "{identifier:?}");
        }
    }

    #[test]
    fn empty_parts_are_rejected_if_required_and_otherwise_removed() {
        let device = json!({"properties": {"Name": {"type": "string"}}, "required": ["Name"]});
        let schema = json!({
            "properties": {"Id": {"type": "string"}, "Device": {"$ref": "#/definitions/Device"}},
            "definitions": {"Device": device},
            "primaryIdentifier": ["/properties/Id", "/properties/Device/Name"],
        });
        let resource = ResourceType::new("A::B::C".to_owned(), schema);
        let rejected = "Model validation failed (#/Device/Name: expected minLength: 1, actual: 0)";
        for (desired, expected) in [
            (json!({"Id": "i", "Device": {"Name": "n"}}), Ok(json!({"Id": "i", "Device": {"Name": "n"}}))),
            (json!({"Id": "", "Device": {"Name": "n"}}), Ok(json!({"Device": {"Name": "n"}}))),
            (json!({"Id": "i", "Device": {"Name": ""}}), Err(rejected.to_owned())),
            (json!({"Other": ""}), Ok(json!({"Other": ""}))),
        ] {
            let mut model = desired.clone();
            assert_eq!(remove_empty_parts(&resource, &mut model).map(|()| model), expected, "{desired}");
        }
    }

    #[test]
    fn identifiers_are_parsed_from_strings_or_json() {
        let primary = |text: &str| Ok(ParsedIdentifier::Primary(text.to_owned()));
        let arity = |given: &str| {
            Err(format!("Identifier {given} is not valid for identifier [/properties/ApiId, /properties/RouteId]"))
        };
        for (given, expected) in [
            ("a|r", primary("a|r")),
            (r#"{"RouteId":"r","ApiId":"a"}"#, primary("a|r")),
            (r#"{"/properties/RouteId":"r","ApiId":"a"}"#, primary("a|r")),
            (r#"{"Arn":"x"}"#, Ok(ParsedIdentifier::Additional(0, vec![json!("x")]))),
            ("a", arity("a")),
            ("a|r|x", arity("a|r|x")),
            ("a|b|known", primary("a|b|known")),
            (r#"{"ApiId":"a|b","RouteId":"known"}"#, primary("a|b|known")),
            // Different parts that join to the same string.
            (r#"{"ApiId":"a","RouteId":"b|known"}"#, primary(r#"{"ApiId":"a","RouteId":"b|known"}"#)),
            (r#"{"ApiId":"a","RouteId":"b|none"}"#, primary("a|b|none")),
            (r#"{"ApiId":"a"}"#, arity(r#"{"ApiId":"a"}"#)),
        ] {
            let model_of = |text: &str| (text == "a|b|known").then(|| json!({"ApiId": "a|b", "RouteId": "known"}));
            assert_eq!(parse(&route(), given, model_of), expected, "{given}");
        }
    }

    #[test]
    fn single_part_may_contain_separators_and_braces() {
        let resource = ResourceType::new("A::B::C".to_owned(), json!({"primaryIdentifier": ["/properties/Id"]}));
        for given in ["service|namespace|x", "{not json", r#"{"Other":"x"}"#] {
            assert_eq!(parse(&resource, given, |_| None), Ok(ParsedIdentifier::Primary(given.to_owned())));
        }
    }
}
