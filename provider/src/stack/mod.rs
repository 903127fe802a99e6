//! Rules that one resource's lifecycle cannot decide alone. They apply around the operations of every kind of resource.
//!
//! | module | rule |
//! |---|---|
//! | `calls` | the order in which each call applies the rules below. Start reading there |
//! | `recorded`, `records`, `steps`, `inflight` | what the state, the run and one resource's step remember; the running operations |
//! | `location` | a resource is managed in the region and the account where it exists |
//! | `new_resources` | a new resource is not created in another account or region than the classic provider's |
//! | `copies` | a copy of a stack in another region neither updates nor deletes the source's resources |
//! | `tables` | whether a loss needs consent, whether a Delete runs, and whether a Create takes a replaced resource back |
//! | `deletion` | the facts and the errors of the Delete table |
//! | `spelling` | two entries are one resource if their ids differ only as a name and its ARN |
//! | `original`, `reverts` | the facts of the take-back table; its effects |
//! | `replacement` | a Diff or a Check stops a replacement that loses data, or that deletes first and cannot finish |
//! | `record`, `consents`, `data_loss` | whether the user has consented to a loss; the error that asks for that |
//! | `plan_check` | under `check-plan`, a replacement without consent is reported instead of refused |
//! | `unlisted_items`, `questions` | the user says whether a stored item of a shared list stays, if no program is known to have dropped it |
//! | `inline_items` | a Delete spares a separate policy or rule that the program now lists inline |
//! | `imports` | an imported resource takes the program's inputs once a program has run |
//! | `emptying`, `force_destroy` | a Delete empties a bucket or a repository if the state requests it |
//!
//! `docs/dev/engine-steps.md` has the order of the engine's calls, on which they depend.

mod calls;
pub(crate) mod composite_ids;
pub(crate) mod consents;
mod copies;
pub(crate) mod data_loss;
mod deletion;
mod emptying;
mod force_destroy;
mod imports;
mod inflight;
mod inline_items;
mod location;
mod new_resources;
mod original;
pub(crate) mod plan_check;
mod questions;
pub(crate) mod record;
mod recorded;
mod records;
mod replacement;
mod reverts;
mod spelling;
mod steps;
mod tables;
mod unlisted_items;

use std::sync::{Arc, LazyLock};

use aws::Clients;
use aws::config::{Configuration, FormerRegions, Frontend, StackSettings};
use aws::identity::Session;
use futures_util::future::BoxFuture;
use lifecycle::Failure;
use lifecycle::diagnostics::Pulumi;
use lifecycle::inputs::NameOrigin;
use lifecycle::model::existence;
use lifecycle::state::{Placement, StateEntry};
use tokio::sync::OnceCell;
use tokio_util::sync::CancellationToken;
use value::Urn;

use crate::claims::{Claim, Fact, Instance, Key};
use crate::process::parent::Command;
use crate::resources::custom::guard::Unimported;
use crate::resources::{Kind, Target, custom, object};
use composite_ids::KnownIds;
use deletion::DeleteAction;
use new_resources::NewResources;
use questions::Questions;
use steps::Step;

pub(crate) use calls::{Call, Change, Check, Read};
pub(crate) use force_destroy::ForceDestroy;
pub use inflight::InFlight;
pub(crate) use recorded::{Inputs, Outcome, Recorded};
pub(crate) use records::RunRecords;
pub(crate) use tables::Loss;

/// What the rules need from the provider's process.
pub(crate) trait Host: Sync {
    fn clients(&self, region: &str) -> Arc<Clients>;

    /// Shows warnings on a resource, as one message.
    fn warn<'a>(&'a self, urn: &'a str, warnings: &'a [String]) -> BoxFuture<'a, ()>;
}

/// What a run remembers whether or not its provider is configured.
#[derive(Default)]
pub(crate) struct Memory {
    pub(crate) former_regions: FormerRegions,
    pub(crate) known_ids: KnownIds,
    pub(crate) new_resources: NewResources,
    pub(crate) unimported: Unimported,
    pub(crate) questions: Questions,
}

/// The stack as one configured provider sees it during a run.
#[derive(Clone, Copy)]
pub(crate) struct Stack<'a> {
    pub(crate) host: &'a dyn Host,
    pub(crate) configuration: &'a Configuration,
    pub(crate) settings: &'a StackSettings,
    pub(crate) session: &'a Session,
    /// The provider's region.
    pub(crate) region: &'a str,
    /// The account, once it has been looked up. The value is `None` if that has failed, or a setting forbids it.
    pub(crate) account: &'a OnceCell<Option<String>>,
    pub(crate) variables: fn(&str) -> Option<String>,
    pub(crate) frontend: Frontend,
    /// Whether the service is `lumirpc`, whose calls carry no state.
    pub(crate) is_stateless: bool,
    /// The command of the CLI that started the plugin.
    pub(crate) command: &'a LazyLock<Command>,
    /// Whether that command names the resource with `--replace`.
    pub(crate) is_forced_replacement: fn(&Urn) -> bool,
    /// Whether [`plan_check::VARIABLE`] is set.
    pub(crate) is_plan_check_requested: bool,
    pub(crate) memory: &'a Memory,
    pub(crate) records: &'a RunRecords,
    pub(crate) inflight: &'a InFlight,
    pub(crate) cancellation: &'a CancellationToken,
    pub(crate) shutdown: &'a CancellationToken,
}

/// One entry of the stack's state, apart from the [`StateEntry`] that belongs to its kind.
struct Entry {
    kind: Kind,
    urn: Urn,
    id: String,
    /// The Cloud Control type.
    type_name: Option<String>,
    placement: Placement,
    /// The region whose clients manage the resource.
    region: String,
    /// Whether only a read in this call has shown the region.
    has_new_region: bool,
}

