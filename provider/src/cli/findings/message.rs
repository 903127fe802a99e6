//! The text of the findings: one message for each kind, with its resources and its step.

use std::collections::BTreeMap;

use lifecycle::diagnostics::{Argument, Pulumi};

use super::{Finding, Findings, Kind};

const NOTHING_FOUND: &str = "none needs a step; the state does not show lookups";

/// Names every resource, because the user must act on each. The order in the state varies between deployments.
pub(in crate::cli) fn messages(findings: &Findings, pulumi: Pulumi<'_>) -> Vec<String> {
    let mut kinds: BTreeMap<Kind, Vec<&str>> = BTreeMap::new();
    for Finding { kind, line } in &findings.steps {
        kinds.entry(*kind).or_default().push(line);
    }
    let message =
        |(kind, lines): (Kind, Vec<&str>)| format!("{}:\n  {}\n{}", kind.problem(), sorted(lines), kind.step(pulumi));
    kinds.into_iter().map(message).collect()
}

/// What was not checked, or else that nothing was found. `None` if the steps say everything.
pub(in crate::cli) fn summary(Findings { steps, gaps }: &Findings) -> Option<String> {
    if gaps.is_empty() {
        return steps.is_empty().then(|| NOTHING_FOUND.to_owned());
    }
    let gaps = sorted(gaps.iter().map(String::as_str).collect());
    Some(format!("not checked in full:\n  {gaps}\nRead their warnings in the preview."))
}

fn sorted(mut lines: Vec<&str>) -> String {
    lines.sort_unstable();
    lines.join("\n  ")
}

impl Kind {
    fn problem(self) -> &'static str {
        match self {
            Self::FailedRun => "the last run failed, and left these resources unfinished",
            Self::OldResource => "a run has replaced these resources, and the next `up` can delete the old ones",
            Self::UnusedConsent => "`allowDataLossOnce` allows any run to delete these resources with their data",
            Self::PendingCreate => "a create of these resources was interrupted, so they may exist outside the state",
            Self::EmptyOnDelete => {
                "a delete of these repositories will remove their images, because this provider honors `emptyOnDelete`"
            }
            Self::ReplaceWith => {
                "these resources have `replaceWith` and an explicit name, so their replacement finds the name in use"
            }
            Self::ExportedCredential => "these stack outputs will become secrets, because they have a credential",
            Self::ClearSecret => {
                "the state has a secret input or a credential of these resources in clear, among their outputs"
            }
        }
    }

    fn step(self, pulumi: Pulumi<'_>) -> String {
        match self {
            Self::FailedRun => format!(
                "Finish that run with the provider that began it, before you switch.\n\
                 Correct the cause, and run `{}` until it succeeds.",
                pulumi.plain("up")
            ),
            Self::OldResource => format!(
                "Take all the steps that you want in one run, and never with the Go provider, which deletes the old \
                 resources.\n\
                 That run deletes the newer resources, so first copy what was written to them.\n\
                 To keep the newer ones instead, correct the cause of the failure, and run `{}`.",
                pulumi.plain("up")
            ),
            Self::UnusedConsent => format!(
                "If you no longer mean to lose them, withdraw the consents:\n  {}",
                pulumi.remove_config("aws-native:allowDataLossOnce")
            ),
            Self::PendingCreate => {
                "Before the next `up`, which can create a duplicate, follow \"After a kill\" in the manual's \
                 troubleshooting.md.\n\
                 Run its refresh only with this provider, after the switch. The state lists these creates until then."
                    .to_owned()
            }
            Self::EmptyOnDelete => format!(
                "If the images must survive even `pulumi destroy`, remove that input, or block every delete:\n  {}",
                pulumi.set_config(&[], "aws-native:protectData", Argument::Known("true"))
            ),
            Self::ReplaceWith => "Remove `replaceWith`, or make sure that the resource has the option \
                                  `deleteBeforeReplace`, which deletes its data first."
                .to_owned(),
            Self::ExportedCredential => {
                "Add `--show-secrets` to each `pulumi stack output` that reads one, or it prints `[secret]`.\n\
                 They stay in clear until you have run a refresh and then an `up` with this provider.\n\
                 Rotate the credentials if others can read the state's history or your logs."
                    .to_owned()
            }
            Self::ClearSecret => format!(
                "After the switch and its first `up`, run `{}` once, without `--diff`, to encrypt them.\n\
                 Read its preview, and decline it if it deletes a resource that exists.\n\
                 Rotate the secrets if others can read the state's history.",
                pulumi.refresh()
            ),
        }
    }
}
