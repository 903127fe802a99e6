//! Iteration over lists, objects and counts.
//!
//! The collection, the filter and the keys decide the shape of a comprehension. If they are secret, so is all of it,
//! but their resources only order it. Each item keeps its own marks.

use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

use value::Value;

use super::collections::collection;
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
    /// The resources that the filter and the key of this item read.
    pub ordering: BTreeSet<String>,
}

impl<'a> Evaluator<'a> {
    pub(super) async fn comprehension(&self, comprehension: &Comprehension) -> Outcome<Shared> {
        let Comprehension { header, key, value } = comprehension;
        let mut counted = self.clone();
        let loops = Rc::clone(counted.scope.loops.get_or_insert_default());

        let mut marks = Marks { typed: true, ..Marks::default() };
        let mut size = Size::default();
        let (mut items, mut fields) = (Vec::new(), BTreeMap::new());
        for Iteration { scope, .. } in counted.iterate(header, &mut marks).await? {
            let Some(key) = key else {
                items.push(size.admit(scope.share(value).await?, value.span)?);
                continue;
            };

            let name = size.admit(scope.share(key).await?, key.span)?;
            let mut key_marks = Marks::default();
            let name = self.key_text(&name, key.span, &mut key_marks)?;
            let key_dependencies = name.is_some().then(|| std::mem::take(&mut key_marks.dependencies));
            marks.wrong_text = marks.wrong_text.or(key_marks.wrong_text);
            marks.merge(&key_marks.deciding());
            let Some((name, key_dependencies)) = name.zip(key_dependencies) else { continue };

            if fields.contains_key(&name) {
                let name = if marks.secret { "a secret key".to_owned() } else { format!("the key `{name}`") };
                let duplicate = error(key.span, format!("the loop produces {name} more than once"));
                return Err(duplicate.help("make the keys unique, or skip items with `if`").into());
            }
            let field = size.admit(scope.share(value).await?, value.span)?;
            fields.insert(unreserved(name, key.span)?, field.with_key(key_dependencies));
        }

        if self.scope.loops.is_none() {
            loops.misses.take().into_iter().try_for_each(|span| self.reject_misspelled(span))?;
        }

        // A key that is still unknown cannot replace a known one, because a duplicate is an error.
        Ok(match key {
            Some(_) => collection(Kind::Object(fields), marks),
            None => Shared::new(Kind::List(items)).marked(marks),
        })
    }

    /// Evaluates the header of a loop. Sets `marks.unknown` if it may have more items than are known yet.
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
            inherited = inherited.deciding();
        }
        let pairs = pairs(&collection).ok_or_else(|| collection.expected("a list, an object or a count", span))?;

        let shape = inherited.clone().deciding();
        marks.merge(&shape);
        self.count_iterations(pairs.len(), span)?;

        let mut iterations = Vec::new();
        for (key, item) in pairs {
            let (mut ordering, item) = item.without_key();
            let mut scope = self.clone();
            if let Some(name) = &header.key {
                let mut key_marks = if key.as_str().is_some() { &inherited } else { &shape }.clone();
                key_marks.dependencies.extend(ordering.iter().cloned());
                scope = scope.with_local(&name.text, Shared::from(&key).marked(key_marks), None);
            }
            scope = scope.with_local(&header.value.text, item.marked(inherited.clone()), Some(collection.clone()));

            if let Some(filter) = &header.filter {
                let mut decided = Marks::default();
                let holds = scope.condition(filter, &mut decided).await?;
                let mut decided = decided.deciding();
                marks.merge(&decided);
                ordering.append(&mut decided.ordering);
                if holds != Some(true) {
                    continue;
                }
            }
            iterations.push(Iteration { key, scope, ordering });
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
            let (dependencies, value) = value.without_key();
            let key = Shared::from(key).marked(Marks { dependencies, ..Marks::default() });
            let fields = [("key".to_owned(), key), ("value".to_owned(), value)];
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
        let Some(total) = self.scope.loops.as_ref().map(|loops| &loops.iterations) else { return Ok(()) };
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
