//! The owned metadata model, which the generator builds and [`crate::encode()`] encodes.
//!
//! Each [`Resource`] has its own copy of its nested types, so shared types are stored repeatedly. Two resources in a
//! module can define the same type token with different properties, and the last one wins in the package schema, as in
//! the Go provider. Looking up nested types by token would therefore lose properties.
//!
//! Paths are SDK names joined by `/`, with `*` for array elements and map values (`rules/*/expirationInDays`). A
//! top-level `Id` is `awsId`.

use serde::{Deserialize, Serialize};

/// One resource type.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, Default)]
pub struct Resource {
    /// Pulumi type token, for example `aws-native:s3:Bucket`.
    pub token: String,
    /// CloudFormation type name, for example `AWS::S3::Bucket`.
    pub cfn_type: String,
    /// All top-level properties, inputs and outputs together, sorted by SDK name.
    pub properties: Vec<Property>,
    /// The object types, in order of first visit; [`Type::Object`] holds an index into it. Some may be unreferenced.
    pub types: Vec<ObjectType>,
    /// Paths that may only be given at creation; changing one replaces the resource.
    pub create_only: Vec<String>,
    /// Paths that may need a replacement, depending on conditions that the schema does not state.
    pub conditional_create_only: Vec<String>,
    /// Paths that the service sets.
    pub read_only: Vec<String>,
    /// Paths that are accepted but, according to the schema, never returned.
    pub write_only: Vec<String>,
    /// Paths of arrays whose order carries no meaning; a path may end in `*` for directly nested arrays.
    pub unordered: Vec<String>,
    /// The SDK paths whose values, joined by `|`, form the Cloud Control identifier, in schema order.
    pub primary_identifier: Vec<String>,
    /// The tagging configuration; `None` when the type has no tags property.
    pub tags: Option<Tags>,
    /// The auto-naming rule, if any.
    pub auto_name: Option<AutoName>,
    /// Normalizations that the service applies: path and JSONata expression, sorted by path.
    pub property_transforms: Vec<(String, String)>,
    /// Equality hints, sorted by path. Each path has at most one.
    #[serde(default)]
    pub equality: Vec<(String, EqualityHint)>,
    /// The supported operations.
    pub handlers: Handlers,
    /// The replacement order, if the schema specifies one.
    pub replacement_strategy: Option<ReplacementStrategy>,
    /// The getter function, for example `aws-native:s3:getBucket`, when there is one.
    pub getter: Option<Getter>,
}

/// A top-level or nested property.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, Default)]
pub struct Property {
    /// SDK name, for example `bucketName`.
    pub name: String,
    /// CloudFormation name, for example `BucketName`; exact at every level.
    pub cfn_name: String,
    /// Type of the value.
    pub ty: Type,
    /// Whether a program may set it. Always true for a schema's nested properties.
    pub input: bool,
    /// Whether SDKs require it as an input. False for the auto-named property and for one released as optional.
    pub required: bool,
    /// The schema's scalar `default` as JSON text, when there is one.
    pub default: Option<String>,
}

/// A nested object type in one resource's view.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, Default)]
pub struct ObjectType {
    /// Pulumi token, for example `aws-native:s3:BucketRule`.
    pub token: String,
    /// Properties sorted by SDK name. Empty means free-form: keys and values pass unchanged.
    pub properties: Vec<Property>,
}

/// The type of a value.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Default)]
pub enum Type {
    /// Free-form JSON; keys keep their case.
    #[default]
    Any,
    /// A boolean.
    Boolean,
    /// An integer.
    Integer,
    /// A number.
    Number,
    /// A string.
    String,
    /// An open string enum: services accept values newer than the schema.
    Enum(Vec<String>),
    /// A list.
    Array(Box<Type>),
    /// A map with arbitrary keys.
    Map(Box<Type>),
    /// The object type at this index of [`Resource::types`].
    Object(u32),
    /// One of several types, in package schema order. It can have arms that the package schema omits.
    Union(Vec<Type>),
}

