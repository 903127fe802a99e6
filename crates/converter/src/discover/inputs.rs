//! Derives the inputs that the program passes for a resource.

use lifecycle::model::detector::{Detector, is_credential_name};
use lifecycle::model::{Object, Place, Shape};
use lifecycle::{CheckFailure, Settings};
use metadata::view::{Resource, Type};
use serde_json::Value as Json;
use value::{Map, PropertyPath, Segment, Unknown, Value};

use super::found::Found;
use super::{defaults, derived, expressible};
use crate::adopt::checked;

/// Whether a string stands for another resource of the program.
pub(super) type IsReference<'a> = &'a dyn Fn(&str) -> bool;

/// It has no `Debug`, because it contains secrets.
pub(super) struct Inputs {
    /// A secret is marked, and a value that AWS does not return is unknown.
    pub program: Map,
    /// What Check makes of them, and so what the engine stores.
    pub checked: Map,
    /// The reasons for which Check rejects them.
    pub failures: Vec<CheckFailure>,
    /// The paths that are omitted, because the SDK or Check would reject AWS's value.
    pub rejected: Vec<String>,
    /// The paths that are omitted, because AWS's value is a placeholder.
    pub masked: Vec<PropertyPath>,
    /// The optional passwords that are omitted, because it is unknown whether they are set.
    pub passwords: Vec<&'static str>,
    /// A key with a line break was omitted, because Pulumi's generators do not escape it.
    pub lacks_keys: bool,
}

/// Returns the reason if no program can declare a resource.
pub(super) fn obstacle(found: &Found) -> Option<String> {
    expressible::prune(&mut found.live(), Object::of(found.resource)).err()
}

/// `model` lacks the entries of shared lists that are declared elsewhere.
pub(super) fn of(found: &Found, mut model: Json, is_reference: IsReference<'_>) -> Inputs {
    derived::remove(found.type_name(), &mut model);
    let mut short = model.clone();
    defaults::remove(found.resource, &mut short);
    let mut best = attempt(found, &short, is_reference);
    // A default can be needed by a rule such as "one of these is required".
    if best.1 > 0 && model != short {
        best = std::cmp::min_by_key(best, attempt(found, &model, is_reference), |(_, complaints)| *complaints);
    }
    let inputs = best.0;
    // One rejected value would fail the preview of the whole program.
    let names = inputs.failures.iter().filter_map(|it| it.property.split(['.', '[']).next());
    let optional: Vec<_> =
        names.filter_map(|it| found.resource.properties().get(it)).filter(|it| !it.required()).collect();
    if let Some(members) = short.as_object_mut().filter(|_| !optional.is_empty()) {
        members.retain(|name, _| optional.iter().all(|it| it.cfn_name() != name));
        let (mut reduced, _) = attempt(found, &short, is_reference);
        if reduced.failures.is_empty() {
            reduced.rejected.extend(optional.iter().map(|it| it.name().to_owned()));
            return reduced;
        }
    }
    inputs
}

/// Also returns the number of Check's failures and warnings.
fn attempt(found: &Found, model: &Json, is_reference: IsReference<'_>) -> (Inputs, usize) {
    let resource = found.resource;
    let values = found.to_sdk(model);
    let mut program = provider::adopted::imported_inputs(resource, values.clone(), checked::schemas());
    // The key of the parent is write-only in some types.
    for property in resource.properties().iter().filter(|it| it.input() && it.required()) {
        let is_key = found.origin.inputs.iter().any(|(name, _)| name == property.cfn_name())
            || resource.primary_identifier().iter().any(|part| part == property.name());
        if let Some(value) = values.get(property.name()).filter(|_| is_key) {
            program.entry(property.name().to_owned()).or_insert_with(|| value.clone());
        }
    }

    let lacks_keys = remove_multiline_keys(&mut program);
    let rejected = expressible::prune(&mut program, Object::of(resource)).unwrap_or_default();
    mark_secrets(resource, &mut program, is_reference);
    program.values_mut().for_each(forget_masked);
    require(&mut program, Object::of(resource));
    let mut masked = crate::masks::omitted_masks(&values, &program);
    masked.retain(|path| is_input(resource, path));

    // A password that the user adds before the first `up` counts as applied.
    let passwords: Vec<_> = passwords(resource).filter(|it| !values.contains_key(*it)).collect();
    let mut stored = program.clone();
    stored.extend(passwords.iter().map(|it| ((*it).to_owned(), Unknown::String.into())));
    let (checked, failures, warnings) = match checked::check(resource, &stored, &values, &Settings::default()) {
        Some(result) => (result.inputs, result.failures, result.warnings.len()),
        None => (stored, Vec::new(), 0),
    };

    program.iter_mut().for_each(|(name, value)| expand_unknown(value, Object::of(resource).member(name).1, 0));
    let complaints = warnings + failures.len();
    (Inputs { program, checked, failures, rejected, masked, passwords, lacks_keys }, complaints)
}

