//! The record of a write whose effect is not known in full.

use value::{Map, Value};

use super::{flag, is_set, members, text};
use crate::state::outline::Outline;

const CREATE: &str = "create";
const GENERATED: &str = "generated";
const MISSING: &str = "missing";
const REQUEST: &str = "request";
const RUNNING: &str = "running";
pub(super) const SENT: &str = "sent";

/// A value of [`CREATE`]. Releases that do not know it take it for `failed`.
const IRREPARABLE: &str = "irreparable";

#[derive(Debug, Clone, Default, PartialEq)]
pub(in crate::state) struct Pending {
    pub creation: Creation,
    /// The create is [`Creation::Open`] and was resumed, and the provider or the service generated its identifier.
    pub is_generated: bool,
    /// The create is [`Creation::Unread`], and a refresh did not find the resource either.
    pub is_missing: bool,
    /// The create is [`Creation::Failed`], and no update completes it.
    pub is_irreparable: bool,
    /// The create is [`Creation::Failed`] only because its stored progress has an unknown value.
    pub is_malformed: bool,
    /// The token of a request that may still be running: the create if that is open, otherwise an update.
    pub request: Option<String>,
    /// An update may have taken effect after the stored read, and has no token.
    pub is_running: bool,
    /// The paths that failed or unfinished updates have changed, or that an earlier run's create has set.
    pub sent: Option<Outline>,
}

/// The progress of the resource's create.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub enum Creation {
    #[default]
    Complete,
    /// AWS accepted the request, and its outcome is unknown.
    Open,
    /// AWS reported success, but no read has returned the resource.
    Unread,
    /// Any input may be unapplied, until an update succeeds.
    Failed,
}

impl Pending {
    pub(super) fn decode(stored: &Value) -> Self {
        let create = stored.get(CREATE).and_then(Value::as_str);
        let creation = match create {
            Some("open") => Creation::Open,
            Some("unread") => Creation::Unread,
            Some(_) => Creation::Failed,
            None => Creation::Complete,
        };
        // Anything that is not a create counts as an update, whose inputs are all compared with AWS.
        let sent = stored.get(SENT).map(Outline::parse);
        Self {
            creation,
            is_generated: creation == Creation::Open && is_set(stored.get(GENERATED)),
            is_missing: creation == Creation::Unread && is_set(stored.get(MISSING)),
            is_irreparable: create == Some(IRREPARABLE),
            is_malformed: creation == Creation::Failed && !matches!(create, Some("failed" | IRREPARABLE)),
            request: text(stored.get(REQUEST)),
            is_running: is_set(stored.get(RUNNING)),
            sent: sent.or_else(|| (creation == Creation::Complete).then(Outline::default)),
        }
    }

    pub(super) fn encode(self) -> Option<Value> {
        let creation = match self.creation {
            Creation::Complete => None,
            Creation::Open => Some("open"),
            Creation::Unread => Some("unread"),
            Creation::Failed if self.is_irreparable => Some(IRREPARABLE),
            Creation::Failed => Some("failed"),
        };
        let fields = Map::from_iter(members([
            (CREATE, creation.map(Value::from)),
            (GENERATED, flag(self.is_generated)),
            (MISSING, flag(self.is_missing)),
            (REQUEST, self.request.map(Value::from)),
            (RUNNING, flag(self.is_running)),
            (SENT, self.sent.map(Outline::serialize)),
        ]));
        (!fields.is_empty()).then(|| fields.into())
    }
}
