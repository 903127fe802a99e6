//! Implements refresh and import.
//!
//! An import downloads the object once, so that an asset with the same bytes causes no upload. Neither reads the ACL.

use aws::services::{LiveObject, ObjectLocation};
use lifecycle::diagnostics::Secrets;
use lifecycle::{Failure, ReadFound, ReadRequest, ReadResult};
use value::Map;

use super::BucketObject;
use super::call::{Call, failure};
use super::inputs::{BUCKET, KEY};
use super::settings::{KMS_KEY, Settings};
use super::state::{self, Ownership, Record, State, Write};
use super::write::random_id;

impl BucketObject<'_> {
    pub(crate) async fn read(self, request: ReadRequest) -> Result<ReadResult, Failure> {
        let call = Call::new(self, &request.urn, request.timeout, Secrets::default());
        let location = state::parse_id(&request.id)?;
        let Some(live) = call.bounded(call.head(&location)).await? else { return Ok(None) };
        let (state, inputs) = match State::is_in(&request.state) {
            true => {
                let (mut state, mut inputs) =
                    (State::parse(&request.id, &request.state)?, request.inputs.unwrap_or_default());
                let tags = match state.record.settings.has_tags() {
                    true => call.bounded(call.tags(&location)).await?,
                    false => None,
                };
                refresh(&mut state.record, &mut inputs, &live, tags);
                (state, inputs)
            }
            false => call.bounded(call.import(location, &live)).await?,
        };
        Ok(Some(ReadFound { id: request.id, state: state.to_entry(), inputs }))
    }
}

impl Call<'_> {
    async fn import(&self, location: ObjectLocation, live: &LiveObject) -> Result<(State, Map), Failure> {
        let hash = self.clients.services.hash_object(&location, live).await;
        let hash = hash.map_err(|error| failure("read", &location, error))?;
        let tags = self.tags(&location).await?;
        let mut record = Record {
            instance: random_id(),
            digest: hex::encode(hash),
            settings: Settings::of(live, tags.unwrap_or_default()),
            kms_key_arn: live.revision.kms_key.clone(),
            current: Write::of(live),
            imported: true,
            unclaimed: true,
            ..Record::default()
        };
        record.set_sha256(hash);
        let mut inputs = Map::from(
            [(BUCKET, &location.bucket), (KEY, &location.key)]
                .map(|(name, value)| (name.to_owned(), value.as_str().into())),
        );
        record.settings.update_inputs(&Settings::default(), &mut inputs);
        self.warn_about_discarded(live, [&record.settings; 2]).await;
        Ok((State { location, record }, inputs))
    }

    /// Returns `None` without the permission, which is optional.
    async fn tags(&self, object: &ObjectLocation) -> Result<Option<Vec<(String, String)>>, Failure> {
        match self.clients.services.object_tags(object).await {
            Err(error) if error.is_access_denied() => Ok(None),
            result => result.map(Some).map_err(|error| failure("read the tags of", object, error)),
        }
    }
}

/// Records drift. The outputs keep describing our own upload, so that no resource starts to use foreign content.
fn refresh(record: &mut Record, inputs: &mut Map, live: &LiveObject, tags: Option<Vec<(String, String)>>) {
    record.overwritten = record.ownership(live) != Ownership::Current;
    if record.overwritten {
        return;
    }
    // S3 returns the ARN of a key, whatever named it.
    let (is_same_key, lacks_tags) = (live.revision.kms_key == record.kms_key_arn, tags.is_none());
    let stays = |name: &str| (name == KMS_KEY && is_same_key) || (name == "tags" && lacks_tags);
    let refreshed = record.settings.refreshed(&Settings::of(live, tags.unwrap_or_default()), stays);
    refreshed.update_inputs(&record.settings, inputs);
    record.settings = refreshed;
}
