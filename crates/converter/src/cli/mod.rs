//! The command line: `convert`, `cf2pulumi`, `discover`, or the arguments that Pulumi starts a plugin with.

mod cf2pulumi;
mod discover;

use std::env;
use std::io::{self, IsTerminal as _};
use std::path::{Path, PathBuf};
use std::process::ExitCode;

use clap::Parser;

use crate::conversion::{self, Source, output, worker};
use crate::diagnostic::Diagnostics;
use crate::rpc;

const PROGRAM: &str = "pulumi-converter-cloudformation";
const USAGE_THROUGH_PULUMI: &str = "\
Pulumi starts this plugin when it is installed or on PATH:
  pulumi convert --from cloudformation --language LANGUAGE --out DIR -- TEMPLATE
  pulumi convert --from cloudformation --language LANGUAGE --out DIR -- --stack NAME
  pulumi import --stack STACK --from cloudformation --generate-code=false -- --config-stack STACK --stack NAME
`--discover` with the filters of `discover` can take the place of `--stack NAME`.";

/// Converts CloudFormation templates to Pulumi programs, adopts running stacks, and discovers existing resources.
#[derive(Parser)]
#[command(name = PROGRAM, version, after_help = USAGE_THROUGH_PULUMI)]
enum Command {
    /// Write a project in PCL, Pulumi's intermediate language, without the Pulumi CLI
    Convert(Convert),
    /// Print a template as a program. A link to this executable named `cf2pulumi` does the same
    Cf2pulumi(cf2pulumi::Arguments),
    /// List the resources of a region that nothing manages yet. It only reads
    #[command(after_help = discover::AFTER_HELP)]
    Discover(discover::Arguments),
}

#[derive(clap::Args)]
struct Convert {
    #[command(flatten)]
    source: Source,
    /// The directory to write the project to
    #[arg(long, value_name = "DIR")]
    out: PathBuf,
    /// Overwrite files in that directory
    #[arg(long)]
    force: bool,
}

/// Runs the converter with the arguments of this process.
pub fn main() -> ExitCode {
    worker::install_panic_hook();
    let mut arguments = env::args_os().map(|argument| argument.to_string_lossy().into_owned());
    let program = arguments.next().unwrap_or_default();
    let arguments: Vec<_> = arguments.collect();
    let command = if Path::new(&program).file_stem().is_some_and(|name| name == cf2pulumi::PROGRAM) {
        Command::Cf2pulumi(cf2pulumi::Arguments::parse())
    } else if arguments.first().map_or_else(|| !io::stdout().is_terminal(), |first| is_engine_flag(first)) {
        return rpc::serve(PROGRAM, arguments);
    } else {
        // Without arguments, this prints the help.
        Command::parse()
    };
    let (result, diagnostics) = worker::run(async |diagnostics| match command {
        Command::Convert(arguments) => convert(arguments, diagnostics).await.map(|()| ExitCode::SUCCESS),
        Command::Cf2pulumi(arguments) => cf2pulumi::run(arguments, diagnostics).await.map(|()| ExitCode::SUCCESS),
        Command::Discover(arguments) => discover::run(arguments, diagnostics).await,
    });
    diagnostics.iter().for_each(output::print);
    result.unwrap_or(ExitCode::FAILURE)
}

/// Pulumi passes a converter no address, only these flags.
fn is_engine_flag(argument: &str) -> bool {
    matches!(argument, "--logtostderr" | "--tracing") || argument.starts_with("-v=")
}

async fn convert(arguments: Convert, diagnostics: &mut Diagnostics) -> Option<()> {
    let project = conversion::convert(
        arguments.source,
        &env::current_dir().unwrap_or_default(),
        Some(&arguments.out),
        diagnostics,
    )
    .await?;
    if !arguments.force {
        let files = project.keys().map(String::as_str);
        diagnostics.check(output::reject_existing(
            &arguments.out,
            files,
            "choose a new directory, or add `--force`",
        ))?;
    }
    diagnostics.check(output::write(&project, &arguments.out))
}
