//! Detects rules that can never fire because no type matches or the action does not apply to their operations.

use super::Rule;
use super::stage::Stage;
use crate::api::NAMES;
use crate::schema::Library;

/// Returns one warning for each unreachable rule.
pub(crate) fn warnings<'r>(library: &Library, rules: impl Iterator<Item = (&'r str, &'r Rule)>) -> Vec<String> {
    rules.filter_map(|(name, rule)| Some(format!("rule {name} never fires: {}", reason(library, rule)?))).collect()
}

fn reason(library: &Library, rule: &Rule) -> Option<String> {
    if let Some(glob) = &rule.when.type_name
        && !library.type_names().any(|type_name| glob.matches(type_name))
    {
        return Some(format!("no resource type matches {}", glob.as_str()));
    }
    let is_applicable = |operation: &&str| {
        Stage::ALL.into_iter().any(|stage| stage.applies_to(operation) && rule.then.applies_at(stage, operation))
    };
    let applicable: Vec<&str> = NAMES.into_iter().filter(is_applicable).collect();
    if applicable.iter().any(|operation| rule.when.operation.contains(operation)) {
        return None;
    }
    Some(format!("its action applies only to {}", applicable.join(", ")))
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used, reason = "tests may panic")]

    use super::*;
    use crate::schema::library::SchemaSource;

    #[test]
    fn unreachable_rules_are_reported_with_a_reason() {
        let library = Library::load(&SchemaSource::Texts(vec![r#"{"typeName":"A::B::C"}"#.to_owned()])).unwrap();
        let writes = "rule r never fires: its action applies only to CreateResource, UpdateResource, DeleteResource";
        for (text, expected) in [
            ("then: twice", ""),
            ("{ when: { type: 'A::*' }, then: twice }", ""),
            ("{ when: { type: 'A::X::*' }, then: twice }", "rule r never fires: no resource type matches A::X::*"),
            ("{ when: { operation: read }, then: { fail: { code: NotFound } } }", ""),
            ("{ when: { operation: [read, update] }, then: { stuck: {} } }", ""),
            ("{ when: { operation: read }, then: { stuck: {} } }", writes),
            (
                "{ when: { operation: poll }, then: { stale-read: {} } }",
                "rule r never fires: its action applies only to UpdateResource",
            ),
            (
                "{ when: { operation: create }, then: { poll-error: {} } }",
                "rule r never fires: its action applies only to GetResourceRequestStatus",
            ),
            (
                "{ when: { operation: poll }, then: { fail: { code: NotFound } } }",
                "rule r never fires: its action applies only to CreateResource, GetResource, UpdateResource, DeleteResource, ListResources",
            ),
        ] {
            let rules = Rule::read(text).unwrap();
            assert_eq!(warnings(&library, rules.iter().map(|rule| ("r", rule))).join("; "), expected, "{text}");
        }
    }
}
