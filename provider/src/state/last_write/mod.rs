//! AWS's form of the inputs, as returned by the read after the last successful write.
//!
//! Services rewrite values, add entries and reorder lists. None of that is drift, so the state stores both forms of each
//! affected property under [`crate::state_keys::LAST_WRITE`], and a refresh reports only what has changed since.

mod confirm;
mod translate;

use value::{Map, Value};

use super::element_matching::{align, unmatched};
use super::refresh::refresh;
use crate::compare::{Comparison, Hidden, Secrecy};
use crate::model::place::{Object, Place, Shape};
use crate::model::resource_type::ResourceType;
use crate::model::tags;
use crate::state::checkpoint;
use crate::state_keys;

const INPUTS: &str = "inputs";
const OUTPUTS: &str = "outputs";

/// The top-level properties that AWS returns differently from how they were written. Both maps have the same keys.
#[derive(Default)]
pub(crate) struct LastWrite {
    inputs: Map,
    outputs: Map,
}

/// A written value and what AWS returned for it.
#[derive(Clone, Copy)]
struct Forms<'a> {
    input: &'a Value,
    output: &'a Value,
}

impl Forms<'_> {
    fn member(self, name: &str) -> Option<Self> {
        Some(Self { input: self.input.unsecret().get(name)?, output: self.output.unsecret().get(name)? })
    }
}

impl LastWrite {
    /// Records `outputs` as AWS's form of `inputs`, for the properties that a refresh would otherwise report.
    pub(crate) fn capture(resource_type: ResourceType, inputs: &Map, outputs: &Map) -> Self {
        Self::capture_where(resource_type, inputs, outputs, |_, _| true)
    }

    fn capture_where(
        resource_type: ResourceType,
        inputs: &Map,
        outputs: &Map,
        selected: impl Fn(Forms<'_>, Place) -> bool,
    ) -> Self {
        let object = Object::of(resource_type);
        let mut refreshed = None;
        let mut record = Self::default();
        for (name, input) in inputs {
            let place = object.member(name).1;
            if let Some(output) = outputs.get(name)
                && selected(Forms { input, output }, place)
                && !satisfies(input, output, place)
                && refreshed.get_or_insert_with(|| refresh(resource_type, inputs, outputs, outputs).inputs).get(name)
                    != Some(input)
            {
                record.inputs.insert(name.clone(), input.clone());
                record.outputs.insert(name.clone(), output.clone());
            }
        }
        record
    }

    /// Reads the record of a state. A malformed record counts as empty, which hides nothing.
    pub(crate) fn load(resource_type: ResourceType, state: &Map) -> Self {
        let Some(stored) = state.get(state_keys::LAST_WRITE) else { return Self::implied(resource_type, state) };
        let part = |name| stored.unsecret().get(name).and_then(Value::as_object).cloned().unwrap_or_default();
        Self { inputs: part(INPUTS), outputs: part(OUTPUTS) }
    }

    /// The record of a state that has none, such as one that the Go provider wrote. Its outputs may contain drift or a
    /// stale read, so they are trusted only for properties that cannot change after creation.
    fn implied(resource_type: ResourceType, state: &Map) -> Self {
        // An input of another type than its output is damaged state, which a refresh must repair.
        let is_trusted = |forms: Forms<'_>, place: Place| {
            place.is_immutable() && forms.input.unsecret().type_name() == forms.output.unsecret().type_name()
        };
        let capture = |inputs| Self::capture_where(resource_type, inputs, state, is_trusted);
        checkpoint::inputs(state).map(capture).unwrap_or_default()
    }

    /// Writes the record into a state that has its checkpoint. An empty record is written only to override an implied one.
    pub(crate) fn store(self, resource_type: ResourceType, state: &mut Map) {
        if !self.inputs.is_empty() || !Self::implied(resource_type, state).inputs.is_empty() {
            let record = Value::object([(INPUTS, self.inputs.into()), (OUTPUTS, self.outputs.into())]);
            state.insert(state_keys::LAST_WRITE.to_owned(), Value::secret(record));
        }
    }

