//! Names an unlisted entry, so that the user can find it in AWS.
//!
//! No program has marked the secrets of such an entry. A value is therefore hidden if another entry of the list has a secret
//! in its place, if it is write-only, or if its name suggests a credential.

use std::cell::LazyCell;

use value::Value;

use crate::compare::encodings::are_encodings;
use crate::compare::pairing::identifier_of;
use crate::model::detector::{is_credential, mentions_credential};
use crate::model::place::{Place, Shape};
use crate::model::shared_lists::without_credentials;
use crate::state::credentials;

pub(crate) const HIDDEN: &str = "[secret]";
/// A longer string is omitted whole, because redaction would not recognize a part of a secret.
const MAX_STRING_LENGTH: usize = 200;
/// No further value is started beyond this length.
const MAX_LABEL_LENGTH: usize = 400;

/// The names for the entries of one list.
pub(crate) struct Labels<'a> {
    pub(crate) cfn_type: &'a str,
    pub(crate) element: Place,
    /// The entries in the programs and in the last read, which have secret marks.
    pub(crate) known: Vec<&'a Value>,
    /// Whether the list as a whole is secret.
    pub(crate) is_secret: bool,
}

impl Labels<'_> {
    /// Returns a function that names the entry at an index. It searches the known entries for secret keys only once.
    pub(crate) fn namer(&self) -> impl Fn(&Value, usize) -> String {
        let is_hidden = self.is_secret || self.known.iter().any(|known| known.is_secret());
        let has_secret_key = LazyCell::new(move || {
            self.known.iter().any(|known| identifier_of(known, self.element).unwrap_or(known).contains_secret())
        });
        move |entry: &Value, index: usize| match identifier_of(entry, self.element).unwrap_or(entry) {
            _ if is_hidden => format!("{HIDDEN} (AWS's entry {index})"),
            Value::String(key) if !*has_secret_key => format!("{key:?}"),
            _ => self.in_full(entry),
        }
    }

    /// All values of an entry, as far as they are not secret.
    pub(crate) fn in_full(&self, entry: &Value) -> String {
        let mut label = String::new();
        self.write(&mut label, entry, self.element, &self.known);
        label
    }

    /// `peers` are the values that the known entries have in the same place.
    fn write(&self, label: &mut String, value: &Value, place: Place, peers: &[&Value]) {
        if place.is_write_only() || peers.iter().any(|peer| peer.is_secret()) {
            return label.push_str(HIDDEN);
        }

        match (value, place.shape(value)) {
            (Value::Object(members), shape) => {
                label.push('{');
                join(label, members.iter().filter(|(_, member)| !member.is_null()), |label, (name, member)| {
                    // A map may have its secret under any key.
                    let all = peers.iter().filter_map(|peer| peer.as_object()).flatten();
                    let peers = all.filter(|(key, _)| {
                        *key == name || are_encodings(key, name) || matches!(shape, Shape::Entries(_))
                    });
                    let peers: Vec<_> = peers.map(|(_, peer)| peer).collect();
                    label.push_str(&format!("{name}: "));
                    match shape.part(name) {
                        Some(place) if !self.is_credential(name) => self.write(label, member, place, &peers),
                        _ => label.push_str(HIDDEN),
                    }
                });
                label.push('}');
            }
            (Value::Array(items), Shape::Items(element)) => {
                let peers: Vec<_> = peers.iter().filter_map(|peer| peer.as_array()).flatten().collect();
                label.push('[');
                join(label, items.iter(), |label, item| self.write(label, item, element, &peers));
                label.push(']');
            }
            _ if peers.iter().any(|peer| peer.contains_secret()) => label.push_str(HIDDEN),
            (Value::String(text), _) if is_credential("", &without_credentials(text.clone())) => label.push_str(HIDDEN),
            (Value::String(text), _) if text.len() > MAX_STRING_LENGTH => label.push('…'),
            (Value::String(text), _) => label.push_str(&format!("{:?}", without_credentials(text.clone()))),
            (Value::Number(number), _) => label.push_str(&number.to_string()),
            (Value::Bool(boolean), _) => label.push_str(&boolean.to_string()),
            (Value::Null, _) => label.push_str("null"),
            _ => label.push_str(HIDDEN),
        }
    }

    fn is_credential(&self, name: &str) -> bool {
        let name = name.replace(['_', '-'], "");
        let mut generated = credentials::paths(self.cfn_type).filter_map(|path| path.rsplit('/').find(|it| *it != "*"));
        mentions_credential(&name) || generated.any(|it| it.eq_ignore_ascii_case(&name))
    }
}

fn join<T>(label: &mut String, parts: impl Iterator<Item = T>, write: impl Fn(&mut String, T)) {
    for (index, part) in parts.enumerate() {
        if index > 0 {
            label.push_str(", ");
        }
        if label.len() > MAX_LABEL_LENGTH {
            return label.push('…');
        }
        write(label, part);
    }
}
