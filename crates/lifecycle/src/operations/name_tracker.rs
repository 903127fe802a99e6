//! Reuses the generated name of an interrupted create, so that the resumed request is identical.

use value::Map;

use crate::aws::records::RunRecords;
use crate::inputs::autoname::origin::{CheckedName, NameOrigin};
use crate::model::requests::{CheckRequest, EngineNamingMode};

/// Tracks the name of one resource across Check.
#[derive(Debug)]
pub struct NameTracker<'a> {
    records: &'a RunRecords,
    urn: String,
    property: &'a str,
    origin: NameOrigin,
}

impl<'a> NameTracker<'a> {
    /// Call before Check. Supplies the journaled name as the old value of `property`, unless the old or new inputs have
    /// a name, or the engine enforces one or disables autonaming.
    pub fn begin(records: &'a RunRecords, property: &'a str, request: &mut CheckRequest) -> Self {
        let has_name = |inputs: &Map| inputs.get(property).is_some_and(|name| !name.unsecret().is_null());
        let mode = request.naming.as_ref().map(|naming| naming.mode);
        let origin = match (has_name(&request.news), has_name(&request.olds), mode) {
            (true, _, _) => NameOrigin::Program,
            (false, false, None | Some(EngineNamingMode::Propose)) => NameOrigin::Generated,
            (false, _, _) => NameOrigin::Supplied,
        };
        if origin == NameOrigin::Generated
            && let Some(name) = records.journal.name(request.urn.as_str(), property)
        {
            request.olds.insert(property.to_owned(), name.into());
        }
        Self { records, urn: request.urn.as_str().to_owned(), property, origin }
    }

    /// Call after Check. Records the name and its origin.
    pub fn end(self, inputs: &Map) {
        let Self { records, urn, property, origin } = self;
        let name = inputs.get(property).cloned();
        let name = name.map(|name| CheckedName { property: property.to_owned(), name, origin });
        records.set_name(&urn, name);
    }
}
