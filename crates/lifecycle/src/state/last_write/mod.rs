//! AWS's form of the inputs, as returned by the read after the last successful write.
//!
//! Services rewrite values, add entries and reorder lists. None of that is drift, so the state stores both forms of each
//! affected property, and a refresh reports only what has changed since.
//!
//! For example, a target group is written with one attribute and reads back with thirteen. While it has those thirteen, a
//! refresh keeps the one. If another of them changes, the inputs become the program's attribute and the changed one.
//!
//! Outputs that the Go provider stored, or that were read after a failure, may contain drift, so the form of an
//! updatable property is only tentative. A refresh reports it, and the update that follows decides: what that write
//! does not change is AWS's form.

mod confirm;
mod new_attributes;
mod respelling;
mod survivors;
mod translate;

use value::{Map, Value};

use super::refresh::refresh;
use super::shared_lists::Ownership;
use crate::compare::pairing::{By, Pairs};
use crate::compare::{is_equivalent, satisfies};
use crate::model::place::{Object, Place, Shape};
use crate::model::resource_type::ResourceType;

pub(super) use respelling::is_another_value;
pub(super) use survivors::Removal;
pub(crate) use survivors::{Survivors, Verdict};

const INPUTS: &str = "inputs";
const OUTPUTS: &str = "outputs";
const TENTATIVE: &str = "tentative";

/// The top-level properties that AWS returns differently from how they were written.
#[derive(Clone, Default)]
pub(crate) struct LastWrite {
    confirmed: FormTable,
    tentative: FormTable,
}

/// Written values and what AWS returned for them. Both maps have the same keys.
#[derive(Clone, Default)]
struct FormTable {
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

impl FormTable {
    /// Records the plausible parts of `outputs` as AWS's form of `inputs`, where a refresh would otherwise report them.
    fn capture(resource_type: ResourceType, inputs: &Map, outputs: &Map) -> Self {
        let object = Object::of(resource_type);
        // Foreign entries of a shared list are no form of the program's.
        let outputs = &*Ownership::default().listed(resource_type, inputs, outputs);
        let mut refreshed = None;
        let mut table = Self::default();
        for (name, input) in inputs {
            let place = object.member(name).1;
            if let Some(output) = outputs.get(name)
                && !satisfies(input, output, place)
                && refreshed.get_or_insert_with(|| refresh(resource_type, inputs, outputs, outputs).inputs).get(name)
                    != Some(input)
            {
                let output = &respelling::plausible(resource_type, input, output, place);
                if !satisfies(input, output, place) {
                    table.insert(name, Forms { input, output });
                }
            }
        }
        table
    }

    fn take(stored: &mut Value) -> Self {
        let mut part = |name| Some(std::mem::take(stored.as_object_mut()?.get_mut(name)?.as_object_mut()?));
        Self { inputs: part(INPUTS).unwrap_or_default(), outputs: part(OUTPUTS).unwrap_or_default() }
    }

    fn serialize(self) -> Map {
        Map::from([(INPUTS.to_owned(), self.inputs.into()), (OUTPUTS.to_owned(), self.outputs.into())])
    }

    fn get(&self, name: &str) -> Option<Forms<'_>> {
        Some(Forms { input: self.inputs.get(name)?, output: self.outputs.get(name)? })
    }

    fn iter(&self) -> impl Iterator<Item = (&str, Forms<'_>)> {
        self.inputs.keys().filter_map(|name| Some((name.as_str(), self.get(name)?)))
    }

    fn insert(&mut self, name: &str, forms: Forms<'_>) {
        self.inputs.insert(name.to_owned(), forms.input.clone());
        self.outputs.insert(name.to_owned(), forms.output.clone());
    }

    fn filtered(&self, keeps: impl Fn(&str, Forms<'_>) -> bool) -> Self {
        let mut table = Self::default();
        for (name, forms) in self.iter() {
            if keeps(name, forms) {
                table.insert(name, forms);
            }
        }
        table
    }
}

impl LastWrite {
    /// The record for outputs that are trusted to contain no drift, as after a successful create.
    pub(crate) fn capture(resource_type: ResourceType, inputs: &Map, outputs: &Map) -> Self {
        Self { confirmed: FormTable::capture(resource_type, inputs, outputs), tentative: FormTable::default() }
    }

    /// The record for outputs that may contain drift. They are trusted only for properties that cannot change.
    pub(crate) fn implied(resource_type: ResourceType, inputs: &Map, outputs: &Map) -> Self {
        let object = Object::of(resource_type);
        // An input of another type than its output is damaged state, which a refresh must repair.
        let all = FormTable::capture(resource_type, inputs, outputs)
            .filtered(|_, forms| forms.input.unsecret().type_name() == forms.output.unsecret().type_name());
        Self {
            confirmed: all.filtered(|name, _| object.member(name).1.is_immutable()),
            tentative: all.filtered(|name, _| !object.member(name).1.is_immutable()),
        }
    }

