//! Expressions.

use std::collections::BTreeMap;

use value::Value;
use value::json::SIGNATURE_KEY;

use super::effects::{Outcome, Pending};
use super::operand::{Operand, describe};
use super::shared::{Kind, Shared};
use super::size::Size;
use super::{Evaluator, budget, format};
use crate::ast::{Access, Expr, ExprKind, Object, Part};
use crate::diagnostic::{Result, Severity, Span, error};
use crate::marks::Marks;
use crate::packages::types::Ty;

impl Evaluator<'_> {
    /// Evaluates an expression, and copies the result for a place that expects `ty`.
    pub(super) async fn eval(&self, expr: &Expr, ty: &Ty) -> Outcome<Value> {
        Ok(self.read_as(&self.share(expr).await?, ty, expr.span))
    }

    /// Evaluates an expression without copying the result. The future is boxed, because expressions nest.
    pub(super) fn share<'e>(&'e self, expr: &'e Expr) -> Pending<'e, Shared> {
        let pending: Pending<'e, Shared> = match &expr.kind {
            ExprKind::Literal(value) => Box::pin(async move { Ok(value.into()) }),
            ExprKind::Reference(access) => Box::pin(self.access(access)),
            ExprKind::Template(parts) => Box::pin(self.template(parts)),
            ExprKind::List(items) => Box::pin(async { Ok(Shared::new(Kind::List(self.list(items).await?))) }),
            ExprKind::Object(object) => Box::pin(self.object(object)),
            ExprKind::Call(builtin, arguments) => Box::pin(within_budget(self.call(*builtin, arguments), expr.span)),
            ExprKind::Invoke(invoke) => Box::pin(async { self.invoke(invoke).await.map(Shared::from) }),
            ExprKind::Method(method) => Box::pin(async { self.method(method).await.map(Shared::from) }),
            ExprKind::Operation(operator, arguments) => {
                Box::pin(within_budget(self.operation(*operator, arguments), expr.span))
            }
            ExprKind::For(comprehension) => Box::pin(self.comprehension(comprehension)),
        };
        if !self.is_attempt() {
            return pending;
        }
        Box::pin(async { pending.await.inspect(|value| self.record_read(value)) })
    }

    pub(super) async fn list(&self, items: &[Expr]) -> Outcome<Vec<Shared>> {
        let mut size = Size::default();
        let mut values = Vec::new();
        for item in items {
            values.push(size.admit(self.share(item).await?, item.span)?);
        }
        Ok(values)
    }

    /// Each field keeps its own marks. Those of a computed key apply to the whole object.
    async fn object(&self, object: &Object) -> Outcome<Shared> {
        let mut size = Size::default();
        let mut marks = Marks::default();
        let mut fields = BTreeMap::new();
        for (key, field) in &object.fields {
            fields.insert(key.clone(), size.admit(self.share(&field.value).await?, field.value.span)?);
        }
        for (key_expr, value_expr) in &object.computed {
            let key = size.admit(self.share(key_expr).await?, key_expr.span)?.flatten(&mut marks);
            let value = size.admit(self.share(value_expr).await?, value_expr.span)?;
            if !marks.unknown {
                let key = self.read_as(&key, &Ty::String, key_expr.span);
                let key = Operand::new(&key, key_expr.span).string()?;
                fields.insert(unreserved(key.to_owned(), key_expr.span)?, value);
            }
        }
        Ok(Shared::new(Kind::Object(fields)).marked(marks))
    }

    async fn template(&self, parts: &[Part]) -> Outcome<Shared> {
        let mut marks = Marks::default();
        let mut text = String::new();
        for part in parts {
            match part {
                Part::Text(literal) => text += literal,
                Part::Access(access) => {
                    text += &self.interpolate(access, &mut marks).await?;
                    Size::default().check_limits(0, text.len(), access.root.span)?;
                }
            }
        }
        Ok(Shared::from(Value::from(text)).marked(marks))
    }

    async fn interpolate(&self, access: &Access, marks: &mut Marks) -> Outcome<String> {
        let span = access.steps.last().map_or(access.root.span, |step| step.span);
        let shared = self.access(access).await?;
        self.record_read(&shared);
        let shared = shared.flatten(marks);
        let mut value = shared.to_value();

        if let Value::Reference(reference) = value {
            value = marks.flatten(&reference.id.unwrap_or_else(|| reference.urn.as_str().into()));
            marks.dependencies.insert(reference.urn);
        }
        if marks.unknown {
            return Ok(String::new());
        }

        let text = format::text(Operand::new(&value, span), self.ctx.deployment.settings)?;
        self.check_spelling(&shared, &text, span, marks)?;

        let inserted = || error(span, format!("{} is inserted into a string", describe(&value)));
        match value {
            Value::Null => {
                let help = "its text is `<nil>`; set the value, or test it for null with `fn::pulumi:if`";
                self.note_wrong_text(inserted().help(help), marks)?;
            }
            Value::Array(_) | Value::Object(_) => {
                let help = "use `fn::toJSON` or `fn::join` to choose a format";
                self.raise(inserted().with_severity(Severity::Warning).help(help))?;
            }
            _ => {}
        }
        Ok(text)
    }
}

async fn within_budget(work: impl Future<Output = Outcome<Shared>>, span: Span) -> Outcome<Shared> {
    let value = work.await?;
    budget::check(span).map(|()| value)
}

pub(super) fn unreserved(key: String, span: Span) -> Result<String> {
    if key == SIGNATURE_KEY { Err(error(span, "this key is reserved by the Pulumi protocol")) } else { Ok(key) }
}
