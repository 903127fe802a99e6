//! Follows the refresh at the start of a run: reports deleted resources and detects its failure.

use std::collections::BTreeSet;

use super::engine_event::EngineEvent;

#[derive(Default)]
pub(crate) struct Refresh {
    /// The URNs whose read has started and not succeeded.
    unfinished: BTreeSet<String>,
    /// Withheld until it is known whether the run is repeated without a refresh.
    errors: Vec<EngineEvent>,
    is_over: bool,
}

impl Refresh {
    /// Returns the events to forward. The steps of the refresh are not among them.
    pub(crate) fn record(&mut self, event: EngineEvent) -> Vec<EngineEvent> {
        match &event {
            _ if self.is_over => return vec![event],
            EngineEvent { started: Some(step), .. } if step.metadata.op == "refresh" => {
                self.unfinished.insert(step.metadata.urn.clone());
            }
            EngineEvent { started: Some(_), .. } => {
                self.is_over = true;
                return self.errors.drain(..).chain([event]).collect();
            }
            EngineEvent { completed: Some(step), .. } => {
                let step = &step.metadata;
                self.unfinished.remove(&step.urn);
                if step.new.is_none() && !step.is_internal() {
                    return vec![EngineEvent::warning(format!("{}: deleted outside the stack", step.name()))];
                }
            }
            EngineEvent { failed: Some(_), .. } => {}
            EngineEvent { diagnostic: Some(diagnostic), .. } if diagnostic.severity == "error" => {
                self.errors.push(event)
            }
            _ => return vec![event],
        }
        Vec::new()
    }

    /// Whether a run that failed with `error` ended in its refresh, and therefore changed no resource.
    pub(crate) fn has_failed(&self, error: &str) -> bool {
        let has_failed_read = !self.errors.is_empty() && !self.unfinished.is_empty();
        !self.is_over && (has_failed_read || error.contains("could not load provider for resource"))
    }

    /// Returns the withheld errors.
    pub(crate) fn finish(self) -> Vec<EngineEvent> {
        self.errors
    }
}
