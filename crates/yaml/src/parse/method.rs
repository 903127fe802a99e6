//! `fn::pulumi:call`.

use super::Parser;
use crate::ast::{ExprKind, Method};
use crate::diagnostic::{Result, Severity, error};
use crate::syntax::Entry;

const FIELDS: &[&str] = &["self", "function", "arguments", "return"];

impl Parser<'_> {
    pub(super) fn method(&self, entry: &Entry) -> Result<ExprKind> {
        let record = self.match_fields(entry.value.entries()?, FIELDS, Severity::Error);
        self.report_unknown(&record, FIELDS, Severity::Error);
        let (Some(receiver), Some(function)) = (record.get("self"), record.get("function")) else {
            let missing = error(entry.key_span, "a method call needs `self` and `function`");
            return Err(missing.help("write `self: ${RESOURCE}` and `function: METHOD`"));
        };
        Ok(ExprKind::Method(Box::new(Method {
            receiver: self.expr(receiver),
            function: self.literal_string(function)?,
            arguments: record.get("arguments").map(|node| self.expr(node)),
            selected: self.string_field(&record, "return"),
        })))
    }
}
