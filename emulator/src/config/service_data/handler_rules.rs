//! The format of `data/handlers.yaml`: behavior of AWS's handlers that the schemas do not describe.

use std::collections::BTreeMap;

use serde::{Deserialize, Deserializer};
use serde_json::Value;

use super::file::When;
use crate::api::handler_error::HandlerErrorCode;
use crate::schema::InstancePath;

/// The rules of each type, in the order in which they apply.
pub(crate) type RulesByType = BTreeMap<String, Vec<HandlerRule>>;

/// One behavior of a type's handlers.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
#[allow(dead_code, reason = "`source` and `evidence` only document the data")]
pub(crate) struct HandlerRule {
    /// The rule applies to each of these properties.
    #[serde(deserialize_with = "paths")]
    pub(crate) paths: Vec<InstancePath>,
    /// A pattern that restricts `derive`, `reject`, `not-found` and `contents` to some values. Non-strings are matched
    /// as JSON.
    #[serde(default)]
    pub(crate) matching: Option<String>,
    /// Conditions on other properties, which must all hold. `blocks` ignores them.
    #[serde(default)]
    pub(crate) when: Vec<When>,
    /// Like `when`, but relative to each object that has the property, such as one element of a list.
    #[serde(default)]
    pub(crate) siblings: Vec<When>,
    /// Restricts the rule to the updates that change nothing but the tags, or to the others.
    #[serde(default, rename = "tags-only")]
    pub(crate) tags_only: Option<bool>,
    /// If there are any, an update must change one of these properties.
    #[serde(default, deserialize_with = "paths")]
    pub(crate) changed: Vec<InstancePath>,
    /// An update must change none of these properties.
    #[serde(default, deserialize_with = "paths")]
    pub(crate) unchanged: Vec<InstancePath>,
    /// Whether an update must send the top-level property that contains one of `paths` as it is stored.
    #[serde(default, rename = "repeated")]
    pub(crate) is_repeated: bool,
    pub(crate) then: Action,
    /// Whether the rule also applies in profiles without model facts.
    #[serde(default)]
    pub(crate) always: bool,
    source: String,
    evidence: Evidence,
}

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields, rename_all = "kebab-case")]
pub(crate) enum Action {
    /// Reads return `value` in place of a missing property or an empty list, even if the schema rejects it. With
    /// `beside`, only in objects that have that property.
    Echo { value: Value, beside: Option<String> },
    /// Reads return the write-only document at this pointer, serialized, in place of a missing property.
    EchoJson(String),
    /// The property is a YAML document. Reads return only the part at this pointer, as JSON.
    EchoYaml(String),
    /// Like `Echo`, but a string that starts with `/` is a pointer into the stored object that has the property.
    Derive(Value),
    /// Reads return a copy of the property at the pointer `of`, or the length of that list, in place of an unset
    /// property. `value` is a template for the copy, as in `Derive`. An update that sends the copy back `undoes` some
    /// changes of the original.
    Copy { of: String, undoes: Vec<Change>, value: Option<Value> },
    /// The property is a CloudFormation template. Reads mask its `NoEcho` parameters and return its outputs.
    StackTemplate,
    /// A write fails if the handler's model has the property. `on` restricts this to creates or to updates.
    Reject { on: Option<Write>, code: Option<HandlerErrorCode>, message: Option<String> },
    /// An update without the property, or with an empty object in its place, preserves the stored value.
    Keep,
    /// An update succeeds without changing the property.
    Ignore,
    /// An update with the property also does this, which its request records.
    SideEffect(String),
    /// A resource with the property can be created, but reads, updates and deletes do not find it.
    NotFound,
    /// The property is not in the schema. It stands for contents that only the admin API can see, and blocks a delete.
    Contents { message: String },
    /// The property identifies a resource of `type`, whose delete fails while this one exists, and once more if it is
    /// attempted shortly after this one's delete.
    Blocks { r#type: String, message: String },
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub(crate) enum Write {
    Create,
    Update,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub(crate) enum Change {
    Edit,
    Removal,
}

#[derive(Debug, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub(super) enum Evidence {
    /// Someone observed it on AWS.
    Seen,
    /// It follows from a handler's source, an API reference or the service's own API.
    Inferred,
}

fn paths<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Vec<InstancePath>, D::Error> {
    let pointers = Vec::<String>::deserialize(deserializer)?;
    let paths: Option<Vec<InstancePath>> = pointers.iter().map(|pointer| InstancePath::parse(pointer)).collect();
    paths.ok_or_else(|| serde::de::Error::custom("expected paths like /Rules/*/Name"))
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used, reason = "tests may panic")]

    use super::*;
    use crate::config::service_data::ServiceData;
    use crate::schema::Library;
    use crate::schema::library::SchemaSource;
    use crate::schema::stale::assert_few_stale;

    #[test]
    fn handler_rules_match_the_schemas() {
        let library = Library::load(&SchemaSource::Embedded).expect("run `make generate` first");
        let (mut total, mut stale) = (0, Vec::new());
        for (type_name, rules) in &ServiceData::load().unwrap().handler_rules {
            for rule in rules {
                total += 1;
                assert!(!rule.source.is_empty() && !rule.paths.is_empty(), "{type_name}");
                assert!(rule.matching.iter().all(|text| cfn::java_pattern::compile(text).is_some()), "{type_name}");
                let mut paths: Vec<_> = rule.when.iter().map(|when| InstancePath::parse(&when.path).unwrap()).collect();
                if !matches!(rule.then, Action::Contents { .. }) {
                    paths.extend(rule.paths.iter().cloned());
                }
                paths.extend(rule.changed.iter().chain(&rule.unchanged).cloned());
                if let Action::Copy { of, .. } = &rule.then {
                    paths.push(InstancePath::parse(of).unwrap());
                }
                // A create ignores the conditions that compare an update with the read.
                let compares = rule.is_repeated || !rule.changed.is_empty() || !rule.unchanged.is_empty();
                let rejects_creates = matches!(rule.then, Action::Reject { on: None | Some(Write::Create), .. });
                assert!(!(compares && rejects_creates), "{type_name}");
                paths.retain(|path| library.get(type_name).is_none_or(|resource| resource.node(path).is_none()));
                stale.extend(paths.iter().map(|path| format!("{type_name} has no {}", path.pointer())));
                if let Action::Blocks { r#type, .. } = &rule.then
                    && library.get(r#type).is_none()
                {
                    stale.push(format!("unknown type {type}"));
                }
            }
        }
        assert_few_stale(&stale, total);
    }
}
