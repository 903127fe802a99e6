//! Property types.

use percent_encoding::percent_decode_str;
use serde::Deserialize;

/// The type of a property.
#[derive(Debug, Clone, PartialEq, Eq, Deserialize)]
#[serde(from = "TypeSpec")]
pub enum Type {
    /// Any value. Also stands for `Json` and for notations that this crate does not know.
    Any,
    /// A boolean.
    Boolean,
    /// An integer.
    Integer,
    /// A floating-point number.
    Number,
    /// A string.
    String,
    /// An asset or an archive.
    Asset,
    /// An archive.
    Archive,
    /// A list.
    Array(Box<Type>),
    /// A map with string keys.
    Map(Box<Type>),
    /// One of several types.
    Union(Vec<Type>),
    /// An object or enum type in the `types` section. The reference may dangle.
    Named(TypeRef),
    /// A resource in the `resources` section.
    Resource(TypeRef),
}

/// A reference to a definition.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct TypeRef {
    /// The package that has the definition; `None` for the referring package.
    pub package: Option<ExternalPackage>,
    /// The token of the definition.
    pub token: String,
}

/// Another package that a schema refers to.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ExternalPackage {
    /// The package name.
    pub name: String,
    /// The version, without a leading `v`.
    pub version: String,
}

#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
struct TypeSpec {
    r#type: Option<String>,
    #[serde(rename = "$ref")]
    reference: Option<String>,
    items: Option<Type>,
    additional_properties: Option<Type>,
    one_of: Option<Vec<Type>>,
}

impl From<TypeSpec> for Type {
    fn from(spec: TypeSpec) -> Self {
        if let Some(reference) = spec.reference {
            return parse_reference(&reference).unwrap_or(Self::Any);
        }
        if let Some(members) = spec.one_of {
            return Self::Union(members);
        }
        match spec.r#type.as_deref() {
            Some("boolean") => Self::Boolean,
            Some("integer") => Self::Integer,
            Some("number") => Self::Number,
            Some("string") => Self::String,
            Some("array") => Self::Array(Box::new(spec.items.unwrap_or(Self::Any))),
            // The schema format defines string as the default element type of a map.
            Some("object") => Self::Map(Box::new(spec.additional_properties.unwrap_or(Self::String))),
            _ => Self::Any,
        }
    }
}

/// Parses `[/NAME/vVERSION/schema.json]#/SECTION/TOKEN` or `pulumi.json#/NAME`.
fn parse_reference(reference: &str) -> Option<Type> {
    let (document, pointer) = reference.split_once("#/")?;
    match (document, pointer) {
        ("pulumi.json", "Asset") => return Some(Type::Asset),
        ("pulumi.json", "Archive") => return Some(Type::Archive),
        _ => {}
    }
    let (section, token) = pointer.split_once('/')?;
    let mut segments = document.rsplit('/').skip(1);
    let package = segments.next().zip(segments.next()).map(|(version, name)| ExternalPackage {
        name: name.to_owned(),
        version: version.trim_start_matches('v').to_owned(),
    });
    let target = TypeRef { package, token: percent_decode_str(token).decode_utf8_lossy().into_owned() };
    match section {
        "types" => Some(Type::Named(target)),
        "resources" => Some(Type::Resource(target)),
        _ => None,
    }
}
