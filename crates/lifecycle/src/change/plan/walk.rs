//! Traverses old inputs, new inputs and stored outputs to find changes.
//!
//! A difference between `old` and `new` is not a change if they are equivalent or `live` shows that it is already
//! applied. An applied edit usually still needs an update, which reads the resource and stores the input: `live` is
//! only the last read, and a checkpoint that stays at 7 while the program says 30 would hide a later edit back to 7.
//! `record_only` requests such an update, whether or not the plan has other changes.

use metadata::view::Property;
use value::{Map, Value};

use super::emit::Change;
use super::evidence::{Live, has_readable_immutable, is_empty_list, is_unreadable_immutable, removal_has_no_effect};
use super::{Plan, Recorded};
use crate::change::reordered;
use crate::compare::input_context::{At, InputPath, Step};
use crate::compare::transforms::EditTransforms;
use crate::compare::{Comparison, Hidden, Secrecy, differ_in_dropped_qualifier, is_default, is_redundant};
use crate::model::marks::Mark;
use crate::model::place::{Object, Place, Shape};
use crate::model::requests::ChangeKind;
use crate::model::resource_type::ResourceType;

pub(super) struct Walk<'a> {
    pub(super) path: Vec<Step<'a>>,
    pub(super) plan: Plan,
    /// Whether the state has no inputs.
    pub(super) unrecorded: bool,
    /// Whether the state was imported or has no inputs, so that its write-only values are unknown.
    pub(super) imported: bool,
    /// Whether the program may have changed since the last run, and the state has inputs to correct.
    is_edit: bool,
    /// Whether a program wrote the old immutable inputs.
    is_written: bool,
    /// The walk is inside a policy document, where every list is a set.
    pub(super) in_policy: bool,
    /// The tags property.
    pub(super) tags: Option<&'static str>,
    /// The property transforms over the old and new inputs.
    transforms: &'a EditTransforms<'a>,
}

pub(super) fn plan(resource_type: ResourceType, recorded: Recorded<'_>, news: &Map, is_edit: bool) -> Plan {
    let empty = Map::new();
    let old = recorded.inputs.unwrap_or(&empty);
    let transforms = &EditTransforms::of(resource_type, old, news);
    let mut walk = Walk {
        path: Vec::new(),
        plan: Plan::default(),
        unrecorded: recorded.inputs.is_none(),
        imported: recorded.imported || recorded.inputs.is_none(),
        is_edit: is_edit && recorded.inputs.is_some(),
        is_written: recorded.written,
        in_policy: false,
        tags: resource_type.tags().map(|tags| tags.property),
        transforms,
    };
    walk.declared(old, news, Object::of(resource_type), |name| Live::of(recorded.outputs.get(name)));
    let mut plan = walk.plan;
    for (_, target, _) in reordered::find(resource_type.resource, old, news) {
        plan.detailed.insert(target.path.replace('/', "."), ChangeKind::Update);
    }
    plan.unreadable.extend(transforms.unreadable());
    plan.rules_ended = transforms.is_budget_exhausted();
    plan
}

impl<'a> Walk<'a> {
    /// Diffs the properties of a declared object.
    fn declared(&mut self, old: &'a Map, new: &'a Map, object: Object, live: impl Fn(&str) -> Live<'a>) {
        for name in keys(old, new) {
            let (property, place) = object.member(name);
            let (old, new) = (old.get(name), new.get(name));
            self.at(Step::Key(name), |walk| walk.value(old, new, live(name), place, property));
        }
    }

    pub(super) fn at(&mut self, step: Step<'a>, visit: impl FnOnce(&mut Self)) {
        self.path.push(step);
        visit(self);
        self.path.pop();
    }

    /// Diffs a value that may be absent on either side.
    pub(super) fn value(
        &mut self,
        old: Option<&'a Value>,
        new: Option<&'a Value>,
        live: Live<'a>,
        place: Place,
        property: Option<Property>,
    ) {
        if place.admits_null() && old.into_iter().chain(new).any(Value::is_null) {
            return self.null(old, new, place);
        }
        match place.sides(old, new) {
            (None, None) => {}
            (Some(old), Some(new)) => self.both(old, new, live, place),
            (None, Some(new)) => self.added(new, live, place, property),
            (Some(old), None) => self.removed(old, live, place, property),
        }
    }

    /// Diffs a part of free-form JSON that is null on at least one side.
    fn null(&mut self, old: Option<&Value>, new: Option<&Value>, place: Place) {
        match (old, new) {
            (Some(old), Some(new)) if old.unsecret() == new.unsecret() => self.plan.record_only |= old != new,
            // The Go provider sent the nulls inside a secret, but left them out of its checkpoint.
            (None, _) if !self.is_edit && matches!(self.path.last(), Some(Step::Key(_))) => {}
            (None, _) => self.emit(Change::Add, place, old, new),
            (_, None) => self.emit(Change::Delete, place, old, new),
            _ => self.emit(Change::Update, place, old, new),
        }
    }

