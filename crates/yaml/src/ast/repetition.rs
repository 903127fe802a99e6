//! Repeated and conditional resources.

use super::{Expr, ExprKind, Loop, Operator};
use crate::diagnostic::{Diagnostic, Result, Span, error, warning};

/// The most resources that the loops and local components of one run can create.
pub(crate) const MAX_INSTANCES: usize = 100_000;

/// The function around a resource that decides which instances it has.
pub(crate) enum Repetition {
    If(Expr),
    For { header: Box<Loop>, key: Option<Expr> },
}

impl Repetition {
    pub fn exprs(&self) -> Vec<&Expr> {
        match self {
            Self::If(condition) => vec![condition],
            Self::For { header, key } => header.exprs().chain(key).collect(),
        }
    }

    /// Returns the warning for the resource `name`, whose loop has a list and no `key`. A range needs none.
    pub fn unkeyed_list(name: &str, header: &Loop, is_declared: impl Fn(&str) -> bool) -> Option<Diagnostic> {
        let (index, item) = (header.key_name("index", is_declared), &header.value.text);
        let message = "the instances are named by their position in this list, so removing an item deletes the last \
                       instance and moves the later items to others";
        let help = format!(
            "in the YAML program, write `as: [{index}, {item}]` and `key: ${{{item}}}`, or for objects a field such as \
             `${{{item}.name}}`; for one deployment with the list unchanged, add the option \
             `aliases: [{{name: \"{name}-${{{index}}}\"}}]`; `key: ${{{index}}}` keeps the names as they are. \
             With a key, the instances are an object instead of a list: change each index into them, and first give \
             any loop over them its own key and alias"
        );
        let is_range = matches!(header.collection.kind, ExprKind::Operation(Operator::Range, _));
        (!is_range).then(|| warning(header.collection.span, message).help(help))
    }

    /// Checks a number of instances. The messages omit it, because it may be secret.
    pub fn check_count(count: f64, span: Span) -> Result<()> {
        let (problem, help) = if count < 0.0 {
            ("is negative".to_owned(), "use 0 for no instances")
        } else if count > MAX_INSTANCES as f64 {
            (format!("exceeds the limit of {MAX_INSTANCES}"), "split the resources over several stacks")
        } else if count.fract() != 0.0 {
            ("is not an integer".to_owned(), "check the arithmetic that computes it")
        } else {
            return Ok(());
        };
        Err(error(span, format!("the number of instances {problem}")).help(help))
    }
}
