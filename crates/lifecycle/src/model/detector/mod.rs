//! Recognizes the secrets that no program has marked, for the provider and the converter.
//!
//! A *credential* is secret anywhere, by its name or its format. A *free value*, such as an environment variable, a header or
//! the value of a parameter, can be anything, so it is secret unless it is plainly harmless. *Prose*, such as a description
//! or the condition of a policy, is secret if it has a generated string that is not a reference. Any other text, such as
//! code, is secret if a label marks a generated string. A URL to which AWS delivers is a free value.
//!
//! In the provider's reads, the value of an SSM parameter is not a free value. Stacks share ids through those, and a mark
//! would spread to everything that uses one. The converter writes files, so it stays strict.

mod formats;
mod harmless;
mod identifiers;
mod labeled;
mod names;
mod prose;

use std::net::IpAddr;

use crate::model::place::{Object, Place, Shape};
use crate::model::row_paths::PARAMETER_TYPE;
use metadata::view::Type;
use value::{Map, Value};

pub use self::identifiers::is_in_identifier;
pub use self::labeled::has_labeled;
pub(crate) use self::names::mentions_credential;
pub use self::names::{is_credential as is_credential_name, is_label, is_value};

/// Whether text is a credential by its name or its format.
pub fn is_credential(name: &str, text: &str) -> bool {
    is_named_credential(name, text) || formats::has_credential(text)
}

/// Whether text is a credential by its name alone.
pub(crate) fn is_named_credential(name: &str, text: &str) -> bool {
    // `credentials` is often the ARN of a role, and `USE_TOKEN` a switch.
    names::is_credential(name) && !text.is_empty() && !text.starts_with("arn:") && !harmless::is_switch(text)
}

/// The parts of a secret text that may be its credential.
pub(crate) fn credential_parts(text: &str) -> impl Iterator<Item = &str> {
    prose::random_words(text, &|_| false).chain(formats::passwords(text))
}

/// Whether a free value must stay out of files.
pub fn is_doubtful(name: &str, text: &str) -> bool {
    is_credential(name, text) || !harmless::is_harmless(name, text)
}

/// Marks the secrets among the properties of a resource.
pub struct Detector<'a> {
    /// The names that stand for the resource's own `value`: its type, and its logical id.
    pub owners: &'a [&'a str],
    /// Whether a free value is public although it is not plainly harmless, such as the generated name of another resource.
    pub is_public: &'a dyn Fn(&str) -> bool,
}

#[derive(Clone, Copy, PartialEq)]
enum Context {
    Typed,
    Free,
    /// Inside tags, filters and the like, which look like free values but only describe or select.
    Descriptive,
    Prose,
    /// An address to which AWS delivers.
    Destination,
    /// The value of a plain SSM parameter, which is secret only by its name, its format or a label.
    Parameter,
}

/// One pass of a [`Detector`].
struct Search<'a> {
    owners: &'a [&'a str],
    is_public: &'a dyn Fn(&str) -> bool,
    is_known: &'a dyn Fn(&str) -> bool,
    /// Whether the resource's `value` is a [`Context::Parameter`].
    is_parameter: bool,
}

impl Detector<'_> {
    /// Marks them in place.
    pub fn mark(&self, members: &mut Map, object: Object) {
        let search =
            Search { owners: self.owners, is_public: self.is_public, is_known: &|_| false, is_parameter: false };
        search.members(members, Shape::Declared(object), Context::Typed, self.owners, &|_| true);
    }

    /// Marks a read of the provider. Searches only the selected properties, and skips the known strings, even those named
    /// like a credential.
    pub(crate) fn mark_read(
        &self,
        members: &mut Map,
        object: Object,
        selects: &dyn Fn(&str) -> bool,
        is_known: &dyn Fn(&str) -> bool,
    ) {
        // A lookup can find a `SecureString`, although no create makes one.
        let is_secure = |(key, it): (&String, &Value)| {
            key.eq_ignore_ascii_case(PARAMETER_TYPE.path) && it.unsecret().as_str() == Some("SecureString")
        };
        let is_parameter = self.owners.contains(&PARAMETER_TYPE.cfn_type) && !members.iter().any(is_secure);
        let search = Search { owners: self.owners, is_public: self.is_public, is_known, is_parameter };
        search.members(members, Shape::Declared(object), Context::Typed, self.owners, selects);
    }
}

