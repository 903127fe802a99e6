//! Commands that people run on the plugin binary: `switch`, `install`, `uninstall`, `doctor`, `check-plan`, `explain`
//! and `schema`.

use std::ffi::OsStr;
use std::io::{self, Write};
use std::process::ExitCode;

use anyhow::Result;
use clap::{CommandFactory, FromArgMatches, Parser, Subcommand};
use semver::Version;

use crate::catalog::Catalog;
use crate::rpc::VERSION;

mod check_plan;
mod doctor;
mod engine;
mod explain;
mod findings;
mod home;
mod install;
mod plugin_cache;
mod plugin_lookup;
mod plugin_report;
mod project;
mod project_file;
mod project_install;
mod schema;
mod sst;
mod stack;
mod state;
mod switch;

/// The name by which the engine finds the plugin.
pub const PROGRAM: &str = lifecycle::diagnostics::PROGRAM;

/// A Pulumi provider for AWS, written in Rust, that replaces the Go provider behind the aws-native SDKs.
///
/// The Pulumi engine starts this binary as a plugin. To use it with a published SDK, run `switch` in the project.
/// Without a project file, run `install --as SDK_VERSION`.
#[derive(Debug, Parser)]
#[command(name = PROGRAM, max_term_width = 100)]
struct Cli {
    #[command(subcommand)]
    command: Command,
}

#[derive(Debug, Subcommand)]
enum Command {
    /// Switch the current project to this provider, and lock stacks so that the Go provider fails instead of running
    ///
    /// It copies this binary into the project, adds a `plugins` block to Pulumi.yaml, sets the lock in each named stack,
    /// and prints the report of `doctor` and the next steps. It deploys nothing. The copy's folder has its own
    /// .gitignore, and is omitted from the archives that this provider uploads.
    ///
    /// A YAML program that requests no version gets a further entry in that block, with a `version` under which Pulumi
    /// caches the provider's schema. Without it, Pulumi's own YAML host would load the schema again in every run.
    Switch(switch::Arguments),
    /// Copy this binary into the project, or into Pulumi's plugin cache with a backup of the Go plugin
    ///
    /// From the cache, Pulumi uses the binary for every program on this machine that requests that version. It also
    /// uses it for those that request none, unless the cache has a newer version.
    ///
    /// To upgrade the cache, give `--as` for each SDK version, for this binary's own version, which Pulumi records in
    /// packages, and for every earlier version in the changelog, because a stack's state can request any of them.
    /// Raising a requested version replaces no resource.
    Install {
        /// Install the binary of a switched project, as in a new clone; before a switch, needs --as and sets no lock
        #[arg(long)]
        project: bool,
        /// Serve programs that request this SDK version, such as 1.84.0; repeatable [default: this binary's version]
        #[arg(long = "as", value_name = "VERSION", value_parser = parse_version)]
        versions: Vec<Version>,
    },
    /// Remove this provider from the plugin cache and restore the Go plugin
    Uninstall {
        /// The version to restore; repeatable [default: all]
        #[arg(long = "as", value_name = "VERSION", value_parser = parse_version)]
        versions: Vec<Version>,
    },
    /// List the resources that need your attention, and check the plugin, the CLI's version, lock, credentials, account, region and endpoint
    ///
    /// It changes nothing. It reads the state and the settings of the selected stack, but not the arguments of explicit
    /// providers. If every resource has an explicit provider, a missing region is no failure, and the checks of AWS are
    /// skipped. Outside a project, `--stack ORG/PROJECT/STACK` checks that stack's state, and the settings come from
    /// the environment. A role or an endpoint that was set without `--path` is a failure.
    ///
    /// A line `step` names every resource that needs a step from you, and never changes the exit status. These show
    /// until they are repaired: a secret or a credential that the state has in clear, an interrupted create, an old
    /// resource that awaits deletion, with the step that returns to it, and a resource whose loss a consent in
    /// `allowDataLossOnce` still allows. A stack output with a credential shows until the refresh, although only the `up`
    /// after it encrypts that output. The others show until this provider has deployed the stack: a failed run,
    /// `emptyOnDelete`, and `replaceWith` with an explicit name. They are found without reading any secret. The state
    /// does not show lookups.
    ///
    /// It warns if Pulumi would use the Go provider for a resource in the state, and names the permission for
    /// a type or input that this provider lacks.
    /// A check that cannot run prints `not checked` and the reason. In a project, it is no failure if reading the state
    /// needs a prompt or takes over five minutes. The line `version` describes the binary that you ran, and `plugin` says
    /// if Pulumi would load another build of this provider, which is no failure either.
    ///
    /// Run `--strict` after `pulumi up`, which stores the lock. An unlocked stack passes, and `protectData` is not
    /// required. Only a run shows which version a program requests, so a project on a published SDK passes only if
    /// Pulumi would use this provider for every version, as after `switch`.
    Doctor {
        /// The stack whose aws-native settings and state are checked [default: the current project's selected stack]
        #[arg(long, short)]
        stack: Option<String>,
        /// Also fail if the Go provider would run, a check was skipped, or the lock is pending
        #[arg(long)]
        strict: bool,
    },
    /// List every resource that `pulumi up` would lose without consent, each with the command that gives it
    ///
    /// It runs one preview of the current project, and changes nothing. It fails if a consent is missing or the preview
    /// fails. Run it before `pulumi up`, which stops at the first missing consent, and finds a removal only at its end.
    /// It follows `protectData`, `allowDataLoss` and `allowDataLossOnce`, in the config and in explicit providers.
    ///
    /// It warns if the plan deletes or replaces a resource that has no class: one of another package such as `aws`, an
    /// S3 object or a custom resource. It also warns of a protected resource that goes with the one in its
    /// `deletedWith`, whose replacement depends on a value that only the deployment knows, or whose update AWS may
    /// reject because it needs a replacement. `allowDataLoss` ends the warning for a resource.
    ///
    /// It does not read a removed resource, so it lists one that is already gone until you refresh. It does not foresee
    /// a delete that fails for another reason.
    CheckPlan(check_plan::Arguments),
    /// Describe a resource or function (inputs, outputs, replacement, import id, permissions), or an error
    Explain(explain::Arguments),
    /// Print the package schema, or one entry of it, as JSON
    Schema {
        /// A resource, function or type, such as aws-native:s3:Bucket or AWS::S3::Bucket
        token: Option<String>,
        /// Include only these services, for a slim SDK
        #[arg(long, value_name = "s3,iam,...", value_delimiter = ',', conflicts_with = "token")]
        services: Vec<String>,
    },
}

