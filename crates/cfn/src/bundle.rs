//! A compressed archive of resource schemas, with random access by type name.
//!
//! The file is a valid zstd stream: `zstd -dc resource-schemas.zst` prints one schema per line, sorted by type name. A
//! skippable frame holds the index, followed by data frames of about [`FRAME_BYTES`] each. The index has one
//! tab-separated line per type: type name, frame offset (from the end of the index), frame length, and the schema's
//! offset and length in the decompressed frame.

use std::io::Read;

use serde::ser::{Serialize, SerializeMap, SerializeSeq, Serializer};
use serde_json::Value;

/// Target size of an uncompressed frame: large enough to compress well, small enough to read a schema in under a
/// millisecond.
pub(crate) const FRAME_BYTES: usize = 256 << 10;

/// zstd's magic number of a skippable frame.
const SKIPPABLE: [u8; 4] = 0x184D_2A50_u32.to_le_bytes();
/// Magic number and length of the skippable frame.
const HEADER_BYTES: usize = 8;

/// Documentation-only keywords, which account for a third of the schemas' size.
const ANNOTATIONS: [&str; 9] =
    ["$comment", "$id", "$schema", "description", "documentationUrl", "examples", "resourceLink", "sourceUrl", "title"];
/// Keywords whose value maps arbitrary names to schemas.
const NAMED_SCHEMAS: [&str; 5] = ["$defs", "definitions", "dependentSchemas", "patternProperties", "properties"];
/// Keywords whose value is instance data, which is preserved verbatim.
const DATA: [&str; 3] = ["const", "default", "enum"];

/// An error reading or writing a bundle.
#[derive(Debug, thiserror::Error)]
pub enum BundleError {
    /// A type is duplicated or out of order.
    #[error("{type_name}: schemas must be unique and sorted by type name")]
    NotSorted {
        /// The offending type.
        type_name: String,
    },
    /// The data is corrupt or is not a bundle.
    #[error("the resource schema bundle is damaged: {reason}")]
    Damaged {
        /// A description of the problem.
        reason: &'static str,
    },
    /// Compression or decompression failed.
    #[error("the resource schema bundle cannot be (de)compressed")]
    Compression {
        /// The underlying error.
        #[source]
        source: std::io::Error,
    },
}

/// Serializes a schema as compact JSON without descriptions, titles, examples and links. Unknown keywords are
/// preserved.
///
/// # Errors
///
/// Propagates serializer errors, which a JSON value cannot cause.
pub fn compact(schema: &Value) -> serde_json::Result<String> {
    serde_json::to_string(&Compact::Schema(schema))
}

/// Builds a bundle from `(type name, single-line JSON)` pairs sorted by type name.
///
/// The output is deterministic. `level` is the zstd level, from 1 (fast) to 19 (small).
///
/// # Errors
///
/// [`BundleError::NotSorted`], or [`BundleError::Compression`] if zstd runs out of memory.
pub fn write<N, T>(schemas: impl IntoIterator<Item = (N, T)>, level: i32) -> Result<Vec<u8>, BundleError>
where
    N: Into<String>,
    T: AsRef<str>,
{
    let mut writer = Writer { level, ..Writer::default() };
    let mut last = String::new();
    for (type_name, text) in schemas {
        let type_name = type_name.into();
        if type_name <= last {
            return Err(BundleError::NotSorted { type_name });
        }
        writer.add(&type_name, text.as_ref())?;
        last = type_name;
    }
    writer.finish()
}

/// A borrowed view of a bundle built by [`write()`].
#[derive(Debug, Clone, Copy)]
pub struct Bundle<'a> {
    index: &'a str,
    frames: &'a [u8],
}

impl<'a> Bundle<'a> {
    /// Opens a bundle without decompressing it.
    ///
    /// # Errors
    ///
    /// [`BundleError::Damaged`] if the data does not start with an index.
    pub fn open(bytes: &'a [u8]) -> Result<Self, BundleError> {
        let damaged = |reason| BundleError::Damaged { reason };
        let (magic, rest) = bytes.split_first_chunk::<4>().ok_or(damaged("truncated header"))?;
        let (length, rest) = rest.split_first_chunk::<4>().ok_or(damaged("truncated header"))?;
        if *magic != SKIPPABLE {
            return Err(damaged("missing index"));
        }
        let (index, frames) =
            rest.split_at_checked(u32::from_le_bytes(*length) as usize).ok_or(damaged("truncated index"))?;
        let index = std::str::from_utf8(index).map_err(|_| damaged("the index is not valid UTF-8"))?;
        Ok(Self { index, frames })
    }

