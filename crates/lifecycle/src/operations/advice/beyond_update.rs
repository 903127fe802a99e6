//! Messages about inputs that no update can apply.

use metadata::view::Resource;
use value::{Map, Urn, Value};

use crate::cloud::Model;
use crate::diagnostics::commands::Pulumi;
use crate::model::marks::Mark;
use crate::model::place::Object;
use crate::model::updates::{self, NOT_RESENT};

/// Explains [`crate::change::obstacles::unchangeable`].
pub(in crate::operations) fn cannot_be_changed(paths: &[String]) -> String {
    format!(
        "Cloud Control cannot change {} in place.\n  \
         Make the change directly in AWS, and list the property in `ignoreChanges`.",
        paths.join(", ")
    )
}

/// Returns a note if a failed handler may have left a resource without inputs that only a create applies.
///
/// They do not cause a replacement, because AWS never returns some values that it has applied. No read shows whether a
/// `one-time` input took effect, and its step deletes what may be a restored database, so the note only guesses.
pub(in crate::operations) fn unapplied_create_only(
    resource: Resource,
    urn: &Urn,
    inputs: &Map,
    model: Option<&Model>,
) -> Option<String> {
    let (absent, one_time) = (model.map(|model| absent(resource, inputs, model)), one_time(resource, inputs));
    let absent = absent.filter(|names| !names.is_empty()).map(|names| {
        format!(
            "\n  note: the resource exists, but AWS does not return {}, which an update cannot set.",
            names.join(", ")
        )
    });
    let unconfirmed = (!one_time.is_empty()).then(|| {
        format!(
            "\n  note: the create may have failed before it applied {}, which the next run does not send again. Check \
             in AWS whether it took effect.",
            one_time.join(", ")
        )
    });

    let condition =
        if absent.is_some() { "To start over" } else { "If it did not, and the resource has no data to keep" };
    let step = match Pulumi::for_step(urn).destroy(urn) {
        Ok(command) => format!("delete the resource before you retry:\n    {command}"),
        Err(wildcard) => format!("remove the resource from the program for one run.\n  {wildcard}"),
    };
    let notes: String = absent.into_iter().chain(unconfirmed).collect();
    let caution = "caution: if this create replaces a resource, that step deletes the old one too.";
    (!notes.is_empty()).then(|| format!("{notes}\n  {condition}, {step}\n  {caution}"))
}

/// The readable create-only inputs that the model lacks.
fn absent(resource: Resource, inputs: &Map, model: &Model) -> Vec<&'static str> {
    let object = Object::of(resource);
    let absent = resource.properties().iter().filter(|property| model.get(property.cfn_name()).is_none());
    let unapplied = absent.filter(|property| {
        let place = object.place(*property);
        let is_create_only = |input| place.is_immutable() || place.touches(input, Mark::CreateOnly);
        !place.is_write_only() && inputs.get(property.name()).is_some_and(is_create_only)
    });
    unapplied.map(|property| property.name()).collect()
}

/// The inputs that the program sets, and that the update after a failure omits.
fn one_time(resource: Resource, inputs: &Map) -> Vec<String> {
    let rows =
        updates::targets(&NOT_RESENT, resource).filter(|(row, _)| row.one_time && row.applies_to(resource, inputs));
    let is_set = |value: &Value| !value.unsecret().is_null() && value.unsecret().as_bool() != Some(false);
    rows.map(|(_, target)| target.path).filter(|path| inputs.get(path).is_some_and(is_set)).collect()
}
