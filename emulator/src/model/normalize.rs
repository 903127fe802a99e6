//! Applies the normalization rules from service data and model facts.

use std::time::SystemTime;

use serde_json::Value;

use crate::codec::json;
use crate::config::service_data::ServiceData;
use crate::config::service_data::file::{Conversion, Normalize};
use crate::entropy::Entropy;
use crate::model::synthesize::context::Context;
use crate::schema::transform::TransformScope;
use crate::schema::validate::Validator;
use crate::schema::{InstancePath, ResourceType};

/// The properties to normalize.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Part {
    /// Parts of the primary and of additional identifiers.
    Identifiers,
    Others,
}

pub(crate) struct Normalizer<'k> {
    pub(crate) resource: &'k ResourceType,
    pub(crate) validator: &'k Validator<'k>,
    pub(crate) service_data: &'k ServiceData,
    pub(crate) transform_scope: &'k TransformScope<'k>,
}

/// Applies normalization rules, skipping results that the schema rejects.
pub(crate) fn apply(normalizer: &Normalizer<'_>, rules: &[Normalize], part: Part, model: &mut Value) {
    for rule in rules {
        let Some(path) = InstancePath::parse(&rule.path) else { continue };
        let is_identifier =
            normalizer.resource.identifier_paths().any(|identifier| identifier.segments() == path.segments());
        if is_identifier != (part == Part::Identifiers) {
            continue;
        }
        let found: Vec<(String, Value)> =
            path.find(model).into_iter().map(|(pointer, value)| (pointer, value.clone())).collect();
        for (pointer, value) in found {
            let Some(converted) = convert(normalizer, &rule.to, &value, model) else { continue };
            let is_valid =
                normalizer.resource.node(&path).is_none_or(|node| normalizer.validator.accepts(node, &converted));
            if is_valid && let Some(slot) = model.pointer_mut(&pointer) {
                *slot = converted;
            }
        }
    }
}

/// Converts a value. Returns `None` if the conversion does not apply or changes nothing.
fn convert(normalizer: &Normalizer<'_>, conversion: &Conversion, value: &Value, model: &Value) -> Option<Value> {
    let text = value.as_str();
    let new = match conversion {
        Conversion::Lower => Value::from(text?.to_lowercase()),
        Conversion::Upper => Value::from(text?.to_uppercase()),
        Conversion::NoTrailingSlash => Value::from(text?.trim_end_matches('/')),
        Conversion::NoTrailingDot => Value::from(text?.trim_end_matches('.')),
        Conversion::TrailingDot => Value::from(format!("{}.", text?.trim_end_matches('.'))),
        Conversion::TrailingNewline => Value::from(format!("{}\n", text?.trim_end_matches('\n'))),
        Conversion::NameOfArn => {
            Value::from(text?.strip_prefix("arn:")?.splitn(5, ':').nth(4)?.split_once([':', '/'])?.1)
        }
        Conversion::ReformattedJson => Value::from(format!("{:#}", json::parse(text?).ok()?)),
        Conversion::Alias { from, to } => (text? == from).then(|| Value::from(to.as_str()))?,
        Conversion::JsonObject => json::parse(text?).ok().filter(Value::is_object)?,
        Conversion::JsonText if value.is_object() || value.is_array() => Value::from(value.to_string()),
        Conversion::JsonText => return None,
        Conversion::Text if value.is_boolean() || value.is_number() => Value::from(value.to_string()),
        Conversion::Text => return None,
        Conversion::Arn(template) => {
            let text = text.filter(|text| !text.starts_with("arn:") && !text.is_empty())?;
            Value::from(expand(normalizer, template.text(), text, model)?)
        }
        Conversion::KeyArn => {
            let text = text.filter(|text| !text.is_empty())?;
            let template = match text.strip_prefix("alias/") {
                // An alias always resolves to the same key.
                Some(_) => "arn:{partition}:kms:{region}:{account}:key/{uuid}".to_owned(),
                None if text.starts_with("arn:") => return None,
                None => format!("arn:{{partition}}:kms:{{region}}:{{account}}:key/{text}"),
            };
            Value::from(expand(normalizer, &template, text, model)?)
        }
    };

    (new != *value).then_some(new)
}