    /// All type names, in ascending order.
    pub fn type_names(self) -> impl Iterator<Item = &'a str> + Clone {
        self.index.lines().map(type_name)
    }

    /// Returns a type's schema as JSON, or `None` for an unknown type. Each call decompresses part of one frame.
    ///
    /// # Errors
    ///
    /// [`BundleError::Damaged`] or [`BundleError::Compression`] if corruption is detected. Frames have no checksum.
    pub fn read(self, wanted: &str) -> Result<Option<String>, BundleError> {
        let Some(line) = self.find(wanted) else { return Ok(None) };
        let damaged = |reason| BundleError::Damaged { reason };
        let mut fields = line.split('\t').skip(1).map(str::parse::<usize>);
        let mut field = || fields.next().and_then(Result::ok).ok_or(damaged("malformed index entry"));
        let (frame_start, frame_length, start, length) = (field()?, field()?, field()?, field()?);
        let frame = self
            .frames
            .get(frame_start..)
            .and_then(|rest| rest.get(..frame_length))
            .ok_or(damaged("index entry out of bounds"))?;

        let compression = |source| BundleError::Compression { source };
        let mut text = Vec::new();
        let end = start.checked_add(length).ok_or(damaged("index entry out of bounds"))?;
        let decoder = zstd::stream::read::Decoder::with_buffer(frame).map_err(compression)?;
        decoder.take(end as u64).read_to_end(&mut text).map_err(compression)?;
        if text.len() != end {
            return Err(damaged("truncated frame"));
        }
        text.drain(..start);
        String::from_utf8(text).map(Some).map_err(|_| damaged("a schema is not valid UTF-8"))
    }

    /// Finds a type's index line by binary search.
    fn find(self, wanted: &str) -> Option<&'a str> {
        let mut rest = self.index;
        while !rest.is_empty() {
            let middle = rest.floor_char_boundary(rest.len() / 2);
            let start = rest[..middle].rfind('\n').map_or(0, |newline| newline + 1);
            let end = rest[start..].find('\n').map_or(rest.len(), |newline| start + newline + 1);
            let line = rest[start..end].trim_end_matches('\n');
            match type_name(line).cmp(wanted) {
                std::cmp::Ordering::Equal => return Some(line),
                std::cmp::Ordering::Less => rest = &rest[end..],
                std::cmp::Ordering::Greater => rest = &rest[..start],
            }
        }
        None
    }
}

fn type_name(line: &str) -> &str {
    line.split('\t').next().unwrap_or("")
}

#[derive(Default)]
struct Writer {
    level: i32,
    index: String,
    frames: Vec<u8>,
    /// Contents of the current frame.
    text: String,
    /// Type, position and length of the schemas in `text`.
    pending: Vec<(String, usize, usize)>,
}

impl Writer {
    fn add(&mut self, type_name: &str, text: &str) -> Result<(), BundleError> {
        if !self.text.is_empty() && self.text.len() + text.len() > FRAME_BYTES {
            self.end_frame()?;
        }
        self.pending.push((type_name.to_owned(), self.text.len(), text.len()));
        self.text.push_str(text);
        self.text.push('\n');
        Ok(())
    }

    fn end_frame(&mut self) -> Result<(), BundleError> {
        let frame = zstd::bulk::compress(self.text.as_bytes(), self.level)
            .map_err(|source| BundleError::Compression { source })?;
        for (type_name, start, length) in self.pending.drain(..) {
            let line = format!("{type_name}\t{}\t{}\t{start}\t{length}\n", self.frames.len(), frame.len());
            self.index.push_str(&line);
        }
        self.frames.extend_from_slice(&frame);
        self.text.clear();
        Ok(())
    }

    fn finish(mut self) -> Result<Vec<u8>, BundleError> {
        if !self.text.is_empty() {
            self.end_frame()?;
        }
        let length =
            u32::try_from(self.index.len()).map_err(|_| BundleError::Damaged { reason: "its index exceeds 4 GiB" })?;
        let mut bytes = Vec::with_capacity(HEADER_BYTES + self.index.len() + self.frames.len());
        bytes.extend_from_slice(&SKIPPABLE);
        bytes.extend_from_slice(&length.to_le_bytes());
        bytes.extend_from_slice(self.index.as_bytes());
        bytes.append(&mut self.frames);
        Ok(bytes)
    }
}

