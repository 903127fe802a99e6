//! The cloud and the state at one time, and how they correspond.

use serde_json::Value as Json;

use super::kind::Kind;
use super::program::{Node, Program, slot_of};
use super::world::{Identity, Physical};
use crate::harness::cloud::ACCOUNT;

pub(super) struct Snapshot {
    pub(super) cloud: Vec<Physical>,
    pub(super) state: Vec<Entry>,
}

/// A resource in the state.
#[derive(Debug, Clone)]
pub(super) struct Entry {
    pub(super) urn: String,
    pub(super) kind: Kind,
    pub(super) id: String,
    /// `None` if the identifier is enough to find the resource, or if the state shows no region.
    pub(super) region: Option<String>,
    pub(super) account: String,
    pub(super) inputs: Json,
    pub(super) dependencies: Vec<String>,
    /// It was replaced, and awaits its deletion.
    pub(super) is_replaced: bool,
    /// It was deleted, and awaits its replacement.
    pub(super) is_deleted: bool,
    pub(super) is_retained: bool,
    /// The URN in `deletedWith`.
    pub(super) deleted_with: Option<String>,
    pub(super) has_errors: bool,
}

impl Entry {
    pub(super) fn slot(&self) -> Option<usize> {
        slot_of(&self.urn)
    }

    pub(super) fn lists(&self, identity: &Identity) -> bool {
        self.kind == identity.kind
            && self.id == identity.id
            && self.account == identity.account
            && self.region.as_ref().is_none_or(|region| *region == identity.region)
    }
}

impl Snapshot {
    pub(super) fn find(&self, identity: &Identity) -> Option<&Physical> {
        self.cloud.iter().find(|found| found.identity == *identity)
    }

    pub(super) fn lists(&self, identity: &Identity) -> bool {
        self.state.iter().any(|entry| entry.lists(identity) && !entry.is_deleted)
    }

    /// The current entry of a URN.
    pub(super) fn entry(&self, urn: &str) -> Option<&Entry> {
        self.state.iter().find(|entry| entry.urn == urn && !entry.is_replaced)
    }

    /// The entry that the engine compares with a node: that of its logical name or of its alias.
    pub(super) fn entry_of(&self, node: &Node) -> Option<&Entry> {
        let aliased = || self.entry(&Node { label: node.alias.clone()?, ..node.clone() }.urn());
        self.entry(&node.urn()).or_else(aliased)
    }

    /// A slot's current entry. After a failed rename it has one under each logical name, and the program's counts.
    pub(super) fn current(&self, slot: usize, program: &Program) -> Option<&Entry> {
        let any = || self.state.iter().find(|entry| entry.slot() == Some(slot) && !entry.is_replaced);
        self.entry(&program.nodes.get(&slot)?.urn()).or_else(any)
    }

    pub(super) fn resource(&self, entry: &Entry) -> Option<&Physical> {
        self.cloud.iter().find(|found| entry.lists(&found.identity))
    }

    pub(super) fn of_node(&self, slot: usize, program: &Program) -> Option<&Physical> {
        self.resource(self.current(slot, program)?)
    }

    /// The resource with whose name the create of a node would collide.
    pub(super) fn namesake(&self, node: &Node, program: &Program) -> Option<&Physical> {
        let name = node.kind.name(node.name)?;
        let competes = |it: &Identity| {
            it.kind == Kind::Bucket || (it.account == ACCOUNT && !it.is_outside(program.region_of(node)))
        };
        let of_kind = self.cloud.iter().filter(|found| found.identity.kind == node.kind);
        of_kind.filter(|found| competes(&found.identity)).find(|found| found.name() == Some(&name))
    }
}
