//! Applies `propertyTransform`, with which a schema declares how the service changes an input.
//!
//! A transform is a list of JSONata expressions separated by `$OR`. The seed selects one valid result to store.
//! Identifiers, write-only and read-only properties are never transformed.
//!
//! The interpreter covers the subset of JSONata that the schemas use. Unsupported syntax appears in the schema report,
//! but an unknown function fails only when it is called. The interpreter is deliberately independent of the library
//! that the provider uses, so that each checks the other.

mod alternatives;
mod complete;
mod evaluate;
mod expression;
mod functions;
mod lexer;
mod operand;
mod parser;
mod regex;
#[cfg(test)]
mod tests;

use serde_json::{Map, Value};

use self::alternatives::{Alternative, Candidate, Context};
use crate::api::scope::Scope;
use crate::entropy::Entropy;
use crate::schema::validate::Validator;
use crate::schema::{InstancePath, ResourceType};

/// The property transforms of one type.
#[derive(Debug, Default)]
pub(crate) struct Transforms {
    entries: Vec<Entry>,
}

#[derive(Debug)]
struct Entry {
    path: InstancePath,
    alternatives: Result<Vec<Alternative>, String>,
}

/// The seed and scope that determine a transform's result.
pub(crate) struct TransformScope<'p> {
    pub(crate) seed: u64,
    pub(crate) scope: &'p Scope,
}

impl Transforms {
    pub(crate) fn of(schema: &Value) -> Transforms {
        let entries = schema.get("propertyTransform").and_then(Value::as_object).into_iter().flatten();
        let entry = |(pointer, text): (&String, &Value)| {
            let pointer = if pointer.starts_with('/') { pointer.clone() } else { format!("/{pointer}") };
            let path = InstancePath::parse(&pointer)?;
            let text = text.as_str().ok_or_else(|| "a transform must be a string".to_owned());
            Some(Entry { path, alternatives: text.and_then(Alternative::all) })
        };
        Transforms { entries: entries.filter_map(entry).collect() }
    }

    pub(crate) fn len(&self) -> usize {
        self.entries.len()
    }

    /// Returns the pointer and error of each transform that failed to parse.
    pub(crate) fn problems(&self) -> impl Iterator<Item = (&str, &str)> {
        self.entries
            .iter()
            .filter_map(|entry| Some((entry.path.pointer(), entry.alternatives.as_ref().err()?.as_str())))
    }

    /// Transforms the values that `before` does not have at the same path. Returns the number of failures: values for
    /// which an alternative failed and no other gave a valid result.
    ///
    /// A failure leaves the value unchanged and does not disable the transform, so one caller's input cannot affect
    /// another's result.
    pub(crate) fn apply(
        &self,
        validator: &Validator<'_>,
        resource: &ResourceType,
        transform_scope: &TransformScope<'_>,
        before: Option<&Value>,
        model: &mut Value,
    ) -> usize {
        let given = model.clone();
        let mut failures = 0;
        for entry in self.entries.iter().filter(|entry| may_change(resource, &entry.path)) {
            let Ok(alternatives) = &entry.alternatives else { continue };
            let (Some(node), name) = (resource.node(&entry.path), entry.path.short_name()) else { continue };
            let stored: Vec<Option<&Value>> = before.map_or_else(Vec::new, |before| values(&entry.path, before));

            for (pointer, parent) in entry.path.parent_objects(&given) {
                let value = parent.get(name);
                if stored.contains(&value) {
                    continue;
                }
                let leaf = Leaf { resource, validator, transform_scope, entry, node, value, name };
                match leaf.transformed(alternatives, parent, &given) {
                    Ok(Some(new)) => {
                        if let Some(Value::Object(fields)) = model.pointer_mut(&pointer) {
                            fields.insert(name.to_owned(), new);
                        }
                    }
                    Ok(None) => {}
                    Err(reason) => {
                        failures += 1;
                        tracing::debug!(
                            type_name = resource.name,
                            at = entry.path.pointer(),
                            reason,
                            "not transformed"
                        );
                    }
                }
            }
        }

        failures
    }
}

/// The value of a property in every object that could have it.
fn values<'v>(path: &InstancePath, document: &'v Value) -> Vec<Option<&'v Value>> {
    path.parent_objects(document).into_iter().map(|(_, parent)| parent.get(path.short_name())).collect()
}

