//! Fills in and cleans the descriptions of a schema.
//!
//! The documentation package takes precedence, because it is more complete than the schemas. A node described by
//! neither inherits from the definition that it refers to. An undescribed property takes the text of its type, or of a
//! property with the same name and type, but never of one with another name.
//!
//! If the package gives the same sentence to several properties of an object, a schema that tells them apart wins.
//! Where both have a sibling's text, add a row to `corrections.rs`.

use std::borrow::Cow;
use std::collections::BTreeMap;

use cfn::schema::AdditionalProperties;
use cfn::{Node, ResourceSchema};
use heck::ToSnakeCase;

use super::copies::{is_informative, without_copies};
use super::source::{Docs, TypeDocs};
use super::{corrections, gaps, markdown};

/// Fallbacks for common properties. Columns: definition (empty = the resource, `*` = any), property, description.
const COMMON: &[(&str, &str, &str)] = &[
    ("", "Tags", "Tags to apply to the resource."),
    ("Tag", "Key", "The key of the tag."),
    ("Tag", "Value", "The value of the tag."),
    ("Tags", "Key", "The key of the tag."),
    ("Tags", "Value", "The value of the tag."),
    ("*", "Tags", "Tags to apply."),
    ("*", "ClientToken", "A unique token that keeps a repeated request from taking effect twice."),
    ("*", "KmsKeyArn", "The Amazon Resource Name (ARN) of the KMS key that encrypts the data."),
    ("*", "KmsKeyId", "The identifier of the KMS key that encrypts the data."),
    ("*", "RoleArn", "The Amazon Resource Name (ARN) of the IAM role to assume."),
    ("*", "ExternalId", "The external ID to pass when assuming the role."),
    ("*", "CertificateArn", "The Amazon Resource Name (ARN) of the certificate."),
    ("*", "SecretArn", "The Amazon Resource Name (ARN) of the Secrets Manager secret."),
    ("*", "TopicArn", "The Amazon Resource Name (ARN) of the topic."),
    ("*", "LambdaArn", "The Amazon Resource Name (ARN) of the Lambda function."),
    ("*", "ResourceArn", "The Amazon Resource Name (ARN) of the resource."),
    ("*", "SubnetIds", "The IDs of the subnets."),
    ("*", "SubnetId", "The ID of the subnet."),
    ("*", "VpcId", "The ID of the VPC."),
    ("*", "SecurityGroupIds", "The IDs of the security groups."),
    ("*", "AwsAccountId", "The ID of the AWS account."),
    ("*", "ClientId", "The client ID that the identity provider issued."),
    ("*", "ClientSecret", "The client secret that the identity provider issued."),
    ("*", "DatabaseName", "The name of the database."),
    ("*", "Port", "The port number."),
    ("*", "TimeoutMinutes", "The timeout in minutes."),
    ("*", "StartTime", "The time at which it starts."),
    ("*", "EndTime", "The time at which it ends."),
];

/// Fallback templates by name suffix. Columns: suffix, and the text before and after the rest of the name.
const SUFFIXES: &[(&str, &str, &str)] = &[
    ("Arn", "The Amazon Resource Name (ARN) of the ", "."),
    ("Id", "The ID of the ", "."),
    ("Name", "The ", " name."),
    ("Configuration", "The ", " configuration."),
    ("Config", "The ", " configuration."),
    ("Settings", "The ", " settings."),
    ("Options", "The ", " options."),
];

/// Derives a description from a name: `DataSetArn` is the ARN of the data set.
fn by_name(name: &str) -> Option<String> {
    let (words, before, after) = SUFFIXES.iter().find_map(|(end, before, after)| {
        let words = name.strip_suffix(end).filter(|words| !words.is_empty())?;
        Some((words, before, after))
    })?;
    Some(format!("{before}{}{after}", words.to_snake_case().replace('_', " ")))
}

/// Property descriptions by service and definition, shared among a service's schemas.
#[derive(Debug, Default)]
pub(crate) struct Siblings {
    descriptions: BTreeMap<(String, String), String>,
}

impl Siblings {
    /// Adds the property descriptions of a schema's definitions. The first one for a property wins.
    pub(crate) fn add(&mut self, schema: &ResourceSchema) {
        let service = service(schema);
        for (definition, node) in schema.definitions.iter() {
            for (member, node) in node.properties.iter() {
                if let Some(text) = node.description.as_deref().filter(|text| !text.trim().is_empty()) {
                    let key = (format!("{service}.{definition}"), member.to_owned());
                    self.descriptions.entry(key).or_insert_with(|| text.to_owned());
                }
            }
        }
    }
}

