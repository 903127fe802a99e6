//! Rules that one resource's lifecycle cannot decide alone. They apply around the operations of every kind of resource.
//!
//! | module | rule |
//! |---|---|
//! | `regions` | a resource is managed in the region where it exists, and moves only when its provider's setting changes |
//! | `reverts` | a create takes back the resource that a failed run has replaced |
//! | `deletion` | a Delete spares what another entry has claimed, the original of a failed replacement, and what `protectData` protects |
//! | `emptying`, `force_destroy` | a Delete empties a bucket or a repository if the state requests it |
//! | `memory` | what one call of a run passes to a later one |

mod deletion;
mod emptying;
mod force_destroy;
mod memory;
mod regions;
mod reverts;

use value::{Map, Urn};

use crate::aws::journal::Journal;
use crate::aws::journal::claims::{Claim, Key, Mark};
use crate::config::StackSettings;
use crate::model::requests::{CreateResult, DiffRequest, DiffResult, Failure, ReadFound, ReadResult};
use crate::process::clock;
use crate::resources::{Kind, custom, object};
use crate::state::stored::StoredState;
use crate::state::stored::annotations::{self, Annotations, Predecessor};

pub(crate) use emptying::Emptying;
pub(crate) use force_destroy::ForceDestroy;
pub(crate) use memory::Memory;
use regions::Location;

/// The stack as one configured provider sees it during a run.
#[derive(Clone, Copy)]
pub(crate) struct Stack<'a> {
    pub(crate) settings: &'a StackSettings,
    /// The provider's region.
    pub(crate) region: &'a str,
    pub(crate) journal: &'a Journal,
    pub(crate) memory: &'a Memory,
}

/// One entry of the stack's state, apart from the outputs that belong to its kind.
pub(crate) struct Entry {
    kind: Kind,
    urn: Urn,
    id: String,
    /// The Cloud Control type.
    type_name: Option<String>,
    annotations: Annotations,
    location: Location,
}

impl Entry {
    /// The region whose clients manage the resource.
    pub(crate) fn region(&self) -> &str {
        &self.location.region
    }

    /// Whether no read has ever found the resource.
    fn is_missing(&self, outputs: &Map) -> bool {
        matches!(self.kind, Kind::Standard(resource_type) if StoredState::parse(resource_type, outputs, None).is_missing())
    }

    /// What the entry with these outputs claims.
    fn identity(&self, outputs: &Map) -> Option<(Key, Mark)> {
        let Self { id, urn, .. } = self;
        Some(match self.kind {
            Kind::Standard(_) | Kind::Extension(_) => {
                (Key::new(self.type_name.as_ref()?, self.region(), id), Mark::Time(StoredState::creation_time(outputs)))
            }
            // Unrelated custom resources often share a constant physical id.
            Kind::Custom => {
                let (physical_id, mark) = custom::identity(id, outputs)?;
                (Key::new(urn.as_str(), self.region(), &physical_id), mark)
            }
            Kind::Object => (Key::new(object::TOKEN, "", id), object::mark(id, outputs)?),
        })
    }
}

/// Takes the annotations off a stored resource. `inputs` is the engine's copy.
pub(crate) fn take_annotations(kind: Kind, outputs: &mut Map, inputs: Option<&mut Map>) -> Annotations {
    let mut taken = Annotations::take(outputs, clock::now());
    let Some(inputs) = inputs else { return taken };
    if annotations::unmark_import_inputs(inputs) || !std::mem::take(&mut taken.is_new_import) {
        return taken;
    }
    // A program has run since the import, and the engine has its inputs.
    match (taken.blanks.take(), kind) {
        (Some(blanks), _) => blanks.fill(outputs, inputs),
        (None, Kind::Standard(resource_type)) => *outputs = annotations::claimed_import(resource_type, outputs),
        (None, _) => {}
    }
    taken
}

