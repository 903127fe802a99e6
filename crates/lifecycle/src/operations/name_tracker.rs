//! Reuses the generated name of an interrupted create, so that the resumed request is identical.

use value::Map;

use crate::inputs::autoname::origin::{CheckedName, NameOrigin};
use crate::model::requests::EngineNamingMode;
use crate::records::Records;
use crate::requests::CheckRequest;

/// Tracks the name of one resource across Check.
pub(crate) struct NameTracker<'a> {
    records: &'a dyn Records,
    urn: String,
    property: &'a str,
    origin: NameOrigin,
}

impl<'a> NameTracker<'a> {
    /// Call before Check. Supplies the journaled name as the old value of `property`, unless the old or new inputs have
    /// a name, or the engine enforces one or disables autonaming.
    pub(crate) fn begin(records: &'a dyn Records, property: &'a str, request: &mut CheckRequest) -> Self {
        let has_name = |inputs: &Map| inputs.get(property).is_some_and(|name| !name.unsecret().is_null());
        let mode = request.naming.as_ref().map(|naming| naming.mode);
        let origin = match (has_name(&request.news), request.olds.as_ref().is_some_and(has_name), mode) {
            (true, _, _) => NameOrigin::Program,
            (false, false, None | Some(EngineNamingMode::Propose)) => NameOrigin::Generated,
            (false, _, _) => NameOrigin::Supplied,
        };
        if origin == NameOrigin::Generated
            && let Some(name) = records.interrupted_name(request.urn.as_str(), property)
        {
            request.olds.get_or_insert_default().insert(property.to_owned(), name.into());
        }
        Self { records, urn: request.urn.as_str().to_owned(), property, origin }
    }

    /// Call after Check. Records the name and its origin.
    pub(crate) fn end(self, inputs: &Map) {
        let Self { records, urn, property, origin } = self;
        let name = inputs.get(property).cloned();
        let name = name.map(|name| CheckedName { property: property.to_owned(), name, origin });
        records.steps().with(&urn, |step| step.name = name);
    }
}
