//! The types of operators, loops and local variables.

use value::Value;

use super::{ANY, Checker, Inferred};
use crate::ast::{Accessor, Comprehension, Expr, ExprKind, Loop, Operator, Step};
use crate::diagnostic::{Diagnostic, Severity, Span, error, warning};
use crate::packages::types::Ty;

/// A value with more possible types than this counts as untyped.
const MAX_ALTERNATIVES: usize = 64;

impl<'a> Inferred<'a> {
    /// Returns the type of a value that is one of `alternatives`. Null fits every type, so it is not counted.
    pub(super) fn either(alternatives: impl IntoIterator<Item = Self>) -> Self {
        let mut members = Vec::new();
        for alternative in alternatives {
            match alternative {
                Self::Written(Expr { kind: ExprKind::Literal(Value::Null), .. }) => {}
                Self::Either(nested) => members.extend(nested.iter().cloned()),
                member => members.push(member),
            }
            if members.len() > MAX_ALTERNATIVES {
                return ANY;
            }
        }
        if members.len() > 1 { Self::Either(members.into()) } else { members.pop().unwrap_or(ANY) }
    }
}

/// The evaluator reports the same for types that the checker does not know.
pub(crate) fn never_equal(left: &str, right: &str, span: Span) -> Diagnostic {
    warning(span, format!("{left} never equals {right}"))
        .help("values are not converted; add or remove the quotes, or apply `fn::pulumi:toString`")
}

