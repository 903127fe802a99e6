//! Run-time values of JSONata expressions.

use std::rc::Rc;

use serde_json::Value;

use super::expression::{Expression, Lambda};

pub(super) type Evaluated<'e> = Result<Operand<'e>, String>;

#[derive(Clone)]
pub(super) enum Operand<'e> {
    Undefined,
    Data(Rc<Value>),
    Function(Rc<Function<'e>>),
}

pub(super) enum Function<'e> {
    BuiltIn(&'e str),
    /// A closure with its captured frame and input.
    Lambda(&'e Lambda, usize, Operand<'e>),
    Transform(&'e Expression, &'e Expression, usize),
}

impl From<Value> for Operand<'_> {
    fn from(value: Value) -> Self {
        Operand::Data(Rc::new(value))
    }
}

impl<'e> Operand<'e> {
    pub(super) fn data(&self) -> Option<&Value> {
        match self {
            Operand::Data(value) => Some(value),
            Operand::Undefined | Operand::Function(_) => None,
        }
    }

    /// Returns an array's elements, nothing for undefined, or else the value itself.
    pub(super) fn items(&self) -> Vec<Operand<'e>> {
        match self {
            Operand::Undefined => Vec::new(),
            Operand::Data(value) => match &**value {
                Value::Array(items) => items.iter().cloned().map(Operand::from).collect(),
                _ => vec![self.clone()],
            },
            Operand::Function(_) => vec![self.clone()],
        }
    }

    pub(super) fn is_array(&self) -> bool {
        self.data().is_some_and(Value::is_array)
    }

    /// JSONata truthiness.
    pub(super) fn is_true(&self) -> bool {
        fn is_true(value: &Value) -> bool {
            match value {
                Value::Null => false,
                Value::Bool(boolean) => *boolean,
                Value::Number(number) => number.as_f64() != Some(0.0),
                Value::String(text) => !text.is_empty(),
                Value::Array(items) => items.iter().any(is_true),
                Value::Object(fields) => !fields.is_empty(),
            }
        }
        self.data().is_some_and(is_true)
    }
}

/// Flattens one level of arrays.
pub(super) fn flat<'e>(values: Vec<Operand<'e>>) -> Vec<Operand<'e>> {
    values.into_iter().flat_map(|value| value.items()).collect()
}

/// Returns a number, or `None` if the value is undefined.
pub(super) fn number(value: &Operand<'_>) -> Result<Option<f64>, String> {
    match value {
        Operand::Undefined => Ok(None),
        Operand::Data(value) => value.as_f64().map(Some).ok_or_else(|| "a number was expected".to_owned()),
        Operand::Function(_) => Err("a number was expected".to_owned()),
    }
}

/// Converts a number to a value, as an integer if possible.
pub(super) fn from_number<'e>(number: f64) -> Evaluated<'e> {
    // Integers below 2^53 are exact as floats.
    if number.fract() == 0.0 && number.abs() < 9e15 {
        return Ok(Value::from(number as i64).into());
    }
    let number = serde_json::Number::from_f64(number).ok_or("the result is not a finite number")?;
    Ok(Value::Number(number).into())
}

/// Counts the nodes and string bytes in a value.
pub(super) fn weight(value: &Value) -> usize {
    match value {
        Value::Null | Value::Bool(_) | Value::Number(_) => 1,
        Value::String(text) => 1 + text.len(),
        Value::Array(items) => items.iter().map(weight).sum::<usize>() + 1,
        Value::Object(fields) => fields.iter().map(|(name, value)| name.len() + weight(value)).sum::<usize>() + 1,
    }
}
