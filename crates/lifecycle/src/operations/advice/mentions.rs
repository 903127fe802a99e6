//! Extracts property paths and request fields from AWS error messages.
//!
//! Cloud Control writes `#/Rules/0/Status` or `/properties/Rules/*/Status` where a program has `rules[0].status`.

use metadata::view::{Properties, Resource, Type};

use crate::cloud::message_patterns::BOILERPLATE;
use crate::model::resource_type::is_extension;

/// Generous: AWS messages have at most 2,048 characters.
const MAX_SEARCHED_BYTES: usize = 16 * 1024;

const POINTER_PREFIXES: [&str; 2] = ["#/", "/properties/"];

/// Returns the distinct properties that a message mentions, as Pulumi paths.
pub(super) fn properties(resource: Resource, message: &str) -> Vec<String> {
    let message = &message[..message.floor_char_boundary(MAX_SEARCHED_BYTES)];
    let mut found: Vec<String> = Vec::new();

    let mut rest = message;
    while let Some((at, prefix_length)) =
        POINTER_PREFIXES.iter().filter_map(|prefix| Some((rest.find(prefix)?, prefix.len()))).min()
    {
        let pointer = &rest[at + prefix_length..];
        let end = pointer.find(|character: char| !is_pointer_char(character)).unwrap_or(pointer.len());
        let (pointer, after) = pointer.split_at(end);
        rest = after;
        let pointer = pointer.trim_end_matches('.');
        if let Some(path) = path(resource.properties(), pointer.strip_prefix("properties/").unwrap_or(pointer)) {
            add(&mut found, path);
        }
    }

    // A missing property is named separately from its parent.
    for (before, after) in message.match_indices("required key [").map(|(at, key)| message.split_at(at + key.len())) {
        let Some((key, _)) = after.split_once(']') else { continue };
        let before = before.trim_end_matches("required key [").trim_end().trim_end_matches(':');
        let pointer = before.rsplit(|character: char| !(is_pointer_char(character) || character == '#')).next();
        let pointer = pointer.and_then(|pointer| pointer.strip_prefix('#')).unwrap_or_default().trim_start_matches('/');
        let key_pointer = if pointer.is_empty() { key.to_owned() } else { format!("{pointer}/{key}") };
        if let Some(path) = path(resource.properties(), &key_pointer) {
            // Report the missing property instead of its parent.
            let parent = self::path(resource.properties(), pointer);
            found.retain(|other| Some(other) != parent.as_ref());
            add(&mut found, path);
        }
    }

    found
}

/// Returns the paths with a name that the message contains, in any case and spacing: `keySchema[0]` for "Key schema".
pub(super) fn among<'p>(mut paths: Vec<&'p str>, message: &str, cfn_type: &str) -> Vec<&'p str> {
    let message = &message[..message.floor_char_boundary(MAX_SEARCHED_BYTES)];
    let message = message.replace(cfn_type, "").to_lowercase();
    let message = BOILERPLATE.iter().fold(message, |message, phrase| message.replace(phrase, ""));
    let words: Vec<&str> =
        message.split(|character: char| !character.is_alphanumeric()).filter(|word| !word.is_empty()).collect();
    paths.retain(|path| {
        let mut names = path.split('.').filter_map(|segment| segment.split('[').next()).filter(|name| !name.is_empty());
        names.any(|name| (0..words.len()).any(|start| spells(&words[start..], &name.to_lowercase())))
    });
    paths
}

/// The last property name of a path.
pub(super) fn last_name(path: &str) -> &str {
    path.rsplit('.').next().unwrap_or(path)
}

/// A property's path as the program spells it. An `ExtensionResource` has all properties inside one input.
pub(super) fn as_input(resource: Resource, path: &str) -> String {
    if is_extension(resource.token()) { format!("properties.{path}") } else { path.to_owned() }
}

/// Whether the first few words, joined, are `name`.
fn spells(words: &[&str], mut name: &str) -> bool {
    for word in words {
        match name.strip_prefix(word) {
            Some("") => return true,
            Some(rest) => name = rest,
            None => break,
        }
    }
    false
}

fn add(found: &mut Vec<String>, path: String) {
    if !found.contains(&path) {
        found.push(path);
    }
}

fn is_pointer_char(character: char) -> bool {
    character.is_ascii_alphanumeric() || matches!(character, '/' | '_' | '-' | '.' | '*' | '~')
}

