//! Functions that combine lists and objects, or take an item. Each item keeps its own marks.
//!
//! An item also gets the marks of the collection that it comes from. That collection decides the shape of the result,
//! so if it is secret, the whole result is: its keys or its length would show otherwise.

use std::collections::BTreeMap;

use value::Value;

use super::effects::Outcome;
use super::shared::{Kind, Shared};
use super::size::Size;
use super::{Evaluator, access};
use crate::ast::{Accessor, Expr};
use crate::diagnostic::{Result, Span, error};
use crate::marks::Marks;

impl Evaluator<'_> {
    /// Later keys win, so an unknown object hides the fields before it. Null stands for an empty object.
    pub(super) async fn merge(&self, argument: &Expr) -> Outcome<Shared> {
        let (mut shape, mut size, mut merged) = (Marks::default(), Size::default(), BTreeMap::new());
        for part in self.parts(argument, &mut shape).await? {
            let mut marks = Marks::default();
            let part = part.peel(&mut marks).structured();
            match part.kind() {
                Kind::Leaf(Value::Null) => {}
                Kind::Leaf(Value::Unknown(_)) => merged.clear(),
                Kind::Object(fields) => {
                    // A provider's preview of an object may lack properties that the real object will have.
                    if part.contents().unknown && !marks.dependencies.is_empty() {
                        shape.unknown = true;
                        merged.clear();
                    }
                    for (name, field) in fields {
                        let (mut key, field) = field.without_key();
                        key.extend(marks.dependencies.iter().cloned());
                        merged.insert(name.clone(), field.marked(marks.clone()).with_key(key));
                    }
                }
                _ => return Err(part.expected("an object or null in the list", argument.span).into()),
            }

            shape.merge(&marks.deciding());
            size.check_limits(0, 0, argument.span)?;
        }

        merged.values().try_for_each(|field| size.admit(field.clone(), argument.span).map(drop))?;
        Ok(collection(Kind::Object(merged), shape))
    }

    /// Joins lists. Any other item stays as it is with `keeps_others`; without it, null stands for an empty list.
    pub(super) async fn concat(&self, argument: &Expr, keeps_others: bool) -> Outcome<Shared> {
        let (mut shape, mut size, mut joined) = (Marks::default(), Size::default(), Vec::new());
        for whole in self.parts(argument, &mut shape).await? {
            let mut marks = Marks::default();
            let part = whole.peel(&mut marks).structured();
            match part.kind() {
                // The positions after an unknown list are unknown.
                Kind::List(items) => {
                    for item in items.iter().filter(|_| !shape.unknown) {
                        joined.push(size.admit(item.marked(marks.clone()), argument.span)?);
                    }
                }
                Kind::Leaf(Value::Unknown(_)) => {}
                _ if keeps_others => {
                    joined.extend((!shape.unknown).then_some(size.admit(whole.clone(), argument.span)?));
                    continue;
                }
                Kind::Leaf(Value::Null) => {}
                _ => {
                    let other = part.expected("a list or null in the list", argument.span);
                    return Err(other.help("put a single item in a list, or use `fn::pulumi:flatten`").into());
                }
            }

            shape.merge(&marks.deciding());
        }
        Ok(collection(Kind::List(joined), shape))
    }

    /// Evaluates a list, and returns its items with its marks.
    async fn parts(&self, argument: &Expr, shape: &mut Marks) -> Outcome<Vec<Shared>> {
        let (list, mut marks) = (self.share(argument).await?, Marks::default());
        let list = list.peel(&mut marks).structured();
        shape.merge(&marks.clone().deciding());
        match list.kind() {
            Kind::List(items) => Ok(items.iter().map(|item| item.marked(marks.clone())).collect()),
            Kind::Leaf(Value::Unknown(_)) => Ok(Vec::new()),
            _ => Err(list.expected("a list", argument.span).into()),
        }
    }

    /// Takes an item by an index that wraps around, as PCL's `element` does.
    pub(super) async fn element(&self, list: &Expr, index: &Expr) -> Outcome<Shared> {
        let (items, mut marks) = (self.share(list).await?, Marks::default());
        let number = self.numbers(std::slice::from_ref(index), &mut marks).await?;
        let mut marks = marks.deciding();
        let items = items.peel(&mut marks).structured();
        let item = match (items.kind(), number.as_deref()) {
            (Kind::List(items), _) if items.is_empty() => {
                return Err(error(list.span, "cannot take an item of an empty list").into());
            }
            (_, Some([number])) if number.fract() != 0.0 => {
                return Err(error(index.span, "the index must be an integer").into());
            }
            (Kind::List(items), Some([number])) => items.get(number.rem_euclid(items.len() as f64) as usize).cloned(),
            (Kind::List(_) | Kind::Leaf(Value::Unknown(_)), _) => None,
            _ => return Err(items.expected("a list", list.span).into()),
        };
        Ok(item.unwrap_or_else(Shared::unknown).marked(marks))
    }
}

/// Returns a list or object. If `shape` is unknown, `items` is the part of it that is known.
pub(super) fn collection(items: Kind, mut shape: Marks) -> Shared {
    if std::mem::take(&mut shape.unknown) { Shared::partly_known(items) } else { Shared::new(items) }.marked(shape)
}

/// Evaluates `fn::select`, without the marks of the other items.
pub(super) fn select(index: &Shared, list: &Shared, [index_span, list_span]: [Span; 2]) -> Result<Shared> {
    let mut marks = Marks::default();
    let index = index.peel(&mut marks).structured();
    let mut marks = marks.deciding();
    let list = list.peel(&mut marks).structured();
    if index.is_unknown() {
        return Ok(Shared::unknown().marked(marks));
    }
    let index = index.leaf().and_then(Value::as_number).filter(|number| *number >= 0.0 && number.fract() == 0.0);
    let index = index.ok_or_else(|| error(index_span, "the index must be a non-negative integer"))?;
    let item = access::item(list.known_part().unwrap_or(list), &Accessor::Index(index as usize));
    marks.unknown = false;
    match (item, list.kind()) {
        (Some(item), _) => Ok(item.marked(marks)),
        (None, Kind::Leaf(Value::Unknown(_))) => Ok(Shared::unknown().marked(marks)),
        (None, Kind::List(_)) => Err(access::missing(list, index_span, None)),
        (None, _) => Err(list.expected("a list", list_span)),
    }
}
