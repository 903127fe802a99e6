//! Random types and values with detectable secrets.

use std::collections::BTreeMap;
use std::sync::OnceLock;

use metadata::model::Type;
use metadata::view::Resource;
use serde_json::{Value as Json, json};
use value::{Map, Value};

use crate::support::rng::Random;
use crate::wire::random::{Case, NAME};
use crate::wire::service::models;

const TYPES: u64 = 48;

/// The number of secrets quoted per message.
const QUOTED: usize = 12;

/// A substring of every secret string, in every encoding.
pub(super) const CANARY: &str = "canary";

/// The base of secret numbers, long enough not to occur by chance.
const PIN: u32 = 471_140_000;
/// The prefix that identifies secret numbers.
pub(super) const PINS: &str = "47114";

/// Random types by name.
pub(super) fn cases() -> &'static BTreeMap<String, Case> {
    static CASES: OnceLock<BTreeMap<String, Case>> = OnceLock::new();
    CASES.get_or_init(|| {
        let case = |seed| {
            let mut case = Case::new(seed);
            case.model.token = format!("aws-native:test:Thing{seed}");
            case.model.cfn_type = format!("AWS::Test::Thing{seed}");
            for ty in &mut case.model.types {
                ty.properties.sort_by(|one, other| one.name.cmp(&other.name));
            }
            case.resource = metadata::encode(&case.model).unwrap().leak().into();
            (case.model.cfn_type.clone(), case)
        };
        (0..TYPES).map(case).chain([plain()]).collect()
    })
}

/// A simple type with a string that can be secret.
fn plain() -> (String, Case) {
    let mut made = None;
    let resource = models::resource(|model| {
        model.token = "aws-native:test:Plain".to_owned();
        model.cfn_type = PLAIN.to_owned();
        model.properties = vec![models::prop("alpha", Type::String), models::prop(NAME, Type::String)];
        made = Some(model.clone());
    });
    (PLAIN.to_owned(), Case { resource, model: made.unwrap() })
}

pub(super) const PLAIN: &str = "AWS::Test::Plain";

pub(super) fn find(token: &str) -> Option<Resource> {
    cases().values().map(|case| case.resource).find(|resource| resource.token() == token)
}

/// A schema that rejects every value.
pub(super) fn schema(type_name: &str) -> Option<String> {
    let nothing = json!({
        "enum": ["none"], "pattern": "^none$", "maxLength": 0, "maximum": -1e9, "multipleOf": 3.7, "maxItems": 0,
        "uniqueItems": true, "maxProperties": 0, "patternProperties": {"^none$": {}}, "additionalProperties": false,
        "items": {"$ref": "#/definitions/Nothing"}, "not": {}, "oneOf": [{"required": ["One"]}, {"required": ["Two"]}],
    });
    let properties = cases().get(type_name)?.model.properties.iter();
    let properties: Json =
        properties.map(|property| (property.cfn_name.clone(), json!({"$ref": "#/definitions/Nothing"}))).collect();
    Some(json!({"typeName": type_name, "definitions": {"Nothing": nothing}, "properties": properties}).to_string())
}

/// Replaces some values with secret canaries.
fn with_secrets(value: &mut Value, random: &mut Random, count: &mut u32) {
    if random.once_in(7) {
        canaries(value, random, count);
        *value = Value::secret(std::mem::take(value));
        return;
    }
    match value {
        Value::Object(props) => props.values_mut().for_each(|field| with_secrets(field, random, count)),
        Value::Array(items) => items.iter_mut().for_each(|item| with_secrets(item, random, count)),
        _ => {}
    }
}

fn canaries(value: &mut Value, random: &mut Random, count: &mut u32) {
    match value {
        Value::Object(props) => props.values_mut().for_each(|field| canaries(field, random, count)),
        Value::Array(items) => items.iter_mut().for_each(|item| canaries(item, random, count)),
        Value::String(text) => {
            *count += 1;
            *text = match random.below(5) {
                0 => format!("{CANARY}-{count} \"quoted\" \\ back"),
                1 => format!("first {CANARY}-{count}\n\tsecond-{CANARY}-{count}\n"),
                2 => format!(r#"{{"Key-{count}": "{CANARY}-{count}-é", "List": ["{CANARY}/{count}<&>"]}}"#),
                3 => format!("ü{CANARY}+{count} %"),
                _ => format!("{text}{CANARY}{count}"),
            };
        }
        Value::Number(number) => {
            *count += 1;
            *number = f64::from(PIN + *count);
        }
        _ => {}
    }
}

pub(super) fn inputs(case: &Case, number: u64, count: &mut u32) -> Map {
    let Value::Object(mut inputs) = value::json::from_json(&case.inputs(number)) else {
        panic!("inputs are an object")
    };
    let mut random = Random::new(number);
    for (name, value) in &mut inputs {
        if name != NAME {
            with_secrets(value, &mut random, count);
        }
    }
    inputs
}

/// The secrets as a service may quote them.
pub(super) fn quoted(maps: &[&Map]) -> String {
    fn collect(value: &Value, secret: bool, found: &mut Vec<String>) {
        match value {
            Value::Secret(inner) => collect(inner, true, found),
            Value::Object(props) => props.values().for_each(|field| collect(field, secret, found)),
            Value::Array(items) => items.iter().for_each(|item| collect(item, secret, found)),
            Value::String(text) if secret => {
                let json = Json::from(text.as_str()).to_string();
                found.extend([text.clone(), Json::from(json.as_str()).to_string(), json]);
                let leaves = serde_json::from_str::<Json>(text).unwrap_or_default();
                found.extend(leaves["List"][0].as_str().map(str::to_owned));
            }
            Value::Number(number) if secret => found.push(number.to_string()),
            _ => {}
        }
    }
    let mut found = Vec::new();
    maps.iter().for_each(|map| map.values().for_each(|value| collect(value, false, &mut found)));
    // Sample the secrets, because redaction cost grows with their number.
    let step = found.len().div_ceil(QUOTED).max(1);
    format!("bad: {}", found.into_iter().step_by(step).collect::<Vec<_>>().join(" or "))
}

/// Collects everything outside secret wrappers.
pub(super) fn collect_plaintext(value: &Value, found: &mut String) {
    match value {
        Value::Object(props) => {
            for (name, field) in props {
                found.push_str(name);
                // Unwrap the checkpoint, so that its contents are checked too.
                collect_plaintext(if name == "__inputs" { field.unsecret() } else { field }, found);
            }
        }
        Value::Array(items) => items.iter().for_each(|item| collect_plaintext(item, found)),
        Value::String(text) => found.push_str(text),
        Value::Number(number) => found.push_str(&number.to_string()),
        _ => {}
    }
    found.push('\n');
}

#[test]
fn nested_secrets_from_the_wire_are_collapsed() {
    use protocol::codec::{DecodeOptions, EncodeOptions, decode_value, encode_value};
    use value::Value;

    // Built from wire objects, because the codec never writes nested wrappers.
    let layer = |value: Value| {
        Value::object([
            ("4dabf18193072939515e22adb298388d", "1b47061264138c4ac30d75fd1eb44270".into()),
            ("value", value),
        ])
    };
    let deep = (0..400).fold(Value::object([("TOKEN", "t".into())]), |value, _| layer(value));
    let bytes = encode_value(&deep, EncodeOptions::KEEP);
    let mut state = decode_value(&bytes, DecodeOptions::KEEP).expect("fewer layers than the codec refuses");
    lifecycle::state::collapse_secrets(&mut state);
    assert_eq!(state, Value::secret(Value::object([("TOKEN", "t".into())])));
}