fn service(schema: &ResourceSchema) -> &str {
    schema.type_name.as_str().rsplit_once("::").map_or("", |(service, _)| service)
}

/// Sets the descriptions of the resource, its definitions and its properties at any depth.
pub(crate) fn describe(schema: &mut ResourceSchema, all_docs: &Docs, siblings: &Siblings) {
    let elsewhere = ServiceDocs {
        docs: all_docs,
        siblings,
        cfn_type: schema.type_name.to_string(),
        service: service(schema).to_owned(),
    };
    let docs = all_docs.of(schema.type_name.as_str());
    schema.description = elsewhere.best(docs.and_then(TypeDocs::resource), schema.description.take());

    let mut describer = Describer { docs, elsewhere, of_definitions: BTreeMap::new(), of_references: BTreeMap::new() };
    for (name, node) in schema.definitions.iter_mut() {
        node.description =
            describer.elsewhere.best(docs.and_then(|docs| docs.definition(name)), node.description.take());
        if let Some(text) = &node.description {
            describer.of_definitions.insert(name.to_owned(), text.clone());
        }
    }

    let documented = without_copies(&schema.properties, |name| docs?.property(name));
    for (name, node) in schema.properties.iter_mut() {
        let text = corrections::property(schema.type_name.as_str(), name).or_else(|| documented.get(name).copied());
        describer.property("", name, text, node);
    }
    for (name, node) in schema.definitions.iter_mut() {
        describer.children(name, node);
    }

    // Only a property of the same name and type means the same. The name is the last resort.
    let members = schema.definitions.iter_mut().flat_map(|(_, node)| node.properties.iter_mut());
    for (name, node) in schema.properties.iter_mut().chain(members) {
        if node.description.is_none() {
            let namesake =
                target(node).and_then(|target| describer.of_references.get(target)?.iter().find(|it| it.0 == name));
            node.description = namesake.map(|(_, text)| text.clone()).or_else(|| by_name(name));
        }
    }

    // An undescribed definition inherits from the first property that refers to it.
    for (name, node) in schema.definitions.iter_mut() {
        if node.description.is_none() {
            node.description =
                describer.of_references.get(name).and_then(|all| all.first()).map(|(_, text)| text.clone());
        }
    }
}

/// Descriptions from the service's other types.
struct ServiceDocs<'d> {
    docs: &'d Docs,
    siblings: &'d Siblings,
    cfn_type: String,
    service: String,
}

impl ServiceDocs<'_> {
    /// Returns the first non-empty description, cleaned. One that lacks a word yields to an informative one.
    fn best(&self, source: Option<&str>, own: Option<String>) -> Option<String> {
        let source = source.map(|text| self.clean_documentation(text)).filter(|text| !text.is_empty());
        if source.as_deref().is_some_and(|text| !gaps::has_gap(text)) {
            return source;
        }
        let own = own.map(|own| self.clean(&own)).filter(|text| !text.is_empty());
        own.filter(|text| source.is_none() || (is_informative(text) && !gaps::has_gap(text))).or(source)
    }

    fn clean(&self, text: &str) -> String {
        gaps::close(markdown::clean(&corrections::entities(&self.service, &corrections::phrases(text))))
    }

    fn clean_documentation(&self, text: &str) -> String {
        self.clean(&gaps::fill(&self.service, text))
    }

    fn text(&self, definition: &str, member: &str) -> Option<String> {
        let key = || (format!("{}.{definition}", self.service), member.to_owned());
        let found = self.docs.elsewhere(&self.cfn_type, definition, member);
        let sibling = || self.siblings.descriptions.get(&key()).map(|text| self.clean(text));
        found.map(|text| self.clean_documentation(text)).or_else(sibling)
    }
}

struct Describer<'d> {
    docs: Option<&'d TypeDocs>,
    elsewhere: ServiceDocs<'d>,
    /// Descriptions by definition.
    of_definitions: BTreeMap<String, String>,
    /// For an undescribed definition, the name and description of each property that refers to it.
    of_references: BTreeMap<String, Vec<(String, String)>>,
}

