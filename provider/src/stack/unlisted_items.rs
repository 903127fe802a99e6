//! Asks the user about the [stored items](UnverifiedItem) of a shared list that the program lacks.

use aws::config::{Frontend, UNLISTED_ITEMS};
use lifecycle::diagnostics::{Argument, Pulumi, Topic};
use lifecycle::model::IgnoreChanges;
use lifecycle::state::{StateEntry, UnverifiedItem};
use sha2::{Digest as _, Sha256};
use value::{Map, Urn};

use super::Stack;
use crate::resources::{Kind, extension};

const MAX_NAME_LENGTH: usize = 60;

/// The result of applying the user's answers to a state.
#[derive(Default)]
pub(super) struct Answered {
    /// Whether an update must store the state, even if nothing else changes.
    pub(super) is_changed: bool,
    /// The error that asks about the other items.
    pub(super) question: Option<String>,
}

impl Stack<'_> {
    /// `assumed` stands in for a missing answer, and says whether the item stays.
    pub(super) fn apply_answers(
        self,
        kind: Kind,
        urn: &Urn,
        state: &mut StateEntry,
        news: &Map,
        ignored: &[String],
        assumed: Option<bool>,
    ) -> Answered {
        let mut open = Vec::new();
        let mut settle = |cfn_type: &str, state: &mut StateEntry, news: &Map, ignored: &[String]| {
            state.settle_lists(cfn_type, news, &IgnoreChanges::parse(ignored), |item| {
                let key = key(urn, &item);
                let answer = self.settings.unlisted_items.get(&key).copied();
                open.extend(
                    answer.is_none().then(|| (key, format!("{}: {}", item.list.name(), item.list.label(item.entry)))),
                );
                answer.or(assumed)
            })
        };

        let is_changed = match kind {
            // Other callers than the engine have no refresh by another provider.
            _ if !self.records.claims.is_engine() => false,
            Kind::Standard(it) if it.has_exclusive_lists() => false,
            Kind::Standard(it) => settle(it.cfn_type(), state, news, ignored),
            // Its update compares every input if the plan is empty, so it waits for one that has an edit.
            Kind::Extension(_) => {
                extension::with_flat_state(state, news, |cfn_type, state, news| settle(cfn_type, state, news, &[]));
                false
            }
            Kind::Custom | Kind::Object => false,
        };
        Answered { is_changed, question: (!open.is_empty()).then(|| self.question(urn, &open)) }
    }

    /// `open` has the key and the description of each item.
    fn question(self, urn: &Urn, open: &[(String, String)]) -> String {
        let setting = |key: &str, answer: &str| match self.frontend {
            Frontend::Sst | Frontend::Ubx => format!("\"{key}\": \"{answer}\","),
            Frontend::Cli | Frontend::AutomationApi => {
                let path = format!("aws-native:{UNLISTED_ITEMS}.{key}");
                Pulumi::for_step(urn).set_config(&["--path"], &path, Argument::Known(answer))
            }
        };
        let lines = |line: &dyn Fn(&str, &str) -> String| {
            String::from_iter(open.iter().map(|(key, item)| format!("\n    {}", line(key, item))))
        };
        let step = match self.frontend {
            Frontend::Sst => "add one line for each item to `unlistedItems` of \"aws-native\" in sst.config.ts",
            Frontend::Ubx => "add one line for each item to `unlisted_items` in the provider's `config`",
            Frontend::Cli | Frontend::AutomationApi => "run one of the two commands for each item",
        };
        format!(
            "the state lists items that the program lacks, and does not show whether you dropped them:{}\n  \
             A refresh by the Go provider may have copied them from separate resources. To leave an item in AWS:{}\n  \
             To remove it from AWS:{}\n  \
             next step: {step}.{}",
            lines(&|_, item| item.to_owned()),
            lines(&|key, _| setting(key, "keep")),
            lines(&|key, _| setting(key, "remove")),
            Topic::UNLISTED_ITEM
        )
    }
}

/// The key of an item's answer, as in `api-logs-1a2b3c`. It omits the stack, so that a project can answer for all.
fn key(urn: &Urn, item: &UnverifiedItem<'_>) -> String {
    let UnverifiedItem { list, entry, index, list_length } = *item;
    let identity =
        if list.has_public_key(entry) { list.key(entry).id().to_owned() } else { format!("{index}/{list_length}") };
    let resource = urn.as_str().splitn(3, "::").last().unwrap_or_default();
    let digest = hex::encode(&Sha256::digest([resource, list.path, &identity].join("\0"))[..3]);

    let name = format!("{}-{}", urn.name(), list.public_name(entry));
    let words = name.split(|character: char| !character.is_ascii_alphanumeric()).filter(|word| !word.is_empty());
    let name = String::from_iter(words.flat_map(|word| word.chars().chain(['-'])).take(MAX_NAME_LENGTH));
    format!("{name}{digest}")
}
