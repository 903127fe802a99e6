//! The `ubx-pulumi` command.

mod arguments;
mod display;

use std::fs::File;
use std::io::{self, Read as _, Write as _};
use std::path::Path;
use std::process::ExitCode;

use anyhow::{Context as _, Result, bail, ensure};
use clap::Parser as _;
use protocol::plugin::Access;
use protocol::plugin::listen::Listener;
use protocol::plugin::shutdown::on_signals;
use tokio_util::sync::CancellationToken;

use self::arguments::{Arguments, Call, Command, StackSource};
use self::display::Display;
use crate::engine::Action;
use crate::environment::{self, TOKEN_VARIABLE};
use crate::ir::{self, Ir};
use crate::operations::{self, Deployment, Source, StackMeta};
use crate::rpc::client::Client;
use crate::rpc::{ProtoPackage, server};
use crate::store::{Store, encryption};

const LOOPBACK: &str = "127.0.0.1";

/// Runs the command line of this process.
#[tokio::main]
pub async fn main() -> ExitCode {
    let Err(error) = run(&Arguments::parse()).await else { return ExitCode::SUCCESS };
    let _ = writeln!(io::stderr(), "error: {error:#}");
    ExitCode::FAILURE
}

async fn run(arguments: &Arguments) -> Result<()> {
    let package = &arguments.proto_package;
    let token = || environment::token(arguments.token_file.as_deref());
    match arguments.command.as_ref().unwrap_or(&Command::Serve { port: 0, listen: None }) {
        Command::Schema => Ok(writeln!(io::stdout(), "{}", Ir::schema())?),
        Command::Serve { port, listen } => {
            let address = listen.clone().unwrap_or_else(|| format!("{LOOPBACK}:{port}"));
            with_server(arguments, &address, token()?.as_deref(), async |address, shutdown| {
                writeln!(io::stdout(), "{address}")?;
                shutdown.cancelled().await;
                Ok(())
            })
            .await
        }
        Command::Call(call) => match &call.stack().server {
            Some(address) => {
                let token = token()?;
                access(token.as_deref())?;
                send(call, address, package, token.as_deref()).await
            }
            None => {
                with_own_server(arguments, async |address, token, _| send(call, address, package, token).await).await
            }
        },
        // The protocol has no such method, so only Compile goes through the server.
        Command::Unlock { source, locks } => {
            with_own_server(arguments, async |address, token, shutdown| {
                let uri = artifact_uri(&mut Client::connect(address, package, token).await?, source).await?;
                let report = |line: &str| drop(writeln!(io::stdout(), "{line}"));
                let store = Store::new(&arguments.store)?;
                Ok(operations::unlock(&store, &uri, &meta(source), locks, shutdown, report).await?)
            })
            .await
        }
    }
}

/// Serves this process alone while `task` runs. `task` receives the address and the access token.
async fn with_own_server(
    arguments: &Arguments,
    task: impl AsyncFnOnce(&str, Option<&str>, &CancellationToken) -> Result<()>,
) -> Result<()> {
    // A token that only this process knows protects the port on every platform.
    let token = hex::encode(encryption::random_salt()?);
    let token = Some(token.as_str());
    with_server(arguments, LOOPBACK, token, async |address, shutdown| task(address, token, shutdown).await).await
}

fn access(token: Option<&str>) -> Result<Access> {
    Access::new(token, TOKEN_VARIABLE).map_err(anyhow::Error::msg)
}

/// Serves while `task` runs. `task` receives the address and a `CancellationToken` that a signal cancels.
async fn with_server(
    arguments: &Arguments,
    address: &str,
    token: Option<&str>,
    task: impl AsyncFnOnce(&str, &CancellationToken) -> Result<()>,
) -> Result<()> {
    let access = access(token)?;
    let failure = || format!("cannot listen on {address}; change --port or --listen");
    if !access.has_token() && !address.starts_with("unix:") {
        let is_local = tokio::net::lookup_host(address).await.with_context(failure)?.all(|it| it.ip().is_loopback());
        ensure!(is_local, "other machines can reach {address}; set {TOKEN_VARIABLE} or --token-file");
    }

    let listener = Listener::bind(Some(address), &access).await.with_context(failure)?;
    if let Some(notice) = access.notice(&listener) {
        writeln!(io::stderr(), "{notice}")?;
    }
    let address = listener.target();

    let shutdown = CancellationToken::new();
    on_signals(shutdown.clone())?;
    let server = server::serve(
        listener,
        access,
        Store::new(&arguments.store)?,
        arguments.proto_package.clone(),
        shutdown.clone(),
    );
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
    bail!("stopped without waiting for the engine; the next Apply waits for it and finishes its work")
}

async fn send(call: &Call, address: &str, package: &ProtoPackage, token: Option<&str>) -> Result<()> {
    let stack = &call.stack().source;
    let mut client = Client::connect(address, package, token).await?;
    let mut display = Display::new(call.stack().json);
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
    let artifact_uri = artifact_uri(&mut client, stack).await?;
    client.deploy(Deployment { action, artifact_uri, meta: meta(stack), targets }, |event| display.event(event)).await
}

async fn artifact_uri(client: &mut Client, stack: &StackSource) -> Result<String> {
    if stack.path.contains("://") { Ok(stack.path.clone()) } else { client.compile(source(stack)?).await }
}

fn source(stack: &StackSource) -> Result<Source> {
    let mut ir_json = Vec::new();
    // One byte past the limit is enough for the server to reject the file.
    File::open(&stack.path)
        .and_then(|file| file.take(ir::MAX_BYTES as u64 + 1).read_to_end(&mut ir_json))
        .with_context(|| format!("cannot read the IR file {}", stack.path))?;
    // A pipe has no canonical path, and the engine does not understand the prefix of one on Windows.
    let path = Path::new(&stack.path).canonicalize().unwrap_or_default();
    let stack_dir = path.parent().unwrap_or(&path).to_string_lossy().trim_start_matches(r"\\?\").to_owned();
    Ok(Source { stack_dir, meta: meta(stack), ir_json, ir_schema_version: stack.ir_schema_version.clone() })
}

fn meta(stack: &StackSource) -> StackMeta {
    StackMeta { name: stack.name.clone().unwrap_or_default(), backend_uri: stack.backend.clone().unwrap_or_default() }
}
