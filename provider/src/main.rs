//! `pulumi-resource-aws-native`: the plugin process that the Pulumi engine starts, and its commands.

use std::process::ExitCode;
use std::sync::OnceLock;

use lifecycle::diagnostics::set_executable;
use protocol::engine::EngineClient;
use protocol::plugin::{self, GrpcService, Plugin};
use protocol::schema::WithSchema;
use provider::catalog::Catalog;
use provider::cli::{self, PROGRAM};
use provider::process::parent::Parent;
use provider::rpc::{InFlight, Provider, install_panic_hook};

/// Property values need many small allocations; mimalloc takes less than half the instructions of the system allocator.
#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

/// Each upload holds a file and a connection, and a macOS shell allows only 256. The value is finite because a
/// `credential_process` inherits it, and some programs close every descriptor up to the limit.
const OPEN_FILE_LIMIT: u64 = 65_536;

/// The operations of this process and the engine's address, for [`finish_run`].
static RUN: OnceLock<(InFlight, Option<String>)> = OnceLock::new();

fn main() -> ExitCode {
    let home = std::env::home_dir().filter(|_| cfg!(unix));
    set_executable(&std::env::current_exe().unwrap_or_default(), home.as_deref());
    if std::env::args_os().nth(1).is_some_and(|argument| cli::is_command(&argument)) {
        return cli::run(Catalog::built_in());
    }
    install_panic_hook();
    // A failure leaves the inherited limit, which suffices for most runs.
    let _ = rlimit::increase_nofile_limit(OPEN_FILE_LIMIT);
    let code = match provider::rpc::lumi::arguments(std::env::args_os()) {
        Some(arguments) => plugin::main_restricted(PROGRAM, arguments, "LUMI_AWS_NATIVE_TOKEN", |plugin| {
            new_provider(plugin).into_lumi_service()
        }),
        None => plugin::main(PROGRAM, start),
    };
    finish_run();
    code
}

/// Ends the run after the last call has returned: engines before 3.231 only send a signal, and no Cancel. The server's runtime
/// and its connection to the engine are gone by now.
fn finish_run() {
    if let Some((inflight, address)) = RUN.get()
        && let Ok(runtime) = tokio::runtime::Builder::new_current_thread().enable_all().build()
    {
        let engine = address.as_deref().map_or_else(EngineClient::detached, EngineClient::attached);
        runtime.block_on(inflight.finish_run(&engine));
    }
}

/// Builds the service. The port is announced afterwards, so this must not do I/O or decode the embedded data.
fn start(plugin: Plugin) -> impl GrpcService {
    // The engine passes no address to a plugin to which it attaches, so that one's parent may be any program.
    let parent = if plugin.arguments.engine.is_some() { Parent::CLI } else { Parent::UNKNOWN };
    // Unlike `current_exe`, the first argument keeps the cache directory of a linked plugin.
    let provider = new_provider(plugin).started_as(std::env::args_os().next().unwrap_or_default().as_ref());
    let provider = provider.started_by(parent);
    let schema = provider.schema_source();
    WithSchema::new(plugin::resource_provider(provider), schema)
}

fn new_provider(plugin: Plugin) -> Provider {
    provider::process::log::install(plugin.arguments.verbosity);
    let provider = Provider::new(Catalog::built_in(), plugin.engine, &plugin.shutdown, variable);
    let (inflight, _) = RUN.get_or_init(|| (provider.inflight(), plugin.arguments.engine));
    let shutdown = plugin.shutdown;
    tokio::spawn(async move {
        shutdown.cancelled().await;
        for message in inflight.shutdown_warnings() {
            tracing::warn!("{message}");
        }
    });
    provider
}

#[allow(clippy::disallowed_methods)] // the edge of the program
fn variable(name: &str) -> Option<String> {
    std::env::var(name).ok()
}
