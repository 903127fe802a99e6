//! The stages of a call at which rules are evaluated, and the actions that apply at each.

use super::action::Action;

/// A point at which rules are evaluated.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Stage {
    /// When connection faults are chosen.
    Connection,
    /// Before the call executes.
    Admission,
    /// In the handler of a read or a list.
    Handler,
    /// When a request is accepted.
    Plan,
    /// For each resource that is read or listed.
    Read,
    /// After an update has patched the model.
    Readback,
}

impl Stage {
    pub(crate) const ALL: [Stage; 6] =
        [Stage::Connection, Stage::Admission, Stage::Handler, Stage::Plan, Stage::Read, Stage::Readback];

    /// Whether an operation passes through this stage.
    pub(crate) fn applies_to(self, operation: &str) -> bool {
        match self {
            Stage::Connection | Stage::Admission => true,
            Stage::Handler | Stage::Read => matches!(operation, "GetResource" | "ListResources"),
            Stage::Plan => matches!(operation, "CreateResource" | "UpdateResource" | "DeleteResource"),
            Stage::Readback => operation == "UpdateResource",
        }
    }

    /// The stage's part of a subject digest. Changing a name changes seeded faults and breaks the replay of old logs.
    pub(crate) fn name(self) -> &'static str {
        match self {
            Stage::Connection => "wire",
            Stage::Admission => "front",
            Stage::Handler => "handler",
            Stage::Plan => "plan",
            Stage::Read => "reading",
            Stage::Readback => "readback",
        }
    }

    /// Whether several rules can fire together. Otherwise the first one wins.
    pub(crate) fn allows_multiple(self) -> bool {
        match self {
            Stage::Plan | Stage::Read => true,
            Stage::Connection | Stage::Admission | Stage::Handler | Stage::Readback => false,
        }
    }
}

impl Action {
    /// Whether the action applies at a stage, given that the operation passes through it.
    pub(crate) fn applies_at(&self, stage: Stage, operation: &str) -> bool {
        let creates = operation == "CreateResource";
        let writes = creates || operation == "UpdateResource";
        let reads = matches!(operation, "GetResource" | "ListResources");
        match self {
            Action::Throttle(_) | Action::Error(_) => stage == Stage::Admission,
            Action::PollError(_) => stage == Stage::Admission && operation == "GetResourceRequestStatus",
            Action::Fail(_) => stage == if reads { Stage::Handler } else { Stage::Plan },
            Action::AlreadyExistsLie(_) | Action::NotFoundAfterCreate(_) => stage == Stage::Plan && creates,
            Action::StaleRead(_) => stage == Stage::Plan && operation == "UpdateResource",
            Action::Drop(_) => stage == Stage::Plan && writes,
            Action::Stuck(_) | Action::Hook(_) | Action::Slow(_) => stage == Stage::Plan,
            Action::RejectReadback(_) => stage == Stage::Readback,
            Action::Sparse => stage == Stage::Read || (stage == Stage::Plan && writes),
            Action::Reorder | Action::Recase(_) => stage == Stage::Read,
            Action::Delay(_) | Action::Hang(_) | Action::Reset(_) | Action::Truncate(_) | Action::Twice => {
                stage == Stage::Connection
            }
        }
    }

    /// Whether the action determines a request's outcome. At most one such action fires.
    pub(crate) fn decides_outcome(&self) -> bool {
        match self {
            Action::Fail(_) | Action::AlreadyExistsLie(_) | Action::Drop(_) => true,
            Action::Hook(hook) => hook.fails(),
            Action::Throttle(_)
            | Action::Error(_)
            | Action::NotFoundAfterCreate(_)
            | Action::StaleRead(_)
            | Action::Stuck(_)
            | Action::RejectReadback(_)
            | Action::Sparse
            | Action::Reorder
            | Action::Recase(_)
            | Action::PollError(_)
            | Action::Delay(_)
            | Action::Hang(_)
            | Action::Reset(_)
            | Action::Truncate(_)
            | Action::Twice
            | Action::Slow(_) => false,
        }
    }
}
