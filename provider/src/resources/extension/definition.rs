//! Parses the inputs of an `ExtensionResource` that describe its type, and builds metadata from them.

use std::collections::BTreeMap;

use lifecycle::model::convert::VERBATIM_KEYS;
use lifecycle::model::intern_type;
use lifecycle::{CheckFailure, Failure};
use metadata::model::{self, AutoName, EqualityHint, Handler, Handlers, NameForm, Tags, TagsStyle, Type};
use metadata::view::Resource;
use value::{Map, Value};

use super::{PROPERTIES, TOKEN, TYPE};
use crate::resources::inputs::{invalid, required_string, string, typed};

/// Deeper values are free-form JSON.
const MAX_INFERRED_DEPTH: usize = 12;
const MAX_GENERATED_NAME_LENGTH: u32 = 4096;

/// A resource type as the program describes it.
pub(super) struct Definition {
    pub type_name: String,
    pub auto_name: Option<AutoName>,
    /// Known only during an import.
    pub read_only: Vec<String>,
    pub create_only: Vec<String>,
    write_only: Vec<String>,
    tags: Tags,
}

impl Definition {
    pub(super) fn parse(inputs: &Map) -> Result<Self, CheckFailure> {
        typed(inputs, PROPERTIES, "an object", Value::as_object)?;
        Ok(Self {
            type_name: required_string(inputs, TYPE)?.to_owned(),
            auto_name: auto_name(inputs)?,
            read_only: Vec::new(),
            create_only: paths(inputs, "createOnly")?,
            write_only: paths(inputs, "writeOnly")?,
            tags: tags(inputs)?,
        })
    }

    /// Builds metadata that declares the top-level keys of `properties` and accepts any value for them.
    pub(super) fn untyped_metadata(&self, properties: &Map) -> Result<Resource, Failure> {
        self.build(&[properties], 0)
    }

    /// Builds metadata that declares the keys of `samples`, down to [`MAX_INFERRED_DEPTH`].
    ///
    /// The lifecycle never adds an undeclared key to inputs or removes it from AWS, so the program owns only what it wrote.
    pub(super) fn metadata(&self, samples: &[&Map]) -> Result<Resource, Failure> {
        self.build(samples, MAX_INFERRED_DEPTH)
    }

    fn build(&self, samples: &[&Map], depth: usize) -> Result<Resource, Failure> {
        let mut values = values_by_key(samples);
        // Tags stay free-form: like those of any resource, they are owned as a whole.
        values.insert(&self.tags.property, Vec::new());
        values.extend(self.auto_name.iter().map(|auto_name| (auto_name.property.as_str(), Vec::new())));
        let mut inference = Inference::default();
        let properties = inference.properties(values, "", depth);
        let handler = || Some(Handler::default());
        intern_type(&model::Resource {
            token: TOKEN.to_owned(),
            cfn_type: self.type_name.clone(),
            properties,
            types: inference.types,
            equality: inference.hints.into_iter().collect(),
            create_only: self.create_only.clone(),
            write_only: self.write_only.clone(),
            read_only: self.read_only.clone(),
            tags: Some(self.tags.clone()),
            auto_name: self.auto_name.clone(),
            // The type may lack a read handler. Reads are still attempted, and fall back to the inputs if unsupported.
            handlers: Handlers { create: handler(), read: None, update: handler(), delete: handler(), list: None },
            ..model::Resource::default()
        })
        .map_err(|error| Failure::invalid_argument(error.to_string()))
    }
}

/// Infers object types from sample values.
#[derive(Default)]
struct Inference {
    types: Vec<model::ObjectType>,
    hints: BTreeMap<String, EqualityHint>,
}

impl Inference {
    fn properties(
        &mut self,
        mut values: BTreeMap<&str, Vec<&Value>>,
        prefix: &str,
        depth: usize,
    ) -> Vec<model::Property> {
        values.insert(VERBATIM_KEYS, Vec::new());
        let properties = values.into_iter().map(|(name, values)| model::Property {
            name: name.to_owned(),
            cfn_name: name.to_owned(),
            ty: self.infer(&values, format!("{prefix}{name}"), depth),
            input: name != VERBATIM_KEYS,
            // An object with required properties is removed whole, which is safe without knowing the schema.
            required: !prefix.is_empty() && name != VERBATIM_KEYS,
            default: None,
        });
        properties.collect()
    }

