//! The extensions in the `resources` section: `fn::pulumi:for`, `fn::pulumi:if` and `fn::pulumi:include`.
//!
//! The reference host only warns about unknown fields, and would deploy a repeated resource once. So a loop or
//! condition wraps its resource, which leaves the declaration without the `type` that every host requires.
//! Likewise, an include is an entry of `resources` that is not a mapping.

use super::Parser;
use crate::ast::{Body, EXTENSION_PREFIX, Name, Repetition, Resource};
use crate::diagnostic::{Result, Severity, error};
use crate::syntax::{Entry, Node, NodeKind};

const LOOP_FIELDS: &[&str] = &["in", "as", "if", "key", "resource"];

pub(super) fn is_include(entry: &Entry) -> bool {
    is_extension(entry, "include") && !matches!(entry.value.kind, NodeKind::Mapping(_))
}

fn is_extension(entry: &Entry, name: &str) -> bool {
    entry
        .key
        .split_at_checked(EXTENSION_PREFIX.len())
        .is_some_and(|(prefix, rest)| prefix.eq_ignore_ascii_case(EXTENSION_PREFIX) && rest.eq_ignore_ascii_case(name))
}

impl Parser<'_> {
    /// Returns the paths in the includes among `resources`.
    pub(super) fn includes(&self, resources: &[Entry]) -> Vec<Name> {
        let mut paths = Vec::new();
        for entry in resources.iter().filter(|entry| is_include(entry)) {
            self.note_extension(entry, "include");
            let nodes =
                if let NodeKind::List(items) = &entry.value.kind { items } else { std::slice::from_ref(&entry.value) };
            paths.extend(nodes.iter().filter_map(|node| self.diagnostics.recover(self.literal_string(node))));
        }
        paths
    }

    /// Parses the resource, with or without a function around it, that becomes the next declaration of `body`.
    pub(super) fn resource_entry(&self, entry: &Entry, body: &mut Body) -> Result<Resource> {
        if entry.key.starts_with("fn::") && !matches!(entry.value.kind, NodeKind::Mapping(_)) {
            return Err(error(entry.key_span, format!("`{}` is not a resource", entry.key))
                .help("to include a file, write `fn::pulumi:include: PATH`"));
        }
        match entry.value.entries()? {
            [call] if is_extension(call, "for") => self.repeated(entry, call),
            [call] if is_extension(call, "if") => self.conditional(entry, call),
            [call] if call.key.starts_with(EXTENSION_PREFIX) => {
                Err(error(call.key_span, format!("`{}` cannot declare a resource", call.key))
                    .help("use `fn::pulumi:for` or `fn::pulumi:if`"))
            }
            fields => {
                let has_type = fields.iter().any(|field| field.key.eq_ignore_ascii_case("type"));
                match fields.iter().find(|field| is_extension(field, "for") || is_extension(field, "if")) {
                    Some(call) if !has_type => {
                        Err(error(call.key_span, format!("`{}` must be the only key", call.key))
                            .help("move the other keys into the resource that it wraps"))
                    }
                    _ => self.resource(entry, &entry.value, Some(body)),
                }
            }
        }
    }

    fn repeated(&self, entry: &Entry, call: &Entry) -> Result<Resource> {
        self.note_extension(call, "for");
        let record = self.match_fields(call.value.entries()?, LOOP_FIELDS, Severity::Error);
        self.report_unknown(&record, LOOP_FIELDS, Severity::Error);
        let header = self.parse_loop(&record, call.key_span)?;
        let missing = || error(call.key_span, "the loop has no `resource`").help("add `resource: {type: …}`");
        let node = record.get("resource").ok_or_else(missing)?;
        let (key, resource) = self.with_locals(&header.locals(), || {
            (record.get_nullable("key").map(|node| self.expr(node)), self.wrapped(entry, node))
        });
        Ok(Resource { repetition: Some(Repetition::For { header: Box::new(header), key }), ..resource? })
    }

    fn conditional(&self, entry: &Entry, call: &Entry) -> Result<Resource> {
        self.note_extension(call, "if");
        match &call.value.kind {
            NodeKind::List(items) if items.len() == 2 => {
                let repetition = Some(Repetition::If(self.expr(&items[0])));
                Ok(Resource { repetition, ..self.wrapped(entry, &items[1])? })
            }
            _ => Err(error(call.key_span, format!("around a resource, `{}` takes a list of two arguments", call.key))
                .help("write `fn::pulumi:if: [CONDITION, RESOURCE]`; an alternative is a resource of its own")),
        }
    }

    fn wrapped(&self, entry: &Entry, node: &Node) -> Result<Resource> {
        match node.entries()? {
            [call] if is_extension(call, "for") || is_extension(call, "if") => {
                Err(error(call.key_span, "a resource can have only one loop or condition around it")
                    .help("use the loop's `if`, or loop over a list that is computed in a variable"))
            }
            _ => self.resource(entry, node, None),
        }
    }

    fn note_extension(&self, entry: &Entry, name: &str) {
        self.check_case(entry, &format!("{EXTENSION_PREFIX}{name}"));
        self.diagnostics.extension(entry.key_span, &format!("`{EXTENSION_PREFIX}{name}`"));
    }
}
