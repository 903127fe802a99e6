//! An isolated Pulumi home, project and file backend.

use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::Mutex;

use anyhow::{Context, Result, ensure};
use serde_json::Value as Json;

use self::session::Outcome;
use crate::harness::binaries;
use crate::harness::plan::Plan;

pub(crate) mod keys;
mod plugin;
pub(crate) mod session;

/// A temporary environment for the Pulumi CLI, removed on drop.
pub struct Sandbox {
    /// The idle process of `pulumi-session`. It is declared first, so that it ends before its folder is removed.
    session: Mutex<Option<session::Process>>,
    uses_session: bool,
    folder: tempfile::TempDir,
    environment: Vec<(String, String)>,
}

/// The result of a CLI run.
#[derive(Debug, Clone)]
pub struct CliOutput {
    /// Whether the exit code was 0.
    pub ok: bool,
    /// Standard output.
    pub out: String,
    /// Standard error.
    pub err: String,
}

impl CliOutput {
    /// Everything that was printed.
    #[must_use]
    pub fn all(&self) -> String {
        format!("{}\n{}", self.out, self.err)
    }
}

impl Sandbox {
    /// Copies `examples/{example}`, installs the plugin from its archive and creates the stack `dev`. AWS calls go to
    /// `endpoint` with fake credentials. Every command starts the real CLI, as a user's does.
    pub fn new(example: &str, endpoint: &str) -> Result<Self> {
        let sandbox = Self::empty(endpoint)?.with_cli();
        copy_folder(&binaries::repository().join("examples").join(example), &sandbox.program())?;
        sandbox.install_plugin()?;
        sandbox.succeed(&["stack", "init", "dev"])?;
        Ok(sandbox)
    }

    /// Like [`Self::new`] for `tests/programs/{program}`, but links the plugin instead of installing it.
    pub fn of_program(program: &str, endpoint: &str) -> Result<Self> {
        Self::of_folder(&binaries::repository().join("tests/programs").join(program), endpoint)
    }

    /// Like [`Self::of_program`] for any project folder.
    pub fn of_folder(folder: &Path, endpoint: &str) -> Result<Self> {
        let sandbox = Self::empty(endpoint)?;
        copy_folder(folder, &sandbox.program())?;
        sandbox.use_plugin(env!("CARGO_PKG_VERSION"), &binaries::built("pulumi-resource-aws-native")?)?;
        sandbox.init_stack()?;
        Ok(sandbox)
    }

    /// Like [`Self::of_program`], with the program's source.
    pub fn of_text(program: &str, endpoint: &str) -> Result<Self> {
        let sandbox = Self::empty(endpoint)?;
        sandbox.write_program(program)?;
        sandbox.use_plugin(env!("CARGO_PKG_VERSION"), &binaries::built("pulumi-resource-aws-native")?)?;
        sandbox.init_stack()?;
        Ok(sandbox)
    }

    /// Creates the directories and the environment.
    #[allow(clippy::disallowed_methods, reason = "inherits PATH")]
    pub fn empty(endpoint: &str) -> Result<Self> {
        let folder = tempfile::Builder::new().prefix("aws-native-").tempdir().context("creating a temporary folder")?;
        let tools = [link_yaml_host(folder.path())?, binaries::tools()?];
        let inherited = std::env::var_os("PATH").unwrap_or_default();
        let path = std::env::join_paths(tools.into_iter().chain(std::env::split_paths(&inherited)))?;
        let home = folder.path().join("home");
        let backend = folder.path().join("backend");
        std::fs::create_dir_all(&home)?;
        std::fs::create_dir_all(&backend)?;
        let environment = [
            ("PATH", path.to_string_lossy().into_owned()),
            ("PULUMI_HOME", home.display().to_string()),
            ("PULUMI_BACKEND_URL", format!("file://{}", backend.display())),
            ("PULUMI_CONFIG_PASSPHRASE", "a passphrase for the demo".to_owned()),
            ("VAULT_SERVER_URL", keys::url()?),
            ("VAULT_SERVER_TOKEN", "test".to_owned()),
            ("PULUMI_DISABLE_HINTS", "true".to_owned()),
            ("AWS_ENDPOINT_URL", endpoint.to_owned()),
            ("AWS_REGION", "eu-west-1".to_owned()),
        ];
        let shared = shared_environment().map(|(name, value)| (name, value.to_owned()));
        let environment = shared.chain(environment).map(|(name, value)| (name.to_owned(), value)).collect();
        Ok(Self { session: Mutex::default(), uses_session: session::is_selected()?, folder, environment })
    }

