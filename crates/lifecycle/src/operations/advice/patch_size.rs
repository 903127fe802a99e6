//! Explains an update that Cloud Control has rejected for the size of its patch.
//!
//! The size is not checked before the request, so that no update is stopped which an endpoint would accept.

use std::collections::BTreeMap;

use metadata::view::Resource;
use serde_json::Value as Json;
use value::Urn;

use super::{class, hidden, mentions, to_failure};
use crate::cloud::classify::ErrorClass;
use crate::cloud::{CloudError, UpdateFailure};
use crate::diagnostics::manual::Topic;
use crate::model::marks::{Cursor, Mark};
use crate::requests::Failure;

/// The maximum length of `PatchDocument` in the API model.
const MAX_PATCH_CHARS: usize = 262_144;

/// The share of one property in a patch.
#[derive(Default)]
struct Share {
    chars: usize,
    has_list: bool,
}

/// Whether the request was rejected for the size of `document`, before any handler ran.
pub(in crate::operations) fn is_cause(failure: &UpdateFailure, document: &Json) -> bool {
    let UpdateFailure { error, unsettled, .. } = failure;
    !unsettled
        && !error.accepted
        && class(error) == Some(ErrorClass::Validation)
        && mentions::request_field(&error.message) == Some("patchDocument")
        && length(document) > MAX_PATCH_CHARS
}

/// Returns the failure for such a rejection. It omits AWS's message, which adds nothing and may quote the patch.
pub(in crate::operations) fn failure(resource: Resource, urn: &Urn, document: &Json, error: &CloudError) -> Failure {
    let (path, share) = largest_property(resource, document);
    let reason =
        if share.has_list { " A list is sent whole, with all that AWS or others have added to it." } else { "" };

    // A refresh cannot find a write-only value, so the next patch would have it again.
    let step = if path.split('.').fold(Cursor::root(resource), Cursor::enter).covered(Mark::WriteOnly) {
        format!("shorten {path}, or store it in S3 if the type allows that")
    } else {
        hidden::refresh_step("make the same change with the service's own console or CLI, then refresh and deploy", urn)
    };

    let message = format!(
        "updating resource: nothing was changed, because the patch has {} characters and Cloud Control's limit is \
         {MAX_PATCH_CHARS}.\n  \
         Its largest part is {path}.{reason}{}",
        length(document),
        Topic::PATCH_SIZE.step(step)
    );
    to_failure(error, message)
}

/// Sums by property, because a map or a free-form object is patched by key.
fn largest_property(resource: Resource, document: &Json) -> (String, Share) {
    let mut shares = BTreeMap::<String, Share>::new();
    for operation in document.as_array().into_iter().flatten() {
        let mut pointer = operation["path"].as_str().unwrap_or_default().to_owned();
        let mut value = &operation["value"];
        while let Some((name, member)) = dominant_member(value) {
            pointer = format!("{pointer}/{name}");
            value = member;
        }

        let share = shares.entry(property_path(resource, &pointer)).or_default();
        share.chars += length(operation);
        share.has_list |= value.is_array();
    }
    shares.into_iter().max_by_key(|(_, share)| share.chars).unwrap_or_default()
}

/// Returns the member that makes up more than half of an object.
fn dominant_member(value: &Json) -> Option<(&String, &Json)> {
    let members = value.as_object()?;
    let half = length(value) / 2;
    members.iter().find(|(_, member)| length(member) > half)
}

/// Returns the path up to the first list index or map key, because a key may be secret.
fn property_path(resource: Resource, pointer: &str) -> String {
    match mentions::path(resource.properties(), pointer) {
        Some(path) => path.split('[').next().unwrap_or_default().to_owned(),
        None => pointer.split('/').nth(1).unwrap_or_default().to_owned(),
    }
}

fn length(json: &Json) -> usize {
    json.to_string().chars().count()
}
