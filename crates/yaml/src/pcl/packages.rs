//! Reads `package` blocks, which pin the version of a package or parameterize it.

use base64::prelude::{BASE64_STANDARD, Engine as _};
use hcl_edit::Span as _;
use hcl_edit::structure::Block;

use super::read::File;
use crate::ast::Pin;
use crate::diagnostic::{Result, error};
use crate::packages::descriptor::{Descriptor, Parameter};

pub(crate) fn declared(files: &[File]) -> Result<Vec<Descriptor>> {
    let mut descriptors = Vec::new();
    for file in files {
        for block in file.body.get_blocks("package") {
            descriptors.push(descriptor(block).ok_or_else(|| {
                error(block.span().map(|range| file.source.span(range.start, range.end)), "invalid `package` block")
                    .help("it needs a constant name, exact versions such as `1.2.3`, and a parameter in base64")
            })?);
        }
    }
    Ok(descriptors)
}

fn descriptor(block: &Block) -> Option<Descriptor> {
    let label = block.labels.first().map(|label| label.as_str().to_owned());
    let plugin = text(block, "baseProviderName").or(label)?;
    let version = text(block, "baseProviderVersion").filter(|version| !version.is_empty());
    // Both become part of a file name.
    let is_valid = !plugin.is_empty()
        && plugin.chars().all(|character| character.is_ascii_alphanumeric() || matches!(character, '-' | '_'))
        && version.as_ref().is_none_or(|version| semver::Version::parse(version).is_ok());
    let parameterization = match block.body.get_blocks("parameterization").next() {
        Some(parameter) => Some(Parameter {
            name: text(parameter, "name")?,
            version: text(parameter, "version")?,
            value: BASE64_STANDARD.decode(text(parameter, "value")?).ok()?.into(),
        }),
        None => None,
    };
    let pin = Pin { version, download_url: text(block, "baseProviderDownloadUrl") };
    is_valid.then_some(Descriptor { plugin, pin, parameterization, extension: None })
}

fn text(block: &Block, name: &str) -> Option<String> {
    block.body.get_attribute(name)?.value.as_str().map(str::to_owned)
}