    /// Makes every command start the real CLI, also in the slow tier. This is for tests of what only the CLI does.
    #[must_use]
    pub fn with_cli(self) -> Self {
        Self { uses_session: false, ..self }
    }

    /// Whether a command starts the real CLI, whose arguments a plugin can read.
    pub(crate) fn uses_cli(&self) -> bool {
        !self.uses_session
    }

    /// Replaces a string that must occur exactly once in the program.
    pub fn edit(&self, from: &str, to: &str) -> Result<()> {
        let path = self.program().join("Pulumi.yaml");
        let text = std::fs::read_to_string(&path)?;
        let found = text.matches(from).count();
        ensure!(found == 1, "the program contains {from:?} {found} times");
        Ok(std::fs::write(&path, text.replacen(from, to, 1))?)
    }

    /// Replaces the program.
    pub fn write_program(&self, text: &str) -> Result<()> {
        std::fs::create_dir_all(self.program())?;
        Ok(std::fs::write(self.program().join("Pulumi.yaml"), text)?)
    }

    /// The folder with the program.
    #[must_use]
    pub fn program(&self) -> PathBuf {
        self.folder.path().join("program")
    }

    /// The Pulumi home.
    #[must_use]
    pub fn home(&self) -> PathBuf {
        self.folder.path().join("home")
    }

    /// The file backend's own folder.
    pub(crate) fn backend(&self) -> PathBuf {
        self.folder.path().join("backend/.pulumi")
    }

    /// Sets or replaces an environment variable for every later run.
    pub fn set_env(&mut self, name: &str, value: &str) {
        self.environment.retain(|(known, _)| known != name);
        self.environment.push((name.to_owned(), value.to_owned()));
    }

    /// The CLI with its environment, ready to be started.
    pub fn command(&self, arguments: &[&str]) -> Result<Command> {
        let mut command = self.process(&binaries::tools()?.join("pulumi"))?;
        command.args(["--non-interactive", "--color", "never"]).args(arguments);
        Ok(command)
    }

    /// Any executable with the sandbox's environment, in the program folder.
    pub fn process(&self, executable: &Path) -> Result<Command> {
        std::fs::create_dir_all(self.program())?;
        let mut command = Command::new(executable);
        command
            .current_dir(self.program())
            .env_remove("AWS_PROFILE")
            .env_remove("AWS_SESSION_TOKEN")
            .envs(self.environment.iter().map(|(name, value)| (name, value)));
        Ok(command)
    }

    /// Runs the CLI, whatever its exit code.
    pub fn run(&self, arguments: &[&str]) -> Result<CliOutput> {
        let (Outcome::Finished(output) | Outcome::Died(output)) = self.run_watched(arguments, |_| Ok(()))?;
        Ok(output)
    }

    /// Runs the CLI and fails with its output on a nonzero exit code.
    pub fn succeed(&self, arguments: &[&str]) -> Result<CliOutput> {
        let output = self.run(arguments)?;
        ensure!(output.ok, "pulumi {} failed:\n{}\n{}", arguments.join(" "), output.out, output.err);
        Ok(output)
    }

    /// Sets a configuration value of the stack, encrypted when `secret`.
    pub fn configure(&self, key: &str, value: &str, secret: bool) -> Result<()> {
        let marker = if secret { "--secret" } else { "--plaintext" };
        self.succeed(&["config", "set", marker, key, value]).map(|_| ())
    }

    /// Lets the stack's runs delete data without a consent, for a test of something else.
    pub fn allow_losses(&self) -> Result<()> {
        self.configure("aws-native:protectData", "false", false)
    }

    /// `pulumi preview`, as data.
    pub fn preview(&self) -> Result<Plan> {
        Plan::parse(&self.succeed(&["preview", "--json", "--diff"])?.out)
    }

