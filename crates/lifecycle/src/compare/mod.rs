//! Semantic equality of property values, shared by Diff, Read, patch generation and `findResources`.
//!
//! Unordered lists and tag lists compare as multisets. An absent property equals null, but in free-form JSON null is a
//! value. A default in the first value matches an absent property in the second. Values that still differ go through
//! the rules in [`equivalence`], which account for normalization by AWS. `docs/dev/comparison.md` lists every allowance.

pub(crate) mod arn;
mod bipartite;
mod candidates;
pub(crate) mod choices;
pub(crate) mod defaults;
pub(crate) mod document;
pub(crate) mod encodings;
pub(crate) mod equivalence;
pub(crate) mod hints;
pub(crate) mod input_context;
pub(crate) mod matching;
pub(crate) mod pairing;
pub(crate) mod policy;
pub(crate) mod scalars;
mod sieve;
pub(crate) mod transforms;

pub use arn::{is_arn, same_resource};
pub use hints::{as_text, undotted};
pub use input_context::InputPath;
pub use pairing::{By, Pairs};
pub use transforms::evaluate::evaluate as evaluate_transform;
pub use transforms::split::alternatives as transform_alternatives;

use std::cell::{Cell, OnceCell};

use metadata::view::Property;
use value::{Map, Value};

use crate::model::place::{Entries, Object, Place, Shape, present};
use input_context::At;
use sieve::Sieve;

pub(crate) use defaults::is_default;
pub(crate) use defaults::is_redundant;

/// The role of the second value in a comparison.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Against {
    /// Another desired value, which must have the same properties.
    Desired,
    /// A live value, which may have extra properties (but not extra map entries) and lacks write-only ones.
    Live(Hidden),
    /// A live value that must have the same properties.
    Exactly,
}

impl Against {
    /// Whether the second value is a live value.
    pub(crate) fn is_live(self) -> bool {
        match self {
            Self::Live(_) | Self::Exactly => true,
            Self::Desired => false,
        }
    }
}

/// The treatment of write-only and empty values that are absent from the live model.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Hidden {
    /// Assume that they match the inputs.
    Assumed,
    /// Treat them as absent.
    Missing,
}

/// Whether secretness affects equality.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Secrecy {
    /// A secret equals only a secret.
    Counts,
    /// Secrets are compared by their plain values.
    Ignored,
}

/// The unproven matches between an input and a read that a comparison accepts. Each level includes the previous one.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum Leniency {
    #[default]
    Strict,
    /// Any match of a transform's pattern, also in an edit.
    Patterns,
    /// Whatever could be AWS's form of the input, at any path: a name for its ARN, or a string for a number.
    Guesses,
}

/// The [`Leniency`] for each kind of input. A caller that raises one must warn about the edits that it does not send.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct Tolerance {
    pub(crate) immutable: Leniency,
    pub(crate) updatable: Leniency,
}

impl Tolerance {
    pub const GUESSES: Self = Self { immutable: Leniency::Guesses, updatable: Leniency::Guesses };

    fn at(self, place: Place) -> Leniency {
        if place.is_immutable() { self.immutable } else { self.updatable }
    }
}

/// A comparison of two value trees, with one shared budget for list matching.
#[derive(Debug)]
pub struct Comparison {
    against: Against,
    secrecy: Secrecy,
    /// Whether a name may stand for the ARN that ends in it. Against a live value, property transforms need it too.
    names_match_arns: bool,
    tolerance: Tolerance,
    budget: Cell<usize>,
    is_cut_short: Cell<bool>,
}

impl Comparison {
    /// A comparison of two desired values.
    pub(crate) fn desired(secrecy: Secrecy) -> Self {
        Self { against: Against::Desired, secrecy, names_match_arns: false, ..Self::live(Hidden::Missing) }
    }

    /// Compares a desired value with a live value, ignoring secretness.
    pub fn live(hidden: Hidden) -> Self {
        Self {
            against: Against::Live(hidden),
            secrecy: Secrecy::Ignored,
            names_match_arns: true,
            tolerance: Tolerance::default(),
            budget: Cell::new(matching::BUDGET),
            is_cut_short: Cell::new(false),
        }
    }

    /// Like [`Self::live`], but extra live properties are a difference.
    pub(crate) fn exactly() -> Self {
        Self { against: Against::Exactly, ..Self::live(Hidden::Missing) }
    }

    /// Stops names from matching ARNs if the program changed an ARN, because a name could refer to the old or new one.
    /// Against a live value, that also turns off property transforms.
    pub(crate) fn unless_arns_changed(self, changed: bool) -> Self {
        Self { names_match_arns: self.names_match_arns && !changed, ..self }
    }

    pub fn tolerating(self, tolerance: Tolerance) -> Self {
        Self { tolerance, ..self }
    }

    /// Whether `second` satisfies the input `first`. An unknown matches only an equal unknown.
    ///
    /// Property transforms are not applied; see [`Self::matches_at`].
    pub fn matches(&self, first: &Value, second: &Value, place: Place) -> bool {
        self.matches_at(first, second, place, At::NOWHERE)
    }

