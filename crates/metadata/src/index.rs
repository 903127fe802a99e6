//! A static open-addressing hash table for looking up records by name.
//!
//! The generator builds it with [`slots`], and the provider queries it with [`Index::find`]. [`hash`] is defined here
//! so that it is stable across compiler and dependency versions.

use crate::view::{Record, Resource};

/// A table from names to records.
#[derive(Debug, Clone, Copy)]
pub struct Index {
    /// 1-based index into `records`, or 0 if empty. The length is a power of two.
    slots: &'static [u16],
    records: &'static [&'static Record],
}

impl Index {
    /// Creates a table from the output of [`slots`].
    #[must_use]
    pub const fn new(slots: &'static [u16], records: &'static [&'static Record]) -> Self {
        Self { slots, records }
    }

    /// Finds the resource named `wanted`. `name` must return the key that the table was built with.
    #[must_use]
    pub fn find(self, wanted: &str, name: impl Fn(Resource) -> &'static str) -> Option<Resource> {
        self.find_position(wanted, name).map(|(_, resource)| resource)
    }

    /// As [`Self::find`], with the position of the record among all records.
    #[must_use]
    pub fn find_position(self, wanted: &str, name: impl Fn(Resource) -> &'static str) -> Option<(usize, Resource)> {
        let mask = self.slots.len().checked_sub(1)?;
        let first = hash(wanted) as usize;
        for step in 0..self.slots.len() {
            let slot = *self.slots.get(first.wrapping_add(step) & mask)?;
            let position = usize::from(slot.checked_sub(1)?);
            let resource = Resource::from(*self.records.get(position)?);
            if name(resource) == wanted {
                return Some((position, resource));
            }
        }
        None
    }
}

/// Builds the slots for `names`, given in record order. The load factor is at most 0.5.
///
/// Returns `None` for more than 65,535 names.
#[must_use]
pub fn slots<'a>(names: impl ExactSizeIterator<Item = &'a str>) -> Option<Vec<u16>> {
    u16::try_from(names.len()).ok()?;
    let len = (names.len() * 2).next_power_of_two();
    let mut slots = vec![0_u16; len];
    for (position, name) in (1..=u16::MAX).zip(names) {
        let mut slot = hash(name) as usize & (len - 1);
        while slots[slot] != 0 {
            slot = (slot + 1) & (len - 1);
        }
        slots[slot] = position;
    }
    Some(slots)
}

/// 32-bit FNV-1a of the text's bytes, with its upper half folded in, since the low bits choose the slot.
#[must_use]
pub(crate) const fn hash(text: &str) -> u32 {
    let bytes = text.as_bytes();
    let mut hash = 0x811c_9dc5_u32;
    let mut index = 0;
    while index < bytes.len() {
        hash = (hash ^ bytes[index] as u32).wrapping_mul(0x0100_0193);
        index += 1;
    }
    hash ^ (hash >> 16)
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used, reason = "tests panic on failure")]

    use super::*;
    use crate::{encode, model};

    #[test]
    fn hash_is_stable() {
        let check = |text: &str, expected: u32| assert_eq!(hash(text), expected, "{text:?}");
        check("", 0x811c_1cd9);
        check("a", 0xe40c_cd20);
        check("foobar", 0xbf9c_46f4);
    }

    #[test]
    fn finds_exactly_the_indexed_names() {
        for count in [0, 1, 2, 3, 100, 1_759] {
            let names: Vec<String> = (0..count).map(|number| format!("aws-native:service{number}:Name")).collect();
            let record = |token: &String| {
                let model = model::Resource { token: token.clone(), ..model::Resource::default() };
                encode(&model).unwrap().leak() as &'static Record
            };
            let records: &'static [&'static Record] = names.iter().map(record).collect::<Vec<_>>().leak();
            let index = Index::new(slots(names.iter().map(String::as_str)).unwrap().leak(), records);
            for name in &names {
                assert_eq!(index.find(name, Resource::token).map(Resource::token), Some(name.as_str()));
            }
            for absent in ["", "aws-native:service0:Nam", "aws-native:service1759:Name"] {
                assert!(index.find(absent, Resource::token).is_none(), "{absent:?} among {count}");
            }
        }
    }

    #[test]
    fn corrupt_tables_find_nothing() {
        for slots in [&[][..], &[7], &[1, 1, 1]] {
            assert!(Index::new(slots, &[]).find("name", Resource::token).is_none());
        }
    }

    #[test]
    fn too_many_names() {
        assert_eq!(slots(vec![""; 65_536].into_iter()), None);
    }
}