    fn infer(&mut self, values: &[&Value], path: String, depth: usize) -> Type {
        if values.iter().any(|value| value.get("Statement").is_some() && value.get("Version").is_some()) {
            self.hints.insert(path, EqualityHint::PolicyDocument);
            return Type::Any;
        }
        // Check has removed the nulls that are not data, and only free-form JSON can hold the others.
        let holds_null = |value: &&Value| {
            let entries = value.as_object().into_iter().flat_map(Map::values);
            entries.chain(value.as_array().unwrap_or_default()).any(|part| part.unsecret().is_null())
        };
        if values.is_empty() || depth == 0 || values.iter().any(holds_null) {
            return Type::Any;
        }
        if let Some(objects) = values.iter().map(|value| value.as_object()).collect::<Option<Vec<_>>>() {
            let properties = self.properties(values_by_key(&objects), &format!("{path}/"), depth - 1);
            self.types.push(model::ObjectType { token: String::new(), properties });
            return u32::try_from(self.types.len() - 1).map_or(Type::Any, Type::Object);
        }
        let Some(lists) = values.iter().map(|value| value.as_array()).collect::<Option<Vec<_>>>() else {
            return Type::Any;
        };
        let items: Vec<_> = lists.into_iter().flatten().filter_map(known_value).collect();
        Type::Array(Box::new(self.infer(&items, format!("{path}/*"), depth - 1)))
    }
}

fn values_by_key<'a>(objects: &[&'a Map]) -> BTreeMap<&'a str, Vec<&'a Value>> {
    let mut values = BTreeMap::<_, Vec<_>>::new();
    for (key, value) in objects.iter().copied().flatten() {
        values.entry(key.as_str()).or_default().extend(known_value(value));
    }
    values
}

fn known_value(value: &Value) -> Option<&Value> {
    Some(value.unsecret()).filter(|value| !value.is_null() && !value.is_unknown())
}

/// Reads property paths, written as `A/B`, `A.B`, `A[*].B` or `/properties/A/B`.
fn paths(inputs: &Map, name: &str) -> Result<Vec<String>, CheckFailure> {
    let normalize = |path: &str| match path.contains('/') {
        true => path.strip_prefix("/properties/").unwrap_or(path).trim_start_matches('/').to_owned(),
        false => path.replace("[*]", ".*").replace('.', "/"),
    };
    let read = |list: &Value| {
        list.as_array()?.iter().filter_map(known_value).map(|path| path.as_str().map(normalize)).collect()
    };
    let mut paths: Vec<String> = typed(inputs, name, "a list of strings", read)?.unwrap_or_default();
    paths.sort_unstable();
    paths.dedup();
    Ok(paths)
}

fn tags(inputs: &Map) -> Result<Tags, CheckFailure> {
    let property = string(inputs, "tagsProperty")?;
    let style = match string(inputs, "tagsStyle")? {
        "" if !property.is_empty() => TagsStyle::KeyValueArray,
        // Tags of unknown format get no default tags, but `aws:` tags and `ignoreTags` still apply to them.
        "" | "none" | "untyped" => TagsStyle::Unknown,
        "stringMap" => TagsStyle::StringMap,
        style if style.starts_with("keyValueArray") => TagsStyle::KeyValueArray,
        _ => return Err(invalid("tagsStyle", "unknown tagsStyle; use stringMap, keyValueArray or none")),
    };
    Ok(Tags { property: if property.is_empty() { "Tags" } else { property }.to_owned(), style, updatable: true })
}

fn auto_name(inputs: &Map) -> Result<Option<AutoName>, CheckFailure> {
    let Some(settings) = typed(inputs, "autoNaming", "an object", Value::as_object)? else { return Ok(None) };
    let nested = |failure: CheckFailure| invalid("autoNaming", format!("autoNaming.{}", failure.reason));
    let length = |name| typed(settings, name, "a number", Value::as_number).map_err(nested);
    let auto_name = AutoName {
        property: string(settings, "propertyName").map_err(nested)?.to_owned(),
        min_length: length("minLength")?.unwrap_or_default() as u32,
        max_length: length("maxLength")?.unwrap_or_default() as u32,
        suffix_rule: None,
        form: NameForm::default(),
    };
    if auto_name.min_length > MAX_GENERATED_NAME_LENGTH {
        return Err(invalid("autoNaming", format!("autoNaming.minLength must be at most {MAX_GENERATED_NAME_LENGTH}")));
    }
    Ok((!auto_name.property.is_empty()).then_some(auto_name))
}
