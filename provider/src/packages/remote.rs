//! Resolves references into `remote`, where the CloudFormation CLI puts the other files that a schema refers to.

use std::collections::HashMap;

use serde_json::{Map, Value as Json};

const PREFIX: &str = "#/remote/";

/// Moves each part of `remote` that is referred to into `definitions`, under its own name if that is free.
///
/// For example, `#/remote/schema0/definitions/Owner` becomes `#/definitions/Owner`. A dangling reference stays.
pub(super) fn inline(schema: &mut Json) {
    let Some(remote) = schema.as_object_mut().and_then(|root| root.remove("remote")) else { return };
    let taken = schema.get("definitions").and_then(Json::as_object).into_iter().flat_map(Map::keys);
    let uses = taken.map(|name| (name.clone(), 1)).collect();
    let mut inliner = Inliner { remote, uses, names: HashMap::new(), pending: Vec::new() };
    inliner.rewrite(schema);
    let mut added = Map::new();
    while let Some((name, mut definition)) = inliner.pending.pop() {
        inliner.rewrite(&mut definition);
        added.insert(name, definition);
    }
    let definitions = schema.as_object_mut().map(|root| root.entry("definitions").or_insert_with(|| Map::new().into()));
    definitions.and_then(Json::as_object_mut).into_iter().for_each(|definitions| definitions.append(&mut added));
}

struct Inliner {
    remote: Json,
    /// How often each name was asked for.
    uses: HashMap<String, usize>,
    /// The name of the definition for each reference.
    names: HashMap<String, String>,
    pending: Vec<(String, Json)>,
}

impl Inliner {
    fn rewrite(&mut self, json: &mut Json) {
        match json {
            Json::Array(items) => items.iter_mut().for_each(|item| self.rewrite(item)),
            Json::Object(fields) => {
                if let Some(Json::String(reference)) = fields.get_mut("$ref")
                    && let Some(name) = self.name(reference)
                {
                    *reference = format!("#/definitions/{name}");
                }
                fields.values_mut().for_each(|field| self.rewrite(field));
            }
            _ => {}
        }
    }

    fn name(&mut self, reference: &str) -> Option<String> {
        if let Some(name) = self.names.get(reference) {
            return Some(name.clone());
        }
        let pointer = reference.strip_prefix(PREFIX)?;
        let mut definition = self.remote.pointer(&format!("/{pointer}"))?.clone();
        // The definitions of a whole file are moved only if something refers to them.
        definition.as_object_mut()?.remove("definitions");
        let base: String = pointer.rsplit('/').next()?.chars().filter(char::is_ascii_alphanumeric).collect();
        let mut name = base.clone();
        while self.uses.contains_key(&name) {
            let count = self.uses.get_mut(&base)?;
            *count += 1;
            name = format!("{base}{count}");
        }
        self.uses.insert(name.clone(), 1);
        self.names.insert(reference.to_owned(), name.clone());
        self.pending.push((name.clone(), definition));
        Some(name)
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn remote_definitions_keep_their_names_unless_taken() {
        let to = |pointer: &str| json!({"$ref": format!("#/{pointer}")});
        let mut schema = json!({
            "definitions": {"Id": {"type": "integer"}},
            "properties": {"A": to("remote/schema0/definitions/Owner"), "B": to("remote/schema0/definitions/Gone")},
            "remote": {"schema0": {"definitions": {
                "Owner": {"anyOf": [to("remote/schema0/definitions/Id"), to("remote/schema0/definitions/Owner")]},
                "Id": {"type": "string"},
                "Unused": {},
            }}},
        });
        inline(&mut schema);
        let owner = json!({"anyOf": [to("definitions/Id2"), to("definitions/Owner")]});
        let expected = json!({
            "definitions": {"Id": {"type": "integer"}, "Id2": {"type": "string"}, "Owner": owner},
            "properties": {"A": to("definitions/Owner"), "B": to("remote/schema0/definitions/Gone")},
        });
        assert_eq!(schema, expected);
    }
}
