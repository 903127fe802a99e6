//! The command line: argument parsing, subcommands and exit codes.

mod arguments;
mod config_file;
mod flags;
mod remote;
mod serve;
mod signals;

use std::io::Write;
use std::path::{Path, PathBuf};
use std::process::ExitCode;

use clap::error::ErrorKind;
use clap::{CommandFactory, FromArgMatches, Parser, Subcommand};
use emulator::{EmulatorError, SchemaSource};

use self::arguments::Serve;
use self::serve::serve;

/// The exit code for invalid arguments.
const USAGE: u8 = 2;

/// An AWS Cloud Control emulator, driven by the CloudFormation resource schemas.
///
/// Set AWS_ENDPOINT_URL to the printed URL and use any credentials. State is in memory unless --state is given. Every
/// flag can also be set as an environment variable CLOUDCONTROL_EMULATOR_NAME or in the --config file. Exit codes: 0
/// stopped by SIGTERM or SIGINT, 2 usage, 3 state, 4 port, 5 schemas.
#[derive(Debug, Parser)]
#[command(name = "cloudcontrol-emulator", version, args_conflicts_with_subcommands = true)]
struct Command {
    #[command(subcommand)]
    subcommand: Option<Action>,
    #[command(flatten)]
    serve: Serve,
}

#[derive(Debug, Subcommand)]
enum Action {
    /// Checks the schemas. Exits with 0 if they are clean, 1 on warnings and 5 if none are usable.
    Check {
        /// Schema sources: a directory, .zip archive, .json file, bundle or `embedded` (the default). Types in later
        /// sources override earlier ones.
        #[arg(long, value_name = "DIR|ZIP", env = "CLOUDCONTROL_EMULATOR_SCHEMAS", value_delimiter = ',')]
        schemas: Vec<PathBuf>,
    },
    /// Changes the resources of a running emulator out of band.
    #[command(subcommand)]
    Drift(remote::Drift),
    /// Manages the fault rules of a running emulator.
    #[command(subcommand)]
    Rules(remote::Rules),
    /// Writes the JSON schemas of profiles and data files.
    #[command(hide = true)]
    JsonSchemas {
        /// The output directory.
        folder: PathBuf,
    },
}

pub(crate) fn run() -> ExitCode {
    let parsed = Command::try_parse().and_then(|command| match command.serve.config.clone() {
        Some(file) if command.subcommand.is_none() => {
            let with_defaults = config_file::with_defaults(Command::command(), &file)
                .map_err(|reason| Command::command().error(ErrorKind::InvalidValue, reason))?;
            with_defaults.try_get_matches().and_then(|found| Command::from_arg_matches(&found))
        }
        _ => Ok(command),
    });

    let command = match parsed {
        Ok(command) => command,
        Err(error) => {
            let is_help = matches!(error.kind(), ErrorKind::DisplayHelp | ErrorKind::DisplayVersion);
            // A failure to print cannot be reported.
            let _ = error.print();
            return if is_help { ExitCode::SUCCESS } else { ExitCode::from(USAGE) };
        }
    };

    match command.subcommand {
        Some(Action::Check { schemas }) => check(SchemaSource::of_paths(schemas)),
        Some(Action::JsonSchemas { folder }) => json_schemas(&folder),
        Some(Action::Drift(subcommand)) => print_result(remote::drift(subcommand)),
        Some(Action::Rules(subcommand)) => print_result(remote::rules(subcommand)),
        None => serve(command.serve),
    }
}

/// Prints the response of a running emulator, or the error.
fn print_result(response: Result<String, String>) -> ExitCode {
    match response {
        Ok(text) => {
            print_line(&text);
            ExitCode::SUCCESS
        }
        Err(reason) => {
            let _ = writeln!(std::io::stderr(), "cloudcontrol-emulator: {reason}");
            ExitCode::FAILURE
        }
    }
}

fn json_schemas(folder: &Path) -> ExitCode {
    for (name, text) in emulator::json_schemas() {
        if let Err(source) = write_atomically(&folder.join(name), text.trim_end()) {
            return fail(&EmulatorError::Options {
                reason: format!("failed to write {name} to {}: {source}", folder.display()),
            });
        }
    }
    ExitCode::SUCCESS
}

fn check(source: SchemaSource) -> ExitCode {
    let report = match emulator::check_schemas(&source) {
        Ok(report) => report,
        Err(error) => return fail(&error),
    };
    print_line(&format!("{report}"));
    if report.is_clean() { ExitCode::SUCCESS } else { ExitCode::from(1) }
}

/// Writes `text` and a final newline.
fn write_atomically(file: &Path, text: &str) -> std::io::Result<()> {
    // Unlike `NamedTempFile`, this gives the file the usual permissions.
    let mut temporary =
        tempfile::Builder::new().make_in(file.parent().unwrap_or(file), |path| std::fs::File::create_new(path))?;
    writeln!(temporary, "{text}")?;
    Ok(temporary.into_temp_path().persist(file)?)
}

fn print_line(line: &str) {
    let mut out = std::io::stdout().lock();
    // Keep serving even if stdout is closed.
    let _ = writeln!(out, "{line}").and_then(|()| out.flush());
}

fn fail(error: &EmulatorError) -> ExitCode {
    let _ = writeln!(std::io::stderr(), "cloudcontrol-emulator: {error}");
    ExitCode::from(error.exit_code())
}