    fn both(&mut self, old: &'a Value, new: &'a Value, live: Live<'a>, place: Place) {
        if old == new {
            return;
        }
        // Equivalent documents can differ in structure, so compare them as a whole first.
        if place.is_document() && self.is_no_op(old, new, live, place) {
            return;
        }

        let same_secretness = old.is_secret() == new.is_secret();
        let (one, other) = (old.unsecret(), new.unsecret());
        match (one, other, place.shape(other)) {
            (Value::Object(one), Value::Object(other), Shape::Declared(object)) => {
                self.plan.record_only |= !same_secretness;
                self.declared(one, other, object, |name| live.member(name));
            }
            (Value::Object(one), Value::Object(other), Shape::Entries(entries)) => {
                self.plan.record_only |= !same_secretness;
                let was_in_policy = self.in_policy;
                for key in keys(one, other).filter(|key| place.shows(key)) {
                    self.in_policy = was_in_policy || (key == "Statement" && place.may_hold_policy());
                    self.at(Step::Key(key), |walk| {
                        walk.value(one.get(key), other.get(key), live.member(key), entries.entry(key), None);
                    });
                }
                self.in_policy = was_in_policy;
            }
            (Value::Array(one), Value::Array(other), Shape::Items(element)) => {
                if self.is_same(old, new, place) {
                    return;
                }
                // An exact comparison is needed to detect a property removed from an element.
                if let Live::Present(live) = live
                    && Comparison::exactly().finds_applied(Some(old), new, live, place, self.new_position())
                {
                    self.record_applied(Some(old), new, place);
                    return;
                }
                if place.tags.is_some() && other.is_empty() && matches!(live, Live::Absent) {
                    // There is nothing to remove, and an empty tag list is never sent.
                    self.plan.record_only = true;
                    return;
                }

                self.plan.record_only |= !same_secretness;
                match place.is_set() || self.in_policy {
                    true => self.sets(one, other, place, element),
                    false => self.lists(one, other, element),
                }
            }
            _ if !place.is_document() && self.is_no_op(old, new, live, place) => {}
            _ => self.emit(Change::Update, place, Some(old), Some(new)),
        }
    }

    /// Whether two unequal values are equivalent, or the new one is already applied. May set `record_only`.
    fn is_no_op(&mut self, old: &Value, new: &Value, live: Live<'_>, place: Place) -> bool {
        if self.is_same(old, new, place) {
            return true;
        }
        let applied = self.is_applied(Some(old), new, live, place);
        if applied {
            self.record_applied(Some(old), new, place);
        }
        applied
    }

    /// Requests an update for an edit that the stored outputs already show, unless the old input is just AWS's form of
    /// the new one, as `13.7` is of `13`. A value with a secret always needs the update.
    fn record_applied(&mut self, old: Option<&Value>, new: &Value, place: Place) {
        let at = At::live(self.new_position());
        let is_respelled = old.is_some_and(|old| Comparison::exactly().matches_at(new, old, place, at));
        self.plan.record_only |= new.contains_secret() || (self.is_edit && !is_respelled);
    }

    /// Whether two values are equivalent. A change of secretness sets `record_only`.
    fn is_same(&mut self, old: &Value, new: &Value, place: Place) -> bool {
        let same = |secrecy| Comparison::desired(secrecy).matches_at(old, new, place, self.positions());
        let is_equivalent = same(Secrecy::Ignored);
        self.plan.record_only |= is_equivalent && !same(Secrecy::Counts);
        is_equivalent
    }