/// Serializes a schema without annotations. Context matters, because a property may be named `description`.
#[derive(Clone, Copy)]
enum Compact<'a> {
    /// A schema, or a list of schemas.
    Schema(&'a Value),
    /// A map from arbitrary names to schemas.
    Named(&'a Value),
}

impl Serialize for Compact<'_> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        match *self {
            Compact::Schema(Value::Object(members)) => {
                let mut map = serializer.serialize_map(None)?;
                for (key, value) in members.iter().filter(|(key, _)| !ANNOTATIONS.contains(&key.as_str())) {
                    if DATA.contains(&key.as_str()) {
                        map.serialize_entry(key, value)?;
                    } else if NAMED_SCHEMAS.contains(&key.as_str()) {
                        map.serialize_entry(key, &Compact::Named(value))?;
                    } else {
                        map.serialize_entry(key, &Compact::Schema(value))?;
                    }
                }
                map.end()
            }
            Compact::Named(Value::Object(members)) => {
                let mut map = serializer.serialize_map(Some(members.len()))?;
                for (name, schema) in members {
                    map.serialize_entry(name, &Compact::Schema(schema))?;
                }
                map.end()
            }
            Compact::Schema(Value::Array(items)) => {
                let mut list = serializer.serialize_seq(Some(items.len()))?;
                for item in items {
                    list.serialize_element(&Compact::Schema(item))?;
                }
                list.end()
            }
            Compact::Schema(value) | Compact::Named(value) => value.serialize(serializer),
        }
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used, reason = "tests panic on failure")]

    use super::*;

    fn sample(count: usize) -> Vec<(String, String)> {
        let one = |number| (format!("AWS::Some::Type{number:05}"), format!("{{\"n\":{number},\"é\":\"{:900}\"}}", ""));
        (0..count).map(one).collect()
    }

    fn pack(schemas: &[(String, String)]) -> Vec<u8> {
        write(schemas.iter().map(|(name, text)| (name.as_str(), text.as_str())), 3).unwrap()
    }

    #[test]
    fn schemas_round_trip() {
        for count in [0, 1, 2, 3, 1_000] {
            let schemas = sample(count);
            let bytes = pack(&schemas);
            let bundle = Bundle::open(&bytes).unwrap();
            assert!(bundle.type_names().eq(schemas.iter().map(|(name, _)| name.as_str())));
            for (name, text) in &schemas {
                assert_eq!(bundle.read(name).unwrap().as_ref(), Some(text));
            }
            for absent in ["", "AWS::A::B", "AWS::Some::Type", "AWS::Some::Type000000", "ZZZ"] {
                assert_eq!(bundle.read(absent).unwrap(), None, "{absent:?} among {count}");
            }
        }
    }

    #[test]
    fn bundle_is_a_valid_zstd_stream() {
        let schemas = sample(700);
        let text = zstd::stream::decode_all(pack(&schemas).as_slice()).unwrap();
        assert!(String::from_utf8(text).unwrap().lines().eq(schemas.iter().map(|(_, text)| text.as_str())));
    }

    #[test]
    fn unsorted_input_is_rejected() {
        let error = write([("B", "{}"), ("A", "{}")], 3).unwrap_err();
        assert_eq!(error.to_string(), "A: schemas must be unique and sorted by type name");
        assert!(write([("A", "{}"), ("A", "{}")], 3).is_err());
    }

    #[test]
    fn truncation_is_an_error_and_corruption_does_not_panic() {
        let schemas = sample(3);
        let bytes = pack(&schemas);
        for end in 0..bytes.len() {
            let read = Bundle::open(&bytes[..end]).and_then(|bundle| bundle.read(&schemas[2].0));
            assert!(read.is_err(), "cut after {end} bytes");
        }
        for offset in 0..bytes.len() {
            let mut bytes = bytes.clone();
            bytes[offset] ^= 0x55;
            // Frames have no checksum, so the result may be wrong, but reading must not panic.
            let _ = Bundle::open(&bytes).and_then(|bundle| bundle.read(&schemas[2].0));
        }
    }

    #[test]
    fn compact_drops_annotations() {
        let schema = serde_json::json!({
            "title": "t", "description": "d", "$comment": "c", "typeName": "AWS::Some::Type",
            "properties": {
                "description": {"type": "string", "description": "d", "examples": ["e"]},
                "title": {"type": "object", "default": {"title": "kept"}, "enum": [{"description": "kept"}]},
            },
            "definitions": {"examples": {"anyOf": [{"title": "t", "required": ["description"]}]}},
            "handlers": {"list": {"handlerSchema": {"properties": {"title": {"$ref": "r"}}}}},
        });
        let expected = serde_json::json!({
            "typeName": "AWS::Some::Type",
            "properties": {
                "description": {"type": "string"},
                "title": {"type": "object", "default": {"title": "kept"}, "enum": [{"description": "kept"}]},
            },
            "definitions": {"examples": {"anyOf": [{"required": ["description"]}]}},
            "handlers": {"list": {"handlerSchema": {"properties": {"title": {"$ref": "r"}}}}},
        });
        assert_eq!(compact(&schema).unwrap(), expected.to_string());
    }
}
