//! Decodes Diff, Create, Read, Update and Delete for the [stack](crate::stack), and encodes their results.

use lifecycle::Failure;
use lifecycle::state::{InputMarks, Placement, StateEntry};
use protocol::codec::encode;
use tonic::Status;
use value::{Map, Urn};

use super::resolved::{Resolved, Stored};
use super::{Field, Provider, decode, diff, pb, status};
use crate::published_sdk;
use crate::resources::{Implementation, Kind};
use crate::stack::{Call, Change, Inputs, Outcome, Read, Recorded};

const MALFORMED_STATE: &str = "diff failed because malformed resource inputs";
const MALFORMED_INPUTS: &str = "failed to parse inputs for update";

impl Provider {
    pub(super) async fn diff_resource(&self, mut request: pb::DiffRequest) -> Result<pb::DiffResponse, Status> {
        let urn = decode::urn(&request.urn)?;
        let stored = Stored::take(&mut request.news, &mut request.olds, &mut request.old_inputs);
        let resolved = self.resolve(&urn, "Resource", stored).await?;
        let kind = resolved.kind;
        let mut recorded = Recorded::decode(decode::field(&request.olds, kind.input_decoding(), MALFORMED_STATE)?);
        let news = inputs(kind, &request.news, MALFORMED_INPUTS)?;
        // The checkpoint of most resources shows that nothing has changed, so the engine's copy is not decoded.
        if !recorded.state.is_current(&news.values) || recorded.needs_engine_inputs(kind) {
            recorded = with_old_inputs(recorded, kind, &request.old_inputs)?;
        }

        let (run, connection) = (self.run(), self.connection().ok());
        let call = call(resolved.implementation(&run, connection.as_ref()), urn, request.id, 0.0, false);
        let change = Change::new(recorded, news, request.ignore_changes);
        let planned = run.memory.diff(connection.as_ref().map(|it| it.stack()), call, change).await;
        let (diff, mut result) = self.result(planned, &resolved, &[&request.news, &request.olds])?;

        let once = std::mem::take(&mut result.warnings_once);
        result.warnings.extend(once.into_iter().filter(|text| run.once.is_new(text)));
        self.warn(&request.urn, &result.warnings).await;
        if let Kind::Standard(resource_type) = kind {
            diff::hide_secret_keys(&mut result, resource_type, [Some(&diff.news), diff.old_inputs.as_ref()]);
        }
        Ok(diff::result(&result))
    }

    pub(super) async fn create_resource(&self, mut request: pb::CreateRequest) -> Result<pb::CreateResponse, Status> {
        let (urn, connection) = (decode::urn(&request.urn)?, self.connection()?);
        let stored = Stored::take(&mut request.properties, &mut None, &mut None);
        let resolved = self.resolve(&urn, "Resource", stored).await?;
        connection.stack().begin_create(&urn).await.map_err(|failure| status::failure(failure, &[]))?;
        let inputs = inputs(resolved.kind, &request.properties, "malformed resource inputs")?;

        let implementation = resolved.implementation(&connection.run, Some(&connection));
        let call = call(implementation, urn, String::new(), request.timeout, request.preview);
        let outcome = connection.stack().create(call, inputs).await;
        let (created, placement) = self.outcome(Ok(outcome), &resolved, &request.properties, &[&request.properties])?;
        let properties = outputs(resolved.kind, created.state, placement);
        Ok(pb::CreateResponse { id: created.id, properties, refresh_before_update: false })
    }

    pub(super) async fn read_resource(&self, mut request: pb::ReadRequest) -> Result<pb::ReadResponse, Status> {
        let (urn, connection) = (decode::urn(&request.urn)?, self.connection()?);
        let stored = Stored::take(&mut None, &mut request.properties, &mut request.inputs);
        let mut resolved = self.resolve(&urn, "Resource", stored).await?;
        let read = Read::decode(
            resolved.kind,
            decode::field(&request.properties, resolved.kind.decoding(), "malformed recorded state")?,
            decode::optional(&request.inputs, resolved.kind.decoding(), "malformed recorded inputs")?,
        );
        // Without the registry, the refresh keeps the inputs that the type lacks.
        if let Some(inputs) = &read.inputs {
            resolved.cover(&urn, &Map::new(), &inputs.values).await;
        }

        let (kind, is_import) = (resolved.kind, read.is_import);
        let implementation = resolved.implementation(&connection.run, Some(&connection));
        let outcome =
            connection.stack().read(call(implementation, urn.clone(), request.id, request.timeout, false), read).await;
        let fields = [&request.inputs, &request.properties];
        // An empty response means "not found".
        let (Some(mut found), placement) = self.outcome(outcome, &resolved, &request.inputs, &fields)? else {
            return Ok(pb::ReadResponse::default());
        };

        if let (Kind::Standard(resource_type), Some(sdk), true) = (kind, &self.published_sdk, is_import)
            && !published_sdk::is_yaml_project()
        {
            let warning = published_sdk::import::omit_missing(sdk, urn.type_token(), *resource_type, &mut found.inputs);
            self.warn(&request.urn, warning.as_slice()).await;
        }
        Ok(pb::ReadResponse {
            id: found.id,
            properties: outputs(kind, found.state, placement),
            inputs: Some(resolved.attach(encode(&found.inputs, kind.encoding()))),
            refresh_before_update: false,
        })
    }

