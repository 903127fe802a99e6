//! Rules that one resource's lifecycle cannot decide alone. They apply around the operations of every kind of resource.
//!
//! | module | rule |
//! |---|---|
//! | `location` | a resource is managed in the region and the account where it exists |
//! | `copies` | a copy of a stack in another region neither updates nor deletes the source's resources |
//! | `tables` | whether a loss needs consent, whether a Delete runs, and whether a Create takes a replaced resource back |
//! | `deletion` | the facts and the errors of the Delete table |
//! | `spelling` | two entries are one resource if their ids differ only as a name and its ARN |
//! | `original`, `reverts` | the facts of the take-back table; its effects |
//! | `replacement` | a Diff or a Check stops a replacement that loses data, or that deletes first and cannot finish |
//! | `consents`, `data_loss` | whether the user has consented to a loss; the error that asks for that |
//! | `plan_check` | under `check-plan`, a replacement without consent is reported instead of refused |
//! | `unlisted_items` | the user says whether a stored item of a shared list stays, if no program is known to have dropped it |
//! | `inline_items` | a Delete spares a separate policy or rule that the program now lists inline |
//! | `imports` | an imported resource takes the program's inputs once a program has run |
//! | `emptying`, `force_destroy` | a Delete empties a bucket or a repository if the state requests it |
//!
//! `docs/dev/engine-steps.md` has the order of the engine's calls, on which they depend.

pub(crate) mod composite_ids;
pub(crate) mod consents;
mod copies;
pub(crate) mod data_loss;
mod deletion;
mod emptying;
mod force_destroy;
pub(crate) mod imports;
mod inline_items;
mod location;
mod original;
pub(crate) mod plan_check;
mod replacement;
mod reverts;
mod spelling;
mod tables;
mod unlisted_items;

use std::sync::{Arc, LazyLock};

use aws::Clients;
use aws::config::region::is_same;
use aws::config::{FormerRegions, Frontend, StackSettings};
use aws::journal::claims::{Claim, Fact, Instance, Key};
use aws::records::RunRecords;
use lifecycle::diagnostics::commands::Pulumi;
use lifecycle::model::existence;
use lifecycle::model::requests::{
    CheckFailure, CheckRequest, Code, CreateResult, DiffRequest, DiffResult, Failure, ReadFound, ReadResult,
};
use lifecycle::state::checkpoint;
use lifecycle::state::stored::StoredState;
use lifecycle::state::stored::annotations::{self, Annotations, Predecessor};
use lifecycle::step::{DiffKind, Planned, Seen, Step};
use tokio_util::sync::CancellationToken;
use value::{Map, Urn};

use crate::process::parent::Command;
use crate::resources::{Kind, custom, object};

pub(crate) use deletion::DeleteAction;
pub(crate) use emptying::Emptying;
pub(crate) use force_destroy::ForceDestroy;
pub(crate) use tables::Loss;

pub(crate) type RegionalClients<'a> = &'a (dyn Fn(&str) -> Arc<Clients> + Sync);

/// The stack as one configured provider sees it during a run.
#[derive(Clone, Copy)]
pub(crate) struct Stack<'a> {
    pub(crate) settings: &'a StackSettings,
    /// The provider's region.
    pub(crate) region: &'a str,
    pub(crate) frontend: Frontend,
    /// The command of the CLI that started the plugin.
    pub(crate) command: &'a LazyLock<Command>,
    /// Whether [`plan_check::VARIABLE`] is set.
    pub(crate) is_plan_check_requested: bool,
    /// The caller's account, if a lookup has found it.
    pub(crate) account: Option<&'a str>,
    pub(crate) former_regions: &'a FormerRegions,
    pub(crate) records: &'a RunRecords,
    pub(crate) clients: RegionalClients<'a>,
    pub(crate) cancellation: &'a CancellationToken,
}

/// One entry of the stack's state, apart from the outputs that belong to its kind.
pub(crate) struct Entry {
    kind: Kind,
    urn: Urn,
    id: String,
    /// The Cloud Control type.
    type_name: Option<String>,
    annotations: Annotations,
    /// The region whose clients manage the resource.
    region: String,
    /// Whether only a read in this call has shown the region.
    pub(crate) has_new_region: bool,
}

