//! What the provider tells `check-plan` about the replacements in its preview.
//!
//! The engine ends a preview at the first refusal. Under [`VARIABLE`], the provider instead passes each verdict on as
//! a warning, which the command reads from the preview's JSON. A verdict has only digests, so no redaction changes it.

use aws::config::consent;
use lifecycle::cloud::CloudControl as _;
use serde::{Deserialize, Serialize};
use value::Urn;

use super::Stack;
use crate::process::parent::Command;

/// Set by `check-plan` for its preview. Under any other command it has no effect.
pub(crate) const VARIABLE: &str = "PULUMI_AWS_NATIVE_CHECK_PLAN";

const LABEL: &str = "for check-plan: ";

/// Each variant has the digest of a record.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub(crate) enum Verdict {
    /// Its replacement needs the consent with this digest, which may be that of its inputs.
    Refused(String),
    /// Only unknown values cause its replacement.
    Uncertain(String),
    /// AWS no longer has the resource.
    Gone(String),
    /// The stack uses the resource again.
    TakenBack(String),
}

impl Verdict {
    /// An original is known only by its id.
    pub(crate) fn taken_back(urn: &Urn, id: &str) -> Self {
        Self::TakenBack(consent::of_record(urn, id, None))
    }

    /// The verdicts in one of the preview's diagnostics.
    pub(crate) fn find(message: &str) -> impl Iterator<Item = Self> {
        message.lines().filter_map(|line| serde_json::from_str(line.rsplit_once(LABEL)?.1).ok())
    }
}

impl Stack<'_> {
    /// Passes a verdict to `check-plan`, and returns whether that command has started this run.
    pub(super) async fn report(self, urn: &Urn, verdict: Verdict) -> bool {
        if !self.is_plan_check_requested || **self.command != Command::Preview {
            return false;
        }
        let message = format!("{LABEL}{}", serde_json::json!(verdict));
        self.host.clients(self.region).cloud.warn(urn.as_str(), &message).await;
        true
    }
}
