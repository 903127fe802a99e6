//! Checks schemas and reports their capabilities and problems.

use serde::Serialize;
use serde_json::Value;

use super::library::{Library, SchemaSource};
use super::resource_type::ResourceType;
use super::{Handler, InstancePath};
use crate::error::{EmulatorError, SchemaReport};

/// Parses and checks every schema in a source.
///
/// # Errors
///
/// [`EmulatorError`] if the source cannot be read.
pub fn check_schemas(source: &SchemaSource) -> Result<SchemaReport, EmulatorError> {
    Ok(for_library(&Library::load(source)?))
}

/// The capabilities and problems of one schema.
#[derive(Debug, Default, Clone, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct TypeReport {
    /// The file or bundle that contains the schema.
    pub origin: String,
    /// The handler names, such as `CREATE`.
    pub handlers: Vec<&'static str>,
    /// The pointers of the primary identifier.
    pub identifier: Vec<String>,
    /// Property pointers and references that are malformed or do not resolve.
    pub pointer_problems: Vec<String>,
    /// The number of `pattern` keywords.
    pub patterns: usize,
    /// `pattern` keywords that do not compile and are therefore not enforced.
    pub pattern_problems: Vec<String>,
    /// The number of property transforms.
    pub transforms: usize,
    /// Transforms that do not parse and are therefore not applied.
    pub transform_problems: Vec<String>,
    /// Problems with the schema as a whole, such as a parse error or a missing primary identifier.
    pub problems: Vec<String>,
}

impl TypeReport {
    fn warnings(&self, type_name: &str) -> impl Iterator<Item = String> {
        let all = [&self.problems, &self.pointer_problems, &self.pattern_problems, &self.transform_problems];
        all.into_iter().flatten().map(move |problem| format!("{type_name}: {problem}")).collect::<Vec<_>>().into_iter()
    }
}

/// Checks every type without caching the parsed schemas.
pub(crate) fn for_library(library: &Library) -> SchemaReport {
    let skipped = library.skipped().iter().map(|(file, reason)| format!("{file}: not a resource schema: {reason}"));
    let mut report = SchemaReport { warnings: skipped.collect(), ..SchemaReport::default() };
    for type_name in library.type_names() {
        let resource = library.read(type_name);
        report.types += 1;
        report.provisionable += usize::from(resource.as_ref().is_ok_and(ResourceType::is_provisionable));
        let type_report = from_parsed(resource);
        report.warnings.extend(type_report.warnings(type_name));
    }
    report
}

pub(crate) fn for_type(library: &Library, type_name: &str) -> TypeReport {
    TypeReport { origin: library.origin(type_name).unwrap_or_default(), ..from_parsed(library.read(type_name)) }
}

fn from_parsed(resource: Result<ResourceType, String>) -> TypeReport {
    match resource {
        Ok(resource) => from_resource(&resource),
        Err(reason) => TypeReport { problems: vec![reason], ..TypeReport::default() },
    }
}

fn from_resource(resource: &ResourceType) -> TypeReport {
    let mut report = TypeReport {
        handlers: resource.handler_names(),
        identifier: resource.primary_identifier.iter().map(|path| path.pointer().to_owned()).collect(),
        transforms: resource.transforms().len(),
        ..TypeReport::default()
    };
    if resource.has(Handler::Create) && resource.primary_identifier.is_empty() {
        report.problems.push("the type is unavailable because it has no primaryIdentifier".to_owned());
    }
    if resource.schema.get("properties").is_some_and(|properties| !properties.is_object()) {
        report.problems.push("/properties is not an object".to_owned());
    }
    check_pointers(resource, &mut report);
    walk(resource, &resource.schema, &mut String::new(), &mut report);
    let problems = resource.transforms().problems();
    report
        .transform_problems
        .extend(problems.map(|(pointer, reason)| format!("propertyTransform of {pointer} cannot be read: {reason}")));
    report
}

/// Keywords that contain lists of property pointers.
const LISTS: [&str; 7] = [
    "primaryIdentifier",
    "readOnlyProperties",
    "createOnlyProperties",
    "writeOnlyProperties",
    "conditionalCreateOnlyProperties",
    "deprecatedProperties",
    "nonPublicProperties",
];

fn check_pointers(resource: &ResourceType, report: &mut TypeReport) {
    let single = LISTS.iter().map(|list| (*list, resource.schema.get(list)));
    let additional = resource.schema.get("additionalIdentifiers").and_then(Value::as_array);
    let additional = additional.into_iter().flatten().map(|list| ("additionalIdentifiers", Some(list)));
    for (list, pointers) in single.chain(additional) {
        let Some(pointers) = pointers else { continue };
        let Some(pointers) = pointers.as_array() else {
            report.pointer_problems.push(format!("/{list} is not an array"));
            continue;
        };
        for pointer in pointers {
            match pointer.as_str() {
                None => report.pointer_problems.push(format!("/{list} contains a non-string element")),
                Some(pointer) => report.pointer_problems.extend(problem(resource, list, pointer)),
            }
        }
    }
    let transformed = resource.schema.get("propertyTransform").and_then(Value::as_object).into_iter().flatten();
    report
        .pointer_problems
        .extend(transformed.filter_map(|(pointer, _)| problem(resource, "propertyTransform", pointer)));
}

fn problem(resource: &ResourceType, list: &str, pointer: &str) -> Option<String> {
    match InstancePath::parse(pointer) {
        None => Some(format!("{list}: {pointer} is not a property path")),
        Some(path) if resource.resolves(&path) => None,
        Some(_) => Some(format!("{list}: {pointer} does not resolve to a property")),
    }
}

/// Checks the `pattern` and `$ref` keywords. The parser's depth limit bounds the recursion.
fn walk(resource: &ResourceType, value: &Value, at: &mut String, report: &mut TypeReport) {
    let length = at.len();
    match value {
        Value::Object(fields) => {
            // `pattern` and `$ref` can also be property names.
            if !at.ends_with("/properties") {
                if let Some(Value::String(pattern)) = fields.get("pattern") {
                    report.patterns += 1;
                    if cfn::java_pattern::compile(pattern).is_none() {
                        let text = format!("{at}/pattern is ignored because it does not compile: {pattern}");
                        report.pattern_problems.push(text);
                    }
                }
                if fields
                    .get("$ref")
                    .is_some_and(|reference| reference.is_string() && resource.reference(value).is_none())
                {
                    report
                        .pointer_problems
                        .push(format!("{at}/$ref does not resolve: {}", fields.get("$ref").unwrap_or(&Value::Null)));
                }
            }

            for (name, field) in fields {
                at.push('/');
                at.push_str(&cfn::escape_token(name));
                walk(resource, field, at, report);
                at.truncate(length);
            }
        }
        Value::Array(items) => {
            for (index, item) in items.iter().enumerate() {
                at.push('/');
                at.push_str(&index.to_string());
                walk(resource, item, at, report);
                at.truncate(length);
            }
        }
        Value::Null | Value::Bool(_) | Value::Number(_) | Value::String(_) => {}
    }
}
