//! Reads JSON. `serde_json` checks the syntax but keeps no locations, so a second pass over the valid text adds them.

use std::sync::Arc;

use serde::de::IgnoredAny;

use super::{Budget, Kind, Node, scalar, without_duplicates};
use crate::diagnostic::{Diagnostic, Diagnostics, Location, error};

pub(super) fn read(file: &Arc<str>, text: &str, diagnostics: &mut Diagnostics) -> Result<Node, Diagnostic> {
    if let Err(cause) = serde_json::from_str::<IgnoredAny>(text) {
        return Err(invalid(
            &Location { file: file.clone(), line: cause.line(), column: cause.column().max(1) },
            &cause,
        ));
    }
    let at = Location { file: file.clone(), line: 1, column: 1 };
    Reader { rest: text, at, budget: Budget::default(), diagnostics }.node(0)
}

fn invalid(at: &Location, cause: &serde_json::Error) -> Diagnostic {
    let cause = cause.to_string();
    let cause = cause.split(" at line ").next().unwrap_or_default();
    error(at, format!("invalid JSON: {cause}"), "check the commas, quotes and brackets here; JSON has no comments")
}

struct Reader<'t> {
    rest: &'t str,
    at: Location,
    budget: Budget,
    diagnostics: &'t mut Diagnostics,
}

impl<'t> Reader<'t> {
    fn node(&mut self, depth: usize) -> Result<Node, Diagnostic> {
        self.skip_separators();
        let at = self.at.clone();
        self.budget.count("", depth, &at)?;

        let kind = if self.accept('[') {
            let mut items = Vec::new();
            while !self.accept(']') {
                items.push(self.node(depth + 1)?);
            }
            Kind::List(items)
        } else if self.accept('{') {
            let mut entries = Vec::new();
            while !self.accept('}') {
                let at = self.at.clone();
                entries.push((self.string()?, Node { at, ..self.node(depth + 1)? }));
            }
            Kind::Mapping(without_duplicates(entries, self.diagnostics))
        } else if self.rest.starts_with('"') {
            Kind::String(self.string()?)
        } else {
            let length = self.rest.find([',', ']', '}', ' ', '\t', '\r', '\n']).unwrap_or(self.rest.len());
            scalar::resolve(self.take(length))
        };
        Ok(Node { at, kind })
    }

    fn string(&mut self) -> Result<String, Diagnostic> {
        let mut strings = serde_json::Deserializer::from_str(self.rest).into_iter::<String>();
        // The first pass does not decode escapes, so a lone surrogate fails only here.
        let text = strings.next().transpose().map_err(|cause| invalid(&self.at, &cause))?;
        self.take(strings.byte_offset());
        Ok(text.unwrap_or_default())
    }

    fn accept(&mut self, bracket: char) -> bool {
        self.skip_separators();
        self.rest.starts_with(bracket) && !self.take(1).is_empty()
    }

    fn skip_separators(&mut self) {
        self.take(self.rest.len() - self.rest.trim_start_matches([',', ':', ' ', '\t', '\r', '\n']).len());
    }

    fn take(&mut self, length: usize) -> &'t str {
        let (taken, rest) = self.rest.split_at(length);
        self.rest = rest;
        match taken.rfind('\n') {
            Some(last) => {
                self.at.line += taken.matches('\n').count();
                self.at.column = length - last;
            }
            None => self.at.column += length,
        }
        taken
    }
}
