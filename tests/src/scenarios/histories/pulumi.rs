//! Runs one command of the Pulumi CLI for a stack. A planned interruption waits for resources to finish or stall.

use std::path::Path;
use std::time::{Duration, Instant};

use anyhow::{Context, Result, bail};
use protocol::pulumirpc::RegisterResourceRequest;
use serde_json::{Value as Json, json};
use tokio_util::sync::CancellationToken;

use super::Providers;
use super::gateway::Gateway;
use super::history::{Command, Flag, Verb};
use super::kind::Subject;
use super::observation::{Observation, entries};
use crate::harness::engine::{Engine, family, is_running, signal};
use crate::harness::inline::{InlineHost, InlineProgram};
use crate::harness::sandbox::Sandbox;
use crate::scenarios::interop::GO_VERSION;

const PROJECT: &str = "histories";
const TICK: Duration = Duration::from_millis(20);
/// The output is searched only after the command has been idle for this long.
const QUIET: Duration = Duration::from_millis(200);
/// A command that has been idle for this long with a stalled request is ready to be interrupted.
const IDLE: Duration = Duration::from_secs(2);
/// Requests stay stalled for up to this long after Ctrl-C.
const STALL_AFTER_INTERRUPT: Duration = Duration::from_millis(1500);
/// A command that has been idle for this long hangs.
const HANG: Duration = Duration::from_secs(120);

/// The arguments of a command that depend on the resources.
#[derive(Default)]
pub(super) struct Scope {
    pub(super) program: Vec<RegisterResourceRequest>,
    /// Logical names, or `None` for all.
    pub(super) targets: Option<Vec<String>>,
    pub(super) replaced: Vec<String>,
    /// The entries of an import file.
    pub(super) imports: Vec<Json>,
}

pub(super) struct Pulumi<'a> {
    pub(super) sandbox: Sandbox,
    host: InlineHost,
    providers: &'a Providers,
}

impl<'a> Pulumi<'a> {
    pub(super) fn new(endpoint: &str, providers: &'a Providers) -> Result<Self> {
        let (mut sandbox, host) = (Sandbox::empty(endpoint)?, InlineHost::start()?);
        let log = sandbox.home().join("rpc.log");
        sandbox.set_env("PULUMI_AWS_NATIVE_RPC_LOG", &log.to_string_lossy());
        sandbox.set_env("PULUMI_ENABLE_STREAMING_JSON_PREVIEW", "true");
        sandbox.set_env("PULUMI_DIY_BACKEND_DISABLE_CHECKPOINT_BACKUPS", "true");
        sandbox.set_env("PULUMI_PARALLEL", "256");
        sandbox.set_env("GOGC", "400");
        std::fs::create_dir_all(sandbox.program())?;
        sandbox.write_program(&host.project(PROJECT))?;
        sandbox.init_stack()?;
        Ok(Self { sandbox, host, providers })
    }

    pub(super) fn run(&mut self, gateway: &Gateway, command: &Command, scope: Scope) -> Result<Observation> {
        match &self.providers.peer {
            Some(peer) if command.has(Flag::Peer) => self.sandbox.use_plugin(GO_VERSION, peer)?,
            _ => self.sandbox.use_plugin(env!("CARGO_PKG_VERSION"), &self.providers.tested)?,
        }
        // Only a killed engine depends on the checkpoints between steps, which would dominate the run time.
        self.sandbox.set_env("PULUMI_SKIP_CHECKPOINTS", &(!command.has(Flag::Killed)).to_string());
        let arguments = self.arguments(command, &scope)?;
        let failure = CancellationToken::new();
        if !command.is_interrupted() {
            failure.cancel();
        }
        // An interrupted `up` is still running its program, whatever the other resources of the stack do.
        let fails = command.has(Flag::ProgramFails) || (command.is_interrupted() && command.verb == Verb::Up);
        *self.host.program() =
            InlineProgram { resources: scope.program, failure: fails.then(|| failure.clone()), ..Default::default() };
        gateway.world().stalls = command.is_interrupted();
        let mut engine = Engine::start(&self.sandbox, &Vec::from_iter(arguments.iter().map(String::as_str)))?;
        if command.is_interrupted() && self.watch(&mut engine, gateway, Some(command.verb))? {
            self.interrupt(&mut engine, command)?;
        }
        failure.cancel();
        gateway.release()?;
        self.watch(&mut engine, gateway, None)?;
        let output = engine.wait()?;
        gateway.release()?;
        let results = std::mem::take(&mut self.host.program().results);
        let state = std::fs::read_to_string(self.checkpoint()).context("reading the checkpoint")?;
        let mut observation = Observation::new(&output, &results, entries(&state)?);
        observation.scan("state", &state);
        observation.scan("output", &output.all());
        observation.scan("journal", &rewrite(&self.journal(), &|_| true)?);
        observation.scan("RPC log", &rewrite(&self.sandbox.home().join("rpc.log"), &|_| false)?);
        Ok(observation)
    }

    fn arguments(&self, command: &Command, scope: &Scope) -> Result<Vec<String>> {
        let mut arguments = vec![command.verb.word(), "--json"];
        if command.verb != Verb::Preview {
            arguments.extend(["--yes", "--skip-preview"]);
        }
        if command.verb == Verb::Import {
            std::fs::write(
                self.sandbox.program().join("import.json"),
                json!({"resources": scope.imports}).to_string(),
            )?;
            arguments.extend(["--file=import.json", "--protect=false", "--generate-code=false"]);
        }
        arguments.extend(command.flags.iter().map(|flag| flag.word()).filter(|word| word.starts_with("--")));
        let mut arguments = Vec::from_iter(arguments.into_iter().map(str::to_owned));
        // Unlike a URN, a pattern need not match a resource.
        let targets = scope.targets.iter().flatten().filter(|_| command.verb != Verb::Import);
        arguments.extend(targets.map(|name| format!("--target=**::{name}")));
        arguments.extend(scope.replaced.iter().map(|name| format!("--replace=**::{name}")));
        Ok(arguments)
    }

