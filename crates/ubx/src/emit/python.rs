//! Generates a Python program that needs only the `pulumi` package, not a provider's SDK.

use std::collections::BTreeSet;

use serde_json::Value as Json;
use value::Segment;

use super::{HEADER, comma_separated, quote};
use crate::artifact::SECRETS_KEY;
use crate::program::{Expr, Node, Program, Resource};

pub(super) fn emit(program: &Program) -> Vec<(&'static str, String)> {
    let mut source = format!("{HEADER}{}\n\n", include_str!("prelude.py"));
    if !program.secrets.is_empty() {
        source += &format!("secrets = pulumi.Config().require_secret_object({})\n", quote(SECRETS_KEY));
    }
    let outputs = referenced_outputs(program);
    for (id, node) in program.ordered() {
        let value = match &node.resource {
            None => expr(program, &node.value),
            Some(options) => resource(program, node, options, &outputs[id]),
        };
        source += &format!("{} = {value}\n", program.identifier(id));
    }
    for (name, value) in &program.outputs {
        source += &format!("pulumi.export({}, {})\n", quote(name), expr(program, value));
    }
    vec![("__main__.py", source), ("requirements.txt", "pulumi>=3,<4\n".to_owned())]
}

/// Returns the output properties that the program reads, by node.
fn referenced_outputs(program: &Program) -> Vec<BTreeSet<&str>> {
    let mut outputs = vec![BTreeSet::new(); program.nodes.len()];
    for root in program.nodes.iter().map(|node| &node.value).chain(program.outputs.values()) {
        root.walk(&mut |expr| {
            if let Expr::Attribute(id, path) = expr
                && let Some(Segment::Key(name)) = path.first()
            {
                outputs[*id].insert(&**name);
            }
        });
    }
    outputs
}

fn resource(program: &Program, node: &Node, resource: &Resource, outputs: &BTreeSet<&str>) -> String {
    let mut arguments = vec![quote(&resource.token), quote(&node.name), expr(program, &node.value)];
    arguments.extend(resource.provider.map(|id| format!("provider={}", program.identifier(id))));
    let lists = [
        ("outputs", comma_separated(outputs.iter().map(|name| quote(name)))),
        ("depends_on", comma_separated(resource.depends_on.iter().map(|&id| program.identifier(id)))),
        ("additional_secret_outputs", comma_separated(resource.secret_outputs.iter().map(|name| quote(name)))),
    ];
    arguments
        .extend(lists.iter().filter(|(_, items)| !items.is_empty()).map(|(name, items)| format!("{name}=[{items}]")));
    format!("resource({})", comma_separated(arguments))
}

fn expr(program: &Program, value: &Expr) -> String {
    let list = |items: &[Expr]| comma_separated(items.iter().map(|item| expr(program, item)));
    match value {
        Expr::Scalar(Json::Null) => "None".to_owned(),
        Expr::Scalar(Json::Bool(true)) => "True".to_owned(),
        Expr::Scalar(Json::Bool(false)) => "False".to_owned(),
        Expr::Scalar(Json::String(text)) => quote(text),
        Expr::Scalar(number) => number.to_string(),
        Expr::List(items) => format!("[{}]", list(items)),
        Expr::Object(entries) => {
            let entries = entries.iter().map(|(key, value)| format!("{}: {}", quote(key), expr(program, value)));
            format!("{{{}}}", comma_separated(entries))
        }
        Expr::Variable(id) => program.identifier(*id),
        Expr::Attribute(id, path) => {
            let path = path.iter().map(|segment| match segment {
                Segment::Key(key) => quote(key),
                Segment::Index(index) => index.to_string(),
            });
            format!("attribute({}, {})", program.identifier(*id), comma_separated(path))
        }
        Expr::Concat(parts) => format!("pulumi.Output.concat({})", list(parts)),
        Expr::Format(inner) => format!("format_scalar({})", expr(program, inner)),
        Expr::Secret(inner) => format!("pulumi.Output.secret({})", expr(program, inner)),
        Expr::Encrypted(key) => format!("secrets[{}]", quote(key)),
    }
}
