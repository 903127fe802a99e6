//! The JSONata syntax tree.

use super::regex::Regex;

#[derive(Debug)]
pub(super) enum Expression {
    Null,
    Boolean(bool),
    Number(f64),
    String(String),
    Regex(Regex),
    /// A field of the context value.
    Name(String),
    /// `$name`; empty for `$`, the context value.
    Variable(String),
    /// `a.b.c`: maps each step over the results of the previous one.
    Path(Vec<Expression>),
    /// `a[b]`: by position or by condition.
    Filter(Box<Expression>, Box<Expression>),
    Array(Vec<Expression>),
    /// `a..b`, within an array only.
    Range(Box<Expression>, Box<Expression>),
    Object(Vec<(Expression, Expression)>),
    Negative(Box<Expression>),
    Binary(Operator, Box<Expression>, Box<Expression>),
    Condition(Box<Expression>, Box<Expression>, Option<Box<Expression>>),
    Block(Vec<Expression>),
    Bind(String, Box<Expression>),
    Lambda(Lambda),
    Call(Box<Expression>, Vec<Expression>),
    /// `a ~> f`.
    Apply(Box<Expression>, Box<Expression>),
    /// `| target | update |`: a copy with `update` merged into every `target`.
    Transform(Box<Expression>, Box<Expression>),
}

#[derive(Debug)]
pub(super) struct Lambda {
    pub(super) parameters: Vec<String>,
    pub(super) body: Box<Expression>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Operator {
    Add,
    Subtract,
    Multiply,
    Divide,
    Remainder,
    Join,
    Equal,
    Unequal,
    Less,
    LessOrEqual,
    Greater,
    GreaterOrEqual,
    In,
    And,
    Or,
}

impl Expression {
    /// Collects the fields that the expression reads from its input. Misses some, such as `Name` in `$.Name`.
    pub(super) fn input_fields<'e>(&'e self, names: &mut Vec<&'e str>) {
        match self {
            Expression::Name(name) => names.push(name),
            // Later steps and predicates are relative to the first step.
            Expression::Path(steps) => steps.first().into_iter().for_each(|step| step.input_fields(names)),
            Expression::Filter(value, _) => value.input_fields(names),
            Expression::Array(parts) | Expression::Block(parts) => {
                parts.iter().for_each(|part| part.input_fields(names))
            }
            Expression::Object(fields) => fields.iter().for_each(|(_, value)| value.input_fields(names)),
            Expression::Range(left, right) | Expression::Binary(_, left, right) | Expression::Apply(left, right) => {
                left.input_fields(names);
                right.input_fields(names);
            }
            Expression::Negative(inner) | Expression::Bind(_, inner) => inner.input_fields(names),
            Expression::Condition(condition, then, otherwise) => {
                condition.input_fields(names);
                then.input_fields(names);
                otherwise.iter().for_each(|otherwise| otherwise.input_fields(names));
            }
            Expression::Lambda(lambda) => lambda.body.input_fields(names),
            Expression::Call(_, arguments) => arguments.iter().for_each(|argument| argument.input_fields(names)),
            Expression::Null
            | Expression::Boolean(_)
            | Expression::Number(_)
            | Expression::String(_)
            | Expression::Regex(_)
            | Expression::Variable(_)
            | Expression::Transform(..) => {}
        }
    }

    /// Collects string literals that can appear in the result. Misses some, such as those passed through variables.
    pub(super) fn literals<'e>(&'e self, strings: &mut Vec<&'e str>) {
        match self {
            Expression::String(text) => strings.push(text),
            Expression::Array(parts) => parts.iter().for_each(|part| part.literals(strings)),
            Expression::Block(parts) => parts.last().into_iter().for_each(|part| part.literals(strings)),
            Expression::Binary(Operator::Join, left, right) => {
                left.literals(strings);
                right.literals(strings);
            }
            Expression::Condition(_, then, otherwise) => {
                then.literals(strings);
                otherwise.iter().for_each(|otherwise| otherwise.literals(strings));
            }
            Expression::Call(function, arguments) => {
                let Expression::Variable(name) = &**function else { return };
                let positions: &[usize] = match name.as_str() {
                    "join" => &[0, 1],
                    "replace" => &[0, 2],
                    "lowercase" | "uppercase" => &[0],
                    _ => &[],
                };
                positions.iter().filter_map(|at| arguments.get(*at)).for_each(|argument| argument.literals(strings));
            }
            _ => {}
        }
    }
}
