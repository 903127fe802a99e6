//! Parses and validates the inputs.

use serde::{Deserialize, Serialize};
use value::{Archive, Asset, Map, Unknown, Value};

use crate::model::requests::CheckFailure;
use crate::resources::inputs::{field, invalid, is_unknown, required_string, typed};

pub(super) const BUCKET: &str = "bucket";
pub(super) const KEY: &str = "key";
pub(super) const SOURCE: &str = "source";
pub(super) const CONTENT_TYPE: &str = "contentType";
pub(super) const ENCRYPTION: &str = "serverSideEncryption";
pub(super) const KMS_KEY: &str = "kmsKeyId";
/// The input that Check adds. The engine does not display names that start with two underscores.
pub(super) const DIGEST: &str = "__sourceDigest";

const NAMES: [&str; 6] = [BUCKET, CONTENT_TYPE, KEY, KMS_KEY, ENCRYPTION, SOURCE];
const MAX_KEY_BYTES: usize = 1024;

/// Stands for an unknown string in a preview, and so differs from every stored value.
pub(super) const UNKNOWN: &str = Unknown::String.sentinel();

/// Valid inputs.
pub(super) struct Inputs {
    pub bucket: String,
    pub key: Option<String>,
    /// `None` if it is absent or unknown.
    pub source: Option<Source>,
    /// `None` if the source is absent, and [`UNKNOWN`] if Check has not computed it.
    pub digest: Option<String>,
    pub settings: Settings,
    pub secrecy: Secrecy,
}

#[derive(Clone)]
pub(super) enum Source {
    Asset(Asset),
    Archive(Archive),
}

/// The inputs that become headers of the object.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, rename_all = "camelCase")]
pub(super) struct Settings {
    pub content_type: Option<String>,
    pub server_side_encryption: Option<String>,
    pub kms_key_id: Option<String>,
}

/// The inputs that are secret.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub(super) struct Secrecy {
    pub bucket: bool,
    pub key: bool,
    pub content: bool,
    pub settings: bool,
}

impl Settings {
    pub(super) fn by_name(&self) -> [(&'static str, Option<&String>); 3] {
        [
            (CONTENT_TYPE, self.content_type.as_ref()),
            (ENCRYPTION, self.server_side_encryption.as_ref()),
            (KMS_KEY, self.kms_key_id.as_ref()),
        ]
    }
}

impl Inputs {
    pub(super) fn parse(inputs: &Map) -> Result<Self, CheckFailure> {
        if required_string(inputs, BUCKET)?.contains(['/', ':']) {
            return Err(invalid(BUCKET, "bucket must be the name of a bucket, not its ARN or URL"));
        }
        let key = string(inputs, KEY)?;
        if key.as_ref().is_some_and(|key| !(1..=MAX_KEY_BYTES).contains(&key.len())) {
            return Err(invalid(KEY, format!("key must have 1 to {MAX_KEY_BYTES} bytes; omit it for a generated key")));
        }
        let source = typed(inputs, SOURCE, "an asset or an archive", |value| match value {
            Value::Asset(asset) => Some(Source::Asset(Asset::clone(asset))),
            Value::Archive(archive) => Some(Source::Archive(Archive::clone(archive))),
            _ => None,
        })?;
        let digest = match field(inputs, SOURCE) {
            Some(_) => Some(string(inputs, DIGEST)?.unwrap_or_else(|| UNKNOWN.to_owned())),
            None => None,
        };
        let secrecy = Secrecy {
            bucket: is_secret(inputs, BUCKET),
            key: is_secret(inputs, KEY),
            content: is_secret(inputs, SOURCE),
            settings: [CONTENT_TYPE, ENCRYPTION, KMS_KEY].iter().any(|name| is_secret(inputs, name)),
        };
        let bucket = string(inputs, BUCKET)?.unwrap_or_default();
        Ok(Self { bucket, key, source, digest, settings: settings(inputs)?, secrecy })
    }
}

/// Rejects inputs such as `acl` or `tags`, which users know from other providers and which would have no effect.
pub(super) fn unknown_properties(inputs: &Map) -> Vec<CheckFailure> {
    let unknown = inputs.keys().filter(|name| !NAMES.contains(&name.as_str()) && !name.starts_with("__"));
    let valid = NAMES.join(", ");
    unknown.map(|name| invalid(name, format!("{name} is not an input of BucketObject, which takes {valid}"))).collect()
}

pub(super) fn source_failure(problem: String) -> CheckFailure {
    invalid(SOURCE, format!("{SOURCE}: {problem}"))
}

fn settings(inputs: &Map) -> Result<Settings, CheckFailure> {
    let settings = Settings {
        content_type: string(inputs, CONTENT_TYPE)?,
        server_side_encryption: string(inputs, ENCRYPTION)?,
        kms_key_id: string(inputs, KMS_KEY)?,
    };
    for (name, value) in settings.by_name() {
        if value.is_some_and(|value| !is_header_value(value)) {
            return Err(invalid(name, format!("{name} must be printable ASCII, without spaces at either end")));
        }
    }
    match settings.server_side_encryption.as_deref() {
        Some("AES256") if settings.kms_key_id.is_some() && !is_unknown(inputs, KMS_KEY) => {
            Err(invalid(KMS_KEY, "kmsKeyId does not apply to AES256; remove it or serverSideEncryption"))
        }
        None | Some("AES256" | "aws:kms" | "aws:kms:dsse" | UNKNOWN) => Ok(settings),
        Some(_) => Err(invalid(ENCRYPTION, "serverSideEncryption must be AES256, aws:kms or aws:kms:dsse")),
    }
}

fn is_header_value(value: &str) -> bool {
    !value.is_empty() && value.trim() == value && value.bytes().all(|byte| matches!(byte, b' '..=b'~'))
}

fn string(inputs: &Map, name: &str) -> Result<Option<String>, CheckFailure> {
    if is_unknown(inputs, name) {
        return Ok(Some(UNKNOWN.to_owned()));
    }
    Ok(typed(inputs, name, "a string", Value::as_str)?.map(str::to_owned))
}

fn is_secret(inputs: &Map, name: &str) -> bool {
    field(inputs, name).is_some_and(Value::contains_secret)
}
