//! The intermediate representation (IR) that clients send. Doc comments here become its JSON schema.

use std::borrow::Cow;
use std::collections::BTreeMap;

use schemars::generate::SchemaSettings;
use schemars::{JsonSchema, Schema, SchemaGenerator, json_schema};
use serde::{Deserialize, Serialize};
use serde_json::Value as Json;

use crate::error::{Error, Result};

/// The accepted values of `ir_schema_version`. An empty value means the first.
pub(crate) const VERSIONS: [&str; 2] = ["1", "1.0"];
pub(crate) const MAX_BYTES: usize = 16 << 20;
/// The nesting limit of one value. Python's protobuf library rejects values that are slightly deeper.
pub(crate) const MAX_DEPTH: usize = 30;

/// A stack, in version 1 of the UbxPlugin IR.
#[derive(Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, expecting = "a JSON object")]
pub(crate) struct Ir {
    /// The schema's location, for editors.
    #[serde(rename = "$schema")]
    _schema: Option<String>,
    /// The stack's name, unless the request's `meta.name` is set.
    #[serde(default)]
    pub stack_name: String,
    #[serde(rename = "engine")]
    _engine: Option<Engine>,
    #[serde(default)]
    pub runtime: Runtime,
    pub inputs: Option<Vec<Input>>,
    pub locals: Option<Vec<Locals>>,
    pub providers: Option<Vec<Provider>>,
    /// Required, because applying an empty list deletes every resource.
    pub resources: Vec<Resource>,
    pub outputs: Option<Vec<Output>>,
    pub backend: Option<Backend>,
    /// The folder that deployed the stack until now, to confirm a move. `*` accepts every folder.
    pub moved_from: Option<String>,
}

/// The deployment engine.
#[derive(Deserialize, JsonSchema)]
#[serde(rename_all = "lowercase")]
enum Engine {
    Pulumi,
}

/// The language of the generated program. `typescript` and `go` are deployed as `yaml`, with a warning.
#[derive(Debug, Clone, Copy, Default, PartialEq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "lowercase")]
pub(crate) enum Runtime {
    #[default]
    Yaml,
    Python,
    Typescript,
    Go,
}

/// A parameter of the stack.
#[derive(Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct Input {
    pub name: String,
    #[serde(default, rename = "type")]
    pub value_type: ValueType,
    pub default: Option<Operand>,
    /// Overrides `default`.
    pub value: Option<Operand>,
    /// Encrypts the value in the artifact and in the state.
    #[serde(default)]
    pub secret: bool,
}

/// The type of a value.
#[derive(Debug, Clone, Copy, Default, PartialEq, Deserialize, JsonSchema)]
#[serde(rename_all = "lowercase")]
pub(crate) enum ValueType {
    #[default]
    Any,
    String,
    Number,
    Bool,
    List,
    Map,
}

/// A named group of local values.
#[derive(Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct Locals {
    pub name: String,
    pub bindings: Option<Vec<Binding>>,
}

/// A key and its value.
#[derive(Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct Binding {
    pub key: String,
    pub value: Operand,
}

/// The configuration of a provider.
#[derive(Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct Provider {
    /// The package. `aws` means `aws-native`.
    pub name: String,
    /// The name by which resources select this provider. Without one, it is the package's default.
    pub alias: Option<String>,
    /// Ignored with a warning, here or in `config`: the installed plugin is used.
    pub version: Option<String>,
    pub config: Option<BTreeMap<String, Operand>>,
}

/// A cloud resource.
#[derive(Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct Resource {
    pub name: String,
    /// Package, module and type, such as `["aws", "ec2", "Vpc"]`.
    pub type_path: Vec<String>,
    /// Input properties, in camelCase or snake_case.
    pub props: Option<Vec<Binding>>,
    /// Resources to create first, besides those that `props` refers to.
    pub depends_on: Option<Vec<String>>,
    /// The alias of a provider.
    pub provider: Option<String>,
}

/// A stack output.
#[derive(Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct Output {
    pub name: String,
    pub value: Operand,
}

