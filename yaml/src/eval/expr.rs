//! Expressions.

use value::json::SIGNATURE_KEY;
use value::{Map, Value};

use super::effects::{Outcome, Pending};
use super::operand::{Operand, describe};
use super::size::Size;
use super::{Evaluator, format};
use crate::ast::{Access, Expr, ExprKind, Object, Part};
use crate::diagnostic::{error, warning};
use crate::marks::Marks;

impl Evaluator<'_> {
    pub(super) fn eval<'e>(&'e self, expr: &'e Expr) -> Pending<'e, Value> {
        match &expr.kind {
            ExprKind::Literal(value) => Box::pin(async { Ok(value.clone()) }),
            ExprKind::Reference(access) => Box::pin(self.access(access)),
            ExprKind::Template(parts) => Box::pin(self.template(parts)),
            ExprKind::List(items) => Box::pin(async { self.list(items).await.map(Value::Array) }),
            ExprKind::Object(object) => Box::pin(self.object(object)),
            ExprKind::Call(builtin, arguments) => Box::pin(self.call(*builtin, arguments)),
            ExprKind::Invoke(invoke) => Box::pin(self.invoke(invoke)),
        }
    }

    pub(super) async fn list(&self, items: &[Expr]) -> Outcome<Vec<Value>> {
        let mut size = Size::default();
        let mut values = Vec::new();
        for item in items {
            values.push(size.admit(self.eval(item).await?, item.span)?);
        }
        Ok(values)
    }

    /// Each field keeps its own marks. Those of a computed key apply to the whole object.
    async fn object(&self, object: &Object) -> Outcome<Value> {
        let mut size = Size::default();
        let mut marks = Marks::default();
        let mut fields = Map::new();
        for (key, field) in &object.fields {
            fields.insert(key.clone(), size.admit(self.eval(&field.value).await?, field.value.span)?);
        }
        for (key_expr, value_expr) in &object.computed {
            let key = marks.flatten(&size.admit(self.eval(key_expr).await?, key_expr.span)?);
            let value = size.admit(self.eval(value_expr).await?, value_expr.span)?;
            if key.as_str() == Some(SIGNATURE_KEY) {
                return Err(error(key_expr.span, "this key is reserved by the Pulumi protocol").into());
            }
            if !marks.unknown {
                fields.insert(Operand::new(&key, key_expr.span).string()?.to_owned(), value);
            }
        }
        Ok(marks.apply(fields.into()))
    }

    async fn template(&self, parts: &[Part]) -> Outcome<Value> {
        let mut marks = Marks::default();
        let mut text = String::new();
        for part in parts {
            match part {
                Part::Text(literal) => text += literal,
                Part::Access(access) => {
                    text += &self.interpolate(access, &mut marks).await?;
                    Size::default().reserve(0, text.len(), access.root.span)?;
                }
            }
        }
        Ok(marks.apply(text.into()))
    }

    async fn interpolate(&self, access: &Access, marks: &mut Marks) -> Outcome<String> {
        let span = access.steps.last().map_or(access.root.span, |step| step.span);
        let mut value = marks.flatten(&self.access(access).await?);
        if let Value::Reference(reference) = value {
            value = marks.flatten(&reference.id.unwrap_or_else(|| reference.urn.as_str().into()));
            marks.dependencies.insert(reference.urn);
        }
        if marks.unknown {
            return Ok(String::new());
        }
        let text = format::text(Operand::new(&value, span), self.ctx.deployment.settings)?;
        let help = match value {
            Value::Null => "it is written as `<nil>`; check that the value is set",
            Value::Array(_) | Value::Object(_) => "use `fn::toJSON` or `fn::join` to choose a format",
            _ => return Ok(text),
        };
        self.ctx
            .diagnostics
            .report(warning(span, format!("{} is inserted into a string", describe(&value))).help(help));
        Ok(text)
    }
}
