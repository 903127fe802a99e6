//! What the state knows about the program's values, as a patch needs it.

use value::Map;

use super::StoredState;
use crate::state::masks;
use crate::state::unlisted::{self, Unlisted, Versions};

/// The reads so far, with respect to the stored inputs.
pub(crate) struct Evidence<'a> {
    /// The values that a read has returned, or should have returned.
    pub(crate) returned: Map,
    /// AWS's confirmed form of the inputs, where it differs.
    pub(crate) form: Map,
    /// The paths of the values that AWS ignored in one of our writes.
    pub(crate) ignored: &'a [String],
}

impl StoredState {
    pub(crate) fn evidence(&self, live: &Map) -> Evidence<'_> {
        Evidence { returned: self.returned(live), form: self.last_write(live).into_forms().0, ignored: &self.ignored }
    }

    /// The entries of `live` that an update from `olds` to `news` has in neither.
    pub(crate) fn unlisted(&self, olds: &Map, news: &Map, live: &Map) -> Vec<Unlisted> {
        if !live.iter().any(|(name, live)| unlisted::may_have_any([olds.get(name), news.get(name)], live)) {
            return Vec::new();
        }
        let (form, tentative) = self.last_write(live).into_forms();
        let versions = Versions {
            old: Some(olds),
            new: Some(news),
            known: Some(&self.outputs),
            form: Some(&form),
            tentative: Some(&tentative),
            origins: &self.unwritten,
        };
        unlisted::find(self.resource_type, versions, &masks::filled(olds, live, self.object()))
    }
}
