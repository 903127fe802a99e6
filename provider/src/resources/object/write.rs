//! Implements Create and Update.

use aws::cloud_control::notices::NoticeKind;
use aws::journal::uploads::Uploads;
use aws::services::{Attributes, Condition, LiveObject, ObjectLocation};
use lifecycle::diagnostics::{Pulumi, Secrets, Topic, import_option};
use lifecycle::state::StateEntry;
use lifecycle::{Code, CreateRequest, CreateResult, Failure, UpdateRequest};
use sha2::{Digest as _, Sha256};
use uuid::Uuid;
use value::Urn;

use super::BucketObject;
use super::call::Call;
use super::inputs::{Inputs, Source, UNKNOWN};
use super::plan::{self, generated_key, key_prefix};
use super::settings::{self, Settings};
use super::state::{self, Ownership, Record, State, Write};
use super::upload::Upload;

impl BucketObject<'_> {
    pub(crate) async fn create(self, request: CreateRequest) -> Result<CreateResult, Failure> {
        let inputs = Inputs::parse(&request.properties)?;
        if request.preview {
            return Ok(CreateResult { id: String::new(), state: state::preview(&inputs, inputs.key.as_deref()) });
        }
        let call = Call::new(self, &request.urn, request.timeout, Secrets::of([&request.properties]));
        let (location, live) = call.bounded(call.claim_key(&inputs)).await?;
        let mut state = State { location, record: Record { instance: random_id(), ..Record::default() } };
        if let Some(live) = &live {
            state.record.push(Write::of(live));
        }
        call.write(&mut state, (&inputs, Settings::default()), live.as_ref(), inputs.key.is_none()).await?;
        Ok(CreateResult { id: state.id(), state: state.to_entry() })
    }

    pub(crate) async fn update(self, request: UpdateRequest) -> Result<StateEntry, Failure> {
        let inputs = Inputs::parse(&request.news)?;
        let mut state = State::parse(&request.id, &request.state)?;
        let diff = plan::diff(&state, &inputs, &request.ignore_changes);
        if let Some(name) = diff.replaces.first() {
            return Err(Failure::invalid_argument(format!("this change of {name} needs a replacement of the object")));
        }

        state.record.secrecy = inputs.secrecy;
        if diff.detailed.is_empty() {
            return Ok(state.to_entry());
        }

        let is_other_content = inputs.digest.as_ref() != Some(&state.record.digest);
        if inputs.digest.is_none() || (is_other_content && plan::ignores_source(&request.ignore_changes)) {
            return Err(Failure::invalid_argument(
                "a change of settings uploads the object again; set `source`, and remove it from `ignoreChanges`",
            ));
        }

        let call = Call::new(self, &request.urn, request.timeout, Secrets::of([&request.news]));
        if request.preview {
            // The import of an earlier release recorded fewer settings, so the plan may lack some.
            if state.record.unclaimed
                && let Ok(live) = call.bounded(call.head(&state.location)).await
            {
                call.unmanaged_settings(&state.record, &inputs, live.as_ref()).await;
            }
            return Ok(state::preview(&inputs, Some(&state.location.key)));
        }

        let recorded = state.record.clone();
        let live = call.bounded(call.prepare_update(&mut state)).await?;
        let unmanaged = call.unmanaged_settings(&recorded, &inputs, live.as_ref()).await;
        call.write(&mut state, (&inputs, unmanaged), live.as_ref(), false).await?;

        // An archive is usually code, which Lambda copies only when the function's own inputs change.
        let is_archive = matches!(inputs.source, Some(Source::Archive(..)));
        if is_archive && is_other_content && state.record.current.version.is_none() {
            let message = "the archive has the same key as before and no version, so a function or layer that uses it \
                           keeps its old code; remove `key`, or enable versioning and pass `versionId`";
            call.show(NoticeKind::Warning, message.to_owned()).await;
        }
        Ok(state.to_entry())
    }
}

