//! Keeps a server from repeating a create that another store started.
//!
//! The provider resumes an interrupted create from its journal, which belongs to one workspace on one machine. From
//! any other, the engine would create a second resource and leave the first outside the stack.

use std::fs;

use super::lease::remove_file;
use super::prepare::Prepared;
use super::{Engine, EventSink};
use crate::artifact::PROJECT;
use crate::error::{Error, Result};
use crate::report::engine_event::{EngineEvent, STACK_TYPE};
use crate::stack::Stack;

/// The name under which `unlock` gives up a stack's interrupted creates.
pub(super) const UNLOCK_NAME: &str = "interrupted-creates";
/// Exists from the start of a deployment until this store has seen the stack without pending creates.
const MARK_FILE: &str = "deploying";
/// A stored file with the same meaning, which a kill may have left.
const FORMER_MARK_FILE: &str = "engines.jsonl";

impl Engine<'_> {
    /// Fails if `stack` has interrupted creates that this store cannot resume.
    pub(super) fn check_pending_creates(&self, stack: &Stack) -> Result<()> {
        let is_marked = [MARK_FILE, FORMER_MARK_FILE].iter().any(|file| self.workspace.folder.join(file).exists());
        let names = Vec::from_iter(stack.state.pending_creates().map(|urn| urn.name().to_owned()));
        if names.is_empty() || is_marked || self.workspace.backend.is_own {
            return Ok(());
        }
        Err(Error::ForeignCreates { stack: self.artifact.manifest.stack.clone(), names: names.join(", ") })
    }

    pub(super) fn mark_deployment(&self) -> Result<()> {
        let path = self.workspace.folder.join(MARK_FILE);
        fs::write(&path, "").map_err(Error::io(&path))
    }

    /// Call this only if the stack has no pending creates.
    pub(super) fn unmark_deployment(&self) {
        for file in [MARK_FILE, FORMER_MARK_FILE] {
            // If the mark stays, Apply still warns about each interrupted create.
            let _ = remove_file(&self.workspace.folder.join(file));
        }
    }

    /// Clears the pending creates that an Apply has resolved. Returns whether the stack is now known to have none.
    pub(super) async fn settle_creates(&self, prepared: &Prepared, result: &Result<()>, sink: EventSink<'_>) -> bool {
        let had_pending_create = prepared.stack.state.has_pending_create();
        if !had_pending_create {
            if result.is_ok() {
                return true;
            }
            // The engine may have been killed during a create.
            return matches!(self.inspect().await, Ok(Some(after)) if !after.state.has_pending_create());
        }

        // Only a successful Apply of the whole stack has created or reported each of them.
        if result.is_err() || !prepared.targets.is_empty() {
            return false;
        }

        let Err(error) = self.clear_pending_creates(&mut drop).await else { return true };
        let warning = format!("the next Apply will report the interrupted creates again: {error}");
        sink(EngineEvent::warning(warning));
        false
    }

    /// Removes the pending creates from the state, where the engine would keep them forever.
    pub(super) async fn clear_pending_creates(&self, sink: EventSink<'_>) -> Result<()> {
        let stack = &self.artifact.manifest.stack;
        let root = format!("urn:pulumi:{stack}::{PROJECT}::{STACK_TYPE}::{PROJECT}-{stack}");
        let arguments = ["refresh", "--json", "--yes", "--skip-preview", "--clear-pending-creates", "--target", &root];
        self.locking(&arguments, sink).await
    }
}
