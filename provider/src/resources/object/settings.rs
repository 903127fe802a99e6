//! The inputs that an upload stores with the object: headers, metadata, tags and the ACL.

use std::collections::{BTreeMap, BTreeSet};

use aws::services::{LiveObject, escape};
use lifecycle::state::secret_if;
use lifecycle::{ChangeKind, CheckFailure};
use serde::{Deserialize, Serialize};
use value::{Map, Value};

use super::inputs::{UNKNOWN, string};
use crate::resources::inputs::{field, invalid, is_unknown, typed};

const ACL: &str = "acl";
const BUCKET_KEY: &str = "bucketKeyEnabled";
const CONTENT_TYPE: &str = "contentType";
const ENCRYPTION: &str = "serverSideEncryption";
pub(super) const KMS_KEY: &str = "kmsKeyId";
const STORAGE_CLASS: &str = "storageClass";
const METADATA: &str = "metadata";
const TAGS: &str = "tags";

const METADATA_PREFIX: &str = "x-amz-meta-";
const TAG_COUNT: &str = "x-amz-tagging-count";

/// An input that is one HTTP header.
struct Header {
    input: &'static str,
    name: &'static str,
    /// Whether only a write can have set the header. S3 fills in the others.
    is_set_by_write: bool,
}

const HEADERS: [Header; 12] = [
    Header { input: ACL, name: "x-amz-acl", is_set_by_write: false },
    Header { input: BUCKET_KEY, name: "x-amz-server-side-encryption-bucket-key-enabled", is_set_by_write: false },
    Header { input: "cacheControl", name: "cache-control", is_set_by_write: true },
    Header { input: "contentDisposition", name: "content-disposition", is_set_by_write: true },
    Header { input: "contentEncoding", name: "content-encoding", is_set_by_write: true },
    Header { input: "contentLanguage", name: "content-language", is_set_by_write: true },
    Header { input: CONTENT_TYPE, name: "content-type", is_set_by_write: false },
    Header { input: "expires", name: "expires", is_set_by_write: true },
    Header { input: KMS_KEY, name: "x-amz-server-side-encryption-aws-kms-key-id", is_set_by_write: false },
    Header { input: ENCRYPTION, name: "x-amz-server-side-encryption", is_set_by_write: false },
    Header { input: STORAGE_CLASS, name: "x-amz-storage-class", is_set_by_write: false },
    Header { input: "websiteRedirect", name: "x-amz-website-redirect-location", is_set_by_write: true },
];

const CANNED_ACLS: [&str; 7] = [
    "private",
    "public-read",
    "public-read-write",
    "authenticated-read",
    "aws-exec-read",
    "bucket-owner-read",
    "bucket-owner-full-control",
];
const MAX_TAGS: usize = 10;

/// Values by path: the name of an input, `metadata.KEY` or `tags.KEY`. Older state has nulls for absent ones.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(from = "BTreeMap<String, Option<String>>")]
pub(super) struct Settings(BTreeMap<String, String>);

impl From<BTreeMap<String, Option<String>>> for Settings {
    fn from(stored: BTreeMap<String, Option<String>>) -> Self {
        Self(stored.into_iter().filter_map(|(path, value)| Some((path, value?))).collect())
    }
}

pub(super) fn input_names() -> impl Iterator<Item = &'static str> {
    HEADERS.iter().map(|header| header.input).chain([METADATA, TAGS])
}

impl Settings {
    pub(super) fn parse(inputs: &Map) -> Result<Self, CheckFailure> {
        let mut settings = BTreeMap::new();
        for name in input_names() {
            match name {
                _ if is_unknown(inputs, name) => settings.extend([(name.to_owned(), UNKNOWN.to_owned())]),
                METADATA | TAGS => settings.extend(entries(inputs, name)?),
                BUCKET_KEY => {
                    let is_enabled = typed(inputs, name, "true or false", Value::as_bool)?;
                    settings.extend(is_enabled.map(|is_enabled| (name.to_owned(), is_enabled.to_string())));
                }
                _ => match string(inputs, name)? {
                    Some(value) if value.is_empty() || !is_header_value(&value) => {
                        return Err(invalid(
                            name,
                            format!("{name} must be printable ASCII, without spaces at either end"),
                        ));
                    }
                    value => settings.extend(value.map(|value| (name.to_owned(), value))),
                },
            }
        }
        Self(settings).validated()
    }

