//! Indexes the unknowns in the inputs in one pass.

use foldhash::HashMap;
use value::{Map, Value};

/// The properties that contain unknowns, by the address of their object.
#[derive(Debug, Default)]
pub(crate) struct Unknowns {
    by_object: HashMap<*const Map, Vec<String>>,
}

impl Unknowns {
    /// Indexes `inputs`.
    pub(crate) fn of(inputs: &Map) -> Self {
        let mut unknowns = Self::default();
        unknowns.members(inputs);
        unknowns
    }

    /// Returns the properties of an input object that contain unknowns.
    pub(crate) fn among(&self, members: &Map) -> &[String] {
        self.by_object.get(&std::ptr::from_ref(members)).map_or(&[], Vec::as_slice)
    }

    /// Indexes an object and returns whether it contains an unknown.
    fn members(&mut self, members: &Map) -> bool {
        let mut unknown = Vec::new();
        for (name, member) in members {
            if self.value(member) {
                unknown.push(name.clone());
            }
        }
        let found = !unknown.is_empty();
        if found {
            self.by_object.insert(std::ptr::from_ref(members), unknown);
        }
        found
    }

    fn value(&mut self, value: &Value) -> bool {
        match value {
            Value::Object(members) => self.members(members),
            // No short-circuit: every element must be indexed.
            Value::Array(items) => {
                let mut found = false;
                for item in items {
                    found |= self.value(item);
                }
                found
            }
            Value::Secret(inner) => self.value(inner),
            other => other.contains_unknown(),
        }
    }
}

#[cfg(test)]
mod tests {
    use value::Unknown;

    use super::*;

    #[test]
    fn unknowns_are_found_at_every_depth() {
        let unknown = || Value::from(Unknown::String);
        let inner = |value: Value| Value::object([("a", value), ("b", 1.0.into())]);
        let Value::Object(inputs) = Value::object([
            ("known", inner("x".into())),
            ("list", [inner("x".into()), Value::secret(inner(unknown())), inner(unknown())].into_iter().collect()),
            ("plain", unknown()),
        ]) else {
            unreachable!("an object")
        };
        let unknowns = Unknowns::of(&inputs);
        assert_eq!(unknowns.among(&inputs), ["list", "plain"]);
        let among = |value: &Value| value.unsecret().as_object().map(|members| unknowns.among(members).to_vec());
        assert_eq!(among(&inputs["known"]), Some(vec![]));
        let list = inputs["list"].as_array().unwrap_or_default();
        let found: Vec<_> = list.iter().map(among).collect();
        assert_eq!(found, [Some(vec![]), Some(vec!["a".to_owned()]), Some(vec!["a".to_owned()])]);
    }
}
