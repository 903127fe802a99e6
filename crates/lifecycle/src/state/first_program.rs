//! Completes the checkpoint of an adopted resource from the first program that runs with it.
//!
//! The converter cannot know every input: a `NoEcho` password is write-only, and a custom resource's bucket is config. It
//! lists those paths in the state. Sending the values would be a write, so they count as applied. No
//! update stores that, but after the first run the engine's inputs have them, and a later change is a difference from those.

use value::{Map, PropertyPath, Segment, Value};

use super::entry::StateEntry;
use crate::compare::hints;
use crate::state::secrets::secret_if;

/// The paths of the inputs that the checkpoint lacks.
#[derive(Clone, Default)]
pub struct AssumedPaths(Vec<PropertyPath>);

impl AssumedPaths {
    /// Removes the unknown values from `inputs`. A list with an unknown element goes whole, so that no index shifts.
    pub fn take(inputs: &mut Map) -> Self {
        let mut assumed = Self::default();
        assumed.take_members(inputs, &PropertyPath::new());
        assumed
    }

    fn take_members(&mut self, members: &mut Map, path: &PropertyPath) {
        members.retain(|name, value| {
            let path = path.join(name.as_str());
            let is_kept = self.take_parts(value, &path);
            self.0.extend((!is_kept).then_some(path));
            is_kept
        });
    }

    /// Returns whether anything can be kept of `value`.
    fn take_parts(&mut self, value: &mut Value, path: &PropertyPath) -> bool {
        match value {
            _ if !value.contains_unknown() => {}
            Value::Object(members) => self.take_members(members, path),
            Value::Array(items) if items.iter().all(|item| item.as_object().is_some() || !item.contains_unknown()) => {
                items.iter_mut().enumerate().for_each(|(index, item)| _ = self.take_parts(item, &path.join(index)));
            }
            _ => return false,
        }
        true
    }

    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Reads a stored list. A malformed path counts as absent, which hides nothing.
    pub(crate) fn parse(stored: &Value) -> Self {
        let paths = stored.unsecret().as_array().unwrap_or_default().iter().filter_map(Value::as_str);
        Self(paths.filter_map(|path| PropertyPath::parse(path).ok()).collect())
    }

    pub(crate) fn serialize(&self) -> Value {
        self.0.iter().map(|path| Value::from(path.to_string())).collect()
    }

    /// Copies the missing values from `program` to the checkpoint, and the program's spelling of the others.
    pub fn fill(&self, entry: &mut StateEntry, program: &Map) {
        let Some(recorded) = entry.inputs.take() else { return };
        let (mut recorded, program) = (Value::from(recorded), Value::from(program.clone()));
        respell(&mut recorded, &program);
        for path in &self.0 {
            if let Some(value) = find(&program, path.segments()) {
                // If the parent has another type by now, the value stays a difference.
                let _ = path.set(&mut recorded, value);
            }
        }
        entry.inputs = recorded.as_object_mut().map(std::mem::take);
    }
}

/// Removes the secrets from the inputs that the converter supplies, because `pulumi import` prints those.
pub fn omit_secrets(inputs: &mut Map, is_kept: impl Fn(&str) -> bool) -> AssumedPaths {
    fn forget(value: &mut Value) {
        if value.is_secret() {
            *value = value::Unknown::String.into();
        }
        value.each_child_mut(forget);
    }
    inputs.iter_mut().filter(|(name, _)| !is_kept(name)).for_each(|(_, input)| forget(input));
    AssumedPaths::take(inputs)
}

/// Undoes [`omit_secrets`] with the checkpoint.
pub fn restore_secrets(inputs: &mut Map, entry: &StateEntry) {
    let Some(recorded) = &entry.inputs else { return };
    let omitted = omit_secrets(&mut recorded.clone(), |_| false);
    let (recorded, mut restored) = (Value::from(recorded.clone()), Value::from(std::mem::take(inputs)));
    for path in omitted.0 {
        if let (None, Some(value)) = (find(&restored, path.segments()), find(&recorded, path.segments())) {
            // If the parent has another type by now, the value stays a difference.
            let _ = path.set(&mut restored, value);
        }
    }
    if let Value::Object(restored) = restored {
        *inputs = restored;
    }
}

