//! The sections, options and functions of the language.

use serde_json::{Map, Value as Json, json};

use super::{Additions, computable, list, record, reference, typed};
use crate::ast::{Builtin, EXTENSION_PREFIX, Operator, OptionName};
use crate::check::signatures;
use crate::packages::types::Ty;

pub(super) fn program(additions: Additions) -> Json {
    let Additions { mut definitions, resource_rules, resource_tokens, functions } = additions;
    let is_call =
        json!({"type": "object", "minProperties": 1, "maxProperties": 1, "propertyNames": {"pattern": "^fn::"}});
    let is_reference = json!({"type": "string", "pattern": r"\$\{"});
    let expression = json!({"anyOf": [is_reference, is_call]});
    definitions.extend(
        [
            ("value", value(functions)),
            ("expression", expression),
            ("config", config()),
            ("resource", resource(resource_tokens, resource_rules)),
            ("declaration", declaration()),
        ]
        .map(|(name, schema)| (name.to_owned(), schema)),
    );

    let mut component = body("inputs");
    component["name"] = json!({"type": "string"});

    let mut root = body("config");
    root["configuration"] = section(reference("config"));
    root["components"] = section(record(component, json!([])));
    root["name"] = json!({"type": "string"});
    root["runtime"] = json!({"type": ["string", "object"], "examples": ["yaml"]});

    // Other keys belong to the CLI or hold anchors.
    json!({
        "$schema": "http://json-schema.org/draft-07/schema#",
        "type": "object",
        "properties": root,
        "definitions": definitions,
    })
}

fn section(entry: Json) -> Json {
    json!({"type": ["object", "null"], "additionalProperties": entry})
}

/// Returns the sections of a program or component.
fn body(inputs: &str) -> Json {
    let mut resources = section(reference("declaration"));
    let paths = json!({"type": ["string", "array"], "items": {"type": "string"}, "description": "Files to include."});
    resources["properties"] = json!({format!("{EXTENSION_PREFIX}include"): paths});
    json!({
        "description": {"type": ["string", "null"]},
        "pulumi": record(json!({"requiredVersion": reference("value")}), json!([])),
        inputs: section(reference("config")),
        "variables": section(reference("value")),
        "resources": resources,
        "outputs": section(reference("value")),
    })
}

/// A declaration. Anything but an object is a value for the CLI.
fn config() -> Json {
    let types = ["string", "integer", "number", "boolean", "object", "array", "list<string>"];
    let properties = json!({
        "type": {"type": "string", "examples": types},
        "items": reference("config"),
        "default": reference("value"),
        "value": {},
        "secret": {"type": "boolean"},
        "name": {"type": "string", "description": "The key in the stack's config, if it differs."},
        "description": {"type": "string"},
    });
    json!({"properties": properties, "additionalProperties": false})
}

fn resource(tokens: Vec<String>, rules: Vec<Json>) -> Json {
    let properties = json!({
        "type": {"type": "string", "pattern": "^[^:]+:.*[^:]$", "examples": tokens},
        "name": {"type": "string", "description": "The logical name. It defaults to the key."},
        "properties": reference("value"),
        "get": record(json!({"id": reference("value"), "state": reference("value")}), json!(["id"])),
        "defaultProvider": {"type": "boolean"},
        "options": options(OptionName::FOR_RESOURCES),
    });
    let mut resource = record(properties, json!(["type"]));
    if !rules.is_empty() {
        resource["allOf"] = rules.into();
    }
    resource
}

/// A resource, or a loop or condition around one.
fn declaration() -> Json {
    let [repeated, conditional] = ["for", "if"].map(|name| format!("{EXTENSION_PREFIX}{name}"));
    let pair =
        json!({"type": "array", "items": [reference("value"), reference("resource")], "minItems": 2, "maxItems": 2});
    let wrappers = json!({&repeated: each("resource", reference("resource")), &conditional: pair});
    json!({
        "properties": wrappers,
        "if": {"anyOf": [{"required": [repeated]}, {"required": [conditional]}]},
        "then": {"maxProperties": 1},
        "else": reference("resource"),
    })
}

fn each(field: &str, body: Json) -> Json {
    let described = |text: &str| json!({"description": text, "allOf": [reference("value")]});
    let names = json!({
        "description": "NAME for the item, or [KEY, NAME] for its key or index too.",
        "type": ["string", "array"], "items": {"type": "string"}, "minItems": 2, "maxItems": 2,
    });
    let fields = json!({
        "in": described("A list, an object or a count."),
        "as": names,
        "if": described("Skips the items for which it is false."),
        "key": described("Identifies the item. Give one to every loop of resources over a list."),
        field: body,
    });
    record(fields, json!(["in", "as", field]))
}

fn options(names: &[(&str, OptionName)]) -> Json {
    let mut options = json!({"version": {"type": "string"}, "pluginDownloadURL": {"type": "string"}});
    for (name, option) in names {
        options[name] = match signatures::option(*option) {
            Ty::Boolean => computable(typed("boolean")),
            Ty::List(_) => computable(list(reference("value"))),
            Ty::AnyProvider | Ty::AnyResource => computable(json!({"type": "null", "errorMessage": "Write ${name}."})),
            _ => reference("value"),
        };
    }
    record(options, json!([]))
}

/// Any value, with the calls in it at every depth.
fn value(mut functions: Map<String, Json>) -> Json {
    let any = || reference("value");
    let tuple = |usage: &str, least: usize, most: usize| {
        let most = most.min(u32::MAX as usize);
        json!({"description": usage, "type": "array", "items": any(), "minItems": least, "maxItems": most})
    };
    for (name, builtin) in Builtin::ALL {
        functions.insert(format!("fn::{name}"), builtin.pair().map_or_else(any, |usage| tuple(usage, 2, 2)));
    }

    let name = json!({"type": "string"});
    let invoke =
        json!({"function": name, "arguments": any(), "options": options(OptionName::FOR_INVOKES), "return": name});
    functions.insert("fn::invoke".to_owned(), record(invoke, json!(["function"])));

    let call = json!({"self": any(), "function": name, "arguments": any(), "return": name});
    let mut extensions = vec![
        ("call", record(call, json!(["self", "function"]))),
        ("for", each("value", any())),
        ("max", any()),
        ("min", any()),
    ];
    for (name, operator) in Operator::ALL {
        // A range also takes a single number.
        let arguments = operator.argument_list().filter(|_| *operator != Operator::Range);
        extensions
            .push((name, arguments.map_or_else(any, |(count, usage)| tuple(usage, *count.start(), *count.end()))));
    }

    let known = Vec::from_iter(extensions.iter().map(|(name, _)| *name)).join("|");
    functions.extend(extensions.into_iter().map(|(name, schema)| (format!("{EXTENSION_PREFIX}{name}"), schema)));
    json!({
        "properties": functions,
        "patternProperties": {format!("^{EXTENSION_PREFIX}(?!({known})$)[^:]*$"): false},
        "additionalProperties": any(),
        "items": any(),
    })
}
