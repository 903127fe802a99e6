//! Compile, Plan, Apply, Destroy and `unlock`, independent of gRPC.

use std::path::Path;
use std::time::Instant;

use tokio::task::block_in_place;
use tokio_util::sync::CancellationToken;

use crate::artifact::{Artifact, Manifest, SECRETS_FILE};
use crate::compile::{self, Packages};
use crate::engine::{Action, Engine};
use crate::error::{Error, Result};
use crate::ir::Ir;
use crate::report::plan::Plan;
use crate::report::progress::{Event, Progress};
use crate::store::{Store, encryption};
use crate::{backend, emit, environment};

/// The stack that a request names. Empty fields default to those of the IR or artifact.
#[derive(Clone)]
pub(crate) struct StackMeta {
    pub name: String,
    pub backend_uri: String,
}

/// The input of Compile and Plan.
pub(crate) struct Source {
    pub stack_dir: String,
    pub meta: StackMeta,
    pub ir_json: Vec<u8>,
    pub ir_schema_version: String,
}

/// The input of Apply and Destroy.
pub(crate) struct Deployment {
    pub action: Action,
    pub artifact_uri: String,
    pub meta: StackMeta,
    pub targets: Vec<String>,
}

/// Compiles the parsed IR of `source` without storing the result.
pub(crate) fn build(store: &Store, source: &Source, ir: &Ir, packages: &Packages) -> Result<Artifact> {
    let stack = compile::stack_name(ir, &source.meta.name)?;
    backend::reject_parent_segments("stack_dir", &source.stack_dir)?;
    let stack_dir = std::path::absolute(&source.stack_dir).unwrap_or_default();
    let configured = ir.backend.as_ref().map(|backend| backend::from_ir(backend, &stack_dir));

    let folder = environment::canonical_folder(&source.stack_dir);
    if folder.contains('\0') {
        return Err(Error::invalid("stack_dir", "the path contains NUL; remove it"));
    }
    // `*` and the folders of other platforms stay as they are.
    let resolve =
        |path: &String| if path.starts_with('/') { environment::canonical_folder(path) } else { path.clone() };
    let manifest = Manifest {
        stack: stack.to_owned(),
        runtime: ir.runtime,
        backend: select_backend(&source.meta.backend_uri, configured.transpose()?.flatten(), &folder)?,
        inherits_backend: ir.backend.is_none(),
        repository: Some(folder.as_str()).filter(|folder| !folder.is_empty()).and_then(environment::repository_folder),
        folder: Some(folder),
        moved_from: ir.moved_from.as_ref().map(resolve),
        ..Manifest::default()
    };

    let program = compile::compile(ir, packages)?;
    let mut artifact = emit::emit(&program, manifest);
    if !program.secrets.is_empty() {
        let secrets = serde_json::json!(program.secrets).to_string();
        let encrypted = encryption::encrypt(&environment::passphrase()?, &store.salt()?, secrets.into());
        artifact.files.insert(SECRETS_FILE.to_owned(), encrypted);
    }
    Ok(artifact)
}

/// Previews an artifact and returns the summary.
pub(crate) async fn plan(
    store: &Store,
    artifact: &Artifact,
    targets: &[String],
    cancel: &CancellationToken,
) -> Result<String> {
    artifact.manifest.require_sendable()?;
    let targets = artifact.manifest.target_urns(targets)?;
    let engine = open(store, artifact, "", cancel).await?;
    let mut plan = Plan::new(&targets);
    engine.run(Action::Preview, &targets, &mut |event| plan.record(event)).await?;
    Ok(plan.to_string())
}

/// Runs Apply or Destroy. The last event is the summary, which is sent after the stack is unlocked.
pub(crate) async fn deploy(
    store: &Store,
    request: &Deployment,
    cancel: &CancellationToken,
    send: impl Fn(Event) + Sync,
) {
    let start = Instant::now();
    let now_ms = || i64::try_from(start.elapsed().as_millis()).unwrap_or(i64::MAX);
    let mut progress = Progress::default();

    let run = async {
        send(Event::phase("prepare", "verifying the artifact and locking the stack"));
        let artifact = block_in_place(|| load(store, &request.artifact_uri, &request.meta))?;
        if request.action != Action::Destroy {
            artifact.manifest.require_sendable()?;
        }
        let targets = artifact.manifest.target_urns(&request.targets)?;
        progress = Progress::new(&targets);
        let engine = open(store, &artifact, &request.meta.backend_uri, cancel).await?;
        let phase = if request.action == Action::Destroy { "destroy" } else { "apply" };
        send(Event::phase(
            phase,
            format!("stack {} in {}", artifact.manifest.stack, engine.workspace.backend.connection.url),
        ));
        let mut sink = |event| progress.record(event, now_ms()).into_iter().for_each(&send);
        engine.run(request.action, &targets, &mut sink).await
    };

    let error = run.await.err().map(|error| error.to_string());
    progress.finish(error, now_ms()).into_iter().for_each(send);
}

/// Removes the named locks from the stack of an artifact, and reports what it did.
pub(crate) async fn unlock(
    store: &Store,
    artifact_uri: &str,
    meta: &StackMeta,
    names: &[String],
    cancel: &CancellationToken,
    report: impl Fn(&str) + Sync,
) -> Result<()> {
    environment::passphrase()?;
    let artifact = load(store, artifact_uri, meta)?;
    let engine = open(store, &artifact, &meta.backend_uri, cancel).await?;
    engine.unlock(names, &mut |event| event.diagnostic.iter().for_each(|it| report(&it.text()))).await
}

fn load(store: &Store, artifact_uri: &str, meta: &StackMeta) -> Result<Artifact> {
    let artifact = store.load(artifact_uri)?;
    let (requested, compiled) = (&meta.name, &artifact.manifest.stack);
    if !requested.is_empty() && requested != compiled {
        let reason = format!("the artifact belongs to stack {compiled:?}; compile the IR for {requested:?} first");
        return Err(Error::invalid("meta.name", reason));
    }
    Ok(artifact)
}

async fn open<'a>(
    store: &'a Store,
    artifact: &'a Artifact,
    backend_uri: &str,
    cancel: &'a CancellationToken,
) -> Result<Engine<'a>> {
    let folder = artifact.manifest.folder.as_deref().unwrap_or_default();
    let backend = select_backend(backend_uri, artifact.manifest.backend.clone(), folder)?;
    Ok(Engine { artifact, workspace: store.workspace(artifact, backend, cancel).await?, cancel })
}

fn select_backend(backend_uri: &str, configured: Option<String>, stack_dir: &str) -> Result<Option<String>> {
    let expanded = backend_uri.strip_prefix("file://").map(|path| format!("file://{}", environment::expand_home(path)));
    backend::select(expanded.as_deref().unwrap_or(backend_uri), configured, Path::new(stack_dir))
}