    pub(super) async fn update_resource(&self, mut request: pb::UpdateRequest) -> Result<pb::UpdateResponse, Status> {
        let (urn, connection) = (decode::urn(&request.urn)?, self.connection()?);
        let stored = Stored::take(&mut request.news, &mut request.olds, &mut request.old_inputs);
        let resolved = self.resolve(&urn, "Resource", stored).await?;
        let (kind, stack) = (resolved.kind, connection.stack());
        if let Some(outputs) = stack.begin_update(&urn, &request.id) {
            request.olds = Some(encode(&outputs, kind.encoding()));
        }
        let recorded = Recorded::decode(decode::field(&request.olds, kind.input_decoding(), MALFORMED_STATE)?);
        let recorded = with_old_inputs(recorded, kind, &request.old_inputs)?;

        let implementation = resolved.implementation(&connection.run, Some(&connection));
        let call = call(implementation, urn, request.id, request.timeout, request.preview);
        let fields = [&request.news, &request.old_inputs, &request.olds];
        let news = match inputs(kind, &request.news, MALFORMED_INPUTS) {
            Ok(news) => news,
            Err(error) => {
                return self.result(stack.claim_for_update(&call, recorded).await, &resolved, &fields).and(Err(error));
            }
        };
        let hide = |message| status::hide(message, kind, &fields);
        let outcome = stack.update(call, Change::new(recorded, news, request.ignore_changes), &hide).await;
        let (state, placement) = self.outcome(outcome, &resolved, &request.old_inputs, &fields)?;
        Ok(pb::UpdateResponse { properties: outputs(kind, state, placement), refresh_before_update: false })
    }

    pub(super) async fn delete_resource(&self, mut request: pb::DeleteRequest) -> Result<(), Status> {
        let (urn, connection) = (decode::urn(&request.urn)?, self.connection()?);
        let stored = Stored::take(&mut None, &mut request.properties, &mut request.old_inputs);
        let resolved = self.resolve(&urn, "Resource", stored).await?;
        let kind = resolved.kind;
        let mut recorded =
            match (kind, decode::field(&request.properties, decode::RECORDED, "malformed recorded state")) {
                // A standard resource needs only its identifier, so malformed state does not prevent its deletion.
                (Kind::Standard(_), outputs) => Recorded::decode(outputs.unwrap_or_default()),
                (_, outputs) => Recorded::decode(outputs?),
            };
        let marked = || decode::field(&request.old_inputs, decode::RECORDED, "malformed recorded inputs");
        if recorded.needs_engine_inputs(kind) {
            recorded = recorded.with_engine_inputs(kind, marked().ok().map(|inputs| Inputs::decode(kind, inputs)));
        }
        let inputs = || {
            let mut inputs = marked().map_err(|error| Failure::invalid_argument(error.message()))?;
            InputMarks::take(&mut inputs);
            Ok(inputs)
        };

        let call =
            call(resolved.implementation(&connection.run, Some(&connection)), urn, request.id, request.timeout, false);
        let fields = [&request.old_inputs, &request.properties];
        let deleted = connection.stack().delete(call, recorded, &inputs, status::all_secrets(&fields)).await;
        self.result(deleted, &resolved, &fields)
    }

    /// The same as [`Self::outcome`] for a call that stores nothing.
    fn result<T>(&self, result: Result<T, Failure>, resolved: &Resolved<'_>, request: &[&Field]) -> Result<T, Status> {
        self.outcome(Ok(result.into()), resolved, &None, request).map(|(result, _)| result)
    }

    /// Converts the failure of a resource operation; see [`status::partial_failure`].
    fn outcome<T>(
        &self,
        outcome: Result<Outcome<T>, Failure>,
        resolved: &Resolved<'_>,
        inputs: &Field,
        request: &[&Field],
    ) -> Result<(T, Placement), Status> {
        let Outcome { result, placement } = outcome.unwrap_or_else(|failure| Err(failure).into());
        let mut failure = match result {
            Ok(result) => return Ok((result, placement)),
            Err(failure) => failure,
        };
        if let Kind::Standard(resource_type) = resolved.kind {
            failure = status::without_secret_keys(failure, resource_type, request);
            if let Ok(configured) = self.configured() {
                failure = self.catalog.with_offering_regions(failure, *resource_type, &configured.session.region);
            }
        }
        Err(resolved.attach_to_error(status::partial_failure(failure, placement, inputs, request)))
    }
}

fn call(implementation: Implementation<'_>, urn: Urn, id: String, timeout: f64, preview: bool) -> Call<'_> {
    Call { implementation, urn, id, timeout: decode::timeout(timeout), preview }
}

fn inputs(kind: Kind, field: &Field, context: &str) -> Result<Inputs, Status> {
    Ok(Inputs::decode(kind, decode::field(field, kind.input_decoding(), context)?))
}

/// Malformed old inputs are an error only for a state without a checkpoint.
fn with_old_inputs(recorded: Recorded, kind: Kind, field: &Field) -> Result<Recorded, Status> {
    let inputs = decode::optional(field, kind.input_decoding(), MALFORMED_STATE);
    let inputs = if recorded.state.inputs.is_some() { inputs.unwrap_or_default() } else { inputs? };
    Ok(recorded.with_engine_inputs(kind, inputs.map(|inputs| Inputs::decode(kind, inputs))))
}

fn outputs(kind: Kind, state: StateEntry, placement: Placement) -> Field {
    Some(encode(&state.encode(placement), kind.encoding()))
}