impl<'a> Checker<'a> {
    /// Infers the arguments of an operator, and then its result.
    pub(super) fn operation(&mut self, operator: Operator, arguments: &'a [Expr]) -> Inferred<'a> {
        let was_in_attempt = self.in_attempt;
        for (position, argument) in arguments.iter().enumerate() {
            self.in_attempt |=
                operator == Operator::Can || (operator == Operator::Try && position + 1 < arguments.len());
            self.infer_tree(argument);
            self.in_attempt = was_in_attempt;
        }

        // The parser guarantees the number of arguments.
        match operator {
            Operator::And | Operator::Not | Operator::Or => self.uniform(arguments, &Ty::Boolean, Ty::Boolean),
            Operator::Arithmetic(_) => self.uniform(arguments, &Ty::Number, Ty::Number),
            Operator::Can => Inferred::Typed(Ty::Boolean),
            Operator::Compare(_) => self.uniform(arguments, &Ty::Number, Ty::Boolean),
            Operator::Concat => self.uniform(arguments, &Ty::Any.list().list(), Ty::Any.list()),
            Operator::Contains => {
                let collection = Ty::Union([Ty::Any.list(), Ty::Any.map(), Ty::String].into());
                self.uniform(&arguments[..1], &collection, Ty::Boolean)
            }
            Operator::Element => {
                self.expect(&arguments[0], &Ty::Any.list(), Severity::Error);
                self.expect(&arguments[1], &Ty::Number, Severity::Error);
                self.item(&self.type_of(&arguments[0]))
            }
            Operator::Flatten => self.uniform(arguments, &Ty::Any.list(), Ty::Any.list()),
            Operator::FromJson => self.uniform(arguments, &Ty::String, Ty::Any),
            Operator::Lower | Operator::Upper => self.uniform(arguments, &Ty::String, Ty::String),
            Operator::Merge => self.uniform(arguments, &Ty::Any.map().list(), Ty::Any.map()),
            Operator::Entries => {
                self.uniform(arguments, &Ty::Union([Ty::Any.list(), Ty::Any.map()].into()), Ty::Any.map().list())
            }
            Operator::Equals | Operator::NotEquals => self.equality(&arguments[0], &arguments[1]),
            Operator::If => {
                self.expect(&arguments[0], &Ty::Boolean, Severity::Error);
                Inferred::either(arguments[1..].iter().map(|branch| self.type_of(branch)))
            }
            Operator::Index => arguments[1..]
                .iter()
                .fold(self.type_of(&arguments[0]), |receiver, key| self.index(&receiver, key, true)),
            Operator::Lookup => {
                let found = self.index(&self.type_of(&arguments[0]), &arguments[1], false);
                Inferred::either([found, self.type_of(&arguments[2])])
            }
            Operator::NotImplemented => ANY,
            Operator::ToString => {
                self.uniform(arguments, &Ty::Union([Ty::String, Ty::Number, Ty::Boolean].into()), Ty::String)
            }
            Operator::Range => self.uniform(arguments, &Ty::Number, Ty::Number.list()),
            Operator::Try => Inferred::either(arguments.iter().map(|attempt| self.type_of(attempt))),
        }
    }

    pub(super) fn comprehension(&mut self, comprehension: &'a Comprehension) {
        let depth = self.enter_loop(&comprehension.header);
        let collection = Ty::Union([Ty::Any.list(), Ty::Any.map(), Ty::Number].into());
        self.expect(&comprehension.header.collection, &collection, Severity::Error);
        if let Some(key) = &comprehension.key {
            self.infer_tree(key);
            self.expect_key(key);
        }
        self.infer_tree(&comprehension.value);
        self.locals.truncate(depth);
    }

    /// Infers the header of a loop and brings its locals into scope. Returns the number of locals before.
    pub(super) fn enter_loop(&mut self, header: &'a Loop) -> usize {
        let depth = self.locals.len();
        self.infer_tree(&header.collection);
        let collection = self.type_of(&header.collection);
        let key = match collection.widen() {
            Ty::List(_) | Ty::Number => Ty::Number,
            Ty::Map(_) | Ty::Object(_) => Ty::String,
            _ => Ty::Any,
        };
        self.locals.extend(header.key.as_ref().map(|name| (name.text.as_str(), Inferred::Typed(key))));
        self.locals.push((&header.value.text, self.item(&collection)));
        if let Some(filter) = &header.filter {
            self.infer_tree(filter);
            self.expect(filter, &Ty::Boolean, Severity::Error);
        }
        depth
    }

    /// Returns the type of any item of a collection.
    pub(super) fn item(&self, collection: &Inferred<'a>) -> Inferred<'a> {
        let written = if let Inferred::Written(expr) = collection { Some(&expr.kind) } else { None };
        match (written, collection.widen()) {
            (Some(ExprKind::List(items)), _) => Inferred::either(items.iter().map(|item| self.type_of(item))),
            (Some(ExprKind::Object(object)), _) => {
                Inferred::either(object.fields.values().map(|field| self.type_of(&field.value)))
            }
            (Some(ExprKind::For(comprehension)), _) => self.type_of(&comprehension.value),
            (_, Ty::List(item) | Ty::Map(item)) => Inferred::Typed((*item).clone()),
            (_, Ty::Number) => Inferred::Typed(Ty::Number),
            _ => ANY,
        }
    }

    fn uniform(&self, arguments: &'a [Expr], parameter: &Ty, result: Ty) -> Inferred<'a> {
        arguments.iter().for_each(|argument| self.expect(argument, parameter, Severity::Error));
        Inferred::Typed(result)
    }

    fn equality(&self, left: &Expr, right: &Expr) -> Inferred<'a> {
        let types = [left, right].map(|operand| self.type_of(operand).widen());
        let are_scalars = types.iter().all(|ty| matches!(ty, Ty::Boolean | Ty::Number | Ty::String));
        if are_scalars && std::mem::discriminant(&types[0]) != std::mem::discriminant(&types[1]) {
            self.diagnostics.report(never_equal(&format!("a {}", types[0]), &format!("a {}", types[1]), right.span));
        }
        Inferred::Typed(Ty::Boolean)
    }

    pub(super) fn expect_key(&self, key: &'a Expr) {
        let ty = self.type_of(key).widen();
        if !matches!(ty, Ty::Number) {
            self.expect(key, &Ty::String, Severity::Error);
        }
    }

    fn index(&self, receiver: &Inferred<'a>, key: &'a Expr, must_exist: bool) -> Inferred<'a> {
        self.expect_key(key);
        let accessor = match (&key.kind, receiver.widen()) {
            (_, scalar @ (Ty::Boolean | Ty::Number | Ty::String)) => {
                self.report_access(error(key.span, format!("cannot index {scalar}")), false);
                return ANY;
            }
            (ExprKind::Literal(Value::String(key)), ty) if !matches!(ty, Ty::List(_)) => Accessor::Key(key.clone()),
            (ExprKind::Literal(Value::Number(index)), Ty::List(_)) => Accessor::Index(*index as usize),
            _ => return self.item(receiver),
        };
        self.step(receiver, &Step { accessor, span: key.span }).unwrap_or_else(|missing| {
            if must_exist {
                self.report_access(missing, false);
            }
            ANY
        })
    }
}
