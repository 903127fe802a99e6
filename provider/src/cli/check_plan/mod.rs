//! `check-plan`: finds every loss in a plan that lacks a consent.
//!
//! The provider cannot do that in a preview. It gets no call for a removed resource, and the engine stops at its first
//! error. So the command previews once, and judges the whole plan with the provider's own rules.

use std::io::{self, IsTerminal as _, Write};
use std::process::Stdio;

use anyhow::{Context, Result, bail};

use super::engine;
use super::stack::Stack;
use crate::catalog::Catalog;
use crate::stack::plan_check;

mod judge;
mod plan;
mod report;
#[cfg(test)]
mod tests;

use judge::Judge;
use plan::Plan;

#[derive(Debug, clap::Args)]
pub(super) struct Arguments {
    /// The stack to preview [default: the current project's selected stack]
    #[arg(long, short)]
    stack: Option<String>,
    /// Also fail on a warning
    #[arg(long)]
    strict: bool,
}

pub(super) async fn run(arguments: &Arguments, catalog: Catalog, out: &mut impl Write) -> Result<()> {
    let name = arguments.stack.as_deref();
    if io::stderr().is_terminal() {
        let _ = writeln!(io::stderr(), "Previewing the stack…");
    }
    let printed = preview(name)?;
    let plan = Plan::parse(&printed).context("`pulumi preview --json` printed unexpected output")?;

    let (mut findings, mut name) = (judge::Findings::default(), name.map(str::to_owned));
    if plan.has_risks() {
        let stack = Stack::read(name.as_deref(), true).await;
        let config = stack.settings.context("the stack has no project")??.own;
        let state = stack.state?;
        findings = Judge::new(&plan, catalog, &config, state.provider_inputs()).run()?;
        name = stack.name;
    }

    // A reader that has closed the pipe must not turn the failure into a success.
    let _ = out.write_all(report::format(&findings, name.as_deref(), arguments.strict).as_bytes());
    match (findings.losses.len(), findings.risks.len()) {
        (1, _) => bail!("1 consent is missing"),
        (count @ 2.., _) => bail!("{count} consents are missing"),
        (0, 1..) if arguments.strict => bail!("`--strict` rejects the risks above"),
        (0, _) => Ok(()),
    }
}

/// Returns the plan as JSON. The command has no time limit, because it runs the user's program.
fn preview(stack: Option<&str>) -> Result<Vec<u8>> {
    let mut command = engine::command();
    command.args(["preview", "--json", "--show-sames", "--show-replacement-steps", "--non-interactive"]);
    command.args(stack.map(|stack| format!("--stack={stack}")));
    // With its journal, even a preview would write files.
    command.env(plan_check::VARIABLE, "true").env(aws::journal::location::VARIABLE, "off");
    command.env_remove("PULUMI_ENABLE_STREAMING_JSON_PREVIEW");
    let output = command.stdin(Stdio::null()).output().context("failed to run `pulumi`; add it to PATH")?;
    if output.status.success() {
        return Ok(output.stdout);
    }

    match Plan::parse(&output.stdout).map(|plan| plan.errors()).filter(|errors| !errors.is_empty()) {
        Some(errors) => bail!("the preview failed:\n{errors}"),
        None => bail!("`pulumi preview` failed: {}", engine::failure(&output.stderr)),
    }
}
