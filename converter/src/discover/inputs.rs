//! Derives the inputs that the program passes for a resource.

use metadata::view::{Resource, Type};
use provider::lifecycle::Settings;
use provider::model::place::{Object, Place, Shape};
use serde_json::Value as Json;
use value::{Map, Unknown, Value};

use super::defaults;
use super::found::Found;
use crate::adopt::{checked, sensitive};

/// It has no `Debug`, because it contains secrets.
pub(super) struct Inputs {
    /// A secret is marked, and a value that AWS does not return is unknown.
    pub program: Map,
    /// What Check makes of them, and so what the engine stores.
    pub checked: Map,
    /// The reasons for which Check rejects them.
    pub failures: Vec<String>,
    /// A key with a line break was omitted, because Pulumi's generators do not escape it.
    pub lacks_keys: bool,
}

/// `model` lacks the entries of shared lists that are declared elsewhere.
pub(super) fn of(found: &Found, model: &Json) -> Inputs {
    let mut short = model.clone();
    defaults::remove(found.resource, &mut short);
    let (inputs, complaints) = attempt(found, &short);
    // A default can be needed by a rule such as "one of these is required".
    let complete = Some(model).filter(|model| complaints > 0 && **model != short).map(|model| attempt(found, model));
    complete.filter(|(_, others)| *others < complaints).map_or(inputs, |(complete, _)| complete)
}

/// Also returns the number of Check's failures and warnings.
fn attempt(found: &Found, model: &Json) -> (Inputs, usize) {
    let (resource, values) = (found.resource, found.to_sdk(model));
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
    mark_secrets(resource, &mut program);
    require(&mut program, Object::of(resource));
    program.extend(
        passwords(resource).filter(|it| !values.contains_key(*it)).map(|it| (it.to_owned(), Unknown::String.into())),
    );
    let (checked, failures, warnings) = match checked::check(resource, &program, &values, &Settings::default()) {
        Some(result) => {
            (result.inputs, result.failures.into_iter().map(|it| it.reason).collect(), result.warnings.len())
        }
        None => (program.clone(), Vec::new(), 0),
    };
    let complaints = warnings + failures.len();
    (Inputs { program, checked, failures, lacks_keys }, complaints)
}

/// Returns the optional passwords and tokens that AWS never returns, so that it is unknown whether they are set.
pub(super) fn passwords(resource: Resource) -> impl Iterator<Item = &'static str> {
    resource.properties().iter().filter_map(move |property| {
        let is_hidden = property.input() && Object::of(resource).place(property).is_write_only();
        let is_password = sensitive::is_sensitive(property.name()) || property.name() == "secretString";
        let is_request_token = ["clientToken", "idempotencyToken"].contains(&property.name());
        let is_optional_string = matches!(property.ty(), Type::String) && !property.required();
        (is_hidden && is_password && !is_request_token && is_optional_string).then_some(property.name())
    })
}

/// Marks the values that are secret by their name or by their look.
pub(super) fn mark_secrets(resource: Resource, members: &mut Map) {
    let is_secure_parameter = members.get("type").and_then(Value::as_str) == Some("SecureString");
    sensitive::mark(members, if is_secure_parameter { "secret" } else { "" });
    members.iter_mut().for_each(|(name, value)| correct_marks(value, Object::of(resource).member(name).1));
}

fn correct_marks(value: &mut Value, place: Place) {
    if let Some(text) = value.unsecret().as_str() {
        // `credentials` is often the ARN of a role.
        let is_public = text.is_empty() || text.starts_with("arn:") || matches!(place.ty, Type::Enum(_));
        let is_secret = (value.is_secret() && !is_public) || looks_secret(text);
        *value = if is_secret { Value::secret(text) } else { text.into() };
    }
    each_part(value, place, &mut correct_marks);
}

/// A private key, or a URL with a password.
fn looks_secret(text: &str) -> bool {
    let mut authorities = text.split("://").skip(1).filter_map(|rest| rest.split(['/', ' ', '\n', '"']).next());
    text.contains("PRIVATE KEY-----")
        || authorities.any(|it| it.split_once('@').is_some_and(|(user, _)| user.contains(':')))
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
