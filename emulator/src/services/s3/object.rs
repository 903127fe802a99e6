//! Stores S3 objects as length-prefixed metadata followed by content.

use serde::{Deserialize, Serialize};

use super::ObjectLocation;
use crate::engine::persist::Table;
use crate::engine::store::Txn;

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Metadata {
    /// A prefix of the content's SHA-256.
    pub(super) etag: String,
    /// Seconds since 1970.
    pub(super) modified: u64,
    pub(super) size: u64,
    /// The request headers that are returned with the object.
    pub(super) headers: Vec<(String, String)>,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct Object {
    pub(super) metadata: Metadata,
    pub(super) content: Vec<u8>,
}

/// The number of hexadecimal digits in the length prefix.
const LENGTH_DIGITS: usize = 8;

fn key(location: &ObjectLocation) -> String {
    format!("{}\0{}", location.bucket, location.key)
}

impl Metadata {
    pub(super) fn new(content: &[u8], modified: u64, headers: Vec<(String, String)>) -> Metadata {
        let etag = crate::entropy::digest_bytes(content).get(..32).unwrap_or_default().to_owned();
        Metadata { etag, modified, size: content.len() as u64, headers }
    }
}

impl Object {
    fn record(&self) -> Vec<u8> {
        let metadata = serde_json::to_vec(&self.metadata).unwrap_or_default();
        let mut record = format!("{:0LENGTH_DIGITS$x}", metadata.len()).into_bytes();
        record.extend(metadata);
        record.extend(&self.content);
        record
    }

    fn split(record: &[u8]) -> Option<(Metadata, &[u8])> {
        let (length, rest) = record.split_at_checked(LENGTH_DIGITS)?;
        let length = usize::from_str_radix(std::str::from_utf8(length).ok()?, 16).ok()?;
        let (metadata, content) = rest.split_at_checked(length)?;
        Some((serde_json::from_slice(metadata).ok()?, content))
    }
}

/// Finds an object. Objects older than `since`, the bucket's creation time, belong to a deleted bucket of the same
/// name.
pub(super) fn find(txn: &Txn<'_>, location: &ObjectLocation, since: u64) -> Option<Object> {
    let (metadata, content) = Object::split(txn.blob(Table::Objects, &key(location))?)?;
    (metadata.modified >= since).then(|| Object { metadata, content: content.to_vec() })
}

/// Like [`find`], without copying the content.
pub(super) fn find_metadata(txn: &Txn<'_>, location: &ObjectLocation, since: u64) -> Option<Metadata> {
    let (metadata, _) = Object::split(txn.blob(Table::Objects, &key(location))?)?;
    (metadata.modified >= since).then_some(metadata)
}

pub(super) fn put(txn: &mut Txn<'_>, location: &ObjectLocation, object: &Object) {
    txn.put_blob(Table::Objects, &key(location), Some(object.record()));
}

pub(super) fn remove(txn: &mut Txn<'_>, location: &ObjectLocation) {
    if txn.blob(Table::Objects, &key(location)).is_some() {
        txn.put_blob(Table::Objects, &key(location), None);
    }
}

/// Returns the sorted keys that start with `prefix`, with their metadata.
pub(super) fn list(txn: &Txn<'_>, bucket: &str, prefix: &str, since: u64) -> Vec<(String, Metadata)> {
    let start = format!("{bucket}\0{prefix}");
    let key_start = bucket.len() + 1;
    let all = txn.blobs(Table::Objects, &start).filter_map(|(key, record)| {
        let (metadata, _) = Object::split(record)?;
        (metadata.modified >= since).then(|| Some((key.get(key_start..)?.to_owned(), metadata)))?
    });
    all.collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn object_records_round_trip() {
        let headers = vec![("content-type".to_owned(), "text/plain".to_owned())];
        let metadata = Metadata { etag: "e".to_owned(), modified: 5, size: 3, headers };
        let object = Object { metadata: metadata.clone(), content: vec![0, 255, 13] };
        assert_eq!(Object::split(&object.record()), Some((metadata, [0, 255, 13].as_slice())));
        assert_eq!(Object::split(b"0000"), None);
        assert_eq!(Object::split(b"ffffffff{}"), None);
    }
}
