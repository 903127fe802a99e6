//! The `ubx-pulumi` command.

mod arguments;
mod display;

use std::fs::File;
use std::io::{self, Read as _, Write as _};
use std::net::Ipv4Addr;
use std::path::Path;
use std::process::ExitCode;

use anyhow::{Context as _, Result, bail};
use clap::Parser as _;
use protocol::plugin::shutdown::on_signals;
use tokio::net::TcpListener;
use tokio_util::sync::CancellationToken;

use self::arguments::{Arguments, Call, Command, Stack};
use self::display::Display;
use crate::engine::Action;
use crate::ir::{self, Ir};
use crate::operations::{Deployment, Source, StackMeta};
use crate::rpc::client::Client;
use crate::rpc::{ProtoPackage, server};
use crate::store::Store;

/// Runs the command line of this process.
#[tokio::main]
pub async fn main() -> ExitCode {
    let Err(error) = run(&Arguments::parse()).await else { return ExitCode::SUCCESS };
    let _ = writeln!(io::stderr(), "error: {error:#}");
    ExitCode::FAILURE
}

async fn run(arguments: &Arguments) -> Result<()> {
    let package = &arguments.proto_package;
    match arguments.command.as_ref().unwrap_or(&Command::Serve { port: 0 }) {
        Command::Schema => Ok(writeln!(io::stdout(), "{}", Ir::schema())?),
        Command::Serve { port } => {
            with_server(arguments, *port, async |address, shutdown| {
                writeln!(io::stdout(), "{address}")?;
                shutdown.cancelled().await;
                Ok(())
            })
            .await
        }
        Command::Call(call) => match &call.stack().server {
            Some(address) => send(call, address, package).await,
            None => with_server(arguments, 0, async |address, _| send(call, address, package).await).await,
        },
    }
}

/// Serves while `task` runs. `task` receives the address and the token that a signal cancels.
async fn with_server(
    arguments: &Arguments,
    port: u16,
    task: impl AsyncFnOnce(&str, &CancellationToken) -> Result<()>,
) -> Result<()> {
    let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, port)).await;
    let listener = listener.with_context(|| format!("cannot listen on port {port}; choose another with --port"))?;
    let address = listener.local_addr()?.to_string();
    let shutdown = CancellationToken::new();
    on_signals(shutdown.clone())?;
    let server =
        server::serve(listener, Store::new(&arguments.store)?, arguments.proto_package.clone(), shutdown.clone());
    let task = async {
        let _stop_server = shutdown.clone().drop_guard();
        task(&address, &shutdown).await
    };
    tokio::select! {
        (result, ()) = async { tokio::join!(task, server) } => result,
        result = second_signal(&shutdown) => result,
    }
}

async fn second_signal(shutdown: &CancellationToken) -> Result<()> {
    shutdown.cancelled().await;
    let again = CancellationToken::new();
    on_signals(again.clone())?;
    again.cancelled().await;
    bail!("stopped without waiting for the engine; if a stack stays locked, run `pulumi cancel` for it")
}

async fn send(call: &Call, address: &str, package: &ProtoPackage) -> Result<()> {
    let stack = call.stack();
    let mut client = Client::connect(address, package).await?;
    let mut display = Display::new(stack.json);
    let (action, targets) = match call {
        Call::Compile(_) => {
            return client.compile(source(stack)?).await.map(|uri| display.result("artifact_uri", &uri));
        }
        Call::Plan(plan) => {
            return client
                .plan(source(stack)?, plan.targets.clone())
                .await
                .map(|text| display.result("summary", &text));
        }
        Call::Apply(apply) => (Action::Apply, apply.targets.clone()),
        Call::Destroy(_) => (Action::Destroy, Vec::new()),
    };
    let artifact_uri = match stack.source.contains("://") {
        true => stack.source.clone(),
        false => client.compile(source(stack)?).await?,
    };
    client.deploy(Deployment { action, artifact_uri, meta: meta(stack), targets }, |event| display.event(event)).await
}

fn source(stack: &Stack) -> Result<Source> {
    let mut ir_json = Vec::new();
    // One byte past the limit is enough for the server to reject the file.
    File::open(&stack.source)
        .and_then(|file| file.take(ir::MAX_BYTES as u64 + 1).read_to_end(&mut ir_json))
        .with_context(|| format!("cannot read the IR file {}", stack.source))?;
    // A pipe has no canonical path, and the engine does not understand the prefix of one on Windows.
    let path = Path::new(&stack.source).canonicalize().unwrap_or_default();
    let stack_dir = path.parent().unwrap_or(&path).to_string_lossy().trim_start_matches(r"\\?\").to_owned();
    Ok(Source { stack_dir, meta: meta(stack), ir_json, ir_schema_version: stack.ir_schema_version.clone() })
}

fn meta(stack: &Stack) -> StackMeta {
    StackMeta { name: stack.name.clone().unwrap_or_default(), backend_uri: stack.backend.clone().unwrap_or_default() }
}
