//! Adds the programs of `cf-schemas/examples` to the descriptions of resources.
//!
//! The end-to-end tests deploy, edit and destroy each program. One that does not fit the package is omitted and reported.

pub(crate) mod check;
pub(crate) mod written;

use std::collections::BTreeMap;

use serde::Serialize;

use crate::package::Package;
use crate::package::deprecation::{NOT_PROVISIONABLE, RETIRED_RESOURCE};
use written::{File, Written};

/// The resources with and without an example.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Examples {
    /// Resources with an example. The generator only type-checks it against the package.
    pub unchecked: Vec<String>,
    /// Resources without an example, and files with an invalid header, with the reason.
    pub without: BTreeMap<String, String>,
}

impl Examples {
    /// Returns the `Example Usage` sections by token, and records why the other resources have none.
    pub(crate) fn sections(&mut self, package: &Package, files: &[File]) -> BTreeMap<String, String> {
        let mut programs = Vec::new();
        for file in files {
            match file.parse() {
                Ok(written) => programs.push(written),
                Err(error) => {
                    self.without.insert(file.path.to_owned(), error.to_string());
                }
            }
        }
        let mut sections = BTreeMap::new();
        for token in package.resources.keys() {
            match section(package, token, &programs) {
                Ok(section) => {
                    self.unchecked.push(token.clone());
                    sections.insert(token.clone(), section);
                }
                Err(reason) => {
                    self.without.insert(token.clone(), reason);
                }
            }
        }
        sections
    }
}

/// Wraps the program for `token` in Pulumi's documentation shortcodes.
fn section(package: &Package, token: &str, programs: &[Written]) -> Result<String, String> {
    let written = programs.iter().find(|written| written.describes(token)).ok_or("no program lists this type")?;
    let description = package.resources.get(token).and_then(|resource| resource.description.as_deref());
    let has_notice = |notice: &str| description.is_some_and(|text| text.starts_with(notice));
    if has_notice(RETIRED_RESOURCE) || has_notice(NOT_PROVISIONABLE) {
        return Err("the type is deprecated".to_owned());
    }
    written.check(package)?;
    let Written { title, program, .. } = written;
    Ok(format!(
        "{{{{% examples %}}}}\n## Example Usage\n\n{{{{% example %}}}}\n### {title}\n\n```yaml\n{program}```\n\n\
         {{{{% /example %}}}}\n{{{{% /examples %}}}}"
    ))
}
