//! Handles Diff, Create, Read, Update and Delete.

use aws::Clients;
use lifecycle::diagnostics::commands::Pulumi;
use lifecycle::model::requests::{
    Code, CreateRequest, DeleteRequest, DiffRequest, Failure, ReadFound, ReadRequest, UpdateRequest,
};
use lifecycle::model::tags;
use lifecycle::state::credentials;
use lifecycle::state::stored::{StoredState, listed};
use lifecycle::step::{DiffKind, Step};
use protocol::codec::encode;
use tonic::Status;
use value::Map;

use super::configured::Configured;
use super::resolved::{Resolved, Stored};
use super::run::Run;
use super::sides::{Call, Sides};
use super::{Field, Provider, decode, diff, pb, status};
use crate::published_sdk;
use crate::resources::Kind;
use crate::resources::custom::{self, CustomResource};
use crate::resources::object::{self, BucketObject};
use crate::stack::{self, DeleteAction, Emptying, ForceDestroy, imports};

impl Provider {
    pub(super) async fn diff_resource(&self, mut request: pb::DiffRequest) -> Result<pb::DiffResponse, Status> {
        let urn = decode::urn(&request.urn)?;
        let stored = Stored::take(&mut request.news, &mut request.olds, &mut request.old_inputs);
        let resolved = self.resolve(&urn, "Resource", stored).await?;
        let kind = resolved.kind;
        let Sides { olds, old_inputs, news, annotations, force_destroy } =
            Sides::decode(Call::Diff, kind, &request.olds, &request.old_inputs, &request.news)?;

        let run = self.run();
        let configured = run.configured.get();
        let records = configured.as_deref().map(Configured::records);
        run.remember_id(kind, &urn, &request.id);
        let mut diff =
            DiffRequest { id: request.id, urn, olds, news, old_inputs, ignore_changes: request.ignore_changes };
        run.unimported.note(&diff);
        let has_answers = configured.as_ref().is_some_and(|configured| {
            let clients = |region: &str| self.clients(configured, region);
            let stack = configured.stack(&run, &clients);
            stack.classify(&diff) == DiffKind::Program
                && stack
                    .apply_answers(kind, &diff.urn, &mut diff.olds, &diff.news, &diff.ignore_changes, None)
                    .is_changed
        });

        let failed = |failure| self.failed(failure, &resolved, &None, &[&request.news, &request.olds]);
        let result = match kind {
            Kind::Standard(resource_type) => Ok(resolved.lifecycle(resource_type, configured.as_deref()).diff(&diff)),
            Kind::Extension(extension) => {
                Box::pin(extension.diff(&diff, records, self.sources(&run, configured.as_deref()))).await
            }
            Kind::Custom => custom::diff(&diff),
            Kind::Object => object::diff(&diff),
        };
        let mut result = result.map_err(failed)?;
        force_destroy.plan(&annotations, &mut result);
        result.record_only |= has_answers;

        if let Some(configured) = &configured {
            configured.records.journal.settle_unless_older(
                &request.urn,
                &diff.id,
                StoredState::creation_time(&diff.olds),
            );
            if let Kind::Standard(resource) = kind
                && !configured.configuration.settings.default_tags.is_empty()
            {
                result.warnings.extend(tags::defaults::replacement_warning(*resource, &result.replaces));
            }
            configured.identify(&run).await;
            let clients = |region: &str| self.clients(configured, region);
            let stack = configured.stack(&run, &clients);
            let pulumi = stack.classify(&diff).pulumi(&diff.urn);
            let entry =
                stack.entry(kind, &diff.urn, &diff.id, &diff.olds, annotations, pulumi).await.map_err(failed)?;
            stack.plan(entry, &diff, &mut result).await.map_err(failed)?;
        }

        result
            .warnings
            .extend(std::mem::take(&mut result.warnings_once).into_iter().filter(|text| run.once.is_new(text)));
        self.warn(&request.urn, &result.warnings).await;
        if let Kind::Standard(resource_type) = kind {
            diff::hide_secret_keys(&mut result, resource_type, [Some(&diff.news), diff.old_inputs.as_ref()]);
        }
        Ok(diff::result(&result))
    }

