//! Recognizes resources that no update can repair.

use metadata::view::Resource;
use value::{Map, Urn};

use super::{mentions, replace};
use crate::aws::cloud_control::message_patterns::{INVALID_MODEL, contains_any};
use crate::aws::cloud_control::{CloudError, CloudErrorKind, Model};
use crate::change::plan::Plan;
use crate::model::marks::{Cursor, Mark};
use crate::model::place::Object;

/// Returns the write-only, create-only properties that a rejected update lacked. Only the error shows that a nested
/// property, or one of several alternatives, is required.
pub(super) fn missing_write_only(resource: Resource, error: &CloudError) -> Vec<String> {
    match error.message.contains("required key") {
        true => mentioned(resource, error, |marks| marks.covered(Mark::WriteOnly) && marks.covered(Mark::CreateOnly)),
        false => Vec::new(),
    }
}

/// Returns the next step if an update failed validation because of read-only values that it does not change.
pub(super) fn invalid_read_only(resource: Resource, plan: &Plan, urn: &Urn, error: &CloudError) -> Option<String> {
    let mut paths = mentioned(resource, error, |marks| marks.covered(Mark::ReadOnly));
    paths.retain(|path| !plan.detailed.keys().any(|changed| path.starts_with(changed) || changed.starts_with(path)));
    (!paths.is_empty() && contains_any(&error.message, INVALID_MODEL)).then(|| {
        format!(
            "the schema rejects the value that AWS returns for {}, which blocks every update; wait until that value \
             changes, or run {}",
            paths.join(", "),
            replace(urn)
        )
    })
}

/// Returns a note if a failed handler left a resource without some of its create-only inputs.
///
/// They do not cause a replacement, because AWS never returns some values that it has applied.
pub(in crate::lifecycle) fn unapplied_create_only(
    resource: Resource,
    urn: &Urn,
    inputs: &Map,
    model: &Model,
    error: &CloudError,
) -> Option<String> {
    let object = Object::of(resource);
    let absent = resource.properties().iter().filter(|property| model.get(property.cfn_name()).is_none());
    let unapplied = absent.filter(|property| {
        let place = object.place(*property);
        let is_fixed = |input| place.is_immutable() || place.touches(input, Mark::CreateOnly);
        !place.hidden() && inputs.get(property.name()).is_some_and(is_fixed)
    });
    let names: Vec<_> = unapplied.map(|property| property.name()).collect();
    (!names.is_empty() && matches!(error.kind, CloudErrorKind::Service { .. })).then(|| {
        format!(
            "\n  note: AWS does not return {}, which an update cannot set; to start over, run `pulumi destroy --target \
             '{}'` before you retry",
            names.join(", "),
            urn.as_str()
        )
    })
}

/// The paths in the error message whose marks satisfy `is_selected`.
fn mentioned(resource: Resource, error: &CloudError, is_selected: impl Fn(Cursor) -> bool) -> Vec<String> {
    let mut paths = mentions::properties(resource, &error.message);
    paths.retain(|path| is_selected(path.split('.').fold(Cursor::root(resource), Cursor::enter)));
    paths
}