    fn forms(&self, name: &str) -> Option<Forms<'_>> {
        Some(Forms { input: self.inputs.get(name)?, output: self.outputs.get(name)? })
    }

    /// The number of elements that a top-level list has in AWS beyond those that the program wrote.
    pub(crate) fn extra_elements(&self, name: &str) -> usize {
        let length = |value: &Value| value.unsecret().as_array().map_or(0, <[_]>::len);
        self.forms(name).map_or(0, |forms| length(forms.output).saturating_sub(length(forms.input)))
    }

    /// Returns `news` with the live tags that no program wrote, so that sending a changed tag list preserves them.
    /// Returns `None` if there is nothing to add.
    pub(crate) fn with_unowned_tags(
        &self,
        resource_type: ResourceType,
        (olds, news): (&Map, &Map),
        live: &Map,
    ) -> Option<Map> {
        let name = resource_type.tags()?.property;
        let place = Object::of(resource_type).member(name).1;
        let forms = self.forms(name)?;
        let none = Value::Array(Vec::new());
        let selected = news.get(name).unwrap_or(&none);
        if olds.get(name).is_some_and(|old| is_same(old, selected, place)) {
            return None;
        }
        let has = |list: &Value, key| {
            list.unsecret().as_array().is_some_and(|list| list.iter().any(|tag| tags::key(tag) == Some(key)))
        };
        let is_unowned = |key| has(forms.output, key) && !has(forms.input, key) && !has(selected, key);
        let mut all = selected.unsecret().as_array()?.to_vec();
        all.extend(live.get(name)?.as_array()?.iter().filter(|tag| tags::key(tag).is_some_and(is_unowned)).cloned());
        let mut news = news.clone();
        news.insert(name.to_owned(), all.into());
        Some(news)
    }

    /// Forgets differences that `live` no longer shows. They came from a read that lagged behind the write, and a later
    /// return to that value is drift. The knowledge that AWS reorders a list is preserved.
    pub(crate) fn without_resolved(mut self, resource_type: ResourceType, live: &Map) -> Self {
        let object = Object::of(resource_type);
        resolve(&self.inputs, &mut self.outputs, live, Shape::Declared(object));
        self.inputs.retain(|name, input| self.outputs.get(name).is_some_and(|output| output != input));
        self.outputs.retain(|name, _| self.inputs.contains_key(name));
        self
    }
}

fn resolve(inputs: &Map, outputs: &mut Map, live: &Map, shape: Shape) {
    for (name, input) in inputs {
        let (Some(live), Some(place)) = (live.get(name), shape.part(name)) else { continue };
        let reordered = || outputs.get(name).is_some_and(|output| has_reordered_list(Forms { input, output }, place));
        if satisfies(input, live, place) && !reordered() {
            outputs.insert(name.clone(), input.clone());
        } else if let (Value::Object(members), Some(Value::Object(output)), Value::Object(live)) =
            (input, outputs.get_mut(name), live)
        {
            resolve(members, output, live, place.shape(input));
        }
    }
}

fn has_reordered_list(forms: Forms<'_>, place: Place) -> bool {
    let input = forms.input.unsecret();
    match (input, forms.output.unsecret(), place.shape(input)) {
        (Value::Array(inputs), Value::Array(outputs), Shape::Items(element)) => {
            let pairs = align(inputs, outputs, element);
            let is_permutation = inputs.len() == outputs.len() && unmatched(&pairs, outputs.len()).is_empty();
            let nested = |(input, at): (&Value, &Option<usize>)| {
                at.is_some_and(|at| has_reordered_list(Forms { input, output: &outputs[at] }, element))
            };
            is_permutation && ((!place.is_set() && is_reordered(&pairs)) || inputs.iter().zip(&pairs).any(nested))
        }
        (Value::Object(members), _, shape) => members
            .keys()
            .filter_map(|name| forms.member(name).zip(shape.part(name)))
            .any(|(forms, place)| has_reordered_list(forms, place)),
        _ => false,
    }
}

fn is_reordered(pairs: &[Option<usize>]) -> bool {
    !pairs.iter().flatten().is_sorted()
}

/// Whether a value that AWS returned is equivalent to the input by the rules of equality alone.
fn satisfies(input: &Value, output: &Value, place: Place) -> bool {
    Comparison::live(Hidden::Assumed).matches(input, output, place)
}

/// Whether two inputs, or two reads, are equivalent.
fn is_same(one: &Value, other: &Value, place: Place) -> bool {
    Comparison::desired(Secrecy::Ignored).matches(one, other, place)
}
