//! Generates the values that a service assigns: names, IDs, ARNs, endpoints, timestamps and statuses.
//!
//! Random values are reproducible: they derive from the `Context` and the model.

mod arns;
mod candidates;
pub(crate) mod context;
mod counts;
mod elements;
pub(crate) mod generate;
mod nested_ids;
mod objects;
mod on_update;
mod placeholders;
mod rules;
pub(crate) mod sample;
#[cfg(test)]
mod tests;

use serde_json::{Map, Value};

use self::context::Context;
use self::generate::Generator;
use self::rules::{RuleResult, by_common_rule, by_rule};
use crate::codec::json;
use crate::config::service_data::file::ValueRule;
use crate::entropy::Entropy;
use crate::model::identifier;
use crate::schema::patterns::Patterns;
use crate::schema::validate::Validator;
use crate::schema::{InstancePath, ResourceType};

/// Adds missing service-generated values to a model, and removes those whose `{?Name}` condition no longer holds.
///
/// Omitted identifiers and names used in the ARN are generated. Of the other read-only values without a template,
/// nested ones are added only if their parent exists, and optional lists and failure details are omitted.
pub(crate) fn complete(resource: &ResourceType, patterns: &Patterns, context: &Context<'_>, model: &mut Value) {
    let mut generator = generator(resource, patterns, context);
    for path in &resource.primary_identifier {
        if !resource.is_read_only(path) && !resource.is_optional_part(path) && path.get(model).is_none() {
            let entropy = context.entropy.within(path.pointer());
            let value = from_service_data(&generator, path, model)
                .or_else(|| generator.name(resource.node(path)?, &entropy))
                .or_else(|| generator.value(resource.node(path)?, path.short_name(), &entropy))
                .unwrap_or_else(|| Value::String(entropy.clone().lower(20)));
            path.set(model, value);
        }
    }

    add_templated_inputs(&generator, model);
    name_by_arn(&generator, model);
    generator.own_name = own_name(resource, context, model);

    // Generate IDs and names first, because ARNs and endpoints contain them.
    let is_arn = |path: &InstancePath| path.short_name().to_ascii_lowercase().ends_with("arn");
    for path in
        resource.read_only.iter().filter(|path| path.segments().len() == 1 && !is_arn(path) && is_id_or_name(path))
    {
        add(&generator, path, model, false);
        generator.own_name = own_name(resource, context, model);
    }
    for path in resource.read_only.iter().filter(|path| path.segments().len() == 1 && is_arn(path)) {
        add(&generator, path, model, false);
    }

    // Two passes, because one template may use the result of another.
    for _ in 0..2 {
        add_templated_fields(&generator, model);
    }
    for path in &resource.read_only {
        add(&generator, path, model, true);
    }
    // A template may use a property that the schema lists later, as an instance's PublicDnsName uses its PublicIp.
    for path in resource.read_only.iter().filter(|path| path.segments().len() == 1) {
        if path.get(model).is_none()
            && let Some(value) = from_service_data(&generator, path, model)
        {
            path.set(model, value);
        }
    }
}

/// Refreshes the generated values that an update changes.
pub(crate) fn refresh(resource: &ResourceType, patterns: &Patterns, context: &Context<'_>, model: &mut Value) {
    let mut generator = generator(resource, patterns, context);
    generator.own_name = own_name(resource, context, model);
    on_update::refresh(&generator, model);
}

pub(crate) fn generator<'g>(
    resource: &'g ResourceType,
    patterns: &'g Patterns,
    context: &'g Context<'g>,
) -> Generator<'g> {
    Generator {
        resource,
        validator: Validator::new(resource, patterns),
        context,
        own_name: String::new(),
        optional_depth: 0,
    }
}

fn is_id_or_name(path: &InstancePath) -> bool {
    let name = path.short_name().to_ascii_lowercase();
    name.ends_with("id") || name.ends_with("identifier") || name.ends_with("name")
}

