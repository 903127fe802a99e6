//! Implements refresh and import.

use value::Map;

use super::BucketObject;
use super::call::{Call, failure};
use super::inputs::{BUCKET, KEY, Settings};
use super::state::{self, Ownership, Record, State, Write};
use super::write::random_id;
use crate::aws::services::{LiveObject, ObjectLocation};
use crate::diagnostics::redact::Secrets;
use crate::model::requests::{Failure, ReadFound, ReadRequest, ReadResult};
use crate::state::secrets::secret_if;

impl BucketObject<'_> {
    pub(crate) async fn read(self, request: ReadRequest) -> Result<ReadResult, Failure> {
        let call = Call::new(self, &request.urn, request.timeout, Secrets::default());
        let location = state::parse_id(&request.id)?;
        let Some(live) = call.bounded(call.head(&location)).await? else { return Ok(None) };
        let (state, inputs) = match request.properties.filter(State::is_in) {
            Some(outputs) => {
                let (mut state, mut inputs) =
                    (State::parse(&request.id, &outputs)?, request.inputs.unwrap_or_default());
                refresh(&mut state.record, &mut inputs, &live);
                (state, inputs)
            }
            None => call.bounded(call.import(location, &live)).await?,
        };
        Ok(Some(ReadFound { id: request.id, properties: state.to_map(), inputs }))
    }
}

impl Call<'_> {
    async fn import(&self, location: ObjectLocation, live: &LiveObject) -> Result<(State, Map), Failure> {
        let hash = self.clients.services.hash_object(&location, live).await;
        let hash = hash.map_err(|error| failure("read", &location, error))?;
        let mut record = Record {
            instance: random_id(),
            digest: hex::encode(hash),
            settings: Settings {
                content_type: live.attributes.content_type.clone(),
                server_side_encryption: live.attributes.encryption.clone(),
                kms_key_id: live.attributes.kms_key.clone(),
            },
            kms_key_arn: live.attributes.kms_key.clone(),
            current: Write::of(live),
            imported: true,
            unclaimed: true,
            ..Record::default()
        };
        record.set_sha256(hash);
        let mut inputs = Map::new();
        for (name, value) in
            [(BUCKET, Some(&location.bucket)), (KEY, Some(&location.key))].into_iter().chain(record.settings.by_name())
        {
            inputs.extend(value.map(|value| (name.to_owned(), value.as_str().into())));
        }
        Ok((State { location, record }, inputs))
    }
}

/// Records drift. The outputs keep describing our own upload, so that no resource starts to use foreign content.
fn refresh(record: &mut Record, inputs: &mut Map, live: &LiveObject) {
    record.overwritten = record.ownership(live) != Ownership::Current;
    if record.overwritten {
        return;
    }
    // Only the settings that the program wrote or an import recorded can drift.
    let (written, live_attributes) = (record.settings.clone(), &live.attributes);
    if written.content_type.is_some() {
        record.settings.content_type.clone_from(&live_attributes.content_type);
    }
    if written.server_side_encryption.is_some() {
        record.settings.server_side_encryption.clone_from(&live_attributes.encryption);
    }
    if written.kms_key_id.is_some() && live_attributes.kms_key != record.kms_key_arn {
        record.settings.kms_key_id.clone_from(&live_attributes.kms_key);
    }
    for ((name, old), (_, new)) in written.by_name().into_iter().zip(record.settings.by_name()) {
        if old != new
            && let Some(input) = inputs.remove(name)
            && let Some(new) = new
        {
            inputs.insert(name.to_owned(), secret_if(input.is_secret(), new.as_str().into()));
        }
    }
}
