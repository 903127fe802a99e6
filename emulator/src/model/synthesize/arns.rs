//! Builds resource ARNs from the formats in the Service Authorization Reference.
//!
//! Its placeholders rarely match property names: `${DbInstanceName}` is `DBInstanceIdentifier`. Each is resolved by
//! name, then by likely synonyms, then by position in the primary identifier. The last one may fall back to the
//! resource's own name or ID. The rest get a random ID.

use serde_json::{Map, Value};

use super::generate::Generator;
use super::placeholders::{last, scalar_string};
use crate::entropy::Entropy;
use crate::schema::InstancePath;

/// Returns the resource's own ARN, or `None` if `path` is another property, the type has no ARN format or the schema
/// rejects every candidate.
pub(super) fn own(generator: &Generator<'_>, path: &InstancePath, model: &Value) -> Option<Value> {
    let resource = generator.resource;
    let is_identifier = resource.is_primary_identifier(path);
    if path.segments().len() != 1 || !is_own(generator.context.kind, path.short_name(), is_identifier) {
        return None;
    }
    let template = generator.context.service_data.arn(&resource.name)?.text();
    let fields = model.as_object()?;
    let node = resource.node(path);
    let entropy = generator.context.entropy.within("own id");
    let candidates =
        ID_FORMATS.iter().filter_map(|format| fill(generator, template, fields, format(&mut entropy.clone())));
    candidates.map(Value::String).find(|arn| node.is_none_or(|node| generator.validator.accepts(node, arn)))
}

/// Generators for common ID formats.
const ID_FORMATS: [fn(&mut Entropy) -> String; 7] = [
    |entropy| entropy.uuid(),
    |entropy| entropy.lower(20),
    |entropy| entropy.hex(32),
    |entropy| entropy.lower(10),
    |entropy| entropy.upper(20),
    |entropy| entropy.hex(17),
    |entropy| entropy.digits(12),
];

/// Whether a property that ends in `Arn` is the resource's own ARN: `Arn`, `ResourceArn`, a name that overlaps the
/// type's (`TopicArn`), or an identifier.
fn is_own(kind: &str, property: &str, is_identifier: bool) -> bool {
    let (kind, property) = (kind.to_ascii_lowercase(), property.to_ascii_lowercase());
    let Some(stem) = property.strip_suffix("arn") else { return false };
    let kind = kind.strip_suffix("v2").or_else(|| kind.strip_suffix("custom")).unwrap_or(&kind);
    let is_named = stem.is_empty() || stem == "resource" || kind.ends_with(stem) || stem.ends_with(kind);
    // An execution ARN differs from the resource's ARN.
    is_identifier || (is_named && !stem.starts_with("execute"))
}

/// Expands an ARN format, using `random_id` for unresolved placeholders.
fn fill(generator: &Generator<'_>, template: &str, fields: &Map<String, Value>, random_id: String) -> Option<String> {
    let scope = generator.context.scope;
    let placeholder_names = placeholder_names(template);
    let mut index = 0;
    let mut text = String::new();
    let mut rest = template;
    while let Some((before, after)) = rest.split_once('{') {
        let (word, after) = after.split_once('}')?;
        text.push_str(before);
        match word {
            "partition" => text.push_str(scope.partition()),
            "region" => text.push_str(&scope.region),
            "account" => text.push_str(&scope.account),
            word => {
                let placeholder = Placeholder { word, index, count: placeholder_names.len() };
                text.push_str(&segment(generator, fields, &placeholder).unwrap_or_else(|| random_id.clone()));
                index += 1;
            }
        }
        rest = after;
    }
    text.push_str(rest);
    Some(text)
}

/// Returns the placeholders for names and IDs.
fn placeholder_names(template: &str) -> Vec<&str> {
    let placeholders = template.split('{').skip(1).filter_map(|part| part.split_once('}'));
    placeholders.map(|(word, _)| word).filter(|word| !["partition", "region", "account"].contains(word)).collect()
}

/// Returns the last placeholder if it denotes a name.
pub(super) fn name_word(template: &str) -> Option<&str> {
    placeholder_names(template).last().copied().filter(|word| word.ends_with("Name"))
}

/// A placeholder and its position.
struct Placeholder<'a> {
    word: &'a str,
    index: usize,
    count: usize,
}

