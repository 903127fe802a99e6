//! The types of repeated and conditional resources.

use value::Value;

use super::assign::Assignment;
use super::{Checker, Inferred, signatures};
use crate::ast::{Expr, ExprKind, OptionName, Repetition};
use crate::diagnostic::Severity;
use crate::packages::types::Ty;

/// The levels of lists and objects that are checked around the resources in `dependsOn` and `replaceWith`.
const CHECKED_LEVELS: usize = 4;

impl<'a> Checker<'a> {
    /// Checks a loop or condition, and leaves its locals in scope.
    pub(super) fn enter_repetition(&mut self, name: &str, repetition: &'a Repetition) {
        match repetition {
            Repetition::If(condition) => {
                self.infer_tree(condition);
                self.expect(condition, &Ty::Boolean, Severity::Error);
            }
            Repetition::For { header, key } => {
                self.enter_loop(header);
                let collection = Ty::Union([Ty::Any.list(), Ty::Any.map(), Ty::Number, Ty::Boolean].into());
                self.expect(&header.collection, &collection, Severity::Error);
                if let Inferred::Written(written) = self.type_of(&header.collection)
                    && let ExprKind::Literal(Value::Number(count)) = written.kind
                {
                    self.diagnostics.recover(Repetition::check_count(count, header.collection.span));
                }

                if let Some(key) = key {
                    self.infer_tree(key);
                    self.expect_key(key);
                } else if matches!(self.type_of(&header.collection).widen(), Ty::List(item) if !matches!(*item, Ty::Number | Ty::Resource(_)))
                {
                    // Numbers may come from a range, which only the evaluator can tell. Resources come from another loop.
                    Repetition::unkeyed_list(name, header, |name| self.graph.lookup(name).is_some())
                        .into_iter()
                        .for_each(|it| self.diagnostics.report(it));
                }
            }
        }
    }

    /// Returns the type of a declaration whose instances have the type `instance`.
    pub(super) fn instances(&self, repetition: Option<&Repetition>, instance: Ty) -> Ty {
        let Some(Repetition::For { header, key }) = repetition else { return instance };
        match self.type_of(&header.collection).widen() {
            Ty::Boolean if key.is_none() => instance,
            _ if key.is_some() => instance.map(),
            Ty::List(_) | Ty::Number => instance.list(),
            Ty::Map(_) | Ty::Object(_) => instance.map(),
            _ => Ty::Any,
        }
    }

    /// Checks `dependsOn` or `replaceWith`, in which a repeated resource stands for all of its instances.
    pub(super) fn expect_resources(&self, expr: &'a Expr, option: OptionName) {
        let nest = |inner: Ty, _| Ty::Union([Ty::AnyResource, inner.clone().list(), inner.map()].into());
        let nested = (0..CHECKED_LEVELS).fold(Ty::Any, nest);
        let (parts, flat) = match &expr.kind {
            ExprKind::List(items) => (items.as_slice(), Ty::AnyResource),
            _ => (std::slice::from_ref(expr), signatures::option(option)),
        };
        for part in parts {
            if !Assignment::check(self, part, &nested, Severity::Error).is_empty() {
                // The message for the simple form is the readable one.
                self.expect(part, &flat, Severity::Error);
            } else if !Assignment::check(self, part, &flat, Severity::Error).is_empty() {
                self.diagnostics.extension(part.span, "a group of resources in this option");
            }
        }
    }
}
