//! Validates models, imitating Cloud Control's verdicts and messages.
//!
//! AWS uses the Java library everit (draft 7, strict types): it collects all violations, patterns are unanchored, `5.0`
//! is not an integer and unknown formats are ignored. Clients match on its messages. Translating a general validator's
//! errors would take more code than implementing the keywords. `propertyNames`, `additionalItems` and formats other
//! than `date-time` and `uri` are not checked.

#[cfg(test)]
mod benchmark;
#[cfg(test)]
mod corpus;
mod linter;
mod object;
mod scalar;
#[cfg(test)]
mod vectors;
pub(crate) mod violations;

use serde_json::Value;

use self::violations::{Location, Violations};
use crate::codec::json;
use crate::schema::ResourceType;
use crate::schema::patterns::Patterns;

/// The maximum number of references and branches to follow without descending into the instance.
const MAX_INDIRECTIONS: usize = 48;

/// Checks instances of one type.
#[derive(Clone, Copy)]
pub(crate) struct Validator<'t> {
    resource: &'t ResourceType,
    patterns: &'t Patterns,
    /// Whether required read-only properties may be absent.
    exempts_read_only: bool,
    /// Whether this is within `if` or `not`, where ignoring `enumCaseInsensitive` would reject valid models.
    is_condition: bool,
    /// Whether `if` and `not` count. AWS's schemas cannot have them, so they are cfn-lint's model of the service.
    has_conditions: bool,
}

impl<'t> Validator<'t> {
    pub(crate) fn new(resource: &'t ResourceType, patterns: &'t Patterns) -> Validator<'t> {
        Validator { resource, patterns, exempts_read_only: true, is_condition: false, has_conditions: true }
    }

    /// A validator of what Cloud Control rejects before it calls a handler.
    pub(crate) fn of_requests(resource: &'t ResourceType, patterns: &'t Patterns) -> Validator<'t> {
        Validator { has_conditions: resource.is_linted, ..Validator::new(resource, patterns) }
    }

    /// Validates a model, returning the AWS error message on failure.
    pub(crate) fn model(&self, model: &Value) -> Result<(), String> {
        let mut violations = Violations::default();
        if model.is_object() {
            self.check(&self.resource.schema, model, &mut Location::root(), 0, &mut violations);
        } else {
            violations.add(
                &Location::root(),
                format_args!("expected type: JSONObject, found: {}", scalar::found_type(model)),
            );
        }
        violations.into_result()
    }

    /// Whether a value satisfies one node of the schema.
    pub(crate) fn accepts(&self, node: &Value, value: &Value) -> bool {
        self.is_valid(node, value, &mut Location::root(), 0)
    }

    /// Validates a document against a schema that may reference this type's schema, and returns any violations.
    /// Unlike in a model, required read-only properties must be present.
    pub(crate) fn against(&self, schema: &Value, document: &Value) -> Option<String> {
        let mut violations = Violations::default();
        let strict = Validator { exempts_read_only: false, ..*self };
        strict.check(schema, document, &mut Location::root(), 0, &mut violations);
        violations.text()
    }

    fn is_valid(&self, schema: &Value, value: &Value, location: &mut Location, indirections: usize) -> bool {
        let mut violations = Violations::default();
        self.check(schema, value, location, indirections, &mut violations);
        violations.is_empty()
    }

    /// Adds the violations of `value` against `schema`.
    fn check(
        &self,
        schema: &Value,
        value: &Value,
        location: &mut Location,
        indirections: usize,
        violations: &mut Violations,
    ) {
        if indirections > MAX_INDIRECTIONS {
            return;
        }
        let Some(keywords) = schema.as_object() else {
            if schema == &Value::Bool(false) {
                violations.keyword(location, "false");
            }
            return;
        };

        if let Some(target) = self.resource.reference(schema) {
            self.check(target, value, location, indirections + 1, violations);
        }
        self.check_type(keywords.get("type"), value, location, violations);
        match value {
            Value::Object(fields) => self.check_object(keywords, fields, location, indirections, violations),
            Value::Array(items) => self.check_array(keywords, items, location, violations),
            Value::String(text) => scalar::check_string(keywords, text, self.patterns, location, violations),
            Value::Number(number) => scalar::check_number(keywords, number, location, violations),
            Value::Null | Value::Bool(_) => {}
        }

        let one_of =
            |allowed: &Value| allowed.as_array().is_some_and(|all| all.iter().any(|one| json::equal(one, value)));
        if keywords.get("enum").is_some_and(|allowed| !one_of(allowed)) {
            violations.keyword(location, "enum");
        }
        if self.is_condition
            && let (Some(allowed), Some(text)) = (keywords.get("enumCaseInsensitive"), value.as_str())
            && !json::strings(Some(allowed)).any(|member| member.eq_ignore_ascii_case(text))
        {
            violations.keyword(location, "enumCaseInsensitive");
        }
        if keywords.get("const").is_some_and(|only| !json::equal(only, value)) {
            violations.keyword(location, "const");
        }

        self.check_combinations(keywords, value, location, indirections, violations);
    }

    fn check_type(&self, allowed: Option<&Value>, value: &Value, location: &Location, violations: &mut Violations) {
        match allowed {
            Some(Value::String(expected)) if !scalar::is_type(expected, value) => {
                violations.wrong_type(location, expected, value)
            }
            Some(Value::Array(expected)) => {
                let expected: Vec<&str> = expected.iter().filter_map(Value::as_str).collect();
                if !expected.iter().any(|expected| scalar::is_type(expected, value)) {
                    violations.none_of(location, expected.len());
                    expected.iter().for_each(|expected| violations.wrong_type(location, expected, value));
                }
            }
            _ => {}
        }
    }

    fn check_combinations(
        &self,
        keywords: &serde_json::Map<String, Value>,
        value: &Value,
        location: &mut Location,
        indirections: usize,
        violations: &mut Violations,
    ) {
        for keyword in ["allOf", "anyOf", "oneOf"] {
            let Some(branches) = keywords.get(keyword).and_then(Value::as_array) else { continue };
            let mut failures = Violations::default();
            let mut matching = 0;
            for branch in branches {
                let before = failures.len();
                self.check(branch, value, location, indirections + 1, &mut failures);
                matching += usize::from(failures.len() == before);
            }

            match keyword {
                "allOf" if matching < branches.len() => violations.some_of(location, matching, branches.len()),
                "anyOf" if matching == 0 => violations.none_of(location, branches.len()),
                "oneOf" if matching == 0 => violations.not_one_of(location, matching),
                "oneOf" if matching > 1 => {
                    violations.not_one_of(location, matching);
                    continue;
                }
                _ => continue,
            }
            violations.append(failures);
        }

        if !self.has_conditions {
            return;
        }
        let as_condition = Validator { is_condition: true, ..*self };
        if let Some(excluded) = keywords.get("not")
            && as_condition.is_valid(excluded, value, location, indirections + 1)
        {
            violations.keyword(location, "not");
        }
        if let Some(condition) = keywords.get("if") {
            let branch =
                if as_condition.is_valid(condition, value, location, indirections + 1) { "then" } else { "else" };
            if let Some(branch) = keywords.get(branch) {
                self.check(branch, value, location, indirections + 1, violations);
            }
        }
    }
}