/// Whether a path is clear of identifiers, write-only and read-only properties.
fn may_change(resource: &ResourceType, path: &InstancePath) -> bool {
    let identifiers = resource.identifier_paths();
    let fixed = identifiers.chain(&resource.write_only).chain(&resource.read_only);
    // Ancestors and descendants of such properties are excluded too.
    let overlaps = |fixed: &InstancePath| {
        fixed.segments().starts_with(path.segments()) || path.segments().starts_with(fixed.segments())
    };
    !fixed.into_iter().any(overlaps)
}

/// Whether a result shows that its alternative is meant for inputs of another format. Transforms do not state that,
/// because CloudFormation only needs one alternative to match.
fn is_for_another_format(given: Option<&Value>, result: &Value) -> bool {
    let (Some(given), Some(result)) = (given.and_then(Value::as_str), result.as_str()) else { return false };
    let Some(resource) = given.strip_prefix("arn:").and_then(|rest| rest.splitn(5, ':').nth(4)) else { return false };
    // An alternative that expands a name would give `arn:…:role/arn:…:role/app`.
    let is_nested = result.starts_with("arn:") && !result.starts_with(given) && result.contains(given);
    // One that extracts the name would turn `function:app:live` into its qualifier, `live`.
    let is_qualifier = resource.splitn(3, ':').nth(2) == Some(result);
    is_nested || is_qualifier
}

/// One value to transform.
struct Leaf<'l> {
    resource: &'l ResourceType,
    validator: &'l Validator<'l>,
    transform_scope: &'l TransformScope<'l>,
    entry: &'l Entry,
    node: &'l Value,
    value: Option<&'l Value>,
    name: &'l str,
}

impl Leaf<'_> {
    /// Returns the transformed value if it differs from the input.
    fn transformed(
        &self,
        alternatives: &[Alternative],
        parent: &Map<String, Value>,
        root: &Value,
    ) -> Result<Option<Value>, String> {
        let parent = Value::Object(parent.clone());
        let mut prefix = self.entry.path.segments().iter();
        prefix.next_back();
        let node = prefix.try_fold(&self.resource.schema, |node, segment| self.resource.child(node, segment.name()));
        let is_field =
            |node: Option<&Value>, name: &str| node.and_then(|node| self.resource.child(node, Some(name))).is_some();
        let parent = Context { value: &parent, has_field: &|name| is_field(node, name) };
        let root = Context { value: root, has_field: &|name| is_field(Some(&self.resource.schema), name) };

        let text = self.value.map(Value::to_string).unwrap_or_default();
        let entropy = Entropy::new(&[
            "transform",
            &self.transform_scope.seed.to_string(),
            &self.transform_scope.scope.account,
            &self.transform_scope.scope.region,
            &self.resource.name,
            self.entry.path.pointer(),
            &text,
        ]);

        let mut candidates: Vec<Value> = Vec::new();
        let mut failure = None;
        for alternative in alternatives {
            let candidate = match alternative.evaluate(&parent, &root) {
                Ok(Candidate::Undefined) => None,
                Ok(Candidate::Value(value)) => Some(self.adjusted(value)),
                Ok(Candidate::Pattern(pattern)) => {
                    let given = self.value.and_then(Value::as_str);
                    given
                        .and_then(|given| complete::complete(&pattern, given, self.transform_scope.scope, &entropy))
                        .map(Value::String)
                }
                Err(reason) => {
                    failure = Some(reason);
                    None
                }
            };
            let candidate = candidate.filter(|candidate| !is_for_another_format(self.value, candidate));
            candidates.extend(candidate.filter(|candidate| self.validator.accepts(self.node, candidate)));
        }

        if let (Some(reason), true) = (failure, candidates.is_empty()) {
            return Err(reason);
        }
        let selected = entropy.within("alternative").below(candidates.len());
        Ok(candidates.into_iter().nth(selected).filter(|candidate| Some(candidate) != self.value))
    }

    /// Avoids adding a prefix or suffix that the input already has, and unwraps the result of an object transform.
    fn adjusted(&self, candidate: Value) -> Value {
        match (&candidate, self.value) {
            (Value::String(text), Some(Value::String(given))) => {
                let is_end = |added: &str| !added.is_empty() && given.ends_with(added);
                let is_start = |added: &str| !added.is_empty() && given.starts_with(added);
                let is_present = text.strip_prefix(given.as_str()).is_some_and(is_end)
                    || text.strip_suffix(given.as_str()).is_some_and(is_start);
                if is_present { Value::from(given.as_str()) } else { candidate }
            }
            // An object transform returns the parent, so extract the property.
            (Value::Object(fields), _) if !self.validator.accepts(self.node, &candidate) => {
                fields.get(self.name).cloned().unwrap_or(candidate)
            }
            _ => candidate,
        }
    }
}
