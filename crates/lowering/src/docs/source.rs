//! Reads the documentation database.
//!
//! The file is a graph database dump. To save memory, only resources, type definitions and their relation are retained.

use std::collections::{BTreeMap, HashMap};
use std::io::Read;

use flate2::read::GzDecoder;
use serde::Deserialize;

/// A malformed documentation database.
#[derive(Debug, thiserror::Error)]
#[error("{file}: not a documentation database; fix cf-schemas/lock.json, or use --without-docs")]
pub struct DocsError {
    /// The file's name.
    pub(crate) file: String,
    /// The parse error.
    #[source]
    pub(crate) source: serde_json::Error,
}

/// Raw descriptions by CloudFormation type.
#[derive(Debug, Default)]
pub struct Docs {
    types: BTreeMap<String, TypeDocs>,
}

/// The descriptions of one resource type.
#[derive(Debug, Default)]
pub(crate) struct TypeDocs {
    own: ObjectDocs,
    attributes: Documented,
    /// By name of the definition.
    definitions: HashMap<String, ObjectDocs>,
}

#[derive(Debug, Default)]
struct ObjectDocs {
    text: Option<String>,
    properties: Documented,
}

/// Descriptions by CloudFormation name.
type Documented = BTreeMap<String, Entry>;

#[derive(Debug, Default, Deserialize)]
struct Entry {
    documentation: Option<String>,
}

#[derive(Deserialize)]
struct Database {
    schema: Tables,
}

#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
struct Tables {
    resource: Table<ResourceEntity>,
    type_definition: Table<DefinitionEntity>,
    uses_type: Relation,
}

#[derive(Deserialize)]
struct Table<T> {
    entities: Vec<T>,
}

#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
struct ResourceEntity {
    #[serde(rename = "$id")]
    id: String,
    cloud_formation_type: String,
    documentation: Option<String>,
    #[serde(default)]
    properties: Documented,
    #[serde(default)]
    attributes: Documented,
}

#[derive(Deserialize)]
struct DefinitionEntity {
    #[serde(rename = "$id")]
    id: String,
    name: String,
    documentation: Option<String>,
    #[serde(default)]
    properties: Documented,
}

#[derive(Deserialize)]
struct Relation {
    forward: HashMap<String, Vec<Target>>,
}

#[derive(Deserialize)]
struct Target {
    #[serde(rename = "$id")]
    id: String,
}

impl Docs {
    /// Reads the gzipped database `bytes`; `file` is for messages.
    ///
    /// # Errors
    ///
    /// [`DocsError`] when it is not gzipped JSON with these tables.
    pub fn from_gzip(file: &str, bytes: &[u8]) -> Result<Docs, DocsError> {
        Docs::from_reader(file, GzDecoder::new(bytes))
    }

    /// Reads the database as plain JSON; `file` is for messages.
    ///
    /// # Errors
    ///
    /// [`DocsError`] when it is not JSON with these tables.
    pub(crate) fn from_reader(file: &str, reader: impl Read) -> Result<Docs, DocsError> {
        let reader = std::io::BufReader::with_capacity(1 << 16, reader);
        let database: Database =
            serde_json::from_reader(reader).map_err(|source| DocsError { file: file.to_owned(), source })?;
        let Tables { resource, type_definition, uses_type } = database.schema;
        let mut definitions: HashMap<String, DefinitionEntity> =
            type_definition.entities.into_iter().map(|entity| (entity.id.clone(), entity)).collect();
        let mut types = BTreeMap::new();
        for entity in resource.entities {
            let mut docs = TypeDocs {
                own: ObjectDocs { text: entity.documentation, properties: entity.properties },
                attributes: entity.attributes,
                definitions: HashMap::new(),
            };
            // Every definition belongs to one resource.
            for target in uses_type.forward.get(&entity.id).into_iter().flatten() {
                if let Some(DefinitionEntity { name, documentation, properties, .. }) = definitions.remove(&target.id) {
                    docs.definitions.insert(name, ObjectDocs { text: documentation, properties });
                }
            }
            types.insert(entity.cloud_formation_type, docs);
        }
        Ok(Docs { types })
    }

    /// Returns a resource type's descriptions.
    pub(crate) fn of(&self, cfn_type: &str) -> Option<&TypeDocs> {
        self.types.get(cfn_type)
    }

