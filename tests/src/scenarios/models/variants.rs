//! Program variants whose values trigger a property transform or a known normalization, which random values rarely do.

use std::collections::BTreeMap;
use std::path::Path;

use anyhow::{Context, Result};
use metadata::view::Resource;
use serde::Deserialize;
use serde_json::Value as Json;
use value::{Map, Value};

use crate::harness::binaries::repository;

/// The limit on the variants of one program.
const MAX_VARIANTS: usize = 8;

#[derive(Deserialize)]
struct Transform {
    expression: String,
    cases: Vec<Case>,
}

#[derive(Deserialize)]
struct Case {
    on: Json,
}

#[derive(Deserialize)]
struct Forms {
    namespace: String,
    types: BTreeMap<String, TypeForms>,
}

#[derive(Deserialize)]
struct TypeForms {
    #[serde(default)]
    normalize: Vec<Normalize>,
}

#[derive(Deserialize)]
struct Normalize {
    path: String,
    to: Json,
}

/// The sources of values that the service rewrites.
pub struct Rewrites {
    /// The inputs of the transform vectors, by expression.
    cases: BTreeMap<String, Vec<Json>>,
    /// The emulator's normalization rules, by type.
    forms: BTreeMap<String, Vec<Normalize>>,
}

impl Rewrites {
    pub fn load() -> Result<Self> {
        let transforms: Vec<Transform> = read(&repository().join("tests/vectors/transforms.yaml"))?;
        let inputs = |row: Transform| (unescaped(&row.expression), row.cases.into_iter().map(|case| case.on).collect());
        let mut forms = BTreeMap::new();
        for file in std::fs::read_dir(repository().join("emulator/data/forms"))? {
            let Forms { namespace, types } = read(&file?.path())?;
            forms.extend(types.into_iter().map(|(name, forms)| (format!("AWS::{namespace}::{name}"), forms.normalize)));
        }
        Ok(Self { cases: transforms.into_iter().map(inputs).collect(), forms })
    }
}

fn read<T: serde::de::DeserializeOwned>(path: &Path) -> Result<T> {
    let options = serde_saphyr::options! { strict_booleans: true };
    serde_saphyr::from_str_with_options(&std::fs::read_to_string(path)?, options)
        .with_context(|| format!("reading {}", path.display()))
}

fn unescaped(expression: &str) -> String {
    expression.replace("\\/", "/")
}

/// Returns the variants that differ from `program`: one with letter case swapped, then one per case of the largest
/// rule, up to `MAX_VARIANTS` in all.
pub fn variants_of(rewrites: &Rewrites, resource: Resource, program: &Map) -> Vec<Map> {
    let mut found: Vec<(Vec<String>, Vec<Value>)> = Vec::new();
    for (path, expression) in resource.property_transforms() {
        let cases = lifecycle::compare::transform_alternatives(expression);
        let cases = cases.iter().filter_map(|alternative| rewrites.cases.get(&unescaped(&alternative.text))).flatten();
        let steps: Vec<String> = path.split('/').map(str::to_owned).collect();
        let name = steps.iter().rfind(|step| *step != "*").cloned().unwrap_or_default();
        let values = cases.filter_map(|object| field(object, &name.to_lowercase())).map(value::json::from_json);
        found.push((steps.clone(), values.collect()));
    }
    for Normalize { path, to } in rewrites.forms.get(resource.cfn_type()).into_iter().flatten() {
        let mut steps = path.trim_start_matches("/properties/").split('/').map(str::to_owned).collect::<Vec<_>>();
        let Some(property) = resource.properties().get_cfn(&steps[0]) else { continue };
        steps[0] = property.name().to_owned();
        found.push((steps, affected_values(to)));
    }
    let count = found.iter().map(|(_, values)| values.len() + 1).max().unwrap_or_default().min(MAX_VARIANTS);
    let programs = (0..count).map(|index| {
        let mut program = Value::Object(program.clone());
        for (steps, values) in &found {
            let other = |value: &Value| match index.checked_rem(values.len() + 1)?.checked_sub(1) {
                Some(index) => values.get(index).cloned(),
                None => swap_case(value),
            };
            put(&mut program, steps, &other);
        }
        program.as_object().cloned().unwrap_or_default()
    });
    programs.filter(|other| other != program).collect()
}

/// Values that this normalization affects.
fn affected_values(to: &Json) -> Vec<Value> {
    let strings: &[&str] = match to.as_str() {
        Some("key-arn") => &["1234abcd-12ab-34cd-56ef-1234567890ab", "alias/mine"],
        Some("json-object") => &[r#"{"a":[1,"b"],"c":{"d":true}}"#],
        Some("trailing-dot") => &["a.example.com"],
        Some("no-trailing-dot") => &["a.example.com."],
        Some("no-trailing-slash") => &["a/b/"],
        Some("text") => return vec![Value::Number(7.0), Value::Bool(true)],
        _ => &[],
    };
    strings.iter().map(|text| Value::from(*text)).collect()
}

/// Finds a property by its lowercased name, in nested objects but not in lists.
fn field<'j>(json: &'j Json, name: &str) -> Option<&'j Json> {
    let fields = json.as_object()?;
    let own = fields.iter().find(|(other, _)| other.to_lowercase() == name).map(|(_, field)| field);
    own.or_else(|| fields.values().find_map(|inner| field(inner, name)))
}

/// Replaces the existing values at this path, in which `*` is any list element or map value.
fn put(value: &mut Value, steps: &[String], replacement: &impl Fn(&Value) -> Option<Value>) {
    match (steps.split_first(), value) {
        (None, value) => {
            if let Some(replacement) = replacement(value) {
                *value = replacement;
            }
        }
        (Some((step, rest)), Value::Array(items)) if step == "*" => {
            items.iter_mut().for_each(|item| put(item, rest, replacement));
        }
        (Some((step, rest)), Value::Object(fields)) if step == "*" => {
            fields.values_mut().for_each(|field| put(field, rest, replacement));
        }
        (Some((step, rest)), Value::Object(fields)) => {
            if let Some(field) = fields.get_mut(step) {
                put(field, rest, replacement);
            }
        }
        _ => {}
    }
}

fn swap_case(value: &Value) -> Option<Value> {
    let swapped = |letter: char| match letter.is_ascii_uppercase() {
        true => letter.to_ascii_lowercase(),
        false => letter.to_ascii_uppercase(),
    };
    Some(value.as_str()?.chars().map(swapped).collect::<String>().into())
}