impl Describer<'_> {
    /// Describes a property and its children.
    fn property(&mut self, owner: &str, name: &str, source: Option<&str>, node: &mut Node) {
        let target = target(node).map(str::to_owned);
        node.description = self.elsewhere.best(source, node.description.take()).or_else(|| {
            let referred = target.as_ref().and_then(|target| self.of_definitions.get(target)).cloned();
            let common = || COMMON.iter().find(|(of, member, _)| (*of == owner || *of == "*") && *member == name);
            let shared = || (!owner.is_empty()).then(|| self.elsewhere.text(owner, name)).flatten();
            referred.or_else(shared).or_else(|| common().map(|(.., text)| (*text).to_owned()))
        });
        if let (Some(text), Some(target)) = (&node.description, target)
            && !self.of_definitions.contains_key(&target)
        {
            self.of_references.entry(target).or_default().push((name.to_owned(), text.clone()));
        }
        // The documentation package names an inline object after its property.
        self.children(name, node);
    }

    /// Describes a node's properties, elements and alternatives.
    fn children(&mut self, owner: &str, node: &mut Node) {
        let docs = self.docs;
        let documented = without_copies(&node.properties, |name| docs?.member(owner, name));
        for (name, member) in node.properties.iter_mut() {
            self.property(owner, name, documented.get(name).copied(), member);
        }
        if let AdditionalProperties::Schema(values) = &mut node.additional_properties {
            self.part(owner, values);
        }
        for (_, values) in node.pattern_properties.iter_mut() {
            self.part(owner, values);
        }
        for part in node.items.iter_mut().chain(&mut node.any_of).chain(&mut node.one_of).chain(&mut node.all_of) {
            self.part(owner, part);
        }
    }

    fn part(&mut self, owner: &str, node: &mut Node) {
        if let Some(text) = node.description.take() {
            node.description = Some(self.elsewhere.clean(&text)).filter(|text| !text.is_empty());
        }
        self.children(owner, node);
    }
}

/// Returns the definition that a property or its elements refer to.
fn target(node: &Node) -> Option<&str> {
    node.definition().or_else(|| node.items.first()?.definition())
}

