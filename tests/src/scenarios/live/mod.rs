//! `make live`: runs the matrix's lifecycle in an AWS account, and tests the inferred rows of `cf-schemas/semantics/`.
//!
//! `runner` takes the `cases` through the steps and `probes` tests the `rows`. `features` has the longer checks. Every
//! create goes through the `ledger`, which cleans up.

mod aws;
mod cases;
mod features;
mod ledger;
mod policy;
mod probes;
mod redact;
mod report;
mod rows;
mod runner;
mod signals;
mod subject;
mod warnings;

use std::hash::{BuildHasher as _, RandomState};
use std::io::{Write as _, stderr, stdout};
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::sync::Arc;
use std::time::Duration;

use anyhow::{Context, Result, ensure};
use indicatif::{ProgressBar, ProgressStyle};
use serde_json::json;
use tokio_util::sync::CancellationToken;

use crate::harness::binaries::{built, repository};
use crate::harness::provider::Process;
use aws::Aws;
use ledger::Ledger;
use redact::Redactor;
use report::Report;
use runner::Runner;
use warnings::Warnings;

const ENDPOINT_VARIABLES: [&str; 2] = ["AWS_ENDPOINT_URL", "AWS_ENDPOINT_URL_CLOUDCONTROL"];
/// Variables whose values must not appear in the report.
const PRIVATE_VARIABLES: [&str; 5] =
    ["AWS_ACCESS_KEY_ID", "AWS_SECRET_ACCESS_KEY", "AWS_SESSION_TOKEN", "AWS_PROFILE", "HOME"];

/// Tests the provider in an AWS account, by default with resources that are free while idle.
///
/// See `tests/src/scenarios/live/README.md`.
#[derive(clap::Parser)]
#[command(name = "live")]
pub struct Arguments {
    /// The ID of the account that the credentials must belong to.
    #[arg(long, required_unless_present = "policy", value_parser = parse_account)]
    account: Option<String>,
    /// The region to create resources in.
    #[arg(long, required_unless_present = "policy", value_parser = parse_region)]
    region: Option<String>,
    /// Only print the IAM policy, one document per line. This needs no credentials.
    #[arg(long)]
    policy: bool,
    /// Comma-separated prefixes of CloudFormation type names, whose parents run too, or `features`.
    #[arg(long, default_value = "")]
    types: String,
    /// Also run the checks that cost money: an EC2 instance and an EKS cluster.
    #[arg(long)]
    paid: bool,
    /// The file for the redacted report.
    #[arg(long, default_value = "live-report.md")]
    report: PathBuf,
    /// The directory with the rows to test [default: cf-schemas/semantics].
    #[arg(long)]
    semantics: Option<PathBuf>,
}

fn parse_account(account: &str) -> Result<String> {
    let is_valid = account.len() == 12 && account.bytes().all(|byte| byte.is_ascii_digit());
    ensure!(is_valid, "ACCOUNT must be the 12 digits of an AWS account ID, without dashes");
    Ok(account.to_owned())
}

fn parse_region(region: &str) -> Result<String> {
    let (words, number) = region.rsplit_once('-').unwrap_or_default();
    let is_word = |word: &str| !word.is_empty() && word.bytes().all(|byte| byte.is_ascii_lowercase());
    let is_valid = words.contains('-') && words.split('-').all(is_word) && number.parse::<u8>().is_ok();
    ensure!(is_valid, "REGION must be the name of an AWS region, such as eu-west-1");
    Ok(region.to_owned())
}

/// Runs the command.
///
/// # Errors
///
/// The run could not start, a step failed, something was left behind, or a signal arrived.
pub fn run(arguments: &Arguments) -> Result<()> {
    let groups = cases::select(&arguments.types)?;
    let provider = built("pulumi-resource-aws-native")?;
    let runtime = tokio::runtime::Builder::new_multi_thread().worker_threads(1).enable_all().build()?;
    let has_features = arguments.types.split(',').any(|word| matches!(word.trim(), "" | features::SELECTOR));
    let features = features::select(has_features, arguments.paid);
    let policy = policy::documents(&runtime, &provider, &groups, &features)?.join("\n");
    let (Some(account), Some(region), false) = (&arguments.account, &arguments.region, arguments.policy) else {
        return Ok(writeln!(stdout(), "{policy}")?);
    };
    let rows =
        rows::inferred(&arguments.semantics.clone().unwrap_or_else(|| repository().join("cf-schemas/semantics")))?;

    let aws = Aws::connect(runtime, region)?;
    let actual = aws.runtime.block_on(aws.session.account())?;
    ensure!(
        actual == account,
        "the credentials belong to account {actual}, but ACCOUNT is {account}; nothing was created. \
         Select other credentials, for example with AWS_PROFILE, or correct ACCOUNT"
    );
    let unwritable = || format!("cannot write the report to {}; set REPORT=FILE", arguments.report.display());
    let mut file = std::fs::File::create(&arguments.report).with_context(unwritable)?;
    let warnings = Warnings::default();
    let provider = start_provider(&aws, &provider, account, &warnings)?;
    let prefix = format!("live{:08x}", random() >> 32);
    writeln!(stdout(), "This run needs these IAM policies:\n{policy}")?;
    writeln!(stdout(), "Its resources in {region} have the prefix {prefix} in their name, their parent's or a tag.")?;

    let style = ProgressStyle::with_template("{elapsed_precise} {bar:30} {pos}/{len} {wide_msg}")?;
    let runner = Arc::new(Runner {
        aws,
        client: provider.client.clone(),
        ledger: Ledger::new(prefix),
        progress: ProgressBar::new(groups.iter().flatten().count() as u64).with_style(style),
        groups,
        features,
        warnings,
        rows,
        stop: CancellationToken::new(),
        results: Default::default(),
    });
    supervise(&runner, account)?;
    conclude(&runner, &mut file, &arguments.report)
}

