//! Handles Diff, Create, Read, Update and Delete.

use protocol::codec::encode;
use tokio_util::sync::CancellationToken;
use tonic::Status;
use value::Map;

use super::catalog::Kind;
use super::configured::Configured;
use super::run::Run;
use super::{Field, Provider, decode, diff, pb, status};
use crate::lifecycle::{CreateRequest, DeleteRequest, DiffRequest, Failure, ReadFound, ReadRequest, UpdateRequest};
use crate::model::tags;
use crate::published_sdk;
use crate::resources::custom::{self, CustomResource};
use crate::resources::object::{self, BucketObject};
use crate::state::checkpoint;
use crate::state::stored::StoredState;

impl Provider {
    pub(super) async fn diff_resource(&self, request: pb::DiffRequest) -> Result<pb::DiffResponse, Status> {
        let urn = decode::urn(&request.urn)?;
        let kind = self.kind(urn.type_token(), "Resource")?;
        let Sides { olds, old_inputs, news } = Sides::read(kind, &request.olds, &request.old_inputs, &request.news)?;
        let configured = self.run().configured.get();
        if let Some(configured) = &configured {
            let created_at = StoredState::creation_time(&olds);
            configured.journal.settle_unless_older(&request.urn, &request.id, created_at);
            configured.cloud.replacements.compared(&request.urn, &request.id);
            if let Some(created_at) = created_at
                && let Some(type_name) = kind.type_name(&olds)
            {
                configured.cloud.replacements.note_creation_time(type_name, &request.id, created_at);
            }
        }
        let journal = configured.as_ref().map(|configured| &*configured.journal);
        let diff = DiffRequest { id: request.id, urn, olds, news, old_inputs, ignore_changes: request.ignore_changes };
        let result = match kind {
            Kind::Standard(resource_type) => Ok(self.lifecycle(resource_type, configured.as_deref()).diff(&diff)),
            Kind::Extension(extension) => extension.diff(&diff, journal),
            Kind::Custom => custom::diff(&diff, &self.run().custom_owners),
            Kind::Object => object::diff(&diff),
        };
        let mut result =
            result.map_err(|failure| self.failed(failure, kind, &None, &[&request.news, &request.olds]))?;
        if let Kind::Standard(resource) = kind
            && configured.is_some_and(|configured| !configured.configuration.settings.default_tags.is_empty())
        {
            result.warnings.extend(tags::defaults::replacement_warning(*resource, &result.replaces));
        }
        result
            .warnings
            .extend(std::mem::take(&mut result.warnings_once).into_iter().filter(|text| self.run().once.is_new(text)));
        self.warn(&request.urn, &result.warnings).await;
        Ok(diff::result(&result))
    }

    pub(super) async fn create_resource(&self, request: pb::CreateRequest) -> Result<pb::CreateResponse, Status> {
        let urn = decode::urn(&request.urn)?;
        let configured = self.configured()?;
        let kind = self.kind(urn.type_token(), "Resource")?;
        let create = CreateRequest {
            urn,
            properties: decode::field(&request.properties, kind.input_decoding(), "malformed resource inputs")?,
            timeout: decode::timeout(request.timeout),
            reads_first: false,
            preview: request.preview,
        };
        let _entry = (!request.preview).then(|| self.inflight.enter("Create", &request.urn));
        let result = match kind {
            Kind::Standard(resource_type) => {
                self.lifecycle(resource_type, Some(&configured)).create(create, &configured.cloud).await
            }
            Kind::Extension(extension) => Box::pin(extension.create(create, &configured.cloud)).await,
            Kind::Custom => Box::pin(custom_resource(&self.run(), &self.shutdown, &configured).create(create)).await,
            Kind::Object => Box::pin(bucket_object(&self.run(), &configured).create(create)).await,
        };
        if let Err(Failure::Refused { .. }) = result {
            configured.cloud.replacements.not_created(&request.urn);
        }
        let result =
            result.map_err(|failure| self.failed(failure, kind, &request.properties, &[&request.properties]))?;
        Ok(pb::CreateResponse {
            id: result.id,
            properties: Some(encode(&result.properties, kind.encoding())),
            refresh_before_update: false,
        })
    }

