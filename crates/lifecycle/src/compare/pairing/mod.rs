//! Pairs the elements of two versions of a list, such as an input list and a live one.
//!
//! Services reorder lists and add properties to elements, so pairing relies on content rather than position. For example,
//! take the inputs `[{key: a, value: 1}, {key: b, value: 2}]` and the live list `[{key: b, value: 2}, {key: a, value: 9}]`.
//! [`By::Content`] pairs only `b`. [`By::Key`] also pairs `a`.
//!
//! An element that has drifted matches nothing by content, and a wrong partner could receive its write-only values. Each
//! kind of [`By`] is therefore a sequence of [`passes`], from certain to speculative. Use the first one that suffices, and
//! add no other.
//!
//! | `By` | may place a write-only value |
//! |---|---|
//! | `Equality`, `ContentOrKey` | yes |
//! | `Content`, `Key` | only in stored outputs |
//! | any other | no |
//!
//! Two callers go further. A refresh falls back on the position, and removes the write-only values of an element whose key
//! has changed. An update fills in a mask through [`By::Alignment`], because the handler would otherwise store the mask.
//!
//! Pairing is not symmetric, so the order of the lists matters. A [`Pairs`] is named after them: `old_to_live` has the old
//! inputs first. A patch combines three of them in [`three_way`].
//!
//! Indexes keep the passes near linear, and give the same pairs at any size. Where they cannot, a budget ends the search.
//! The elements that it leaves without a partner look removed and added, and an update stops before it drops their values.
//!
//! A value that the program does not set stays with its element only if that element is recognized. A key inside a
//! nested object, such as the name of an agent memory's strategy, does not count, so an edit of that strategy drops
//! what someone has set on it, as with the Go provider. An element without a key, such as a stage's method setting,
//! is not recognized if one edit changes both a string in it and the list's length, or if one of the program's values
//! has drifted.
//! Conversely, replacing one such element by another in one edit looks like a rename, and the new one keeps the value.

mod clues;
mod keys;
mod pairs;
mod passes;
mod similarity;
pub(crate) mod three_way;

use value::Value;

use crate::compare::input_context::InputPath;
use crate::model::place::Place;
use keys::{KEYS, identifier_properties};
use similarity::Veto;

pub(crate) use keys::{has_another_key, identifier_of};
pub use pairs::Pairs;
pub(crate) use pairs::unmatched;

/// The evidence that makes two elements partners, in the order in which it counts.
#[derive(Clone, Copy)]
pub enum By {
    /// Equal values, at the same index if possible.
    Equality,
    /// The readable values of the first element match.
    Content,
    /// Content, a key other than `type`, create-only values, and an identifier that no other one contradicts.
    ContentOrKey,
    /// Content, a key, and create-only values.
    Key,
    /// [`Self::Key`], and required properties that are named like identifiers. This is too weak for tracking secrets.
    Name,
    /// [`Self::Name`], and the position.
    Index,
    /// [`Self::for_patch`] of the list at this place. In a set also the same strings, and similarity if it keeps its length.
    ///
    /// An edited element of a set may have no key, as a stage's method setting has none. It is then the element that
    /// differs only in numbers and booleans, or else the similar one that has no partner, unless a key or a create-only
    /// value shows it to be another one.
    Edit(Place),
    /// [`Self::Name`], any string that is unique in both lists, even an optional one, and the fallback.
    UniqueString(Fallback),
    /// [`Self::Name`]. At equal lengths every element probably has a partner, so similarity and the position count too.
    Alignment,
    /// Equal values, a key, [`Self::UniqueString`] with similarity, and the order of the rest. This is the most generous
    /// pairing, for callers that only compare the partners.
    SimilarityOrOrder,
}

impl By {
    /// The evidence with which a patch carries live values into the list at `place`. An edited list has three versions,
    /// so [`three_way`] pairs it instead.
    pub(crate) fn for_patch(place: Place) -> Self {
        if place.is_set() { Self::Name } else { Self::Index }
    }
}

/// The evidence for the elements that [`By::UniqueString`] would leave without a partner.
#[derive(Clone, Copy)]
pub enum Fallback {
    /// They stay without one.
    None,
    /// At least half of the properties are equal, and no identifier differs.
    Similarity,
    /// They have the same index.
    Position,
}

/// The place of a list's elements. With the position of the first list in the inputs, its property transforms apply too.
#[derive(Clone, Copy)]
pub struct Element<'p> {
    place: Place,
    list: InputPath<'p>,
}

impl From<Place> for Element<'_> {
    fn from(place: Place) -> Self {
        Self { place, list: InputPath::NOWHERE }
    }
}

impl<'p> From<(Place, InputPath<'p>)> for Element<'p> {
    fn from((place, list): (Place, InputPath<'p>)) -> Self {
        Self { place, list }
    }
}

impl<'a> Pairs<'a> {
    /// Finds the partners in `second` of the elements of `first`.
    pub fn of<'p>(first: &'a [Value], second: &'a [Value], element: impl Into<Element<'p>>, by: By) -> Self {
        Self::none(first, second).by(by, element.into())
    }

    fn by(self, by: By, element: Element<'_>) -> Self {
        let (first, place) = (self.first, element.place);
        let is_as_long = first.len() == self.second.len();
        match by {
            By::Equality => self.equal_values(),
            By::Content => self.content(element),
            By::ContentOrKey => self.content(element).sure_keys().create_only(place).uncontradicted_identifiers(place),
            By::Key => self.up_to_keys(element),
            By::Name => self.up_to_names(element),
            By::Index => self.up_to_names(element).positions(),
            By::Edit(list) if list.is_set() && is_as_long => {
                let keys = [&KEYS[..], &identifier_properties(first, place)].concat();
                self.up_to_names(element).same_strings(place).similarity(Veto::Keys(keys, place))
            }
            By::Edit(list) if list.is_set() => self.up_to_names(element).same_strings(place),
            By::Edit(list) => self.by(By::for_patch(list), element),
            By::UniqueString(fallback) => {
                let pairs = self.up_to_names(element).unique_strings(place);
                match fallback {
                    Fallback::None => pairs,
                    Fallback::Similarity => pairs.similarity(Veto::Distinct(place)),
                    Fallback::Position => pairs.positions(),
                }
            }
            By::Alignment if is_as_long => self.up_to_names(element).similarity(Veto::None).positions(),
            By::Alignment => self.up_to_names(element),
            By::SimilarityOrOrder => {
                let certain = self.equal_values().sure_keys();
                certain.among_the_rest(By::UniqueString(Fallback::Similarity), place).order_of_the_rest()
            }
        }
    }
}
