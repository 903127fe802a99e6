//! Config values with two readings.
//!
//! The engine passes config as text. The reference host guesses a type from the spelling, whatever is declared, and
//! programs rely on that. So `8443` is kept both as a number and as text, and the place of use selects one.

use std::collections::HashMap;

use value::Value;

use super::Evaluator;
use super::effects::Outcome;
use super::shared::{Kind, OtherReading, Shared};
use crate::config::Inputs;
use crate::diagnostic::{Span, error, warning};
use crate::marks::Marks;
use crate::packages::types::Ty;

/// Returns the inputs by their local name.
pub(super) fn share_inputs(inputs: &Inputs) -> HashMap<&str, Shared> {
    let mut shared = HashMap::new();
    for (key, value) in &inputs.values {
        let mut value = Shared::from(value);
        if let Some(other) = inputs.other_readings.get(key) {
            value = value.with_other_reading(OtherReading { key: key.clone(), value: other.into() });
        }
        shared.insert(key.as_str(), value);
    }
    shared
}

impl Shared {
    /// Returns the non-text reading of an unmarked value that has two, and any other value unchanged.
    pub(super) fn structured(&self) -> &Self {
        self.other_reading().filter(|_| self.is_string()).map_or(self, |other| &other.value)
    }

    /// Returns the text reading of an unmarked value that has two, and any other value unchanged.
    pub(super) fn textual(&self) -> &Self {
        self.other_reading().filter(|_| !self.is_string()).map_or(self, |other| &other.value)
    }

    fn is_string(&self) -> bool {
        matches!(self.leaf(), Some(Value::String(_)))
    }

    fn fits(&self, ty: &Ty) -> bool {
        match (self.kind(), ty) {
            (_, Ty::Union(members)) => members.iter().any(|member| self.fits(member)),
            (_, Ty::Enum(enumeration)) => self.fits(&enumeration.base),
            (_, Ty::Any)
            | (Kind::Leaf(Value::String(_)), Ty::String)
            | (Kind::Leaf(Value::Number(_)), Ty::Number)
            | (Kind::Leaf(Value::Bool(_)), Ty::Boolean)
            | (Kind::List(_), Ty::List(_))
            | (Kind::Object(_), Ty::Map(_) | Ty::Object(_)) => true,
            _ => false,
        }
    }
}

impl Evaluator<'_> {
    pub(super) fn input(&self, name: &str) -> Option<Shared> {
        self.inputs.get(self.ctx.graph.inputs.local_name(name)).cloned()
    }

    /// Copies a value, with the reading of each config value in it that fits `ty`.
    pub(super) fn read_as(&self, value: &Shared, ty: &Ty, span: Span) -> Value {
        if let Some(other) = value.other_reading() {
            if matches!(ty, Ty::Any) && value.is_string() {
                let (key, guess) = (&other.key, other.value.describe());
                let message = format!("config `{key}` is a string here, but the reference host reads it as {guess}");
                let help = "to get that value, change its `type` or set PULUMI_YAML_LEGACY_VALUES=true; \
                            to keep the string without this warning, pass it through `fn::join`";
                self.ctx.diagnostics.report(warning(span, message).help(help));
            }
            return if !value.fits(ty) && other.value.fits(ty) { &other.value } else { value }.to_value();
        }
        match value.kind() {
            Kind::Leaf(leaf) => leaf.clone(),
            _ if !value.contents().other_readings => value.to_value(),
            Kind::Marked(marks, inner) => marks.clone().apply(self.read_as(inner, ty, span)),
            Kind::List(items) => items.iter().map(|item| self.read_as(item, &ty.item(), span)).collect(),
            Kind::Object(fields) => fields
                .iter()
                .map(|(key, field)| (key, self.read_as(field, &self.ctx.packages.field_type(ty, key), span)))
                .collect(),
        }
    }

    /// Reports a guessed number or boolean that is inserted into a string with another spelling, such as 1.3 for `1.30`.
    pub(super) fn check_spelling(&self, value: &Shared, inserted: &str, span: Span, marks: &mut Marks) -> Outcome<()> {
        if let Some(other) = value.other_reading()
            && matches!(value.leaf(), Some(Value::Number(_) | Value::Bool(_)))
            && other.value.leaf().and_then(Value::as_str) != Some(inserted)
        {
            let message = format!("config `{}` is read as {}, which changes its spelling", other.key, value.describe());
            let respelled = error(span, message).help("declare it with `type: string` to keep the text");
            self.note_wrong_text(respelled, marks)?;
        }
        Ok(())
    }
}
