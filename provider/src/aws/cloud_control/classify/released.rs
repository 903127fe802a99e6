//! Released items that the provider does not use.

use super::ErrorClass;

/// The party responsible for an error.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Blame {
    /// The user: the program, the permissions, the account.
    User,
    /// The service or another caller.
    Service,
    /// The provider or a proxy.
    Provider,
}

impl ErrorClass {
    /// Returns the party that is usually responsible.
    pub fn blame(self) -> Blame {
        match self {
            Self::AccessDenied
            | Self::AlreadyExists
            | Self::GeneralService
            | Self::Hook
            | Self::InvalidCredentials
            | Self::InvalidRequest
            | Self::NotFound
            | Self::NotUpdatable
            | Self::RegionDisabled
            | Self::ServiceLimitExceeded
            | Self::TypeNotFound
            | Self::UnsupportedAction
            | Self::Validation => Blame::User,
            Self::ConcurrentOperation
            | Self::HandlerFailure
            | Self::NotStabilized
            | Self::PrivateType
            | Self::RequestUnknown
            | Self::ResourceConflict
            | Self::ServiceFailure
            | Self::Throttling
            | Self::Other => Blame::Service,
            Self::ClientTokenConflict | Self::Unreadable => Blame::Provider,
        }
    }
}
