//! A user who reads an error and does the first thing in it that fits their situation and that they have not tried yet.

use std::collections::BTreeSet;

use super::history::Flavor;
use super::program::{Program, Setting, slot_of};
use super::pulumi::{Entry, Output};

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Advice {
    Alias,
    Refresh,
    DeleteFirst,
    Import,
}

/// The words by which each advice is recognized.
const WORDS: [(&str, Advice); 6] = [
    ("`aliases`", Advice::Alias),
    ("add `--refresh`", Advice::Refresh),
    ("run `pulumi refresh`", Advice::Refresh),
    ("option `deleteBeforeReplace`", Advice::DeleteFirst),
    ("`import: ", Advice::Import),
    ("`pulumi import ", Advice::Import),
];

#[derive(Default)]
pub(super) struct User {
    tried: BTreeSet<(usize, Advice)>,
}

/// What the user knows about a failed run.
pub(super) struct Failure<'a> {
    pub(super) plan: &'a Output,
    pub(super) run: &'a Output,
    pub(super) state: &'a [Entry],
}

impl User {
    /// Edits the program or the command. Returns false if the errors have no advice left that fits.
    pub(super) fn follow(&mut self, failure: &Failure<'_>, program: &mut Program, flags: &mut Vec<Flavor>) -> bool {
        let mut has_acted = false;
        for (urn, message) in &failure.run.errors {
            let Some((slot, node)) = slot_of(urn).and_then(|slot| Some((slot, program.nodes.get_mut(&slot)?))) else {
                continue;
            };
            let current = failure
                .state
                .iter()
                .find(|entry| slot_of(&entry.urn) == Some(slot) && entry.kind == node.kind && !entry.is_replaced);
            let former_label =
                current.and_then(|entry| entry.urn.rsplit("::").next()).filter(|label| *label != node.label);
            let is_replacement = failure.plan.has_step(slot, &["replace"]);
            let mut found =
                Vec::from_iter(WORDS.iter().filter_map(|(words, advice)| Some((message.find(words)?, *advice))));
            found.sort_unstable();
            let fits = |(_, advice): &(usize, Advice)| match advice {
                Advice::Alias => former_label.is_some() && node.alias.as_deref() != former_label,
                Advice::Refresh => is_replacement || message.contains("run `pulumi refresh`"),
                Advice::DeleteFirst => is_replacement,
                Advice::Import => true,
            };
            let Some((at, advice)) =
                found.into_iter().filter(fits).find(|(_, advice)| self.tried.insert((slot, *advice)))
            else {
                continue;
            };
            match advice {
                Advice::Alias => node.alias = former_label.map(str::to_owned),
                Advice::Refresh => flags.push(Flavor::Refresh),
                Advice::DeleteFirst => {
                    node.settings.insert(Setting::DeleteBeforeReplace);
                    flags.extend(message.contains("force the replacement").then_some(Flavor::Replace(slot)));
                }
                Advice::Import => {
                    let command = message[at + 1..].split('`').next().unwrap_or_default();
                    node.import = command.rsplit(' ').next().map(|id| id.trim_matches('\'').to_owned());
                    flags.retain(|flag| *flag != Flavor::Replace(slot));
                }
            }
            has_acted = true;
        }
        has_acted
    }
}
