//! Normalizes the state that older versions and the Go provider have written.

use std::borrow::Cow;

use metadata::view::Type;
use value::{Map, Value};

use super::StoredState;
use crate::compare::hints;
use crate::model::place::{Object, Place, Shape};
use crate::state::secrets::secret_if;

impl StoredState {
    /// Normalizes the outputs at any depth, and the checkpoint as in [`inputs`].
    ///
    /// A property whose name differs only in case from a declared one is renamed, because naming rules have changed over
    /// time. Null elements and empty tags, which the Go provider's refresh left behind, are removed.
    pub(super) fn normalize(&mut self) {
        let object = self.object();
        let sections = [(Section::Outputs, Some(&mut self.outputs)), (Section::Inputs, self.inputs.as_mut())];
        let is_canonical = |(section, members): &(Section, Option<&mut Map>)| {
            members.as_ref().is_none_or(|members| section.is_canonical(members, object, Coverage::All))
        };
        if !sections.iter().all(is_canonical) {
            for (section, members) in sections.into_iter().filter_map(|(section, it)| Some((section, it?))) {
                *members = section.normalize_object(members, object, Coverage::All);
            }
        }
    }
}

/// Collapses nested secret wrappers at any depth.
///
/// Old providers added a wrapper on every refresh. The codec limits the recursion to [`value::MAX_DEPTH`].
pub fn collapse_secrets(value: &mut Value) {
    if let Value::Secret(inner) = value
        && inner.is_secret()
    {
        let inner = std::mem::take(&mut **inner);
        *value = Value::secret(inner.into_unsecret());
    }
    value.each_child_mut(collapse_secrets);
}

/// Applies [`collapse_secrets`] to every property.
pub fn collapse_secrets_in(members: &mut Map) {
    members.values_mut().for_each(collapse_secrets);
}

/// Normalizes names, removes undeclared properties and nulls, and converts scalars to their declared types.
/// Undeclared properties stay in a union's arm, and nulls in free-form JSON.
pub fn inputs<'m>(members: &'m Map, object: Object) -> Cow<'m, Map> {
    match Section::Inputs.is_canonical(members, object, Coverage::All) {
        true => Cow::Borrowed(members),
        false => Cow::Owned(Section::Inputs.normalize_object(members, object, Coverage::All)),
    }
}

/// [`inputs`] for one value.
pub(super) fn canonical_input(value: &Value, place: Place) -> Value {
    Section::Inputs.normalize_value(value, place)
}

/// The part of the state to normalize.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Section {
    Outputs,
    Inputs,
}

impl Section {
    fn is_canonical(self, members: &Map, object: Object, coverage: Coverage) -> bool {
        members.iter().all(|(name, value)| match object.member(name) {
            (Some(_), place) => self.keeps(value) && self.is_canonical_value(value, place),
            (None, _) => {
                let needs_no_rename = declared_name(name, object).is_none_or(|name| members.contains_key(name));
                needs_no_rename && self.keeps_undeclared(coverage)
            }
        })
    }

    fn is_canonical_value(self, value: &Value, place: Place) -> bool {
        let plain = value.unsecret();
        match (plain, place.shape(plain)) {
            (Value::Object(members), Shape::Declared(object)) => {
                self.is_canonical(members, object, Coverage::below(place))
            }
            (Value::Object(members), Shape::Entries(entries)) => members.iter().all(|(key, member)| {
                self.keeps_entry(member, place) && self.is_canonical_value(member, entries.entry(key))
            }),
            (Value::Array(items), Shape::Items(element)) => {
                items.iter().all(|item| !is_leftover(item, value, place) && self.is_canonical_value(item, element))
            }
            _ => self == Self::Outputs || hints::as_declared(plain, place.ty).is_none(),
        }
    }

    fn normalize_object(self, members: &Map, object: Object, coverage: Coverage) -> Map {
        let mut canonical = Map::new();
        for (name, value) in members.iter().filter(|(_, value)| self.keeps(value)) {
            let (name, value) = match object.member(name) {
                (Some(_), place) => (name.as_str(), self.normalize_value(value, place)),
                (None, place) => match declared_name(name, object)
                    .filter(|declared_name| !members.contains_key(*declared_name))
                {
                    Some(declared_name) => (declared_name, self.normalize_value(value, object.member(declared_name).1)),
                    None if self.keeps_undeclared(coverage) => (name.as_str(), self.normalize_value(value, place)),
                    None => continue,
                },
            };
            canonical.insert(name.to_owned(), value);
        }
        canonical
    }

    fn normalize_value(self, value: &Value, place: Place) -> Value {
        under_secret(value, |plain| match (plain, place.shape(plain)) {
            (Value::Object(members), Shape::Declared(object)) => {
                Value::Object(self.normalize_object(members, object, Coverage::below(place)))
            }
            (Value::Object(members), Shape::Entries(entries)) => {
                let kept = members.iter().filter(|(_, member)| self.keeps_entry(member, place));
                kept.map(|(key, member)| (key.clone(), self.normalize_value(member, entries.entry(key)))).collect()
            }
            (Value::Array(items), Shape::Items(element)) => {
                let kept = items.iter().filter(|item| !is_leftover(item, value, place));
                kept.map(|item| self.normalize_value(item, element)).collect()
            }
            _ => {
                let typed = hints::as_declared(plain, place.ty).filter(|_| self == Self::Inputs);
                typed.unwrap_or_else(|| plain.clone())
            }
        })
    }

    fn keeps(self, value: &Value) -> bool {
        self == Self::Outputs || !value.is_null()
    }

    /// Nulls are significant in free-form JSON.
    fn keeps_entry(self, value: &Value, place: Place) -> bool {
        self.keeps(value) || !matches!(place.ty, Type::Map(_))
    }

    fn keeps_undeclared(self, coverage: Coverage) -> bool {
        self == Self::Outputs || coverage == Coverage::Some
    }
}

/// Whether the schema declares all properties of an object.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Coverage {
    All,
    /// Undeclared properties may belong to another arm of a union.
    Some,
}

impl Coverage {
    fn below(place: Place) -> Self {
        if matches!(place.ty, Type::Union(_)) { Self::Some } else { Self::All }
    }
}

/// Whether an element is a null or an empty tag left by the Go provider's refresh.
fn is_leftover(item: &Value, list: &Value, place: Place) -> bool {
    let is_emptied = || place.tags.is_some() && item.as_object().is_some_and(Map::is_empty);
    !list.is_secret() && matches!(place.ty, Type::Array(_)) && (item.is_null() || is_emptied())
}

fn under_secret(value: &Value, normalize: impl FnOnce(&Value) -> Value) -> Value {
    secret_if(value.is_secret(), normalize(value.unsecret()))
}

/// Returns the only declared property that matches `name` case-insensitively.
pub(super) fn declared_name(name: &str, object: Object) -> Option<&'static str> {
    let matches_name = |other: &str| other.eq_ignore_ascii_case(name);
    let mut found =
        object.properties.iter().filter(|property| matches_name(property.name()) || matches_name(property.cfn_name()));
    let first = found.next()?;
    found.next().is_none().then_some(first.name())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn nested_secret_wrappers_are_collapsed() {
        let deep = (0..4).fold(Value::from("t"), |value, _| Value::Secret(Box::new(value)));
        let mut state = Value::object([("env", Value::Secret(Box::new(Value::object([("TOKEN", deep)]))))]);
        collapse_secrets(&mut state);
        assert_eq!(state, Value::object([("env", Value::secret(Value::object([("TOKEN", Value::secret("t"))])))]));
    }
}
