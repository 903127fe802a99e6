//! Rebuilds the CloudFormation schema of a retired resource from the inventory, for the provider and the emulator.
//!
//! The schema serves until the real one returns. It has names, types, required flags, the identifier, the create-only,
//! read-only and write-only marks and all five handlers, but no descriptions, constraints, transforms, unordered lists,
//! timeouts or permissions.
//!
//! This applies to the pinned schemas and `--source aws` only, because other sources may select types on purpose.

use super::{Baseline, as_object, parse_type};
use crate::compat::inventory::{Members, ResourceFacts, TypeFacts, tokens_in};
use crate::package::deprecation::RETIRED_RESOURCE;
use crate::package::{Token, TypeSpec};
use serde_json::{Map, Value, json};

impl Baseline {
    /// Returns the type name and a schema document for each released resource type that is not `current`.
    pub fn retired_schemas(&self, current: impl Fn(&str) -> bool) -> Vec<(&str, Value)> {
        let released = self.resources.values().filter_map(|facts| Some((facts.cfn_type.as_deref()?, facts)));
        released.filter(|(name, _)| !current(name)).map(|(name, facts)| (name, self.document(facts))).collect()
    }

    fn document(&self, facts: &ResourceFacts) -> Value {
        let mut pending = Vec::new();
        let properties = property_schemas(&facts.properties, &mut pending);
        // An auto-named property that AWS requires is not a required input, so only `always` reveals it.
        let required = facts
            .properties
            .iter()
            .filter(|(name, property)| property.required || (property.always && !facts.read_only.contains(*name)));
        let handler = json!({"permissions": []});
        json!({
            "typeName": facts.cfn_type,
            "description": RETIRED_RESOURCE,
            (cfn::RETIRED_KEYWORD): true,
            "properties": properties,
            "definitions": self.definitions(pending),
            "additionalProperties": false,
            "required": required.map(|(_, property)| &property.cfn_name).collect::<Vec<_>>(),
            "primaryIdentifier": self.pointers(facts, &facts.identifier),
            "createOnlyProperties": self.pointers(facts, &facts.create_only),
            "readOnlyProperties": self.pointers(facts, &facts.read_only),
            "writeOnlyProperties": self.pointers(facts, &facts.write_only),
            "handlers": {"create": handler, "read": handler, "update": handler, "delete": handler, "list": handler},
        })
    }

    /// Returns the definitions of the `pending` types and of all types that they refer to.
    fn definitions(&self, mut pending: Vec<Token>) -> Map<String, Value> {
        let mut definitions = Map::new();
        while let Some(token) = pending.pop() {
            definitions.entry(definition_name(&token)).or_insert_with(|| match self.named_type(&token) {
                Some(TypeFacts::Enum(values)) => json!({"type": "string", "enum": values.keys().collect::<Vec<_>>()}),
                Some(TypeFacts::Object(properties)) => {
                    let required = properties.values().filter(|property| property.required);
                    json!({
                        "type": "object",
                        "properties": property_schemas(properties, &mut pending),
                        "required": required.map(|property| &property.cfn_name).collect::<Vec<_>>(),
                    })
                }
                None => json!({}),
            });
        }
        definitions
    }

    fn pointers<'p>(&self, facts: &ResourceFacts, paths: impl IntoIterator<Item = &'p String>) -> Vec<String> {
        paths.into_iter().filter_map(|path| self.pointer(facts, path)).collect()
    }

    /// Converts an SDK path of a resource to a CloudFormation pointer, if it leads to a released property.
    pub(crate) fn pointer(&self, facts: &ResourceFacts, path: &str) -> Option<String> {
        let mut segments = vec!["/properties"];
        let mut scope = vec![&facts.properties];
        for segment in path.split('/') {
            if segment == "*" {
                segments.push(segment);
                continue;
            }
            let property = scope.iter().find_map(|properties| properties.get(segment))?;
            segments.push(&property.cfn_name);
            scope =
                tokens_in(&property.ty).into_iter().filter_map(|token| as_object(self.named_type(token)?)).collect();
        }
        Some(segments.join("/"))
    }
}

fn definition_name(token: &str) -> &str {
    token.rsplit(':').next().unwrap_or(token)
}

/// Returns schemas by CloudFormation name and adds the types that they refer to to `pending`.
fn property_schemas(properties: &Members, pending: &mut Vec<Token>) -> Map<String, Value> {
    let schemas = properties.values().map(|property| {
        let ty = parse_type(&mut property.ty.as_str(), 0).unwrap_or(TypeSpec::Any);
        (property.cfn_name.clone(), type_schema(&ty, pending))
    });
    schemas.collect()
}

fn type_schema(ty: &TypeSpec, pending: &mut Vec<Token>) -> Value {
    match ty {
        TypeSpec::Any => json!({}),
        TypeSpec::Boolean => json!({"type": "boolean"}),
        TypeSpec::Integer => json!({"type": "integer"}),
        TypeSpec::Number => json!({"type": "number"}),
        TypeSpec::String | TypeSpec::Region => json!({"type": "string"}),
        TypeSpec::Array(items) => json!({"type": "array", "items": type_schema(items, pending)}),
        TypeSpec::Map(values) => json!({"type": "object", "patternProperties": {".+": type_schema(values, pending)}}),
        TypeSpec::Union(arms) => json!({"anyOf": arms.iter().map(|arm| type_schema(arm, pending)).collect::<Value>()}),
        TypeSpec::Ref(token) => {
            pending.push(token.clone());
            json!({"$ref": format!("#/definitions/{}", definition_name(token))})
        }
    }
}