    fn validated(self) -> Result<Self, CheckFailure> {
        let known = |path| self.get(path).filter(|value| *value != UNKNOWN);
        if known(ACL).is_some_and(|acl| !CANNED_ACLS.contains(&acl)) {
            return Err(invalid(ACL, format!("acl must be one of {}", CANNED_ACLS.join(", "))));
        }
        if self.of_input(TAGS).count() > MAX_TAGS {
            return Err(invalid(TAGS, format!("an object can have at most {MAX_TAGS} tags")));
        }
        match known(ENCRYPTION) {
            Some("AES256") if known(KMS_KEY).is_some() => {
                Err(invalid(KMS_KEY, "kmsKeyId does not apply to AES256; remove it or serverSideEncryption"))
            }
            None | Some("AES256" | "aws:kms" | "aws:kms:dsse") => Ok(self),
            Some(_) => Err(invalid(ENCRYPTION, "serverSideEncryption must be AES256, aws:kms or aws:kms:dsse")),
        }
    }

    /// The settings of a live object that inputs can express.
    pub(super) fn of(live: &LiveObject, tags: Vec<(String, String)>) -> Self {
        let headers = live.attributes.headers.iter().filter(|(_, value)| is_header_value(value));
        let headers = headers.filter_map(|(header, value)| Some((path_of(header)?, value.clone())));
        let headers = headers.filter(|(path, value)| !value.is_empty() || input_of(path) == METADATA);
        let tags = tags.into_iter().filter(|(key, _)| !key.starts_with("aws:"));
        Self(headers.chain(tags.map(|(key, value)| (format!("{TAGS}.{key}"), value))).collect())
    }

    pub(super) fn get(&self, path: &str) -> Option<&str> {
        self.0.get(path).map(String::as_str)
    }

    pub(super) fn has_tags(&self) -> bool {
        self.of_input(TAGS).next().is_some()
    }

    /// Whether the two differ only by values that `self` has and `other` lacks.
    pub(super) fn includes(&self, other: &Self) -> bool {
        other.0.iter().all(|(path, value)| self.0.get(path) == Some(value))
    }

    /// The inputs that differ in `new`. The keys of a map, which may be secret, are not named.
    pub(super) fn changes<'s>(&'s self, new: &'s Self) -> impl Iterator<Item = (&'static str, ChangeKind)> {
        input_names().filter(|name| !self.of_input(name).eq(new.of_input(name))).map(|name| {
            match (self.of_input(name).next(), new.of_input(name).next()) {
                (None, _) => (name, ChangeKind::Add),
                (_, None) => (name, ChangeKind::Delete),
                _ => (name, ChangeKind::Update),
            }
        })
    }

    /// The live values at the recorded paths, since only those can drift. `stays` selects inputs to keep as they are.
    pub(super) fn refreshed(&self, live: &Self, stays: impl Fn(&str) -> bool) -> Self {
        let refresh = |(path, written): (&String, &String)| {
            // A read omits these defaults.
            let is_omitted =
                matches!((path.as_str(), written.as_str()), (STORAGE_CLASS, "STANDARD") | (BUCKET_KEY, "false"))
                    || (written.is_empty() && input_of(path) == METADATA);
            let value = match live.0.get(path) {
                _ if path == ACL || stays(input_of(path)) => written,
                None if is_omitted => written,
                value => value?,
            };
            Some((path.clone(), value.clone()))
        };
        Self(self.0.iter().filter_map(refresh).collect())
    }

    /// Writes the values that differ from `old` into `inputs`.
    pub(super) fn update_inputs(&self, old: &Self, inputs: &mut Map) {
        for (name, _) in old.changes(self) {
            let was_secret = inputs.remove(name).is_some_and(|input| input.contains_secret());
            let mut values = self.of_input(name).map(|(path, value)| (path.split_once('.'), value.as_str())).peekable();
            let input = match values.peek().copied() {
                None => continue,
                Some((None, value)) if name == BUCKET_KEY => Value::from(value == "true"),
                Some((None, value)) => value.into(),
                Some((Some(_), _)) => {
                    values.filter_map(|(path, value)| Some((path?.1.to_owned(), Value::from(value)))).collect()
                }
            };
            inputs.insert(name.to_owned(), secret_if(was_secret, input));
        }
    }

    /// The headers of an upload. `default_type` applies without `contentType`.
    pub(super) fn headers(&self, default_type: Option<&str>) -> BTreeMap<String, String> {
        let implied_encryption = self.get(KMS_KEY).map(|_| "aws:kms");
        let mut headers = BTreeMap::new();
        for header in HEADERS {
            let default = match header.input {
                CONTENT_TYPE => default_type,
                ENCRYPTION => implied_encryption,
                _ => None,
            };
            let value = self.get(header.input).or(default);
            headers.extend(value.map(|value| (header.name.to_owned(), value.to_owned())));
        }

        let entries = |name| self.of_input(name).filter_map(|(path, value)| Some((path.split_once('.')?.1, value)));
        headers.extend(entries(METADATA).map(|(key, value)| (format!("{METADATA_PREFIX}{key}"), value.clone())));
        let tags = Vec::from_iter(entries(TAGS).map(|(key, value)| format!("{}={}", escape(key), escape(value))));
        headers.extend((!tags.is_empty()).then(|| ("x-amz-tagging".to_owned(), tags.join("&"))));
        headers
    }

    /// The headers and metadata that someone gave a live object, and that neither the state nor the program mentions.
    pub(super) fn unmanaged(live: &LiveObject, mentioned: [&Self; 2]) -> Self {
        let is_written = |path: &str| {
            input_of(path) == METADATA || HEADERS.iter().any(|header| header.input == path && header.is_set_by_write)
        };
        let mut found = Self::of(live, Vec::new());
        found.0.retain(|path, _| is_written(path) && mentioned.iter().all(|other| other.get(path).is_none()));
        found
    }

    /// The names of the inputs that have a value.
    pub(super) fn names(&self) -> BTreeSet<&str> {
        self.0.keys().map(|path| input_of(path)).collect()
    }

    pub(super) fn merged(&self, other: Self) -> Self {
        Self(other.0.into_iter().chain(self.0.clone()).collect())
    }

    fn of_input<'s>(&'s self, name: &'s str) -> impl Iterator<Item = (&'s String, &'s String)> {
        self.0.iter().filter(move |(path, _)| input_of(path) == name)
    }
}

