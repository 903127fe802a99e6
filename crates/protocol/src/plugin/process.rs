//! The entry point of a plugin process.

use std::env;
use std::io::{self, Write as _};
use std::process::ExitCode;
use std::time::Duration;

use tokio_util::sync::CancellationToken;

use super::arguments::usage;
use super::listen::{self, ADDRESS_VARIABLE, Listener};
use super::shutdown::{self, HEALTH_INTERVAL};
use super::{Access, Arguments, GrpcService, PluginError, serve_restricted};
use crate::engine::EngineClient;

/// The context passed to a plugin's service.
#[derive(Debug, Clone)]
pub struct Plugin {
    /// The command-line arguments.
    pub arguments: Arguments,
    /// The engine client. `Handshake` and `Attach` can change its address.
    pub engine: EngineClient,
    /// Cancelled on shutdown. Every wait should select on it.
    pub shutdown: CancellationToken,
}

/// Runs a plugin on a single-threaded runtime and reports errors on stderr.
///
/// `start` builds the service before the port is announced, so it should be fast. After a signal or a failed
/// health check of the engine, this function returns success within three seconds.
pub fn main<S: GrpcService>(program: &str, start: impl FnOnce(Plugin) -> S) -> ExitCode {
    let arguments = env::args_os().skip(1).map(|argument| argument.to_string_lossy().into_owned());
    main_with_arguments(program, arguments, start)
}

/// Like [`main`], for a plugin that has removed its own flags from the command line.
#[allow(clippy::disallowed_methods, reason = "this is the edge of every plugin program")]
pub fn main_with_arguments<S: GrpcService>(
    program: &str,
    arguments: impl IntoIterator<Item = String>,
    start: impl FnOnce(Plugin) -> S,
) -> ExitCode {
    // The engine may then be in another container or on another machine.
    let has_address = env::var_os(ADDRESS_VARIABLE).is_some_and(|address| !address.is_empty());
    main_with_access(program, arguments, if has_address { Access::ANYONE } else { Access::PLUGIN }, start)
}

/// Like [`main_with_arguments`], but restricts callers with [`Access::new`] and the token in `token_variable`.
#[allow(clippy::disallowed_methods, reason = "this is the edge of every plugin program")]
pub fn main_restricted<S: GrpcService>(
    program: &str,
    arguments: impl IntoIterator<Item = String>,
    token_variable: &'static str,
    start: impl FnOnce(Plugin) -> S,
) -> ExitCode {
    let token = env::var_os(token_variable).filter(|token| !token.is_empty());
    match Access::new(token.as_ref().map(|token| token.to_string_lossy()).as_deref(), token_variable) {
        Ok(access) => main_with_access(program, arguments, access, start),
        Err(error) => {
            report(format_args!("{program}: {error}\n"));
            ExitCode::FAILURE
        }
    }
}

#[allow(clippy::disallowed_methods, reason = "this is the edge of every plugin program")]
fn main_with_access<S: GrpcService>(
    program: &str,
    arguments: impl IntoIterator<Item = String>,
    access: Access,
    start: impl FnOnce(Plugin) -> S,
) -> ExitCode {
    let arguments = match Arguments::parse(arguments) {
        Ok(arguments) => arguments,
        Err(error) => {
            let usage = if error.shows_usage() { usage(program) } else { String::new() };
            report(format_args!("{error}\n{usage}"));
            return ExitCode::from(error.exit_status());
        }
    };
    let listen_address = env::var(ADDRESS_VARIABLE).ok();
    let runtime = tokio::runtime::Builder::new_current_thread()
        .enable_all()
        .build()
        .map_err(|source| PluginError::Runtime { source });
    let result = runtime.and_then(|runtime| {
        let result = runtime.block_on(run(arguments, listen_address, access, start));
        // Do not wait for remaining tasks or blocking threads.
        runtime.shutdown_timeout(Duration::ZERO);
        result
    });
    match result {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => {
            report(format_args!("{program}: {error}\n"));
            ExitCode::FAILURE
        }
    }
}

async fn run<S: GrpcService>(
    arguments: Arguments,
    listen_address: Option<String>,
    access: Access,
    start: impl FnOnce(Plugin) -> S,
) -> Result<(), PluginError> {
    let shutdown = CancellationToken::new();
    shutdown::on_signals(shutdown.clone())?;
    let engine = match &arguments.engine {
        Some(address) => EngineClient::attached(address),
        None => EngineClient::detached(),
    };
    if let Some(address) = arguments.engine.clone() {
        // Only monitor the engine that started us. In attach mode, the process outlives its engines.
        let shutdown = shutdown.clone();
        tokio::spawn(async move {
            shutdown::engine_lost(&address, HEALTH_INTERVAL).await;
            shutdown.cancel();
        });
    }
    let service = start(Plugin { arguments, engine, shutdown: shutdown.clone() });
    let address = listen_address.as_deref();
    let listener = Listener::bind(address, &access).await.map_err(|source| listen::error(address, source))?;
    if let Some(notice) = access.notice(&listener) {
        report(format_args!("{notice}\n"));
    }
    // Early connections wait in the listen backlog.
    match listener.tcp_address() {
        Some(local) => listen::announce(local, io::stdout().lock())?,
        None => writeln!(io::stdout(), "{}", listener.target()).map_err(|source| PluginError::Announce { source })?,
    }
    serve_restricted(listener, access, service, shutdown).await;
    Ok(())
}

/// Writes to stderr, ignoring errors.
fn report(text: std::fmt::Arguments<'_>) {
    let _ = io::stderr().lock().write_fmt(text);
}
