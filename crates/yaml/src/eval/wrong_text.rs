//! Text that is known to be wrong, but is what the reference host would send, such as `<nil>` for a null in a string.
//!
//! It is a warning where it arises, because a variable may be unused and an output is only shown. The text is marked,
//! and the run stops when a resource receives it or anything computed from it.

use std::cell::RefCell;

use value::Value;

use super::Evaluator;
use super::effects::{Failure, Outcome};
use crate::diagnostic::{Diagnostic, Severity};
use crate::marks::Marks;

/// The findings that [`Marks::wrong_text`] refers to, one for each place.
#[derive(Default)]
pub(super) struct WrongTexts(RefCell<Vec<Diagnostic>>);

impl Evaluator<'_> {
    /// Handles the error `problem` about a text that will get `marks`.
    pub(super) fn note_wrong_text(&self, problem: Diagnostic, marks: &mut Marks) -> Outcome<()> {
        if !self.ctx.deployment.settings.legacy_values {
            if self.scope.is_deployed {
                return Err(Failure::Fatal(problem));
            }
            let mut findings = self.registry.wrong_texts.0.borrow_mut();
            let known = findings.iter().position(|finding| finding.span == problem.span);
            marks.wrong_text = Some(known.unwrap_or(findings.len()));
            marks.typed = true;
            findings.extend(known.is_none().then(|| problem.clone()));
        }
        self.raise(problem.with_severity(Severity::Warning))
    }

    /// Fails if `value`, which a resource receives, has wrong text.
    pub(super) fn reject_wrong_value(&self, value: &Value) -> Outcome<()> {
        let mut marks = Marks::default();
        if !self.registry.wrong_texts.0.borrow().is_empty() {
            marks.flatten(value);
        }
        self.reject_wrong_text(&marks)
    }

    pub(super) fn reject_wrong_text(&self, marks: &Marks) -> Outcome<()> {
        let findings = self.registry.wrong_texts.0.borrow();
        let Some(finding) = marks.wrong_text.and_then(|index| findings.get(index)) else { return Ok(()) };
        let message = format!("{}, and a resource uses the result", finding.message);
        Err(Failure::Fatal(Diagnostic { message, ..finding.clone() }))
    }
}
