//! The hand-written parts of the package: header, configuration, provider, types, functions and resources.

mod config;
mod functions;
mod languages;
mod lookups;
mod resources;
mod types;

pub(crate) use languages::block as language_block;
pub(crate) use resources::{FORCE_DESTROY, add_force_destroy};

use crate::package::data::Region;
use crate::package::{Package, Properties, PropertySpec, Text, TypeSpec};
use std::collections::BTreeMap;

/// Returns the package without any generated resources.
pub(crate) fn package(regions: &[Region]) -> Package {
    Package {
        config: config::variables(),
        description: "Manages AWS resources through the Cloud Control API, with types generated from the CloudFormation schemas.",
        display_name: "AWS Cloud Control",
        functions: functions::all().into_iter().chain(lookups::functions()).collect(),
        homepage: "https://pulumi.com",
        keywords: &["pulumi", "aws", "aws-native", "cloud control", "ccapi", "category/cloud", "kind/native"],
        language: serde_json::Value::Null,
        license: "Apache-2.0",
        name: crate::package::tokens::PACKAGE,
        provider: config::provider(),
        publisher: "Pulumi",
        repository: "https://github.com/pulumi/pulumi-aws-native",
        resources: resources::all(),
        types: types::all(regions).into_iter().chain(lookups::types()).collect::<BTreeMap<_, _>>(),
    }
}

/// Whether a token in a service's module is hand-written.
pub(crate) fn is_in_service_module(token: &str) -> bool {
    resources::IN_SERVICE_MODULES.contains(&token) || lookups::TOKENS.contains(&token)
}

/// Properties from a table of name, type and description.
fn properties(table: &[(&str, TypeSpec, &str)]) -> Properties {
    table.iter().map(|(name, ty, description)| ((*name).to_owned(), described(ty.clone(), description))).collect()
}

fn described(ty: TypeSpec, description: &str) -> PropertySpec {
    let description = (!description.is_empty()).then(|| Text::from(description));
    PropertySpec { description, ..PropertySpec::new(ty) }
}

fn reference(token: &str) -> TypeSpec {
    TypeSpec::Ref(token.into())
}
