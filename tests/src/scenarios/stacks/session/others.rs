//! What people and other stacks do between the commands of a history.

use std::collections::BTreeMap;

use anyhow::Result;

use super::Session;
use crate::harness::cloud::ACCOUNT;
use crate::scenarios::stacks::kind::{FOREIGN_EDIT, Kind};
use crate::scenarios::stacks::program::{Node, Program, Setting};
use crate::scenarios::stacks::pulumi::Shell;
use crate::scenarios::stacks::world::{Identity, SECOND_ACCOUNT};

/// The kinds whose edited value is not a tag, and whose only create-only input is the name.
const TAKEN_OVER: [Kind; 4] = [Kind::Table, Kind::Queue, Kind::Logs, Kind::Function];

impl Session<'_> {
    pub(super) fn change_by_hand(&mut self, slot: usize) -> Result<()> {
        let snapshot = self.snapshot()?;
        if let Some(found) = snapshot.of_node(slot, &self.program)
            && !found.is_changed()
            && !self.past.foreign.contains(&found.identity)
            && self.world.change(&found.identity)?
        {
            self.past.changed.push(found.identity.clone());
        }
        Ok(())
    }

    /// Only a bucket of a deployed program gets data.
    pub(super) fn fill(&self, slot: usize) -> Result<()> {
        let snapshot = self.snapshot()?;
        let found = snapshot.of_node(slot, &self.program).filter(|_| self.failed.is_none());
        let bucket = found.filter(|found| found.identity.kind == Kind::Bucket);
        bucket.map_or(Ok(()), |bucket| self.world.fill(&bucket.identity.id))
    }

    pub(super) fn create_foreign(&mut self, slot: usize, is_imported: bool) -> Result<()> {
        let Some(node) = self.program.nodes.get(&slot) else { return Ok(()) };
        // No provider can tell a resource in the state from one that has taken its place.
        let is_listed = self.pulumi.state()?.iter().any(|entry| {
            entry.kind == node.kind
                && !entry.has_errors
                && entry.inputs.pointer(node.kind.facts().name).and_then(|it| it.as_str())
                    == node.kind.name(node.name).as_deref()
        });
        if is_listed {
            return Ok(());
        }
        let Some(identity) = self.world.create_foreign(node, self.program.region_of(node))? else { return Ok(()) };
        if let (true, Some(node)) = (is_imported, self.program.nodes.get_mut(&slot)) {
            node.import = Some(identity.id.clone());
            self.past.released.push(identity);
        } else {
            self.past.foreign.push(identity);
        }
        Ok(())
    }

    /// Another stack imports and changes the last resource of the slot's kind that this stack has released.
    pub(super) fn take_over(&mut self, slot: usize) -> Result<()> {
        let snapshot = self.snapshot()?;
        let is_settled = self.failed.is_none() && self.program.nodes.values().all(|node| node.import.is_none());
        let kind = self.program.nodes.get(&slot).map(|node| node.kind);
        let Some(kind) = kind.filter(|kind| is_settled && TAKEN_OVER.contains(kind)) else { return Ok(()) };
        let released = self.past.released.iter().filter(|identity| identity.kind == kind);
        let Some(found) = released.rev().find_map(|identity| snapshot.find(identity)) else { return Ok(()) };
        let Identity { id, region, .. } = found.identity.clone();
        let name = found.name().and_then(|name| name.strip_prefix("name")?.parse().ok()).unwrap_or_default();
        let node = Node { edited: FOREIGN_EDIT, import: Some(id), ..Node::new(0, kind, name, None) };
        let program = Program {
            nodes: BTreeMap::from([(0, node)]),
            advised_regions: BTreeMap::from([(false, region)]),
            ..Program::default()
        };
        self.deploy_other_stack(&program, ACCOUNT)?;
        self.past.released.retain(|identity| *identity != found.identity);
        self.past.changed.retain(|identity| *identity != found.identity);
        self.past.foreign.push(found.identity.clone());
        Ok(())
    }

    /// Another stack deploys the resources whose identifier or name is then the same in both accounts.
    pub(super) fn deploy_in_second_account(&mut self) -> Result<()> {
        let mut program = self.program.clone();
        program.nodes.retain(|_, node| {
            node.name > 0 && !node.kind.needs_target() && !matches!(node.kind, Kind::Bucket | Kind::Object | Kind::Zone)
        });
        for node in program.nodes.values_mut() {
            node.target = None;
            node.alias = None;
            node.import = None;
            node.settings.retain(|setting| *setting == Setting::SecondProvider);
        }
        if program.nodes.is_empty() || self.past.foreign.iter().any(|identity| identity.account == SECOND_ACCOUNT) {
            return Ok(());
        }
        self.deploy_other_stack(&program, SECOND_ACCOUNT)?;
        let identities = self.world.resources()?.into_iter().map(|found| found.identity);
        self.past.foreign.extend(identities.filter(|identity| identity.account == SECOND_ACCOUNT));
        Ok(())
    }

    /// The stack shares the project and the Pulumi home, and so the journal.
    fn deploy_other_stack(&mut self, program: &Program, account: &str) -> Result<()> {
        self.other_stacks += 1;
        let stack = format!("other{}", self.other_stacks);
        self.pulumi.create_stack(&stack)?;
        let shell = Shell { stack: &stack, account, ..self.shell() };
        let output = self.pulumi.run(shell, program, &["up", "--yes", "--skip-preview"], || Ok(None))?;
        self.outcome.commands += 1;
        self.outcome.transcript.push(format!("  $ up --stack {stack}\n  steps: {:?}", output.steps));
        self.note(&output);
        if !output.has_succeeded {
            self.fail("another stack does not deploy");
        }
        Ok(())
    }
}
