//! The text of the findings: one message for each kind, with its resources and its step.

use std::collections::BTreeMap;

use super::{Finding, Kind};
use crate::diagnostics::commands::{Argument, Pulumi};

pub(in crate::cli) const NOTHING_FOUND: &str =
    "none needs a step; the state does not show lookups, or separate resources in other stacks";

/// Many findings of one kind must not bury the others.
const MAX_NAMED: usize = 5;

pub(in crate::cli) fn messages(findings: Vec<Finding>, pulumi: Pulumi<'_>) -> Vec<String> {
    let mut kinds: BTreeMap<Kind, Vec<String>> = BTreeMap::new();
    for Finding { kind, line } in findings {
        kinds.entry(kind).or_default().push(line);
    }
    let message = |(kind, lines): (Kind, Vec<String>)| {
        format!("{}:\n  {}\n{}", kind.problem(), first_few(&lines, "\n  "), kind.step(pulumi))
    };
    kinds.into_iter().map(message).collect()
}

pub(super) fn first_few(items: &[String], separator: &str) -> String {
    let (named, rest) = items.split_at(items.len().min(MAX_NAMED));
    let count = if rest.is_empty() { String::new() } else { format!("{separator}and {} more", rest.len()) };
    named.join(separator) + &count
}

impl Kind {
    fn problem(self) -> &'static str {
        match self {
            Self::FailedRun => "the last run failed, and left these resources unfinished",
            Self::EmptyOnDelete => {
                "a delete of these repositories will remove their images, because this provider honors `emptyOnDelete`"
            }
            Self::ReplaceWith => {
                "these resources have `replaceWith` and an explicit name, so their replacement finds the name in use"
            }
            Self::ExportedCredential => "these stack outputs will become secrets, because they have a credential",
            Self::CopiedEntry => {
                "the next `up` of either provider can remove the items of separate resources, which a refresh has \
                 recorded as inline"
            }
            Self::ClearSecret => "the state has a secret input of these resources in clear, among their outputs",
        }
    }

    fn step(self, pulumi: Pulumi<'_>) -> String {
        match self {
            Self::FailedRun => format!(
                "Finish that run with the provider that began it, before you switch.\n\
                 Correct the cause, and run `{}` until it succeeds.",
                pulumi.plain("up")
            ),
            Self::EmptyOnDelete => format!(
                "If the images must survive, remove that input, or block the delete:\n  {}",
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
            Self::CopiedEntry => "Deploy that import in the first `up` after the switch, never with the Go provider, \
                                  and then remove the option.\n\
                                  First read \"If you refreshed with the Go provider\" in the manual's migration.md.\n\
                                  Nothing is needed if the program itself lists those items inline too."
                .to_owned(),
            Self::ClearSecret => format!(
                "After the switch and its first `up`, run `{}` once, without `--diff`, to encrypt them.\n\
                 Read its preview, and decline it if it deletes a resource that exists.\n\
                 Rotate the secrets if others can read the state's history.",
                pulumi.refresh()
            ),
        }
    }
}
