//! Writes values from AWS as the expressions of a template.

use lifecycle::model::{Place, Shape};
use value::{PropertyPath, Value};

use crate::diagnostic::Location;
use crate::template::{Expr, ExprKind};

/// Chooses another expression for a scalar. It gets the scalar, which is secret if a container is, and its path.
pub(crate) type Hide<'h> = dyn FnMut(&Value, &PropertyPath) -> Option<ExprKind> + 'h;

/// Writes free-form JSON.
pub(super) fn plain(value: &Value, at: &Location) -> Expr {
    typed(value, None, &PropertyPath::new(), at, &mut |_, _| None)
}

/// Writes a value with SDK names, which get CloudFormation's spelling.
pub(crate) fn typed(
    value: &Value,
    place: Option<Place>,
    path: &PropertyPath,
    at: &Location,
    hide: &mut Hide<'_>,
) -> Expr {
    let shape = place.map_or(Shape::Leaf, |place| place.shape(value.unsecret()));
    let inherit = |part: &Value| if value.is_secret() { Value::secret(part.unsecret().clone()) } else { part.clone() };
    let kind = match value.unsecret() {
        Value::Array(items) => {
            let element = if let Shape::Items(element) = shape { Some(element) } else { None };
            let items = items.iter().enumerate();
            ExprKind::List(
                items.map(|(index, item)| typed(&inherit(item), element, &path.join(index), at, hide)).collect(),
            )
        }
        Value::Object(members) => {
            let members = members.iter().filter_map(|(name, part)| {
                let (key, place) = member(shape, name)?;
                Some((key, typed(&inherit(part), place, &path.join(name.as_str()), at, hide)))
            });
            ExprKind::Object(members.collect())
        }
        Value::String(text) => hide(value, path).unwrap_or_else(|| string(text, at)),
        Value::Number(number) => hide(value, path).unwrap_or_else(|| ExprKind::Number(number.to_string())),
        Value::Bool(boolean) => hide(value, path).unwrap_or(ExprKind::Boolean(*boolean)),
        unknown if unknown.is_unknown() => hide(value, path).unwrap_or(ExprKind::Null),
        _ => ExprKind::Null,
    };
    Expr { at: at.clone(), kind }
}

/// Returns the key that a template has for a member, unless a program cannot have one: the generators do not escape a line
/// break in a key.
pub(super) fn member(shape: Shape, name: &str) -> Option<(String, Option<Place>)> {
    match shape {
        _ if name.contains('\n') => None,
        Shape::Declared(object) => {
            let (property, place) = object.member(name);
            Some((property?.cfn_name().to_owned(), Some(place)))
        }
        Shape::Entries(entries) => Some((name.to_owned(), Some(entries.entry(name)))),
        Shape::Items(_) | Shape::Leaf => Some((name.to_owned(), None)),
    }
}

/// Text from AWS is no dynamic reference, so no constant may contain the start of one.
pub(crate) fn string(text: &str, at: &Location) -> ExprKind {
    if !text.contains("{{resolve:") {
        return ExprKind::String(text.to_owned());
    }
    let pieces = text.split_inclusive("{{resolve").map(|piece| ExprKind::String(piece.to_owned()));
    ExprKind::Concat(pieces.map(|kind| Expr { at: at.clone(), kind }).collect())
}
