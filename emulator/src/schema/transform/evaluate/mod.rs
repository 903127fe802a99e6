//! Evaluates JSONata expressions with limits on depth, steps and size.

mod calls;
mod operators;

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use serde_json::{Map, Value};

use super::expression::Expression;
use super::functions;
use super::operand::{Evaluated, Function, Operand, flat, from_number, number, weight};

const MAX_DEPTH: usize = 160;

const MAX_STEPS: usize = 50_000;

/// The maximum number of values and string bytes that an evaluation may allocate.
const MAX_SIZE: usize = 2 << 20;

/// The result of an evaluation.
#[derive(Debug, Clone, PartialEq)]
pub(super) struct Outcome {
    /// `None` for an undefined result.
    pub(super) value: Option<Value>,
    /// Whether a string or array was built with an undefined part.
    pub(super) is_partial: bool,
}

struct Frame<'e> {
    outer: Option<usize>,
    names: Vec<(&'e str, Operand<'e>)>,
}

/// The variables and remaining budget of one evaluation.
pub(super) struct Evaluation<'e> {
    frames: RefCell<Vec<Frame<'e>>>,
    depth: Cell<usize>,
    steps: Cell<usize>,
    size: Cell<usize>,
    is_partial: Cell<bool>,
}

/// Evaluates an expression. Fails on a type error or an exceeded limit.
pub(super) fn evaluate(expression: &Expression, input: &Value) -> Result<Outcome, String> {
    let evaluation = Evaluation {
        frames: RefCell::new(vec![Frame { outer: None, names: Vec::new() }]),
        depth: Cell::new(0),
        steps: Cell::new(MAX_STEPS),
        size: Cell::new(MAX_SIZE),
        is_partial: Cell::new(false),
    };
    let input = Operand::from(input.clone());
    let value = match evaluation.run(expression, &input, 0)? {
        Operand::Undefined => None,
        Operand::Data(value) => Some(Rc::unwrap_or_clone(value)),
        Operand::Function(_) => return Err("the expression evaluates to a function".to_owned()),
    };
    Ok(Outcome { value, is_partial: evaluation.is_partial.get() })
}

impl<'e> Evaluation<'e> {
    /// Deducts an allocation from the size budget.
    pub(super) fn charge(&self, size: usize) -> Result<(), String> {
        let left = self.size.get().checked_sub(size).ok_or("the expression exceeds the size limit")?;
        self.size.set(left);
        Ok(())
    }