    pub(super) async fn read_resource(&self, request: pb::ReadRequest) -> Result<pb::ReadResponse, Status> {
        let urn = decode::urn(&request.urn)?;
        let configured = self.configured()?;
        let kind = self.kind(urn.type_token(), "Resource")?;
        let read = ReadRequest {
            id: request.id,
            urn,
            properties: decode::optional(&request.properties, kind.decoding(), "malformed recorded state")?,
            inputs: decode::optional(&request.inputs, kind.decoding(), "malformed recorded inputs")?,
            timeout: decode::timeout(request.timeout),
        };
        let requested_id = read.id.clone();
        let created_at = read.properties.as_ref().and_then(StoredState::creation_time);
        let is_import = read.properties.as_ref().and_then(checkpoint::inputs).is_none()
            && read.inputs.as_ref().is_none_or(Map::is_empty);
        let _entry = self.inflight.enter("Read", &request.urn);
        let mut result = match kind {
            Kind::Standard(resource_type) => {
                self.lifecycle(resource_type, Some(&configured)).read(read, &configured.cloud).await
            }
            Kind::Extension(extension) => {
                Box::pin(self.cancelable(extension.read(read, &configured.cloud, &configured.services))).await
            }
            Kind::Custom => custom::read(read),
            Kind::Object => Box::pin(bucket_object(&self.run(), &configured).read(read)).await,
        };
        if let (Kind::Standard(resource_type), Ok(Some(found))) = (kind, &mut result)
            && is_import
            && self.serves_published_sdk
            && !published_sdk::is_yaml_project()
        {
            let warning = published_sdk::import::omit_missing(*resource_type, &mut found.inputs);
            self.warn(&request.urn, warning.as_slice()).await;
        }
        if let Ok(Some(ReadFound { id, .. })) | Err(Failure::InitFailed { id, .. }) = &result {
            configured.journal.settle_unless_older(&request.urn, id, created_at);
        } else if result.is_ok() {
            // The resource is gone, so creating it again orphans nothing.
            configured.journal.confirm(&request.urn, &requested_id);
        }
        let result = result
            .map_err(|failure| self.failed(failure, kind, &request.inputs, &[&request.inputs, &request.properties]))?;
        Ok(match result {
            // An empty response means "not found". The journal entry of an unanswered create stays, because it may
            // still be running and the engine will create the resource again.
            None => pb::ReadResponse::default(),
            Some(found) => pb::ReadResponse {
                id: found.id,
                properties: Some(encode(&found.properties, kind.encoding())),
                inputs: Some(encode(&found.inputs, kind.encoding())),
                refresh_before_update: false,
            },
        })
    }

    pub(super) async fn update_resource(&self, request: pb::UpdateRequest) -> Result<pb::UpdateResponse, Status> {
        let urn = decode::urn(&request.urn)?;
        let configured = self.configured()?;
        let kind = self.kind(urn.type_token(), "Resource")?;
        let Sides { olds, old_inputs, news } = Sides::read(kind, &request.olds, &request.old_inputs, &request.news)?;
        configured.journal.settle(&request.urn, &request.id);
        let update = UpdateRequest {
            id: request.id,
            urn,
            olds,
            news,
            old_inputs,
            ignore_changes: request.ignore_changes,
            timeout: decode::timeout(request.timeout),
            reads_first: false,
            preview: request.preview,
        };
        let _entry = (!request.preview).then(|| self.inflight.enter("Update", &request.urn));
        let result = match kind {
            Kind::Standard(resource_type) => {
                self.lifecycle(resource_type, Some(&configured)).update(update, &configured.cloud).await
            }
            Kind::Extension(extension) => {
                Box::pin(extension.update(update, &configured.journal, &configured.cloud)).await
            }
            Kind::Custom => Box::pin(custom_resource(&self.run(), &self.shutdown, &configured).update(update)).await,
            Kind::Object => Box::pin(bucket_object(&self.run(), &configured).update(update)).await,
        };
        let outputs = result.map_err(|failure| {
            self.failed(failure, kind, &request.old_inputs, &[&request.news, &request.old_inputs, &request.olds])
        })?;
        Ok(pb::UpdateResponse { properties: Some(encode(&outputs, kind.encoding())), refresh_before_update: false })
    }

