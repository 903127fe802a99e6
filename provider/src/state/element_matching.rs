//! The pairing of lists for other crates, and the elements of a live list that take part in one.
//!
//! The provider's own rules use `compare::pairing`.

use value::Value;

use crate::compare::input_context::InputPath;
use crate::compare::pairing::{By, Pairs};
use crate::model::place::Place;

/// The heuristics to use. Each level includes the previous ones.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Guess {
    /// Pair only elements whose readable values match.
    Never,
    /// Pair elements with the same key property or the same create-only values.
    ByKey,
    /// Pair by properties that are named like identifiers. This is too weak for tracking secrets.
    ByName,
    /// Pair by position.
    ByIndex,
}

/// Returns the index in `live` for each element of `inputs`, which is at `at` in the inputs.
pub fn partners(
    inputs: &[Value],
    live: &[Value],
    element: Place,
    guess: Guess,
    at: InputPath<'_>,
) -> Vec<Option<usize>> {
    let by = match guess {
        Guess::Never => By::Content,
        Guess::ByKey => By::Key,
        Guess::ByName => By::Name,
        Guess::ByIndex => By::Index,
    };
    Pairs::of(inputs, live, (element, at), by).into_second_indexes()
}

/// Returns the elements of a live list, except ignored tags.
pub fn owned(live: &[Value], place: Place) -> Vec<Value> {
    live.iter().filter(|item| place.shows_item(item)).cloned().collect()
}
