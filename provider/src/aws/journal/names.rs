//! Reuses the generated name of an interrupted create, so that the resumed request is identical.

use value::{Map, Value};

use super::Journal;
use crate::model::requests::{CheckRequest, EngineNamingMode};

/// Tracks the generated name of one resource across Check.
#[derive(Debug)]
pub struct NameTracker<'a> {
    journal: &'a Journal,
    urn: String,
    property: &'a str,
    /// Whether neither the program nor the state has a name.
    is_unnamed: bool,
}

impl<'a> NameTracker<'a> {
    /// Call before Check. Supplies the journaled name as the old value of `property`, unless the engine enforces a
    /// name.
    pub fn begin(journal: &'a Journal, property: &'a str, request: &mut CheckRequest) -> Self {
        let given = |members: &Map| members.get(property).is_some_and(|name| !name.unsecret().is_null());
        let mode = request.naming.as_ref().map(|naming| naming.mode);
        let may_generate = matches!(mode, None | Some(EngineNamingMode::Propose));
        let is_unnamed = may_generate && !given(&request.news) && !given(&request.olds);
        if is_unnamed && let Some(name) = journal.name(request.urn.as_str(), property) {
            request.olds.insert(property.to_owned(), name.into());
        }
        Self { journal, urn: request.urn.as_str().to_owned(), property, is_unnamed }
    }

    /// Call after Check. Records the name if it was generated.
    pub fn end(self, inputs: &Map) {
        let name = match inputs.get(self.property) {
            Some(Value::String(name)) if self.is_unnamed => Some((self.property.to_owned(), name.clone())),
            _ => None,
        };
        self.journal.generated(&self.urn, name);
    }
}