/// The value at a path, which is secret if a container around it is.
fn find(value: &Value, path: &[Segment]) -> Option<Value> {
    let found = match path.split_first() {
        None => return Some(value.clone()),
        Some((Segment::Key(key), rest)) => find(value.unsecret().get(key)?, rest)?,
        Some((Segment::Index(index), rest)) => find(value.unsecret().as_array()?.get(*index)?, rest)?,
    };
    Some(secret_if(value.is_secret() && !found.is_secret(), found))
}

/// CloudFormation has only text, and each language has its own numbers and JSON: `1.10` may arrive as `1.1`, and `{"a":1}`
/// as `{"a": 1}`.
fn respell(recorded: &mut Value, program: &Value) {
    match (recorded, program.unsecret()) {
        (Value::Secret(inner), program) => respell(inner, program),
        (Value::Object(members), program @ Value::Object(_)) => {
            members.iter_mut().filter_map(|(name, it)| Some((it, program.get(name)?))).for_each(|(a, b)| respell(a, b));
        }
        (Value::Array(items), Value::Array(others)) => items.iter_mut().zip(others).for_each(|(a, b)| respell(a, b)),
        (recorded, program) if recorded != program && is_respelling(recorded, program) => *recorded = program.clone(),
        _ => {}
    }
}

fn is_respelling(one: &Value, other: &Value) -> bool {
    let document = |text: &str| value::json::parse(text.as_bytes()).ok().filter(|_| text.starts_with(['{', '[']));
    match (one, other) {
        (Value::String(one), Value::String(other)) => document(one).is_some_and(|one| document(other) == Some(one)),
        (Value::String(text), Value::Number(number)) | (Value::Number(number), Value::String(text)) => {
            text.parse() == Ok(*number)
        }
        _ => hints::as_text(one).is_some_and(|text| hints::as_text(other) == Some(text)),
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;
    use value::Unknown;

    use super::*;

    fn map(json: &serde_json::Value) -> Map {
        value::json::from_json(json).as_object().cloned().unwrap_or_default()
    }

    #[test]
    fn only_blanks_and_spellings_come_from_the_program() {
        let mut inputs = map(&json!({"size": 1, "version": "1.10", "tag": "1.10", "json": r#"{"a":1,"b":2}"#}));
        let unknown = || Value::secret(Unknown::String);
        inputs.insert("users".to_owned(), vec![Value::object([("name", "a".into()), ("key", unknown())])].into());
        inputs.insert("keys".to_owned(), vec!["a".into(), unknown()].into());
        inputs.insert("absent".to_owned(), unknown());
        let stored = AssumedPaths::take(&mut inputs).serialize();
        assert_eq!(stored, value::json::from_json(&json!(["absent", "keys", "users[0].key"])));

        let mut program = map(&json!({"size": 2, "version": 1.1, "tag": "1.1", "json": r#"{"b": 2, "a": 1}"#}));
        program.extend(map(&json!({"keys": ["a", "b"], "added": true})));
        program.insert("users".to_owned(), Value::secret(value::json::from_json(&json!([{"name": "b", "key": "k"}]))));
        let mut entry = StateEntry::new(Map::new(), Some(inputs));
        AssumedPaths::parse(&stored).fill(&mut entry, &program);

        let mut expected = map(&json!({"size": 1, "version": 1.1, "tag": "1.10", "json": r#"{"b": 2, "a": 1}"#}));
        let user = Value::object([("name", "a".into()), ("key", Value::secret("k"))]);
        expected.extend([("keys".to_owned(), program["keys"].clone()), ("users".to_owned(), vec![user].into())]);
        assert_eq!(entry.inputs, Some(expected));
    }
}
