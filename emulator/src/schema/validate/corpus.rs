//! Differential tests against Python's `jsonschema`, using generated models and single mutations of them.
//!
//! `EMULATOR_CORPUS=FILE` writes the models and our verdicts as JSON lines for `make emulator-differential`. A sample
//! of Python's verdicts is stored in `tests/vectors/verdicts.jsonl`.
//!
//! Both sides ignore `enumCaseInsensitive`, and `pattern` and `format`, whose dialects differ and which have their own
//! vectors.

#![allow(clippy::unwrap_used, clippy::disallowed_methods, reason = "tests may panic, print and read the environment")]

use std::io::Write;
use std::path::PathBuf;
use std::time::SystemTime;

use serde_json::{Value, json};

use super::Validator;
use crate::api::scope::Scope;
use crate::config::service_data::ServiceData;
use crate::entropy::Entropy;
use crate::model::synthesize::context::Context;
use crate::model::synthesize::sample::{Size, sample};
use crate::schema::library::SchemaSource;
use crate::schema::patterns::Patterns;
use crate::schema::stale::assert_few_stale;
use crate::schema::{Handler, Library, ResourceType};

const FOLDER: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../cf-schemas/download/resources");
const VERDICTS: &str = include_str!("../../../../tests/vectors/verdicts.jsonl");
/// Every `STEP`th type is sampled, but only `FEW` types unless the corpus is written.
const STEP: usize = 3;
const FEW: usize = 40;