fn has_tags(live: &LiveObject) -> bool {
    live.attributes.headers.get(TAG_COUNT).is_some_and(|count| count != "0")
}

/// Names what a live object has, and an upload would discard although no plan shows it.
pub(super) fn discarded(live: &LiveObject, mentioned: [&Settings; 2]) -> BTreeSet<String> {
    let is_mentioned = |name: &str| mentioned.iter().any(|settings| settings.of_input(name).next().is_some());
    let describe = |(header, value): (&String, &String)| match (header.as_str(), path_of(header)) {
        (TAG_COUNT, _) => (has_tags(live) && !is_mentioned(TAGS)).then(|| TAGS.to_owned()),
        (_, Some(path)) if !is_header_value(value) || (path == STORAGE_CLASS && value != "STANDARD") => {
            mentioned.iter().all(|settings| settings.get(&path).is_none()).then_some(path)
        }
        ("x-amz-missing-meta", _) => Some("metadata that HTTP cannot show".to_owned()),
        _ => header.starts_with("x-amz-object-lock-").then(|| "its Object Lock settings".to_owned()),
    };
    live.attributes.headers.iter().filter_map(describe).collect()
}

/// Reads the map `metadata` or `tags`. Errors name no key, because the map may be secret.
fn entries(inputs: &Map, name: &'static str) -> Result<Vec<(String, String)>, CheckFailure> {
    let wrong_type = || invalid(name, format!("{name} must be a map of strings"));
    let map = field(inputs, name).map(|map| map.unsecret().as_object().ok_or_else(wrong_type)).transpose()?;
    let mut entries = Vec::new();
    for (key, value) in map.into_iter().flatten().filter(|(_, value)| !value.unsecret().is_null()) {
        let value =
            if value.unsecret().is_unknown() { UNKNOWN } else { value.unsecret().as_str().ok_or_else(wrong_type)? };
        if name == METADATA && (!is_metadata_key(key) || !is_header_value(value)) {
            let reason = "metadata needs lowercase keys without spaces, other than pulumi-owner and pulumi-write, and \
                          values in printable ASCII without spaces at either end";
            return Err(invalid(name, reason));
        }
        entries.push((format!("{name}.{key}"), value.to_owned()));
    }
    Ok(entries)
}

fn input_of(path: &str) -> &str {
    path.split_once('.').map_or(path, |(input, _)| input)
}

fn path_of(header: &str) -> Option<String> {
    match header.strip_prefix(METADATA_PREFIX) {
        Some(key) => is_metadata_key(key).then(|| format!("{METADATA}.{key}")),
        None => HEADERS.iter().find(|known| known.name == header).map(|known| known.input.to_owned()),
    }
}

/// S3 returns keys in lowercase, so another spelling would be drift.
fn is_metadata_key(key: &str) -> bool {
    http::HeaderName::from_lowercase(key.as_bytes()).is_ok() && !matches!(key, "pulumi-owner" | "pulumi-write")
}

fn is_header_value(value: &str) -> bool {
    value.trim() == value && value.bytes().all(|byte| matches!(byte, b' '..=b'~'))
}
