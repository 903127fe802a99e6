//! Validates inputs against the metadata and the CloudFormation schema.
//!
//! A general validator such as `jsonschema` knows no unknowns, secrets or SDK names, and quotes values in its messages.
//! It also lacks Java regular expressions and cfn-lint keywords such as `requiredXor`. This module therefore walks the
//! inputs and the schema itself.
//!
//! Wrong types, missing required properties and unknown names are failures, as in the Go provider. Other schema
//! violations are warnings unless `strictValidation` is set, because schemas lag behind services.
//!
//! Secret values are validated, but no message reveals their value, their length or the keys inside them. A rule is
//! skipped if an unknown, a possibly incomplete secret or an overly expensive check leaves it undetermined. Generated
//! names are not validated. Not every keyword is checked; `format` is ignored because services accept more than it
//! allows.

use std::collections::HashSet;

use metadata::view::Resource;
use value::Map;

use crate::inputs::python_keys;
use crate::model::names::is_reserved;
use crate::model::place::revealed;
use crate::model::requests::{CheckFailure, FailureKind};
use findings::{Deployed, Existing, Finding};

pub use schema::{NamePattern, Schema, Schemas};

mod combinations;
pub(crate) mod exclusive;
mod findings;
mod forbidden;
mod instance;
mod keywords;
mod kinds;
mod messages;
pub(crate) mod model;
mod outdated;
mod path;
pub(crate) mod raw;
pub(crate) mod rules;
mod schema;
pub(crate) mod size;
mod walk;

#[cfg(test)]
mod tests;

/// The result of validation.
#[derive(Debug, Default)]
pub struct Validation {
    /// Failures, in no particular order.
    pub failures: Vec<CheckFailure>,
    /// Schema violations. They are warnings unless `strictValidation` is set.
    pub(crate) doubts: Vec<CheckFailure>,
}

/// The context of a validation.
#[derive(Debug, Clone, Copy, Default)]
pub struct Given<'a> {
    /// The type's schema. Without it, only the metadata is used.
    pub(crate) schema: Option<&'a Schema>,
    /// The autonamed property, if the program does not set it. Its value is not validated against the schema.
    pub(crate) generated: Option<&'a str>,
}

impl Validation {
    /// Validates the inputs of a new resource.
    pub fn of(resource: Resource, inputs: &Map, given: Given<'_>) -> Self {
        Self::since(resource, None, inputs, given)
    }

    /// Validates `news`, and omits the violations that the deployed inputs `olds` also have.
    ///
    /// That includes a missing required property that is nested or write-only, because an import produces such inputs.
    pub(crate) fn since(resource: Resource, olds: Option<&Map>, news: &Map, given: Given<'_>) -> Self {
        let mut found = Findings::of(resource, news, given);
        let has_findings = !found.failures.is_empty() || !found.doubts.is_empty();
        if let Some(olds) = olds.filter(|_| has_findings) {
            let mut olds = olds.clone();
            olds.retain(|name, _| !is_reserved(name));
            python_keys::translate(resource.properties(), &mut olds);
            let is_tolerated = |Finding { message: CheckFailure { property, kind, .. }, .. }: &Finding| {
                *kind == FailureKind::Missing
                    && (property.contains('.') || resource.write_only().contains(property.as_str()))
            };
            let existing = |olds: &Map| {
                let Findings { failures, doubts } = Findings::of(resource, olds, given);
                Existing::of(failures.into_iter().filter(is_tolerated).chain(doubts))
            };
            let mut deployed = Deployed([&olds, &revealed(&olds)].map(existing));
            deployed.omit_from(&mut found.failures);
            deployed.omit_from(&mut found.doubts);
        }
        let mut seen = HashSet::new();
        found.doubts.retain(|doubt| seen.insert(doubt.message.reason.clone()));
        let messages = |findings: Vec<Finding>| Vec::from_iter(findings.into_iter().map(|finding| finding.message));
        Self { failures: messages(found.failures), doubts: messages(found.doubts) }
    }
}

/// A [`Validation`] that can be compared with another.
#[derive(Default)]
struct Findings {
    failures: Vec<Finding>,
    doubts: Vec<Finding>,
}

impl Findings {
    fn of(resource: Resource, inputs: &Map, given: Given<'_>) -> Self {
        let (mut found, mistyped) = kinds::validate(resource, inputs, given.schema.is_none());
        if let Some(schema) = given.schema {
            found.doubts.extend(walk::walk(resource, inputs, schema, given.generated));
        }
        for kinds::Mistyped { property, failures } in mistyped {
            if found.doubts.extract_if(.., |doubt| doubt.message.is_within(&property)).count() > 0 {
                found.doubts.extend(failures);
            }
        }
        found
    }
}
