//! Turns YAML nodes into a program.
//!
//! The parser reports an error and continues. A broken expression or resource becomes null, which has no type,
//! so later stages find further errors without reporting consequences of this one.

mod config;
mod expr;
mod method;
mod operation;
mod record;
mod repetition;
mod resource;
pub(crate) mod template;

use std::cell::RefCell;
use std::collections::HashSet;

use record::Record;

use crate::ast::{Body, Component, Declaration, DeclarationKind, Name, Program};
use crate::diagnostic::{Diagnostics, Result, Severity, Source, error, warning};
use crate::syntax::{Entry, reader};

const ROOT_FIELDS: &[&str] = &[
    "name",
    "description",
    "namespace",
    "version",
    "pulumi",
    "config",
    "configuration",
    "variables",
    "resources",
    "outputs",
    "components",
];
const COMPONENT_FIELDS: &[&str] = &["name", "description", "pulumi", "inputs", "variables", "resources", "outputs"];

/// Keys with this prefix are free to hold anchors.
pub(crate) const FREE_KEY_PREFIX: &str = "x-";

/// Parses one file. Fails only if it cannot be read as a YAML mapping; other errors go to `diagnostics`.
pub(crate) fn parse(source: &Source, diagnostics: &Diagnostics) -> Result<Program> {
    let root = reader::read(source, diagnostics)?;
    Ok(Parser { source, diagnostics, locals: RefCell::default() }.program(root.entries()?))
}

struct Parser<'a> {
    source: &'a Source,
    diagnostics: &'a Diagnostics,
    /// The names of the loop variables in scope.
    locals: RefCell<Vec<String>>,
}

impl Parser<'_> {
    fn program(&self, entries: &[Entry]) -> Program {
        let root = self.match_fields(entries, ROOT_FIELDS, Severity::Error);
        // Other keys belong to the CLI or hold anchors. A misspelled section would silently delete its resources.
        for entry in root.unknown.iter().filter(|entry| !entry.key.starts_with(FREE_KEY_PREFIX)) {
            if entry.key.to_ascii_lowercase().starts_with("fn::") {
                let ignored = error(entry.key_span, format!("`{}` has no effect at the top level", entry.key));
                let help = "to include a file, write `fn::pulumi:include: PATH` under `resources`";
                self.diagnostics.report(ignored.help(help));
            } else if let Some(section) =
                package_schema::closest(&entry.key, ["config", "variables", "resources", "outputs"])
            {
                let is_empty = entry.value.entries().is_ok_and(<[_]>::is_empty);
                let unknown = error(entry.key_span, format!("unknown section `{}`", entry.key))
                    .with_severity(if is_empty { Severity::Warning } else { Severity::Error });
                let help = format!("did you mean `{section}`? A key for anchors can start with `{FREE_KEY_PREFIX}`");
                self.diagnostics.report(unknown.help(help));
            }
        }

        Program {
            name: self.string_field(&root, "name"),
            description: self.string_field(&root, "description"),
            namespace: self.string_field(&root, "namespace"),
            version: self.string_field(&root, "version"),
            body: self.body(&root, self.config_entries(&root)),
            components: self.section(&root, "components").iter().map(|entry| self.component(entry)).collect(),
            local_components: Vec::new(),
            includes: self.includes(self.section(&root, "resources")),
            other_keys: root.unknown.iter().copied().map(key_name).collect(),
        }
    }

    /// Merges `config` and its old name `configuration`. `config` wins for a key that is in both.
    fn config_entries<'n>(&self, root: &Record<'n>) -> Vec<&'n Entry> {
        if let Some(entry) = root.entry("configuration") {
            self.diagnostics.report(warning(entry.key_span, "`configuration` is deprecated").help("use `config`"));
        }
        let config = self.section(root, "config");
        let keys: HashSet<_> = config.iter().map(|entry| &entry.key).collect();
        self.section(root, "configuration").iter().filter(|entry| !keys.contains(&entry.key)).chain(config).collect()
    }

    fn component(&self, entry: &Entry) -> Component {
        let mut record = self.match_fields(self.entries(&entry.value), COMPONENT_FIELDS, Severity::Error);
        record.unknown.retain(|entry| !entry.key.starts_with(FREE_KEY_PREFIX));
        self.report_unknown(&record, COMPONENT_FIELDS, Severity::Error);
        if let Some(name) = record.get("name").filter(|name| name.string() != Ok(&entry.key)) {
            let ignored = warning(name.span, "`name` has no effect: a component is named by its key");
            self.diagnostics.report(ignored.help("remove it"));
        }
        for include in self.section(&record, "resources").iter().filter(|entry| repetition::is_include(entry)) {
            let nested = error(include.key_span, "a component cannot include files");
            self.diagnostics.report(nested.help("move the whole component to a file, and include that in the program"));
        }
        let body = self.body(&record, self.section(&record, "inputs").iter().collect());
        Component { name: key_name(entry), description: self.string_field(&record, "description"), body }
    }

    fn body(&self, record: &Record<'_>, config: Vec<&Entry>) -> Body {
        let mut body = Body::default();
        for entry in config {
            declare(&mut body, entry, DeclarationKind::Config(self.config(&entry.value)));
        }
        let settings = record.get("pulumi").map(|node| self.record(node, &["requiredVersion"], Severity::Warning));
        if let Some(entry) = settings.and_then(|settings| settings.entry("requiredVersion")) {
            declare(&mut body, entry, DeclarationKind::RequiredVersion(self.expr(&entry.value)));
        }

        for entry in self.section(record, "resources").iter().filter(|entry| !repetition::is_include(entry)) {
            let kind = match self.diagnostics.recover(self.resource_entry(entry, &mut body)) {
                Some(resource) => DeclarationKind::Resource(Box::new(resource)),
                None => DeclarationKind::Variable(expr::null(entry.key_span)),
            };
            declare(&mut body, entry, kind);
        }
        for entry in self.section(record, "variables") {
            declare(&mut body, entry, DeclarationKind::Variable(self.expr(&entry.value)));
        }
        for entry in self.without_duplicates(self.section(record, "outputs")) {
            declare(&mut body, entry, DeclarationKind::Output(self.expr(&entry.value)));
        }

        check_default_provider_pins(&body, self.diagnostics);
        body
    }
}

pub(crate) fn check_default_provider_pins(body: &Body, diagnostics: &Diagnostics) {
    let differs = |own: &Option<String>, default: &Option<String>| own.is_some() && own != default;
    for target in body.declarations.iter().flat_map(Declaration::targets) {
        let Some(pin) = body.default_provider(target).map(|provider| &provider.pin) else { continue };
        if differs(&target.pin.version, &pin.version) || differs(&target.pin.download_url, &pin.download_url) {
            let message = "`version` or `pluginDownloadURL` differs from that of the default provider";
            diagnostics.report(error(target.token.span, message).help("remove the option, or set `provider`"));
        }
    }
}

fn declare(body: &mut Body, entry: &Entry, kind: DeclarationKind) {
    body.declarations.push(Declaration { name: key_name(entry), kind });
}

fn key_name(entry: &Entry) -> Name {
    Name { text: entry.key.to_string(), span: entry.key_span }
}