    /// Finds a property's description in the first type of the service that has one. Services often document a shared
    /// definition only once.
    pub(crate) fn elsewhere(&self, cfn_type: &str, definition: &str, member: &str) -> Option<&str> {
        let (service, _) = cfn_type.rsplit_once("::")?;
        let of_service = |name: &str| name.strip_prefix(service).is_some_and(|rest| rest.starts_with("::"));
        let types = self.types.range(format!("{service}::")..).take_while(|(name, _)| of_service(name));
        types.into_iter().find_map(|(_, docs)| docs.member(definition, member))
    }
}

impl TypeDocs {
    /// Returns the resource's description.
    pub(crate) fn resource(&self) -> Option<&str> {
        self.own.text.as_deref().and_then(meaningful)
    }

    /// Returns the description of a top-level property or attribute.
    pub(crate) fn property(&self, name: &str) -> Option<&str> {
        text(&self.own.properties, name).or_else(|| text(&self.attributes, name))
    }

    /// Returns a definition's description.
    pub(crate) fn definition(&self, definition: &str) -> Option<&str> {
        self.definitions.get(definition)?.text.as_deref().and_then(meaningful)
    }

    /// Returns the description of a definition's property.
    pub(crate) fn member(&self, definition: &str, name: &str) -> Option<&str> {
        text(&self.definitions.get(definition)?.properties, name)
    }
}

fn text<'d>(entries: &'d Documented, name: &str) -> Option<&'d str> {
    entries.get(name)?.documentation.as_deref().and_then(meaningful)
}

/// Filters out empty and placeholder descriptions.
fn meaningful(text: &str) -> Option<&str> {
    let text = text.trim();
    let is_placeholder = text.is_empty() || text.eq_ignore_ascii_case("property description not available.");
    (!is_placeholder).then_some(text)
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used, reason = "tests may panic")]

    use serde_json::json;

    use super::*;

    fn database() -> serde_json::Value {
        json!({"idCtr": 9, "schema": {
            "region": {"type": "entities", "entities": [{"$id": "7", "name": "nowhere-1"}]},
            "resource": {"type": "entities", "entities": [{
                "$id": "0", "cloudFormationType": "AWS::Zoo::Cage", "documentation": "A cage.", "name": "Cage",
                "properties": {
                    "Bars": {"type": {"type": "integer"}, "documentation": "How many bars."},
                    "Lock": {"type": {"type": "ref", "reference": {"$ref": "1"}}, "documentation": " "},
                },
                "attributes": {"Arn": {"documentation": "Its ARN."}},
            }]},
            "typeDefinition": {"type": "entities", "entities": [
                {"$id": "1", "name": "Lock", "documentation": "A lock.", "properties": {"Key": {"documentation": "Its key."}}},
                {"$id": "2", "name": "Stray", "properties": {}},
            ]},
            "usesType": {"type": "rel", "forward": {"0": [{"$id": "1"}, {"$id": "404"}]}},
        }})
    }

    #[test]
    fn looks_up_descriptions() {
        let docs = Docs::from_reader("db.json", database().to_string().as_bytes()).unwrap();
        let cage = docs.of("AWS::Zoo::Cage").unwrap();
        assert_eq!(cage.resource(), Some("A cage."));
        assert_eq!(cage.property("Bars"), Some("How many bars."));
        assert_eq!(cage.property("Arn"), Some("Its ARN."));
        assert_eq!(cage.property("Lock"), None, "blank descriptions are ignored");
        assert_eq!(cage.definition("Lock"), Some("A lock."));
        assert_eq!(cage.member("Lock", "Key"), Some("Its key."));
        assert_eq!(cage.definition("Stray"), None);
        assert!(docs.of("AWS::Zoo::Aviary").is_none());
    }

    #[test]
    fn malformed_database_is_an_error() {
        for text in ["", "[]", "{}", r#"{"schema": {"resource": 1}}"#] {
            let error = Docs::from_reader("db.json", text.as_bytes()).unwrap_err();
            assert!(error.to_string().starts_with("db.json: not a documentation database"), "{error}");
        }
        assert!(Docs::from_gzip("db.json.gz", b"plain").is_err());
    }
}
