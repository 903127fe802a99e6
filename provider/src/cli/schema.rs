//! The `schema` command.

use std::collections::BTreeMap;
use std::io::Write;

use anyhow::{Context, Result, anyhow};
use lowering::package::slim::select_services;
use serde::Deserialize;
use serde_json::value::RawValue;

use super::{Embedded, VERSION};
use crate::diagnostics::suggest::closest;
use crate::diagnostics::unsupported_types;

type Entries<'a> = BTreeMap<&'a str, &'a RawValue>;

#[derive(Deserialize)]
struct Package<'a> {
    #[serde(borrow)]
    resources: Entries<'a>,
    functions: Entries<'a>,
    types: Entries<'a>,
}

/// Prints the package schema with its version, limited to any `services`, or the entry that `name` selects.
pub(super) fn print(embedded: Embedded, name: Option<&str>, services: &[String], out: &mut impl Write) -> Result<()> {
    let json =
        zstd::decode_all(embedded.package_schema).context("the embedded schema is corrupt; reinstall the plugin")?;
    let output = if let Some(name) = name {
        let token = (embedded.resource_by_cfn_type)(name).map_or(name, |resource| resource.token());
        let entry: serde_json::Value = serde_json::from_str(find(&serde_json::from_slice(&json)?, token)?.get())?;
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

fn find<'a>(package: &Package<'a>, token: &str) -> Result<&'a RawValue> {
    let sections = [&package.resources, &package.functions, &package.types];
    let short = token.trim_start_matches("aws-native:").trim_start_matches("AWS::");
    let full = format!("aws-native:{short}");
    sections.iter().find_map(|entries| entries.get(full.as_str()).copied()).ok_or_else(|| {
        if let Some(missing) =
            unsupported_types::all().find(|missing| missing.token == full || missing.cfn_type == token)
        {
            return anyhow!("the schema has no resource `{token}`: {}", missing.advice());
        }
        let known =
            sections.iter().flat_map(|entries| entries.keys().filter_map(|key| key.strip_prefix("aws-native:")));
        let hint = match closest(short, known) {
            Some(similar) => format!("did you mean `aws-native:{similar}`?"),
            None => "expected a token such as `aws-native:s3:Bucket`".to_owned(),
        };
        anyhow!("the schema has no resource, function or type `{token}`; {hint}")
    })
}