    pub(super) async fn create_resource(&self, mut request: pb::CreateRequest) -> Result<pb::CreateResponse, Status> {
        let urn = decode::urn(&request.urn)?;
        let (run, configured) = (self.run(), self.configured()?);
        let stored = Stored::take(&mut request.properties, &mut None, &mut None);
        let resolved = self.resolve(&urn, "Resource", stored).await?;
        let kind = resolved.kind;
        configured.records.steps.with(&request.urn, Step::started);
        run.unimported.check_create(&urn).map_err(|failure| status::failure(failure, &None, &[]))?;
        self.admit_create(&run, &configured, &urn).await?;

        let mut create = CreateRequest {
            urn: urn.clone(),
            properties: decode::field(&request.properties, kind.input_decoding(), "malformed resource inputs")?,
            timeout: decode::timeout(request.timeout),
            preview: request.preview,
        };
        let force_destroy = ForceDestroy::take(kind, &mut create.properties);
        listed::unmark(&mut create.properties);

        let _entry = (!request.preview).then(|| self.inflight.enter("Create", &request.urn));
        let target = Target {
            run: &run,
            configured: &configured,
            clients: &configured.home,
            region: &configured.session.region,
        };
        if !request.preview {
            configured.identify(&run).await;
        }
        let clients = |region: &str| self.clients(&configured, region);
        let stack = configured.stack(&run, &clients);
        stack.note_deployment(&urn);

        let mut previous = Vec::new();
        let mut result = match kind {
            Kind::Standard(resource_type) => {
                stack
                    .create(resource_type, resolved.lifecycle(resource_type, Some(&configured)), create, &mut previous)
                    .await
            }
            Kind::Extension(extension) => {
                Box::pin(extension.create(create, &*configured.records, &configured.home.cloud)).await
            }
            Kind::Custom => Box::pin(self.custom_resource(target).create(create)).await,
            Kind::Object => Box::pin(target.bucket_object().create(create)).await,
        };

        if !request.preview {
            stack.after_create(kind, &urn, previous, &force_destroy, &mut result);
        }
        let result =
            result.map_err(|failure| self.failed(failure, &resolved, &request.properties, &[&request.properties]))?;
        if !request.preview {
            configured.records.steps.with(&request.urn, Step::succeeded);
        }
        run.remember_id(kind, &urn, &result.id);

        Ok(pb::CreateResponse {
            id: result.id,
            properties: Some(encode(&result.properties, kind.encoding())),
            refresh_before_update: false,
        })
    }