    /// Adds the forms of updatable properties in a read that may contain drift, as after a failed write or an import.
    pub(crate) fn with_tentative(mut self, resource_type: ResourceType, inputs: &Map, outputs: &Map) -> Self {
        for (name, forms) in Self::implied(resource_type, inputs, outputs).tentative.iter() {
            self.tentative.insert(name, forms);
        }
        self
    }

    /// Reads a stored record. A malformed one counts as empty, which hides nothing.
    pub(crate) fn parse(mut stored: Value) -> Self {
        let tentative = stored.as_object_mut().and_then(|it| it.get_mut(TENTATIVE)).map(FormTable::take);
        Self { confirmed: FormTable::take(&mut stored), tentative: tentative.unwrap_or_default() }
    }

    pub(super) fn maps(&self) -> [&Map; 4] {
        [&self.confirmed.inputs, &self.confirmed.outputs, &self.tentative.inputs, &self.tentative.outputs]
    }

    pub(crate) fn serialize(self) -> Value {
        let mut stored = self.confirmed.serialize();
        if !self.tentative.inputs.is_empty() {
            stored.insert(TENTATIVE.to_owned(), self.tentative.serialize().into());
        }
        stored.into()
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.confirmed.inputs.is_empty() && self.tentative.inputs.is_empty()
    }

    fn confirmed_forms(&self, name: &str) -> Option<Forms<'_>> {
        self.confirmed.get(name)
    }

    /// The number of elements that a top-level list has in AWS beyond those that the program wrote.
    pub(crate) fn extra_elements(&self, name: &str) -> usize {
        let length = |value: &Value| value.unsecret().as_array().map_or(0, <[_]>::len);
        self.confirmed_forms(name).map_or(0, |forms| length(forms.output).saturating_sub(length(forms.input)))
    }

    /// The confirmed and the tentative forms, by property.
    pub(crate) fn into_forms(self) -> (Map, Map) {
        (self.confirmed.outputs, self.tentative.outputs)
    }

    /// Forgets differences that `live` no longer shows. They came from a read that lagged behind the write, and a later
    /// return to that value is drift. The knowledge that AWS reorders a list is preserved.
    pub(crate) fn without_resolved(mut self, resource_type: ResourceType, live: &Map) -> Self {
        let object = Object::of(resource_type);
        forget_resolved(&self.confirmed.inputs, &mut self.confirmed.outputs, live, Shape::Declared(object));
        Self {
            confirmed: self.confirmed.filtered(|_, forms| forms.input != forms.output),
            tentative: self.tentative.filtered(|name, forms| is_read_as(forms.output, live, name, object)),
        }
    }
}

/// Whether the top-level property `name` is equivalent to `value`.
fn is_read_as(value: &Value, properties: &Map, name: &str, object: Object) -> bool {
    properties.get(name).is_some_and(|actual| is_equivalent(value, actual, object.member(name).1))
}

fn forget_resolved(inputs: &Map, outputs: &mut Map, live: &Map, shape: Shape) {
    for (name, input) in inputs {
        let (Some(live), Some(place)) = (live.get(name), shape.part(name)) else { continue };
        let reordered = || outputs.get(name).is_some_and(|output| has_reordered_list(Forms { input, output }, place));
        if satisfies(input, live, place) && !reordered() {
            outputs.insert(name.clone(), input.clone());
        } else if let (Value::Object(members), Some(Value::Object(output)), Value::Object(live)) =
            (input, outputs.get_mut(name), live)
        {
            forget_resolved(members, output, live, place.shape(input));
        }
    }
}

fn has_reordered_list(forms: Forms<'_>, place: Place) -> bool {
    let input = forms.input.unsecret();
    match (input, forms.output.unsecret(), place.shape(input)) {
        (Value::Array(inputs), Value::Array(outputs), Shape::Items(element)) => {
            let pairs = Pairs::of(inputs, outputs, element, By::Alignment);
            let is_permutation = inputs.len() == outputs.len() && pairs.pairs_every_first();
            let nested = |(input, output): (&Value, Option<&Value>)| {
                output.is_some_and(|output| has_reordered_list(Forms { input, output }, element))
            };
            is_permutation && ((!place.is_set() && pairs.is_reordered()) || pairs.iter().any(nested))
        }
        (Value::Object(members), _, shape) => members
            .keys()
            .filter_map(|name| forms.member(name).zip(shape.part(name)))
            .any(|(forms, place)| has_reordered_list(forms, place)),
        _ => false,
    }
}
