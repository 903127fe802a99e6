//! Deprecation notices. An item is deprecated if its description starts with one.

/// Notice for a resource that left the schemas.
pub(crate) const RETIRED_RESOURCE: &str = "This resource type is no longer in the CloudFormation schemas. Existing \
    resources can be read and deleted for as long as AWS supports it.";

/// Notice for a resource that lacks handlers. The rest of its line names the equivalent.
pub(crate) const NOT_PROVISIONABLE: &str =
    "Cloud Control does not support this resource type, because it lacks a create, read or delete handler.";

/// Notice for a property that left the schemas.
pub(crate) const RETIRED_PROPERTY: &str = "This property is no longer in the CloudFormation schema; AWS may reject it.";

/// Notice for an input that the schemas now declare read-only.
pub(crate) const READ_ONLY_INPUT: &str = "This property is now read-only; AWS may ignore or reject it as an input.";

/// Remark on an input that stays optional although the schemas now require it. It does not deprecate the input.
pub(crate) const NOW_REQUIRED: &str = "AWS now requires this property.";

/// Returns the notice with which a description starts.
pub(crate) fn notice(description: &str) -> Option<&str> {
    let notices = [RETIRED_RESOURCE, RETIRED_PROPERTY, READ_ONLY_INPUT];
    let notice = notices.into_iter().find(|notice| description.starts_with(notice));
    notice.or(description.lines().next().filter(|line| line.starts_with(NOT_PROVISIONABLE)))
}

/// Writes the `deprecationMessage` and `description` entries of a package schema item.
pub(super) fn serialize_description<M: serde::ser::SerializeMap>(
    map: &mut M,
    description: Option<&str>,
) -> Result<(), M::Error> {
    let Some(description) = description else { return Ok(()) };
    if let Some(notice) = notice(description) {
        map.serialize_entry("deprecationMessage", notice)?;
    }
    map.serialize_entry("description", description)
}
