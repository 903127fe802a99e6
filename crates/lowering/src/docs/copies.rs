//! Drops a description that the documentation package gives to several properties of one object.
//!
//! It is then wrong for all but one of them, or says nothing about their difference.

use std::collections::BTreeMap;

use cfn::schema::NodeMap;

/// A shorter description in a schema only repeats the name, as "Billing Group ARN" does.
const MIN_WORDS: usize = 4;

/// Whether a schema's description says more than the name, as "Definition of AWS::Zoo::Cage" does not.
pub(super) fn is_informative(text: &str) -> bool {
    let words = text.split_whitespace().count();
    words >= MIN_WORDS && !(text.contains("AWS::") && words < 2 * MIN_WORDS)
}

/// Returns the documentation by property, except where it is a sibling's too and the schema tells them apart.
pub(super) fn without_copies<'d>(
    properties: &NodeMap,
    documentation: impl Fn(&str) -> Option<&'d str>,
) -> BTreeMap<String, &'d str> {
    let documented: Vec<_> = properties
        .iter()
        .filter_map(|(name, node)| Some((name, documentation(name)?, node.description.as_deref().unwrap_or_default())))
        .collect();
    let is_copy = |name: &str, text: &str, own: &str| {
        let mut siblings = documented.iter().filter(|(other, ..)| *other != name);
        siblings.clone().any(|(_, other, _)| *other == text)
            && siblings.all(|(.., other)| *other != own)
            && is_informative(own)
            // Further sentences have details that the schema lacks.
            && !text.contains(". ")
    };
    let kept = documented.iter().filter(|(name, text, own)| !is_copy(name, text, own));
    kept.map(|(name, text, _)| ((*name).to_owned(), *text)).collect()
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used, reason = "tests may panic")]

    use cfn::ResourceSchema;
    use serde_json::json;

    use super::*;

    #[test]
    fn shared_documentation_yields_only_to_a_distinct_and_informative_description() {
        let kept = |first: &str, second: &str, documented: [&'static str; 2]| {
            let properties = json!({"A": {"description": first}, "B": {"description": second}});
            let schema = ResourceSchema::from_value(json!({"typeName": "AWS::Zoo::Cage", "properties": properties}));
            let documentation = |name: &str| Some(documented[usize::from(name == "B")]);
            without_copies(&schema.unwrap().properties, documentation).into_keys().collect::<String>()
        };
        let cage = "The ARN of the cage.";
        let zoo = "The ARN of the zoo.";
        assert_eq!(kept(cage, zoo, ["An ARN."; 2]), "");
        assert_eq!(kept("ARN", zoo, ["An ARN."; 2]), "A");
        assert_eq!(kept(cage, cage, ["An ARN."; 2]), "AB");
        assert_eq!(kept(cage, zoo, ["An ARN.", "Another ARN."]), "AB");
        assert_eq!(kept(cage, zoo, ["An ARN. It must exist."; 2]), "AB");
    }
}
