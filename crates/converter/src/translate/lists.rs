//! Lists and objects with parts that `AWS::NoValue` can remove.
//!
//! | list | PCL | reason |
//! |---|---|---|
//! | with one item | `c ? [a] : []` | |
//! | of a typed property | `[a, c ? b : noValue]` | the provider drops null items, and a filter would lose the types |
//! | with outputs as items | `c ? [a, b] : [a]` | Pulumi's generators cannot filter outputs |
//! | with a null that is data | `c ? [null, b] : [null]` | a filter would drop it |
//! | any other | `[for item in [a, c ? b : null] : item if item != null]` | |

use super::checks;
use super::program::Translator;
use super::shape::Shape;
use crate::document::BYTES_PER_NODE;
use crate::pcl::Term;
use crate::template::{Expr, ExprKind};

/// The most terms that writing a list or object once for each combination of conditions may produce.
const MAX_EXPANDED_TERMS: usize = 2000;

impl<'a> Translator<'a> {
    pub(super) fn property_list(&mut self, items: &'a [Expr], shape: &Shape) -> Term {
        if matches!(shape, Shape::Any) || items.len() == 1 {
            return self.exact_items(items, shape);
        }
        let terms: Vec<_> = items.iter().map(|item| self.required(item, shape)).collect();
        Term::List(terms.into_iter().filter(|it| *it != Term::Null).map(|it| self.optional(it)).collect())
    }

    /// Translates a list that the program itself uses, so that it must not have null items.
    pub(super) fn exact_list(&mut self, list: &'a Expr, item: &Shape) -> Term {
        match &list.kind {
            ExprKind::List(items) => self.exact_items(items, item),
            ExprKind::NoValue => Term::List(Vec::new()),
            ExprKind::If { condition, then, otherwise } => {
                self.choice(condition, [then, otherwise], |it, branch| it.exact_list(branch, item))
            }
            _ => self.value(list, &Shape::List(Box::new(item.clone()))),
        }
    }

    fn exact_items(&mut self, items: &'a [Expr], shape: &Shape) -> Term {
        let mut terms: Vec<_> = items.iter().map(|item| self.required(item, shape)).collect();
        if !matches!(shape, Shape::Any) {
            terms.retain(|term| *term != Term::Null);
        }
        if !items.iter().any(Expr::may_be_absent) {
            return Term::List(terms);
        }
        let is_filterable =
            terms.len() > 1 && !terms.iter().any(|term| *term == Term::JsonNull || self.is_output(term));
        if is_filterable { Term::Present(terms) } else { without_nulls(terms) }
    }

    fn is_output(&self, term: &Term) -> bool {
        match term {
            Term::Object(_) | Term::List(_) => false,
            Term::Choice(operands) => operands.iter().any(|operand| self.is_output(operand)),
            _ => self.has_output(term),
        }
    }

    /// Replaces the null branches of an input. The TypeScript SDK accepts `any` there, but not `null`.
    pub(super) fn optional(&mut self, term: Term) -> Term {
        let term = self.without_casts(term, false);
        if !has_null_branch(&term) {
            return term;
        }
        let lookup = Term::Call("lookup", vec![Term::Object(Vec::new()), Term::string(""), Term::Null]);
        let no_value = self.share_constant("noValue", lookup);
        term.in_branches(&|branch| if branch == Term::Null { no_value.clone() } else { branch })
    }

    /// Hides the type of a choice that waits for an output, if its branches differ in type or if it fills an enum.
    ///
    /// The generators would cast its result, which turns no value into `0` or `"null"`, and `true` into `false`. They
    /// cast neither a collection nor an untyped value, and only a `try` that ends in a placeholder is untyped.
    pub(super) fn without_casts(&self, term: Term, is_enum: bool) -> Term {
        let Term::Choice(operands) = term else { return term };
        let [condition, then, otherwise] = *operands;
        if !self.has_output(&condition) {
            return Term::choice(condition, self.without_casts(then, is_enum), self.without_casts(otherwise, is_enum));
        }
        let term = Term::choice(condition, then, otherwise);
        let is_boolean = |it: &Term| matches!(it, Term::Boolean(_) | Term::Operation(..) | Term::Not(_));
        let is_mixed = has_branch(&term, &is_boolean) && has_branch(&term, &|it| !is_boolean(it));
        let is_collection = has_branch(&term, &|it| matches!(it, Term::List(_) | Term::Object(_) | Term::Present(_)));
        if is_collection || !(is_enum || is_mixed || has_null_branch(&term)) {
            return term;
        }
        Term::Call("try", vec![term, checks::stop("a conditional value is undefined")])
    }
}

/// Writes a list once for each combination of the conditions that decide whether an item is null.
/// Falls back to a filter if that would be too large.
pub(super) fn without_nulls(items: Vec<Term>) -> Term {
    let mut budget = MAX_EXPANDED_TERMS;
    match items.as_slice() {
        [only] => only.clone().in_branches(&|it| Term::List(Vec::from_iter(Some(it).filter(|it| *it != Term::Null)))),
        _ => expand(&items, &list, &mut budget).unwrap_or(Term::Present(items)),
    }
}

/// Writes an object in the same way, or returns `None` if that would be too large.
pub(super) fn without_null_entries(entries: &[(String, Term)]) -> Option<Term> {
    let values: Vec<_> = entries.iter().map(|(_, value)| value.clone()).collect();
    let object = |values: &[Term]| {
        let present = entries.iter().zip(values).filter(|(_, value)| **value != Term::Null);
        Term::Object(present.map(|((key, _), value)| (key.clone(), value.clone())).collect())
    };
    expand(&values, &object, &mut { MAX_EXPANDED_TERMS })
}

fn list(items: &[Term]) -> Term {
    Term::List(items.iter().filter(|item| **item != Term::Null).cloned().collect())
}

fn expand(items: &[Term], build: &dyn Fn(&[Term]) -> Term, budget: &mut usize) -> Option<Term> {
    let mut size = 0;
    for item in items {
        item.any(&mut |term| {
            size += 1 + if let Term::String(text) = term { text.len() / BYTES_PER_NODE } else { 0 };
            false
        });
    }
    *budget = budget.checked_sub(size)?;
    let Some(Term::Choice(operands)) = items.iter().find(|it| matches!(it, Term::Choice(_)) && has_null_branch(it))
    else {
        return Some(build(items));
    };
    let condition = &operands[0];
    let then = expand(&assume(items, condition, 1), build, budget)?;
    Some(Term::choice(condition.clone(), then, expand(&assume(items, condition, 2), build, budget)?))
}

/// Replaces each choice on `condition` with its operand at `branch`.
fn assume(items: &[Term], condition: &Term, branch: usize) -> Vec<Term> {
    let chosen = items.iter().map(|item| match item {
        Term::Choice(operands) if operands[0] == *condition => &operands[branch],
        _ => item,
    });
    chosen.cloned().collect()
}

fn has_null_branch(term: &Term) -> bool {
    has_branch(term, &|branch| *branch == Term::Null)
}

fn has_branch(term: &Term, test: &dyn Fn(&Term) -> bool) -> bool {
    match term {
        Term::Choice(operands) => operands[1..].iter().any(|branch| has_branch(branch, test)),
        _ => test(term),
    }
}
