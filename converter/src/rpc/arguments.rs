//! The arguments that follow `--` on Pulumi's command line.

use clap::Parser;
use tonic::Status;

use crate::conversion::{Source, output};

/// Converts a CloudFormation template or a running stack to a Pulumi project.
#[derive(Parser)]
#[command(name = "pulumi convert --from cloudformation --language LANGUAGE --out DIR --", no_binary_name = true)]
pub(super) struct ConvertArguments {
    #[command(flatten)]
    pub source: Source,
    /// Overwrite files in the output directory
    #[arg(long)]
    pub force: bool,
}

/// Imports the resources of a running CloudFormation stack.
#[derive(Parser)]
#[command(name = "pulumi import --from cloudformation --", no_binary_name = true)]
pub(super) struct ImportArguments {
    /// The name or ARN of the stack
    #[arg(long, value_name = "NAME")]
    pub stack: String,
    /// The region of the stack
    #[arg(long)]
    pub region: Option<String>,
    /// The AWS profile that reads the stack
    #[arg(long)]
    pub profile: Option<String>,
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
