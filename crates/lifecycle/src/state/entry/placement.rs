//! The stored facts that relate a resource to the rest of its stack. They are the same for every kind of resource.

use std::time::Duration;

use value::{Map, Value};

use super::{StateEntry, flag, into_map, is_set, keys, members, text, without_envelopes};
use crate::model::place::items;
use crate::state::first_program::AssumedPaths;
use crate::state::secrets::secret_if;

/// How long a predecessor is kept. No call reports its deletion to the entry that replaced it.
pub const RETENTION: Duration = Duration::from_hours(30 * 24);
pub const MAX_PREDECESSORS: usize = 3;

#[derive(Clone, Default)]
pub struct Placement {
    pub region: Option<String>,
    pub is_region_secret: bool,
    pub account: Option<String>,
    /// A digest of the names of the project and the stack that own the resource.
    pub stack: Option<String>,
    /// The latest first.
    pub predecessors: Vec<Predecessor>,
    /// The digests of inputs that `allowDataLossOnce` had when the stack got this resource, so that they do not cover it.
    pub spent: Vec<String>,
    /// The time of the create in Unix milliseconds, if the entry needs no [`StateEntry::created_at`].
    pub since: Option<f64>,
    /// Set until a program has repeated the inputs.
    pub takeover: Option<Takeover>,
    /// True, possibly as a secret.
    pub force_destroy: Option<Value>,
}

/// How an existing resource came into the stack.
#[derive(Clone)]
pub enum Takeover {
    Import,
    /// The converter supplied the state, without these paths.
    Converted(AssumedPaths),
}

/// A resource that was replaced by creating first, and that exists until a run ends successfully.
#[derive(Clone)]
pub struct Predecessor {
    pub id: String,
    pub region: String,
    pub state: StateEntry,
    /// Its unique id or creation time from the service's own API.
    pub stamp: Option<String>,
    /// The time of the replacement, since the Unix epoch.
    pub replaced_at: Duration,
    /// Whether the inputs of its replacement fit it too, so that they are no sign of a revert.
    pub is_superseded: bool,
}

impl Placement {
    pub(super) fn take(stored: &mut Map, now: Duration) -> Self {
        let (region, spent) = (stored.remove(keys::REGION), stored.remove(keys::SPENT));
        let predecessors = match stored.remove(keys::PREDECESSORS).map(Value::into_unsecret) {
            Some(Value::Array(items)) => items,
            _ => Vec::new(),
        };
        let is_recent = |predecessor: &Predecessor| now.saturating_sub(predecessor.replaced_at) < RETENTION;
        let import = is_set(stored.remove(keys::MARKED).as_ref()).then_some(Takeover::Import);
        Self {
            region: text(region.as_ref()),
            is_region_secret: region.is_some_and(|region| region.is_secret()),
            account: text(stored.remove(keys::ACCOUNT).as_ref()),
            stack: text(stored.remove(keys::STACK).as_ref()),
            predecessors: predecessors.into_iter().filter_map(Predecessor::decode).filter(is_recent).collect(),
            spent: items(spent.as_ref()).iter().filter_map(|digest| text(Some(digest))).collect(),
            since: stored.remove(keys::SINCE).and_then(|time| time.unsecret().as_number()),
            takeover: stored.remove(keys::ASSUMED).map(|it| Takeover::Converted(AssumedPaths::parse(&it))).or(import),
            force_destroy: stored.remove(keys::FORCE_DESTROY).filter(|flag| is_set(Some(flag))),
        }
    }

    pub(super) fn put(self, stored: &mut Map) {
        let list = |items: Vec<Value>| (!items.is_empty()).then(|| Value::from(items));
        let predecessors = self.predecessors.into_iter().take(MAX_PREDECESSORS).map(Predecessor::encode);
        let assumed =
            if let Some(Takeover::Converted(paths)) = &self.takeover { Some(paths.serialize()) } else { None };
        stored.extend(members([
            (keys::REGION, self.region.map(|region| secret_if(self.is_region_secret, region.into()))),
            (keys::ACCOUNT, self.account.map(Value::from)),
            (keys::STACK, self.stack.map(Value::from)),
            (keys::PREDECESSORS, list(predecessors.collect()).map(Value::secret)),
            (keys::SPENT, list(self.spent.into_iter().map(Value::from).collect())),
            (keys::SINCE, self.since.map(Value::from)),
            (keys::MARKED, flag(self.takeover.is_some())),
            (keys::ASSUMED, assumed),
            (keys::FORCE_DESTROY, self.force_destroy),
        ]));
    }
}

impl Predecessor {
    fn decode(stored: Value) -> Option<Self> {
        let mut stored = into_map(Some(stored))?;
        Some(Self {
            id: text(stored.get("id"))?,
            region: text(stored.get("region"))?,
            state: StateEntry::decode_unplaced(into_map(stored.remove("state"))?),
            stamp: text(stored.get("stamp")),
            replaced_at: Duration::try_from_secs_f64(stored.get("at")?.as_number()?).ok()?,
            is_superseded: is_set(stored.get("superseded")),
        })
    }

    fn encode(self) -> Value {
        // The list is secret as a whole. An envelope inside it would mark all that it wraps as a secret to redact.
        let state = without_envelopes(self.state.encode(Placement::default()));
        let fields = members([
            ("id", Some(self.id.into())),
            ("region", Some(self.region.into())),
            ("state", Some(state.into())),
            ("stamp", self.stamp.map(Value::from)),
            ("superseded", flag(self.is_superseded)),
            ("at", Some(Value::Number(self.replaced_at.as_secs_f64().floor()))),
        ]);
        fields.collect()
    }
}
