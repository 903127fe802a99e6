//! Maintains the table of types that Cloud Control does not manage, which the provider and the converter embed.

use std::collections::BTreeMap;
use std::fmt::Write as _;

use anyhow::Result;
use cfn::TypeName;
use codegen::emit::OutputFile;
use codegen::package::tokens::Names;
use codegen::{Skip, SkipReason};

use super::files::read_optional;
use super::workspace::{UNSUPPORTED_TYPES, Workspace};

const HEADER: &str = "\
# Types that Cloud Control does not manage. `make generate` maintains the rows and preserves the last column,
# which names the equivalent resource of the `aws` package (https://www.pulumi.com/registry/packages/aws/).
token\ttype\treason\tclassic
";

/// Returns the updated table, or `None` if the checkout has none.
pub fn table(workspace: &Workspace, skips: &[Skip]) -> Result<Option<OutputFile>> {
    let Some(current) = read_optional(&workspace.root().join(UNSUPPORTED_TYPES))? else { return Ok(None) };
    let alternatives: BTreeMap<&str, &str> =
        current.lines().filter_map(|line| line.split('\t').nth(1).zip(line.split('\t').nth(3))).collect();
    let mut text = HEADER.to_owned();
    for skip in skips {
        if let SkipReason::NotProvisionable { missing } = &skip.reason
            && let Some(name) = skip.type_name.as_deref().and_then(TypeName::parse)
        {
            let classic = alternatives.get(name.as_str()).unwrap_or(&"");
            writeln!(text, "{}\t{name}\tno {missing} handler\t{classic}", Names::new(&name).token)?;
        }
    }
    Ok(Some(OutputFile::new(UNSUPPORTED_TYPES, text)))
}
