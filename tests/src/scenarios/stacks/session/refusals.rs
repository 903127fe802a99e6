//! Finds the resource that each refusal protects, and pastes the consents for those that the user does not keep.

use anyhow::Result;

use super::Session;
use crate::scenarios::refusal::Refusal;
use crate::scenarios::stacks::history::Answer;
use crate::scenarios::stacks::oracle::Consent;
use crate::scenarios::stacks::program::slot_of;
use crate::scenarios::stacks::pulumi::Output;
use crate::scenarios::stacks::snapshot::{Entry, Snapshot};
use crate::scenarios::stacks::user::Refused;

impl Session<'_> {
    /// Reads the refusals of a command, and checks that each is justified.
    pub(super) fn refusals(&mut self, output: &Output, is_preview: bool, snapshot: &Snapshot) -> Vec<Refused> {
        let mut found: Vec<Refused> = Vec::new();
        for (urn, message) in &output.errors {
            let Some(refusal) = Refusal::parse(message) else { continue };
            // The engine repeats an error without its URN.
            if found.iter().any(|earlier| earlier.refusal == refusal) {
                continue;
            }
            let is_named = |entry: &&Entry| match refusal.id() {
                Some(id) => entry.id == id && message.contains(entry.kind.facts().cfn_type),
                None => entry.slot() == slot_of(urn) && !entry.is_replaced,
            };
            let named = snapshot.state.iter().filter(is_named).filter(|entry| entry.kind.holds_data());
            let entry = named.max_by_key(|entry| (self.likelihood(entry, message, is_preview), entry.urn == *urn));
            let Some((entry, resource)) = entry.and_then(|entry| Some((entry, snapshot.resource(entry)?))) else {
                self.fail("a refusal protects no data");
                continue;
            };
            let is_pasted = self.past.consents.get(&refusal.key).is_some_and(|it| it.value == refusal.value);
            if is_pasted || self.just_allowed.contains(&resource.identity) {
                self.fail("a refusal returns after its consent was pasted");
            }
            let (entry, resource) = (entry.clone(), resource.identity.clone());
            found.push(Refused { refusal, message: message.clone(), entry, resource });
        }
        found
    }

    /// Ranks the entries that have a refusal's id, as two regions do after a move. A preview calls no Delete, so it means
    /// the current one. A Delete names the region unless it is the provider's.
    fn likelihood(&self, entry: &Entry, message: &str, is_preview: bool) -> [bool; 3] {
        if is_preview {
            return [!entry.is_replaced; 3];
        }
        let node = entry.slot().and_then(|slot| self.program.nodes.get(&slot));
        let region = entry.region.as_deref().unwrap_or_default();
        [
            message.contains(&format!("{} in {region} ", entry.id)),
            node.is_some_and(|node| self.program.region_of(node) == region),
            entry.is_replaced,
        ]
    }

    /// Whether the user takes the step that keeps the data.
    pub(super) fn keeps(&self, refused: &Refused) -> bool {
        let mut originals = self.deployed.iter().flat_map(|deployed| &deployed.originals);
        self.answer == Answer::Keep && originals.any(|(_, original)| *original == refused.resource)
    }

    pub(super) fn paste(&mut self, Refused { refusal, resource, .. }: &Refused) -> Result<()> {
        refusal.paste(&self.pulumi.sandbox)?;
        self.outcome.transcript.push(format!("  consent: {} {}", refusal.key, refusal.value));
        self.outcome.consents += 1;
        self.just_allowed.push(resource.clone());
        let consent = Consent { value: refusal.value.clone(), resource: resource.clone() };
        self.past.consents.insert(refusal.key.clone(), consent);
        Ok(())
    }
}