/// Starts the provider under test, with the caller's environment.
fn start_provider(aws: &Aws, binary: &Path, account: &str, warnings: &Warnings) -> Result<Process> {
    let mut command = Command::new(binary);
    command.env("PULUMI_AWS_NATIVE_JOURNAL", "off").stdin(Stdio::null());
    // Ctrl-C signals the terminal's whole process group, and the provider must live to finish its creates.
    #[cfg(unix)]
    std::os::unix::process::CommandExt::process_group(&mut command, 0);
    let engine = aws.runtime.block_on(warnings.serve())?;
    let mut provider = aws.runtime.block_on(Process::spawn(command, &engine))?;
    let settings = json!({"region": aws.session.region, "allowedAccountIds": [account]});
    aws.runtime.block_on(provider.configure(&settings)).context("configuring the provider")?;
    Ok(provider)
}

/// Returns when the run has cleaned up, or at the second signal.
fn supervise(runner: &Arc<Runner>, account: &str) -> Result<()> {
    let end = CancellationToken::new();
    runner.aws.runtime.block_on(async { signals::install(runner.stop.clone(), end.clone()) })?;
    runner.progress.enable_steady_tick(Duration::from_secs(1));
    let (worker, account, guard) = (Arc::clone(runner), account.to_owned(), end.clone().drop_guard());
    std::thread::spawn(move || {
        worker.run(&account);
        drop(guard);
    });
    if runner.aws.runtime.block_on(end.run_until_cancelled(runner.stop.cancelled())).is_some() {
        let notice = "Interrupted: finishing the requests in progress, then cleaning up. Interrupt again to stop now.";
        // The terminal or the pipe may be gone, which must not prevent the clean-up.
        let _ = runner.progress.suspend(|| writeln!(stderr(), "{notice}"));
        runner.aws.runtime.block_on(end.cancelled());
    }
    runner.progress.finish_and_clear();
    Ok(())
}

/// Writes the report, and names the leftovers without redaction.
fn conclude(runner: &Runner, file: &mut std::fs::File, path: &Path) -> Result<()> {
    let session = &runner.aws.session;
    let leftovers = runner.ledger.leftovers(&session.region);
    for leftover in &leftovers {
        let _ = writeln!(stderr(), "leftover: {leftover}");
    }
    let private = PRIVATE_VARIABLES.into_iter().chain(ENDPOINT_VARIABLES).filter_map(variable).collect();
    let report = Report {
        region: &session.region,
        has_custom_endpoint: ENDPOINT_VARIABLES.into_iter().any(|name| variable(name).is_some()),
        is_interrupted: runner.stop.is_cancelled(),
        cases: runner.groups.iter().flatten().collect(),
        rows: &runner.rows,
        results: &runner.results(),
        leftovers: &leftovers,
        redactor: &Redactor::new(&runner.ledger.prefix, session.known_caller().unwrap_or_default(), private),
    };
    file.write_all(report.to_string().as_bytes()).with_context(|| format!("writing {}", path.display()))?;
    let _ = writeln!(stdout(), "{}\nThe redacted report is in {}.", report.summary(), path.display());
    ensure!(leftovers.is_empty(), "resources may be left behind; delete them in the order shown above");
    ensure!(!report.is_interrupted, "the run was interrupted; everything that it created was deleted");
    ensure!(!report.has_failures(), "some steps failed; see {}", path.display());
    Ok(())
}

/// A random number from the keys that the standard library takes from the operating system.
fn random() -> u64 {
    RandomState::new().hash_one(())
}

#[allow(clippy::disallowed_methods, reason = "the edge of the program")]
fn variable(name: &str) -> Option<String> {
    std::env::var(name).ok().filter(|value| !value.is_empty())
}
