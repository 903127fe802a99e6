//! `equals` and `contains`.

use value::Value;

use super::effects::Outcome;
use super::shared::{Kind, Shared};
use super::{Evaluator, budget, format};
use crate::ast::Expr;
use crate::check::never_equal;
use crate::diagnostic::Span;
use crate::marks::Marks;

impl Evaluator<'_> {
    /// Compares values, and reads their parts only if both are lists or both are objects.
    pub(super) fn equals(&self, left: &Shared, right: &Shared, span: Span, marks: &mut Marks) -> bool {
        let (left, right) = (left.peel(marks), right.peel(marks));
        // Config `14` equals both the number and the string.
        let (left, right) = match (left.leaf(), right.leaf()) {
            (Some(Value::String(_)), Some(Value::String(_))) => (left, right),
            (Some(Value::String(_)), _) if left.other_reading().is_none() => (left, right.textual()),
            (_, Some(Value::String(_))) if right.other_reading().is_none() => (left.textual(), right),
            _ => (left.structured(), right.structured()),
        };

        let mut equals = |(left, right)| self.equals(left, right, span, marks);
        match (left.kind(), right.kind()) {
            (Kind::Leaf(Value::Reference(left)), Kind::Leaf(Value::Reference(right))) => left.urn == right.urn,
            (Kind::Leaf(one), Kind::Leaf(other)) => {
                if differ_in_type(one, other, marks.secret) || differ_in_type(other, one, marks.secret) {
                    self.ctx.diagnostics.report(never_equal(left.describe(), right.describe(), span));
                }
                budget::spend(0, left.size().copied_bytes().min(right.size().copied_bytes()));
                one == other
            }
            (Kind::List(left), Kind::List(right)) => left.len() == right.len() && left.iter().zip(right).all(equals),
            (Kind::Object(left_fields), Kind::Object(right_fields)) => {
                let are_equal = left_fields.keys().eq(right_fields.keys())
                    && left_fields.values().zip(right_fields.values()).all(&mut equals);
                // A provider's preview of an object may lack properties that the real object will have.
                marks.unknown |= left.contents().unknown || right.contents().unknown;
                are_equal
            }
            _ => false,
        }
    }

    /// Searches the items of a list, the keys of an object, or a string. Returns `None` if the result is unknown.
    pub(super) async fn contains(&self, collection: &Expr, sought: &Expr, marks: &mut Marks) -> Outcome<Option<bool>> {
        let (searched, value) = (self.share(collection).await?, self.share(sought).await?);
        let searched = searched.peel(marks);
        let searched = if searched.structured().leaf().is_some() { searched.textual() } else { searched.structured() };

        Ok(match searched.kind() {
            Kind::List(items) => {
                value.peel(marks);
                let mut is_undecided = false;
                for item in items {
                    let is_equal = self.equals(item, &value, sought.span, marks);
                    if std::mem::take(&mut marks.unknown) {
                        is_undecided = true;
                    } else if is_equal {
                        return Ok(Some(true));
                    }
                }
                (!is_undecided).then_some(false)
            }
            Kind::Object(fields) => {
                // A provider's preview of an object may lack properties that the real object will have.
                let is_incomplete = searched.contents().unknown && !marks.dependencies.is_empty();
                let key = self.key_text(&value, sought.span, marks)?;
                key.map(|key| fields.contains_key(&key)).filter(|is_found| *is_found || !is_incomplete)
            }
            Kind::Leaf(Value::String(text)) => {
                budget::spend(0, text.len());
                self.key_text(&value, sought.span, marks)?.map(|part| text.contains(&part))
            }
            Kind::Leaf(Value::Unknown(_)) => None,
            _ => return Err(searched.expected("a list, an object or a string", collection.span).into()),
        })
    }
}

/// Whether `text` spells `scalar`. `pulumi config set --path` stores `123` as a number, whatever it stands for.
/// With a secret, the answer must not depend on its value.
fn differ_in_type(text: &Value, scalar: &Value, is_secret: bool) -> bool {
    match (text, scalar) {
        (Value::String(text), Value::Number(number)) => is_secret || *text == format::number(*number),
        (Value::String(text), Value::Bool(boolean)) => is_secret || *text == boolean.to_string(),
        _ => false,
    }
}