impl Entry {
    fn holds_data(&self, state: &StateEntry) -> bool {
        self.type_name.as_deref().is_some_and(|type_name| existence::holds_data(type_name, state.inputs_or_outputs()))
    }

    /// The key that the entry claims, and the value that distinguishes it from other entries with that key.
    fn identity(&self, state: &StateEntry) -> Option<(Key, Instance)> {
        let Self { id, urn, region, .. } = self;
        Some(match self.kind {
            Kind::Standard(_) | Kind::Extension(_) => {
                (Key::new(self.type_name.as_ref()?, region, id), Instance::Time(state.created_at))
            }
            // Unrelated custom resources often share a constant physical id.
            Kind::Custom => {
                let (physical_id, mark) = custom::identity(id, state)?;
                (Key::new(urn.as_str(), region, &physical_id), mark)
            }
            Kind::Object => (Key::new(object::TOKEN, "", id), object::mark(id, state)?),
        })
    }
}

impl Memory {
    /// Notes an id that the program may pass to a later resource.
    fn note_id(&self, kind: Kind, urn: &Urn, id: &str) {
        if let Kind::Standard(resource_type) = kind {
            self.known_ids.add(resource_type.resource, urn, id);
        }
    }
}

impl<'a> Stack<'a> {
    /// Locates a stored resource. Fails if it is in another account; `pulumi` formats the command in that error.
    async fn entry(
        self,
        kind: Kind,
        urn: &Urn,
        id: &str,
        state: &StateEntry,
        placement: Placement,
        pulumi: Pulumi<'_>,
    ) -> Result<Entry, Failure> {
        self.identify().await;
        let mut entry = Entry { placement, ..self.new_entry(kind, urn, id, state) };
        self.locate(&mut entry, state, pulumi).await?;
        Ok(entry)
    }

    fn new_entry(self, kind: Kind, urn: &Urn, id: &str, state: &StateEntry) -> Entry {
        Entry {
            kind,
            urn: urn.clone(),
            id: id.to_owned(),
            type_name: kind.type_name(state).map(str::to_owned),
            placement: Placement::default(),
            region: self.region.to_owned(),
            has_new_region: false,
        }
    }

    /// The placement to store for an entry.
    fn placement(self, mut entry: Entry) -> Placement {
        self.record_owner(&mut entry);
        Placement { is_region_secret: self.settings.is_region_secret, ..entry.placement }
    }

    /// Records that the run deploys a program, which a call that no destroy sends has shown, or the CLI's command.
    fn note_deployment(self, urn: &Urn) {
        let claims = &self.records.claims;
        if claims.is_engine() && claims.announce(Fact::Deploys(urn.stack().to_owned())) {
            for digest in &self.settings.consents.digests {
                claims.announce(Fact::Consents(digest.clone()));
            }
        }
    }

    /// Claims the entry's identifier. Only the program's Diff and an Update are known to carry the current entry.
    fn claim(self, entry: &Entry, state: &StateEntry, is_current: bool) {
        let (key, claim) = match entry.identity(state) {
            Some((key, token @ Instance::Token(_))) if is_current => (key, Claim::Current(token)),
            Some((key, time)) if is_current && self.is_deployment() => (key, Claim::Current(time)),
            Some((key, Instance::Time(Some(time)))) => (key, Claim::Listed(time)),
            _ => return,
        };
        for other in self.other_keys(entry, state) {
            self.records.claims.add(other, claim.clone());
        }
        self.records.claims.add(key, claim);
    }

    /// Records a write, and returns the key of a Cloud Control resource.
    ///
    /// An update can change the id of an object or custom resource, so each of their writes claims it again.
    fn written(self, entry: &Entry, state: &StateEntry, has_failed: bool) -> Option<Key> {
        let (key, instance) = entry.identity(state)?;
        if let Instance::Token(_) = instance {
            self.records.claims.add(key, Claim::Current(instance));
            return None;
        }
        let is_missing = self.records.client.steps.with(entry.urn.as_str(), |step| step.is_missing);
        self.records.steps.written(&entry.urn, &entry.id, has_failed, is_missing);
        Some(key)
    }

    /// The property of the name that the step's Check has returned, unless the program has chosen that name.
    fn generated_name(self, urn: &Urn) -> Option<String> {
        self.records.client.steps.with(urn.as_str(), |step| {
            step.name.as_ref().filter(|name| name.origin != NameOrigin::Program).map(|name| name.property.clone())
        })
    }

    fn target(self, clients: &'a Clients, region: &'a str) -> Target<'a> {
        let (RunRecords { client, uploads, claims, .. }, Self { cancellation, shutdown, .. }) = (self.records, self);
        Target { clients, region, journal: &client.journal, uploads, claims, cancellation, shutdown }
    }

    async fn warn(self, urn: &Urn, warnings: &[String]) {
        if !warnings.is_empty() {
            self.host.warn(urn.as_str(), warnings).await;
        }
    }

    fn step<T>(self, urn: &Urn, call: impl FnOnce(&mut Step) -> T) -> T {
        self.records.steps.with(urn.as_str(), call)
    }

    fn is_deployment(self) -> bool {
        self.records.claims.is_deployment()
    }

    /// Runs reads that only a revert or a change of region or account needs. Cancellation is an error, because a canceled
    /// read must not be mistaken for a failed one.
    fn cancelable<T>(self, reads: impl Future<Output = T>) -> impl Future<Output = Result<T, Failure>> {
        // An `async fn` would reserve room for the reads in the future of every call.
        let reads = self.cancellation.run_until_cancelled(Box::pin(reads));
        async move { reads.await.filter(|_| !self.cancellation.is_cancelled()).ok_or_else(Failure::canceled) }
    }
}
