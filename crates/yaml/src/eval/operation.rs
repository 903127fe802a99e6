//! Operators. A result has the marks of the values that decided it, and none from arguments that were not evaluated.

use std::rc::Rc;

use value::Value;

use super::effects::{Failure, Outcome};
use super::operand::Operand;
use super::shared::{Kind, Shared};
use super::size::Size;
use super::{Evaluator, strings};
use crate::ast::{Arithmetic, Comparison, Expr, Operator};
use crate::diagnostic::{Result, Span, error};
use crate::marks::Marks;

/// The largest number up to which all integers are exact.
const MAX_EXACT_INTEGER: f64 = 9_007_199_254_740_992.0;

impl Evaluator<'_> {
    pub(super) async fn operation(&self, operator: Operator, arguments: &[Expr]) -> Outcome<Shared> {
        // Results are converted to the types of a schema, as outputs are.
        let mut marks = Marks { typed: true, ..Marks::default() };
        // The parser guarantees the number of arguments.
        let result = match operator {
            Operator::And => self.short_circuit(false, arguments, &mut marks).await?.map(boolean),
            Operator::Arithmetic(operator) => {
                let numbers = self.numbers(arguments, &mut marks).await?;
                numbers.map(|numbers| calculate(operator, &numbers, arguments)).transpose()?
            }
            Operator::Can => Some(boolean(self.can(&arguments[0], &mut marks).await?)),
            Operator::Compare(operator) => {
                self.numbers(arguments, &mut marks).await?.map(|pair| boolean(compare(operator, pair[0], pair[1])))
            }
            Operator::Concat | Operator::Flatten => {
                Some(self.concat(&arguments[0], operator == Operator::Flatten).await?)
            }
            Operator::Contains => self.contains(&arguments[0], &arguments[1], &mut marks).await?.map(boolean),
            Operator::Element => Some(self.element(&arguments[0], &arguments[1]).await?),
            Operator::FromJson => self
                .text(&arguments[0], &mut marks)
                .await?
                .map(|text| strings::from_json(&text, arguments[0].span))
                .transpose()?,
            Operator::Lower => self.text(&arguments[0], &mut marks).await?.map(|text| strings::lower(&text)),
            Operator::Merge => Some(self.merge(&arguments[0]).await?),
            Operator::Upper => self.text(&arguments[0], &mut marks).await?.map(|text| strings::upper(&text)),
            Operator::Entries => Some(self.entries(&arguments[0], &mut marks).await?),
            Operator::Equals | Operator::NotEquals => {
                let (left, right) = (self.share(&arguments[0]).await?, self.share(&arguments[1]).await?);
                Some(boolean(
                    self.equals(&left, &right, arguments[1].span, &mut marks) == (operator == Operator::Equals),
                ))
            }
            Operator::If => {
                let holds = self.condition(&arguments[0], &mut marks).await?;
                marks = marks.deciding();
                match holds {
                    Some(holds) => Some(self.share(&arguments[if holds { 1 } else { 2 }]).await?),
                    None => None,
                }
            }
            Operator::Index => Some(self.index(&arguments[0], &arguments[1..], None).await?),
            Operator::Lookup => Some(self.index(&arguments[0], &arguments[1..2], Some(&arguments[2])).await?),
            Operator::Not => self.condition(&arguments[0], &mut marks).await?.map(|holds| boolean(!holds)),
            Operator::NotImplemented => {
                if let Some(note) = arguments[0].as_config_error() {
                    return Err(Failure::Fatal(
                        error(arguments[0].span, note).help("correct it with `pulumi config set`"),
                    ));
                }
                let placeholder = error(arguments[0].span, "this part of the program is not implemented");
                return Err(Failure::Fatal(placeholder.help("replace `fn::pulumi:notImplemented` with a value")));
            }
            Operator::Or => self.short_circuit(true, arguments, &mut marks).await?.map(boolean),
            Operator::Range => {
                let bounds = self.numbers(arguments, &mut marks).await?;
                bounds.map(|bounds| range(bounds[0], bounds[1], arguments[1].span)).transpose()?
            }
            Operator::ToString => self.text(&arguments[0], &mut marks).await?.map(|text| Value::String(text).into()),
            Operator::Try => Some(self.first_success(arguments, &mut marks).await?),
        };
        Ok(result.unwrap_or_else(Shared::unknown).marked(marks))
    }

    /// Evaluates a boolean. Returns `None` if it is unknown.
    pub(super) async fn condition(&self, expr: &Expr, marks: &mut Marks) -> Outcome<Option<bool>> {
        let value = self.share(expr).await?;
        Ok(scalar(&value, expr.span, marks, "a boolean")?.map(Operand::boolean).transpose()?)
    }

    /// Stops at the first operand that is `decisive` or unknown, because it may guard those after it.
    async fn short_circuit(&self, decisive: bool, operands: &[Expr], marks: &mut Marks) -> Outcome<Option<bool>> {
        for operand in operands {
            let value = self.condition(operand, marks).await?;
            if value != Some(!decisive) {
                return Ok(value);
            }
        }
        Ok(Some(!decisive))
    }

    /// Returns `None` if any number is unknown.
    pub(super) async fn numbers(&self, operands: &[Expr], marks: &mut Marks) -> Outcome<Option<Vec<f64>>> {
        let mut numbers = Vec::new();
        for operand in operands {
            let value = self.share(operand).await?;
            numbers.push(scalar(&value, operand.span, marks, "a number")?.map(Operand::number).transpose()?);
        }
        Ok(numbers.into_iter().collect())
    }

    async fn can(&self, expr: &Expr, marks: &mut Marks) -> Outcome<bool> {
        let (value, reads) = self.attempt(expr).await?;
        marks.merge(&reads);
        Ok(value.is_some())
    }

    async fn first_success(&self, attempts: &[Expr], marks: &mut Marks) -> Outcome<Shared> {
        let (last, attempts) = attempts.split_last().ok_or(Failure::Reported)?;
        for expr in attempts {
            let (value, reads) = self.attempt(expr).await?;
            if value.is_none() || reads.unknown {
                // The fallback reveals that the attempt failed, so it is as secret as the cause.
                marks.merge(&reads.deciding());
            }
            if let Some(value) = value {
                return Ok(value);
            }
        }
        // If the last one fails too, an enclosing attempt has to know about the reads of all.
        self.record_read(&Shared::from(Value::Null).marked(marks.clone()));
        self.share(last).await
    }

    /// Returns the value of `expr`, or `None` if it fails, and the marks of everything that it evaluated.
    ///
    /// They are unknown if it succeeds with an unknown subexpression, because it may fail once that is known.
    async fn attempt(&self, expr: &Expr) -> Outcome<(Option<Shared>, Marks)> {
        let reads = Rc::default();
        let mut inner = self.clone();
        inner.scope.attempt = Some(Rc::clone(&reads));
        let value = match inner.share(expr).await {
            Ok(value) => Some(value),
            Err(Failure::Unreported(_)) => None,
            Err(fatal) => return Err(fatal),
        };
        let mut marks = Marks::default();
        let mut is_undecided = false;
        for read in reads.take() {
            is_undecided |= read.flatten(&mut marks).leaf().is_some_and(Value::is_unknown);
        }
        marks.unknown = is_undecided && value.is_some();
        Ok((value, marks))
    }
}