    /// Waits until the engine has exited or, with a `verb`, is ready to be interrupted. Returns whether it is running.
    fn watch(&self, engine: &mut Engine, gateway: &Gateway, verb: Option<Verb>) -> Result<bool> {
        let (mut last, mut since, mut scanned) = ((0, 0), Instant::now(), 0);
        while let Some(printed) = engine.progress()? {
            let (world, program) = (gateway.world(), self.host.program());
            if last != (printed, world.activity) {
                (last, since) = ((printed, world.activity), Instant::now());
            }
            let is_stalled_or_done = |resource: &RegisterResourceRequest| {
                let is_stalled = Subject::index_in(&resource.name).is_some_and(|index| world.ledgers[index].is_stalled);
                is_stalled || program.results.contains_key(&resource.name)
            };
            let is_idle = since.elapsed() > IDLE && world.ledgers.iter().any(|ledger| ledger.is_stalled);
            if verb.is_some() && is_idle
                || verb == Some(Verb::Up) && printed > 0 && program.resources.iter().all(is_stalled_or_done)
            {
                return Ok(true);
            }
            drop((world, program));
            if since.elapsed() > QUIET && scanned != printed {
                scanned = printed;
                self.abandon_failed_replacements(&engine.printed()?);
            }
            if since.elapsed() > HANG {
                kill(engine);
                bail!("the command hangs; the engine has answered for {:?}", self.host.program().results.keys());
            }
            pause();
        }
        Ok(false)
    }

    /// With `--continue-on-error`, the engine never answers a registration whose delete before the replacement has failed.
    fn abandon_failed_replacements(&self, printed: &str) {
        let InlineProgram { resources, results, .. } = &mut *self.host.program();
        for event in printed.split(r#""resOpFailedEvent":{"metadata":{"op":"delete-replaced""#).skip(1) {
            let failed =
                resources.iter().find(|resource| Subject::index_in(&resource.name) == Subject::index_in(event));
            if let Some(resource) = failed {
                results.entry(resource.name.clone()).or_insert(false);
            }
        }
    }

    fn interrupt(&self, engine: &mut Engine, command: &Command) -> Result<()> {
        if command.has(Flag::Killed) {
            kill(engine);
            self.sandbox.repair_checkpoint()?;
            // This is what `pulumi cancel` does.
            return Ok(std::fs::remove_dir_all(self.sandbox.backend().join("locks"))?);
        }
        // The engine may have exited already.
        let _ = signal("INT", &engine.id().to_string());
        let since = Instant::now();
        while engine.progress()?.is_some() && since.elapsed() < STALL_AFTER_INTERRUPT {
            pause();
        }
        Ok(())
    }

    /// Removes from the Pulumi home what it knows of one resource. For that resource, this is a new home folder.
    pub(super) fn forget_in_home(&self, name: &str) -> Result<()> {
        rewrite(&self.journal(), &|line| !line.contains(name)).map(drop)
    }

    /// Removes resources from the state.
    pub(super) fn forget_in_state(&self, names: &[String]) -> Result<()> {
        let mut state: Json = std::fs::read_to_string(self.checkpoint())?.parse()?;
        for (list, urn) in [("resources", "/urn"), ("pending_operations", "/resource/urn")] {
            if let Some(Json::Array(items)) = state.pointer_mut(&format!("/checkpoint/latest/{list}")) {
                items.retain(|item| {
                    let urn = item.pointer(urn).and_then(Json::as_str).unwrap_or_default();
                    !names.iter().any(|name| urn.ends_with(name))
                });
            }
        }
        Ok(std::fs::write(self.checkpoint(), state.to_string())?)
    }

    fn checkpoint(&self) -> std::path::PathBuf {
        self.sandbox.backend().join(format!("stacks/{PROJECT}/dev.json"))
    }

    fn journal(&self) -> std::path::PathBuf {
        self.sandbox.home().join("aws-native")
    }
}

/// Returns the text of the files at or below `path`, and leaves only the lines that `keeps` accepts.
fn rewrite(path: &Path, keeps: &dyn Fn(&str) -> bool) -> Result<String> {
    if path.is_dir() {
        return std::fs::read_dir(path)?.map(|entry| rewrite(&entry?.path(), keeps)).collect();
    }
    let text = String::from_utf8_lossy(&std::fs::read(path).unwrap_or_default()).into_owned();
    let kept: String = text.split_inclusive('\n').filter(|line| keeps(line)).collect();
    if kept.len() != text.len() {
        std::fs::write(path, kept)?;
    }
    Ok(text)
}

/// Kills the engine first, so that it cannot react, and then its plugins.
fn kill(engine: &Engine) {
    let mut victims = family(engine.id());
    victims.sort_by_key(|pid| *pid != engine.id());
    for pid in &victims {
        // The process may have exited already.
        let _ = signal("KILL", &pid.to_string());
    }
    while victims.iter().any(|pid| is_running(*pid)) {
        pause();
    }
}

#[allow(clippy::disallowed_methods, reason = "polls other processes")]
fn pause() {
    std::thread::sleep(TICK);
}
