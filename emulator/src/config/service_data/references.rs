//! Corrections to the rules by which the `refs` switch finds references.

use std::collections::BTreeMap;

use serde::Deserialize;

use crate::faults::Glob;

/// The content of `data/references.yaml`. A property is written as `TYPE.PATH`.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields, rename_all = "kebab-case")]
pub(crate) struct ReferenceRules {
    links: BTreeMap<Glob, String>,
    unchecked_properties: Vec<Glob>,
    unchecked_types: Vec<Glob>,
    built_in: Vec<Glob>,
}

impl ReferenceRules {
    /// Returns the type that a property is listed as referring to.
    pub(crate) fn link(&self, property: &str) -> Option<&str> {
        self.links.iter().find(|(glob, _)| glob.matches(property)).map(|(_, type_name)| type_name.as_str())
    }

    pub(crate) fn checks_property(&self, property: &str) -> bool {
        !self.unchecked_properties.iter().any(|glob| glob.matches(property))
    }

    pub(crate) fn checks_type(&self, type_name: &str) -> bool {
        !self.unchecked_types.iter().any(|glob| glob.matches(type_name))
    }

    /// Whether a part of a name marks a resource that AWS provides.
    pub(crate) fn is_built_in(&self, part: &str) -> bool {
        let part = part.to_ascii_lowercase();
        self.built_in.iter().any(|glob| glob.matches(&part))
    }
}

#[cfg(test)]
mod tests {
    use crate::config::service_data::ServiceData;
    use crate::faults::Glob;
    use crate::schema::Library;
    use crate::schema::library::SchemaSource;
    use crate::schema::stale::assert_few_stale;

    #[test]
    fn reference_rules_name_published_types() {
        let library = Library::load(&SchemaSource::Embedded).expect("run `make generate` first");
        let rules = ServiceData::load().unwrap().references;
        let globs = rules.links.keys().chain(&rules.unchecked_properties).chain(&rules.unchecked_types);
        let entries: Vec<&str> = globs.map(Glob::as_str).chain(rules.links.values().map(String::as_str)).collect();
        let is_stale = |entry: &&&str| {
            let types = match entry.split_once(['.', '*']) {
                Some((start, _)) => Glob::new(format!("{start}*")),
                None => Glob::new(**entry),
            };
            !library.type_names().any(|name| types.matches(name))
        };
        let stale: Vec<String> =
            entries.iter().filter(is_stale).map(|entry| format!("{entry}: no such type")).collect();
        assert_few_stale(&stale, entries.len());
    }
}