    pub(super) async fn read_resource(&self, mut request: pb::ReadRequest) -> Result<pb::ReadResponse, Status> {
        let urn = decode::urn(&request.urn)?;
        let (run, configured) = (self.run(), self.configured()?);
        let stored = Stored::take(&mut None, &mut request.properties, &mut request.inputs);
        let mut resolved = self.resolve(&urn, "Resource", stored).await?;
        let kind = resolved.kind;
        let mut read = ReadRequest {
            id: request.id.clone(),
            urn: urn.clone(),
            properties: decode::optional(&request.properties, kind.decoding(), "malformed recorded state")?,
            inputs: decode::optional(&request.inputs, kind.decoding(), "malformed recorded inputs")?,
            timeout: decode::timeout(request.timeout),
        };
        let is_import = imports::is_import(&read);
        let reads_entry = imports::reads_entry(&read);
        let force_destroy = read.inputs.as_mut().map(|inputs| ForceDestroy::take(kind, inputs));
        // Without the registry, the refresh keeps the inputs that the type lacks.
        if let Some(inputs) = &read.inputs {
            resolved.cover(&urn, &Map::new(), inputs).await;
        }
        let kind = resolved.kind;
        let failed =
            |failure| self.failed(failure, &resolved, &request.inputs, &[&request.inputs, &request.properties]);

        let created_at = read.properties.as_ref().and_then(StoredState::creation_time);
        let is_import_step = is_import && !reads_entry;
        if is_import_step {
            configured.records.steps.with(&request.urn, Step::started);
        }

        configured.identify(&run).await;
        let clients = |region: &str| self.clients(&configured, region);
        let stack = configured.stack(&run, &clients);
        let was_listed = read.inputs.as_ref().is_some_and(listed::is_marked);
        let mut entry = None;
        if reads_entry && let Some(outputs) = &mut read.properties {
            let annotations = imports::take_annotations(kind, outputs, read.inputs.as_mut());
            let located = stack.entry(kind, &urn, &request.id, outputs, annotations, Pulumi::UNKNOWN_STACK).await;
            stack.note_refresh(entry.insert(located.map_err(failed)?), created_at);
        }

        let region = entry.as_ref().map_or(stack.region, stack::Entry::region);
        let clients = self.clients(&configured, region);
        let _entry = self.inflight.enter("Read", &request.urn);
        let mut result = match kind {
            Kind::Standard(resource_type) => {
                resolved.lifecycle(resource_type, Some(&configured)).read(read, &clients.cloud).await
            }
            Kind::Extension(extension) => {
                let sources = self.sources(&run, Some(&configured));
                Box::pin(self.cancelable(extension.read(read, &*configured.records, &clients.cloud, sources))).await
            }
            Kind::Custom => custom::read(read),
            Kind::Object => {
                Box::pin(
                    Target { run: &run, configured: &configured, clients: &clients, region }.bucket_object().read(read),
                )
                .await
            }
        };

        if let (Kind::Standard(resource_type), Ok(Some(found))) = (kind, &mut result)
            && is_import
            && let Some(sdk) = &self.published_sdk
            && !published_sdk::is_yaml_project()
        {
            let warning = published_sdk::import::omit_missing(sdk, urn.type_token(), *resource_type, &mut found.inputs);
            self.warn(&request.urn, warning.as_slice()).await;
        }
        if entry.is_some()
            && let Some(force_destroy) = force_destroy
            && let Ok(Some(ReadFound { inputs, .. })) | Err(Failure::InitFailed { inputs, .. }) = &mut result
        {
            force_destroy.put(inputs);
        }

        // A refresh without drift changes no input.
        if let (Kind::Standard(it), Ok(Some(ReadFound { properties, inputs, .. })), true) =
            (kind, &mut result, was_listed)
            && listed::unverified(it.cfn_type(), properties).is_empty()
        {
            listed::mark(it.cfn_type(), inputs);
        }

        if matches!(result, Ok(None))
            && let Some(dropped) = entry.take()
        {
            stack.check_absence(&dropped).map_err(failed)?;
            self.warn(&request.urn, &stack.dropped(dropped)).await;
        } else if entry.is_some() || is_import {
            stack.after_read(kind, &urn, entry, &mut result);
        }

        if let Ok(Some(ReadFound { id, .. })) | Err(Failure::InitFailed { id, .. }) = &result {
            configured.records.journal.settle_unless_older(&request.urn, id, created_at);
            run.remember_id(kind, &urn, id);
        } else if result.is_ok() {
            // The resource is gone, so creating it again orphans nothing.
            configured.records.journal.confirm(&request.urn, &request.id);
        }
        if is_import_step && matches!(result, Ok(Some(_))) {
            configured.records.steps.with(&request.urn, Step::succeeded);
        }
        // `lumirpc` reads without a state also to refresh.
        if is_import_step && matches!(result, Ok(None)) && !self.is_lumi {
            self.warn(&request.urn, stack.nothing_to_import(kind, &request.id).as_slice()).await;
        }

        Ok(match result.map_err(failed)? {
            // An empty response means "not found". The journal entry of an unanswered create stays, because it may
            // still be running and the engine will create the resource again.
            None => pb::ReadResponse::default(),
            Some(found) => pb::ReadResponse {
                id: found.id,
                properties: Some(encode(&found.properties, kind.encoding())),
                inputs: Some(resolved.attach(encode(&found.inputs, kind.encoding()))),
                refresh_before_update: false,
            },
        })
    }

