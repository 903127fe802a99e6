//! The `fn::pulumi:` functions, and the scopes of local variables.

use super::record::Record;
use super::{Parser, template};
use crate::ast::{Builtin, Comprehension, EXTENSION_PREFIX, Expr, ExprKind, Loop, Name, Operator, Part};
use crate::diagnostic::{Result, Severity, Span, error};
use crate::syntax::{Entry, Node, NodeKind};

const COMPREHENSION_FIELDS: &[&str] = &["in", "as", "if", "key", "value"];

/// Returns the names of the extensions that can appear in an expression.
pub(super) fn extension_names<'n>() -> impl Iterator<Item = &'n str> {
    Operator::ALL.iter().map(|(name, _)| *name).chain(["call", "for", "max", "min"])
}

impl Parser<'_> {
    /// Parses `fn::pulumi:NAME`.
    pub(super) fn extension(&self, name: &str, entry: &Entry) -> Result<ExprKind> {
        let Some(name) = extension_names().find(|known| known.eq_ignore_ascii_case(name)) else {
            return Err(
                error(entry.key_span, format!("unknown function `{}`", entry.key)).suggest(name, extension_names())
            );
        };
        self.check_case(entry, &format!("{EXTENSION_PREFIX}{name}"));
        self.diagnostics.extension(entry.key_span, &format!("`{EXTENSION_PREFIX}{name}`"));
        if let Some((_, operator)) = Operator::ALL.iter().find(|(known, _)| *known == name) {
            return self.operation(*operator, entry);
        }
        match Builtin::find(name) {
            Some((_, builtin)) => self.builtin(builtin, entry),
            None if name == "call" => self.method(entry),
            None => self.comprehension(entry),
        }
    }

    fn operation(&self, operator: Operator, entry: &Entry) -> Result<ExprKind> {
        let arguments = match (operator.argument_list(), &entry.value.kind) {
            (None, _) => vec![self.expr(&entry.value)],
            (Some((count, _)), NodeKind::List(items)) if count.contains(&items.len()) => {
                items.iter().map(|item| self.expr(item)).collect()
            }
            (Some(_), kind) if operator == Operator::Range && !matches!(kind, NodeKind::List(_)) => {
                vec![Expr { span: entry.value.span, kind: ExprKind::Literal(0.into()) }, self.expr(&entry.value)]
            }
            (Some((count, usage)), _) => {
                let least = if count.start() == count.end() { "" } else { "at least " };
                let message = format!("`{}` takes a list of {least}{} arguments", entry.key, count.start());
                return Err(error(entry.key_span, message).help(format!("write `{}: {usage}`", entry.key)));
            }
        };
        Ok(ExprKind::Operation(operator, arguments))
    }

    fn comprehension(&self, entry: &Entry) -> Result<ExprKind> {
        let record = self.match_fields(entry.value.entries()?, COMPREHENSION_FIELDS, Severity::Error);
        self.report_unknown(&record, COMPREHENSION_FIELDS, Severity::Error);
        let header = self.parse_loop(&record, entry.key_span)?;
        let value = required(&record, "value", "EXPRESSION", entry.key_span)?;
        let (key, value) = self.with_locals(&header.locals(), || {
            (record.get_nullable("key").map(|node| self.expr(node)), self.expr(value))
        });
        Ok(ExprKind::For(Box::new(Comprehension { header, key, value })))
    }

    /// Reads the fields `in`, `as` and `if` of the loop at `span`.
    pub(super) fn parse_loop(&self, record: &Record<'_>, span: Span) -> Result<Loop> {
        let collection = self.expr(required(record, "in", "LIST", span)?);
        let names = required(record, "as", "NAME", span)?;
        let (key, value) = match &names.kind {
            NodeKind::String(_) => (None, local_name(names)?),
            NodeKind::List(pair) if pair.len() == 2 => (Some(local_name(&pair[0])?), local_name(&pair[1])?),
            _ => return Err(names.expected("one name or two").help("write `as: NAME` or `as: [KEY, VALUE]`")),
        };
        if key.as_ref().is_some_and(|key| key.text == value.text && key.text != "_") {
            return Err(error(value.span, "the key and the value have the same name").help("rename one of them"));
        }
        let header = Loop { collection, key, value, filter: None };
        let filter = self.with_locals(&header.locals(), || record.get_nullable("if").map(|node| self.expr(node)));
        Ok(Loop { filter, ..header })
    }

    /// Calls `parse` with `names` in scope. They shadow declarations and outer locals.
    pub(super) fn with_locals<T>(&self, names: &[&Name], parse: impl FnOnce() -> T) -> T {
        let depth = self.locals.borrow().len();
        self.locals.borrow_mut().extend(names.iter().map(|name| name.text.clone()));
        let parsed = parse();
        self.locals.borrow_mut().truncate(depth);
        parsed
    }

    /// Parses a string, and marks its references to locals.
    pub(super) fn string(&self, text: &str, span: Span) -> Result<ExprKind> {
        let locals = self.locals.borrow();
        let mut kind = template::parse(text, span, self.source)?;
        match &mut kind {
            ExprKind::Reference(access) => access.is_local = locals.contains(&access.root.text),
            ExprKind::Template(parts) => {
                for part in parts {
                    if let Part::Access(access) = part {
                        access.is_local = locals.contains(&access.root.text);
                    }
                }
            }
            _ => {}
        }
        Ok(kind)
    }
}

fn required<'n>(record: &Record<'n>, field: &str, placeholder: &str, span: Span) -> Result<&'n Node> {
    let missing = || error(span, format!("the loop has no `{field}`")).help(format!("add `{field}: {placeholder}`"));
    record.get_nullable(field).ok_or_else(missing)
}

fn local_name(node: &Node) -> Result<Name> {
    let text = node.string()?;
    if text == "pulumi" {
        return Err(error(node.span, "the name `pulumi` is reserved").help("rename it"));
    }
    if text.is_empty() || !text.chars().all(|character| character.is_alphanumeric() || "_-".contains(character)) {
        return Err(error(node.span, "a local name can only contain letters, digits, `_` and `-`")
            .help("write `as: item` and refer to it as `${item}`; for two names, write `as: [key, item]`"));
    }
    Ok(Name { text: text.to_owned(), span: node.span })
}
