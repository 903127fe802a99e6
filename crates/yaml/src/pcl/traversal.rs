//! Attributes, indexes and splats. A reference is preferred, then `fn::select`, then an extension.

use hcl_edit::Decorated;
use hcl_edit::expr::{Expression, Traversal, TraversalOperator as Operator};

use super::Translator;
use super::term::{Kind, Term, accessor, subscript};
use crate::diagnostic::Result;
use crate::packages::types::Ty;

type Operators = [Decorated<Operator>];

impl Translator<'_> {
    pub(super) fn traversal(&mut self, traversal: &Traversal) -> Result<Term> {
        let mut operators = traversal.operators.as_slice();
        let first = match operators.first().map(Decorated::value) {
            Some(Operator::GetAttr(name)) => {
                self.with_attribute(&traversal.expr, name.as_str(), operators.len() == 1)?
            }
            _ => None,
        };
        let base = match first {
            Some(term) => {
                operators = &operators[1..];
                term
            }
            None => self.expr(&traversal.expr, &Ty::Any)?,
        };
        self.steps(base, operators, traversal)
    }

    /// Translates `base.name` where YAML has a form for the whole of it.
    fn with_attribute(&mut self, base: &Expression, name: &str, is_last: bool) -> Result<Option<Term>> {
        match base {
            Expression::Variable(variable) if variable.as_str() == "range" => {
                let is_shadowed = self.locals.iter().any(|local| local.source_name == "range");
                Ok(if is_shadowed { None } else { self.local(&format!("range.{name}")) })
            }
            Expression::FuncCall(call) => match if name == "result" { self.standard_call(call)? } else { None } {
                None if is_last => self.remote_call(call, Some(name)),
                standard => Ok(standard),
            },
            _ => Ok(None),
        }
    }

    fn steps(&mut self, mut value: Term, mut operators: &Operators, origin: &Traversal) -> Result<Term> {
        // The keys of a pending `fn::pulumi:index`.
        let mut keys = Vec::new();
        while let Some(operator) = operators.split_off_first() {
            let key = match operator.value() {
                Operator::GetAttr(name) => Term::Text(name.as_str().to_owned()),
                Operator::Index(key) => self.expr(key, &Ty::Any)?,
                Operator::LegacyIndex(index) => Term::Scalar(index.value().to_string(), Kind::Number),
                splat => {
                    // `.*` applies only the attributes that follow it to each item, and `[*]` everything.
                    let is_full = matches!(splat, Operator::FullSplat(_));
                    let applies = |it: &&Decorated<Operator>| {
                        is_full || matches!(it.value(), Operator::GetAttr(_) | Operator::LegacyIndex(_))
                    };
                    let (each, rest) = operators.split_at(operators.iter().take_while(applies).count());
                    value = self.splat(index(value, std::mem::take(&mut keys)), each, origin)?;
                    operators = rest;
                    continue;
                }
            };

            // The reference host checks types past the key of a schema's map only if it is in brackets.
            if let (Operator::Index(_), Term::Path(path, Kind::Remote), Term::Text(name)) =
                (operator.value(), &mut value, &key)
                && let Some(subscript) = subscript(name).filter(|_| keys.is_empty() && !operators.is_empty())
            {
                *path += &subscript;
                continue;
            }

            // A missing last attribute is an unset optional property, whereas a missing key is an error.
            let is_optional = operators.is_empty()
                && matches!(operator.value(), Operator::GetAttr(name) if !matches!(name.as_str(), "id" | "urn"));
            let is_key =
                !matches!(operator.value(), Operator::GetAttr(_)) || (keys.is_empty() && value.kind() == Kind::Map);
            // A reference to a missing key is null, which only a further step, the checker or `try` would notice.
            let is_noticed = !operators.is_empty() || value.kind() == Kind::Object || self.guarded;
            if is_key && key.kind() == Kind::String && !is_noticed {
                keys.push(key);
            } else {
                value = self.step(value, &mut keys, key, is_optional, origin);
            }
        }
        Ok(index(value, keys))
    }

    /// Reads `key` from `value[keys…]`, or adds it to `keys`.
    pub(super) fn step(
        &mut self,
        mut value: Term,
        keys: &mut Vec<Term>,
        key: Term,
        is_optional: bool,
        origin: &impl hcl_edit::Span,
    ) -> Term {
        if keys.is_empty() {
            let accessor = match &key {
                Term::Text(name) => accessor(name),
                Term::Scalar(index, Kind::Number) => index.parse::<usize>().ok().map(|index| format!("[{index}]")),
                _ => None,
            };
            if accessor.is_some() && key.kind() == Kind::String {
                value = self.reference(value, origin);
            }
            match (&value, accessor) {
                (Term::Path(path, kind), Some(accessor)) => {
                    let kind = if *kind == Kind::Remote { Kind::Remote } else { Kind::Unknown };
                    return Term::Path(format!("{path}{accessor}"), kind);
                }
                _ if key.kind() == Kind::Number && self.locals.is_empty() => {
                    return Term::call("select", Term::list([key, value]), Kind::Unknown);
                }
                _ => {}
            }
        }

        if is_optional && !self.guarded {
            let arguments = [index(value, std::mem::take(keys)), key, Term::null()];
            return Term::call("pulumi:lookup", Term::list(arguments), Kind::Unknown);
        }
        keys.push(key);
        value
    }

    fn splat(&mut self, list: Term, each: &Operators, origin: &Traversal) -> Result<Term> {
        if each.is_empty() {
            return Ok(list);
        }
        self.push_local("*", "item");
        let item = self.local("*").unwrap_or_else(Term::null);
        let value = self.in_place(|it| it.steps(item, each, origin))?;
        let fields = [("in", list), ("as", self.pop_locals(false)), ("value", value)];
        Ok(Term::call("pulumi:for", Term::mapping(fields), Kind::Unknown))
    }
}

pub(super) fn index(value: Term, keys: Vec<Term>) -> Term {
    match keys.is_empty() {
        true => value,
        false => Term::call("pulumi:index", Term::list([value].into_iter().chain(keys)), Kind::Unknown),
    }
}