    /// Returns the current position in the old and new inputs.
    pub(super) fn positions(&self) -> At<'_> {
        self.transforms.at(&self.path)
    }

    fn new_position(&self) -> InputPath<'_> {
        self.positions().second
    }

    /// Whether the live value already satisfies the new input.
    fn is_applied(&self, old: Option<&Value>, new: &Value, live: Live<'_>, place: Place) -> bool {
        match live {
            Live::Unknown | Live::Absent => false,
            Live::Present(live)
                if self.is_written
                    && place.is_immutable()
                    && old.is_some_and(|old| differ_in_dropped_qualifier([old, new], live, place)) =>
            {
                false
            }
            Live::Present(live) => {
                // An exact comparison is needed to detect a property removed from a document.
                let comparison = match place.is_document() {
                    true => Comparison::exactly(),
                    false => Comparison::live(Hidden::Missing),
                };
                comparison.finds_applied(old, new, live, place, self.new_position())
            }
        }
    }

    fn lists(&mut self, old: &'a [Value], new: &'a [Value], element: Place) {
        for index in 0..old.len().max(new.len()) {
            self.at(Step::Index(index), |walk| {
                walk.value(old.get(index), new.get(index), Live::Unknown, element, None);
            });
        }
    }

    /// Diffs a value that only the new inputs have. The resource may have it nevertheless: as a write-only value that an
    /// import could not read, as a default, or because someone has set it.
    fn added(&mut self, new: &'a Value, live: Live<'a>, place: Place, property: Option<Property>) {
        let may_already_be_set = self.imported || property.is_some_and(Property::required);
        let is_invisible = match live {
            Live::Absent => true,
            // A property of an element can be unreadable, but an element itself cannot.
            Live::Unknown => property.is_some(),
            Live::Present(_) => false,
        };
        if may_already_be_set && is_invisible {
            if is_unreadable_immutable(new, place) {
                // There is no evidence of a change. A required property must have been set at creation.
                self.plan.record_only = true;
                return;
            }
            if place.touches(new, Mark::WriteOnly) && !has_readable_immutable(new, place) {
                // There is no evidence that the immutable parts changed, and the rest can be updated.
                let replaces = false;
                self.emit_as(Change::Add, place, replaces, [None, Some(new)]);
                return;
            }
        }

        let immutable = place.is_immutable();
        let is_default_or_empty = is_default(new, place, property) || is_empty_list(new);
        if immutable && matches!(live, Live::Absent) && property.is_some() && is_default_or_empty {
            // The property was omitted at creation, so it already has this default.
            self.plan.record_only |= new.contains_secret();
            return;
        }
        if is_invisible && place.tags.is_some() && new.unsecret().as_array().is_some_and(<[_]>::is_empty) {
            // An empty list of tags is never sent.
            self.plan.record_only = true;
            return;
        }

        match live {
            Live::Present(actual) => self.added_over_live(new, actual, place),
            Live::Absent | Live::Unknown => self.emit(Change::Add, place, None, Some(new)),
        }
    }

    /// Diffs a new input against the value that AWS already has. Of an object, only the members that differ are changes.
    fn added_over_live(&mut self, new: &'a Value, actual: &'a Value, place: Place) {
        let live = Live::Present(actual);
        if self.is_applied(None, new, live, place) {
            self.record_applied(None, new, place);
            return;
        }

        match (new.unsecret(), actual.unsecret(), place.shape(new.unsecret())) {
            (Value::Object(members), Value::Object(_), Shape::Declared(object)) => {
                for (name, member) in members {
                    let (property, place) = object.member(name);
                    self.at(Step::Key(name), |walk| {
                        walk.value(None, Some(member), live.member(name), place, property);
                    });
                }
            }
            (Value::Object(members), Value::Object(_), Shape::Entries(entries)) if !place.is_document() => {
                for (key, member) in members.iter().filter(|(key, _)| place.shows(key)) {
                    self.at(Step::Key(key), |walk| {
                        walk.value(None, Some(member), live.member(key), entries.entry(key), None);
                    });
                }
            }
            // Without stored inputs, the live value stands for the old one.
            _ if self.unrecorded => self.emit(Change::Update, place, None, Some(new)),
            _ => self.emit(Change::Add, place, None, Some(new)),
        }
    }

    /// Diffs a value that only the old inputs have.
    fn removed(&mut self, old: &'a Value, live: Live<'a>, place: Place, property: Option<Property>) {
        // An omitted property takes its default. An omitted element or entry is a deletion.
        if property.is_some() && is_redundant(old, place, property) {
            return;
        }
        // Removing an empty list changes nothing.
        if property.is_some() && is_empty_list(old) && matches!(live, Live::Present(live) if is_empty_list(live)) {
            return;
        }
        let is_element = matches!(self.path.last(), Some(Step::Index(_)));
        if place.marks.covered(Mark::ReadOnly) && !place.marks.covered(Mark::CreateOnly) && !is_element {
            // The service keeps setting a read-only value, so only the state changes.
            self.plan.record_only = true;
            return;
        }
        if matches!(live, Live::Absent) && !place.is_write_only() && !place.marks.below(Mark::WriteOnly) {
            // The value is already absent, so only the state changes.
            self.plan.record_only = true;
            return;
        }
        if let Live::Present(live) = live
            && property.is_some()
            && removal_has_no_effect(old, live, place)
        {
            self.plan.record_only = true;
            return;
        }
        self.emit(Change::Delete, place, Some(old), None);
    }
}

/// Returns the sorted union of both objects' keys.
fn keys<'a>(one: &'a Map, other: &'a Map) -> impl Iterator<Item = &'a str> {
    let (mut one, mut other) = (one.keys().peekable(), other.keys().peekable());
    std::iter::from_fn(move || match (one.peek(), other.peek()) {
        (Some(left), Some(right)) if left == right => {
            other.next();
            one.next()
        }
        (Some(left), Some(right)) if left < right => one.next(),
        (Some(_), None) => one.next(),
        (_, Some(_)) => other.next(),
        (None, None) => None,
    })
    .map(String::as_str)
}
