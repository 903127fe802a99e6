//! Describes a program's AWS providers for the manifest and the project file.

use std::collections::BTreeMap;

use serde_json::{Value as Json, json};
use value::json::SIGNATURE_KEY;

use crate::artifact::{AWS_PACKAGE, Provider, Settings};
use crate::program::{Expr, Node, PROVIDER_PREFIX, Program};

/// The provider's setting for consents to a loss of data.
pub(super) const CONSENTS: &str = "allowDataLossOnce";

/// Bounds the size and depth of a setting, because variables can nest without limit.
const MAX_EXPRESSIONS: usize = 100;

/// Returns the providers that have resources.
pub(super) fn describe(program: &Program) -> Vec<Provider> {
    let mut providers = BTreeMap::new();
    for node in &program.nodes {
        let Some(resource) = node.resource.as_ref().filter(|it| it.token.split(':').next() == Some(AWS_PACKAGE)) else {
            continue;
        };
        let provider = providers.entry(resource.provider).or_insert_with(|| {
            let node = resource.provider.map(|id| &program.nodes[id]);
            Provider {
                name: node.map_or("default", |node| &node.name).to_owned(),
                settings: node.map(|node| settings(program, &node.value)).unwrap_or_default(),
                resources: Default::default(),
            }
        });
        provider.resources.insert(node.name.clone());
    }
    providers.into_values().collect()
}

/// Returns the keys and values of the consents in the provider without an alias, apart from secret and unknown ones.
pub(super) fn consents(program: &Program) -> Vec<(String, String)> {
    let is_provider = |node: &&Node| node.resource.as_ref().is_some_and(|it| it.token.starts_with(PROVIDER_PREFIX));
    let provider = program.nodes.iter().filter(is_provider).find(|node| node.name == AWS_PACKAGE);
    let Some(Expr::Object(config)) = provider.map(|node| &node.value) else { return Vec::new() };
    let Some(Expr::Object(consents)) = config.get(CONSENTS) else { return Vec::new() };
    let known = |(key, value): (&String, &Expr)| {
        let mut budget = MAX_EXPRESSIONS;
        Some((key.clone(), evaluate(program, value, &mut budget)?.as_str()?.to_owned()))
    };
    consents.iter().filter_map(known).collect()
}

fn settings(program: &Program, config: &Expr) -> Settings {
    let mut settings = Settings::new();
    if let Expr::Object(entries) = config {
        for (key, value) in entries {
            let mut budget = MAX_EXPRESSIONS;
            let value = evaluate(program, value, &mut budget);
            settings.insert(key.clone(), value.unwrap_or_else(|| json!({SIGNATURE_KEY: null})));
        }
    }
    settings
}

/// Returns `None` for a value that is known only during the run, is a string built from a secret, or exceeds the
/// budget.
fn evaluate(program: &Program, value: &Expr, budget: &mut usize) -> Option<Json> {
    *budget = budget.checked_sub(1)?;
    let mut child = |value: &Expr| evaluate(program, value, budget);
    match value {
        Expr::Scalar(scalar) => Some(scalar.clone()),
        Expr::List(items) => items.iter().map(child).collect(),
        Expr::Object(entries) => entries.iter().map(|(key, value)| Some((key.clone(), child(value)?))).collect(),
        Expr::Variable(id) => child(&program.nodes[*id].value),
        Expr::Concat(parts) => {
            let parts = parts.iter().map(|part| child(part)?.as_str().map(String::from));
            parts.collect::<Option<String>>().map(Json::String)
        }
        Expr::Format(inner) => child(inner).filter(|json| !json.is_object()).map(|json| json.to_string().into()),
        Expr::Secret(inner) => child(inner),
        Expr::Encrypted(key) => Some(json!({SIGNATURE_KEY: key})),
        Expr::Attribute(..) => None,
    }
}
