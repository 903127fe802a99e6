//! Hashes a JSON text without building its tree, so that long documents are cheap to tell apart.

use std::cell::RefCell;
use std::fmt;

use serde::de::{Deserialize, Deserializer, MapAccess, SeqAccess, Visitor};

use crate::compare::matching::hash_of;

/// Equal for documents that differ only in formatting, in the order of keys or in the notation of numbers.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) struct Digest(u64);

thread_local! {
    /// The last digests by the hash of their text, newest first. One RPC compares the same few documents a dozen times.
    static RECENT: RefCell<[(u64, Option<Digest>); 4]> = const { RefCell::new([(0, None); 4]) };
}

impl Digest {
    /// Returns `None` unless the text is a JSON object or array.
    pub(super) fn of(text: &str) -> Option<Self> {
        let text = text.trim();
        let key = text.starts_with(['{', '[']).then(|| hash_of(text))?;
        RECENT.with_borrow_mut(|recent| {
            if let Some((_, digest)) = recent.iter().find(|(known, _)| *known == key) {
                return *digest;
            }
            // The parser limits its own recursion.
            let digest = serde_json::from_str(text).ok();
            recent.rotate_right(1);
            recent[0] = (key, digest);
            digest
        })
    }
}

impl<'de> Deserialize<'de> for Digest {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        deserializer.deserialize_any(Hashing).map(Self)
    }
}

struct Hashing;

impl<'de> Visitor<'de> for Hashing {
    type Value = u64;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("JSON")
    }

    fn visit_unit<E>(self) -> Result<u64, E> {
        Ok(0)
    }

    fn visit_bool<E>(self, boolean: bool) -> Result<u64, E> {
        Ok(hash_of((1, boolean)))
    }

    fn visit_i64<E: serde::de::Error>(self, number: i64) -> Result<u64, E> {
        self.visit_f64(number as f64)
    }

    fn visit_u64<E: serde::de::Error>(self, number: u64) -> Result<u64, E> {
        self.visit_f64(number as f64)
    }

    fn visit_f64<E>(self, number: f64) -> Result<u64, E> {
        // Adding zero removes the sign of a zero.
        Ok(hash_of((2, (number + 0.0).to_bits())))
    }

    fn visit_str<E>(self, text: &str) -> Result<u64, E> {
        Ok(hash_of((3, text)))
    }

    fn visit_seq<A: SeqAccess<'de>>(self, mut items: A) -> Result<u64, A::Error> {
        let mut hash = 4;
        while let Some(Digest(item)) = items.next_element()? {
            hash = hash_of((hash, item));
        }
        Ok(hash)
    }

    fn visit_map<A: MapAccess<'de>>(self, mut members: A) -> Result<u64, A::Error> {
        let mut found = Vec::new();
        while let Some((Digest(key), Digest(member))) = members.next_entry()? {
            found.push((key, member));
        }

        // The last of a repeated key counts.
        found.reverse();
        found.sort_by_key(|(key, _)| *key);
        found.dedup_by_key(|(key, _)| *key);
        Ok(hash_of((5, found)))
    }
}
