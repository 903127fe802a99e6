//! cfn-lint's keywords for objects, which AWS ignores. They are enforced only with `linter-keywords`.

use serde_json::{Map, Value};

use super::violations::{Location, Violations};
use crate::codec::json;

pub(super) fn check(
    keywords: &Map<String, Value>,
    fields: &Map<String, Value>,
    location: &Location,
    violations: &mut Violations,
) {
    let names = |value: &Value| -> Vec<String> { json::strings(Some(value)).map(str::to_owned).collect() };
    let count = |keyword: &str| {
        let names = names(keywords.get(keyword)?);
        Some(names.iter().filter(|name| fields.contains_key(*name)).count())
    };
    if count("requiredXor").is_some_and(|count| count != 1) {
        violations.keyword(location, "requiredXor");
    }
    if count("requiredOr") == Some(0) {
        violations.keyword(location, "requiredOr");
    }

    let by_member = |keyword: &str| keywords.get(keyword).and_then(Value::as_object).into_iter().flatten();
    for (_, needed) in by_member("dependentRequired").filter(|(name, _)| fields.contains_key(*name)) {
        for name in names(needed).iter().filter(|name| !fields.contains_key(*name)) {
            violations.add(location, format_args!("property [{name}] is required"));
        }
    }
    for (_, excluded) in by_member("dependentExcluded").filter(|(name, _)| fields.contains_key(*name)) {
        if names(excluded).iter().any(|name| fields.contains_key(name)) {
            violations.keyword(location, "dependentExcluded");
        }
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use crate::schema::ResourceType;
    use crate::schema::patterns::Patterns;
    use crate::schema::validate::Validator;

    #[test]
    fn case_insensitive_enums_select_conditional_branches() {
        let schema = json!({"if": {"properties": {"Type": {"enumCaseInsensitive": ["unmanaged"]}}}, "then": {"required": ["Role"]}});
        let (resource, patterns) = (ResourceType::new("A::B::C".to_owned(), schema), Patterns::default());
        let validator = Validator::new(&resource, &patterns);
        assert!(validator.model(&json!({"Type": "MANAGED"})).is_ok());
        assert!(validator.model(&json!({"Type": "UNMANAGED"})).is_err());
    }

    #[test]
    fn conditions_reject_a_request_only_on_demand() {
        let schema =
            json!({"allOf": [{"if": {"required": ["A"]}, "then": {"required": ["B"]}}], "not": {"required": ["C"]}});
        for is_linted in [false, true] {
            let resource = ResourceType::new("A::B::C".to_owned(), schema.clone()).linted(is_linted);
            let patterns = Patterns::default();
            let is_rejected = |model| Validator::of_requests(&resource, &patterns).model(&model).is_err();
            assert_eq!([json!({"A": 1}), json!({"C": 1})].map(is_rejected), [is_linted; 2]);
            assert!(!is_rejected(json!({"A": 1, "B": 1})));
        }
    }

    #[test]
    fn linter_keywords_are_enforced_on_demand() {
        let schema = json!({
            "requiredXor": ["A", "B"],
            "requiredOr": ["C", "D"],
            "dependentRequired": {"A": ["E"]},
            "dependentExcluded": {"C": ["D"]},
        });
        let keyword = |name: &str| format!("#: failed validation constraint for keyword [{name}]");
        for (model, expected) in [
            (json!({"B": 1, "C": 1}), vec![]),
            (json!({"A": 1, "D": 1, "E": 1}), vec![]),
            (json!({"C": 1}), vec![keyword("requiredXor")]),
            (json!({"A": 1, "B": 1, "C": 1, "E": 1}), vec![keyword("requiredXor")]),
            (json!({"B": 1}), vec![keyword("requiredOr")]),
            (json!({"A": 1, "C": 1}), vec!["#: property [E] is required".to_owned()]),
            (json!({"B": 1, "C": 1, "D": 1}), vec![keyword("dependentExcluded")]),
        ] {
            let patterns = Patterns::default();
            let resource = ResourceType::new("A::B::C".to_owned(), schema.clone());
            assert_eq!(Validator::new(&resource, &patterns).model(&model), Ok(()), "{model}");
            let resource = resource.linted(true);
            let violations = Validator::new(&resource, &patterns).model(&model);
            let text = format!("Model validation failed ({})", expected.join("\n"));
            assert_eq!(violations, if expected.is_empty() { Ok(()) } else { Err(text) }, "{model}");
        }
    }
}
