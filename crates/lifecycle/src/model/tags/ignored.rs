//! Warns about tags that the program sets and `ignoreTags` matches.

use metadata::model::TagsStyle;
use metadata::view::Resource;
use value::{Map, PropertyPath, Segment, Value};

use super::{TagRules, key};

/// Returns a warning for each such tag. The tag is sent at creation and ignored afterwards.
pub(crate) fn warnings(resource: Resource, rules: &TagRules, inputs: &Map) -> Vec<String> {
    let Some(tags) = resource.tags() else { return Vec::new() };
    let root = PropertyPath::from(vec![Segment::Key(tags.property.to_owned())]);
    let warning = |step: Segment, tag: &str| {
        let path = root.join(step);
        format!("{path}: {tag} matches ignoreTags, so it is not compared or updated after creation")
    };
    match (tags.style, inputs.get(tags.property).map(Value::unsecret)) {
        (TagsStyle::StringMap | TagsStyle::Untyped | TagsStyle::Unknown, Some(Value::Object(members))) => members
            .keys()
            .filter(|key| rules.ignores(key))
            .map(|key| warning(Segment::Key(key.clone()), &format!("the tag {key}")))
            .collect(),
        (TagsStyle::NestedKeyValueArrayWithResourceType, _) => Vec::new(),
        (_, Some(Value::Array(items))) => items
            .iter()
            .enumerate()
            .filter_map(|(index, tag)| Some((index, key(tag).filter(|key| rules.ignores(key))?, tag)))
            .map(|(index, key, tag)| {
                let subject = if tag.contains_secret() { "the tag".to_owned() } else { format!("the tag {key}") };
                warning(Segment::Index(index), &subject)
            })
            .collect(),
        _ => Vec::new(),
    }
}
