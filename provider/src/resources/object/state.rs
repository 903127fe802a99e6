//! The stored state, and the rule for which objects are ours.

use aws::services::{LiveObject, ObjectLocation, Revision};
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use lifecycle::diagnostics::Pulumi;
use lifecycle::state::{StateEntry, secret_if};
use lifecycle::{Code, Failure};
use serde::{Deserialize, Serialize};
use value::{Map, Unknown, Value};

use super::inputs::{BUCKET, Inputs, KEY, Secrecy, UNKNOWN};
use super::settings::Settings;

/// The hidden key of the [`Record`].
const OBJECT: &str = "__object";
const SHA256: &str = "sha256";
const VERSION: &str = "versionId";
/// The version ID of an object that was written while versioning was off. Unlike the others, it can be overwritten.
pub(super) const NULL_VERSION: &str = "null";

pub(super) struct State {
    pub location: ObjectLocation,
    pub record: Record,
}

/// The uploads by which a resource recognizes its own object.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, rename_all = "camelCase")]
pub(super) struct Record {
    /// The prefix of this resource's write IDs. A replacement has another one.
    pub instance: String,
    /// The digest of the source, or of the content of an imported object.
    pub digest: String,
    pub sha256: String,
    pub settings: Settings,
    /// The ARN to which S3 resolved `kmsKeyId` at the last write.
    pub kms_key_arn: Option<String>,
    pub secrecy: Secrecy,
    pub current: Write,
    /// The owner mark of `current`, if this resource wrote it and recorded it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub owner: Option<String>,
    /// Earlier versions in a versioned bucket. They stay until Delete, because other resources may refer to them.
    pub earlier: Vec<Write>,
    /// The key may have versions that are not ours.
    pub imported: bool,
    /// `settings` were imported, and no program has written them.
    pub unclaimed: bool,
    /// A refresh found an object that is not `current`.
    pub overwritten: bool,
}

/// One upload, or the object that an import found.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub(super) struct Write {
    pub id: Option<String>,
    pub etag: String,
    /// `None` for [`NULL_VERSION`].
    pub version: Option<String>,
}

/// The relation of a live object to the state.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Ownership {
    /// It is the recorded write.
    Current,
    /// This resource wrote it, in an update that was killed before it could respond.
    Unrecorded,
    Foreign,
}

impl Write {
    pub(super) fn new(id: Option<String>, revision: &Revision) -> Self {
        let version = revision.version.clone().filter(|version| version != NULL_VERSION);
        Self { id, etag: revision.etag.clone(), version }
    }

    pub(super) fn of(live: &LiveObject) -> Self {
        Self::new(live.attributes.write.clone(), &live.revision)
    }

    /// Names this write of the resource with this owner mark.
    pub(super) fn ownership_key<'a>(&'a self, owner: &'a str) -> [&'a str; 3] {
        [owner, self.id.as_deref().unwrap_or_default(), self.etag.trim_matches('"')]
    }

    /// The ETag alone proves nothing, since it depends only on the content. The ID alone can be copied with the metadata.
    pub(super) fn is(&self, live: &LiveObject) -> bool {
        self.id == live.attributes.write && self.etag.trim_matches('"') == live.revision.etag.trim_matches('"')
    }
}

impl Record {
    pub(super) fn ownership(&self, live: &LiveObject) -> Ownership {
        match &live.attributes.write {
            _ if self.current.is(live) => Ownership::Current,
            id @ Some(write) if *id != self.current.id && write.starts_with(&self.instance) => Ownership::Unrecorded,
            _ => Ownership::Foreign,
        }
    }

    /// Whether this resource wrote a version, at any time.
    pub(super) fn has_written(&self, live: &LiveObject) -> bool {
        match self.earlier.iter().find(|write| write.id.is_some() && write.id == live.attributes.write) {
            Some(write) => write.is(live),
            None => self.ownership(live) != Ownership::Foreign,
        }
    }

    /// Makes `write` the current one. A write without a version has overwritten any earlier one without a version.
    pub(super) fn push(&mut self, write: Write) {
        let previous = std::mem::replace(&mut self.current, write);
        self.earlier.push(previous);
        self.earlier.retain(|earlier| !earlier.etag.is_empty() && earlier.version != self.current.version);
    }

    pub(super) fn set_sha256(&mut self, hash: [u8; 32]) {
        self.sha256 = STANDARD.encode(hash);
    }
}

