//! The lexical context of an expression: local variables, and the enclosing loop and attempt.
//!
//! Each iteration has its own scope in a clone of the evaluator, so iterations can run concurrently.

use std::cell::{Cell, RefCell};
use std::collections::BTreeSet;
use std::rc::Rc;

use super::Evaluator;
use super::shared::Shared;
use crate::diagnostic::Span;

#[derive(Clone, Default)]
pub(super) struct Scope {
    locals: Option<Rc<Local>>,
    /// The values with marks or unknowns that the innermost `try` or `can` has evaluated so far.
    pub attempt: Option<Rc<RefCell<Vec<Shared>>>>,
    pub loops: Option<Rc<Loops>>,
    /// The expression is written in a resource.
    pub is_deployed: bool,
}

/// The state of the outermost comprehension and of all those inside it.
#[derive(Default)]
pub(super) struct Loops {
    pub iterations: Cell<usize>,
    /// The accesses that have missed a key.
    pub misses: RefCell<BTreeSet<Span>>,
}

struct Local {
    name: String,
    value: Shared,
    /// The unmarked collection that the value is an item of. `None` for its key.
    collection: Option<Shared>,
    outer: Option<Rc<Local>>,
}

impl Evaluator<'_> {
    pub(super) fn with_local(&self, name: &str, value: Shared, collection: Option<Shared>) -> Self {
        let mut inner = self.clone();
        let outer = self.scope.locals.clone();
        inner.scope.locals = Some(Rc::new(Local { name: name.to_owned(), value, collection, outer }));
        inner
    }

    pub(super) fn deploying(&self) -> Self {
        let mut inner = self.clone();
        inner.scope.is_deployed = true;
        inner
    }

    pub(super) fn local(&self, name: &str) -> Option<Shared> {
        self.find_local(name).map(|local| local.value.clone())
    }

    pub(super) fn collection_of(&self, name: &str) -> Option<&Shared> {
        self.find_local(name)?.collection.as_ref()
    }

    /// Returns the collections of the enclosing loops.
    pub(super) fn collections(&self) -> impl Iterator<Item = &Shared> {
        self.locals().filter_map(|local| local.collection.as_ref())
    }

    fn find_local(&self, name: &str) -> Option<&Local> {
        self.locals().find(|local| local.name == name)
    }

    fn locals(&self) -> impl Iterator<Item = &Local> {
        std::iter::successors(self.scope.locals.as_deref(), |local| local.outer.as_deref())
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
