//! Parses `ignoreRules`.

use lifecycle::change::KEPT_VALUE_RULE;
use lifecycle::inputs::UNREADABLE_RULE;
use value::{Map, Urn};

use super::{ConfigError, parse};

const KEY: &str = "ignoreRules";

/// The name by which the setting silences the warning about a composite `id`.
pub const COMPOSITE_ID_RULE: &str = "composite-id";

/// The rules that the provider does not apply.
#[derive(Debug, Clone, Default, PartialEq)]
pub struct IgnoredRules(Vec<Entry>);

/// `RULE` or `RULE:RESOURCE`.
#[derive(Debug, Clone, PartialEq)]
struct Entry {
    rule: String,
    /// A logical name or a URN; `None` for all resources of the provider.
    resource: Option<String>,
}

impl IgnoredRules {
    pub(crate) fn read(values: &Map) -> Result<Self, ConfigError> {
        let entries = parse::Reader::new(values).strings(KEY)?.unwrap_or_default();
        let entry = |text: &String| match text.split_once(':') {
            Some((rule, resource)) => {
                Entry { rule: rule.trim().to_owned(), resource: Some(resource.trim().to_owned()) }
            }
            None => Entry { rule: text.trim().to_owned(), resource: None },
        };
        Ok(Self(entries.iter().map(entry).collect()))
    }

    pub fn ignores(&self, rule: &str, urn: &Urn) -> bool {
        self.0.iter().any(|entry| {
            entry.rule.eq_ignore_ascii_case(rule)
                && entry.resource.as_deref().is_none_or(|name| name == urn.name() || name == urn.as_str())
        })
    }

    /// Warns about entries that name no rule. They are not errors, because a later version may drop a rule. An entry
    /// is not quoted, because it may be secret. No name is suggested, because unrelated rules differ in one digit.
    pub fn warnings(&self, names: impl Fn() -> Vec<&'static str>) -> Vec<String> {
        let warning = |(index, entry): (usize, &Entry)| {
            let names = names();
            // A build from another source of schemas has no rules.
            if names.is_empty()
                || names
                    .iter()
                    .chain([&COMPOSITE_ID_RULE, &KEPT_VALUE_RULE, &UNREADABLE_RULE])
                    .any(|name| name.eq_ignore_ascii_case(&entry.rule))
            {
                return None;
            }
            Some(format!(
                "{KEY}[{index}] has no effect, because this version of the provider has no such rule.\n  \
                 next step: copy the rule's name from the warning that you want to turn off, as in E3510, or \
                 E3510:NAME for one resource."
            ))
        };
        self.0.iter().enumerate().filter_map(warning).collect()
    }
}