/// Converts the declared part of a JSON pointer to a Pulumi path. Returns `None` if its first segment is undeclared.
pub(super) fn path(properties: Properties, pointer: &str) -> Option<String> {
    let mut segments = pointer.split('/').filter(|segment| !segment.is_empty());
    let first = properties.get_cfn(segments.next()?)?;
    let mut path = first.name().to_owned();
    let mut ty = first.ty();
    for segment in segments {
        let Some((step, child_type)) = step(ty, segment) else { break };
        path.push_str(&step);
        ty = child_type;
    }
    Some(path)
}

/// Returns the Pulumi syntax and the type of one segment, if the schema declares it.
fn step(ty: Type, segment: &str) -> Option<(String, Type)> {
    let is_index = segment.bytes().all(|byte| byte.is_ascii_digit());
    match ty {
        Type::Object(object) => {
            let property = object.properties().get_cfn(segment)?;
            Some((format!(".{}", property.name()), property.ty()))
        }
        Type::Array(element) if is_index || segment == "*" => Some((format!("[{segment}]"), element.get())),
        Type::Map(element) => Some((format!("[{segment:?}]"), element.get())),
        Type::Union(arms) => arms.iter().find_map(|arm| step(arm, segment)),
        Type::Any | Type::Array(_) | Type::Boolean | Type::Enum(_) | Type::Integer | Type::Number | Type::String => {
            None
        }
    }
}

/// Returns the request field that failed Cloud Control's validation, such as `roleArn`.
pub(super) fn request_field(message: &str) -> Option<&str> {
    let (before, _) = message.split_once("' failed to satisfy constraint")?;
    before.rsplit_once("at '").map(|(_, field)| field)
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)] // a failed unwrap is the test's failure
    use metadata::model::{self, Property, Type as Model};

    use super::*;

    fn thing() -> Resource {
        let property = |name: &str, cfn_name: &str, ty| Property {
            name: name.to_owned(),
            cfn_name: cfn_name.to_owned(),
            ty,
            ..Property::default()
        };
        let rule = model::ObjectType {
            token: "aws-native:test:Rule".to_owned(),
            properties: vec![
                property("labels", "Labels", Model::Map(Box::new(Model::String))),
                property("sseAlgorithm", "SSEAlgorithm", Model::String),
                property("status", "Status", Model::String),
            ],
        };
        let rules = Model::Array(Box::new(Model::Object(0)));
        let model = model::Resource {
            cfn_type: "AWS::Test::Thing".to_owned(),
            properties: vec![
                property("first", "First", Model::Union(vec![Model::String, Model::Object(0)])),
                property("name", "Name", Model::String),
                property("policy", "Policy", Model::Any),
                property("rules", "Rules", rules),
            ],
            types: vec![rule],
            ..Default::default()
        };
        metadata::encode(&model).unwrap().leak().into()
    }

    #[test]
    fn pointers_become_pulumi_paths() {
        for (message, expected) in [
            ("Model validation failed (#/Name: failed validation constraint for keyword [pattern])", &["name"][..]),
            ("#/Rules/0/Status: #: only 1 subschema matches out of 2\n#/Rules/0/Status: x", &["rules[0].status"]),
            (
                "readOnlyProperties [/properties/Rules/*/SSEAlgorithm, /properties/Name] cannot be updated",
                &["rules[*].sseAlgorithm", "name"],
            ),
            ("#/First/Labels/a-b: expected type: String, found: Integer", &["first.labels[\"a-b\"]"]),
            ("#/Policy/Statement/0: not valid.", &["policy"]),
            ("#: required key [Name] not found\n#: required key [Policy] not found", &["name", "policy"]),
            ("(#/Rules/1: required key [Status] not found)", &["rules[1].status"]),
            ("#: extraneous key [Nope] is not permitted", &[]),
            ("#/properties/Name: x", &["name"]),
            ("#/Nope/Name: x", &[]),
            ("required key [", &[]),
            ("nothing is named", &[]),
            ("", &[]),
        ] {
            assert_eq!(properties(thing(), message), expected, "{message}");
        }
    }

    #[test]
    fn request_fields_are_recognized() {
        for (message, expected) in [
            (
                "1 validation error detected: Value 'x' at 'roleArn' failed to satisfy constraint: Member must satisfy \
                 regular expression pattern: arn:.+",
                Some("roleArn"),
            ),
            ("Value at 'desiredState' failed to satisfy constraint: Member must have length", Some("desiredState")),
            ("Model validation failed (#/Name: x)", None),
            ("' failed to satisfy constraint", None),
        ] {
            assert_eq!(request_field(message), expected, "{message}");
        }
    }
}
