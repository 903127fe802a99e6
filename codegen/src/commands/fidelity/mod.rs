//! The fidelity check, which lists the places where the package cannot hold a value that the source schema allows.
//!
//! It reads each schema as plain JSON and shares no classification with lowering, or it would agree with every mistake
//! that lowering makes. Only the spelling of property names is shared.
//!
//! | Step | Module |
//! |---|---|
//! | Determine which values a subschema allows | `allowed` |
//! | Compare them with the type of each input and output | `compare` |
//! | Set aside the limits in `cf-schemas/limits.yaml` | here |
//!
//! `Kind` has the kinds of finding. An object with declared properties counts as having only those, unless it also has
//! a schema for further keys.

use std::collections::BTreeSet;
use std::fmt;

use anyhow::Result;
use codegen::Output;
use codegen::source::yaml::{self, Located};
use serde::Deserialize;
use serde_json::Value;

use super::files::read_optional;
use super::workspace::Workspace;

mod allowed;
mod compare;
#[cfg(test)]
mod tests;

/// The accepted limits, relative to the checkout.
pub const LIMITS: &str = "cf-schemas/limits.yaml";

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Deserialize)]
#[serde(rename_all = "kebab-case")]
enum Kind {
    /// The schema allows keys where the package has a class without fields.
    ClassWithoutFields,
    /// The schema allows a property that the resource or class lacks, or (`*`) further keys by a pattern.
    MissingMember,
    /// The enum lacks a value that is in `enum`, `const`, `default` or the result of a property transform.
    MissingEnumValue,
    /// The schema allows another type, such as a string in place of a list.
    MissingType,
    /// The schema allows an integer above 32 bits, by a bound, a listed value or the format `int64`. An integer with
    /// none of these does not count.
    LargeInteger,
    /// The schema allows so many combinations that the comparison of the resource has stopped.
    NotChecked,
}

/// A value that the package cannot hold.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
struct Gap {
    kind: Kind,
    /// `module:Owner.property`, and after a space the missing value or type, if the kind has one.
    place: String,
}

impl fmt::Display for Gap {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (kind, cause) = match self.kind {
            Kind::ClassWithoutFields => ("class-without-fields", "the schema allows keys, but the class has none"),
            Kind::MissingMember => ("missing-member", "the package lacks this property, or further keys for *"),
            Kind::MissingEnumValue => ("missing-enum-value", "the enum lacks this value of the schema"),
            Kind::MissingType => ("missing-type", "the schema allows this type for the value or for an element"),
            Kind::LargeInteger => ("large-integer", "the schema allows more than the 32 bits of C# and Java"),
            Kind::NotChecked => ("not-checked", "the schema has too many combinations to compare"),
        };
        // As a JSON string, the place can be pasted into the YAML file whatever its value has.
        write!(formatter, "{}: {cause} ({kind})", Value::from(self.place.as_str()))
    }
}

/// An entry of [`LIMITS`].
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
struct Limit {
    kind: Kind,
    reason: Located<String>,
    places: Vec<Located<String>>,
}

/// The result of the check, one line for each finding.
#[derive(Debug, Default, PartialEq, Eq)]
pub struct Findings {
    /// The gaps that are not accepted.
    pub new: Vec<String>,
    /// The accepted limits that match no gap.
    pub obsolete: Vec<String>,
}

/// Checks every resource for which `schema` returns the JSON text, given its CloudFormation type.
pub fn check<'s>(workspace: &Workspace, output: &Output, schema: impl Fn(&str) -> Option<&'s str>) -> Result<Findings> {
    let limits = read_optional(&workspace.root().join(LIMITS))?;
    set_aside(compare::gaps(output, schema), limits.as_deref().unwrap_or_default())
}

fn set_aside(mut gaps: BTreeSet<Gap>, limits: &str) -> Result<Findings> {
    let limits: Option<Vec<Limit>> = yaml::read(LIMITS, limits)?;
    let mut obsolete = Vec::new();
    for Limit { kind, reason, places } in limits.unwrap_or_default() {
        let location = reason.place(LIMITS);
        anyhow::ensure!(!reason.value.trim().is_empty(), "{location}: the reason is empty; say why the limit stays");
        for place in places {
            if !gaps.remove(&Gap { kind, place: place.value.clone() }) {
                let location = place.place(LIMITS);
                obsolete.push(format!("{location}: {} has no such limit, or is listed twice; remove it", place.value));
            }
        }
    }
    Ok(Findings { new: gaps.iter().map(Gap::to_string).collect(), obsolete })
}
