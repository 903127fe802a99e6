//! Expressions and function calls.

use value::Value;
use value::json::SIGNATURE_KEY;

use super::Parser;
use super::operation::extension_names;
use crate::ast::{Builtin, EXTENSION_PREFIX, Expr, ExprKind, Field, Invoke, Name, Object, OptionName};
use crate::diagnostic::{Result, Severity, Span, error, warning};
use crate::syntax::{Entry, Node, NodeKind};

/// The most digits of an octal file mode, such as `04755`.
const MAX_MODE_DIGITS: usize = 5;

pub(super) fn null(span: Span) -> Expr {
    Expr { span, kind: ExprKind::Literal(Value::Null) }
}

impl Parser<'_> {
    pub(super) fn expr(&self, node: &Node) -> Expr {
        let kind = match &node.kind {
            NodeKind::Null | NodeKind::Bool(_) => Ok(ExprKind::Literal(node.to_value())),
            NodeKind::Number(number) => Ok(self.number(*number, node.span)),
            NodeKind::String(text) => self.string(text, node.span),
            NodeKind::List(items) => Ok(ExprKind::List(items.iter().map(|item| self.expr(item)).collect())),
            NodeKind::Mapping(entries) => self.call(entries).unwrap_or_else(|| self.object(entries)),
        };
        self.diagnostics.recover(kind).map_or_else(|| null(node.span), |kind| Expr { span: node.span, kind })
    }

    /// Parses a mapping with literal keys, or the call of an extension. Any other node is an ordinary expression.
    pub(super) fn properties(&self, entry: &Entry) -> Expr {
        let NodeKind::Mapping(entries) = &entry.value.kind else { return self.expr(&entry.value) };
        if matches!(&entries[..], [call] if call.key.starts_with(EXTENSION_PREFIX)) {
            return self.expr(&entry.value);
        }
        let fields =
            self.without_duplicates(entries).into_iter().map(|entry| (entry.key.to_string(), self.field(entry)));
        Expr { span: entry.key_span, kind: ExprKind::Object(Object { fields: fields.collect(), computed: Vec::new() }) }
    }

    fn field(&self, entry: &Entry) -> Field {
        Field { key_span: entry.key_span, overrides_merged: entry.overrides_merged, value: self.expr(&entry.value) }
    }

    /// Reports digits that do not survive as a number. A file mode may be meant so, but not a long ID with a leading zero.
    fn number(&self, number: f64, span: Span) -> ExprKind {
        let written = self.source.text.get(span.start..span.end).unwrap_or_default();
        if written.bytes().all(|byte| byte.is_ascii_digit()) && written != number.to_string() {
            let is_id = written.starts_with('0') && written.len() > MAX_MODE_DIGITS;
            let changed = error(span, format!("`{written}` is read as the number {number}")).with_severity(if is_id {
                Severity::Error
            } else {
                Severity::Warning
            });
            self.diagnostics.report(changed.help("put it in quotes to keep the digits"));
        }
        ExprKind::Literal(Value::Number(number))
    }

    fn object(&self, entries: &[Entry]) -> Result<ExprKind> {
        let mut object = Object::default();
        for entry in self.without_duplicates(entries) {
            if &*entry.key == SIGNATURE_KEY {
                return Err(error(entry.key_span, "this key is reserved by the Pulumi protocol").help("rename the key"));
            }
            if entries.len() > 1 && entry.key.starts_with("fn::") {
                let ignored =
                    error(entry.key_span, format!("`{}` is not called, because it has sibling keys", entry.key));
                self.diagnostics
                    .report(ignored.help("a function must be the only key of its mapping; check the indentation"));
            }
            match self.string(&entry.key, entry.key_span)? {
                ExprKind::Literal(Value::String(key)) => drop(object.fields.insert(key, self.field(entry))),
                kind => object.computed.push((Expr { span: entry.key_span, kind }, self.expr(&entry.value))),
            }
        }
        Ok(ExprKind::Object(object))
    }

    /// Parses a mapping as a function call, or returns `None` if it is data.
    fn call(&self, entries: &[Entry]) -> Option<Result<ExprKind>> {
        let [entry] = entries else { return None };
        let (_, name) = entry.key.split_once("::").filter(|(prefix, _)| prefix.eq_ignore_ascii_case("fn"))?;

        if name.eq_ignore_ascii_case("invoke") {
            self.check_case(entry, "fn::invoke");
            return Some(self.invoke(entry));
        }
        if let Some((canonical, builtin)) = Builtin::find(name) {
            self.check_case(entry, &format!("fn::{canonical}"));
            if matches!(builtin, Builtin::Max | Builtin::Min) {
                self.diagnostics.extension(entry.key_span, &format!("`fn::{canonical}`"));
            }
            return Some(self.builtin(builtin, entry));
        }
        if let Some((package, function)) = name.split_once(':')
            && package.eq_ignore_ascii_case("pulumi")
            && !function.contains(':')
        {
            return Some(self.extension(function, entry));
        }
        if name.contains(':') && !name.contains("::") {
            return Some(self.short_invoke(name, entry));
        }

        // CloudFormation's `Fn::Sub` is data in a `templateBody`.
        let unknown = match entry.key.starts_with("fn::") {
            true => error(entry.key_span, format!("unknown function `{}`", entry.key)),
            false => warning(entry.key_span, format!("unknown function `{}` is treated as data", entry.key)),
        };
        self.diagnostics.report(match extension_names().find(|known| known.eq_ignore_ascii_case(name)) {
            Some(extension) => unknown.help(format!("did you mean `{EXTENSION_PREFIX}{extension}`?")),
            None => unknown.suggest(name, Builtin::ALL.iter().map(|(name, _)| *name).chain(["invoke"])),
        });
        None
    }

    pub(super) fn builtin(&self, builtin: Builtin, entry: &Entry) -> Result<ExprKind> {
        if builtin == Builtin::StackReference {
            let deprecated = warning(entry.key_span, "`fn::stackReference` is deprecated");
            self.diagnostics.report(deprecated.help("declare a resource of type `pulumi:pulumi:StackReference`"));
        }
        let arguments = match (builtin.pair(), &entry.value.kind) {
            (None, _) => std::slice::from_ref(&entry.value),
            (Some(_), NodeKind::List(items)) if items.len() == 2 => items,
            (Some(usage), _) => {
                let message = format!("`{}` takes a list of two arguments", entry.key);
                return Err(error(entry.key_span, message).help(format!("write `{}: {usage}`", entry.key)));
            }
        };
        Ok(ExprKind::Call(builtin, arguments.iter().map(|argument| self.expr(argument)).collect()))
    }

    fn invoke(&self, entry: &Entry) -> Result<ExprKind> {
        let record = self.record(&entry.value, &["function", "arguments", "options", "return"], Severity::Error);
        let missing =
            || error(entry.key_span, "`fn::invoke` has no `function`").help("add `function: PACKAGE:MODULE:NAME`");
        let token = self.literal_string(record.get("function").ok_or_else(missing)?)?;
        Ok(ExprKind::Invoke(Box::new(Invoke {
            target: self.target(token, self.section(&record, "options"), OptionName::FOR_INVOKES, Severity::Warning)?,
            arguments: record.get("arguments").map(|node| self.expr(node)),
            selected: self.string_field(&record, "return"),
        })))
    }

    /// Parses `fn::PACKAGE:MODULE:NAME: ARGUMENTS`.
    fn short_invoke(&self, token: &str, entry: &Entry) -> Result<ExprKind> {
        let token = Name { text: token.to_owned(), span: entry.key_span };
        let target = self.target(token, &[], OptionName::FOR_INVOKES, Severity::Warning)?;
        Ok(ExprKind::Invoke(Box::new(Invoke { target, arguments: Some(self.expr(&entry.value)), selected: None })))
    }
}
