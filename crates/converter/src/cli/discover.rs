//! `discover`, which lists the resources of a region.

use std::path::Path;
use std::process::ExitCode;

use serde_json::json;

use crate::conversion::output::{printable, to_stdout};
use crate::diagnostic::{Diagnostics, warning};
use crate::discover::{self, Filters, Request};

/// The exit status of a partial result. 1 is an error, and 2 an invalid argument.
const PARTIAL: u8 = 3;
/// IAM's limit for a managed policy, without white space.
const MAX_POLICY_LENGTH: usize = 6144;

pub(super) const AFTER_HELP: &str = "\
Exit status: 0 for a full result, 3 for a partial one, 1 or 2 for an error.

To import what it finds, pass the same filters to both of these:
  pulumi convert --from cloudformation --language LANGUAGE --out DIR -- --discover
  pulumi import --stack STACK --from cloudformation --generate-code=false -- --config-stack STACK --discover";

#[derive(clap::Args)]
pub(super) struct Arguments {
    /// The region to search [default: as in the provider]
    #[arg(long)]
    region: Option<String>,
    /// The AWS profile that reads the account
    #[arg(long)]
    profile: Option<String>,
    /// Print every resource as JSON, instead of a table
    #[arg(long)]
    json: bool,
    /// Print the read-only IAM policy that the filters need, without calling AWS
    #[arg(long)]
    policy: bool,
    #[command(flatten)]
    filters: Filters,
}

pub(super) async fn run(arguments: Arguments, diagnostics: &mut Diagnostics) -> Option<ExitCode> {
    let request = Request { filters: arguments.filters, region: arguments.region, profile: arguments.profile };
    let (text, is_complete) = if arguments.policy {
        (policy(&request, diagnostics)?, true)
    } else {
        let searched = discover::search(&request, Path::new("."), diagnostics).await;
        let discovery = diagnostics.check(searched)?;
        let text = if arguments.json { format!("{:#}\n", discovery.json()) } else { printable(&discovery.table()) };
        (text, discovery.is_complete())
    };
    diagnostics.check(to_stdout("result", &text))?;
    Some(if is_complete { ExitCode::SUCCESS } else { PARTIAL.into() })
}

fn policy(request: &Request, diagnostics: &mut Diagnostics) -> Option<String> {
    let (reads, others) = diagnostics.check(discover::actions(request))?;
    let policy = json!({"Version": "2012-10-17", "Statement": [{"Effect": "Allow", "Action": reads, "Resource": "*"}]});
    if policy.to_string().len() > MAX_POLICY_LENGTH {
        let message = format!("the policy is longer than the {MAX_POLICY_LENGTH} characters that IAM accepts");
        diagnostics.report(warning(None, message, "split it by service, or start from the policy ReadOnlyAccess"));
    }
    if !others.is_empty() {
        let others = Vec::from_iter(others).join(", ");
        let message =
            format!("the policy omits actions that AWS lists for these reads, but that do more than read: {others}");
        diagnostics.report(warning(None, message, "grant one only if the discovery reports that it is denied"));
    }
    Some(format!("{policy:#}\n"))
}
