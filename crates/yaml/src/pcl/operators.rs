//! Operators, conditionals and `for` expressions. YAML has them only as extensions.

use hcl_edit::expr::{BinaryOp, BinaryOperator, Conditional, Expression, ForExpr, UnaryOp, UnaryOperator};
use hcl_edit::{Decorated, Ident};

use super::Translator;
use super::term::{Kind, Term};
use crate::diagnostic::Result;
use crate::packages::types::Ty;

impl Translator<'_> {
    pub(super) fn unary(&mut self, operation: &UnaryOp) -> Result<Term> {
        if *operation.operator.value() == UnaryOperator::Not {
            return Ok(Term::call("pulumi:not", self.expr(&operation.expr, &Ty::Boolean)?, Kind::Boolean));
        }
        Ok(match self.expr(&operation.expr, &Ty::Number)? {
            Term::Scalar(text, Kind::Number) => {
                Term::Scalar(text.strip_prefix('-').map_or_else(|| format!("-{text}"), str::to_owned), Kind::Number)
            }
            operand => Term::call("pulumi:subtract", Term::list([Term::number(0.0), operand]), Kind::Number),
        })
    }

    pub(super) fn binary(&mut self, operation: &BinaryOp) -> Result<Term> {
        use BinaryOperator as Op;
        let operator = *operation.operator.value();
        let (name, operand_type, result) = match operator {
            Op::And => ("pulumi:and", Ty::Boolean, Kind::Boolean),
            Op::Or => ("pulumi:or", Ty::Boolean, Kind::Boolean),
            Op::Eq => ("pulumi:equals", Ty::Any, Kind::Boolean),
            Op::NotEq => ("pulumi:notEquals", Ty::Any, Kind::Boolean),
            Op::Less => ("pulumi:lessThan", Ty::Number, Kind::Boolean),
            Op::LessEq => ("pulumi:lessOrEqual", Ty::Number, Kind::Boolean),
            Op::Greater => ("pulumi:greaterThan", Ty::Number, Kind::Boolean),
            Op::GreaterEq => ("pulumi:greaterOrEqual", Ty::Number, Kind::Boolean),
            Op::Plus => ("pulumi:add", Ty::Number, Kind::Number),
            Op::Minus => ("pulumi:subtract", Ty::Number, Kind::Number),
            Op::Mul => ("pulumi:multiply", Ty::Number, Kind::Number),
            Op::Div => ("pulumi:divide", Ty::Number, Kind::Number),
            Op::Mod => ("pulumi:modulo", Ty::Number, Kind::Number),
        };

        // `a + b + c` becomes one call. The parser nests it to the left.
        let (mut first, mut rest) = (&operation.lhs_expr, vec![&operation.rhs_expr]);
        while let Expression::BinaryOp(left) = first
            && *left.operator.value() == operator
            && matches!(operator, Op::And | Op::Or | Op::Plus | Op::Mul)
        {
            rest.push(&left.rhs_expr);
            first = &left.lhs_expr;
        }

        let mut operands = vec![self.expr(first, &operand_type)?];
        for operand in rest.into_iter().rev() {
            operands.push(match operator {
                Op::And | Op::Or => self.in_place(|it| it.expr(operand, &operand_type))?,
                _ => self.expr(operand, &operand_type)?,
            });
        }
        Ok(Term::call(name, Term::list(operands), result))
    }

    pub(super) fn conditional(&mut self, conditional: &Conditional, expected: &Ty) -> Result<Term> {
        let condition = self.expr(&conditional.cond_expr, &Ty::Boolean)?;
        let then = self.in_place(|it| it.expr(&conditional.true_expr, expected))?;
        let otherwise = self.in_place(|it| it.expr(&conditional.false_expr, expected))?;
        Ok(choice(condition, then, otherwise))
    }

    pub(super) fn comprehension(&mut self, comprehension: &ForExpr, expected: &Ty) -> Result<Term> {
        if comprehension.grouping {
            return Err(self.unsupported(comprehension, "grouping with `...`"));
        }
        let intro = &comprehension.intro;
        let item_type = if let Ty::List(item) | Ty::Map(item) = expected { item } else { &Ty::Any };
        self.each(&intro.collection_expr, intro.key_var.as_ref(), &intro.value_var, |it| {
            let mut body = Vec::new();
            if let Some(filter) = &comprehension.cond {
                body.push(("if", it.expr(&filter.expr, &Ty::Boolean)?));
            }
            if let Some(key) = &comprehension.key_expr {
                body.push(("key", it.expr(key, &Ty::String)?));
            }
            body.push(("value", it.expr(&comprehension.value_expr, item_type)?));
            Ok(body)
        })
    }

    /// Builds a loop. `body` returns the fields that see its variables.
    pub(super) fn each(
        &mut self,
        collection: &Expression,
        key: Option<&Decorated<Ident>>,
        value: &Decorated<Ident>,
        body: impl FnOnce(&mut Self) -> Result<Vec<(&'static str, Term)>>,
    ) -> Result<Term> {
        let collection = self.expr(collection, &Ty::Any)?;
        for name in key.into_iter().chain([value]) {
            self.push_local(name.as_str(), name.as_str());
        }
        let body = self.in_place(body)?;
        let header = [("in", collection), ("as", self.pop_locals(key.is_some()))];
        Ok(Term::call("pulumi:for", Term::mapping(header.into_iter().chain(body)), Kind::Unknown))
    }

    /// Ends the scope of the innermost loop, and returns its field `as`. An unused key is omitted.
    pub(super) fn pop_locals(&mut self, has_key: bool) -> Term {
        let value = Term::Text(self.locals.pop().map(|local| local.name).unwrap_or_default());
        match self.locals.pop_if(|_| has_key).filter(|key| key.used) {
            Some(key) => Term::list([Term::Text(key.name), value]),
            None => value,
        }
    }
}

/// Builds a conditional. As in PCL, a string in one branch converts a known number or boolean in the other.
pub(super) fn choice(condition: Term, mut then: Term, mut otherwise: Term) -> Term {
    if then.kind() == Kind::String || otherwise.kind() == Kind::String {
        (then, otherwise) = (then.convert(&Ty::String), otherwise.convert(&Ty::String));
    }
    let kind = if then.kind() == otherwise.kind() && then.kind() != Kind::Object { then.kind() } else { Kind::Unknown };
    Term::call("pulumi:if", Term::list([condition, then, otherwise]), kind)
}
