//! Implements `BucketObject`, which uploads a Pulumi asset or archive to S3.
//!
//! Every upload puts a unique write ID into the object's metadata, and the state records it. The current object is
//! overwritten or deleted only after a read has shown it to be ours, and only with the ETag or version of that read.
//!
//! The `id` is `BUCKET/KEY`. No warning tells a program that it has passed the `id` where another resource takes a key.
//!
//! | module | purpose |
//! |---|---|
//! | `inputs`, `exclude`, `settings`, `state`, `plan` | pure rules: validation, patterns, headers, ownership, Diff and generated keys |
//! | `files`, `host`, `links`, `walk`, `content` | reads a source, and turns it into a digest or a stream of parts |
//! | `call`, `upload`, `leftovers` | deadlines and errors; one upload; clean-up after a killed one |
//! | `write`, `read`, `delete` | the operations |

use aws::cloud_control::AwsCloud;
use aws::journal::uploads::Uploads;
use aws::services::Services;
use lifecycle::state::{StateEntry, secret_if};
use lifecycle::{CheckFailure, CheckRequest, CheckResult, DiffRequest, DiffResult, Failure};
use tokio_util::sync::CancellationToken;
use value::{Map, Unknown, Urn, Value};

use super::inputs::{changes, field, invalid};
use crate::claims::{Claims, Instance};
use exclude::EXCLUDE;
use inputs::{DIGEST, Inputs, SOURCE};
use state::State;

mod call;
mod content;
mod delete;
mod exclude;
mod files;
mod host;
mod inputs;
mod leftovers;
mod links;
mod notes;
mod plan;
mod read;
mod settings;
mod state;
mod upload;
mod walk;
mod write;

pub(crate) use content::list_files;

pub(crate) const TOKEN: &str = "aws-native:s3:BucketObject";

/// The operations of an object that call AWS.
#[derive(Clone, Copy)]
pub(crate) struct BucketObject<'a> {
    pub services: &'a Services,
    /// Shows progress and warnings in the engine.
    pub cloud: &'a AwsCloud,
    pub cancellation: &'a CancellationToken,
    pub uploads: &'a Uploads,
    pub claims: &'a Claims,
}

/// Validates the inputs and adds the digest of the source.
///
/// Diff cannot compute it, because the engine sends Diff only its own hash of an asset. That hash ignores executable
/// bits and linked folders.
pub(crate) async fn check(request: &mut CheckRequest) -> Result<CheckResult, Failure> {
    request.news.remove(DIGEST);
    let mut failures = inputs::unsupported(&request.news);
    let mut warnings = Vec::new();
    match digest(request, &mut warnings).await {
        Ok(digest) => request.news.extend(digest.map(|digest| (DIGEST.to_owned(), digest))),
        Err(failure) => failures.push(failure),
    }
    Ok(CheckResult { inputs: std::mem::take(&mut request.news), failures, warnings, findings: Vec::new() })
}

async fn digest(request: &CheckRequest, warnings: &mut Vec<String>) -> Result<Option<Value>, CheckFailure> {
    let inputs = Inputs::parse(&request.news)?;
    let is_imported = request.olds.as_ref().is_some_and(|olds| field(olds, SOURCE).is_none());
    let stored = request.olds.as_ref().and_then(|olds| field(olds, DIGEST)?.unsecret().as_str());
    let digest = match inputs.source {
        Some(source) => match (content::digest(source).await, stored) {
            (Ok((digest, notes)), _) => {
                warnings.extend(notes::warning(&notes, inputs.secrecy.content));
                digest.into()
            }
            // For `ignoreChanges`, the engine passes the old asset, whose file may be gone.
            (Err(_), Some(stored)) if has_old_source(request) => stored.into(),
            (Err(problem), _) => return Err(inputs::source_failure(problem)),
        },
        None if field(&request.news, SOURCE).is_some() => Value::Unknown(Unknown::String),
        None if is_imported => return Ok(None),
        None => return Err(invalid(SOURCE, format!("missing required property {SOURCE}"))),
    };
    Ok(Some(secret_if(inputs.secrecy.content, digest)))
}

/// Whether the source is the old one, and a file of it no longer exists. Any other problem, such as a new link that leaves
/// the folder, is a change that must not be hidden.
fn has_old_source(request: &CheckRequest) -> bool {
    let (old, new) = (request.olds.as_ref().and_then(|olds| field(olds, SOURCE)), field(&request.news, SOURCE));
    old.zip(new).is_some_and(|(old, new)| old.unsecret() == new.unsecret() && files::has_missing_path(new.unsecret()))
}

pub(crate) fn diff(request: &DiffRequest) -> Result<DiffResult, Failure> {
    let state = State::parse(&request.id, &request.state)?;
    let news = Inputs::parse(&request.news)?;
    let mut result = plan::diff(&state, &news, &request.ignore_changes);
    // Patterns matter only through the digest, so they appear in a plan only as a cause of other content.
    let patterns = request.old_inputs.as_ref().map(|olds| changes(&[EXCLUDE], olds, &request.news)).unwrap_or_default();
    if result.detailed.contains_key(SOURCE) {
        result.detailed.extend(patterns);
    } else if !patterns.is_empty() && news.digest.is_some_and(|digest| digest != state.record.digest) {
        let warning = "the change of `exclude` has no effect on the object while `source` is in `ignoreChanges`";
        result.warnings.push(warning.to_owned());
    }
    Ok(result)
}

/// Distinguishes a stored object from another resource at the same key.
pub(crate) fn mark(id: &str, entry: &StateEntry) -> Option<Instance> {
    Some(Instance::Token(Some(State::parse(id, entry).ok()?.record.instance)))
}

/// Lets a later forced replacement overwrite the stored object, although a new name or provider has changed its owner mark.
pub(crate) fn record_owned_write(uploads: &Uploads, urn: &Urn, id: &str, entry: &StateEntry, inputs: &Map) {
    let Some(State { location, record }) = field(inputs, inputs::KEY).and_then(|_| State::parse(id, entry).ok()) else {
        return;
    };
    let owner = write::owner(uploads, urn, &location);
    if record.owner.as_ref() != Some(&owner) {
        uploads.record_owned_write(&record.current.ownership_key(&owner));
    }
}
