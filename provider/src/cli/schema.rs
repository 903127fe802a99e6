//! The `schema` command, and the lookup of entries that it shares with `explain`.

use std::collections::BTreeMap;
use std::io::Write;

use anyhow::{Context, Result, bail};
use lifecycle::diagnostics::{closest, newer_type_advice, unsupported_types};
use lowering::package::slim::select_services;
use serde::Deserialize;
use serde_json::value::RawValue;

use super::VERSION;
use crate::catalog::Catalog;

type Entries<'a> = BTreeMap<&'a str, &'a RawValue>;

#[derive(Deserialize)]
pub(super) struct Package<'a> {
    #[serde(borrow)]
    pub resources: Entries<'a>,
    pub functions: Entries<'a>,
    pub types: Entries<'a>,
}

/// Prints the package schema with its version, limited to any `services`, or the entry that `name` selects.
pub(super) fn print(catalog: Catalog, name: Option<&str>, services: &[String], out: &mut impl Write) -> Result<()> {
    let json = decode(catalog)?;
    let output = if let Some(name) = name {
        let (_, entry) = serde_json::from_slice::<Package<'_>>(&json)?.find(catalog, name)?;
        let entry: serde_json::Value = serde_json::from_str(entry.get())?;
        serde_json::to_string_pretty(&entry)?
    } else {
        let json = if services.is_empty() { json } else { select_services(&json, services)? };
        let version = serde_json::value::to_raw_value(VERSION)?;
        let mut package: Entries<'_> = serde_json::from_slice(&json)?;
        package.insert("version", &version);
        serde_json::to_string(&package)?
    };
    Ok(writeln!(out, "{output}")?)
}

pub(super) fn decode(catalog: Catalog) -> Result<Vec<u8>> {
    zstd::decode_all(catalog.package_schema).context("the embedded schema is corrupt; reinstall the plugin")
}

impl<'a> Package<'a> {
    /// Finds a token and its entry by CloudFormation name or by token, which may omit the package and `index`.
    pub(super) fn find(&self, catalog: Catalog, name: &str) -> Result<(&'a str, &'a RawValue)> {
        let token = (catalog.resource_by_cfn_type)(name).map_or(name, |resource| resource.token());
        let sections = [&self.resources, &self.functions, &self.types];
        let short = token.trim_start_matches("aws-native:").trim_start_matches("AWS::");
        let full = format!("aws-native:{}{short}", if short.contains(':') { "" } else { "index:" });
        if let Some((token, entry)) = sections.iter().find_map(|entries| entries.get_key_value(full.as_str())) {
            return Ok((*token, *entry));
        }
        if let Some(missing) = unsupported_types().find(|missing| missing.token == full || missing.cfn_type == token) {
            bail!("the schema has no resource `{token}`: {}", missing.advice());
        }
        let known: Vec<_> = sections
            .iter()
            .flat_map(|entries| entries.keys().filter_map(|key| key.strip_prefix("aws-native:")))
            .collect();
        let in_service = |token: &&'a str| token.strip_prefix("aws-native:").filter(|it| service(it) == short);
        let resources = Vec::from_iter(self.resources.keys().filter_map(in_service));
        if !resources.is_empty() {
            bail!("`{short}` is a service; name one of its resources: {}", resources.join(", "));
        }
        let hint = hint(short, &known);
        bail!("the schema has no resource, function or type `{token}`; {hint}")
    }
}

fn hint(short: &str, known: &[&str]) -> String {
    let question = |similar: &[&str]| format!("did you mean `aws-native:{}`?", similar.join("` or `aws-native:"));
    let has_module = short.contains(':');
    if let Some(similar) = closest(short, known.iter().copied()).filter(|_| has_module) {
        return question(&[similar]);
    }
    match (in_any_module(short, known).as_slice(), has_module) {
        ([], false) => "expected a token such as `aws-native:s3:Bucket`".to_owned(),
        ([], true) => format!("check the spelling. {}", newer_type_advice()),
        (similar, false) => question(similar),
        // A new type often has the name of another service's type.
        (similar, true) => format!("{} {}", question(similar), newer_type_advice()),
    }
}

/// Returns the tokens with the closest name, for a module that is missing or far off.
fn in_any_module<'a>(short: &str, known: &[&'a str]) -> Vec<&'a str> {
    let name = closest(unqualified(short), known.iter().copied().map(unqualified));
    let named = Vec::from_iter(known.iter().copied().filter(|token| Some(unqualified(token)) == name));
    // As in `aws:sqs/queue:Queue`.
    let in_service = named.iter().copied().find(|token| short.split([':', '/']).any(|part| part == service(token)));
    in_service.map_or(named, |token| vec![token])
}

fn service(short: &str) -> &str {
    short.split_once(':').map_or(short, |(service, _)| service)
}

fn unqualified(token: &str) -> &str {
    token.rsplit_once(':').map_or(token, |(_, name)| name)
}