    pub(super) async fn update_resource(&self, mut request: pb::UpdateRequest) -> Result<pb::UpdateResponse, Status> {
        let urn = decode::urn(&request.urn)?;
        let (run, configured) = (self.run(), self.configured()?);
        let stored = Stored::take(&mut request.news, &mut request.olds, &mut request.old_inputs);
        let resolved = self.resolve(&urn, "Resource", stored).await?;
        let kind = resolved.kind;
        configured.records.steps.with(&request.urn, Step::started);
        // The retry that an error hook asks for carries the old outputs again, which lack the record of the failure.
        if let Some(outputs) = configured.records.steps.with(&request.urn, |step| step.failed_outputs(&request.id)) {
            request.olds = Some(encode(&outputs, kind.encoding()));
        }

        // The Update of a skipped dependent must claim its entry, although no Check has inlined the assets in its inputs.
        let sides = |news| Sides::decode(Call::Update, kind, &request.olds, &request.old_inputs, news);
        let (Sides { mut olds, old_inputs, news, annotations, force_destroy }, decoded) = match sides(&request.news) {
            Ok(sides) => (sides, Ok(())),
            Err(error) => (sides(&None)?, Err(error)),
        };
        let failed = |failure| {
            self.failed(failure, &resolved, &request.old_inputs, &[&request.news, &request.old_inputs, &request.olds])
        };

        configured.records.journal.settle(&request.urn, &request.id);
        configured.identify(&run).await;
        let clients = |region: &str| self.clients(&configured, region);
        let stack = configured.stack(&run, &clients);
        stack.note_deployment(&urn);
        let is_toggled = force_destroy.change(&annotations).is_some();
        let pulumi = Pulumi::for_step(&urn);
        let entry = stack.entry(kind, &urn, &request.id, &olds, annotations, pulumi).await.map_err(failed)?;
        stack.claim(&entry, &olds, true);
        decoded?;
        stack.check_owner(&entry, "updated").map_err(failed)?;

        // A preview that goes on after its question must not also warn of a removal.
        let answered = stack.apply_answers(kind, &urn, &mut olds, &news, &request.ignore_changes, Some(true));
        if let Some(message) = answered.question {
            let error = failed(Failure::Refused { code: Code::FailedPrecondition, message });
            if !request.preview || run.questions.is_last().await {
                return Err(error);
            }
            self.warn(&request.urn, &[error.message().to_owned()]).await;
        }

        let update = UpdateRequest {
            id: request.id,
            urn,
            olds,
            news,
            old_inputs,
            ignore_changes: request.ignore_changes,
            timeout: decode::timeout(request.timeout),
            preview: request.preview,
        };
        let respond = |outputs: &Map| {
            if !request.preview {
                configured.records.steps.with(&request.urn, Step::succeeded);
            }
            Ok(pb::UpdateResponse { properties: Some(encode(outputs, kind.encoding())), refresh_before_update: false })
        };

        if let Kind::Standard(resource_type) = kind
            && (is_toggled || entry.has_new_region || answered.is_changed)
            && resolved.lifecycle(resource_type, Some(&configured)).has_nothing_to_apply(&update)
        {
            let mut outputs = stack.annotated(entry, &force_destroy, update.olds);
            credentials::mark(resource_type.cfn_type(), &mut outputs);
            return respond(&outputs);
        }

        let _entry = (!request.preview).then(|| self.inflight.enter("Update", &request.urn));
        let clients = self.clients(&configured, entry.region());
        if !request.preview {
            clients.cloud.note_roles(&request.urn, &update.news);
        }
        let target = Target { run: &run, configured: &configured, clients: &clients, region: entry.region() };
        let mut result = match kind {
            Kind::Standard(resource_type) => {
                resolved.lifecycle(resource_type, Some(&configured)).update(update, &clients.cloud).await
            }
            Kind::Extension(extension) => {
                let sources = self.sources(&run, Some(&configured));
                Box::pin(extension.update(update, &*configured.records, &clients.cloud, sources)).await
            }
            Kind::Custom => Box::pin(self.custom_resource(target).update(update)).await,
            Kind::Object => Box::pin(target.bucket_object().update(update)).await,
        };

        if !request.preview {
            stack.after_update(entry, &force_destroy, &mut result);
        }
        if let (Err(Failure::InitFailed { id, properties, .. }), true) =
            (&result, configured.records.claims.is_deployment())
        {
            configured
                .records
                .steps
                .with(&request.urn, |step| step.failed_update = Some((id.clone(), properties.clone())));
        }
        respond(&result.map_err(failed)?)
    }