impl Entry {
    pub(crate) fn region(&self) -> &str {
        &self.region
    }

    fn holds_data(&self, outputs: &Map) -> bool {
        self.type_name
            .as_deref()
            .is_some_and(|type_name| existence::holds_data(type_name, checkpoint::inputs_or_all(outputs)))
    }

    /// The key that the entry claims, and the value that distinguishes it from other entries with that key.
    fn identity(&self, outputs: &Map) -> Option<(Key, Instance)> {
        let Self { id, urn, .. } = self;
        Some(match self.kind {
            Kind::Standard(_) | Kind::Extension(_) => (
                Key::new(self.type_name.as_ref()?, self.region(), id),
                Instance::Time(StoredState::creation_time(outputs)),
            ),
            // Unrelated custom resources often share a constant physical id.
            Kind::Custom => {
                let (physical_id, mark) = custom::identity(id, outputs)?;
                (Key::new(urn.as_str(), self.region(), &physical_id), mark)
            }
            Kind::Object => (Key::new(object::TOKEN, "", id), object::mark(id, outputs)?),
        })
    }
}

fn refused(message: String) -> Failure {
    Failure::Refused { code: Code::FailedPrecondition, message }
}

impl Stack<'_> {
    /// Locates a stored resource. Fails if it is in another account; `pulumi` formats the command in that error.
    pub(crate) async fn entry(
        self,
        kind: Kind,
        urn: &Urn,
        id: &str,
        outputs: &Map,
        annotations: Annotations,
        pulumi: Pulumi<'_>,
    ) -> Result<Entry, Failure> {
        let mut entry = Entry { annotations, ..self.new_entry(kind, urn, id, outputs) };
        self.locate(&mut entry, outputs, pulumi).await?;
        Ok(entry)
    }

    fn new_entry(self, kind: Kind, urn: &Urn, id: &str, outputs: &Map) -> Entry {
        Entry {
            kind,
            urn: urn.clone(),
            id: id.to_owned(),
            type_name: kind.type_name(outputs).map(str::to_owned),
            annotations: Annotations::default(),
            region: self.region.to_owned(),
            has_new_region: false,
        }
    }

    /// Records a Check. Returns the plan of a replacement that may take an original back.
    pub(crate) async fn check(self, kind: Kind, request: &CheckRequest) -> Result<Option<Planned>, Failure> {
        let urn = &request.urn;
        self.note_deployment(urn);
        if self.records.claims.is_engine() && kind.declared_type(&request.news).is_some_and(existence::is_stateful) {
            self.records.claims.announce(Fact::declares(urn.as_str()));
        }

        let (plan, seen) = self.step(urn, |step| {
            step.checked(&request.news);
            if request.olds.is_empty() { (step.plan(), step.seen.take()) } else { (None, None) }
        });
        if let Some(Planned { refusal: Some(message), .. }) = plan {
            return Err(refused(message));
        }
        if let Some(seen) = seen {
            Box::pin(self.judge_second_check(kind, urn, seen)).await?;
        }
        Ok(plan.filter(|plan| plan.may_revert && !plan.earlier.is_empty()))
    }

    /// Keeps what the next call of the step may need from a Check. Other callers than the engine repeat Check freely.
    pub(crate) fn after_check(self, urn: &Urn, olds: Map, findings: Vec<CheckFailure>) {
        if self.records.claims.is_engine() {
            self.step(urn, |step| (step.seen, step.findings) = (Some(Seen::Inputs(olds)), findings));
        }
    }

    /// Records that the run deploys a program, which a call that no destroy sends has shown, or the CLI's command.
    pub(crate) fn note_deployment(self, urn: &Urn) {
        let claims = &self.records.claims;
        if claims.is_engine() && claims.announce(Fact::Deploys(urn.stack().to_owned())) {
            for digest in &self.settings.consents.digests {
                claims.announce(Fact::Consents(digest.clone()));
            }
        }
    }

    /// Whether a Diff of this run has seen the resource.
    pub(crate) fn has_planned(self, urn: &Urn) -> bool {
        self.step(urn, |step| step.plan().is_some())
    }

    /// The kind of a Diff that [`Self::plan`] has not recorded yet.
    pub(crate) fn classify(self, request: &DiffRequest) -> DiffKind {
        self.step(&request.urn, |step| step.classify(&request.news))
    }

    /// Completes the result of a Diff, and records the plan for the run's later calls.
    pub(crate) async fn plan(
        self,
        mut entry: Entry,
        request: &DiffRequest,
        result: &mut DiffResult,
    ) -> Result<(), Failure> {
        let kind = self.step(&entry.urn, |step| step.diffed(&request.news));
        if kind == DiffKind::Probe {
            self.note_deployment(&entry.urn);
        }
        let has_changes = |result: &DiffResult| !(result.detailed.is_empty() && result.replaces.is_empty());
        self.records.claims.expect_create(entry.urn.as_str(), &entry.id);
        self.claim(&entry, &request.olds, kind == DiffKind::Program);
        if let Kind::Object = entry.kind {
            object::record_owned_write(&self.records.uploads, &entry.urn, &entry.id, &request.olds, &request.news);
        }

        let mut plan = Planned {
            id: entry.id.clone(),
            earlier: std::mem::take(&mut entry.annotations.previous),
            ignore_changes: request.ignore_changes.clone(),
            ..Planned::default()
        };
        if let Kind::Standard(resource_type) = entry.kind
            && kind == DiffKind::Program
            && !plan.earlier.is_empty()
        {
            self.cancelable(self.plan_revert(resource_type, &entry, request, &mut plan, result)).await?;
        }

        if self.is_elsewhere(&entry) && plan.take_back.is_none() && kind != DiffKind::Refresh {
            let (warning, error) = self.region_messages(&entry, kind.pulumi(&entry.urn));
            if !result.replaces.is_empty() {
                return Err(refused(error));
            }
            result.warnings_once.push(warning);
            // Record the region now: it was found through the old provider's settings, which this run removes.
            result.record_only |= entry.has_new_region;
            if kind == DiffKind::Program && has_changes(result) {
                plan.refusal = Some(error);
            }
            plan.is_elsewhere = true;
        }

        if has_changes(result) {
            Box::pin(self.judge_diff(&entry, request, kind, &plan, result)).await?;
        }
        let creates_first = !result.replaces.is_empty() && !result.delete_before_replace;
        if creates_first && kind == DiffKind::Program {
            result.warnings.extend(entry.late_rejection(&request.olds));
        }

        if kind == DiffKind::Program && result.replaces.is_empty() && self.is_deployment() {
            self.claim_items(&entry, request);
        }
        if kind != DiffKind::Refresh && self.is_deployment() {
            plan.may_replace = has_changes(result);
            plan.may_revert = !result.replaces.is_empty();
            self.remember(&entry, creates_first.then_some(&request.olds), plan);
        }
        Ok(())
    }

    /// Claims the entry's identifier. Only the program's Diff and an Update are known to carry the current entry.
    pub(crate) fn claim(self, entry: &Entry, outputs: &Map, is_current: bool) {
        let (key, claim) = match entry.identity(outputs) {
            Some((key, token @ Instance::Token(_))) if is_current => (key, Claim::Current(token)),
            Some((key, time)) if is_current && self.is_deployment() => (key, Claim::Current(time)),
            Some((key, Instance::Time(Some(time)))) => (key, Claim::Listed(time)),
            _ => return,
        };
        for other in self.other_keys(entry, outputs) {
            self.records.claims.add(other, claim.clone());
        }
        self.records.claims.add(key, claim);
    }

    /// Annotates the result of a Create, and claims its identifier. `previous` are the resources that it replaces.
    pub(crate) fn after_create(
        self,
        kind: Kind,
        urn: &Urn,
        mut previous: Vec<Predecessor>,
        force_destroy: &ForceDestroy,
        result: &mut Result<CreateResult, Failure>,
    ) {
        let has_failed = result.is_err();
        let (Ok(CreateResult { id, properties }) | Err(Failure::InitFailed { id, properties, .. })) = result else {
            return;
        };
        let mut entry = self.new_entry(kind, urn, id, properties);
        previous.retain(|old| old.id != *id || !(entry.is_global() || is_same(&old.region, self.region)));
        entry.annotations.previous = previous;
        if !has_failed {
            entry.annotations.force_destroy = force_destroy.recorded();
        }
        self.record_location(&mut entry);
        self.record_spent(&mut entry);
        self.record_time(&mut entry, properties);
        if let Some(key) = self.written(&entry, properties, has_failed) {
            let keys = std::iter::once(key).chain(self.other_keys(&entry, properties));
            self.records.claims.created(urn.as_str(), id, keys);
        }
        self.annotate(entry, properties);
    }

    /// Annotates the result of an Update.
    pub(crate) fn after_update(
        self,
        mut entry: Entry,
        force_destroy: &ForceDestroy,
        result: &mut Result<Map, Failure>,
    ) {
        entry.annotations.force_destroy = match result {
            Err(Failure::InitFailed { inputs, .. }) => {
                let kept = force_destroy.after_failure(&entry.annotations);
                // If the inputs are empty, the engine keeps its old ones.
                if !inputs.is_empty() {
                    kept.clone().put(inputs);
                }
                kept.recorded()
            }
            _ => force_destroy.recorded(),
        };
        let has_failed = result.is_err();
        let (Ok(properties) | Err(Failure::InitFailed { properties, .. })) = result else { return };
        if !has_failed {
            self.found(&mut entry, properties);
        }
        self.written(&entry, properties, has_failed);
        entry.annotations.takeover = None;
        self.annotate(entry, properties);
    }

    /// Records a write, and returns the key of a Cloud Control resource.
    ///
    /// An update can change the id of an object or custom resource, so each of their writes claims it again.
    fn written(self, entry: &Entry, outputs: &Map, has_failed: bool) -> Option<Key> {
        let (key, instance) = entry.identity(outputs)?;
        if let Instance::Token(_) = instance {
            self.records.claims.add(key, Claim::Current(instance));
            return None;
        }
        self.records.steps.written(&entry.urn, &entry.id, has_failed);
        Some(key)
    }

    /// Returns the outputs after an Update that changes only annotations.
    pub(crate) fn annotated(self, mut entry: Entry, force_destroy: &ForceDestroy, mut outputs: Map) -> Map {
        entry.annotations.force_destroy = force_destroy.recorded();
        self.annotate(entry, &mut outputs);
        outputs
    }

    /// Annotates the result of a Read. An import has no entry yet.
    pub(crate) fn after_read(
        self,
        kind: Kind,
        urn: &Urn,
        mut entry: Option<Entry>,
        result: &mut Result<ReadResult, Failure>,
    ) {
        if let (Ok(Some(found)), Some(entry)) = (&*result, &mut entry) {
            self.found(entry, &found.properties);
        }
        // The error of a broken resource advises `--replace`. If that fails too, a revert must still find the originals.
        if let (Err(Failure::InitFailed { .. }), Some(entry)) = (&*result, &entry)
            && !entry.annotations.previous.is_empty()
        {
            self.step(urn, |step| step.originals.clone_from(&entry.annotations.previous));
        }
        let (Ok(Some(ReadFound { id, properties, inputs })) | Err(Failure::InitFailed { id, properties, inputs, .. })) =
            result
        else {
            return;
        };
        let entry = entry.unwrap_or_else(|| self.imported_entry(kind, urn, id, properties));
        if let Kind::Object = kind {
            object::record_owned_write(&self.records.uploads, urn, id, properties, inputs);
        }
        if entry.annotations.takeover.is_some() {
            annotations::mark_import_inputs(inputs);
        }
        self.annotate(entry, properties);
    }

    fn annotate(self, mut entry: Entry, outputs: &mut Map) {
        self.record_owner(&mut entry);
        entry.annotations.put(outputs, self.settings.is_region_secret);
    }

    fn step<T>(self, urn: &Urn, call: impl FnOnce(&mut Step) -> T) -> T {
        self.records.steps.with(urn.as_str(), call)
    }

    fn is_deployment(self) -> bool {
        self.records.claims.is_deployment()
    }

    /// Runs reads that only a revert or a change of region or account needs. Cancellation is an error, because a canceled
    /// read must not be mistaken for a failed one.
    async fn cancelable<T>(self, reads: impl Future<Output = T>) -> Result<T, Failure> {
        match self.cancellation.run_until_cancelled(Box::pin(reads)).await {
            Some(result) if !self.cancellation.is_cancelled() => Ok(result),
            _ => Err(Failure::Refused { code: Code::Canceled, message: "the call was canceled".to_owned() }),
        }
    }
}
