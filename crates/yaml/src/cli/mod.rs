//! The command line: `check`, `schema`, or the arguments that the engine starts a language host with.

mod check;
mod local_schemas;
mod schema;

use std::env;
use std::io::{self, Write as _};
use std::process::ExitCode;

use clap::Parser;

use crate::rpc::{host, worker};
use crate::settings::Settings;

const PROGRAM: &str = "pulumi-language-yaml";

/// Flags that older engines pass. Every request contains the same information.
const OBSOLETE_FLAGS: [&str; 2] = ["root", "compiler"];

/// The Pulumi YAML language host. The Pulumi CLI starts it when it is first on PATH.
#[derive(Parser)]
#[command(name = PROGRAM, version)]
enum Command {
    /// Type-check a program or component plugin, without a stack or credentials
    Check(check::Arguments),
    /// Print a JSON Schema for programs, for editors with yaml-language-server
    Schema(schema::Arguments),
}

/// Runs the program with the arguments and environment of the process.
#[allow(clippy::disallowed_methods, reason = "the command line reads the environment")]
pub fn main() -> ExitCode {
    let settings = Settings::from_variables(|name| env::var(name).ok());
    let arguments: Vec<_> = env::args_os().skip(1).map(|argument| argument.to_string_lossy().into_owned()).collect();
    if arguments.first().is_none_or(|first| is_engine_argument(first)) {
        return host::serve(PROGRAM, without_obsolete_flags(arguments), settings);
    }
    let command = Command::parse();
    let work = worker::run(async move || match command {
        Command::Check(arguments) => check::main(&arguments, settings),
        Command::Schema(arguments) => schema::main(&arguments),
    });
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build();
    runtime.map_err(Into::into).and_then(|runtime| runtime.block_on(work)).unwrap_or_else(|status| {
        let _ = writeln!(io::stderr(), "error: {}", status.message());
        ExitCode::FAILURE
    })
}

/// The engine passes logging flags and its address.
fn is_engine_argument(argument: &str) -> bool {
    (argument.starts_with('-') || argument.contains(':')) && !matches!(argument, "-h" | "--help" | "-V" | "--version")
}

fn without_obsolete_flags(arguments: Vec<String>) -> Vec<String> {
    let mut remaining = Vec::new();
    let mut arguments = arguments.into_iter();
    while let Some(argument) = arguments.next() {
        let flag = argument.trim_start_matches('-').split('=').next().unwrap_or_default();
        if !argument.starts_with('-') || !OBSOLETE_FLAGS.contains(&flag) {
            remaining.push(argument);
        } else if !argument.contains('=') {
            arguments.next();
        }
    }
    remaining
}