    pub(super) async fn delete_resource(&self, mut request: pb::DeleteRequest) -> Result<(), Status> {
        let urn = decode::urn(&request.urn)?;
        let (run, configured) = (self.run(), self.configured()?);
        let stored = Stored::take(&mut None, &mut request.properties, &mut request.old_inputs);
        let resolved = self.resolve(&urn, "Resource", stored).await?;
        let kind = resolved.kind;
        let failed = |failure| self.failed(failure, &resolved, &None, &[&request.old_inputs, &request.properties]);

        let mut state = match (kind, decode::field(&request.properties, decode::RECORDED, "malformed recorded state")) {
            // A standard resource needs only its identifier, so malformed state does not prevent its deletion.
            (Kind::Standard(_), state) => state.unwrap_or_default(),
            (_, state) => state?,
        };
        let inputs = || decode::field(&request.old_inputs, decode::RECORDED, "malformed recorded inputs");
        let mut supplied = if imports::needs_engine_inputs(kind, &state) { inputs().ok() } else { None };
        let annotations = imports::take_annotations(kind, &mut state, supplied.as_mut());

        configured.identify(&run).await;
        let clients = |region: &str| self.clients(&configured, region);
        let stack = configured.stack(&run, &clients);
        let pulumi = Pulumi::UNKNOWN_STACK;
        let entry = stack.entry(kind, &urn, &request.id, &state, annotations, pulumi).await.map_err(failed)?;
        let old_inputs = || inputs().unwrap_or_default();
        let action = Box::pin(stack.decide_delete(&entry, &state, &old_inputs)).await;
        if let DeleteAction::Skip { warning } = action.map_err(failed)? {
            self.warn(&request.urn, &[warning]).await;
            configured.records.journal.settle(&request.urn, &request.id);
            return Ok(());
        }
        self.warn(&request.urn, stack.deletion_elsewhere(&entry).as_slice()).await;

        let delete = DeleteRequest {
            id: request.id.clone(),
            urn,
            timeout: decode::timeout(request.timeout),
            secrets: status::all_secrets(&[&request.old_inputs, &request.properties]),
        };
        let _entry = self.inflight.enter("Delete", &request.urn);
        let clients = self.clients(&configured, entry.region());
        let target = Target { run: &run, configured: &configured, clients: &clients, region: entry.region() };
        let deleted = match kind {
            Kind::Standard(resource_type) => {
                let lifecycle = resolved.lifecycle(resource_type, Some(&configured));
                // Malformed inputs cannot request the emptying, and `lumirpc` sends none.
                if let Some(container) = entry.container()
                    && !self.is_lumi
                    && let Ok(inputs) = inputs()
                {
                    let (session, cancellation) = (&*configured.session, &run.operations);
                    let emptying = Emptying { container, entry: &entry, clients: &clients, session, cancellation };
                    Box::pin(emptying.delete(lifecycle, delete, &state, &inputs)).await
                } else {
                    lifecycle.delete(delete, &state, &clients.cloud).await.map_err(|failed| failed.failure)
                }
            }
            Kind::Extension(extension) => Box::pin(extension.delete(delete, &state, &inputs()?, &clients.cloud)).await,
            Kind::Custom => Box::pin(self.custom_resource(target).delete(delete, &state, &inputs()?)).await,
            Kind::Object => Box::pin(target.bucket_object().delete(delete, &state)).await,
        };
        deleted.map_err(failed)?;

        stack.deleted(&entry);
        configured.records.journal.settle(&request.urn, &request.id);
        Ok(())
    }

    fn custom_resource<'a>(&'a self, Target { run, configured, clients, region }: Target<'a>) -> CustomResource<'a> {
        CustomResource {
            services: &clients.services,
            cloud: &clients.cloud,
            cancellation: &run.operations,
            shutdown: &self.shutdown,
            records: &configured.records,
            region,
        }
    }

    /// The status of a failed resource operation; see [`status::failure`].
    fn failed(&self, failure: Failure, resolved: &Resolved<'_>, inputs: &Field, request: &[&Field]) -> Status {
        let failure = match resolved.kind {
            Kind::Standard(resource_type) => {
                let failure = status::without_secret_keys(failure, resource_type, request);
                match self.configured() {
                    Ok(it) => self.catalog.with_offering_regions(failure, *resource_type, &it.session.region),
                    Err(_) => failure,
                }
            }
            Kind::Extension(_) | Kind::Custom | Kind::Object => failure,
        };
        resolved.attach_to_error(status::failure(failure, inputs, request))
    }
}

/// Where an operation runs.
#[derive(Clone, Copy)]
struct Target<'a> {
    run: &'a Run,
    configured: &'a Configured,
    clients: &'a Clients,
    region: &'a str,
}

impl<'a> Target<'a> {
    fn bucket_object(self) -> BucketObject<'a> {
        BucketObject {
            services: &self.clients.services,
            cloud: &self.clients.cloud,
            cancellation: &self.run.operations,
            uploads: &self.configured.records.uploads,
            claims: &self.configured.records.claims,
        }
    }
}
