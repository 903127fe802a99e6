//! The arguments that follow `--` on Pulumi's command line.

use clap::Parser;
use clap::builder::NonEmptyStringValueParser;
use tonic::Status;

use crate::conversion::{Source, output};
use crate::discover::Filters;

/// Converts a CloudFormation template, a running stack or discovered resources to a Pulumi project.
#[derive(Parser)]
#[command(name = "pulumi convert --from cloudformation --language LANGUAGE --out DIR --", no_binary_name = true)]
pub(super) struct ConvertArguments {
    #[command(flatten)]
    pub source: Source,
    /// Overwrite files in the output directory
    #[arg(long)]
    pub force: bool,
}

/// Imports the resources of a running CloudFormation stack, or discovered ones.
#[derive(Parser)]
#[command(name = "pulumi import --from cloudformation --", no_binary_name = true)]
#[command(group = clap::ArgGroup::new("running").args(["stack", "discover", "new_stack"]).required(true).multiple(true))]
pub(super) struct ImportArguments {
    /// The name or ARN of the CloudFormation stack
    #[arg(long, value_name = "NAME", conflicts_with = "discover")]
    pub stack: Option<String>,
    /// Import the existing resources that the filters select
    #[arg(long)]
    pub discover: bool,
    /// Import nothing from AWS, and let this stack of an adopted or discovered program create resources of its own
    #[arg(long, conflicts_with = "stack")]
    pub new_stack: bool,
    /// The Pulumi stack that you import into; it gets the values that the program reads from secret config
    #[arg(long, value_name = "STACK", conflicts_with = "new_stack", value_parser = NonEmptyStringValueParser::new())]
    pub config_stack: Option<String>,
    /// The region of the stack or the discovery
    #[arg(long)]
    pub region: Option<String>,
    /// The AWS profile that reads the account
    #[arg(long)]
    pub profile: Option<String>,
    #[command(flatten)]
    pub filters: Filters,
}

/// Prints the help or a usage error on stderr, which the CLI forwards. A failure is the only way to stop the CLI.
pub(super) fn parse<T: Parser>(arguments: &[String]) -> Result<T, Status> {
    T::try_parse_from(arguments).map_err(|error| {
        output::print(&error);
        if error.use_stderr() {
            Status::invalid_argument("invalid arguments after `--`")
        } else {
            Status::cancelled("stopped after printing the help")
        }
    })
}
