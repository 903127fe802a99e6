//! Resources and their options.

use super::Parser;
use super::record::{Record, unknown_field};
use crate::ast::{Body, DefaultProvider, Name, OptionName, Pin, Resource, Target};
use crate::diagnostic::{Diagnostic, Result, Severity, error, warning};
use crate::syntax::{Entry, Node};

/// The reference host accepts `condition` and `metadata`, and ignores both.
const FIELDS: &[&str] = &["type", "name", "properties", "options", "get", "defaultProvider", "condition", "metadata"];

/// The keys that other tools use for loops and conditions, also after `fn::`.
const REPETITION_KEYS: &[&str] = &["count", "for", "forEach", "for_each", "if", "range"];

impl Parser<'_> {
    /// Parses the fields in `node` of the resource that `entry` declares.
    /// Only with a `body` can it be a default provider.
    pub(super) fn resource(&self, entry: &Entry, node: &Node, body: Option<&mut Body>) -> Result<Resource> {
        let record = self.match_fields(node.entries()?, FIELDS, Severity::Warning);
        record.unknown.iter().for_each(|entry| self.diagnostics.report(misplaced(entry)));
        let untyped = || {
            error(entry.key_span, format!("resource `{}` has no `type`", entry.key))
                .help("add `type: PACKAGE:MODULE:NAME`")
        };
        let token = self.literal_string(record.get("type").ok_or_else(untyped)?)?;
        let mut resource = Resource {
            target: self.target(token, self.section(&record, "options"), OptionName::FOR_RESOURCES, Severity::Error)?,
            logical_name: self.string_field(&record, "name").map_or_else(|| entry.key.to_string(), |name| name.text),
            properties: record.entry("properties").map(|entry| self.properties(entry)),
            get_id: None,
            repetition: None,
        };
        self.get(&record, &mut resource)?;
        self.report_ignored_fields(&entry.key, &record, &resource);
        if self.boolean_field(&record, "defaultProvider") {
            add_default_provider(body, &resource.target)?;
        }
        Ok(resource)
    }

    fn get(&self, record: &Record<'_>, resource: &mut Resource) -> Result<()> {
        let Some(entry) = record.entry("get") else { return Ok(()) };
        if record.get("properties").is_some_and(|node| !node.entries().is_ok_and(<[_]>::is_empty)) {
            let both = error(entry.key_span, "a resource cannot have both `get` and `properties`");
            return Err(both.help("move lookup properties to `get.state`"));
        }
        let get = self.record(&entry.value, &["id", "state"], Severity::Error);
        let missing = || error(entry.key_span, "`get` has no `id`").help("add the ID of the existing resource");
        resource.get_id = Some(self.expr(get.get("id").ok_or_else(missing)?));
        resource.properties = get.entry("state").map(|entry| self.properties(entry));
        Ok(())
    }

    fn report_ignored_fields(&self, key: &str, record: &Record<'_>, resource: &Resource) {
        if let Some(entry) = record.entry("condition") {
            let ignored = error(entry.key_span, "`condition` has no effect: the resource would always be created")
                .with_severity(if entry.value.boolean() == Ok(true) { Severity::Warning } else { Severity::Error });
            self.diagnostics.report(ignored.help("write `fn::pulumi:if: [CONDITION, RESOURCE]` around the resource"));
        }
        if let Some(entry) = record.entry("metadata") {
            let ignored = warning(entry.key_span, "`metadata` has no effect");
            self.diagnostics.report(ignored.help("remove it, or move it under `properties`"));
        }

        let target = &resource.target;
        let is_stack_reference = target.token.text == "pulumi:pulumi:StackReference";
        if let Some(id) = resource.get_id.as_ref().filter(|_| is_stack_reference) {
            let ignored = error(id.span, "`get.id` has no effect on a stack reference")
                .with_severity(if id_repeats_stack(record, key) { Severity::Warning } else { Severity::Error });
            self.diagnostics.report(ignored.help("remove `get`, and name the stack in `properties.name`"));
        }

        for (option, expr) in &target.options {
            let place = match option {
                _ if resource.get_id.is_some() && !option.applies_to_reads() => "with `get`",
                _ if is_stack_reference && !option.applies_to_reads() => "on a stack reference",
                OptionName::EnvVarMappings if target.provided_package().is_none() => "except on a provider",
                _ => continue,
            };
            self.diagnostics.report(warning(expr.span, format!("this option has no effect {place}")).help("remove it"));
        }
    }

    pub(super) fn target(
        &self,
        token: Name,
        options: &[Entry],
        allowed: &[(&'static str, OptionName)],
        on_unknown: Severity,
    ) -> Result<Target> {
        if !matches!(token.text.split(':').count(), 2 | 3) || token.text.starts_with(':') || token.text.ends_with(':') {
            let invalid = error(token.span, format!("invalid token `{}`", token.text));
            let format = "write `PACKAGE:MODULE:NAME` or `PACKAGE:NAME`, such as `aws-native:s3:Bucket`";
            let classic = package_schema::classic_hint(&token.text, &[]).map(|hint| format!("\n{hint}"));
            return Err(invalid.help(format!("{format}{}", classic.unwrap_or_default())));
        }
        let fields = option_fields(allowed);
        let record = self.match_fields(options, &fields, Severity::Warning);
        self.report_unknown(&record, &fields, on_unknown);
        let pin = Pin {
            version: self.string_field(&record, "version").as_ref().map(normalize_version).transpose()?,
            download_url: self.string_field(&record, "pluginDownloadURL").map(|url| url.text),
        };
        let options = allowed.iter().filter_map(|(field, option)| Some((*option, self.expr(record.get(field)?))));
        Ok(Target { token, pin, options: options.collect(), component: None })
    }
}

/// Whether `get.id` names the stack that the reference `key` reads anyway.
fn id_repeats_stack(record: &Record<'_>, key: &str) -> bool {
    let Some(get) = record.get("get") else { return false };
    let stack = get.get("state").and_then(|state| state.get("name")).map_or(Ok(key), Node::string);
    get.get("id").is_some_and(|id| id.string() == stack)
}

fn option_fields(options: &[(&'static str, OptionName)]) -> Vec<&'static str> {
    options.iter().map(|(field, _)| *field).chain(["pluginDownloadURL", "version"]).collect()
}

/// Returns the error for an unknown key of a resource, which is usually indented too little.
fn misplaced(entry: &Entry) -> Diagnostic {
    let unknown = unknown_field(entry, &[]);
    if REPETITION_KEYS.contains(&entry.key.rsplit(':').next().unwrap_or_default()) {
        return unknown.help("to repeat or omit a resource, wrap it in `fn::pulumi:for` or `fn::pulumi:if`");
    }
    match option_fields(OptionName::FOR_RESOURCES).contains(&&*entry.key) {
        true => unknown.help("move it under `options`"),
        false => unknown.help("inputs belong under `properties`").suggest(&entry.key, FIELDS.iter().copied()),
    }
}

fn add_default_provider(body: Option<&mut Body>, target: &Target) -> Result<()> {
    let Some(package) = target.provided_package() else {
        let not_provider = error(target.token.span, "`defaultProvider` is set on a resource that is not a provider");
        return Err(not_provider.help("providers have the type `pulumi:providers:PACKAGE`"));
    };
    let Some(body) = body else {
        let wrapped = error(target.token.span, "a default provider cannot be repeated or conditional");
        return Err(wrapped.help("set `provider` on the resources that use it"));
    };
    let provider = DefaultProvider { declaration: body.declarations.len(), pin: target.pin.clone() };
    body.add_default_provider(package.to_owned(), provider, target.token.span)
}

/// Accepts a leading `v`, leading zeros and omitted minor and patch numbers.
fn normalize_version(version: &Name) -> Result<String> {
    let text = version.text.trim().trim_start_matches('v');
    let mut parts: Vec<_> = text
        .splitn(3, '.')
        .map(|part| part.parse::<u64>().map_or(part.to_owned(), |number| number.to_string()))
        .collect();
    parts.resize(3, "0".to_owned());
    semver::Version::parse(&parts.join(".")).map(|parsed| parsed.to_string()).map_err(|_| {
        error(version.span, format!("invalid version `{}`", version.text))
            .help("write an exact version, such as `1.2.3`")
    })
}