fn boolean(value: bool) -> Shared {
    Value::Bool(value).into()
}

/// Returns a value that is neither a list nor an object, or `None` if it is unknown.
fn scalar<'v>(value: &'v Shared, span: Span, marks: &mut Marks, expected: &str) -> Result<Option<Operand<'v>>> {
    let value = value.peel(marks).structured();
    let leaf = value.leaf().ok_or_else(|| value.expected(expected, span))?;
    Ok((!leaf.is_unknown()).then_some(Operand::new(leaf, span)))
}

fn calculate(operator: Arithmetic, numbers: &[f64], operands: &[Expr]) -> Result<Shared> {
    let mut result = numbers[0];
    for (&number, operand) in numbers.iter().zip(operands).skip(1) {
        result = match operator {
            Arithmetic::Divide | Arithmetic::Modulo if number == 0.0 => {
                return Err(error(operand.span, "division by zero").help("test the divisor with `fn::pulumi:if`"));
            }
            Arithmetic::Add => result + number,
            Arithmetic::Divide => result / number,
            Arithmetic::Modulo => result % number,
            Arithmetic::Multiply => result * number,
            Arithmetic::Subtract => result - number,
        };
        if !result.is_finite() {
            return Err(error(operand.span, "the result is not a finite number").help("use smaller operands"));
        }
    }
    // Adding zero turns -0 into 0, which would otherwise be written with its sign.
    Ok(Value::Number(result + 0.0).into())
}

fn compare(operator: Comparison, left: f64, right: f64) -> bool {
    match operator {
        Comparison::GreaterOrEqual => left >= right,
        Comparison::GreaterThan => left > right,
        Comparison::LessOrEqual => left <= right,
        Comparison::LessThan => left < right,
    }
}

/// Returns the integers from `start` up to, but not including, `end`.
pub(super) fn range(start: f64, end: f64, span: Span) -> Outcome<Shared> {
    if [start, end].iter().any(|bound| bound.fract() != 0.0 || bound.abs() > MAX_EXACT_INTEGER) {
        return Err(error(span, "a count or the bounds of a range must be integers").into());
    }
    if end < start {
        let reversed = error(span, "a count cannot be negative, and a range cannot end before its start");
        return Err(reversed.help("limit the number with `fn::pulumi:max`").into());
    }
    let count = (end - start) as usize;
    Size::default().check_limits(count, 0, span)?;
    Ok(Shared::new(Kind::List((0..count).map(|offset| Value::Number(start + offset as f64).into()).collect())))
}