    /// Like [`Self::matches`], and applies the rules that need the positions, such as property transforms.
    pub(crate) fn matches_at(&self, first: &Value, second: &Value, place: Place, at: At<'_>) -> bool {
        if self.secrecy == Secrecy::Counts && first.is_secret() != second.is_secret() {
            return false;
        }
        let (first, second) = (first.unsecret(), second.unsecret());
        self.parts_match(first, second, place, at) || self.equivalent(first, second, place, at)
    }

    /// Whether `live` already shows the edit from `old` to `new`.
    pub(crate) fn finds_applied(
        self,
        old: Option<&Value>,
        new: &Value,
        live: &Value,
        place: Place,
        at: InputPath<'_>,
    ) -> bool {
        // An old input that equals the read may come from a refresh or an import.
        if old.is_some_and(|old| old != live && differ_in_dropped_qualifier([old, new], live, place)) {
            return false;
        }
        let arns_changed = old.is_some_and(|old| arn::is_dropped(old, new, live));
        self.unless_arns_changed(arns_changed).matches_at(new, live, place, At::live(at))
    }

    fn parts_match(&self, first: &Value, second: &Value, place: Place, at: At<'_>) -> bool {
        match (first, second) {
            (Value::Object(one), Value::Object(other)) => match place.shape(first) {
                Shape::Declared(object) => self.declared_match(one, other, object, at),
                Shape::Entries(entries) => self.entries_match(one, other, place, entries, at),
                Shape::Items(_) | Shape::Leaf => false,
            },
            (Value::Array(one), Value::Array(other)) => match place.shape(first) {
                Shape::Items(element) => self.arrays_match(one, other, place, element, at),
                Shape::Declared(_) | Shape::Entries(_) | Shape::Leaf => false,
            },
            _ => value::equality::equal(first, second),
        }
    }

    fn declared_match(&self, first: &Map, second: &Map, object: Object, at: At<'_>) -> bool {
        let satisfied = first.iter().filter(|(_, value)| !value.is_null()).all(|(name, value)| {
            let other = present(second.get(name));
            // Most members are equal scalars, which need no search of the schema.
            if matches!(value, Value::Bool(_) | Value::Number(_) | Value::String(_)) && other == Some(value) {
                return true;
            }
            let (property, place) = object.member(name);
            match other {
                Some(other) => self.matches_at(value, other, place, at.key(name)),
                None => self.absence_matches(value, place, property),
            }
        });
        satisfied
            && match self.against {
                Against::Live(Hidden::Assumed) => choices::displaced(first, second, object).is_none(),
                Against::Live(Hidden::Missing) => true,
                Against::Desired | Against::Exactly => {
                    second.iter().all(|(name, value)| value.is_null() || present(first.get(name)).is_some())
                }
            }
    }

    /// Whether an absent value satisfies `value`.
    fn absence_matches(&self, value: &Value, place: Place, property: Option<Property>) -> bool {
        match self.against {
            Against::Desired => is_redundant(value, place, property),
            Against::Exactly => is_default(value, place, property),
            Against::Live(hidden) => is_default(value, place, property) || self.may_be_omitted(value, place, hidden),
        }
    }

    /// Whether a live model may lack `value` and still match. `hidden` decides for write-only and empty values.
    fn may_be_omitted(&self, value: &Value, place: Place, hidden: Hidden) -> bool {
        if place.is_write_only() {
            return hidden == Hidden::Assumed;
        }
        let value = value.unsecret();
        match (value, place.shape(value)) {
            // Services omit empty containers, but setting one can still be a change.
            (Value::Array(items), _) => items.is_empty() && hidden == Hidden::Assumed,
            (Value::String(text), _) => text.is_empty() && hidden == Hidden::Assumed,
            (Value::Object(members), _) if members.is_empty() => hidden == Hidden::Assumed,
            (Value::Object(members), Shape::Declared(object)) => {
                members.iter().filter(|(_, member)| !member.is_null()).all(|(name, member)| {
                    let (property, place) = object.member(name);
                    self.absence_matches(member, place, property)
                })
            }
            _ => false,
        }
    }

    fn entries_match(&self, first: &Map, second: &Map, place: Place, entries: Entries, at: At<'_>) -> bool {
        let visible = |key: &str, value: &Value| (entries.admits_null() || !value.is_null()) && place.shows(key);
        let satisfied = first.iter().filter(|(key, value)| visible(key, value)).all(|(key, value)| {
            let place = entries.entry(key);
            match (entries.get(second, key), self.against) {
                (Some(other), _) => self.matches_at(value, other, place, at.key(key)),
                (None, Against::Live(Hidden::Assumed)) => place.is_write_only(),
                (None, Against::Live(Hidden::Missing) | Against::Desired | Against::Exactly) => false,
            }
        });
        // State from earlier providers lacks the nulls that AWS has always returned, so an extra one is not drift.
        let allows_nulls = matches!(self.against, Against::Live(_));
        let mut others = second.iter().filter(|(key, value)| visible(key, value) && !(allows_nulls && value.is_null()));
        satisfied && others.all(|(key, _)| entries.get(first, key).is_some())
    }

