//! Property paths, as used in `readOnlyProperties` and similar lists.
//!
//! A [`PropertyPath`] stores both the original pointer, which the Go provider's naming rules use, and its resolved
//! segments. [`crate::schema`] resolves the malformed pointers that occur in real schemas.

use crate::location::unescape_token;
use crate::naming::to_sdk;
use std::fmt;

/// A path segment.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Segment {
    /// `*`: every array element or map value.
    Each,
    /// An object property, by CloudFormation name.
    Name(String),
}

impl Segment {
    /// Parses a pointer token without consulting a schema.
    pub fn from_token(token: &str) -> Segment {
        if token == "*" { Segment::Each } else { Segment::Name(unescape_token(token)) }
    }

    /// The property name, or `None` for [`Segment::Each`].
    pub fn name(&self) -> Option<&str> {
        match self {
            Segment::Name(name) => Some(name),
            Segment::Each => None,
        }
    }
}

/// A path to a possibly nested property.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct PropertyPath {
    pointer: String,
    segments: Vec<Segment>,
}

impl PropertyPath {
    /// Parses a pointer without consulting a schema. Every token other than `*` is a name.
    pub fn parse(pointer: &str) -> PropertyPath {
        let segments = tokens(pointer).map(Segment::from_token).collect();
        PropertyPath { pointer: pointer.to_owned(), segments }
    }

    pub(crate) fn with_segments(pointer: String, segments: Vec<Segment>) -> PropertyPath {
        PropertyPath { pointer, segments }
    }

    /// The original pointer, for example `/properties/Rules/*/Id`.
    pub fn pointer(&self) -> &str {
        &self.pointer
    }

    /// The segments, starting at the resource root.
    pub fn segments(&self) -> &[Segment] {
        &self.segments
    }

    /// The top-level property that the path starts at.
    pub fn head(&self) -> Option<&str> {
        self.segments.first().and_then(Segment::name)
    }

    /// The original pointer without a leading `/properties/`.
    pub fn stripped(&self) -> &str {
        strip(&self.pointer)
    }

    /// The SDK path in the Go provider's metadata: converted token by token, without renaming `Id` to `awsId`.
    pub fn published_sdk_path(&self) -> String {
        published_sdk_path(self.stripped())
    }

    /// The path in SDK names, `*` for every array element or map value; see also [`top_level_sdk_name`].
    pub fn to_sdk_path(&self) -> String {
        let mut path = String::new();
        for (index, segment) in self.segments.iter().enumerate() {
            if index > 0 {
                path.push('/');
            }
            match segment {
                Segment::Each => path.push('*'),
                Segment::Name(name) if index == 0 => path.push_str(&top_level_sdk_name(name)),
                Segment::Name(name) => path.push_str(&to_sdk(name)),
            }
        }
        path
    }

    /// Whether the value at `other` is at this path or inside it.
    pub fn contains(&self, other: &[Segment]) -> bool {
        other.starts_with(&self.segments)
    }
}

/// Formats the normalized pointer, which may differ from [`PropertyPath::pointer`].
impl fmt::Display for PropertyPath {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("/properties")?;
        for segment in &self.segments {
            write!(f, "/{}", segment.name().unwrap_or("*"))?;
        }
        Ok(())
    }
}

/// The SDK name of a top-level property. `Id` and `Urn` get the prefix `aws`, because Pulumi reserves their names.
pub fn top_level_sdk_name(cfn_name: &str) -> String {
    let name = to_sdk(cfn_name);
    match name.as_str() {
        "id" => "awsId".to_owned(),
        "urn" => "awsUrn".to_owned(),
        _ => name,
    }
}

/// Removes a leading `/properties/`.
pub fn strip(pointer: &str) -> &str {
    pointer.strip_prefix("/properties/").unwrap_or(pointer)
}

/// A stripped pointer in SDK names, token by token: `Rules/*/S3Key/VPCId` becomes `rules/*/s3Key/vpcId`.
pub fn published_sdk_path(stripped: &str) -> String {
    stripped.split('/').map(to_sdk).collect::<Vec<_>>().join("/")
}

/// Splits a pointer into tokens, ignoring `#`, the leading `properties` and empty tokens.
pub(crate) fn tokens(pointer: &str) -> impl Iterator<Item = &str> {
    let pointer = pointer.strip_prefix('#').unwrap_or(pointer);
    let rest = match pointer.strip_prefix("/properties/") {
        Some(rest) => rest,
        None => pointer.strip_prefix("properties/").unwrap_or(pointer),
    };
    rest.split('/').filter(|token| !token.is_empty())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn pointers_become_sdk_paths() {
        for (pointer, sdk_path, published) in [
            ("/properties/Rules/*/S3Key/VPCId", "rules/*/s3Key/vpcId", "rules/*/s3Key/vpcId"),
            ("/properties/PolyList/*", "polyList/*", "polyList/*"),
            (
                "/properties/EncryptionConfiguration.KeyArn",
                "encryptionConfiguration.KeyArn",
                "encryptionConfiguration.KeyArn",
            ),
            ("/properties/Id", "awsId", "id"),
            ("/properties/URN", "awsUrn", "urn"),
            ("/properties/Device/Id", "device/id", "device/id"),
            ("properties/MaximumDuration", "maximumDuration", "properties/maximumDuration"),
            ("#/properties/Name", "name", "#/properties/name"),
            ("", "", ""),
        ] {
            let path = PropertyPath::parse(pointer);
            assert_eq!(path.to_sdk_path(), sdk_path, "{pointer:?}");
            assert_eq!(path.published_sdk_path(), published, "{pointer:?}");
            assert_eq!(path.pointer(), pointer);
        }
    }

    #[test]
    fn path_contains_its_descendants() {
        let rules = PropertyPath::parse("/properties/Rules/*");
        assert!(rules.contains(PropertyPath::parse("/properties/Rules/*/Id").segments()));
        assert!(rules.contains(rules.segments()));
        assert!(!rules.contains(PropertyPath::parse("/properties/Rules").segments()));
        assert_eq!(rules.to_string(), "/properties/Rules/*");
        assert_eq!(rules.head(), Some("Rules"));
    }
}
