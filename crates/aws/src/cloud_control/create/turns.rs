//! Creates that AWS accepts only one at a time for each parent, such as the targets of a gateway.
//!
//! AWS is reported to fail when two of them start together. They need no `dependsOn`, unless they have different
//! providers, which are separate processes.

use std::collections::HashMap;
use std::sync::{Arc, Mutex, PoisonError};

use lifecycle::cloud::Operation;
use lifecycle::model::writes;
use tokio::sync::{Mutex as Queue, OwnedMutexGuard};
use tokio::time::Instant;

use crate::cloud_control::api::{Api, Mutation};
use crate::cloud_control::client::Client;
use crate::cloud_control::model;
use crate::cloud_control::outcome::OperationFailure;

/// The queue of each type and parent.
#[derive(Debug, Default)]
pub(crate) struct Turns(Mutex<HashMap<String, Arc<Queue<()>>>>);

impl Turns {
    fn queue(&self, type_name: &str, mutation: Mutation<'_>) -> Option<Arc<Queue<()>>> {
        let Mutation::Create { desired } = mutation else { return None };
        let property = writes::one_at_a_time_within(type_name)?;
        let key = format!("{type_name} {}", model::parse(desired).ok()?.get(property)?);
        Some(self.0.lock().unwrap_or_else(PoisonError::into_inner).entry(key).or_default().clone())
    }
}

impl<A: Api> Client<A> {
    /// Waits until no other create of this process runs under the same parent. The turn lasts for one attempt, so that a
    /// create does not hold up the others while it pauses before a retry.
    #[expect(clippy::result_large_err, reason = "the copy costs nothing beside a wait for AWS")]
    pub(in crate::cloud_control) async fn wait_for_turn(
        &self,
        operation: &Operation<'_>,
        mutation: Mutation<'_>,
        deadline: Instant,
    ) -> Result<Option<OwnedMutexGuard<()>>, OperationFailure> {
        let Some(queue) = self.turns.queue(operation.type_name, mutation) else { return Ok(None) };
        if let Ok(turn) = queue.clone().try_lock_owned() {
            return Ok(Some(turn));
        }

        self.show_status(operation, deadline, "waiting for another create under the same parent").await;
        let turn = self.interruptible(deadline, queue.lock_owned()).await;
        turn.map(Some).map_err(|interrupt| self.not_started(operation, mutation, interrupt, "another create"))
    }
}
