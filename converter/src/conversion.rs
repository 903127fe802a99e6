//! One conversion from its arguments to its files, for both the plugin and the command line.

pub(crate) mod output;
mod project_name;
pub(crate) mod worker;

use std::path::Path;

use clap::builder::NonEmptyStringValueParser;

use crate::diagnostic::Diagnostics;
use crate::translate::{self, Options, Project};
use crate::{adopt, load};

/// The template or running stack to convert.
#[derive(Debug, Clone, Default, clap::Args)]
pub(crate) struct Source {
    /// The template, in YAML or JSON [default: the only template in the current directory]
    #[arg(conflicts_with = "stack", value_parser = NonEmptyStringValueParser::new())]
    pub template: Option<String>,
    /// Convert this running stack with its parameter values, instead of a file
    #[arg(long, value_name = "NAME")]
    pub stack: Option<String>,
    /// The region of the stack, or the one to expand a SAM template for
    #[arg(long)]
    pub region: Option<String>,
    /// The AWS profile that reads the stack
    #[arg(long, requires = "stack", conflicts_with = "template")]
    pub profile: Option<String>,
    /// The name of the Pulumi project [default: that of the template or stack]
    #[arg(long, value_parser = project_name::parse)]
    pub name: Option<String>,
}

/// Converts `source` to a PCL project, or returns `None` after an error. Paths are relative to `directory`.
pub(crate) async fn convert(source: Source, directory: &Path, diagnostics: &mut Diagnostics) -> Option<Project> {
    let project = match source.stack {
        Some(stack) => {
            let name = source.name.unwrap_or_else(|| project_name::of_stack(&stack));
            let request = adopt::Request { stack, region: source.region, profile: source.profile };
            adopt::convert(&request, &name, diagnostics).await?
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
