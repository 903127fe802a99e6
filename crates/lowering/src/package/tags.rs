//! Identifies the tags property and its shape.

use crate::package::{ObjectType, Token, TypeDefinition, TypeSpec};
use cfn::ResourceSchema;
use cfn::path::strip;
use metadata::model::TagsStyle;

/// The shared type of a tag.
pub(crate) const TAG: &str = "aws-native:index:Tag";
/// The shared type of a create-only tag.
pub(crate) const CREATE_ONLY_TAG: &str = "aws-native:index:CreateOnlyTag";

/// Whether the token names one of the shared tag types.
pub(crate) fn is_shared(token: &str) -> bool {
    [TAG, CREATE_ONLY_TAG].contains(&token)
}

/// Whether the type is a list of a shared tag type.
pub(crate) fn is_shared_list(spec: &TypeSpec) -> bool {
    matches!(spec, TypeSpec::Array(items) if items.token().is_some_and(|token| is_shared(token)))
}

/// Returns the property that `tagging` names, even if it does not exist, or else `Tags` if that exists.
///
/// AWS names a list of tag specifications either as a whole or by the tags in it, as in `TagSpecifications/*/Tags`.
pub(crate) fn property(schema: &ResourceSchema) -> Option<&str> {
    let Some(pointer) = schema.tagging.as_ref().and_then(|tagging| tagging.tag_property.as_deref()) else {
        return schema.properties.contains("Tags").then_some("Tags");
    };
    let path = strip(pointer.strip_prefix('#').unwrap_or(pointer));
    let list = ["/*/Tags", "/0/Tags"].iter().find_map(|inner| path.strip_suffix(inner));
    Some(list.filter(|name| schema.properties.contains(name)).unwrap_or(path))
}

/// Classifies a lowered tags property.
pub(crate) fn style<'t>(
    spec: &TypeSpec,
    create_only: bool,
    lookup: impl Fn(&str) -> Option<&'t TypeDefinition>,
) -> TagsStyle {
    let object = |spec: &TypeSpec| match lookup(spec.token()?) {
        Some(TypeDefinition::Object(object)) => Some(object),
        Some(TypeDefinition::Enum(_)) | None => None,
    };
    match spec {
        TypeSpec::Any => TagsStyle::Untyped,
        TypeSpec::Map(values) if **values == TypeSpec::String => TagsStyle::StringMap,
        TypeSpec::Array(items) => match &**items {
            TypeSpec::Union(arms) if arms.iter().filter_map(object).any(is_pair) => {
                TagsStyle::KeyValueArrayWithAlternateType
            }
            item => object(item).map_or(TagsStyle::Unknown, |object| item_style(object, create_only)),
        },
        _ => TagsStyle::Unknown,
    }
}

fn item_style(object: &ObjectType, create_only: bool) -> TagsStyle {
    if has_pair(object) {
        return match (is_pair(object), create_only) {
            (false, _) => TagsStyle::KeyValueArrayWithExtraProperties,
            (true, true) => TagsStyle::KeyValueArrayCreateOnly,
            (true, false) => TagsStyle::KeyValueArray,
        };
    }
    let ty = |name: &str| object.properties.get(name).map(|property| &property.ty);
    match (ty("tags"), ty("resourceType")) {
        // The resource type is a string or an enum.
        (Some(TypeSpec::Array(_)), Some(_)) => TagsStyle::NestedKeyValueArrayWithResourceType,
        _ => TagsStyle::Unknown,
    }
}

fn has_pair(object: &ObjectType) -> bool {
    ["key", "value"].iter().all(|name| object.properties.get(*name).is_some_and(|p| p.ty == TypeSpec::String))
}

fn is_pair(object: &ObjectType) -> bool {
    object.properties.len() == 2 && has_pair(object)
}

/// Replaces a list of plain key-value pairs with a list of the shared tag type. Other types are unchanged.
pub(crate) fn shared_type(style: TagsStyle, spec: TypeSpec) -> TypeSpec {
    let shared = |token: &str| TypeSpec::array(TypeSpec::Ref(Token::from(token)));
    match style {
        TagsStyle::KeyValueArray => shared(TAG),
        TagsStyle::KeyValueArrayCreateOnly => shared(CREATE_ONLY_TAG),
        TagsStyle::Unknown
        | TagsStyle::Untyped
        | TagsStyle::StringMap
        | TagsStyle::KeyValueArrayWithExtraProperties
        | TagsStyle::KeyValueArrayWithAlternateType
        | TagsStyle::NestedKeyValueArrayWithResourceType => spec,
    }
}

/// Whether tag order is irrelevant, regardless of `insertionOrder`.
pub(crate) fn is_unordered(style: TagsStyle) -> bool {
    match style {
        TagsStyle::KeyValueArray
        | TagsStyle::KeyValueArrayCreateOnly
        | TagsStyle::KeyValueArrayWithExtraProperties
        | TagsStyle::KeyValueArrayWithAlternateType => true,
        TagsStyle::Unknown
        | TagsStyle::Untyped
        | TagsStyle::StringMap
        | TagsStyle::NestedKeyValueArrayWithResourceType => false,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::package::PropertySpec;

    fn object(members: &[(&str, TypeSpec)]) -> TypeDefinition {
        let properties = members.iter().map(|(name, ty)| ((*name).to_owned(), PropertySpec::new(ty.clone()))).collect();
        TypeDefinition::Object(ObjectType { properties, ..ObjectType::default() })
    }

    #[test]
    fn styles_follow_the_shape() {
        let pair = object(&[("key", TypeSpec::String), ("value", TypeSpec::String)]);
        let more = object(&[("key", TypeSpec::String), ("value", TypeSpec::String), ("more", TypeSpec::Boolean)]);
        let other = object(&[("tagKey", TypeSpec::String), ("tagValue", TypeSpec::String)]);
        let nested = object(&[("tags", TypeSpec::array(TypeSpec::Any)), ("resourceType", TypeSpec::String)]);
        let lookup = |token: &str| match token {
            "pair" => Some(&pair),
            "more" => Some(&more),
            "other" => Some(&other),
            "nested" => Some(&nested),
            _ => None,
        };

        let of = |token: &str| TypeSpec::Ref(Token::from(token));
        for (spec, create_only, expected) in [
            (TypeSpec::Any, false, TagsStyle::Untyped),
            (TypeSpec::map(TypeSpec::String), false, TagsStyle::StringMap),
            (TypeSpec::map(TypeSpec::Any), false, TagsStyle::Unknown),
            (TypeSpec::array(of("pair")), false, TagsStyle::KeyValueArray),
            (TypeSpec::array(of("pair")), true, TagsStyle::KeyValueArrayCreateOnly),
            (TypeSpec::array(of("more")), true, TagsStyle::KeyValueArrayWithExtraProperties),
            (TypeSpec::array(of("other")), false, TagsStyle::Unknown),
            (TypeSpec::array(of("nested")), false, TagsStyle::NestedKeyValueArrayWithResourceType),
            (
                TypeSpec::array(TypeSpec::Union(vec![of("other"), of("pair")])),
                false,
                TagsStyle::KeyValueArrayWithAlternateType,
            ),
            (TypeSpec::array(TypeSpec::String), false, TagsStyle::Unknown),
            (TypeSpec::array(of("unheard")), false, TagsStyle::Unknown),
            (of("pair"), false, TagsStyle::Unknown),
        ] {
            assert_eq!(style(&spec, create_only, lookup), expected, "{spec:?}");
        }
    }
}
