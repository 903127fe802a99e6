//! Evaluates binary operators.

use serde_json::Value;

use super::Evaluation;
use crate::codec::json;
use crate::schema::transform::expression::{Expression, Operator};
use crate::schema::transform::functions;
use crate::schema::transform::operand::{Evaluated, Operand, from_number, number};

impl<'e> Evaluation<'e> {
    pub(super) fn binary(
        &self,
        operator: Operator,
        (left, right): (&'e Expression, &'e Expression),
        input: &Operand<'e>,
        frame: usize,
    ) -> Evaluated<'e> {
        let left = self.run(left, input, frame)?;
        // Short-circuit evaluation.
        match operator {
            Operator::And if !left.is_true() => return Ok(Value::Bool(false).into()),
            Operator::Or if left.is_true() => return Ok(Value::Bool(true).into()),
            _ => {}
        }

        let right = self.run(right, input, frame)?;
        let boolean = |boolean: bool| Ok(Value::Bool(boolean).into());
        match operator {
            Operator::And | Operator::Or => boolean(right.is_true()),
            Operator::Join => {
                if matches!(left, Operand::Undefined) || matches!(right, Operand::Undefined) {
                    self.is_partial.set(true);
                }
                self.allocate(Value::String(functions::stringify(&left) + &functions::stringify(&right)))
            }
            Operator::Equal | Operator::Unequal => match (left.data(), right.data()) {
                (Some(left), Some(right)) => boolean(json::equal(left, right) == (operator == Operator::Equal)),
                _ => boolean(false),
            },
            Operator::In => {
                let Some(wanted) = left.data() else { return boolean(false) };
                let is_present = |item: &Operand<'_>| item.data().is_some_and(|item| json::equal(item, wanted));
                boolean(right.items().iter().any(is_present))
            }
            Operator::Less | Operator::LessOrEqual | Operator::Greater | Operator::GreaterOrEqual => {
                let order = match (left.data(), right.data()) {
                    (None, _) | (_, None) => return Ok(Operand::Undefined),
                    (Some(Value::String(left)), Some(Value::String(right))) => Some(left.cmp(right)),
                    (Some(left), Some(right)) => {
                        let numbers = left.as_f64().zip(right.as_f64());
                        let (left, right) = numbers.ok_or("only two numbers or two strings can be compared")?;
                        left.partial_cmp(&right)
                    }
                };
                boolean(order.is_some_and(|order| match operator {
                    Operator::Less => order.is_lt(),
                    Operator::LessOrEqual => order.is_le(),
                    Operator::Greater => order.is_gt(),
                    _ => order.is_ge(),
                }))
            }
            Operator::Add | Operator::Subtract | Operator::Multiply | Operator::Divide | Operator::Remainder => {
                let (Some(left), Some(right)) = (number(&left)?, number(&right)?) else {
                    return Ok(Operand::Undefined);
                };
                from_number(match operator {
                    Operator::Add => left + right,
                    Operator::Subtract => left - right,
                    Operator::Multiply => left * right,
                    Operator::Divide => left / right,
                    _ => left % right,
                })
            }
        }
    }
}