/// Returns the value that service data defines for a path, if any.
fn from_service_data(generator: &Generator<'_>, path: &InstancePath, model: &Value) -> Option<Value> {
    match by_rule(generator, path, model, |_| true) {
        RuleResult::Value(value) => Some(value),
        RuleResult::NoRule | RuleResult::Absent | RuleResult::Invalid => None,
    }
}

/// Generates omitted top-level writable properties that have a template, since other values may depend on them.
fn add_templated_inputs(generator: &Generator<'_>, model: &mut Value) {
    let facts = generator.context.service_data.for_type(&generator.resource.name);
    let paths = facts.values.keys().filter_map(|pointer| InstancePath::parse(pointer));
    for path in paths.filter(|path| path.segments().len() == 1 && !path.has_wildcard()) {
        if path.get(model).is_none()
            && !generator.resource.is_read_only(&path)
            && let Some(value) = from_service_data(generator, &path, model)
        {
            path.set(model, value);
        }
    }
}

/// Generates an omitted name if the ARN ends with it.
fn name_by_arn(generator: &Generator<'_>, model: &mut Value) {
    let resource = generator.resource;
    let word = generator.context.service_data.arn(&resource.name).and_then(|arn| arns::name_word(arn.text()));
    let (Some(word), Some(properties)) = (word, resource.schema.get("properties").and_then(Value::as_object)) else {
        return;
    };
    let names = [word.to_owned(), format!("{}Name", generator.context.kind), "Name".to_owned()];
    let property = names.iter().find_map(|name| properties.keys().find(|known| known.eq_ignore_ascii_case(name)));
    let Some(path) = property.and_then(|property| InstancePath::parse(&format!("/properties/{property}"))) else {
        return;
    };
    let is_write_only = resource.write_only.iter().any(|write_only| write_only.segments() == path.segments());
    if path.get(model).is_none()
        && !is_write_only
        && !resource.is_read_only(&path)
        && let Some(node) = resource.node(&path)
        && resource.keyword(node, "type").and_then(Value::as_str) == Some("string")
        && let Some(name) = generator.name(node, &generator.context.entropy.within(path.pointer()))
    {
        path.set(model, name);
    }
}

/// Adds the properties of read-only objects that have templates in the service data.
fn add_templated_fields(generator: &Generator<'_>, model: &mut Value) {
    let facts = generator.context.service_data.for_type(&generator.resource.name);
    for path in facts.values.keys().filter_map(|pointer| InstancePath::parse(pointer)) {
        let is_generated = generator.resource.read_only.iter().any(|known| path.below(known.segments()).is_some());
        if is_generated
            && path.get(model).is_none()
            && let Some(value) = from_service_data(generator, &path, model)
        {
            path.set(model, value);
        }
    }
}

/// Returns the resource's name: the last string identifier part that is not an ARN, or else a name or ID property, or
/// else a random string.
fn own_name(resource: &ResourceType, context: &Context<'_>, model: &Value) -> String {
    let text = |value: Option<&Value>| {
        value.and_then(Value::as_str).filter(|text| !text.is_empty() && !text.starts_with("arn:")).map(str::to_owned)
    };
    let typed_names =
        [format!("{}Name", context.kind), "Name".to_owned(), format!("{}Id", context.kind), "Id".to_owned()];
    text(
        resource
            .primary_identifier
            .iter()
            .rev()
            .find_map(|path| text(path.get(model)).map(|_| path))
            .and_then(|path| path.get(model)),
    )
    .or_else(|| typed_names.iter().find_map(|name| text(model.get(name))))
    .unwrap_or_else(|| context.entropy.within("own name").lower(12))
}