    /// `pulumi up`.
    pub fn up(&self) -> Result<CliOutput> {
        self.succeed(&["up", "--yes", "--skip-preview"])
    }

    /// The state as `pulumi stack export` writes it: secrets encrypted.
    pub fn export(&self) -> Result<Json> {
        if let Some(export) = self.export_from_checkpoint() {
            return Ok(export);
        }
        let output = self.succeed(&["stack", "export"])?;
        serde_json::from_str(&output.out).context("reading the exported state")
    }

    /// Saves a start of the CLI in the usual case: the backend has one stack, and that has been deployed.
    fn export_from_checkpoint(&self) -> Option<Json> {
        let entries = |folder: PathBuf| std::fs::read_dir(folder).into_iter().flatten().flatten().map(|it| it.path());
        let files = entries(self.backend().join("stacks")).flat_map(entries);
        let [file] = &Vec::from_iter(files.filter(|file| file.extension() == Some("json".as_ref())))[..] else {
            return None;
        };
        let mut export: Json = serde_json::from_slice(&std::fs::read(file).ok()?).ok()?;
        let deployment = export.as_object_mut()?.remove("checkpoint")?.as_object_mut()?.remove("latest")?;
        export["deployment"] = deployment;
        Some(export)
    }

    /// The custom resources in the state, excluding providers.
    pub fn state(&self) -> Result<Vec<Json>> {
        let export = self.export()?;
        let resources = export["deployment"]["resources"].as_array().cloned().unwrap_or_default();
        Ok(resources.into_iter().filter(|resource| resource["custom"] == true && !is_provider(resource)).collect())
    }

    /// Repairs a checkpoint or attributes file that a killed engine left partly written, which makes the stack
    /// unreadable. Returns whether a repair was needed.
    pub fn repair_checkpoint(&self) -> Result<bool> {
        let mut torn = false;
        for project in std::fs::read_dir(self.backend().join("stacks"))?.filter_map(Result::ok) {
            let (file, attributes) = (project.path().join("dev.json"), project.path().join("dev.json.attrs"));
            if attributes.exists() && !is_json(&attributes) {
                std::fs::remove_file(&attributes)?;
                torn = true;
            }
            if !is_json(&file) {
                std::fs::copy(project.path().join("dev.json.bak"), &file).context("the checkpoint has no backup")?;
                torn = true;
            }
        }
        Ok(torn)
    }
}

/// The variables of `tests/pulumi.env`, which every harness gives the Pulumi CLI.
pub fn shared_environment() -> impl Iterator<Item = (&'static str, &'static str)> {
    let lines = include_str!("../../../pulumi.env").lines();
    lines.filter(|line| !line.starts_with('#')).filter_map(|line| line.split_once('='))
}

/// Returns a folder with only our YAML host. With the build folder on PATH, the engine would ignore installed providers.
fn link_yaml_host(sandbox: &Path) -> Result<PathBuf> {
    const NAME: &str = "pulumi-language-yaml";
    let (host, folder) = (binaries::built(NAME)?, sandbox.join("host"));
    std::fs::create_dir(&folder)?;
    #[cfg(unix)]
    std::os::unix::fs::symlink(host, folder.join(NAME))?;
    #[cfg(not(unix))]
    std::fs::copy(host, folder.join(NAME))?;
    Ok(folder)
}

fn is_json(path: &Path) -> bool {
    serde_json::from_slice::<Json>(&std::fs::read(path).unwrap_or_default()).is_ok()
}

fn is_provider(resource: &Json) -> bool {
    resource["type"].as_str().is_some_and(|name| name.starts_with("pulumi:providers:"))
}

fn copy_folder(from: &Path, to: &Path) -> Result<()> {
    std::fs::create_dir_all(to)?;
    for entry in std::fs::read_dir(from).with_context(|| format!("reading {}", from.display()))? {
        let entry = entry?;
        let target = to.join(entry.file_name());
        if entry.file_type()?.is_dir() {
            copy_folder(&entry.path(), &target)?;
        } else {
            std::fs::copy(entry.path(), target)?;
        }
    }
    Ok(())
}
