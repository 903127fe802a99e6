//! The region of the resources whose state records none, once their provider has another.
//!
//! The engine stores a provider's new inputs before it changes any resource. If that run fails, the next one compares the
//! provider with itself. CheckConfig therefore keeps the old region in the inputs that it returns.

use value::{Map, Value};

use super::parse::Reader;
use super::region::{self, Fallback};

/// The engine hides keys that start with two underscores.
const KEY: &str = "__formerRegion";
/// Follows a region that is only a guess.
const GUESS: char = '?';

/// The region that a provider had.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct FormerRegion {
    pub(crate) name: String,
    /// The inputs had no region, so this is the one that today's environment would give them.
    pub(crate) is_guess: bool,
}

impl FormerRegion {
    /// The oldest known region of a provider with these inputs. Resources that have moved since record their own.
    pub(crate) fn of(inputs: &Map, fallback: Fallback<'_>) -> Option<Self> {
        Self::stored(inputs).or_else(|| Self::in_effect(inputs, fallback))
    }

    pub(super) fn stored(inputs: &Map) -> Option<Self> {
        let text = inputs.get(KEY)?.unsecret().as_str()?;
        Some(Self { name: text.trim_end_matches(GUESS).to_owned(), is_guess: text.ends_with(GUESS) })
    }

    fn in_effect(inputs: &Map, fallback: Fallback<'_>) -> Option<Self> {
        match region::configured(inputs).ok()? {
            Some(name) => Some(Self { name, is_guess: false }),
            None => Some(Self { name: fallback(inputs)?.1, is_guess: true }),
        }
    }
}

/// The input that CheckConfig adds, unless the provider is new or has its former region again.
pub(crate) fn remembered(olds: &Map, news: &Map, fallback: Fallback<'_>) -> Option<Map> {
    if olds.is_empty() {
        return None;
    }
    let (former, current) = (FormerRegion::of(olds, fallback)?, FormerRegion::in_effect(news, fallback)?);
    if region::is_same(&former.name, &current.name) {
        return None;
    }
    let text = Value::from(if former.is_guess { format!("{}{GUESS}", former.name) } else { former.name });
    let is_secret = [KEY, "region"].iter().any(|key| olds.get(*key).is_some_and(Value::is_secret));
    Some(Map::from([(KEY.to_owned(), if is_secret { Value::secret(text) } else { text })]))
}

/// A warning if the region in effect changes although no `region` was edited: it was added or removed, or a profile has it.
pub(crate) fn change_warning(olds: &Map, news: &Map, fallback: Fallback<'_>) -> Option<String> {
    let (old, new) = (FormerRegion::in_effect(olds, fallback)?, FormerRegion::in_effect(news, fallback)?);
    ((old.is_guess || new.is_guess) && !region::is_same(&old.name, &new.name)).then(|| {
        format!(
            "the region in effect changes from {} to {}; existing resources move only to a region in `aws-native:region`",
            Reader::new(olds).shown("region", &old.name),
            Reader::new(news).shown("region", &new.name)
        )
    })
}

#[cfg(test)]
mod tests {
    use serde_json::{Value as Json, json};

    use super::*;

    #[test]
    fn oldest_region_is_remembered_until_it_applies_again() {
        let map = |json: &Json| value::json::from_json(json).as_object().cloned().unwrap_or_default();
        let environment = |_: &Map| Some(("AWS_REGION".to_owned(), "env".to_owned()));
        for (olds, news, expected) in [
            (json!({}), json!({"region": "b"}), None),
            (json!({"region": "a"}), json!({"region": "A "}), None),
            (json!({"region": "a"}), json!({"region": "b"}), Some("a")),
            (json!({"region": "b", KEY: "a"}), json!({"region": "c"}), Some("a")),
            (json!({"region": "b", KEY: "a"}), json!({"region": "a"}), None),
            (json!({"region": "a"}), json!({}), Some("a")),
            (json!({"profile": "p"}), json!({"region": "b"}), Some("env?")),
            (json!({"profile": "p"}), json!({"region": "env"}), None),
        ] {
            let found = remembered(&map(&olds), &map(&news), &environment);
            assert_eq!(found, expected.map(|name| map(&json!({KEY: name}))), "{olds} {news}");
        }
    }
}
