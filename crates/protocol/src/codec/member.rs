//! Removes or adds one top-level member of an encoded `Struct`, without decoding the others.

use bytes::Bytes;
use value::{Map, Value};

use super::decode::{decode_value, next_of, read_entry};
use super::encode::encode;
use super::options::{DecodeOptions, EncodeOptions};
use super::wire::{Reader, tag};

/// Removes the member `key`, and returns its value, or null if that is malformed.
///
/// Bytes that are malformed before the member stay as they are, so that [`decode`](super::decode()) reports them.
pub fn take_member(bytes: &mut Bytes, key: &str) -> Option<Value> {
    let mut reader = Reader::new(bytes);
    loop {
        let start = bytes.len() - reader.len();
        let (name, value) = read_entry(next_of(&mut reader, tag::FIELDS).ok()??, None).ok()?;
        if name == key {
            let value = value.and_then(|value| decode_value(value, DecodeOptions::KEEP).ok()).unwrap_or_default();
            *bytes = [&bytes[..start], &bytes[bytes.len() - reader.len()..]].concat().into();
            return Some(value);
        }
    }
}

/// Appends a member. Protobuf merges concatenated messages.
pub fn add_member(bytes: &[u8], key: &str, value: Value) -> Bytes {
    [bytes, &encode(&Map::from([(key.to_owned(), value)]), EncodeOptions::KEEP)[..]].concat().into()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::codec::decode;

    #[test]
    fn only_the_top_level_member_is_taken() {
        let nested = Value::object([("b", "inner".into())]);
        let others = Map::from([("a".to_owned(), nested), ("c".to_owned(), Value::secret("text"))]);
        let whole = add_member(&encode(&others, EncodeOptions::KEEP), "b", "x".repeat(300).into());
        let sorted = decode(&whole, DecodeOptions::KEEP).map(|map| encode(&map, EncodeOptions::KEEP));
        for mut bytes in [whole.clone(), sorted.unwrap_or_default()] {
            assert_eq!(take_member(&mut bytes, "b"), Some("x".repeat(300).into()));
            assert_eq!(take_member(&mut bytes, "b"), None);
            assert_eq!(decode(&bytes, DecodeOptions::KEEP).ok().as_ref(), Some(&others));
        }
        for end in 0..whole.len() {
            let mut cut = whole.slice(..end);
            assert_eq!((take_member(&mut cut, "b"), cut.len()), (None, end));
        }
    }
}