/// A URL with a masked password is not a value to store, so the user must supply it.
fn forget_masked(value: &mut Value) {
    if value.is_secret() && value.unsecret().as_str().is_some_and(crate::masks::is_masked) {
        *value = Unknown::String.into();
    }
    value.each_child_mut(forget_masked);
}

fn is_input(resource: Resource, path: &PropertyPath) -> bool {
    matches!(path.segments().first(), Some(Segment::Key(name)) if resource.properties().get(name).is_some_and(|it| it.input()))
}

/// Returns the optional passwords and tokens that AWS never returns.
fn passwords(resource: Resource) -> impl Iterator<Item = &'static str> {
    resource.properties().iter().filter_map(move |property| {
        let is_hidden = property.input() && Object::of(resource).place(property).is_write_only();
        let is_optional_string = matches!(property.ty(), Type::String) && !property.required();
        (is_hidden && is_optional_string && is_credential_name(property.name())).then_some(property.name())
    })
}

pub(super) fn mark_secrets(resource: Resource, members: &mut Map, is_reference: IsReference<'_>) {
    Detector { owners: &[resource.cfn_type()], is_public: is_reference }.mark(members, Object::of(resource));
}

/// Replaces an unknown object with its required members, because config for a whole object has no type in TypeScript.
fn expand_unknown(value: &mut Value, place: Place, depth: usize) {
    const MAX_DEPTH: usize = 32;
    if value.is_unknown()
        && depth < MAX_DEPTH
        && let Shape::Declared(object) = place.shape(&Map::new().into())
        && matches!(place.ty, Type::Object(_))
    {
        let mut members = Map::new();
        require(&mut members, object);
        *value = members.into();
    }
    each_part(value, place, &mut |part, place| expand_unknown(part, place, depth + 1));
}

/// Adds the required inputs that the read lacks as unknown.
fn require(members: &mut Map, object: Object) {
    for property in object.properties.iter().filter(|it| it.input() && it.required()) {
        members.entry(property.name().to_owned()).or_insert_with(|| Unknown::String.into());
    }
    members.iter_mut().for_each(|(name, value)| require_within(value, object.member(name).1));
}

fn require_within(value: &mut Value, place: Place) {
    match (place.shape(value), value) {
        (Shape::Declared(object), Value::Object(members)) => require(members, object),
        (_, value) => each_part(value, place, &mut require_within),
    }
}

fn each_part(value: &mut Value, place: Place, change: &mut dyn FnMut(&mut Value, Place)) {
    match (place.shape(value), value) {
        (Shape::Declared(object), Value::Object(members)) => {
            members.iter_mut().for_each(|(name, it)| change(it, object.member(name).1));
        }
        (Shape::Entries(entries), Value::Object(members)) => {
            members.iter_mut().for_each(|(key, it)| change(it, entries.entry(key)));
        }
        (Shape::Items(element), Value::Array(items)) => items.iter_mut().for_each(|item| change(item, element)),
        _ => {}
    }
}

fn remove_multiline_keys(members: &mut Map) -> bool {
    fn within(value: &mut Value) -> bool {
        match value {
            Value::Object(members) => remove_multiline_keys(members),
            Value::Array(items) => items.iter_mut().map(within).filter(|it| *it).count() > 0,
            _ => false,
        }
    }
    let removed = members.extract_if(.., |key, _| key.contains('\n')).count();
    removed + members.values_mut().map(within).filter(|it| *it).count() > 0
}
