//! Finds the values of a resource's stored inputs by path, and by the type that the inventory gives them.

use std::collections::{BTreeMap, HashSet};

use serde_json::Value;

use crate::compat::changes::unions::arms;
use crate::compat::inventory::{Inventory, Members, TypeFacts, tokens_in};

/// The key and value by which Pulumi marks a secret in a state.
const SECRET: [&str; 2] = ["4dabf18193072939515e22adb298388d", "1b47061264138c4ac30d75fd1eb44270"];

pub(super) fn is_secret(value: &Value) -> bool {
    value[SECRET[0]] == SECRET[1]
}

pub(super) struct Inputs<'a> {
    token: &'a str,
    root: &'a Value,
    /// The values of each object or enum type. A secret stands for every type that it can contain.
    typed: BTreeMap<&'a str, Vec<&'a Value>>,
}

impl<'a> Inputs<'a> {
    pub fn new(token: &'a str, root: &'a Value, inventory: &'a Inventory) -> Self {
        let mut pending = Vec::new();
        pending.extend(inventory.resources.get(token).into_iter().flat_map(|it| members(&it.properties, root)));
        let mut typed = BTreeMap::<_, Vec<_>>::new();
        // Several arms of a recursive union can fit one value.
        let mut visited = HashSet::new();
        while let Some((ty, value)) = pending.pop() {
            if !visited.insert((ty, std::ptr::from_ref(value))) {
                continue;
            }
            if let Some(token) = ty.strip_prefix('#') {
                match inventory.types.get(token) {
                    Some(TypeFacts::Object(known)) if fits(known, value) => pending.extend(members(known, value)),
                    Some(TypeFacts::Enum(_)) => {}
                    _ => continue,
                }
                typed.entry(token).or_default().push(value);
            } else if let Some(element) = ty.strip_prefix(['[', '{']).and_then(|it| it.strip_suffix([']', '}'])) {
                pending.extend(elements(value).map(|value| (element, value)));
            } else if ty.starts_with('(') && !tokens_in(ty).is_empty() {
                pending.extend(arms(ty).into_iter().map(|arm| (arm, value)));
            }
        }
        Self { token, root, typed }
    }

    pub fn is_of(&self, token: &str) -> bool {
        self.token == token
    }

    pub fn types(&self) -> impl Iterator<Item = &'a str> {
        self.typed.keys().copied()
    }

    pub fn of_type(&self, token: &str) -> &[&'a Value] {
        self.typed.get(token).map_or(&[], Vec::as_slice)
    }

    /// Returns the last name of a path in the resource or type `token`, and the objects or secrets that may have it.
    /// A `place` such as `CageLock.code` adds the objects of that type at other paths.
    pub fn parents<'p>(&self, token: &str, path: &'p str, place: Option<&'p str>) -> (&'p str, Vec<&'a Value>) {
        if !self.is_of(token) {
            return (path, self.of_type(token).to_vec());
        }
        let mut segments = path.trim_end_matches("/*").split('/');
        let mut name = segments.next_back().unwrap_or_default();
        let mut parents = vec![self.root];
        for segment in segments {
            parents = parents.into_iter().flat_map(|parent| children(parent, segment)).collect();
        }
        parents = parents.into_iter().flat_map(items).filter(|parent| parent.is_object()).collect();

        if let Some((owner, member)) = place.filter(|it| !it.starts_with('/')).and_then(|it| it.split_once('.')) {
            // The path of a property that has left a shared type is its place.
            parents.retain(|_| name == member);
            name = member;
            let owned = self.typed.iter().filter(|(token, _)| token.rsplit(':').next() == Some(owner));
            parents.extend(owned.flat_map(|(_, values)| values));
        }
        (name, parents)
    }
}

/// Returns the items of a list or the values of a map. A secret stands for its own.
pub(super) fn elements(value: &Value) -> Box<dyn Iterator<Item = &Value> + '_> {
    match value {
        Value::Array(items) => Box::new(items.iter()),
        Value::Object(_) if is_secret(value) => Box::new(std::iter::once(value)),
        Value::Object(entries) => Box::new(entries.values()),
        _ => Box::new(std::iter::empty()),
    }
}

/// Schemas often omit the wildcard of a list from their paths.
fn items(value: &Value) -> &[Value] {
    value.as_array().map_or(std::slice::from_ref(value), Vec::as_slice)
}

fn children<'v>(parent: &'v Value, segment: &str) -> Vec<&'v Value> {
    match segment {
        "*" => elements(parent).collect(),
        _ => items(parent).iter().filter_map(|it| if is_secret(it) { Some(it) } else { it.get(segment) }).collect(),
    }
}

/// Tells the arms of a union apart.
fn fits(members: &Members, value: &Value) -> bool {
    is_secret(value)
        || value.as_object().is_some_and(|it| it.is_empty() || it.keys().any(|key| members.contains_key(key)))
}

fn members<'a>(members: &'a Members, object: &'a Value) -> impl Iterator<Item = (&'a str, &'a Value)> {
    let value = move |name: &String| if is_secret(object) { Some(object) } else { object.get(name) };
    members.iter().filter_map(move |(name, property)| Some((property.ty.as_str(), value(name)?)))
}