/// Expands a template. Within a seed and scope, its random parts depend only on `text`.
fn expand(normalizer: &Normalizer<'_>, template: &str, text: &str, model: &Value) -> Option<String> {
    let TransformScope { seed, scope } = normalizer.transform_scope;
    let key = Value::from(text);
    let context = Context::new(
        normalizer.service_data,
        scope,
        &normalizer.resource.name,
        (*seed, &key, 0),
        SystemTime::UNIX_EPOCH,
    );
    let mut entropy = Entropy::new(&["form", &seed.to_string(), &scope.account, &scope.region, text]);
    // Expose the input as `{value}`.
    let mut with_value = model.clone();
    with_value.as_object_mut()?.insert("value".to_owned(), key.clone());
    context.fill(template, &with_value, &mut entropy)
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used, reason = "tests may panic")]

    use serde_json::json;

    use super::*;
    use crate::api::scope::Scope;
    use crate::config::service_data::template::Template;
    use crate::schema::patterns::Patterns;

    #[test]
    fn values_are_normalized() {
        let any = json!({});
        let schema = json!({
            "properties": {"Name": any, "Path": any, "Zone": any, "Doc": any, "Text": any, "Map": {"additionalProperties": any}, "Cluster": any, "Key": any, "Narrow": {"pattern": "^[A-Z]+$", "type": "string"}},
            "primaryIdentifier": ["/properties/Name"],
        });
        let resource = ResourceType::new("AWS::B::C".to_owned(), schema);
        let (patterns, service_data) = (Patterns::default(), ServiceData::load().unwrap());
        let validator = Validator::new(&resource, &patterns);
        let scope = Scope::new("123456789012", "eu-west-1");
        let transform_scope = TransformScope { seed: 1, scope: &scope };
        let normalizer = Normalizer {
            resource: &resource,
            validator: &validator,
            service_data: &service_data,
            transform_scope: &transform_scope,
        };
        let cluster = Template::parse("arn:{partition}:ecs:{region}:{account}:cluster/{value}").unwrap();
        let check = |path: &str, to: Conversion, part: Part, given: Value, expected: Value| {
            let mut model = given.clone();
            apply(&normalizer, &[Normalize { path: format!("/properties/{path}"), to }], part, &mut model);
            assert_eq!(model, expected, "{path} {given}");
        };
        let others = Part::Others;
        check("Name", Conversion::Lower, Part::Identifiers, json!({"Name": "Db"}), json!({"Name": "db"}));
        check("Name", Conversion::Lower, others, json!({"Name": "Db"}), json!({"Name": "Db"}));
        check("Path", Conversion::Lower, Part::Identifiers, json!({"Path": "P"}), json!({"Path": "P"}));
        check("Path", Conversion::NoTrailingSlash, others, json!({"Path": "/a/"}), json!({"Path": "/a"}));
        check("Zone", Conversion::TrailingDot, others, json!({"Zone": "a.b"}), json!({"Zone": "a.b."}));
        check("Zone", Conversion::NoTrailingDot, others, json!({"Zone": "a.b."}), json!({"Zone": "a.b"}));
        check("Zone", Conversion::Upper, others, json!({"Zone": 5}), json!({"Zone": 5}));
        check("Doc", Conversion::JsonObject, others, json!({"Doc": "{\"a\":1}"}), json!({"Doc": {"a": 1}}));
        check("Doc", Conversion::JsonObject, others, json!({"Doc": "schema: yaml"}), json!({"Doc": "schema: yaml"}));
        check("Text", Conversion::JsonText, others, json!({"Text": {"a": 1}}), json!({"Text": "{\"a\":1}"}));
        check(
            "Map/*",
            Conversion::Text,
            others,
            json!({"Map": {"a": true, "b": 1, "c": "x"}}),
            json!({"Map": {"a": "true", "b": "1", "c": "x"}}),
        );
        check("Narrow", Conversion::Lower, others, json!({"Narrow": "A"}), json!({"Narrow": "A"}));
        let arn = "arn:aws:ecs:eu-west-1:123456789012:cluster/c";
        check("Cluster", Conversion::Arn(cluster.clone()), others, json!({"Cluster": "c"}), json!({"Cluster": arn}));
        check("Cluster", Conversion::Arn(cluster), others, json!({"Cluster": arn}), json!({"Cluster": arn}));
        let key = "arn:aws:kms:eu-west-1:123456789012:key/k";
        check("Key", Conversion::KeyArn, others, json!({"Key": "k"}), json!({"Key": key}));
        check("Key", Conversion::KeyArn, others, json!({"Key": key}), json!({"Key": key}));
        let mut aliased = json!({"Key": "alias/aws/s3"});
        let rule = [Normalize { path: "/properties/Key".to_owned(), to: Conversion::KeyArn }];
        apply(&normalizer, &rule, others, &mut aliased);
        let mut again = json!({"Key": "alias/aws/s3"});
        apply(&normalizer, &rule, others, &mut again);
        assert!(aliased["Key"].as_str().unwrap().len() == key.len() - 1 + 36 && aliased == again, "{aliased}");
    }
}
