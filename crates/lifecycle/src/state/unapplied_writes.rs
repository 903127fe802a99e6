//! Follows the values that AWS did not apply in a write from one read to the next.
//!
//! Updates send such a value again only while AWS still has what the read after the write returned. For example, a
//! service is set to 4 tasks and reads back with 5. Once it has 20, someone has scaled it, and the mark goes. The mark of
//! a list or map in which anything has moved passes to the values in it that are still unapplied and have not moved.

use value::{Map, PropertyPath, Segment, Value};

use super::reads;
use crate::compare::pairing::{By, Pairs};
use crate::compare::satisfies;
use crate::model::place::{Object, Place, Shape, items, present};

/// Returns the marks that still hold in the read `later`. Their indexes are those of `inputs`.
pub(super) fn follow(marks: &[String], inputs: &Map, (earlier, later): (&Map, &Map), object: Object) -> Vec<String> {
    if marks.is_empty() {
        return Vec::new();
    }

    let mut search = Search { marks: parsed(marks), kept: Vec::new() };
    search.members(inputs, [earlier, later], Shape::Declared(object), &PropertyPath::new());
    search.kept
}

pub(super) fn parsed(marks: &[String]) -> Vec<PropertyPath> {
    marks.iter().filter_map(|mark| PropertyPath::parse(mark).ok()).collect()
}

/// The path up to its first list.
pub(super) fn outside_lists(path: &PropertyPath) -> PropertyPath {
    let keys = path.segments().iter().take_while(|step| matches!(step, Segment::Key(_)));
    keys.fold(PropertyPath::new(), |path, key| path.join(key.clone()))
}

/// Whether a mark leads into a secret, whose keys it may show.
pub(super) fn enters_a_secret(marks: &[String], inputs: &Map) -> bool {
    parsed(marks).into_iter().any(|mut path| {
        while path.pop().is_some() {
            if reads::value_at(inputs, &path).is_some_and(Value::is_secret) {
                return true;
            }
        }
        false
    })
}

struct Search {
    marks: Vec<PropertyPath>,
    kept: Vec<String>,
}

impl Search {
    fn members(&mut self, inputs: &Map, reads: [&Map; 2], shape: Shape, path: &PropertyPath) {
        for (name, input) in inputs.iter().filter(|(_, input)| !input.is_null()) {
            if let Some(place) = shape.part(name) {
                self.value(input, reads.map(|read| present(read.get(name))), place, &path.join(name.as_str()));
            }
        }
    }

    fn value(&mut self, input: &Value, [earlier, later]: [Option<&Value>; 2], place: Place, path: &PropertyPath) {
        let is_marked = self.marks.iter().any(|mark| mark.contains(path));
        if place.is_write_only() || !(is_marked || self.marks.iter().any(|mark| path.contains(mark))) {
            return;
        }

        let is_unmoved = match earlier.zip(later) {
            Some((earlier, later)) => reads::are_same(earlier, later, place),
            None => earlier.or(later).is_none(),
        };
        if is_marked && is_unmoved {
            let is_applied = later.is_some_and(|read| satisfies(input, read, place));
            if !is_applied || self.marks.contains(path) {
                self.kept.push(path.to_string());
            }
            return;
        }

        let input = input.unsecret();
        match (input, earlier.map(Value::unsecret), later.map(Value::unsecret), place.shape(input)) {
            // A policy is one value, and is sent whole.
            (_, _, _, Shape::Entries(_)) if place.may_hold_policy() => {}
            (Value::Object(inputs), earlier, Some(Value::Object(later)), shape) => {
                self.members(inputs, [earlier.and_then(Value::as_object).unwrap_or(&Map::new()), later], shape, path);
            }
            (Value::Array(inputs), earlier, Some(Value::Array(later)), Shape::Items(element)) => {
                self.items(inputs, [items(earlier), later], element, path);
            }
            _ => {}
        }
    }

    fn items(&mut self, inputs: &[Value], [earlier, later]: [&[Value]; 2], element: Place, path: &PropertyPath) {
        let input_to_earlier = Pairs::of(inputs, earlier, element, By::Alignment);
        let earlier_to_later = Pairs::of(earlier, later, element, By::SimilarityOrOrder);
        let input_to_later = Pairs::of(inputs, later, element, By::SimilarityOrOrder);
        let is_added = |at: &usize| earlier_to_later.first_of(*at).is_none();

        for (index, input) in inputs.iter().enumerate() {
            let now = match input_to_earlier.second_index(index) {
                Some(at) => earlier_to_later.second_of(at),
                None => input_to_later.second_index(index).filter(is_added).map(|at| &later[at]),
            };
            self.value(input, [input_to_earlier.second_of(index), now], element, &path.join(index));
        }
    }
}
