//! `cloudcontrol-emulator`: flags and environment in, one ready line out, then serving until SIGTERM.

mod cli;

use std::process::ExitCode;

fn main() -> ExitCode {
    cli::run()
}