    fn allocate(&self, value: Value) -> Evaluated<'e> {
        self.charge(weight(&value))?;
        Ok(value.into())
    }

    fn open(&self, outer: usize, names: Vec<(&'e str, Operand<'e>)>) -> usize {
        let mut frames = self.frames.borrow_mut();
        frames.push(Frame { outer: Some(outer), names });
        frames.len() - 1
    }

    fn lookup(&self, name: &str, frame: usize) -> Operand<'e> {
        let frames = self.frames.borrow();
        let mut at = Some(frame);
        while let Some(frame) = at.and_then(|at| frames.get(at)) {
            if let Some((_, value)) = frame.names.iter().rev().find(|(known, _)| *known == name) {
                return value.clone();
            }
            at = frame.outer;
        }
        Operand::Undefined
    }

    pub(super) fn run(&self, expression: &'e Expression, input: &Operand<'e>, frame: usize) -> Evaluated<'e> {
        let steps = self.steps.get().checked_sub(1).ok_or("the expression exceeds the step limit")?;
        self.steps.set(steps);
        if self.depth.get() >= MAX_DEPTH {
            return Err("the expression exceeds the depth limit".to_owned());
        }
        self.depth.set(self.depth.get() + 1);
        let result = self.step(expression, input, frame);
        self.depth.set(self.depth.get() - 1);
        result
    }

    fn step(&self, expression: &'e Expression, input: &Operand<'e>, frame: usize) -> Evaluated<'e> {
        match expression {
            Expression::Null => Ok(Value::Null.into()),
            Expression::Boolean(boolean) => Ok(Value::Bool(*boolean).into()),
            Expression::Number(number) => from_number(*number),
            Expression::String(text) => self.allocate(Value::from(text.as_str())),
            Expression::Regex(_) => Err("a regular expression is allowed only as a function argument".to_owned()),
            Expression::Name(name) => self.field(name, input),
            Expression::Variable(name) if name.is_empty() => Ok(input.clone()),
            Expression::Variable(name) => Ok(match self.lookup(name, frame) {
                Operand::Undefined if functions::is_known(name) => Operand::Function(Rc::new(Function::BuiltIn(name))),
                value => value,
            }),
            Expression::Path(steps) => self.path(steps, input, frame),
            Expression::Filter(value, condition) => {
                let value = self.run(value, input, frame)?;
                self.filter(&value, condition, frame)
            }
            Expression::Array(parts) => self.array(parts, input, frame),
            Expression::Range(..) => Err("a range is allowed only in an array".to_owned()),
            Expression::Object(fields) => self.object(fields, input, frame),
            Expression::Negative(inner) => match number(&self.run(inner, input, frame)?)? {
                Some(number) => from_number(-number),
                None => Ok(Operand::Undefined),
            },
            Expression::Binary(operator, left, right) => self.binary(*operator, (left, right), input, frame),
            Expression::Condition(condition, then, otherwise) => {
                if self.run(condition, input, frame)?.is_true() {
                    self.run(then, input, frame)
                } else {
                    otherwise.as_ref().map_or(Ok(Operand::Undefined), |otherwise| self.run(otherwise, input, frame))
                }
            }
            Expression::Block(parts) => {
                let frame = self.open(frame, Vec::new());
                parts.iter().try_fold(Operand::Undefined, |_, part| self.run(part, input, frame))
            }
            Expression::Bind(name, value) => {
                let value = self.run(value, input, frame)?;
                if let Some(frame) = self.frames.borrow_mut().get_mut(frame) {
                    frame.names.push((name, value.clone()));
                }
                Ok(value)
            }
            Expression::Lambda(lambda) => {
                Ok(Operand::Function(Rc::new(Function::Lambda(lambda, frame, input.clone()))))
            }
            Expression::Transform(target, update) => {
                Ok(Operand::Function(Rc::new(Function::Transform(target, update, frame))))
            }
            Expression::Call(function, arguments) => self.call(function, arguments, None, input, frame),
            Expression::Apply(value, function) => {
                let value = self.run(value, input, frame)?;
                match &**function {
                    Expression::Call(function, arguments) => self.call(function, arguments, Some(value), input, frame),
                    function => {
                        let function = self.run(function, input, frame)?;
                        self.apply(&function, &[value], input)
                    }
                }
            }
        }
    }

    /// Selects a field of an object, or of every object in an array.
    pub(super) fn field(&self, name: &str, input: &Operand<'e>) -> Evaluated<'e> {
        match input.data() {
            Some(Value::Object(fields)) => match fields.get(name) {
                Some(field) => self.allocate(field.clone()),
                None => Ok(Operand::Undefined),
            },
            Some(Value::Array(_)) => {
                let found: Result<Vec<Operand<'e>>, String> =
                    input.items().iter().map(|item| self.field(name, item)).collect();
                self.sequence(flat(found?))
            }
            _ => Ok(Operand::Undefined),
        }
    }

    fn path(&self, steps: &'e [Expression], input: &Operand<'e>, frame: usize) -> Evaluated<'e> {
        let mut values = match steps.first() {
            Some(Expression::Variable(_)) => vec![input.clone()],
            _ => input.items(),
        };
        for (index, step) in steps.iter().enumerate() {
            let results: Result<Vec<Operand<'e>>, String> =
                values.iter().map(|value| self.run(step, value, frame)).collect();
            let mut results = results?;
            results.retain(|result| !matches!(result, Operand::Undefined));
            if index + 1 == steps.len()
                && let [only] = results.as_slice()
                && only.is_array()
            {
                return Ok(only.clone());
            }
            values = flat(results);
        }
        self.sequence(values)
    }

    fn filter(&self, value: &Operand<'e>, condition: &'e Expression, frame: usize) -> Evaluated<'e> {
        let items = value.items();
        let mut retained = Vec::new();
        for (index, item) in items.iter().enumerate() {
            let outcome = self.run(condition, item, frame)?;
            let is_retained = match outcome.data().and_then(Value::as_f64) {
                Some(position) => {
                    let position = position.floor();
                    let position = if position < 0.0 { items.len() as f64 + position } else { position };
                    position == index as f64
                }
                None => outcome.is_true(),
            };
            if is_retained {
                retained.push(item.clone());
            }
        }
        match retained.as_slice() {
            [only] => Ok(only.clone()),
            _ => self.sequence(retained),
        }
    }

    /// Collapses a JSONata sequence: empty is undefined, one value is itself, more are an array.
    pub(super) fn sequence(&self, mut values: Vec<Operand<'e>>) -> Evaluated<'e> {
        values.retain(|value| !matches!(value, Operand::Undefined));
        if values.len() <= 1 {
            return Ok(values.pop().unwrap_or(Operand::Undefined));
        }
        self.list(values)
    }

    fn list(&self, values: Vec<Operand<'e>>) -> Evaluated<'e> {
        let data: Option<Vec<Value>> = values.iter().map(|value| value.data().cloned()).collect();
        self.allocate(Value::Array(data.ok_or("a function cannot be an element")?))
    }

    fn array(&self, parts: &'e [Expression], input: &Operand<'e>, frame: usize) -> Evaluated<'e> {
        let mut items = Vec::new();
        for part in parts {
            if let Expression::Range(first, last) = part {
                let first = number(&self.run(first, input, frame)?)?;
                let last = number(&self.run(last, input, frame)?)?;
                let (Some(first), Some(last)) = (first, last) else { continue };
                if first.fract() != 0.0 || last.fract() != 0.0 {
                    return Err("range bounds must be integers".to_owned());
                }
                let mut next = first;
                while next <= last {
                    self.charge(1)?;
                    items.push(from_number(next)?);
                    next += 1.0;
                }
                continue;
            }

            let value = self.run(part, input, frame)?;
            match value {
                Operand::Undefined => self.is_partial.set(true),
                value if matches!(part, Expression::Array(_)) => items.push(value),
                value => items.extend(value.items()),
            }
        }
        self.list(items)
    }

    fn object(&self, fields: &'e [(Expression, Expression)], input: &Operand<'e>, frame: usize) -> Evaluated<'e> {
        let mut object = Map::new();
        for (name, value) in fields {
            let name = self.run(name, input, frame)?;
            let name = name.data().and_then(Value::as_str).ok_or("an object key must be a string")?.to_owned();
            if let Operand::Data(value) = self.run(value, input, frame)? {
                object.insert(name, Rc::unwrap_or_clone(value));
            }
        }
        self.allocate(Value::Object(object))
    }
}
