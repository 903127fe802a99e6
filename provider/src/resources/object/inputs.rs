//! Parses and validates the inputs.

use lifecycle::CheckFailure;
use serde::{Deserialize, Serialize};
use value::{Archive, Asset, Map, Unknown, Value};

use super::exclude::{EXCLUDE, Patterns};
use super::files::zip_path;
use super::settings::{self, Settings};
use crate::resources::inputs::{field, invalid, is_unknown, required_string, typed};

pub(super) const BUCKET: &str = "bucket";
pub(super) const KEY: &str = "key";
pub(super) const SOURCE: &str = "source";
/// The input that Check adds. The engine does not display names that start with two underscores.
pub(super) const DIGEST: &str = "__sourceDigest";

const MAX_KEY_BYTES: usize = 1024;

/// Stands for an unknown string in a preview, and so differs from every stored value.
pub(super) const UNKNOWN: &str = Unknown::String.sentinel();

/// Valid inputs.
pub(super) struct Inputs {
    pub bucket: String,
    pub key: Option<String>,
    /// `None` if it is absent, or if it or its patterns are unknown.
    pub source: Option<Source>,
    /// `None` if the source is absent, and [`UNKNOWN`] if Check has not computed it.
    pub digest: Option<String>,
    pub settings: Settings,
    pub secrecy: Secrecy,
}

#[derive(Clone)]
pub(super) enum Source {
    Asset(Asset),
    /// The patterns are empty for a zip file.
    Archive(Archive, Patterns),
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

impl Source {
    fn parse(inputs: &Map) -> Result<Option<Self>, CheckFailure> {
        let source = typed(inputs, SOURCE, "an asset or an archive", |value| match value {
            Value::Asset(asset) => Some(Self::Asset(Asset::clone(asset))),
            Value::Archive(archive) => Some(Self::Archive(Archive::clone(archive), Patterns::default())),
            _ => None,
        })?;
        let Some((source, patterns)) = source.zip(Patterns::parse(inputs)?) else { return Ok(None) };
        match source {
            Self::Archive(archive, _) if zip_path(&archive).is_none() => Ok(Some(Self::Archive(archive, patterns))),
            _ if patterns.is_empty() => Ok(Some(source)),
            _ => Err(invalid(
                EXCLUDE,
                "exclude does not apply to an asset or a zip file, which is uploaded unchanged; remove it, or make the \
                 zip file the member `.` of an asset archive",
            )),
        }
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
        let source = Source::parse(inputs)?;
        let digest = match field(inputs, SOURCE) {
            Some(_) => Some(string(inputs, DIGEST)?.unwrap_or_else(|| UNKNOWN.to_owned())),
            None => None,
        };
        let secrecy = Secrecy {
            bucket: is_secret(inputs, BUCKET),
            key: is_secret(inputs, KEY),
            content: is_secret(inputs, SOURCE),
            settings: settings::input_names().any(|name| is_secret(inputs, name)),
        };
        let bucket = string(inputs, BUCKET)?.unwrap_or_default();
        Ok(Self { bucket, key, source, digest, settings: Settings::parse(inputs)?, secrecy })
    }
}

/// Rejects inputs that would have no effect, such as `content` of other providers, and a bucket that needs another protocol.
pub(super) fn unsupported(inputs: &Map) -> Vec<CheckFailure> {
    let mut names = Vec::from_iter(settings::input_names().chain([BUCKET, EXCLUDE, KEY, SOURCE]));
    names.sort_unstable();
    let unknown = inputs.keys().filter(|name| !names.contains(&name.as_str()) && !name.starts_with("__"));
    let valid = names.join(", ");
    let mut failures = Vec::from_iter(
        unknown.map(|name| invalid(name, format!("{name} is not an input of BucketObject, which takes {valid}"))),
    );
    let bucket = string(inputs, BUCKET).ok().flatten().unwrap_or_default();
    // S3 reserves these suffixes for directory buckets and their access points.
    if bucket.ends_with("--x-s3") || bucket.ends_with("--xa-s3") {
        failures.push(invalid(
            BUCKET,
            "bucket is a directory bucket, which BucketObject does not support; use a general purpose bucket",
        ));
    }
    failures
}

pub(super) fn source_failure(problem: String) -> CheckFailure {
    invalid(SOURCE, format!("{SOURCE}: {problem}"))
}

pub(super) fn string(inputs: &Map, name: &str) -> Result<Option<String>, CheckFailure> {
    if is_unknown(inputs, name) {
        return Ok(Some(UNKNOWN.to_owned()));
    }
    Ok(typed(inputs, name, "a string", Value::as_str)?.map(str::to_owned))
}

fn is_secret(inputs: &Map, name: &str) -> bool {
    field(inputs, name).is_some_and(Value::contains_secret)
}
