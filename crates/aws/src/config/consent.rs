//! The consents in `allowDataLossOnce`, each of which allows the loss of one record of the state.
//!
//! A consent has the form `LABEL@DIGEST`. The label is for the reader, so only the digest is compared. It has the stack's
//! name, because two stacks can share their settings and have records with the same id.
//!
//! Each URN has one key in the map, so a new consent withdraws the earlier one. A user who reverts a failed replacement and
//! accepts the loss of the new resource has thereby protected the old one again.

use std::collections::BTreeSet;

use lifecycle::model::is_reserved;
use sha2::{Digest as _, Sha256};
use value::{Map, Urn, Value};

/// The name of the setting.
pub const SETTING: &str = "allowDataLossOnce";

/// Starts a digest of inputs. It is not a hexadecimal digit.
const OF_INPUTS: char = 'i';

/// The consents that are set.
#[derive(Debug, Clone, Default, PartialEq)]
pub struct Consents {
    pub keys: BTreeSet<String>,
    pub digests: BTreeSet<String>,
}

impl FromIterator<(String, String)> for Consents {
    fn from_iter<T: IntoIterator<Item = (String, String)>>(entries: T) -> Self {
        let mut consents = Self::default();
        for (key, value) in entries {
            consents.digests.extend(parse(&value).map(str::to_owned));
            consents.keys.insert(key);
        }
        consents
    }
}

/// The digest of one record. `created_at` distinguishes the records that have had one id.
///
/// It omits the logical name, so that one consent covers a replacement under an alias.
pub fn of_record(urn: &Urn, id: &str, created_at: Option<f64>) -> String {
    let created_at = created_at.map(|time| format!("{time:.0}")).unwrap_or_default();
    digest(&[urn.stack(), urn.type_token(), id, &created_at])
}

/// The digest of a record of which a call shows only the inputs. A later record can have the same ones, and so stores the
/// digests of this kind that were set when it was created.
///
/// It omits secrets, which could otherwise be guessed from the stack's config.
pub fn of_inputs(urn: &Urn, inputs: &Map) -> String {
    let own = inputs.iter().filter(|(name, _)| !is_reserved(name));
    let plain = Value::object(own.map(|(name, input)| (name.clone(), without_secrets(input))));
    let json = value::json::to_json(&plain).unwrap_or_default().to_string();
    format!("{OF_INPUTS}{}", digest(&[urn.stack(), urn.type_token(), urn.name(), &json]))
}

pub fn is_of_inputs(digest: &str) -> bool {
    digest.starts_with(OF_INPUTS)
}

/// The key of a resource's consent. The CLI would ask for `--secret` if it had a word such as `token` from a logical name.
pub fn key(urn: &Urn) -> String {
    format!("urn{}", hex::encode(&Sha256::digest(urn.as_str())[..4]))
}

/// The value of a consent. The CLI would read a leading hyphen as a flag.
pub fn format(label: &str, digests: &[&str]) -> String {
    format!("{}@{}", label.trim_start_matches('-'), digests.join("."))
}

/// The digests in the value of a consent. Windows' `cmd` leaves the printed quotes in it.
fn parse(consent: &str) -> impl Iterator<Item = &str> {
    consent.rsplit('@').take(1).flat_map(|digests| digests.trim().trim_matches(['\'', '"']).split('.'))
}

fn digest(parts: &[&str]) -> String {
    hex::encode(&Sha256::digest(parts.join("\0"))[..8])
}

fn without_secrets(value: &Value) -> Value {
    match value {
        Value::Secret(_) => Value::Null,
        Value::Array(items) => items.iter().map(without_secrets).collect(),
        Value::Object(members) => Value::object(members.iter().map(|(name, it)| (name.clone(), without_secrets(it)))),
        plain => plain.clone(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn urn(stack: &str, name: &str) -> Urn {
        Urn::new(stack, "shop", None, "aws-native:dynamodb:Table", name).unwrap()
    }

    /// Consents are stored in the config, so this digest must not change.
    #[test]
    fn digest_names_the_stack_the_id_and_the_time_but_not_the_logical_name() {
        let digest = of_record(&urn("prod", "orders"), "orders", Some(1_800_000_000_000.0));
        assert_eq!(digest, "cac7408c6348689b");
        assert_eq!(digest, of_record(&urn("prod", "alias"), "orders", Some(1_800_000_000_000.0)));
        for (stack, id, time) in [("dev", "orders", 1.8e12), ("prod", "other", 1.8e12), ("prod", "orders", 1.9e12)] {
            assert_ne!(digest, of_record(&urn(stack, "orders"), id, Some(time)));
        }
    }

    #[test]
    fn digest_of_inputs_reveals_no_secret() {
        let digest = |name: &str, size: f64, password: &str| {
            let login = Value::object([("password".to_owned(), Value::secret(password))]);
            of_inputs(&urn("prod", name), &Map::from([("login".to_owned(), login), ("size".to_owned(), size.into())]))
        };
        assert_eq!(digest("db", 1.0, "one"), digest("db", 1.0, "other"));
        assert_ne!(digest("db", 1.0, "one"), digest("db", 2.0, "one"));
        assert_ne!(digest("db", 1.0, "one"), digest("twin", 1.0, "one"));
    }

    #[test]
    fn label_may_have_any_character() {
        let consent = format("-pool|ann@example.com", &["0a", "i1b"]);
        assert_eq!(consent, "pool|ann@example.com@0a.i1b");
        assert_eq!(Vec::from_iter(parse(&format!("'{consent}' "))), ["0a", "i1b"]);
    }
}
