//! The origin of inputs, which Read and Check see but a later Diff or Update request does not state.
//!
//! The engine sends all requests for one step to one process. Without an entry here, the lifecycle's own rules apply.

use std::collections::{HashMap, HashSet};
use std::sync::{Mutex, MutexGuard, PoisonError};

use value::{Map, Urn, Value};

use crate::inputs::autoname;
use crate::model::requests::{DiffRequest, DiffResult};
use crate::model::resource_type::ResourceType;
use crate::state::adoption::{Adoption, Gap};
use crate::state::checkpoint;
use crate::state_keys;

#[derive(Default)]
pub(crate) struct Provenance(Mutex<Entries>);

#[derive(Default)]
struct Entries {
    /// URNs that this process imported.
    imports: HashSet<String>,
    /// By URN, the names whose origin is not the one that their spelling suggests.
    names: HashMap<String, (Value, NameOrigin)>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum NameOrigin {
    Program,
    Provider,
}

impl NameOrigin {
    /// The origin of the name that Check returns for these unchecked inputs.
    pub(crate) fn of(resource_type: ResourceType, news: &Map) -> Self {
        match name(resource_type, news) {
            Some(_) => Self::Program,
            None => Self::Provider,
        }
    }
}

impl Provenance {
    pub(crate) fn imported(&self, urn: &str) {
        self.entries().imports.insert(urn.to_owned());
    }

    pub(crate) fn checked(&self, resource_type: ResourceType, urn: &Urn, origin: NameOrigin, inputs: &Map) {
        let Some((spec, name)) = resource_type.auto_name().zip(name(resource_type, inputs)) else { return };
        match autoname::has_generated_name(spec, urn, inputs) == (origin == NameOrigin::Provider) {
            true => self.entries().names.remove(urn.as_str()),
            false => self.entries().names.insert(urn.as_str().to_owned(), (name.clone(), origin)),
        };
    }

    /// Adjusts the state and inputs of a Diff or Update.
    pub(crate) fn apply(&self, resource_type: ResourceType, urn: &Urn, olds: &mut Map, news: &mut Map) {
        let Some(recorded) = checkpoint::inputs(olds) else { return };
        // A name from a `pulumi:autonaming` pattern must not rename an existing resource either.
        if let Some(spec) = resource_type.auto_name()
            && !recorded.contains_key(spec.property)
            && self.origin(resource_type, urn, news) == Some(NameOrigin::Provider)
        {
            news.remove(spec.property);
        }
        // A later run whose program repeats every imported property uses the code that `pulumi import` printed. That
        // code contained every entry too, so the user has removed those that are missing.
        if checkpoint::has_flag(olds, state_keys::UNCLAIMED)
            && !self.entries().imports.contains(urn.as_str())
            && Adoption::new(resource_type, recorded, news).gap == Gap::Entries
        {
            olds.remove(state_keys::UNCLAIMED);
        }
    }

    /// Deletes first if the program pins the current name although it looks generated: a replacement would reuse it.
    pub(crate) fn ordered(
        &self,
        resource_type: ResourceType,
        request: &DiffRequest,
        mut diff: DiffResult,
    ) -> DiffResult {
        diff.delete_before_replace |= !diff.detailed.is_empty()
            && self.origin(resource_type, &request.urn, &request.news) == Some(NameOrigin::Program)
            && name(resource_type, &request.olds) == name(resource_type, &request.news);
        diff
    }

    fn origin(&self, resource_type: ResourceType, urn: &Urn, news: &Map) -> Option<NameOrigin> {
        let entries = self.entries();
        let (checked, origin) = entries.names.get(urn.as_str())?;
        (name(resource_type, news) == Some(checked)).then_some(*origin)
    }

    fn entries(&self) -> MutexGuard<'_, Entries> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

fn name(resource_type: ResourceType, properties: &Map) -> Option<&Value> {
    properties.get(resource_type.auto_name()?.property).map(Value::unsecret).filter(|name| !name.is_null())
}
