//! The lexical context of an expression: local variables, and the enclosing loop and attempt.
//!
//! Each iteration has its own scope in a clone of the evaluator, so iterations can run concurrently.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use super::Evaluator;
use super::shared::Shared;

#[derive(Clone, Default)]
pub(super) struct Scope {
    locals: Option<Rc<Local>>,
    /// The values with marks or unknowns that the innermost `try` or `can` has evaluated so far.
    pub attempt: Option<Rc<RefCell<Vec<Shared>>>>,
    /// The number of iterations of the outermost comprehension and of all those inside it.
    pub iterations: Option<Rc<Cell<usize>>>,
}

struct Local {
    name: String,
    value: Shared,
    outer: Option<Rc<Local>>,
}

impl Evaluator<'_> {
    pub(super) fn with_local(&self, name: &str, value: Shared) -> Self {
        let mut inner = self.clone();
        inner.scope.locals = Some(Rc::new(Local { name: name.to_owned(), value, outer: self.scope.locals.clone() }));
        inner
    }

    pub(super) fn local(&self, name: &str) -> Option<Shared> {
        let mut locals = std::iter::successors(self.scope.locals.as_deref(), |local| local.outer.as_deref());
        locals.find(|local| local.name == name).map(|local| local.value.clone())
    }

    pub(super) fn is_attempt(&self) -> bool {
        self.scope.attempt.is_some()
    }

    /// Notes that the outcome of the enclosing attempt, if any, can depend on `value`.
    pub(super) fn record_read(&self, value: &Shared) {
        if let Some(reads) = &self.scope.attempt
            && (value.contents().marks || value.contents().unknown)
        {
            reads.borrow_mut().push(value.clone());
        }
    }
}
