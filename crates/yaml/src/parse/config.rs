//! Config declarations and component inputs.

use super::Parser;
use super::record::Record;
use crate::ast::{Config, ConfigType, Expr, ExprKind};
use crate::diagnostic::{Severity, error};
use crate::syntax::{Node, NodeKind};

const FIELDS: &[&str] = &["type", "name", "secret", "default", "value", "items", "description"];
const TYPE_NAMES: [&str; 7] = ["string", "number", "integer", "boolean", "object", "array", "list<string>"];

/// Bounds the recursion over `list<list<…>>`.
const MAX_TYPE_NAME_BYTES: usize = 256;

impl Parser<'_> {
    pub(super) fn config(&self, node: &Node) -> Config {
        // The CLI treats a project-level value as data, so `${…}` has no meaning in it.
        let data = |node: &Node| {
            self.report_duplicates(node);
            Expr { span: node.span, kind: ExprKind::Literal(node.to_value()) }
        };
        if !matches!(node.kind, NodeKind::Mapping(_) | NodeKind::Null) {
            return Config { default: Some(data(node)), ..Config::default() };
        }
        let record = self.record(node, FIELDS, Severity::Warning);
        let mut default = record.get("default").map(|node| self.expr(node)).or_else(|| record.get("value").map(data));
        if let (None, Some(null)) = (&default, record.get_nullable("default")) {
            self.diagnostics.extension(null.span, "`default: null`");
            default = Some(data(null));
        }
        Config {
            ty: self.config_type(&record),
            key: self.string_field(&record, "name"),
            secret: self.boolean_field(&record, "secret"),
            default,
        }
    }

    fn report_duplicates(&self, node: &Node) {
        match &node.kind {
            NodeKind::List(items) => items.iter().for_each(|item| self.report_duplicates(item)),
            NodeKind::Mapping(entries) => {
                self.without_duplicates(entries).iter().for_each(|entry| self.report_duplicates(&entry.value));
            }
            _ => {}
        }
    }

    fn config_type(&self, record: &Record<'_>) -> ConfigType {
        let Some(name) = self.string_field(record, "type") else { return ConfigType::Any };
        if name.text.eq_ignore_ascii_case("array") {
            let items =
                record.get("items").map(|items| self.config_type(&self.record(items, FIELDS, Severity::Warning)));
            return ConfigType::List(Box::new(items.unwrap_or_default()));
        }
        parse_type(&name.text.to_ascii_lowercase()).unwrap_or_else(|| {
            let unknown = error(name.span, format!("unknown config type `{}`", name.text));
            self.diagnostics.report(unknown.suggest(&name.text, TYPE_NAMES).error_if_misspelled(Severity::Warning));
            ConfigType::Any
        })
    }
}

fn parse_type(name: &str) -> Option<ConfigType> {
    match name.trim() {
        "string" => Some(ConfigType::String),
        "number" => Some(ConfigType::Number),
        "int" | "integer" => Some(ConfigType::Integer),
        "bool" | "boolean" => Some(ConfigType::Boolean),
        "object" => Some(ConfigType::Object),
        name if name.len() > MAX_TYPE_NAME_BYTES => None,
        name => Some(ConfigType::List(Box::new(parse_type(name.strip_prefix("list<")?.strip_suffix('>')?)?))),
    }
}