/// Resolves a placeholder from the model or the resource's name.
fn segment(generator: &Generator<'_>, fields: &Map<String, Value>, placeholder: &Placeholder<'_>) -> Option<String> {
    let property = |name: &str| {
        let value = fields.iter().find(|(known, _)| known.eq_ignore_ascii_case(name)).map(|(_, value)| value)?;
        let text = scalar_string(value).filter(|text| !text.is_empty())?;
        // A parent may be referenced by ARN, but the format needs its name.
        Some(if text.starts_with("arn:") { last(&text).to_owned() } else { text })
    };

    let word = placeholder.word;
    let kind = generator.context.kind;
    if let Some(stem) = word.strip_suffix("NameWithPath") {
        let name = property(&format!("{stem}Name")).unwrap_or_else(|| generator.own_name.clone());
        let path = property("Path").unwrap_or_default();
        return Some(format!("{}{name}", path.trim_start_matches('/')));
    }
    if let Some(word) = word.strip_suffix("WithoutLeadingSlash") {
        let name = property(word).or_else(|| property("Name")).unwrap_or_else(|| generator.own_name.clone());
        return Some(name.trim_start_matches('/').to_owned());
    }

    let stem = ["Identifier", "Name", "Id"].iter().find_map(|ending| word.strip_suffix(ending)).unwrap_or(word);
    let by_word = || {
        let others = ["Name", "Id", "Identifier", "Arn", ""].map(|ending| format!("{stem}{ending}"));
        property(word).or_else(|| others.iter().find_map(|name| property(name)))
    };
    let parts = &generator.resource.primary_identifier;
    let by_position = || {
        let part = parts
            .get(placeholder.index)
            .filter(|part| parts.len() == placeholder.count && part.segments().len() == 1)?;
        // An ARN in the identifier may be the value being generated.
        property(part.short_name()).filter(|_| !part.short_name().to_ascii_lowercase().ends_with("arn"))
    };

    // The last placeholder stands for the resource itself, and earlier ones for its parents.
    let is_last = placeholder.index + 1 == placeholder.count;
    let own = || {
        let endings: &[&str] = if word.ends_with("Name") { &["Name"] } else { &["Id", "Identifier"] };
        let typed_names = endings.iter().flat_map(|ending| [format!("{kind}{ending}"), (*ending).to_owned()]);
        typed_names.into_iter().find_map(|name| property(&name))
    };
    let by_word = || by_word().filter(|_| !stem.is_empty() || !word.ends_with("Name"));

    if stem.is_empty() || word == "ResourceId" || word == "ResourcePath" {
        return own().or_else(by_position).or_else(|| named(generator, word));
    }
    by_word().or_else(by_position).or_else(|| is_last.then(|| own().or_else(|| named(generator, word))).flatten())
}

/// Falls back to the resource's name for name placeholders, and for IDs unless only an ARN identifies the resource.
fn named(generator: &Generator<'_>, word: &str) -> Option<String> {
    let has_non_arn_identifier = generator.resource.primary_identifier.iter().any(|part| {
        let name = part.short_name().to_ascii_lowercase();
        !name.ends_with("arn")
    });
    (word.ends_with("Name") || has_non_arn_identifier).then(|| generator.own_name.clone())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn own_arns_are_distinguished_from_references() {
        for (kind, property, is_identifier, expected) in [
            ("Topic", "TopicArn", false, true),
            ("Queue", "Arn", false, true),
            ("AutomationRule", "RuleArn", false, true),
            ("ConnectorV2", "ConnectorArn", false, true),
            ("ClusterSnapshot", "DBClusterSnapshotArn", false, true),
            ("Runtime", "AgentRuntimeArn", false, true),
            ("Api", "ExecuteApiArn", false, false),
            ("Cluster", "MasterPasswordSecretArn", false, false),
            ("Monitor", "AnyArn", true, true),
            ("Queue", "Url", true, true),
        ] {
            let is_arn = property.ends_with("Arn");
            assert_eq!(is_own(kind, property, is_identifier), expected && is_arn, "{kind} {property}");
        }
    }

    #[test]
    fn placeholders_are_extracted_from_formats() {
        let format = "arn:{partition}:x:{region}:{account}:a/{ApiId}/stage/{StageName}";
        assert_eq!(placeholder_names(format), ["ApiId", "StageName"]);
        assert_eq!((name_word(format), name_word("arn:{partition}:x:::{Id}")), (Some("StageName"), None));
    }
}
