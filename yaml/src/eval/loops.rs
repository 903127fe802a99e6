//! Iteration over lists, objects and counts.
//!
//! The marks of the collection, the filter and the keys apply to the whole result of a comprehension, because they
//! decide its shape. Each item keeps its own.

use std::collections::BTreeMap;

use value::Value;

use super::effects::{Failure, Outcome};
use super::expr::unreserved;
use super::operand::Operand;
use super::shared::{Kind, Shared};
use super::size::{MAX_ELEMENTS, Size};
use super::{Evaluator, format, operation};
use crate::ast::{Comprehension, Expr, Loop};
use crate::diagnostic::{Result, Span, error};
use crate::marks::Marks;

/// The most iterations of a comprehension, together with those inside it. A filter could hide them from [`Size`].
const MAX_ITERATIONS: usize = MAX_ELEMENTS;

/// An item that passed the filter.
pub(super) struct Iteration<'a> {
    /// The index, or the key in an object.
    pub key: Value,
    /// The evaluator with the loop's locals in scope.
    pub scope: Evaluator<'a>,
}

impl<'a> Evaluator<'a> {
    pub(super) async fn comprehension(&self, comprehension: &Comprehension) -> Outcome<Shared> {
        let Comprehension { header, key, value } = comprehension;
        let mut counted = self.clone();
        counted.scope.iterations.get_or_insert_default();
        let mut marks = Marks { typed: true, ..Marks::default() };
        let mut size = Size::default();
        let (mut items, mut fields) = (Vec::new(), BTreeMap::new());
        for Iteration { scope, .. } in counted.iterate(header, &mut marks).await? {
            let Some(key) = key else {
                items.push(size.admit(scope.share(value).await?, value.span)?);
                continue;
            };
            let name = size.admit(scope.share(key).await?, key.span)?;
            let Some(name) = self.key_text(&name, key.span, &mut marks)? else { break };
            if fields.contains_key(&name) {
                let name = if marks.secret { "a secret key".to_owned() } else { format!("the key `{name}`") };
                let duplicate = error(key.span, format!("the loop produces {name} more than once"));
                return Err(duplicate.help("make the keys unique, or skip items with `if`").into());
            }
            fields.insert(unreserved(name, key.span)?, size.admit(scope.share(value).await?, value.span)?);
        }
        Ok(Shared::new(if key.is_some() { Kind::Object(fields) } else { Kind::List(items) }).marked(marks))
    }

    /// Evaluates the header of a loop. Returns no items, and sets `marks.unknown`, if they are not known yet.
    pub(super) async fn iterate(&self, header: &Loop, marks: &mut Marks) -> Outcome<Vec<Iteration<'a>>> {
        self.iterate_over(header, self.share(&header.collection).await?, marks).await
    }

    pub(super) async fn iterate_over(
        &self,
        header: &Loop,
        collection: Shared,
        marks: &mut Marks,
    ) -> Outcome<Vec<Iteration<'a>>> {
        let span = header.collection.span;
        let mut inherited = Marks { typed: true, ..Marks::default() };
        let mut collection = collection.peel(&mut inherited).structured().clone();
        if let Some(count) = collection.leaf().and_then(|leaf| Operand::new(leaf, span).number().ok()) {
            collection = operation::range(0.0, count, span)?;
        }
        let pairs = pairs(&collection).ok_or_else(|| collection.expected("a list, an object or a count", span))?;
        marks.merge(&inherited);
        self.count_iterations(pairs.len(), span)?;
        let mut iterations = Vec::new();
        for (key, item) in pairs {
            let mut scope = self.clone();
            if let Some(name) = &header.key {
                scope = scope.with_local(&name.text, Shared::from(&key).marked(inherited.clone()));
            }
            scope = scope.with_local(&header.value.text, item.marked(inherited.clone()));
            if let Some(filter) = &header.filter {
                match scope.condition(filter, marks).await? {
                    Some(true) => {}
                    Some(false) => continue,
                    None => return Ok(Vec::new()),
                }
            }
            iterations.push(Iteration { key, scope });
        }
        Ok(iterations)
    }

    pub(super) async fn entries(&self, expr: &Expr, marks: &mut Marks) -> Outcome<Shared> {
        let collection = self.share(expr).await?;
        let collection = collection.peel(marks).structured();
        let pairs = pairs(collection).ok_or_else(|| collection.expected("a list or an object", expr.span))?;
        let mut size = Size::default();
        let mut entries = Vec::new();
        for (key, value) in pairs {
            let fields = [("key".to_owned(), key.into()), ("value".to_owned(), value.clone())];
            entries.push(size.admit(Shared::new(Kind::Object(fields.into())), expr.span)?);
        }
        Ok(Shared::new(Kind::List(entries)))
    }

    /// Converts a string, number or boolean to a key. Returns `None` if it is unknown.
    pub(super) fn key_text(&self, key: &Shared, span: Span, marks: &mut Marks) -> Result<Option<String>> {
        let key = key.peel(marks).textual();
        match key.leaf() {
            Some(Value::Unknown(_)) => Ok(None),
            Some(Value::String(text)) => Ok(Some(text.clone())),
            Some(Value::Number(number)) => Ok(Some(format::number(*number))),
            Some(Value::Bool(boolean)) => Ok(Some(boolean.to_string())),
            _ => Err(key.expected("a string, number or boolean as the key", span)),
        }
    }

    fn count_iterations(&self, count: usize, span: Span) -> Outcome<()> {
        let Some(total) = &self.scope.iterations else { return Ok(()) };
        total.set(total.get() + count);
        if total.get() > MAX_ITERATIONS {
            let exceeded = error(span, format!("the loops exceed {MAX_ITERATIONS} iterations in total"));
            return Err(Failure::Fatal(exceeded.help("replace an inner loop with `fn::pulumi:lookup` in an object")));
        }
        Ok(())
    }
}

/// Returns the keys and items of an unmarked collection: empty if it is unknown, `None` if it is not a collection.
fn pairs(collection: &Shared) -> Option<Vec<(Value, &Shared)>> {
    Some(match collection.kind() {
        Kind::Leaf(Value::Unknown(_)) => Vec::new(),
        Kind::List(items) => items.iter().enumerate().map(|(index, item)| ((index as f64).into(), item)).collect(),
        Kind::Object(fields) => fields.iter().map(|(key, field)| (key.as_str().into(), field)).collect(),
        Kind::Leaf(_) | Kind::Marked(..) => return None,
    })
}