/// Tagging of a resource.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Tags {
    /// SDK path of the tags property. If `style` is `Unknown`, it may be nested or not exist.
    pub property: String,
    /// Shape of the property.
    pub style: TagsStyle,
    /// False when the service cannot change tags after creation.
    pub updatable: bool,
}

/// The shape of a tags property (`tagsStyle` in the Go provider's metadata).
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub enum TagsStyle {
    /// The named property does not exist at top level or has an unexpected shape.
    Unknown,
    /// Free-form JSON.
    Untyped,
    /// A map from key to value.
    StringMap,
    /// A list of `{key, value}`.
    KeyValueArray,
    /// A list of `{key, value}` that only creation accepts.
    KeyValueArrayCreateOnly,
    /// A list of `{key, value, …}`.
    KeyValueArrayWithExtraProperties,
    /// A list of a union that has a `{key, value}` arm.
    KeyValueArrayWithAlternateType,
    /// A list of `{resourceType, tags}`.
    NestedKeyValueArrayWithResourceType,
}

/// An auto-naming rule.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct AutoName {
    /// SDK name of the property that gets the name.
    pub property: String,
    /// Minimum length in bytes; 0 = no bound.
    pub min_length: u32,
    /// Maximum length in bytes; 0 = no bound.
    pub max_length: u32,
    /// A suffix that another input requires (`.fifo` for FIFO queues).
    pub suffix_rule: Option<SuffixRule>,
    /// The name format.
    #[serde(default)]
    pub form: NameForm,
}

/// The format of a generated name.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, Default)]
pub struct NameForm {
    /// Whether the service rejects uppercase letters.
    pub lower_case: bool,
    /// Joins the parts of a name and replaces dashes.
    pub separator: Separator,
}

/// The separator in a generated name.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, Default)]
#[serde(rename_all = "camelCase")]
pub enum Separator {
    /// `-`, which most services allow.
    #[default]
    Dash,
    /// `_`, if dashes are not allowed.
    Underscore,
    /// No separator, if neither is allowed.
    Nothing,
}

/// A rule under which different values of a property are equivalent.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum EqualityHint {
    /// The service takes a name or id and returns the ARN that ends in it, or the other way round.
    ArnOrId,
    /// Case is ignored.
    CaseInsensitive,
    /// A JSON string: whitespace and key order are ignored.
    JsonDocument,
    /// An IAM policy: order is ignored, and a scalar equals a single-element list.
    PolicyDocument,
    /// A trailing dot in a domain name is ignored.
    TrailingDot,
    /// A number equals its string representation.
    NumberAsText,
    /// The service expands a version: `8.0` matches `8.0.35`.
    VersionPrefix,
}

/// `suffix` is required when the boolean input `field` equals `equals`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct SuffixRule {
    /// SDK name of the deciding input.
    pub field: String,
    /// The value it must have.
    pub equals: bool,
    /// The suffix.
    pub suffix: String,
}

/// The handlers of a type; `None` = the service does not offer the operation.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Default)]
pub struct Handlers {
    /// CreateResource.
    pub create: Option<Handler>,
    /// GetResource.
    pub read: Option<Handler>,
    /// UpdateResource.
    pub update: Option<Handler>,
    /// DeleteResource.
    pub delete: Option<Handler>,
    /// ListResources.
    pub list: Option<Handler>,
}

/// One handler.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Default)]
pub struct Handler {
    /// `timeoutInMinutes`, when the schema states it.
    pub timeout_minutes: Option<u32>,
    /// IAM actions that the handler needs, in schema order.
    pub permissions: Vec<String>,
}

/// The order of operations in a replacement.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum ReplacementStrategy {
    /// Delete the old resource first.
    DeleteThenCreate,
    /// Create the new resource first.
    CreateThenDelete,
}

/// A getter function.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Getter {
    /// Function token, for example `aws-native:s3:getBucket`.
    pub token: String,
    /// Names of the function's inputs, in identifier order. `Id` is `id` here, not `awsId`.
    pub ids: Vec<String>,
}
