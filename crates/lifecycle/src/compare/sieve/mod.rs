//! An index that rules out the elements of a list that cannot match, so that a matching need not compare all pairs.
//!
//! For example, the input `{path: /a, limit: 5}` can match only elements whose `limit` is 5 and whose `path` is `/a`, in some
//! spelling. If an edit has changed every limit, no element is left to compare.
//!
//! Unlike [`super::candidates`], this never omits a match. It therefore uses only the scalars outside nested lists whose
//! every allowance in [`super::equivalence`] is covered by [`Spelling`]. A new allowance must keep that true.

use std::borrow::Cow;

use foldhash::{HashMap, HashMapExt};
use metadata::model::EqualityHint;
use metadata::view::Type;
use value::Value;

use super::matching::hash_of;
use super::{Comparison, arn, hints, scalars};
use crate::model::place::{Place, Shape};

/// Comparing an element with this many others costs no more than the index.
pub(super) const MIN_LENGTH: usize = 4;

/// Scalars of different kinds may match in any way, as a name matches its ARN and `1` matches `"1"`.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
enum Kind {
    Bool,
    Number,
    Arn,
    Text,
}

const KINDS: [Kind; 4] = [Kind::Bool, Kind::Number, Kind::Arn, Kind::Text];

/// A scalar at a path. Two of one kind can match only if their hashes are equal.
#[derive(Clone, Copy, Hash)]
struct Spelling {
    path: u64,
    kind: Kind,
    hash: u64,
}

pub(super) struct Sieve<'a> {
    comparison: &'a Comparison,
    element: Place,
    /// The hash of each [`Spelling`] with the index of its element, sorted.
    by_spelling: Vec<(u64, usize)>,
    by_kind: HashMap<(u64, Kind), Vec<usize>>,
    /// The elements with a JSON string that may stand for an object.
    opaque: Vec<usize>,
}

impl<'a> Sieve<'a> {
    /// Indexes the second list of a comparison.
    pub(super) fn of(comparison: &'a Comparison, items: &[&Value], element: Place) -> Self {
        let mut sieve =
            Self { comparison, element, by_spelling: Vec::new(), by_kind: HashMap::new(), opaque: Vec::new() };
        for (index, item) in items.iter().enumerate() {
            sieve.insert(index, item, &|| Some(element), 0);
        }
        sieve.by_spelling.sort_unstable();
        sieve
    }

    /// `place` searches the schema, which most scalars do not need.
    fn insert(&mut self, index: usize, value: &Value, place: &dyn Fn() -> Option<Place>, path: u64) {
        let value = value.unsecret();
        if let Value::Object(members) = value {
            let Some(shape) = place().map(|place| place.shape(value)) else { return };
            for (name, member) in members {
                self.insert(index, member, &|| shape.part(name), hash_of((path, name)));
            }
        } else if let Some(spelling) = Spelling::of(value, path) {
            self.by_spelling.push((hash_of(spelling), index));
            self.by_kind.entry((path, spelling.kind)).or_default().push(index);
            if value.as_str().is_some_and(may_be_json) && place().is_some_and(holds_objects) {
                self.opaque.push(index);
            }
        }
    }

    /// The indexes of the elements that `item` may match, in ascending order, if there are fewer than `limit`.
    pub(super) fn candidates(&self, item: &Value, limit: usize) -> Option<Vec<usize>> {
        let mut required = Vec::new();
        self.require(item, self.element, 0, &mut required);

        let holders = required.into_iter().map(|spelling| {
            let equal = self.equal(spelling);
            (equal.len() + self.unclear(spelling).map(Vec::len).sum::<usize>(), equal, spelling)
        });
        let (_, equal, rarest) = holders.filter(|(count, ..)| *count < limit).min_by_key(|(count, ..)| *count)?;
        let mut found =
            Vec::from_iter(equal.iter().map(|(_, index)| *index).chain(self.unclear(rarest).flatten().copied()));
        found.sort_unstable();
        found.dedup();
        Some(found)
    }

    fn equal(&self, spelling: Spelling) -> &[(u64, usize)] {
        let hash = hash_of(spelling);
        let rest = &self.by_spelling[self.by_spelling.partition_point(|(other, _)| *other < hash)..];
        // Most spellings are unique, and need no second search.
        let is_shared = rest.get(1).is_some_and(|(other, _)| *other == hash);
        let rest = if is_shared { rest } else { &rest[..rest.len().min(1)] };
        &rest[..rest.partition_point(|(other, _)| *other == hash)]
    }

    /// The elements whose value at that path may match although its spelling differs.
    fn unclear(&self, spelling: Spelling) -> impl Iterator<Item = &Vec<usize>> {
        let other_kinds = KINDS.into_iter().filter(move |kind| *kind != spelling.kind);
        other_kinds.filter_map(move |kind| self.by_kind.get(&(spelling.path, kind))).chain([&self.opaque])
    }

    /// Collects the scalars of an input that a matching value must have.
    fn require(&self, value: &Value, place: Place, path: u64, required: &mut Vec<Spelling>) {
        let is_covered = matches!(
            place.marks.hint(),
            None | Some(EqualityHint::ArnOrId | EqualityHint::CaseInsensitive | EqualityHint::TrailingDot)
        );
        if !is_covered || place.is_document() || place.is_write_only() {
            return;
        }

        match value.unsecret() {
            object @ Value::Object(members) if holds_objects(place) => {
                let shape = place.shape(object);
                for (name, member) in members.iter().filter(|(name, _)| place.shows(name)) {
                    let required_place = if let Shape::Declared(object) = shape {
                        let (property, place) = object.member(name);
                        (!self.comparison.absence_matches(member, place, property)).then_some(place)
                    } else {
                        shape.part(name)
                    };
                    if let Some(place) = required_place {
                        self.require(member, place, hash_of((path, name)), required);
                    }
                }
            }
            Value::String(text) if may_be_json(text) || arn::is_key_alias(text) => {}
            scalar => required.extend(Spelling::of(scalar, path)),
        }
    }
}

impl Spelling {
    fn of(value: &Value, path: u64) -> Option<Self> {
        let (kind, hash) = match value {
            Value::Bool(boolean) => (Kind::Bool, u64::from(*boolean)),
            // A service may round to single precision. Adding zero removes the sign of a zero.
            Value::Number(number) => (Kind::Number, u64::from((*number as f32 + 0.0).to_bits())),
            Value::String(text) if let Some(meaning) = scalars::meaning(text) => (Kind::Text, hash_of(meaning)),
            Value::String(text) => {
                let is_folded = !text.ends_with('.')
                    && text.bytes().all(|it| it.is_ascii() && !it.is_ascii_uppercase() && it != b'\\');
                let folded =
                    if is_folded { Cow::Borrowed(text) } else { Cow::Owned(hints::undotted(text).to_lowercase()) };
                (if arn::is_arn(&folded) { Kind::Arn } else { Kind::Text }, hash_of(folded))
            }
            _ => return None,
        };
        Some(Self { path, kind, hash })
    }
}

/// Whether the type says which place each member of an object has. In a union, the value does.
fn holds_objects(place: Place) -> bool {
    matches!(place.ty, Type::Object(_) | Type::Map(_) | Type::Any)
}

fn may_be_json(text: &str) -> bool {
    text.trim_start().starts_with(['{', '['])
}

#[cfg(test)]
mod tests;
