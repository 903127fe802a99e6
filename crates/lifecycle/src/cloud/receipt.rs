//! The facts of a create that the state keeps, so that a later run can learn how it ended.

use crate::state::entry::Creation;
use crate::state::outline::Outline;

/// The facts of a create that its result does not show.
#[derive(Debug)]
pub struct Receipt {
    /// The token of a request that may still be running.
    pub open_request: Option<String>,
    /// The progress to store if the create returns a failure with a resource.
    pub creation: Creation,
    /// An earlier run sent the request.
    pub resumed: bool,
    /// The paths that an earlier run sent, if its inputs were different, plus those of this run's request if it failed.
    pub earlier_inputs: Option<Outline>,
    /// The time in Unix milliseconds, if another state may have the same identifier.
    pub created_at: Option<f64>,
    /// The provider or the service generated the identifier, so that no one else can take it.
    pub is_identifier_generated: bool,
    /// After a failure without a resource, whether one has the name.
    pub existence: Existence,
}

/// The result of the provider's latest read of the identifier that a create asked for or reported.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub enum Existence {
    /// There was no read, or it failed.
    #[default]
    Unknown,
    Absent,
    Found(String),
}

impl Default for Receipt {
    fn default() -> Self {
        Self {
            open_request: None,
            creation: Creation::Failed,
            resumed: false,
            earlier_inputs: None,
            created_at: None,
            is_identifier_generated: false,
            existence: Existence::Unknown,
        }
    }
}

/// The state's record of the create of a resource that is to be deleted.
#[derive(Debug, Clone, Copy, Default)]
pub struct RecordedCreate<'a> {
    pub open_request: Option<&'a str>,
    pub is_identifier_chosen: bool,
}