/// Whether the first argument is any word, also with hyphens, or the help or version flag. The engine passes only other flags and a
/// `host:port` address.
#[must_use]
pub fn is_command(argument: &OsStr) -> bool {
    argument.to_str().is_some_and(|argument| {
        matches!(argument, "-h" | "--help" | "-V" | "--version")
            || argument.split('-').all(|word| !word.is_empty() && word.bytes().all(|byte| byte.is_ascii_alphabetic()))
    })
}

/// Runs the command given by the process's arguments.
pub fn run(catalog: Catalog) -> ExitCode {
    let matches = Cli::command().version(&*version().leak()).get_matches();
    let cli = Cli::from_arg_matches(&matches).unwrap_or_else(|error| error.exit());
    let out = &mut io::stdout().lock();
    let result = match cli.command {
        Command::Switch(arguments) => block_on(switch::run(&arguments, catalog, out)),
        Command::Install { project: true, versions } => project_install::run(&versions, out),
        Command::Install { project: false, versions } => install::install(versions, out),
        Command::Uninstall { versions } => install::uninstall(versions, out),
        Command::Doctor { stack, strict } => block_on(doctor::run(stack.as_deref(), strict, catalog, out)),
        Command::CheckPlan(arguments) => block_on(check_plan::run(&arguments, catalog, out)),
        Command::Explain(arguments) => explain::run(catalog, &arguments, out),
        Command::Schema { token, services } => schema::print(catalog, token.as_deref(), &services, out),
    };
    match result {
        Err(error) if !is_broken_pipe(&error) => {
            let _ = writeln!(io::stderr(), "error: {error:#}");
            ExitCode::FAILURE
        }
        _ => ExitCode::SUCCESS,
    }
}

fn block_on(command: impl Future<Output = Result<()>>) -> Result<()> {
    tokio::runtime::Builder::new_current_thread().enable_all().build()?.block_on(command)
}

fn is_broken_pipe(error: &anyhow::Error) -> bool {
    error.downcast_ref::<io::Error>().is_some_and(|error| error.kind() == io::ErrorKind::BrokenPipe)
}

fn version() -> String {
    let lock: serde_json::Value =
        serde_json::from_str(include_str!("../../../cf-schemas/lock.json")).unwrap_or_default();
    let [package, pin] = ["package", "version"].map(|key| lock[key].as_str().unwrap_or("unknown"));
    format!("{VERSION} (commit {}, schema pin {package} {pin})", env!("GIT_COMMIT"))
}

fn parse_version(version: &str) -> Result<Version, &'static str> {
    Version::parse(version.trim().trim_start_matches('v'))
        .map_err(|_| "expected a full version such as 1.84.0; `pulumi about` lists the project's SDK versions")
}

/// Reads an environment variable; an empty one counts as unset.
#[allow(clippy::disallowed_methods, reason = "the edge of the program")]
fn variable(name: &str) -> Option<String> {
    std::env::var(name).ok().filter(|value| !value.is_empty())
}
