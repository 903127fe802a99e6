//! Builds a package with its own name from a user's schemas.
//!
//! The schemas are lowered under the built-in package's name, and the tokens are then moved to the new package.
//! Resources never overwrite each other's nested types. There is no name lock, so the naming rules alone decide the
//! names that stacks record.

use std::collections::BTreeMap;

use metadata::model;
use serde::Serialize;
use serde_json::{Value, json};

use crate::docs::notes::{self, PackageKind};
use crate::generate::{Input, Source, lower_all};
use crate::package::tokens::{PACKAGE, is_identifier};
use crate::package::{Package, TypeDefinition, TypeSpec, header, list_unions};
use crate::source::semantics::Semantics;
use crate::source::skip::{Skip, SkipReason};

const ANY: &str = "pulumi.json#/Any";

/// A package with the provider's settings and only the given types.
#[derive(Debug)]
pub struct Standalone {
    name: String,
    /// Still has the built-in package's name in its tokens.
    package: Package,
}

impl Standalone {
    /// Lowers `sources`, and returns the package and the runtime metadata of its resources.
    ///
    /// # Errors
    ///
    /// Every schema that cannot become a resource.
    pub fn lower(
        name: &str,
        sources: Vec<Source>,
        semantics: Semantics,
    ) -> Result<(Self, Vec<model::Resource>), Vec<Skip>> {
        let mut skips: Vec<Skip> = sources.iter().filter_map(unmanageable).collect();
        let input = Input { semantics, runtime: false, ..Input::new(sources) };
        let mut output = lower_all(input, PackageKind::Standalone);
        skips.extend(output.skips);
        if !skips.is_empty() {
            return Err(skips);
        }
        notes::append(&mut output.package, &output.resources, PackageKind::Standalone);
        let standalone = Self { name: name.to_owned(), package: without_built_ins(output.package) };
        let mut resources = output.resources;
        for resource in &mut resources {
            let types = resource.types.iter_mut().map(|object| &mut object.token);
            let getter = resource.getter.iter_mut().map(|getter| &mut getter.token);
            types.chain(getter).chain([&mut resource.token]).for_each(|token| *token = standalone.token(token));
        }
        Ok((standalone, resources))
    }

    /// Returns the package schema, without a version.
    pub fn schema(&self) -> Value {
        let Package { config, provider, functions, types, language, .. } = &self.package;
        let mut schema = json!({
            "name": self.name,
            "description": "CloudFormation registry types, managed through the AWS Cloud Control API.",
            "config": config,
            "provider": provider,
            "language": {
                "csharp": {"namespaces": language["csharp"]["namespaces"], "respectSchemaVersion": true},
                "go": {"respectSchemaVersion": true},
                "nodejs": language["nodejs"],
                "python": language["python"],
            },
            "resources": self.section(&list_unions::resources(&self.package)),
            "functions": self.section(functions),
            "types": self.section(types),
        });
        self.move_references(&mut schema);
        schema
    }

    fn token(&self, built_in: &str) -> String {
        built_in.replacen(PACKAGE, &self.name, 1)
    }

    fn section(&self, entries: &BTreeMap<impl AsRef<str>, impl Serialize>) -> Value {
        let moved = entries.iter().map(|(built_in, entry)| {
            let (token, mut entry) = (self.token(built_in.as_ref()), json!(entry));
            // The import command names the resource.
            if let Some(Value::String(description)) = entry.get_mut("description") {
                *description = description.replace(built_in.as_ref(), &token);
            }
            (token, entry)
        });
        moved.collect()
    }

    /// Points references at the new package. One to an object type without properties becomes any value instead.
    fn move_references(&self, value: &mut Value) {
        if let Some(Value::String(reference)) = value.get_mut("$ref") {
            *reference = if self.has_no_properties(reference) { ANY.to_owned() } else { self.token(reference) };
        }
        match value {
            Value::Array(items) => items.iter_mut().for_each(|item| self.move_references(item)),
            Value::Object(fields) => fields.values_mut().for_each(|field| self.move_references(field)),
            _ => {}
        }
    }

    /// Whether a reference leads to an object type without properties. SDKs and the YAML host would allow only `{}` for
    /// it, so it becomes any value, as the same schema does inline. The type stays, because programs may import it.
    fn has_no_properties(&self, reference: &str) -> bool {
        let definition = reference.strip_prefix("#/types/").and_then(|token| self.package.types.get(token));
        matches!(definition, Some(TypeDefinition::Object(object)) if object.properties.is_empty())
    }
}

