//! Generates a Pulumi YAML program.

use serde_json::Value as Json;
use value::Segment;

use super::{HEADER, comma_separated, quote};
use crate::artifact::{PROJECT, SECRETS_KEY};
use crate::program::{Expr, Node, NodeId, Program, Resource};

/// YAML requires `?` before a key of more than 1,024 characters.
const MAX_IMPLICIT_KEY: usize = 1000;

pub(super) fn emit(program: &Program) -> String {
    // See `key` for the purpose of `empty`.
    let (mut variables, mut resources) = ("  empty: \"\"\n".to_owned(), String::new());
    for (id, node) in program.ordered() {
        let identifier = quote(&program.identifier(id));
        match &node.resource {
            None => variables += &format!("  {identifier}: {}\n", expr(program, &node.value)),
            Some(options) => resources += &format!("  {identifier}:\n{}", resource(program, node, options)),
        }
    }
    let mut source = format!("{HEADER}name: {PROJECT}\nvariables:\n{variables}");
    if !resources.is_empty() {
        source += &format!("resources:\n{resources}");
    }
    // Output names are not interpolated.
    let outputs = program.outputs.iter().map(|(name, value)| entry(&quote(name), &expr(program, value)));
    source + &format!("outputs: {{{}}}\n", comma_separated(outputs))
}

fn resource(program: &Program, node: &Node, resource: &Resource) -> String {
    let mut source = format!("    type: {}\n    name: {}\n", string(&resource.token), string(&node.name));
    if !matches!(&node.value, Expr::Object(properties) if properties.is_empty()) {
        source += &format!("    properties: {}\n", expr(program, &node.value));
    }
    let mut options = Vec::from_iter(resource.provider.map(|id| format!("provider: {}", reference(program, id, &[]))));
    if !resource.depends_on.is_empty() {
        let references = resource.depends_on.iter().map(|&id| reference(program, id, &[]));
        options.push(format!("dependsOn: [{}]", comma_separated(references)));
    }
    source + &format!("    options: {{{}}}\n", comma_separated(options))
}

fn expr(program: &Program, value: &Expr) -> String {
    let list = |items: &[Expr]| comma_separated(items.iter().map(|item| expr(program, item)));
    match value {
        Expr::Scalar(Json::String(text)) => string(text),
        Expr::Scalar(scalar) => scalar.to_string(),
        Expr::List(items) => format!("[{}]", list(items)),
        Expr::Object(entries) => {
            let entries = entries.iter().map(|(name, value)| entry(&key(name), &expr(program, value)));
            format!("{{{}}}", comma_separated(entries))
        }
        Expr::Variable(id) => reference(program, *id, &[]),
        Expr::Attribute(id, path) => reference(program, *id, path),
        Expr::Concat(parts) => format!(r#"{{"fn::join": ["", [{}]]}}"#, list(parts)),
        Expr::Format(inner) => format!(r#"{{"fn::toJSON": {}}}"#, expr(program, inner)),
        Expr::Secret(inner) => format!(r#"{{"fn::secret": {}}}"#, expr(program, inner)),
        Expr::Encrypted(key) => quote(&format!("${{{SECRETS_KEY}.{key}}}")),
    }
}

fn reference(program: &Program, id: NodeId, path: &[Segment]) -> String {
    let accessors = path.iter().map(|segment| match segment {
        Segment::Key(key) if !key.is_empty() && !key.contains(['.', '[', '}']) => format!(".{key}"),
        Segment::Key(key) => format!("[\"{}\"]", key.replace('"', "\\\"")),
        Segment::Index(index) => format!("[{index}]"),
    });
    quote(&format!("${{{}{}}}", program.identifier(id), accessors.collect::<String>()))
}

/// Returns a string that the language host does not interpolate.
fn string(text: &str) -> String {
    quote(&text.replace('$', "$$"))
}

/// Returns an object key. The reference host can take `fn::` anywhere in a key for a function call.
fn key(name: &str) -> String {
    match name.to_ascii_lowercase().contains("fn::") {
        true => string(name).replace("::", ":${empty}:"),
        false => string(name),
    }
}

fn entry(key: &str, value: &str) -> String {
    format!("{}{key}: {value}", if key.len() > MAX_IMPLICIT_KEY { "? " } else { "" })
}
