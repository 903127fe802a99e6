//! One conversion from its arguments to its files, for both the plugin and the command line.

pub(crate) mod output;
mod project_name;
pub(crate) mod worker;

use std::path::Path;

use clap::builder::NonEmptyStringValueParser;

use crate::diagnostic::Diagnostics;
use crate::translate::{self, Options, Project};
use crate::{adopt, discover, load};

/// The template, running stack or discovery to convert.
#[derive(Debug, Clone, Default, clap::Args)]
#[command(group = clap::ArgGroup::new("running").args(["stack", "discover"]))]
pub(crate) struct Source {
    /// The template, in YAML or JSON [default: the only template in the current directory]
    #[arg(conflicts_with = "running", value_parser = NonEmptyStringValueParser::new())]
    pub template: Option<String>,
    /// Convert this running stack with its parameter values, instead of a file
    #[arg(long, value_name = "NAME")]
    pub stack: Option<String>,
    /// Convert the existing resources that the filters select, instead of a file
    #[arg(long)]
    pub discover: bool,
    /// The region of the stack or the discovery, or the one to expand a SAM template for
    #[arg(long)]
    pub region: Option<String>,
    /// The AWS profile that reads the account
    #[arg(long, requires = "running", conflicts_with = "template")]
    pub profile: Option<String>,
    /// The name of the Pulumi project [default: that of the template, the stack or the directory]
    #[arg(long, value_parser = project_name::parse)]
    pub name: Option<String>,
    #[command(flatten)]
    pub filters: discover::Filters,
}

/// Converts `source` to a PCL project, or returns `None` after an error. Paths are relative to `directory`.
///
/// `out` is the directory that will get the project, if it is known.
pub(crate) async fn convert(
    source: Source,
    directory: &Path,
    out: Option<&Path>,
    diagnostics: &mut Diagnostics,
) -> Option<Project> {
    diagnostics.check(source.filters.require(source.discover))?;

    let project = match source.stack {
        None if source.discover => {
            let request = discover::Request { filters: source.filters, region: source.region, profile: source.profile };
            let name =
                source.name.unwrap_or_else(|| out.map_or_else(|| "discovered".into(), project_name::of_directory));
            discover::convert(&request, directory, out, &name, diagnostics).await?
        }
        Some(stack) => {
            let name = source.name.unwrap_or_else(|| project_name::of_stack(&stack));
            let request = adopt::Request { stack, region: source.region, profile: source.profile };
            adopt::convert(&request, out, &name, diagnostics).await?
        }
        None => {
            let file = match source.template {
                Some(file) => file,
                None => diagnostics.check(load::find_template(directory))?,
            };
            let stack = load::stack(directory, &file, source.region.as_deref(), diagnostics)?;
            let project = source.name.unwrap_or_else(|| project_name::of_file(&directory.join(&file)));
            translate::translate(&stack, &Options { project, ..Options::default() }, diagnostics)
        }
    };

    (!diagnostics.has_errors()).then_some(project)
}
