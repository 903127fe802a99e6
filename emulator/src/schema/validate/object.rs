//! Validates objects and arrays.

use std::collections::HashSet;

use serde_json::{Map, Value};

use super::violations::{Location, Violations};
use super::{Validator, linter, scalar};
use crate::codec::json;

impl Validator<'_> {
    pub(super) fn check_object(
        &self,
        keywords: &Map<String, Value>,
        fields: &Map<String, Value>,
        location: &mut Location,
        indirections: usize,
        violations: &mut Violations,
    ) {
        for name in json::strings(keywords.get("required")) {
            if !fields.contains_key(name) && !self.is_exempt_read_only(location, name) {
                violations.add(location, format_args!("required key [{name}] not found"));
            }
        }

        let size = fields.len() as u64;
        if let Some(min) = scalar::bound(keywords, "minProperties").filter(|min| size < *min) {
            violations.add(location, format_args!("minimum size: [{min}], found: [{size}]"));
        }
        if let Some(max) = scalar::bound(keywords, "maxProperties").filter(|max| size > *max) {
            violations.add(location, format_args!("maximum size: [{max}], found: [{size}]"));
        }

        self.check_dependencies(keywords, fields, location, indirections, violations);
        if self.resource.is_linted {
            linter::check(keywords, fields, location, violations);
        }

        let properties = keywords.get("properties").and_then(Value::as_object);
        let by_pattern = keywords.get("patternProperties").and_then(Value::as_object);
        let is_known = |key: &str| {
            properties.is_some_and(|properties| properties.contains_key(key))
                || by_pattern.is_some_and(|all| all.keys().any(|pattern| self.patterns.is_found(pattern, key)))
        };
        match keywords.get("additionalProperties") {
            Some(Value::Bool(false)) => {
                for key in fields.keys().filter(|key| !is_known(key)) {
                    violations.add(location, format_args!("extraneous key [{key}] is not permitted"));
                }
            }
            Some(schema @ Value::Object(_)) => {
                for (key, field) in fields.iter().filter(|(key, _)| !is_known(key)) {
                    location.within(key, |location| self.check(schema, field, location, 0, violations));
                }
            }
            _ => {}
        }

        for (pattern, schema) in by_pattern.into_iter().flatten() {
            for (key, field) in fields.iter().filter(|(key, _)| self.patterns.is_found(pattern, key)) {
                location.within(key, |location| self.check(schema, field, location, 0, violations));
            }
        }
        for (name, schema) in properties.into_iter().flatten() {
            if let Some(field) = fields.get(name) {
                location.within(name, |location| self.check(schema, field, location, 0, violations));
            }
        }
    }

    /// The caller cannot supply a read-only property, even if it is `required`.
    fn is_exempt_read_only(&self, location: &Location, name: &str) -> bool {
        if !self.exempts_read_only {
            return false;
        }
        let mut steps = location.steps().to_vec();
        steps.push(name.to_owned());
        self.resource.read_only.iter().any(|path| path.matches(&steps))
    }

    fn check_dependencies(
        &self,
        keywords: &Map<String, Value>,
        fields: &Map<String, Value>,
        location: &mut Location,
        indirections: usize,
        violations: &mut Violations,
    ) {
        let dependencies = keywords.get("dependencies").and_then(Value::as_object).into_iter().flatten();
        for (_, needed) in dependencies.filter(|(key, _)| fields.contains_key(*key)) {
            match needed {
                Value::Array(names) => {
                    for name in names.iter().filter_map(Value::as_str).filter(|name| !fields.contains_key(*name)) {
                        violations.add(location, format_args!("property [{name}] is required"));
                    }
                }
                schema => self.check(schema, &Value::Object(fields.clone()), location, indirections + 1, violations),
            }
        }
    }

    pub(super) fn check_array(
        &self,
        keywords: &Map<String, Value>,
        items: &[Value],
        location: &mut Location,
        violations: &mut Violations,
    ) {
        let count = items.len() as u64;
        if let Some(min) = scalar::bound(keywords, "minItems").filter(|min| count < *min) {
            violations.add(location, format_args!("expected minimum item count: {min}, found: {count}"));
        }
        if let Some(max) = scalar::bound(keywords, "maxItems").filter(|max| count > *max) {
            violations.add(location, format_args!("expected maximum item count: {max}, found: {count}"));
        }

        if keywords.get("uniqueItems") == Some(&Value::Bool(true)) {
            let mut seen = HashSet::new();
            if !items.iter().all(|item| seen.insert(item.to_string())) {
                violations.add(location, format_args!("array items are not unique"));
            }
        }
        if let Some(schema) = keywords.get("contains")
            && !items.iter().any(|item| self.accepts(schema, item))
        {
            violations.add(location, format_args!("expected at least one array item to match 'contains' schema"));
        }

        match keywords.get("items") {
            Some(Value::Array(each)) => {
                for (index, (schema, item)) in each.iter().zip(items).enumerate() {
                    location.within(index.to_string(), |location| self.check(schema, item, location, 0, violations));
                }
            }
            Some(schema) => {
                for (index, item) in items.iter().enumerate() {
                    location.within(index.to_string(), |location| self.check(schema, item, location, 0, violations));
                }
            }
            None => {}
        }
    }
}
