//! Measures description coverage.

use std::collections::BTreeSet;

use serde::Serialize;

use super::constraints::UNDESCRIBED;
use crate::package::{Package, Properties, PropertySpec, Token, TypeDefinition, TypeSpec};

/// Described and undescribed properties of a package.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Coverage {
    /// The documentation source.
    pub source: String,
    /// Inputs of resources.
    pub inputs: Counted,
    /// Properties of the types reachable from inputs.
    pub nested: Counted,
}

/// The coverage of a group of properties.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Counted {
    /// Number of properties.
    pub total: usize,
    /// Those without a description, as token and property.
    pub(crate) undescribed: Vec<String>,
}

impl Counted {
    /// Returns the number of described properties.
    pub fn described(&self) -> usize {
        self.total - self.undescribed.len()
    }

    /// Returns the described percentage, or 100 for an empty group.
    pub fn percent(&self) -> f64 {
        match self.total {
            0 => 100.0,
            total => 100.0 * self.described() as f64 / total as f64,
        }
    }

    fn add(&mut self, owner: &str, properties: &Properties) {
        self.total += properties.len();
        let undescribed = properties.iter().filter(|(_, property)| !is_described(property));
        self.undescribed.extend(undescribed.map(|(name, _)| format!("{owner}.{name}")));
    }
}

fn is_described(property: &PropertySpec) -> bool {
    property.description.as_ref().is_some_and(|text| !text.starts_with(UNDESCRIBED))
}

impl Coverage {
    /// Measures the inputs of a package's resources and their nested types.
    pub(crate) fn of(package: &Package, source: &str) -> Coverage {
        let mut coverage = Coverage { source: source.to_owned(), ..Coverage::default() };
        let mut stack: Vec<&TypeSpec> = Vec::new();
        for (token, resource) in &package.resources {
            coverage.inputs.add(token, &resource.inputs);
            stack.extend(resource.inputs.values().map(|input| &input.ty));
        }

        let mut reached: BTreeSet<&Token> = BTreeSet::new();
        while let Some(spec) = stack.pop() {
            match spec {
                TypeSpec::Array(inner) | TypeSpec::Map(inner) => stack.push(inner),
                TypeSpec::Union(arms) => stack.extend(arms),
                TypeSpec::Ref(token) => {
                    if let Some(TypeDefinition::Object(object)) = package.types.get(token)
                        && reached.insert(token)
                    {
                        stack.extend(object.properties.values().map(|property| &property.ty));
                    }
                }
                TypeSpec::Any
                | TypeSpec::Boolean
                | TypeSpec::Integer
                | TypeSpec::Number
                | TypeSpec::String
                | TypeSpec::Region => {}
            }
        }

        for token in reached {
            if let Some(TypeDefinition::Object(object)) = package.types.get(token) {
                coverage.nested.add(token, &object.properties);
            }
        }
        coverage
    }
}