/// Returns the first sentence on one line.
pub(crate) fn first_sentence(text: &str) -> Cow<'_, str> {
    let paragraph = text.split("\n\n").next().unwrap_or(text);
    let mut ends = paragraph.match_indices(". ").map(|(at, _)| at);
    // A period in a code span ends no sentence. Backticks are counted incrementally, to stay linear.
    let (mut scanned, mut is_code) = (0, false);
    let is_end = |at: &usize| {
        let before = paragraph.get(..*at).unwrap_or_default();
        let unscanned = before.get(scanned..).unwrap_or_default();
        (scanned, is_code) = (*at, is_code ^ (unscanned.matches('`').count() % 2 == 1));
        !is_code && !["e.g", "i.e", "etc", "vs"].iter().any(|abbreviation| before.ends_with(abbreviation))
    };
    let sentence = match ends.find(is_end) {
        Some(at) => paragraph.get(..=at).unwrap_or(paragraph),
        None => paragraph,
    };
    match sentence.contains('\n') {
        true => Cow::Owned(sentence.replace('\n', " ")),
        false => Cow::Borrowed(sentence),
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used, reason = "tests may panic")]

    use serde_json::json;

    use super::*;

    fn described() -> ResourceSchema {
        let docs = json!({"schema": {
            "resource": {"entities": [{
                "$id": "0", "cloudFormationType": "AWS::Zoo::Cage", "documentation": "A \u{201c}cage\u{201d} .",
                "properties": {"Bars": {"documentation": "How many bars."}, "Own": {}},
            }]},
            "typeDefinition": {"entities": [
                {"$id": "1", "name": "Lock", "documentation": "A lock.", "properties": {"Key": {"documentation": "Its key."}}},
                {"$id": "2", "name": "Door", "documentation": "A door.", "properties": {"Width": {"documentation": "Its width."}}},
            ]},
            "usesType": {"forward": {"0": [{"$id": "1"}, {"$id": "2"}]}},
        }});
        let docs = Docs::from_reader("db.json", docs.to_string().as_bytes()).unwrap();

        let sibling = ResourceSchema::from_value(json!({
            "typeName": "AWS::Zoo::Aviary", "properties": {},
            "definitions": {"Perch": {"properties": {"Height": {"description": "How <b>high</b>."}}}},
        }))
        .unwrap();
        let mut schema = ResourceSchema::from_value(json!({
            "typeName": "AWS::Zoo::Cage", "description": "cage",
            "properties": {
                "Bars": {"type": "integer", "description": "bars"},
                "Own": {"type": "string", "description": "<p>Its  owner.</p>"},
                "Lock": {"$ref": "#/definitions/Lock"},
                "Locks": {"type": "array", "items": {"$ref": "#/definitions/Lock"}},
                "Door": {"type": "object", "properties": {"Width": {"type": "integer"}}},
                "Mood": {"$ref": "#/definitions/Mood", "description": "How it feels."},
                "Weather": {"$ref": "#/definitions/Mood"},
                "Tags": {"type": "array", "items": {"$ref": "#/definitions/Tag"}},
                "Nothing": {"type": "string"},
            },
            "definitions": {
                "Lock": {"type": "object", "oneOf": [{"properties": {"Key": {"type": "string"}}}]},
                "Mood": {"type": "string", "enum": ["GOOD"]},
                "Perch": {"type": "object", "properties": {"Height": {"type": "integer"}}},
                "Tag": {"type": "object", "properties": {"Key": {"type": "string"}, "Value": {"type": "string"}}},
            },
        }))
        .unwrap();

        let mut siblings = Siblings::default();
        siblings.add(&sibling);
        describe(&mut schema, &docs, &siblings);
        schema
    }

    #[test]
    fn descriptions_are_found_at_every_level() {
        let schema = described();
        let text = |name: &str| schema.properties.get(name).unwrap().description.as_deref();
        assert_eq!(schema.description.as_deref(), Some("A \"cage\" ."));
        assert_eq!(text("Bars"), Some("How many bars."), "the source wins");
        assert_eq!(text("Own"), Some("Its owner."), "else the schema's text, cleaned");
        assert_eq!(text("Lock"), Some("A lock."), "else that of the definition");
        assert_eq!(text("Locks"), Some("A lock."), "also of the elements");
        assert_eq!(text("Tags"), Some("Tags to apply to the resource."), "else what the name always means");
        assert_eq!(text("Nothing"), None);
        assert_eq!(text("Weather"), None, "not that of another property of its type");
        let door = schema.properties.get("Door").unwrap();
        assert_eq!(door.properties.get("Width").unwrap().description.as_deref(), Some("Its width."));
        let of = |name: &str| schema.definitions.get(name).unwrap();
        assert_eq!(of("Lock").one_of[0].properties.get("Key").unwrap().description.as_deref(), Some("Its key."));
        assert_eq!(of("Mood").description.as_deref(), Some("How it feels."), "a bare enum is what its property is");
        let height = of("Perch").properties.get("Height").unwrap();
        assert_eq!(height.description.as_deref(), Some("How **high**."), "also from another type of the service");
        assert_eq!(of("Tag").properties.get("Value").unwrap().description.as_deref(), Some("The value of the tag."));
    }

    #[test]
    fn missing_product_name_is_restored_or_the_schema_wins() {
        let (docs, siblings) = (Docs::default(), Siblings::default());
        let best = |service: &str, source, own: &str| {
            let docs =
                ServiceDocs { docs: &docs, siblings: &siblings, cfn_type: String::new(), service: service.into() };
            docs.best(Some(source), Some(own.to_owned())).unwrap()
        };
        let own = "The ARN of the SSO instance.";
        assert_eq!(best("", "The  instance.", own), own);
        assert_eq!(best("", "An  channel.", "Resource Type definition for AWS::IVS::Channel"), "An  channel.");
        assert_eq!(best("", "An Amazon  topic.", own), "An Amazon SNS topic.");
        assert_eq!(best("", "One.  Two.", own), "One.  Two.");
        assert_eq!(best("AWS::Lambda", "A LAM resource, LAM_X, LAMBDA", own), "A Lambda resource, LAM_X, LAMBDA");
        assert_eq!(best("AWS::IoTWireless", "Keys for ABP v1.", own), "Keys for ABP v1.");
    }

    #[test]
    fn derives_description_from_suffix() {
        assert_eq!(by_name("DataSetArn").as_deref(), Some("The Amazon Resource Name (ARN) of the data set."));
        assert_eq!(by_name("LogConfig").as_deref(), Some("The log configuration."));
        assert_eq!(by_name("DisplayName").as_deref(), Some("The display name."));
        assert_eq!(by_name("Name"), None);
        assert_eq!(by_name("Size"), None);
    }

    #[test]
    fn first_sentences() {
        for (text, expected) in [
            ("One. Two.", "One."),
            ("A name, e.g. one. More", "A name, e.g. one."),
            ("The `a. b` of\nit. More", "The `a. b` of it."),
            ("No end\n\nMore.", "No end"),
        ] {
            assert_eq!(first_sentence(text), expected);
        }
    }
}
