//! Adds defaults, names and list entries to a model: recorded facts first, then general rules.

use std::collections::HashSet;

use serde_json::{Value, json};

use crate::codec::json;
use crate::config::recorded_facts::{ANY_TYPE, Addition, Behavior, Entries, ModelFacts};
use crate::config::service_data::template::Template;
use crate::entropy::Entropy;
use crate::model::defaults::holds;
use crate::model::synthesize::generate::Generator;
use crate::schema::InstancePath;

/// Enum members that are usually the default, most likely first.
const NEUTRAL_MEMBERS: [&str; 6] = ["DEFAULT", "STANDARD", "NONE", "OFF", "DISABLED", "IPV4"];

/// Fills in a model. On an update, only top-level properties that differ from `before` are affected.
///
/// Declared values are never overwritten, and an addition that would make the model invalid is skipped.
pub(crate) fn apply(facts: &ModelFacts, generator: &Generator<'_>, before: Option<&Value>, model: &mut Value) {
    let behavior = facts.for_type(&generator.resource.name);
    let mut additions = recorded(behavior, model);
    if generator.resource.name.starts_with("AWS::") {
        additions.extend(general(facts, behavior, generator));
    }
    additions.retain(|(path, _)| {
        let property = path.segments().first().and_then(|segment| segment.name()).unwrap_or_default();
        before.is_none_or(|before| before.get(property) != model.get(property))
            && !generator
                .resource
                .write_only
                .iter()
                .any(|write_only| path.segments().starts_with(write_only.segments()))
    });

    let mut try_add = |additions: &[(InstancePath, Addition)]| {
        let mut candidate = model.clone();
        additions.iter().for_each(|(path, addition)| add(generator, path, addition, &mut candidate));
        let is_valid = candidate == *model || generator.validator.model(&candidate).is_ok();
        if is_valid {
            *model = candidate;
        }
        is_valid
    };
    if !try_add(&additions) {
        for addition in additions.chunks(1) {
            try_add(addition);
        }
    }
}

/// For each path, the first recorded value and the first recorded entries whose condition holds.
fn recorded(behavior: Option<&Behavior>, model: &Value) -> Vec<(InstancePath, Addition)> {
    let mut seen = HashSet::new();
    behavior
        .into_iter()
        .flat_map(|behavior| &behavior.additions)
        .filter(|fact| fact.when.as_ref().is_none_or(|when| holds(when, model)))
        .filter(|fact| seen.insert((fact.path.pointer(), matches!(fact.addition, Addition::Entries(_)))))
        .map(|fact| (fact.path.clone(), fact.addition.clone()))
        .collect()
}

/// Likely values for the top-level properties that no recording covers.
fn general(
    facts: &ModelFacts,
    behavior: Option<&Behavior>,
    generator: &Generator<'_>,
) -> Vec<(InstancePath, Addition)> {
    let properties = generator.resource.schema.get("properties").and_then(Value::as_object).into_iter().flatten();
    let mut additions = Vec::new();
    for (name, node) in properties.filter(|(name, _)| behavior.is_none_or(|known| !known.covered.contains(*name))) {
        let Some(path) = InstancePath::parse(&format!("/properties/{name}")) else { continue };
        let shared = facts.for_type(ANY_TYPE).and_then(|any| any.additions.iter().find(|fact| fact.path == path));
        // The second applies only if the schema rejects the first.
        let candidates = [shared.map(|fact| fact.addition.clone()), from_schema(generator, name, node)];
        additions.extend(candidates.into_iter().flatten().map(|addition| (path.clone(), addition)));
    }
    additions
}

/// AWS usually returns omitted lists and maps as empty, booleans as false and enums as a neutral member, and names an
/// unnamed resource.
fn from_schema(generator: &Generator<'_>, name: &str, node: &Value) -> Option<Addition> {
    let keyword = |keyword: &str| generator.resource.keyword(node, keyword);
    let value = match keyword("type")?.as_str()? {
        "array" => json!([]),
        "boolean" => json!(false),
        "object" if keyword("patternProperties").is_some() => json!({}),
        "string" if name.strip_prefix(generator.context.kind).unwrap_or(name) == "Name" => return Some(Addition::Name),
        _ => {
            let members = || json::strings(keyword("enum"));
            json!(
                NEUTRAL_MEMBERS
                    .iter()
                    .find_map(|neutral| members().find(|member| member.eq_ignore_ascii_case(neutral)))?
            )
        }
    };
    Some(Addition::Default(value))
}

fn add(generator: &Generator<'_>, path: &InstancePath, addition: &Addition, model: &mut Value) {
    let mut entropy = generator.context.entropy.within(path.pointer());
    let node = generator.resource.node(path);

    // AWS returns some elements that its own schema rejects; the rest of such a list still applies.
    let mut valid_elements = |elements: &[Value], model: &Value| -> Vec<Value> {
        let item = node.and_then(|node| generator.resource.child(node, None));
        let expanded = elements.iter().filter_map(|element| expand(generator, element, model, &mut entropy));
        expanded.filter(|element| item.is_none_or(|item| generator.validator.accepts(item, element))).collect()
    };

    let value = match addition {
        Addition::Default(Value::Array(elements)) => Some(valid_elements(elements, model).into()),
        Addition::Default(value) => expand(generator, value, model, &mut entropy),
        Addition::Name => node.and_then(|node| generator.name(node, &entropy)),
        Addition::Absent => None,
        Addition::Entries(entries) => {
            let added = valid_elements(&entries.add, model);
            let lists: Vec<String> = path.find(model).into_iter().map(|(pointer, _)| pointer).collect();
            for pointer in lists {
                if let Some(Value::Array(list)) = model.pointer_mut(&pointer) {
                    append_missing(entries, &added, list);
                }
            }
            None
        }
    };

    let Some(value) = value else { return };
    let parents: Vec<String> = path.parent_objects(model).into_iter().map(|(pointer, _)| pointer).collect();
    for pointer in parents {
        if let Some(Value::Object(parent)) = model.pointer_mut(&pointer) {
            parent.entry(path.short_name()).or_insert_with(|| value.clone());
        }
    }
}

fn append_missing(entries: &Entries, added: &[Value], list: &mut Vec<Value>) {
    for entry in added {
        let has_same_key = |other: &Value| entries.key.iter().all(|field| other.get(field) == entry.get(field));
        let is_missing =
            if entries.key.is_empty() { list.len() < entries.min_length } else { !list.iter().any(has_same_key) };
        if is_missing {
            list.push(entry.clone());
        }
    }
}

/// Expands the placeholders in all strings of a value; `None` if it refers to a property that the model lacks.
///
/// A string with other braces is left as it is, such as a JSON document or the log format `${version}`.
fn expand(generator: &Generator<'_>, value: &Value, model: &Value, entropy: &mut Entropy) -> Option<Value> {
    match value {
        Value::String(template) if !template.contains("${") && Template::parse(template).is_ok() => {
            generator.context.fill(template, model, entropy).map(Value::from)
        }
        Value::Array(items) => items.iter().map(|item| expand(generator, item, model, entropy)).collect(),
        Value::Object(fields) => {
            fields.iter().map(|(key, field)| Some((key.clone(), expand(generator, field, model, entropy)?))).collect()
        }
        _ => Some(value.clone()),
    }
}
