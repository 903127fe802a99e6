//! Adds the default tags during Check, or warns that a taggable type does not get them.

use metadata::model::TagsStyle;
use metadata::view::Resource;
use value::{Map, Value};

use crate::inputs::validate::Schema;
use crate::model::tags::defaults::{self, TagsError};
use crate::model::tags::{DefaultTags, key};

/// Returns the warning, if any. Only the schema shows whether a type without typed tags is taggable.
pub(super) fn apply(
    resource: Resource,
    schema: Option<&Schema>,
    tags: &DefaultTags,
    inputs: &mut Map,
) -> Result<Option<String>, TagsError> {
    defaults::merge(resource, tags, inputs)?;
    let Some(schema) = schema.filter(|_| !tags.is_empty()) else { return Ok(None) };
    let cfn_type = resource.cfn_type();

    // The tags may be nested, as in `tagSpecifications/*/Tags`.
    let name = resource.tags().and_then(|tags| tags.property.split('/').next());
    let property = name.and_then(|name| resource.properties().get(name)).filter(|property| property.input());
    let Some((property, spec)) = property.zip(resource.tags()) else {
        return Ok((schema.is_taggable() == Some(true))
            .then(|| format!("defaultTags are not applied: {cfn_type} has no input for tags; tag it outside Pulumi")));
    };

    let is_merged = match spec.style {
        TagsStyle::Untyped => {
            schema.is_taggable() != Some(false)
                && defaults::merge_untyped(property, schema.empty_collection(property.cfn_name()), tags, inputs)
        }
        TagsStyle::Unknown | TagsStyle::NestedKeyValueArrayWithResourceType => false,
        TagsStyle::StringMap
        | TagsStyle::KeyValueArray
        | TagsStyle::KeyValueArrayCreateOnly
        | TagsStyle::KeyValueArrayWithAlternateType
        | TagsStyle::KeyValueArrayWithExtraProperties => true,
    };

    let name = property.name();
    if is_merged || inputs.get(name).is_some_and(|program_tags| tags.keys().all(|tag| may_have_tag(program_tags, tag)))
    {
        return Ok(None);
    }
    Ok(Some(format!(
        "defaultTags are not applied: the provider cannot merge them into {name} of {cfn_type}; add them to {name} in \
         the program"
    )))
}

/// Whether a value of any format has the tag, at any depth, or is not known yet.
fn may_have_tag(value: &Value, tag: &str) -> bool {
    value.any(&|part| {
        part.is_unknown()
            || part.get(tag).is_some()
            || key(part) == Some(tag)
            || part.as_str().is_some_and(|json| json.contains(&format!("\"{tag}\"")))
    })
}
