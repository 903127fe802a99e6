//! How a request ended, whether this call sent it or an earlier run did.

use super::codes::handler_code;
use super::event::{Event, Status};

/// The last known state of a request.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Ending {
    /// AWS rejected it, or it was never sent.
    Rejected,
    /// It may still be running.
    Open,
    Succeeded,
    Failed(Cause),
    Canceled,
    /// AWS no longer reports it, or reports an unrecognized status.
    Forgotten,
}

/// What the failure of a create says about the resource that it named.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Cause {
    /// AlreadyExists: the resource is someone else's.
    Collision,
    /// The handler created the resource and waited for it.
    NotStabilized,
    Other,
}

impl Ending {
    pub fn of(event: &Event) -> Self {
        match event.status {
            Status::Pending | Status::InProgress | Status::CancelInProgress => Self::Open,
            Status::Success => Self::Succeeded,
            Status::Failed if event.is_collision() => Self::Failed(Cause::Collision),
            Status::Failed if event.code.as_deref().map(handler_code) == Some("NotStabilized") => {
                Self::Failed(Cause::NotStabilized)
            }
            Status::Failed => Self::Failed(Cause::Other),
            Status::CancelComplete => Self::Canceled,
            Status::Other(_) => Self::Forgotten,
        }
    }

    /// Whether a create that the state records as open, and that ended so, leaves its identifier unproven.
    ///
    /// A name that the program chose was free when the request began. But the request may have ended without creating
    /// anything, and anyone can have taken the name in the hours since. So our own resource needs an import if AWS has
    /// canceled its create halfway, or has forgotten it, which it does after seven days.
    pub fn disowns(self, is_identifier_chosen: bool) -> bool {
        match self {
            Self::Failed(Cause::Collision) => true,
            Self::Failed(Cause::Other) | Self::Canceled | Self::Forgotten => is_identifier_chosen,
            Self::Failed(Cause::NotStabilized) | Self::Succeeded | Self::Open | Self::Rejected => false,
        }
    }

    /// The words that follow "the create" in a message about an identifier that this ending [disowns](Self::disowns).
    pub fn disowning(self) -> &'static str {
        match self {
            Self::Failed(Cause::Collision) => "failed with AlreadyExists, so this stack does not own it",
            Self::Canceled => "was canceled, so the name may be someone else's",
            Self::Forgotten => "is no longer known to AWS, so the name may be someone else's",
            _ => "failed, so the name may be someone else's",
        }
    }

    /// Whether it is not known yet if such a create [disowns](Self::disowns) a name that the program chose.
    pub fn may_disown(self, is_identifier_chosen: bool) -> bool {
        self == Self::Open && is_identifier_chosen
    }
}