/// The location of the state, unless the request's `meta.backend_uri` is set. `key` is a prefix of object names.
#[derive(Deserialize, JsonSchema)]
#[serde(tag = "type", rename_all = "lowercase", deny_unknown_fields)]
pub(crate) enum Backend {
    /// A folder in the server's store.
    Local {},
    /// An existing folder, absolute or relative to the request's `stack_dir`.
    File { path: String },
    /// Amazon S3, or a compatible server at `endpoint`.
    S3 {
        bucket: String,
        key: Option<String>,
        region: Option<String>,
        endpoint: Option<String>,
        profile: Option<String>,
    },
    /// Google Cloud Storage.
    Gs { bucket: String, key: Option<String> },
    /// Azure Blob Storage.
    Azblob { container: String, key: Option<String>, storage_account: Option<String> },
}

/// An [`Expression`], or plain JSON whose elements are operands. The compiler parses it, so that errors have a path.
#[derive(Deserialize)]
#[serde(transparent)]
pub(crate) struct Operand(pub Json);

/// A computed value.
#[derive(Deserialize, JsonSchema)]
#[serde(tag = "kind", rename_all = "snake_case", deny_unknown_fields)]
pub(crate) enum Expression {
    /// Any JSON value, taken verbatim.
    Literal { value: Json },
    /// The value of an input.
    InputRef { name: String },
    /// The value of `key` in the group of locals `name`.
    LocalRef { name: String, key: String },
    /// An output of the resource `binding`: `id`, `urn` or a property path such as `endpoints[0].address`.
    ResourceRef { binding: String, attr: String },
    /// Strings, numbers and booleans joined into a string.
    Concat { parts: Vec<Operand> },
    /// An object that may have the key `kind`.
    Object { entries: BTreeMap<String, Operand> },
    /// A value that is encrypted in the artifact and in the state.
    Secret { value: Operand },
}

impl JsonSchema for Operand {
    fn schema_name() -> Cow<'static, str> {
        "Operand".into()
    }

    fn json_schema(generator: &mut SchemaGenerator) -> Schema {
        let operand = generator.subschema_for::<Self>();
        json_schema!({
            "description": "An expression, or plain JSON whose elements are operands.",
            "if": {"type": "object", "required": ["kind"]},
            "then": generator.subschema_for::<Expression>(),
            "else": {"items": operand, "additionalProperties": operand},
        })
    }
}

impl Ir {
    pub(crate) fn parse(json: &[u8], version: &str) -> Result<Self> {
        if !version.is_empty() && !VERSIONS.contains(&version) {
            let reason = format!("unknown version {version:?}; the known versions are {VERSIONS:?}");
            return Err(Error::invalid("ir_schema_version", reason));
        }
        if json.len() > MAX_BYTES {
            return Err(Error::invalid("ir_json", format!("larger than {} MiB; split the stack", MAX_BYTES >> 20)));
        }
        serde_json::from_slice(json.strip_prefix("\u{feff}".as_bytes()).unwrap_or(json)).map_err(|error| {
            let reason = match error.is_data() {
                true => shape_error(&error),
                false if error.to_string().starts_with("recursion limit") => {
                    format!("{error}; values may have at most {MAX_DEPTH} levels")
                }
                false => format!("{error}; send UTF-8 JSON"),
            };
            Error::invalid("ir_json", reason)
        })
    }

    pub(crate) fn schema() -> String {
        format!("{:#}", SchemaSettings::draft07().into_generator().into_root_schema_for::<Self>().as_value())
    }
}

/// Describes JSON of the wrong shape. A string where another type is expected may be a secret, so it is not quoted.
pub(crate) fn shape_error(error: &serde_json::Error) -> String {
    let mut message = error.to_string();
    if let Some((start, end)) = message.find(": string \"").zip(message.rfind("\", expected"))
        && start < end
    {
        message.replace_range(start..=end, ": string");
    }
    format!("{message}; `ubx-pulumi schema` prints the format")
}