/// A named mutation.
type Change = (&'static str, fn(&Value, &Value, &mut Entropy) -> Option<Value>);

const CHANGES: [Change; 10] = [
    ("without", |_, value, entropy| without_member(value, entropy)),
    ("another-key", |_, value, _| Some(with_member(value.as_object()?, "Zz9", json!(1)))),
    ("another-type", |_, value, _| match value {
        Value::String(_) => Some(json!(1)),
        Value::Number(_) | Value::Bool(_) => Some(json!("1")),
        Value::Array(_) => Some(json!({})),
        Value::Object(_) => Some(json!([])),
        Value::Null => None,
    }),
    ("null", |_, _, _| Some(Value::Null)),
    ("fraction", |_, value, _| value.as_i64().and_then(|number| serde_json::from_str(&format!("{number}.0")).ok())),
    ("below", |node, value, _| below(node, value)),
    ("above", |node, value, _| above(node, value)),
    ("no-member", |node, _, _| node.get("enum").map(|_| json!("no such member"))),
    ("twice", |_, value, _| {
        let items = value.as_array().filter(|items| !items.is_empty())?;
        Some(Value::Array([items.as_slice(), &items[..1]].concat()))
    }),
    ("empty", |_, value, _| match value {
        Value::String(_) => Some(json!("")),
        Value::Array(_) => Some(json!([])),
        Value::Object(_) => Some(json!({})),
        _ => None,
    }),
];

fn with_member(fields: &serde_json::Map<String, Value>, name: &str, value: Value) -> Value {
    let mut fields = fields.clone();
    fields.insert(name.to_owned(), value);
    Value::Object(fields)
}

fn without_member(value: &Value, entropy: &mut Entropy) -> Option<Value> {
    let mut fields = value.as_object().filter(|fields| !fields.is_empty())?.clone();
    let name = fields.keys().nth(entropy.below(fields.len()))?.clone();
    fields.remove(&name);
    Some(Value::Object(fields))
}

/// A value that is one below its bound.
fn below(node: &Value, value: &Value) -> Option<Value> {
    let bound = |keyword: &str| node.get(keyword).and_then(Value::as_u64).filter(|bound| *bound > 0);
    match value {
        Value::String(text) => Some(Value::String(text.chars().take(bound("minLength")? as usize - 1).collect())),
        Value::Array(items) => {
            Some(Value::Array(items.iter().take(bound("minItems")? as usize - 1).cloned().collect()))
        }
        Value::Number(_) => Some(Value::from(node.get("minimum")?.as_i64()? - 1)),
        _ => None,
    }
}

/// A value that is one above its bound.
fn above(node: &Value, value: &Value) -> Option<Value> {
    let bound = |keyword: &str| node.get(keyword).and_then(Value::as_u64).filter(|bound| *bound < 3_000);
    match value {
        Value::String(_) => Some(Value::String("a".repeat(bound("maxLength")? as usize + 1))),
        Value::Array(items) => {
            Some(Value::Array(items.iter().cycle().take(bound("maxItems")? as usize + 1).cloned().collect()))
        }
        Value::Number(_) => Some(Value::from(node.get("maximum")?.as_i64()?.checked_add(1)?)),
        _ => None,
    }
}

/// Removes the keywords that the two validators interpret differently.
fn common(schema: &Value) -> Value {
    match schema {
        Value::Object(fields) => fields
            .iter()
            .filter(|(name, value)| !(["pattern", "format"].contains(&name.as_str()) && value.is_string()))
            .filter(|(name, _)| *name != "enumCaseInsensitive")
            .map(|(name, value)| (name.clone(), common(value)))
            .collect(),
        Value::Array(items) => items.iter().map(common).collect(),
        other => other.clone(),
    }
}

/// Collects the pointers of declared properties and first elements, each with its resolved schema node.
fn locations<'n>(
    resource: &'n ResourceType,
    node: &'n Value,
    value: &Value,
    at: &str,
    found: &mut Vec<(String, &'n Value)>,
) {
    let mut target = node;
    while let Some(next) = resource.reference(target) {
        target = next;
    }
    found.push((at.to_owned(), target));
    match value {
        Value::Object(fields) => {
            for (name, field) in fields {
                if let Some(child) = resource.child(node, Some(name)) {
                    locations(resource, child, field, &format!("{at}/{}", cfn::escape_token(name)), found);
                }
            }
        }
        Value::Array(items) => {
            if let (Some(child), Some(first)) = (resource.keyword(node, "items"), items.first()) {
                locations(resource, child, first, &format!("{at}/0"), found);
            }
        }
        Value::Null | Value::Bool(_) | Value::Number(_) | Value::String(_) => {}
    }
}

/// Returns a type's models, each with the name of its mutation.
fn models(resource: &ResourceType, context: &Context<'_>, patterns: &Patterns) -> Vec<(&'static str, Value)> {
    let mut models = Vec::new();
    for (name, size) in [("small", Size::Minimal), ("large", Size::Maximal)] {
        let Some(state) = sample(resource, patterns, context, size) else { continue };
        models.push((name, state.clone()));
        let mut found = Vec::new();
        locations(resource, &resource.schema, &state, "", &mut found);
        for (name, change) in CHANGES {
            let mut entropy = context.entropy.within(name);
            // Try random locations until the mutation applies.
            for _ in 0..12 {
                let Some((at, node)) = found.get(entropy.below(found.len())) else { break };
                let Some(changed) = state.pointer(at).and_then(|value| change(node, value, &mut entropy)) else {
                    continue;
                };
                let mut model = state.clone();
                let Some(location) = model.pointer_mut(at) else { continue };
                *location = changed;
                models.push((name, model));
                break;
            }
        }
    }
    models
}

#[test]
fn differential_corpus_is_generated() {
    let folder = PathBuf::from(FOLDER);
    let file = std::env::var_os("EMULATOR_CORPUS");
    let library = Library::load(&SchemaSource::Path(folder)).expect("run `make generate` first");
    let (service_data, scope, patterns) =
        (ServiceData::load().unwrap(), Scope::new("123456789012", "us-east-1"), Patterns::default());
    let names: Vec<&str> = library.type_names().collect();
    let wanted = if file.is_some() { names.len() } else { FEW };
    let (mut lines, mut accepted) = (Vec::new(), 0);
    for type_name in names.iter().step_by(STEP).take(wanted) {
        let resource = library.get(type_name).unwrap();
        if !resource.has(Handler::Create) {
            continue;
        }
        let context = Context::new(&service_data, &scope, type_name, (7, &Value::Null, 0), SystemTime::UNIX_EPOCH);
        let comparable = ResourceType::new(resource.name.clone(), common(&resource.schema));
        for (change, model) in models(&resource, &context, &patterns) {
            let verdict = Validator::new(&comparable, &patterns).model(&model);
            accepted += usize::from(verdict.is_ok());
            let text = verdict.err();
            lines.push(json!({"type": type_name, "change": change, "model": model, "text": text}).to_string());
        }
    }
    assert!(accepted * 10 > lines.len() && accepted * 10 < lines.len() * 9, "{accepted} of {} accepted", lines.len());
    if let Some(file) = file {
        let mut file = std::fs::File::create(file).unwrap();
        lines.iter().for_each(|line| writeln!(file, "{line}").unwrap());
    }
}

#[test]
fn verdicts_match_the_reference_validator() {
    let folder = PathBuf::from(FOLDER);
    let library = Library::load(&SchemaSource::Path(folder)).expect("run `make generate` first");
    let patterns = Patterns::default();
    let (mut count, mut wrong) = (0, Vec::new());
    for line in VERDICTS.lines() {
        let case: Value = serde_json::from_str(line).unwrap();
        let (type_name, model) = (case["type"].as_str().unwrap(), &case["model"]);
        let Some(resource) = library.get(type_name) else {
            wrong.push(format!("unknown type {type_name}"));
            continue;
        };
        let comparable = ResourceType::new(resource.name.clone(), common(&resource.schema));
        let verdict = Validator::new(&comparable, &patterns).model(model);
        if verdict.is_ok() != case["valid"].as_bool().unwrap() {
            wrong.push(format!("{type_name} {model}: {verdict:?}"));
        }
        count += 1;
    }
    assert_few_stale(&wrong, count);
    assert!(count >= 300, "{count} verdicts");
}
