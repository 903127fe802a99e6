//! The formats of `data/forms/` and `data/documented-defaults.tsv`.

#![allow(dead_code, reason = "`reason` and `link` only document the data")]

use std::collections::BTreeMap;
use std::sync::Arc;

use schemars::JsonSchema;
use serde::Deserialize;

use super::file::{DefaultRule, Normalize};
use crate::codec::json;

include!(concat!(env!("OUT_DIR"), "/forms.rs"));

/// Returns the namespace and content of each embedded file.
pub(super) fn files() -> &'static [(&'static str, &'static str)] {
    FORMS
}

/// The defaults and normalization rules of one service.
#[derive(Debug, Clone, Default, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct ServiceForms {
    /// The second part of the type names.
    pub(crate) namespace: String,
    /// Per-type data, keyed by the last part of the type name.
    pub(crate) types: BTreeMap<String, TypeForms>,
}

/// The defaults and normalization rules of one type.
#[derive(Debug, Clone, Default, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, default)]
pub(crate) struct TypeForms {
    pub(crate) reason: Option<String>,
    pub(crate) link: Option<String>,
    /// Defaults for omitted properties.
    pub(crate) defaults: Vec<DefaultRule>,
    /// Normalization that the service applies to inputs.
    pub(crate) normalize: Vec<Normalize>,
}

/// Columns: type, top-level property, JSON value, source.
const DOCUMENTED: &str = include_str!("../../../data/documented-defaults.tsv");

pub(super) fn documented_defaults() -> BTreeMap<&'static str, Arc<[DefaultRule]>> {
    let mut by_type: BTreeMap<&'static str, Vec<DefaultRule>> = BTreeMap::new();
    for line in DOCUMENTED.lines().filter(|line| !line.starts_with('#')) {
        let mut cells = line.split('\t');
        let (Some(type_name), Some(property), Some(value)) = (cells.next(), cells.next(), cells.next()) else {
            continue;
        };
        if let Ok(value) = json::parse(value) {
            by_type.entry(type_name).or_default().push(DefaultRule {
                path: format!("/properties/{property}"),
                value,
                when: None,
                reason: None,
                link: None,
            });
        }
    }
    by_type.into_iter().map(|(type_name, rules)| (type_name, rules.into())).collect()
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used, reason = "tests may panic")]

    use super::*;
    use crate::codec::yaml;
    use crate::config::service_data::ServiceData;
    use crate::schema::library::SchemaSource;
    use crate::schema::patterns::Patterns;
    use crate::schema::stale::assert_few_stale;
    use crate::schema::validate::Validator;
    use crate::schema::{InstancePath, Library, ResourceType};

    #[test]
    fn defaults_and_normalization_rules_match_the_schemas() {
        let library = Library::load(&SchemaSource::Embedded).expect("run `make generate` first");
        let service_data = ServiceData::load().unwrap();
        let patterns = Patterns::default();
        let mut problems = Vec::new();
        let (mut types, mut documented) = (0, 0);
        for (namespace, text) in FORMS {
            let forms: ServiceForms =
                yaml::read(&format!("data/forms/{namespace}.yaml"), text).unwrap_or_else(|error| panic!("{error}"));
            assert_eq!(forms.namespace, *namespace);
            for (kind, forms) in &forms.types {
                types += 1;
                assert!(forms.reason.is_some() && forms.link.is_some(), "{namespace} {kind}: missing reason or link");
                let name = format!("AWS::{namespace}::{kind}");
                let Some(resource) = library.get(&name) else {
                    problems.push(format!("unknown type {name}"));
                    continue;
                };
                let whens = forms.defaults.iter().filter_map(|rule| rule.when.as_ref()).map(|when| &when.path);
                let paths = forms.normalize.iter().map(|rule| &rule.path).chain(whens);
                let is_present =
                    |path: &str| InstancePath::parse(path).is_some_and(|path| resource.node(&path).is_some());
                // Free-form maps have no schema for their entries.
                let exists = |path: &str| is_present(path.strip_suffix("/*").unwrap_or(path));
                problems.extend(paths.filter(|path| !exists(path)).map(|path| format!("{name} has no {path}")));
                problems.extend(forms.defaults.iter().filter_map(|rule| check_default(&resource, &patterns, rule)));
            }
        }
        for name in library.type_names().map(str::to_owned).collect::<Vec<_>>() {
            let rules = service_data.documented_defaults(&name);
            documented += rules.len();
            if let Some(resource) = library.get(&name) {
                problems.extend(rules.iter().filter_map(|rule| check_default(&resource, &patterns, rule)));
            }
        }
        assert_few_stale(&problems, types + documented);
        assert!(types >= 60 && documented > 0, "{types} {documented}");
    }

    /// Returns the reason why a default is invalid, if it is.
    fn check_default(resource: &ResourceType, patterns: &Patterns, rule: &DefaultRule) -> Option<String> {
        let path = InstancePath::parse(&rule.path)?;
        match resource.node(&path) {
            None => Some(format!("{} has no {}", resource.name, rule.path)),
            Some(node) if Validator::new(resource, patterns).accepts(node, &rule.value) => None,
            Some(_) => Some(format!("{}: {} cannot be {}", resource.name, rule.path, rule.value)),
        }
    }
}
