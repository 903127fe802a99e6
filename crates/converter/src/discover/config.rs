//! The config that stands for the inputs that are secret or that AWS does not return.

use lifecycle::model::Object;
use metadata::view::{Properties, Resource, Type};
use value::{Map, PropertyPath, Segment, Value};

use crate::adopt::literal;
use crate::diagnostic::Location;
use crate::template::{Condition, Expr, ExprKind, Supplied};
use crate::withheld::{self, Withheld};

/// Returns the expression for such an input of the resource `name`, or `None` for any other.
pub(super) fn expression(
    name: &str,
    resource: Resource,
    value: &Value,
    path: &PropertyPath,
    at: &Location,
) -> Option<ExprKind> {
    let config = supplied(name, path, value)?;
    Some(match enum_at(resource.properties(), path) {
        Some(members) if value.is_unknown() => choice(&config, &members, at),
        _ => ExprKind::Supplied(Box::new(config)),
    })
}

/// Lists those among the inputs of the resource `name`.
pub(super) fn withheld(name: &str, resource: Resource, program: &Map, at: &Location) -> Vec<Withheld> {
    let mut found = Vec::new();
    for (key, value) in program {
        let path = PropertyPath::new().join(key.as_str());
        // This visits the same values as the declaration does.
        literal::typed(value, Some(Object::of(resource).member(key).1), &path, at, &mut |value, path| {
            let config = supplied(name, path, value)?;
            found.push((path.clone(), config.description, value.unsecret().as_str().map(str::to_owned)));
            None
        });
    }
    if found.is_empty() {
        return Vec::new();
    }
    let variables = withheld::variables(name, name, program, &Vec::from_iter(found.iter().map(|(path, ..)| path)));
    let pairs = found.into_iter().zip(variables);
    pairs.map(|((_, purpose, value), variable)| Withheld { purpose, variable: Some(variable), value }).collect()
}

/// Its `name` gives the keys of a manifest that records none.
fn supplied(name: &str, path: &PropertyPath, value: &Value) -> Option<Supplied> {
    let description = if value.is_unknown() {
        format!("the current value of `{path}` of `{name}`, which AWS does not return")
    } else if value.is_secret() {
        format!("the value that AWS has as the input `{path}` of `{name}`")
    } else {
        return None;
    };
    let mut keys =
        path.segments().iter().filter_map(|it| if let Segment::Key(key) = it { Some(key.as_str()) } else { None });
    let last = keys.next_back().unwrap_or_default();
    Some(Supplied::new(format!("{name} {last}"), description, true))
}

/// Returns the members of the enum at a path, unless they are too many for a choice.
fn enum_at(properties: Properties, path: &PropertyPath) -> Option<Vec<&'static str>> {
    const MAX_MEMBERS: usize = 32;
    let (Segment::Key(first), rest) = path.segments().split_first()? else { return None };
    let ty = rest.iter().try_fold(properties.get(first)?.ty(), |ty, segment| match (ty, segment) {
        (Type::Object(object), Segment::Key(key)) => Some(object.properties().get(key)?.ty()),
        (Type::Array(element) | Type::Map(element), _) => Some(element.get()),
        _ => None,
    })?;
    let Type::Enum(members) = ty else { return None };
    (members.len() <= MAX_MEMBERS).then(|| members.iter().collect())
}

/// Selects a member of an enum by plain config. TypeScript accepts neither a string for an enum, nor a choice by a secret.
fn choice(config: &Supplied, members: &[&str], at: &Location) -> ExprKind {
    let expr = |kind| Expr { at: at.clone(), kind };
    let Some((last, others)) = members.split_last() else { return ExprKind::Supplied(Box::new(config.clone())) };
    let description = format!("{}: one of {}", config.description, members.join(", "));
    let values = members.iter().map(|member| (*member).to_owned()).collect();
    let config =
        ExprKind::Supplied(Box::new(Supplied { name: config.name.clone(), description, is_secret: false, values }));
    others.iter().rev().fold(literal::string(last, at), |otherwise, member| ExprKind::If {
        condition: Condition::Equals(Box::new([expr(config.clone()), expr(literal::string(member, at))])),
        then: Box::new(expr(literal::string(member, at))),
        otherwise: Box::new(expr(otherwise)),
    })
}