    pub(super) async fn delete_resource(&self, request: pb::DeleteRequest) -> Result<(), Status> {
        let urn = decode::urn(&request.urn)?;
        let configured = self.configured()?;
        let kind = self.kind(urn.type_token(), "Resource")?;
        if configured.cloud.replacements.is_current_unknown(&request.urn) {
            return Err(Status::failed_precondition(format!(
                "{} was not deleted: the replacement failed, and the current resource may have the same identifier; run \
                 `pulumi up` without `--replace` to finish the clean-up",
                request.id
            )));
        }
        // A standard resource needs only its identifier, so malformed state does not prevent its deletion.
        let delete = DeleteRequest {
            id: request.id.clone(),
            urn,
            timeout: decode::timeout(request.timeout),
            secrets: status::all_secrets(&[&request.old_inputs, &request.properties]),
        };
        let _entry = self.inflight.enter("Delete", &request.urn);
        let state = || decode::field(&request.properties, decode::RECORDED, "malformed recorded state");
        let inputs = || decode::field(&request.old_inputs, decode::RECORDED, "malformed recorded inputs");
        let deleted = match kind {
            Kind::Standard(resource_type) => {
                self.lifecycle(resource_type, Some(&configured))
                    .delete(delete, &state().unwrap_or_default(), &configured.cloud)
                    .await
            }
            Kind::Extension(extension) => {
                Box::pin(extension.delete(delete, &state()?, &inputs()?, &configured.cloud)).await
            }
            Kind::Custom => {
                Box::pin(custom_resource(&self.run(), &self.shutdown, &configured).delete(
                    delete,
                    &state()?,
                    &inputs()?,
                ))
                .await
            }
            Kind::Object => Box::pin(bucket_object(&self.run(), &configured).delete(delete, &state()?)).await,
        };
        deleted.map_err(|failure| self.failed(failure, kind, &None, &[&request.old_inputs, &request.properties]))?;
        configured.journal.settle(&request.urn, &request.id);
        Ok(())
    }

    /// The status of a failed resource operation; see [`status::failure`].
    fn failed(&self, failure: Failure, kind: Kind, request_inputs: &Field, request: &[&Field]) -> Status {
        let failure = match kind {
            Kind::Standard(resource_type) => self.knowledge.with_offering_regions(failure, *resource_type),
            Kind::Extension(_) | Kind::Custom | Kind::Object => failure,
        };
        status::failure(failure, request_inputs, request)
    }
}

fn custom_resource<'a>(
    run: &'a Run,
    shutdown: &'a CancellationToken,
    configured: &'a Configured,
) -> CustomResource<'a> {
    CustomResource {
        services: &configured.services,
        cloud: &configured.cloud,
        cancellation: &run.operations,
        shutdown,
        journal: &configured.journal,
        owners: &run.custom_owners,
    }
}

fn bucket_object<'a>(run: &'a Run, configured: &'a Configured) -> BucketObject<'a> {
    BucketObject {
        services: &configured.services,
        cloud: &configured.cloud,
        cancellation: &run.operations,
        uploads: &configured.journal.uploads,
    }
}

/// The decoded state and inputs of a Diff or Update.
struct Sides {
    olds: Map,
    /// The inputs that the engine recorded. They are essential only for a state without a checkpoint.
    old_inputs: Option<Map>,
    news: Map,
}

impl Sides {
    fn read(kind: Kind, olds: &Field, old_inputs: &Field, news: &Field) -> Result<Self, Status> {
        const MALFORMED_STATE: &str = "diff failed because malformed resource inputs";
        let options = kind.input_decoding();
        let olds = decode::field(olds, options, MALFORMED_STATE)?;
        let news = decode::field(news, options, "failed to parse inputs for update")?;
        let old_inputs = match checkpoint::inputs(&olds) {
            // The checkpoint already shows that nothing changed, so the engine's copy is not decoded.
            Some(recorded) if *recorded == news => None,
            Some(_) => decode::optional(old_inputs, options, MALFORMED_STATE).unwrap_or_default(),
            None => decode::optional(old_inputs, options, MALFORMED_STATE)?,
        };
        Ok(Self { olds, old_inputs, news })
    }
}