impl Stack<'_> {
    /// Locates a stored resource. It fails if the resource may be in another region and nothing shows which.
    pub(crate) fn entry(
        self,
        kind: Kind,
        urn: &Urn,
        id: &str,
        outputs: &Map,
        annotations: Annotations,
    ) -> Result<Entry, Failure> {
        let type_name = kind.type_name(outputs).map(str::to_owned);
        let location = self.locate(type_name.as_deref(), urn, id, outputs, &annotations)?;
        Ok(Entry { kind, urn: urn.clone(), id: id.to_owned(), type_name, annotations, location })
    }

    /// The entry of a resource that is created or imported in the provider's region.
    fn new_entry(self, kind: Kind, urn: &Urn, id: &str, outputs: &Map, annotations: Annotations) -> Entry {
        let type_name = kind.type_name(outputs).map(str::to_owned);
        let location = self.home(type_name.as_deref());
        Entry { kind, urn: urn.clone(), id: id.to_owned(), type_name, annotations, location }
    }

    /// Completes the result of a Diff, and notes what later calls of the run must know about the entry.
    pub(crate) fn plan(self, entry: Entry, request: &DiffRequest, result: &mut DiffResult) -> Result<(), Failure> {
        let (urn, claims) = (entry.urn.as_str(), &self.journal.claims);
        // A refresh also compares entries that await their deletion, but calls no Check first.
        let is_current = self.memory.compared(urn);
        claims.compared(urn, &entry.id);
        let identity = entry.identity(&request.olds);
        match identity.clone() {
            Some((key, mark @ Mark::Token(_))) if is_current => claims.add(key, Claim::Current(mark)),
            Some((key, mark)) if is_current && claims.is_deployment() => claims.add(key, Claim::Current(mark)),
            Some((key, Mark::Time(Some(time)))) => claims.add(key, Claim::Listed(time)),
            _ => {}
        }
        if let Kind::Object = entry.kind {
            object::vouch_for(&self.journal.uploads, &entry.urn, &entry.id, &request.olds, &request.news);
        }
        if is_current {
            self.plan_move(&entry, result);
        }
        let is_binding = is_current || request.news.values().any(|input| input.unsecret().is_unknown());
        self.name_lost_data(&entry, request, result, is_binding)?;
        if is_binding && claims.is_deployment() {
            // `replaceOnChanges` can turn any change into a replacement.
            let may_replace = !(result.detailed.is_empty() && result.replaces.is_empty());
            if let Some((key, _)) = identity.filter(|_| may_replace && !self.journal.steps.replaces_missing(urn)) {
                self.memory.calls().changed.insert(urn.to_owned(), key);
            }
            self.remember_replaced(entry, request, result, may_replace);
        }
        Ok(())
    }

    /// Annotates the result of a Create, and claims its identifier. `previous` are the resources that it replaces.
    pub(crate) fn created(
        self,
        kind: Kind,
        urn: &Urn,
        (previous, force_destroy): (Vec<Predecessor>, &ForceDestroy),
        result: &mut Result<CreateResult, Failure>,
    ) {
        let has_failed = result.is_err();
        let force_destroy = force_destroy.recorded().filter(|_| !has_failed);
        let (Ok(CreateResult { id, properties }) | Err(Failure::InitFailed { id, properties, .. })) = result else {
            return self.memory.not_created(urn.as_str());
        };
        let entry = self.new_entry(
            kind,
            urn,
            id,
            properties,
            Annotations { previous, force_destroy, ..Annotations::default() },
        );
        match entry.identity(properties) {
            Some((key, Mark::Time(_))) => {
                self.memory.written(urn.as_str(), &key, has_failed);
                self.journal.claims.created(urn.as_str(), id, key);
            }
            Some((key, mark)) => self.journal.claims.add(key, Claim::Current(mark)),
            None => {}
        }
        self.annotate(entry, properties);
    }

    /// Annotates the result of an Update.
    pub(crate) fn updated(self, mut entry: Entry, force_destroy: &ForceDestroy, result: &mut Result<Map, Failure>) {
        entry.annotations.force_destroy = match result {
            Err(Failure::InitFailed { inputs, .. }) => {
                let kept = force_destroy.after_failure(&entry.annotations);
                // Empty inputs stand for the engine's old ones.
                if !inputs.is_empty() {
                    kept.clone().put(inputs);
                }
                kept.recorded()
            }
            _ => force_destroy.recorded(),
        };
        let has_failed = result.is_err();
        let (Ok(properties) | Err(Failure::InitFailed { properties, .. })) = result else { return };
        match entry.identity(properties) {
            Some((key, Mark::Time(_))) => self.memory.written(entry.urn.as_str(), &key, has_failed),
            // The update of a custom resource can change its physical id.
            Some((key, mark)) => self.journal.claims.add(key, Claim::Current(mark)),
            None => {}
        }
        (entry.annotations.is_new_import, entry.annotations.blanks) = (false, None);
        self.annotate(entry, properties);
    }

    /// Returns the outputs after an Update that changes only `forceDestroy`.
    pub(crate) fn toggled(self, mut entry: Entry, force_destroy: &ForceDestroy, mut outputs: Map) -> Map {
        entry.annotations.force_destroy = force_destroy.recorded();
        self.annotate(entry, &mut outputs);
        outputs
    }

    /// Annotates the result of a Read. An import has no entry yet.
    pub(crate) fn read(self, kind: Kind, urn: &Urn, entry: Option<Entry>, result: &mut Result<ReadResult, Failure>) {
        let (Ok(Some(ReadFound { id, properties, inputs })) | Err(Failure::InitFailed { id, properties, inputs, .. })) =
            result
        else {
            // A replacement that never came to exist leaves the state, together with its record of what it replaced.
            if let (Ok(None), Some(entry), true) = (result, entry, self.journal.claims.is_deployment()) {
                self.remember(entry, None, &[], None);
            }
            return;
        };
        let entry = entry.unwrap_or_else(|| {
            let is_deployment = self.journal.claims.is_deployment();
            if is_deployment && kind.type_name(properties).is_some() {
                annotations::mark_claimed_at(properties, clock::now());
            }
            let is_new_import = is_deployment && matches!(kind, Kind::Standard(_));
            self.new_entry(kind, urn, id, properties, Annotations { is_new_import, ..Annotations::default() })
        });
        if let Kind::Object = kind {
            object::vouch_for(&self.journal.uploads, urn, id, properties, inputs);
        }
        if entry.annotations.is_new_import {
            annotations::mark_import_inputs(inputs);
        }
        self.annotate(entry, properties);
    }

    fn annotate(self, entry: Entry, outputs: &mut Map) {
        let region = self.region_to_record(&entry);
        Annotations { region, ..entry.annotations }.put(outputs, self.settings.is_region_secret);
    }
}
