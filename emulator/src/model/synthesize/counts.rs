//! Derives count properties from the lists that they count.

use serde_json::{Map, Value};

/// Returns the length of `Rules` for `NumberOfRules`, `RuleCount` or `RulesCount`, if that top-level list exists.
pub(super) fn count(name: &str, model: &Value) -> Option<u64> {
    let counted = name.strip_prefix("NumberOf").or_else(|| name.strip_suffix("Count"))?;
    let fields = model.as_object()?;
    let list = list(counted, fields)?;
    Some(list.len() as u64)
}

fn list<'m>(counted: &str, fields: &'m Map<String, Value>) -> Option<&'m Vec<Value>> {
    let names =
        [counted.to_owned(), format!("{counted}s"), format!("{}ies", counted.strip_suffix('y').unwrap_or(counted))];
    let is_counted = |field: &str| names.iter().any(|name| name.eq_ignore_ascii_case(field));
    fields.iter().find(|(field, _)| is_counted(field)).and_then(|(_, value)| value.as_array())
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn counts_match_their_lists() {
        let model = json!({"Rules": [1, 2], "Policies": [1], "Scope": "x", "Empty": []});
        for (name, expected) in [
            ("RuleCount", Some(2)),
            ("NumberOfRules", Some(2)),
            ("RulesCount", Some(2)),
            ("PolicyCount", Some(1)),
            ("ScopeCount", None),
            ("EmptyCount", Some(0)),
            ("Rules", None),
            ("OtherCount", None),
        ] {
            assert_eq!(count(name, &model), expected, "{name}");
        }
    }
}