impl State {
    /// Whether the outputs have a record. Those of an import have none.
    pub(super) fn is_in(entry: &StateEntry) -> bool {
        entry.outputs.contains_key(OBJECT)
    }

    pub(super) fn parse(id: &str, entry: &StateEntry) -> Result<Self, Failure> {
        let json = entry.outputs.get(OBJECT).and_then(|record| value::json::to_json(record.unsecret()).ok());
        let record = json.and_then(|json| serde_json::from_value::<Record>(json).ok());
        match record.filter(|record| !record.instance.is_empty()) {
            Some(record) => Ok(Self { location: parse_id(id)?, record }),
            None => Err(Failure::Refused {
                code: Code::FailedPrecondition,
                message: format!(
                    "the state has no valid record of this object; run `{}`, then import it",
                    Pulumi::UNKNOWN_STACK.state_delete(None)
                ),
            }),
        }
    }

    pub(super) fn id(&self) -> String {
        format!("{}/{}", self.location.bucket, self.location.key)
    }

    pub(super) fn to_entry(&self) -> StateEntry {
        let Self { location, record } = self;
        let mut outputs = location_outputs(&location.bucket, &location.key, record.secrecy);
        outputs.insert(SHA256.to_owned(), secret_if(record.secrecy.content, record.sha256.as_str().into()));
        outputs.extend(record.current.version.as_deref().map(|version| (VERSION.to_owned(), version.into())));
        // An ETag is usually the MD5 of the content.
        let stored = value::json::from_json(&serde_json::to_value(record).unwrap_or_default());
        outputs.insert(OBJECT.to_owned(), secret_if(record.secrecy.content || record.secrecy.settings, stored));
        StateEntry::new(outputs, None)
    }
}

/// Returns the outputs of an upload that has not happened yet.
pub(super) fn preview(inputs: &Inputs, key: Option<&str>) -> StateEntry {
    let mut outputs = location_outputs(&inputs.bucket, key.unwrap_or(UNKNOWN), inputs.secrecy);
    outputs.insert(SHA256.to_owned(), secret_if(inputs.secrecy.content, output(UNKNOWN)));
    outputs.insert(VERSION.to_owned(), output(UNKNOWN));
    StateEntry::new(outputs, None)
}

/// Parses `BUCKET/KEY`, optionally after `s3://`.
pub(super) fn parse_id(id: &str) -> Result<ObjectLocation, Failure> {
    match id.strip_prefix("s3://").unwrap_or(id).split_once('/') {
        Some((bucket, key)) if !bucket.is_empty() && !bucket.contains(':') && !key.is_empty() => {
            Ok(ObjectLocation { bucket: bucket.to_owned(), key: key.to_owned() })
        }
        _ => Err(Failure::invalid_argument(format!("{id:?} is not the ID of an object; use BUCKET/KEY"))),
    }
}

fn location_outputs(bucket: &str, key: &str, secrecy: Secrecy) -> Map {
    Map::from([
        (BUCKET.to_owned(), secret_if(secrecy.bucket, output(bucket))),
        (KEY.to_owned(), secret_if(secrecy.key, output(key))),
    ])
}

fn output(string: &str) -> Value {
    if string == UNKNOWN { Value::Unknown(Unknown::String) } else { string.into() }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn write(id: &str, version: Option<&str>) -> Write {
        Write { id: Some(id.to_owned()), etag: "e".to_owned(), version: version.map(str::to_owned) }
    }

    #[test]
    fn ownership_needs_both_the_write_id_and_the_etag() {
        let record = Record { instance: "me".into(), current: write("me-1", None), ..Record::default() };
        for (id, etag, expected) in [
            (Some("me-1"), "\"e\"", Ownership::Current),
            (Some("me-2"), "x", Ownership::Unrecorded),
            (Some("me-1"), "x", Ownership::Foreign),
            (Some("replacement-1"), "e", Ownership::Foreign),
            (None, "e", Ownership::Foreign),
        ] {
            let mut live = LiveObject::default();
            (live.attributes.write, live.revision.etag) = (id.map(str::to_owned), etag.to_owned());
            assert_eq!(record.ownership(&live), expected, "{id:?} {etag}");
        }
    }

    #[test]
    fn only_versions_that_still_exist_are_remembered() {
        let mut record = Record::default();
        for (id, version) in [("a", None), ("b", None), ("c", Some("1"))] {
            record.push(write(id, version));
        }
        assert_eq!(record.earlier, [write("b", None)]);
        record.push(write("d", None));
        assert_eq!(record.earlier, [write("c", Some("1"))]);
    }
}