    fn arrays_match(&self, first: &[Value], second: &[Value], place: Place, element: Place, at: At<'_>) -> bool {
        if !place.is_set() {
            let mut pairs = first.iter().zip(second).enumerate();
            return first.len() == second.len()
                && pairs.all(|(index, (one, other))| self.matches_at(one, other, element, at.indexes(index, index)));
        }
        let (first, second) = (visible(first, place), visible(second, place));
        let mut pairs = first.iter().zip(&second);
        first.len() == second.len()
            && (pairs.all(|(one, other)| self.items_match(*one, *other, element, at))
                || self.have_same_addresses(&first, &second, element)
                || self.search((&first, &second), element, at, matching::pairs_all))
    }

    /// Whether both lists have only IPv6 addresses, and the same ones. A search for partners would parse each twice.
    fn have_same_addresses(&self, first: &[Item<'_>], second: &[Item<'_>], element: Place) -> bool {
        let sorted = |items| scalars::sorted_addresses(values(items));
        self.against.is_live()
            && element.holds_addresses()
            && sorted(first).is_some_and(|first| sorted(second) == Some(first))
    }

    fn items_match(&self, first: Item<'_>, second: Item<'_>, element: Place, at: At<'_>) -> bool {
        self.matches_at(first.1, second.1, element, at.indexes(first.0, second.0))
    }

    /// Returns the matching index in `second` for each element of `first`.
    pub(crate) fn pair(
        &self,
        first: &[Item<'_>],
        second: &[Item<'_>],
        element: Place,
        at: At<'_>,
    ) -> Vec<Option<usize>> {
        self.search((first, second), element, at, matching::pair_within)
    }

    /// Whether undoing some of these `partners` makes room for more pairs. No two free elements may match.
    pub(crate) fn can_pair_more(
        &self,
        lists: (&[Item<'_>], &[Item<'_>]),
        partners: &[Option<usize>],
        element: Place,
        at: At<'_>,
    ) -> bool {
        self.search(lists, element, at, |first, second, search| search.room_for_more(first, second, partners).is_some())
    }

    fn search<T>(
        &self,
        (first, second): (&[Item<'_>], &[Item<'_>]),
        element: Place,
        at: At<'_>,
        run: impl FnOnce(&[&Value], &[&Value], &matching::Search<'_>) -> T,
    ) -> T {
        let (own, other) = (values(first), values(second));
        let sieve = OnceCell::new();
        let sieve = || sieve.get_or_init(|| Sieve::of(self, &other, element));
        let search = matching::Search {
            eq: &|one, other| self.items_match(first[one], second[other], element, at),
            sieve: &|index, limit| (limit > sieve::MIN_LENGTH).then(sieve)?.candidates(own[index], limit),
            budget: &self.budget,
            allowance: Cell::new(matching::BUDGET_PER_ELEMENT * (own.len() + other.len())),
            is_cut_short: &self.is_cut_short,
        };
        run(&own, &other, &search)
    }

    /// Whether the budget has ended a search for partners, so that two lists may match although they did not seem to.
    pub(crate) fn was_cut_short(&self) -> bool {
        self.is_cut_short.get()
    }
}

/// Whether both are absent, or equal apart from secret marks.
pub(crate) fn is_equal(one: Option<&Value>, other: Option<&Value>) -> bool {
    match one.zip(other) {
        Some((one, other)) => value::equality::equal_ignoring_secrets(one, other),
        None => one.or(other).is_none(),
    }
}

/// Whether two inputs, or two reads, mean the same. Secret marks do not count, and no property transform applies.
pub fn is_equivalent(one: &Value, other: &Value, place: Place) -> bool {
    Comparison::desired(Secrecy::Ignored).matches(one, other, place)
}

/// Whether `live` has every readable value of `input`. No property transform applies.
pub(crate) fn satisfies(input: &Value, live: &Value, place: Place) -> bool {
    Comparison::live(Hidden::Assumed).matches(input, live, place)
}

fn values<'v>(items: &[Item<'v>]) -> Vec<&'v Value> {
    items.iter().map(|(_, item)| *item).collect()
}

/// An element with its index in the list.
pub type Item<'v> = (usize, &'v Value);

/// Returns the elements of a list, except ignored tags.
pub(crate) fn visible(items: &[Value], place: Place) -> Vec<Item<'_>> {
    items.iter().enumerate().filter(|(_, item)| place.shows_item(item)).collect()
}

/// Whether a read shows only what two inputs share, as it does with `api` for `api:beta` and `api:live`.
pub(crate) fn differ_in_dropped_qualifier([old, new]: [&Value; 2], live: &Value, place: Place) -> bool {
    let qualifier = |input: &'_ Value| {
        let rest = input.unsecret().as_str()?.strip_prefix(live.unsecret().as_str()?)?;
        (rest.is_empty() || rest.starts_with(':')).then(|| rest.to_owned())
    };
    place.marks.rewrite().is_some() && qualifier(old).zip(qualifier(new)).is_some_and(|(old, new)| old != new)
}