impl Call<'_> {
    /// Chooses the key of a new resource, and returns the object that it may overwrite there.
    async fn claim_key(&self, inputs: &Inputs) -> Result<(ObjectLocation, Option<LiveObject>), Failure> {
        let (source, digest) = content(inputs)?;
        self.remove_leftovers().await;

        let bucket = inputs.bucket.clone();
        let location = match &inputs.key {
            Some(key) => ObjectLocation { bucket, key: key.clone() },
            None => {
                let prefix = key_prefix(self.urn.name(), &self.clients.uploads.owner(self.urn.as_str()));
                let mut location = ObjectLocation { bucket, key: generated_key(&prefix, digest, source) };
                // A digest would let anyone who sees the key confirm a guess of a secret.
                if !inputs.secrecy.content && self.head(&location).await?.is_none() {
                    return Ok((location, None));
                }
                // The key is taken after `--replace`, or if the content is reverted while its old object awaits deletion.
                location.key = generated_key(&prefix, &random_id(), source);
                location
            }
        };

        let owner = self.owner(&location);
        let is_ours = |live: &LiveObject| {
            live.attributes.owner.as_ref() == Some(&owner)
                || self.clients.uploads.is_owned_write(&Write::of(live).ownership_key(&owner))
        };
        match self.head(&location).await? {
            Some(live) if !is_ours(&live) => Err(Failure::Refused {
                code: Code::AlreadyExists,
                message: format!(
                    "{location} exists and was not created by this resource; if this stack has it, as after a rename \
                     without `aliases` or with `--replace`, read `more` first; otherwise choose another key or, if it is \
                     yours and no stack manages it, {}{}",
                    import_option(&format!("{}/{}", location.bucket, location.key)),
                    Topic::FOREIGN_OBJECT
                ),
            }),
            // The object of a killed Create, or of the resource that this one replaces.
            live => Ok((location, live)),
        }
    }

    /// Returns the object that an update overwrites.
    async fn prepare_update(&self, state: &mut State) -> Result<Option<LiveObject>, Failure> {
        self.remove_leftovers().await;
        let Some(live) = self.head(&state.location).await? else { return Ok(None) };
        match state.record.ownership(&live) {
            Ownership::Current => {}
            Ownership::Unrecorded => state.record.push(Write::of(&live)),
            Ownership::Foreign => {
                let message = format!(
                    "{} was overwritten outside this resource and is left as it is; to give it up, run `{}` and \
                     choose another key{}",
                    state.location,
                    Pulumi::for_step(self.urn).state_delete(Some(self.urn)),
                    Topic::FOREIGN_OBJECT
                );
                return Err(Failure::Refused { code: Code::FailedPrecondition, message });
            }
        }
        Ok(Some(live))
    }

    /// Returns the settings that the upload carries along, and warns about them and about those that it discards.
    async fn unmanaged_settings(&self, record: &Record, inputs: &Inputs, live: Option<&LiveObject>) -> Settings {
        // The headers of a killed update are this program's own.
        let Some(live) = live.filter(|live| record.current.is(live)) else { return Settings::default() };
        let mentioned = [&record.settings, &inputs.settings];
        // Later on, lifecycle rules and scanners change the class and the tags of what we uploaded, as they should.
        if record.unclaimed {
            self.warn_about_discarded(live, mentioned).await;
        }
        let unmanaged = Settings::unmanaged(live, mentioned);
        let names = Vec::from_iter(unmanaged.names()).join(", ");
        if !names.is_empty() {
            let message = format!(
                "the upload keeps values of the object that the program does not set: {names}; add them to the program, \
                 where you can then change or remove them"
            );
            self.show(NoticeKind::Warning, message).await;
        }
        unmanaged
    }

    pub(super) async fn warn_about_discarded(&self, live: &LiveObject, mentioned: [&Settings; 2]) {
        let names = Vec::from_iter(settings::discarded(live, mentioned)).join(", ");
        if !names.is_empty() {
            let message = format!(
                "an upload does not carry over {names} of the imported object; set what you need in the program, or as a \
                 default of the bucket"
            );
            self.show(NoticeKind::Warning, message).await;
        }
    }

    /// Uploads the source in place of `live` and records the result. The unmanaged settings are sent but not recorded.
    async fn write(
        &self,
        state: &mut State,
        (inputs, unmanaged): (&Inputs, Settings),
        live: Option<&LiveObject>,
        is_disposable: bool,
    ) -> Result<(), Failure> {
        let ((source, digest), settings) = (content(inputs)?, &inputs.settings);
        let id = Some(format!("{}-{}", state.record.instance, random_id()));
        let attributes = Attributes {
            headers: settings.merged(unmanaged).headers(plan::default_type(&state.location.key, source)),
            owner: Some(self.owner(&state.location)),
            write: id.clone(),
        };
        let condition = Condition::of(live);
        let upload = Upload { object: &state.location, source, digest, attributes, condition, is_disposable };
        let uploaded = self.upload(&upload).await?;

        let (record, owner) = (&mut state.record, self.owner(&state.location));
        if let Some(live) = live {
            self.clients.uploads.forget(&Write::of(live).ownership_key(&owner));
        }
        record.owner = Some(owner);
        record.push(Write::new(id, &uploaded.revision));
        record.set_sha256(uploaded.sha256);
        record.digest = digest.to_owned();
        record.settings = settings.clone();
        record.kms_key_arn = uploaded.revision.kms_key;
        record.secrecy = inputs.secrecy;
        (record.unclaimed, record.overwritten) = (false, false);
        Ok(())
    }

    pub(super) fn owner(&self, object: &ObjectLocation) -> String {
        owner(self.clients.uploads, self.urn, object)
    }
}

/// Returns the owner mark for an object. It covers the key, because S3 copies metadata along with an object.
pub(super) fn owner(uploads: &Uploads, urn: &Urn, object: &ObjectLocation) -> String {
    hex::encode(&Sha256::digest(format!("{}{object}", uploads.owner(urn.as_str())))[..16])
}

/// Returns the source and its digest.
fn content(inputs: &Inputs) -> Result<(&Source, &str), Failure> {
    let content = inputs.source.as_ref().zip(inputs.digest.as_deref()).filter(|(_, digest)| *digest != UNKNOWN);
    content.ok_or_else(|| Failure::invalid_argument("an upload needs a known source that has passed Check"))
}

pub(super) fn random_id() -> String {
    Uuid::new_v4().simple().to_string()
}