impl Search<'_> {
    fn members(
        &self,
        members: &mut Map,
        shape: Shape,
        outer: Context,
        owners: &[&str],
        selects: &dyn Fn(&str) -> bool,
    ) {
        let is_pair = members.keys().any(|key| names::is_value(key));
        let labels = members.iter().filter(|(key, _)| is_pair && names::is_label(key));
        let labels: Vec<_> = labels.filter_map(|(_, label)| label.unsecret().as_str().map(str::to_owned)).collect();
        for (key, member) in members.iter_mut().filter(|(key, member)| selects(key) && self.has_new_text(member)) {
            let place = match shape {
                Shape::Declared(object) => object.member(key).1,
                Shape::Entries(entries) => entries.entry(key),
                Shape::Items(_) | Shape::Leaf => continue,
            };
            let mut names = vec![key.as_str()];
            if names::is_value(key) {
                names.extend(labels.iter().map(String::as_str).chain(owners.iter().copied()));
            }
            let is_label = ["Name", "Key", "name", "key"].contains(&key.as_str()) && is_pair;
            let context = match context(key, place, shape, outer) {
                _ if is_label => Context::Typed,
                Context::Destination if self.owners.iter().any(|it| names::is_issuer(it)) => Context::Typed,
                Context::Free if self.is_parameter && key.eq_ignore_ascii_case("value") && !owners.is_empty() => {
                    Context::Parameter
                }
                context => context,
            };
            self.value(member, place, context, &names);
        }
    }

    fn has_new_text(&self, value: &Value) -> bool {
        value.any(&|part| matches!(part, Value::String(text) if !(self.is_known)(text)))
    }

    fn value(&self, value: &mut Value, place: Place, context: Context, names: &[&str]) {
        match (place.shape(value), &mut *value) {
            // A list can have thousands, each of which is new to us if AWS has expanded it.
            (_, Value::String(text)) if context == Context::Typed && is_address_block(text) => {}
            (_, Value::String(text)) if !matches!(place.ty, Type::Enum(_)) => {
                let is_withheld = match context {
                    Context::Free => names.iter().any(|name| is_doubtful(name, text)),
                    Context::Parameter => names.iter().any(|name| harmless::is_named_parameter(name, text)),
                    Context::Prose => prose::has_random(text, self.is_public),
                    Context::Destination => harmless::is_doubtful_url(text, self.is_public),
                    Context::Typed | Context::Descriptive => prose::document_has_random(text, self.is_public),
                };

                // The name of a typed property, such as `kmsKey`, is not a label.
                let is_labeled = |name: &&str| labeled::is_pair(name, text, self.is_public);
                let is_withheld = is_withheld
                    || has_labeled(text, self.is_public)
                    || (matches!(place.ty, Type::Any) && names.iter().any(is_labeled));
                if (is_withheld && !(self.is_public)(text)) || names.iter().any(|name| is_credential(name, text)) {
                    *value = Value::secret(std::mem::take(value));
                }
            }
            (shape, Value::Object(members)) => self.members(members, shape, context, &[], &|_| true),
            (Shape::Items(element), Value::Array(items)) => {
                let mut previous = String::new();
                for item in items {
                    let text = item.as_str().unwrap_or_default().to_owned();
                    let is_free = context == Context::Free && item.as_str().is_some() && !(self.is_public)(&text);
                    match self.has_new_text(item) {
                        true if is_free && harmless::is_labeled(&previous, &text) => {
                            *item = Value::secret(std::mem::take(item));
                        }
                        true => self.value(item, element, context, names),
                        false => {}
                    }
                    previous = text;
                }
            }
            _ => {}
        }
    }
}

/// Returns the context of the member `key` of an object with this shape.
fn context(key: &str, place: Place, shape: Shape, outer: Context) -> Context {
    let is_declared = matches!(shape, Shape::Declared(_));
    let is_free = match place.ty {
        _ if outer == Context::Descriptive => return outer,
        _ if outer == Context::Prose && !names::is_chosen_condition(key) => return outer,
        _ if outer == Context::Prose => true,
        _ if !is_declared && outer == Context::Free && !key.eq_ignore_ascii_case("description") => true,
        // A typed condition, such as that of a listener, has free values.
        ty if names::is_prose(key) && (!is_declared || matches!(ty, Type::String) || is_free_form(ty)) => {
            return Context::Prose;
        }
        _ if names::is_descriptive(key) => return Context::Descriptive,
        _ if !is_declared => names::holds_free_entries(key),
        Type::String if names::is_destination(key) => return Context::Destination,
        Type::Map(_) => true,
        ty => {
            names::is_value(key) || names::is_free_property(key) || (is_free_form(ty) && names::is_free_document(key))
        }
    };
    if is_free { Context::Free } else { Context::Typed }
}

fn is_address_block(text: &str) -> bool {
    let block = text.split_once('/');
    block.is_some_and(|(address, length)| length.parse::<u8>().is_ok() && address.parse::<IpAddr>().is_ok())
}

fn is_free_form(ty: Type) -> bool {
    match ty {
        Type::Any => true,
        Type::Object(object) => object.properties().is_empty(),
        Type::Array(element) => is_free_form(element.get()),
        Type::Union(arms) => arms.iter().any(is_free_form),
        _ => false,
    }
}

#[cfg(test)]
mod tests;
