//! Checks updates to `conditionalCreateOnlyProperties`.

use std::cmp::Ordering;

use serde_json::Value;

use crate::config::Conditional;
use crate::config::service_data::file::{ChangeRule, ConditionalChange};
use crate::schema::{InstancePath, ResourceType};

/// Returns the pointers of the changes that the service would reject.
pub(crate) fn rejected(
    resource: &ResourceType,
    rules: &[ConditionalChange],
    mode: Conditional,
    current: &Value,
    updated: &Value,
) -> Vec<String> {
    let is_changed = |path: &InstancePath| path.differs(current, updated);

    match mode {
        Conditional::Accept => Vec::new(),
        Conditional::Reject => {
            let paths = resource.conditional_create_only();
            paths.iter().filter(|path| is_changed(path)).map(|path| path.pointer().to_owned()).collect()
        }
        Conditional::Rule => {
            let rejects = |rule: &&ConditionalChange| {
                let Some(path) = InstancePath::parse(&rule.path) else { return false };
                let order = || order(path.get(current)?, path.get(updated)?);
                is_changed(&path)
                    && match rule.rule {
                        ChangeRule::Never => true,
                        ChangeRule::NeverDecreases => order() == Some(Ordering::Greater),
                        ChangeRule::NeverIncreases => order() == Some(Ordering::Less),
                    }
            };
            rules.iter().filter(rejects).map(|rule| rule.path.clone()).collect()
        }
    }
}

/// Compares two values as numbers or as version strings, ignoring the extra parts of the longer version.
fn order(before: &Value, after: &Value) -> Option<Ordering> {
    if let (Some(before), Some(after)) = (before.as_f64(), after.as_f64()) {
        return before.partial_cmp(&after);
    }
    let parts = |text: &str| -> Vec<(u64, String)> {
        text.split(['.', '-', '_']).map(|part| (part.parse().unwrap_or_default(), part.to_owned())).collect()
    };
    let (before, after) = (parts(before.as_str()?), parts(after.as_str()?));
    let by_part = before.iter().zip(&after).map(|(before, after)| {
        // Compare numeric parts by value and other parts lexically.
        if before.1 == after.1 { Ordering::Equal } else { before.0.cmp(&after.0).then_with(|| before.1.cmp(&after.1)) }
    });
    Some(by_part.fold(Ordering::Equal, Ordering::then))
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn changes_are_rejected_by_mode_and_rule() {
        let schema = json!({"conditionalCreateOnlyProperties": ["/properties/Engine", "/properties/Size"]});
        let resource = ResourceType::new("T::T::T".to_owned(), schema);
        let rule = |path: &str, rule| ConditionalChange { path: path.to_owned(), rule };
        let rules = [
            rule("/properties/Engine", ChangeRule::NeverDecreases),
            rule("/properties/Size", ChangeRule::NeverIncreases),
        ];
        let current = json!({"Engine": "8.4.10", "Size": 5});
        for (mode, updated, expected) in [
            (Conditional::Accept, json!({"Engine": "9", "Size": 6}), vec![]),
            (Conditional::Reject, json!({"Engine": "8.4.10", "Size": 5.0}), vec![]),
            (Conditional::Reject, json!({"Engine": "9"}), vec!["/properties/Engine", "/properties/Size"]),
            (Conditional::Rule, json!({"Engine": "8.4.11", "Size": 4}), vec![]),
            (Conditional::Rule, json!({"Engine": "8.4.9", "Size": 5}), vec!["/properties/Engine"]),
            (Conditional::Rule, json!({"Engine": "8.10", "Size": 6}), vec!["/properties/Size"]),
            (Conditional::Rule, json!({"Engine": "8.4.10"}), vec![]),
        ] {
            assert_eq!(rejected(&resource, &rules, mode, &current, &updated), expected, "{mode:?} {updated}");
        }
    }
}
