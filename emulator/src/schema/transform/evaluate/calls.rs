//! Calls built-in functions, lambdas and object transforms.

use std::rc::Rc;

use serde_json::Value;

use super::Evaluation;
use crate::schema::transform::expression::Expression;
use crate::schema::transform::functions;
use crate::schema::transform::operand::{Evaluated, Function, Operand, weight};

impl<'e> Evaluation<'e> {
    /// Calls a function, prepending `first` to its arguments.
    pub(super) fn call(
        &self,
        function: &'e Expression,
        arguments: &'e [Expression],
        first: Option<Operand<'e>>,
        input: &Operand<'e>,
        frame: usize,
    ) -> Evaluated<'e> {
        let callee = self.run(function, input, frame)?;
        let mut given: Vec<Operand<'e>> = first.into_iter().collect();

        if let Operand::Function(built_in) = &callee
            && let Function::BuiltIn(name) = **built_in
        {
            // Regular expressions are not values here, so they are passed separately.
            let mut pattern = None;
            for argument in arguments {
                match argument {
                    Expression::Regex(regex) => {
                        pattern = Some((given.len(), regex));
                        given.push(Operand::Undefined);
                    }
                    argument => given.push(self.run(argument, input, frame)?),
                }
            }
            return functions::call(self, name, given, pattern, input);
        }

        for argument in arguments {
            given.push(self.run(argument, input, frame)?);
        }
        if matches!(callee, Operand::Undefined)
            && let Expression::Variable(name) = function
        {
            return Err(format!("unknown function ${name}"));
        }
        self.apply(&callee, &given, input)
    }

    /// Applies a function, ignoring extra arguments. A built-in function gets only the first.
    pub(in crate::schema::transform) fn apply(
        &self,
        function: &Operand<'e>,
        given: &[Operand<'e>],
        input: &Operand<'e>,
    ) -> Evaluated<'e> {
        let Operand::Function(function) = function else { return Err("only functions can be applied".to_owned()) };
        match &**function {
            Function::BuiltIn(name) => {
                functions::call(self, name, given.iter().take(1).cloned().collect(), None, input)
            }
            Function::Lambda(lambda, frame, input) => {
                let values = given.iter().cloned().chain(std::iter::repeat(Operand::Undefined));
                let names = lambda.parameters.iter().map(String::as_str).zip(values).collect();
                let frame = self.open(*frame, names);
                self.run(&lambda.body, input, frame)
            }
            Function::Transform(target, update, frame) => {
                let Some(Operand::Data(value)) = given.first() else { return Ok(Operand::Undefined) };
                let mut changed = Value::clone(value);
                self.charge(weight(&changed))?;
                let steps = match target {
                    Expression::Path(steps) => steps.as_slice(),
                    single => std::slice::from_ref(*single),
                };
                self.transform(&mut changed, steps, update, *frame)?;
                Ok(changed.into())
            }
        }
    }

    /// Merges the result of `update` into every object at the path.
    fn transform(
        &self,
        value: &mut Value,
        steps: &'e [Expression],
        update: &'e Expression,
        frame: usize,
    ) -> Result<(), String> {
        if let Value::Array(items) = value {
            return items.iter_mut().try_for_each(|item| self.transform(item, steps, update, frame));
        }

        match steps.split_first() {
            None => {
                let Value::Object(fields) = value else { return Ok(()) };
                let context = self.allocate(Value::Object(fields.clone()))?;
                match self.run(update, &context, frame)? {
                    Operand::Undefined => Ok(()),
                    Operand::Data(new) => match Rc::unwrap_or_clone(new) {
                        Value::Object(new) => {
                            fields.extend(new);
                            Ok(())
                        }
                        _ => Err("a transform must evaluate to an object".to_owned()),
                    },
                    Operand::Function(_) => Err("a transform must evaluate to an object".to_owned()),
                }
            }
            Some((Expression::Variable(name), rest)) if name.is_empty() => self.transform(value, rest, update, frame),
            Some((Expression::Name(name), rest)) => {
                value.get_mut(name).map_or(Ok(()), |field| self.transform(field, rest, update, frame))
            }
            Some(_) => Err("a transform target must be a field path".to_owned()),
        }
    }
}