/// Generates one read-only property, or removes it if it is obsolete. An identifier whose template cannot be expanded
/// yet is left for the last round.
fn add(generator: &Generator<'_>, path: &InstancePath, model: &mut Value, is_last_round: bool) {
    let resource = generator.resource;
    let is_identifier = resource.is_primary_identifier(path);
    if !path.has_wildcard() && path.get(model).is_none() {
        match by_rule(generator, path, model, |_| true) {
            RuleResult::Value(value) => {
                path.set(model, value);
                return;
            }
            // If no template applies, the property is omitted unless it is an identifier.
            RuleResult::Absent if !is_identifier => return,
            RuleResult::Absent if !is_last_round => return,
            RuleResult::Absent | RuleResult::Invalid | RuleResult::NoRule => {}
        }
        if let Some(arn) = arns::own(generator, path, model) {
            path.set(model, arn);
            return;
        }
    } else if !path.has_wildcard() && is_obsolete(generator, path, model) {
        path.remove(model);
        return;
    }

    if is_identifier && path.get(model).is_none() {
        let entropy = generator.context.entropy.within(path.pointer());
        let generated = resource.node(path).and_then(|node| generator.value(node, path.short_name(), &entropy));
        path.set(model, generated.unwrap_or_else(|| Value::String(entropy.clone().lower(20))));
        return;
    }

    if is_failure_detail(path.short_name()) {
        return;
    }
    let Some(node) = resource.node(path) else { return };
    let is_list = resource.keyword(node, "type").and_then(Value::as_str) == Some("array");
    if is_list && !resource.is_required(path) {
        return;
    }
    let is_inside_read_only = resource
        .read_only
        .iter()
        .any(|other| other.segments().len() < path.segments().len() && path.segments().starts_with(other.segments()));
    if is_inside_read_only {
        return;
    }

    let counted = counts::count(path.short_name(), model).map(Value::from);
    let counted = counted.filter(|count| generator.validator.accepts(node, count));
    let nested_id = nested_ids::find(resource, path, model).filter(|value| generator.validator.accepts(node, value));
    // Prefer the caller's value to a generic template.
    let derived = nested_id.or_else(|| by_common_rule(generator, path, model).filter(|_| !path.has_wildcard()));

    let base_entropy = base_entropy(generator, path, model);
    let last = path.short_name();
    elements::parents(resource, path, model, &base_entropy, &mut |entropy, fields: &mut Map<String, Value>| {
        if fields.contains_key(last) {
            return;
        }
        let generated = || generator.shallow(node, last, &entropy);
        if let Some(value) = counted.clone().or_else(|| derived.clone()).or_else(generated)
            && !json::is_empty(&value)
        {
            fields.insert(last.to_owned(), value);
        }
    });
}

/// Returns the random generator for a path. If the path has a `*`, it is keyed by the resource's identifier, so
/// generated values stay stable when an update resends the elements.
fn base_entropy(generator: &Generator<'_>, path: &InstancePath, model: &Value) -> Entropy {
    let context = generator.context;
    let identifier = identifier::from_model(generator.resource, model).filter(|_| path.has_wildcard());
    match identifier {
        Some(identifier) => context.shared(&generator.resource.name).within(&identifier).within(path.pointer()),
        None => context.entropy.within(path.pointer()),
    }
}

/// Whether a generated value must be removed because its template starts with `{?Name}` and cannot be expanded.
fn is_obsolete(generator: &Generator<'_>, path: &InstancePath, model: &Value) -> bool {
    let rule = generator.context.service_data.value_rule(&generator.resource.name, path);
    let is_conditional = rule.is_some_and(|rule| match rule {
        ValueRule::One(template) => template.text().starts_with("{?"),
        ValueRule::Cases(_) => false,
    });
    is_conditional && matches!(by_rule(generator, path, model, |_| true), RuleResult::Absent)
}

/// Whether a name suggests a property that a healthy resource lacks: a failure or deletion detail, or a page token.
fn is_failure_detail(name: &str) -> bool {
    let name = name.to_ascii_lowercase();
    ["reason", "message", "error", "failure", "failed", "deletiontime", "deletedat", "nexttoken"]
        .iter()
        .any(|word| name.contains(word))
}