/// Rejects defects that the generator tolerates, but that would fail later without naming the file.
fn unmanageable(source: &Source) -> Option<Skip> {
    let schema = source.schema.as_ref().ok().filter(|schema| schema.handlers.is_provisionable())?;
    let reason = if !is_identifier(schema.type_name.resource()) {
        "a class name cannot start with a digit; manage this type with ExtensionResource"
    } else if schema.primary_identifier.is_empty() {
        "there is no primaryIdentifier; list the properties that identify a resource"
    } else {
        return None;
    };
    let reason = SkipReason::Unavailable { reason: reason.to_owned() };
    Some(Skip { type_name: Some(schema.type_name.to_string()), file: source.file.clone(), reason })
}

/// Removes the hand-written resources and functions, and the Go provider's dangling reference to a region type.
fn without_built_ins(mut package: Package) -> Package {
    let built_in = header::package(&[]);
    package.resources.retain(|token, _| !built_in.resources.contains_key(token));
    package.functions.retain(|token, _| !built_in.functions.contains_key(token));
    // `defaults` lists the required variables. The region can also come from the built-in package's configuration.
    package.config.defaults.clear();
    for settings in [&mut package.config.variables, &mut package.provider.properties] {
        if let Some(region) = settings.get_mut("region") {
            region.ty = TypeSpec::String;
        }
    }
    package
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn definition_without_properties_is_any_value() {
        let labels = json!({"$ref": "#/definitions/Labels"});
        let schema = json!({
            "typeName": "AWS::Zoo::Ant",
            "definitions": {
                "Labels": {"type": "object"},
                "Alias": labels,
                "Patterns": {"type": "object", "patternProperties": {"^a": {"type": "string"}, "^b": {"type": "number"}}},
                "Leg": {"type": "object", "properties": {"Labels": labels}},
            },
            "properties": {
                "Id": {},
                "Labels": labels,
                "Alias": {"$ref": "#/definitions/Alias"},
                "Patterns": {"$ref": "#/definitions/Patterns"},
                "List": {"type": "array", "items": labels},
                "Leg": {"$ref": "#/definitions/Leg"},
            },
            "primaryIdentifier": ["/properties/Id"],
            "handlers": {"create": {}, "read": {}, "delete": {}},
        });

        let sources = vec![Source::from_document("ant", schema)];
        let schema = Standalone::lower("my", sources, Semantics::default()).unwrap().0.schema();

        let inputs = &schema["resources"]["my:zoo:Ant"]["inputProperties"];
        let nested = &schema["types"]["my:zoo:AntLeg"]["properties"]["labels"];
        for property in [&inputs["labels"], &inputs["alias"], &inputs["patterns"], &inputs["list"]["items"], nested] {
            assert_eq!(property["$ref"], ANY, "{property}");
        }
        assert_eq!(inputs["leg"]["$ref"], "#/types/my:zoo:AntLeg");
        assert_eq!(schema["types"]["my:zoo:AntLabels"]["type"], "object");
    }

    #[test]
    fn notes_follow_paths_through_shared_and_recursive_types() {
        let rule = json!({"$ref": "#/definitions/Rule"});
        let schema = json!({
            "typeName": "AWS::ECR::Repository",
            "definitions": {"Rule": {"type": "object", "properties": {"Key": {"type": "string"}, "Next": rule}}},
            "properties": {"Name": {}, "EmptyOnDelete": {}, "Rule": rule, "Rules": {"type": "array", "items": rule}},
            "primaryIdentifier": ["/properties/Name"],
            "createOnlyProperties": ["/properties/Rules/*/Key", "/properties/Rule/Typo"],
            "handlers": {"create": {}, "read": {}, "update": {}, "delete": {}},
        });
        let sources = vec![Source::from_document("repository", schema)];
        let schema = Standalone::lower("my", sources, Semantics::default()).unwrap().0.schema();
        let inputs = &schema["resources"]["my:ecr:Repository"]["inputProperties"];
        let nested = &schema["types"]["my:ecr:RepositoryRule"]["properties"];
        for (property, note, expected) in [
            (&inputs["name"], "\nChanges force replacement.", true),
            (&inputs["rules"], "\nFor `key`: Changes force replacement.", true),
            (&inputs["rule"], "replacement", false),
            (&nested["key"], "\nDepending on the enclosing input: Changes force replacement.", true),
            (&nested["next"], "replacement", false),
            // Only the built-in package empties a repository.
            (&inputs["emptyOnDelete"], "has no effect", true),
        ] {
            assert_eq!(property["description"].as_str().unwrap().contains(note), expected, "{property}");
        }
    }

    #[test]
    fn nested_outputs_say_that_aws_sets_them() {
        let endpoint = json!({"$ref": "#/definitions/Endpoint"});
        let schema = json!({
            "typeName": "AWS::Zoo::Ant",
            "definitions": {"Endpoint": {"type": "object", "properties": {"Arn": {}, "Host": {}, "Port": {}, "Zone": {}}}},
            "properties": {"Id": {}, "Reader": endpoint, "Writer": endpoint},
            "primaryIdentifier": ["/properties/Id"],
            "readOnlyProperties": [
                "/properties/Reader/Arn", "/properties/Writer/Arn", "/properties/Reader/Port", "/properties/Reader/Zone",
            ],
            "createOnlyProperties": ["/properties/Reader/Zone"],
            "handlers": {"create": {}, "read": {}, "update": {}, "delete": {}},
        });
        let sources = vec![Source::from_document("ant", schema)];
        let schema = Standalone::lower("my", sources, Semantics::default()).unwrap().0.schema();
        let nested = &schema["types"]["my:zoo:AntEndpoint"]["properties"];
        let reader = &schema["resources"]["my:zoo:Ant"]["inputProperties"]["reader"];
        for (property, note, expected) in [
            (reader, "\nFor `arn`, `port`: Read-only: AWS sets it.", true),
            (&nested["arn"], "\nRead-only: AWS sets it.", true),
            (&nested["port"], "\nDepending on the enclosing input: Read-only: AWS sets it.", true),
            (&nested["host"], "Read-only", false),
            (&nested["zone"], "Read-only", false),
        ] {
            assert_eq!(property["description"].as_str().unwrap().contains(note), expected, "{property}");
        }
    }

    #[test]
    fn union_with_a_list_is_untyped_and_its_classes_stay() {
        let leg = json!({"$ref": "#/definitions/Leg"});
        let legs = json!({"oneOf": [leg, {"type": "array", "items": leg}]});
        let schema = json!({
            "typeName": "AWS::Zoo::Ant",
            "definitions": {"Leg": {"type": "object", "properties": {"Joints": {"type": "integer"}}}},
            "properties": {
                "Id": {},
                "Legs": legs,
                "Rows": {"type": "array", "items": legs},
                "Size": {"oneOf": [{"type": "string"}, {"type": "integer"}]},
            },
            "primaryIdentifier": ["/properties/Id"],
            "handlers": {"create": {}, "read": {}, "delete": {}},
        });
        let sources = vec![Source::from_document("ant", schema)];
        let schema = Standalone::lower("my", sources, Semantics::default()).unwrap().0.schema();
        for section in ["inputProperties", "properties"] {
            let properties = &schema["resources"]["my:zoo:Ant"][section];
            assert_eq!([&properties["legs"]["$ref"], &properties["rows"]["items"]["$ref"]], [ANY, ANY]);
            assert!(properties["legs"].get("oneOf").is_none() && properties["size"]["oneOf"].is_array());
            let holder = &schema["resources"]["my:zoo:UntypedUnionArms"];
            let leg = json!({"$ref": "#/types/my:zoo:AntLeg"});
            assert_eq!(holder[section], json!({"arm0": leg, "arm1": {"type": "array", "items": leg}}));
            assert_eq!(holder["isOverlay"], true);
        }
    }

    #[test]
    fn resources_do_not_overwrite_each_others_nested_types() {
        let sources = [("Ant", "Legs"), ("Bee", "Wings")].map(|(resource, option)| {
            let schema = json!({
                "typeName": format!("AWS::Zoo::{resource}"),
                "properties": {"Id": {}, "Options": {"type": "object", "properties": {option: {"type": "integer"}}}},
                "primaryIdentifier": ["/properties/Id"],
                "handlers": {"create": {}, "read": {}, "delete": {}},
            });
            Source::from_document(resource, schema)
        });
        let schema = Standalone::lower("my", sources.into(), Semantics::default()).unwrap().0.schema();
        for (resource, option) in [("my:zoo:Ant", "legs"), ("my:zoo:Bee", "wings")] {
            let reference = schema["resources"][resource]["inputProperties"]["options"]["$ref"].as_str().unwrap();
            assert_eq!(schema.pointer(&reference[1..]).unwrap()["properties"][option]["type"], "integer", "{resource}");
        }
    }
}
