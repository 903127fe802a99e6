//! Prepares values for the engine: conversions, and marks in their wire form.

use value::{Map, Value};

use super::effects::{Outcome, Properties};
use super::shared::Kind;
use super::{Evaluator, budget, format};
use crate::ast::{Expr, ExprKind};
use crate::config::parse_number;
use crate::marks::{Marks, UNKNOWN};
use crate::packages::types::{ObjectType, Ty};

/// How the dependencies of a value are sent.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Tracking {
    /// Per top-level property, as for custom resources, local components and stack outputs.
    PerProperty,
    /// Also inside the value, as for remote components and methods. A resource reference is then not a dependency.
    PerValue,
}

/// Collects the dependencies of each property, and drops nulls from objects.
pub(crate) fn lower_properties(values: &Map, tracking: Tracking) -> Properties {
    let mut properties = Properties::default();
    for (key, value) in values.iter().filter(|(_, value)| !value.is_null()) {
        let mut found = Marks::default();
        let value = lower(value, tracking, &mut found);
        properties.dependencies.insert(key.clone(), found.dependencies);
        properties.ordering.append(&mut found.ordering);
        properties.values.extend((!value.is_null()).then(|| (key.clone(), value)));
    }
    properties
}

/// Adds the resources of every part to `found`.
pub(super) fn lower(value: &Value, tracking: Tracking, found: &mut Marks) -> Value {
    let mut marks = Marks::default();
    let lowered = match marks.peel(value) {
        Value::Array(items) => items.iter().map(|item| lower(item, tracking, found)).collect(),
        Value::Object(fields) => {
            let fields = fields.iter().map(|(key, field)| (key, lower(field, tracking, found)));
            fields.filter(|(_, field)| !field.is_null()).collect()
        }
        leaf => leaf.clone(),
    };
    found.dependencies.extend(marks.dependencies.iter().cloned());
    found.ordering.extend(std::mem::take(&mut marks.ordering));
    if tracking == Tracking::PerProperty {
        marks.dependencies.clear();
        if let Value::Reference(reference) = &lowered {
            found.dependencies.insert(reference.urn.clone());
        }
    }
    Marks { typed: false, wrong_text: None, ..marks }.apply(lowered)
}

impl Evaluator<'_> {
    /// Evaluates `properties` or `arguments`. Marks on the whole object move to each property.
    pub(super) async fn properties(&self, expr: Option<&Expr>, ty: &ObjectType) -> Outcome<Map> {
        let Some(expr) = expr else { return Ok(Map::new()) };
        let value = self.share(expr).await?;
        // Nothing releases this: the copy is in a request, and then in the resource's outputs.
        budget::allocate(value.size().copied_bytes());
        budget::check(expr.span)?;

        let mut marks = Marks::default();
        let value = value.peel(&mut marks).structured();
        let mut properties = Map::new();
        match value.kind() {
            Kind::Leaf(Value::Null) => {}
            Kind::Leaf(Value::Unknown(_)) => properties.extend(ty.schema.names().map(|it| (it.to_owned(), UNKNOWN))),
            Kind::Object(fields) => {
                for (name, field) in fields {
                    let written =
                        if let ExprKind::Object(object) = &expr.kind { object.fields.get(name) } else { None };
                    let span = written.map_or(expr.span, |field| field.key_span);
                    let expected = self.ctx.packages.property_type(ty, name).unwrap_or(Ty::Any);
                    properties.insert(name.clone(), self.read_as(field, &expected, span));
                }
            }
            _ => return Err(value.expected("an object", expr.span).into()),
        }

        Ok(properties.into_iter().map(|(key, value)| (key, marks.clone().apply(value))).collect())
    }

    /// Converts scalars, including nested ones, to the schema's types. Values of a union type are not converted.
    ///
    /// Schema defaults are not added: the reference host omits them, so they would be a diff after switching hosts.
    pub(super) fn conform_object(&self, fields: &mut Map, ty: &ObjectType) {
        if self.ctx.deployment.settings.legacy_values {
            return;
        }
        for (name, value) in fields {
            self.conform(value, &self.ctx.packages.property_type(ty, name).unwrap_or(Ty::Any));
        }
    }

    fn conform(&self, value: &mut Value, ty: &Ty) {
        match (&mut *value, ty) {
            (_, Ty::Enum(enumeration)) => self.conform(value, &enumeration.base),
            (_, Ty::String | Ty::Number | Ty::Boolean) => convert_scalar(value, ty),
            (Value::Secret(inner), _) => self.conform(inner, ty),
            (Value::Output(output), _) => output.value.iter_mut().for_each(|inner| self.conform(inner, ty)),
            (Value::Array(items), Ty::List(ty)) => items.iter_mut().for_each(|item| self.conform(item, ty)),
            (Value::Object(fields), Ty::Map(ty)) => fields.values_mut().for_each(|field| self.conform(field, ty)),
            (Value::Object(fields), Ty::Object(ty)) => self.conform_object(fields, ty),
            _ => {}
        }
    }
}

/// A number without a declared type never becomes a string: `1.10` would silently turn into `"1.1"`.
fn convert_scalar(value: &mut Value, ty: &Ty) {
    let mut marks = Marks::default();
    let converted = match (marks.peel(value), ty) {
        (Value::String(text), Ty::Number) => parse_number(text),
        (Value::String(text), Ty::Boolean) => text.parse().ok().map(Value::Bool),
        (Value::Number(number), Ty::String) if marks.typed => Some(format::number(*number).into()),
        (Value::Bool(boolean), Ty::String) if marks.typed => Some(boolean.to_string().into()),
        _ => None,
    };
    if let Some(converted) = converted {
        *value = marks.apply(converted);
    }
}
