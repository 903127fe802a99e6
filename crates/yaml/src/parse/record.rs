//! Records: mappings with a fixed set of keys, which match in any case.

use std::collections::{BTreeMap, HashMap};

use value::Value;

use super::{Parser, template};
use crate::ast::{ExprKind, Name};
use crate::diagnostic::{Diagnostic, Result, Severity, error, warning};
use crate::syntax::{Entry, Node, NodeKind};

/// `match_fields` records null in any other field as an extension, because the reference host rejects it.
const NULLABLE_FIELDS: &[&str] = &["default", "properties", "replacementTrigger", "value"];

#[derive(Default)]
pub(super) struct Record<'n> {
    fields: BTreeMap<&'static str, &'n Entry>,
    pub unknown: Vec<&'n Entry>,
}

impl<'n> Record<'n> {
    /// Returns a field, unless it is absent or null.
    pub fn entry(&self, field: &str) -> Option<&'n Entry> {
        self.fields.get(field).copied().filter(|entry| !matches!(entry.value.kind, NodeKind::Null))
    }

    pub fn get(&self, field: &str) -> Option<&'n Node> {
        self.entry(field).map(|entry| &entry.value)
    }

    /// Returns a field, even if it is null.
    pub fn get_nullable(&self, field: &str) -> Option<&'n Node> {
        self.fields.get(field).map(|entry| &entry.value)
    }
}

impl Parser<'_> {
    /// Parses a record, and reports unknown and duplicate keys.
    pub(super) fn record<'n>(&self, node: &'n Node, fields: &[&'static str], on_unknown: Severity) -> Record<'n> {
        let record = self.match_fields(self.entries(node), fields, Severity::Warning);
        self.report_unknown(&record, fields, on_unknown);
        record
    }

    /// Assigns entries to fields, and leaves it to the caller to report unknown keys.
    /// A duplicate with another value is always an error.
    pub(super) fn match_fields<'n>(
        &self,
        entries: &'n [Entry],
        fields: &[&'static str],
        on_duplicate: Severity,
    ) -> Record<'n> {
        let mut record = Record::default();
        for entry in entries {
            let Some(field) = fields.iter().find(|field| field.eq_ignore_ascii_case(&entry.key)) else {
                record.unknown.push(entry);
                continue;
            };
            self.check_case(entry, field);
            if matches!(entry.value.kind, NodeKind::Null) && !NULLABLE_FIELDS.contains(field) {
                self.diagnostics.extension(entry.key_span, &format!("an empty `{field}`"));
            }
            if let Some(first) = record.fields.insert(field, entry) {
                self.diagnostics.report(self.duplicate(first, entry, on_duplicate));
            }
        }
        record
    }

    /// A key that resembles a field is an error, whatever `severity` is.
    pub(super) fn report_unknown(&self, record: &Record<'_>, fields: &[&str], severity: Severity) {
        for entry in &record.unknown {
            self.diagnostics.report(unknown_field(entry, fields).error_if_misspelled(severity));
        }
    }

    pub(super) fn check_case(&self, entry: &Entry, canonical: &str) {
        if &*entry.key != canonical {
            self.diagnostics
                .report(warning(entry.key_span, format!("`{}` should be spelled `{canonical}`", entry.key)));
        }
    }

    /// Keeps the last entry for each key and reports the others.
    pub(super) fn without_duplicates<'n>(&self, entries: &'n [Entry]) -> Vec<&'n Entry> {
        let mut last = HashMap::new();
        for entry in entries {
            if let Some(first) = last.insert(&entry.key, entry) {
                self.diagnostics.report(self.duplicate(first, entry, Severity::Warning));
            }
        }
        entries.iter().filter(|entry| std::ptr::eq(last[&entry.key], *entry)).collect()
    }

    pub(super) fn entries<'n>(&self, node: &'n Node) -> &'n [Entry] {
        self.diagnostics.recover(node.entries()).unwrap_or_default()
    }

    pub(super) fn section<'n>(&self, record: &Record<'n>, field: &str) -> &'n [Entry] {
        record.get(field).map(|node| self.entries(node)).unwrap_or_default()
    }

    pub(super) fn string_field(&self, record: &Record<'_>, field: &str) -> Option<Name> {
        self.diagnostics.recover(self.literal_string(record.get(field)?)).filter(|name| !name.text.is_empty())
    }

    pub(super) fn boolean_field(&self, record: &Record<'_>, field: &str) -> bool {
        record.get(field).and_then(|node| self.diagnostics.recover(node.boolean())).unwrap_or_default()
    }

    pub(super) fn literal_string(&self, node: &Node) -> Result<Name> {
        match template::parse(node.string()?, node.span, self.source)? {
            ExprKind::Literal(Value::String(text)) => Ok(Name { text, span: node.span }),
            _ => {
                Err(error(node.span, "this field cannot contain `${…}`")
                    .help("write a constant; `$${` is a literal `${`"))
            }
        }
    }

    fn duplicate(&self, first: &Entry, second: &Entry, if_equal: Severity) -> Diagnostic {
        let severity = if first.value.to_value() == second.value.to_value() { if_equal } else { Severity::Error };
        let (line, _) = self.source.position(first.key_span.start);
        error(second.key_span, format!("duplicate key `{}` overrides the one on line {line}", second.key))
            .with_severity(severity)
            .help("remove one of them, or merge them")
    }
}

pub(super) fn unknown_field(entry: &Entry, fields: &[&str]) -> Diagnostic {
    error(entry.key_span, format!("unknown field `{}`", entry.key)).suggest(&entry.key, fields.iter().copied())
}
