//! A resource that was found, and the naming conventions of the schemas.

use lifecycle::model::{convert, detector};
use metadata::view::{Property, Resource};
use serde_json::Value as Json;
use value::Map;

/// It stands for an identifier that contains a credential.
pub(super) const SECRET_ID: &str = "[secret]";

/// The CloudFormation type and the identifier.
pub(super) type Key = (&'static str, String);

/// The endings of a property that holds a key of the resource that the rest of its name stands for.
const KEY_ENDINGS: [&str; 6] = ["fullname", "identifier", "name", "arn", "url", "id"];

/// It has no `Debug`, because reads contain unmarked secrets.
pub(super) struct Found {
    pub resource: Resource,
    pub identifier: String,
    /// The model as JSON text, which takes a tenth of the memory of a parsed one.
    pub text: Box<str>,
    pub origin: Origin,
}

/// The request that led to a resource.
#[derive(Clone, Default)]
pub(super) struct Origin {
    pub parent: Option<Key>,
    /// The inputs of the list handler.
    pub inputs: Vec<(String, String)>,
    /// `--resource` names it.
    pub is_named: bool,
    /// The read was redirected to another region, so the model is empty.
    pub is_redirected: bool,
}

impl Found {
    pub fn type_name(&self) -> &'static str {
        self.resource.cfn_type()
    }

    pub fn key(&self) -> Key {
        (self.type_name(), self.identifier.clone())
    }

    /// Returns what the read returned, with SDK names.
    pub fn live(&self) -> Map {
        self.to_sdk(&serde_json::from_str(&self.text).unwrap_or_default())
    }

    /// Returns the model. Some handlers omit a part of the identifier or the key of the parent, which are added.
    pub fn model(&self) -> Json {
        let mut model: serde_json::Map<_, _> = serde_json::from_str(&self.text).unwrap_or_default();
        let (properties, parts) = (self.resource.properties(), self.resource.primary_identifier());
        let values: Vec<_> =
            if parts.len() == 1 { vec![self.identifier.as_str()] } else { self.identifier.split('|').collect() };
        let parts = parts.iter().zip(&values).filter(|_| parts.len() == values.len());
        let parts = parts.filter_map(|(name, value)| Some((properties.get(name)?, *value)));
        let inputs = self.origin.inputs.iter().filter_map(|(name, value)| Some((properties.get_cfn(name)?, &**value)));
        for (property, value) in parts.chain(inputs).filter(|(property, _)| property.required()) {
            model.entry(property.cfn_name()).or_insert_with(|| value.into());
        }
        model.into()
    }

    /// The walk has checked that the model converts.
    pub fn to_sdk(&self, model: &Json) -> Map {
        convert::from_cfn(model, self.resource.properties()).unwrap_or_default()
    }

    /// Returns the tags in `model`, whichever shape the type has for them.
    pub fn tags(&self, model: &Json) -> Vec<(String, String)> {
        let text = |tag: &Json, names: [&str; 2]| names.iter().find_map(|name| scalar(tag.get(name)?));
        match tags_property(self.resource).and_then(|property| model.get(property.cfn_name())) {
            Some(Json::Object(tags)) => tags.iter().filter_map(|(key, it)| Some((key.clone(), scalar(it)?))).collect(),
            Some(Json::Array(tags)) => tags
                .iter()
                .filter_map(|it| {
                    Some((text(it, ["Key", "TagKey"])?, text(it, ["Value", "TagValue"]).unwrap_or_default()))
                })
                .collect(),
            _ => Vec::new(),
        }
    }

    pub fn has_secret_id(&self) -> bool {
        detector::is_in_identifier(self.resource, &self.identifier, &self.live())
    }

    /// Returns the resource's own ARN.
    pub fn arn<'m>(&'m self, model: &'m Json) -> Option<&'m str> {
        let own = self.resource.properties().iter().filter(|it| !it.input() && is_own(self.resource, it.name()));
        own.filter_map(|it| model.get(it.cfn_name())?.as_str()).find(|value| value.starts_with("arn:"))
    }
}

/// Whether the type and the identifier alone show that the identifier contains a credential.
pub(super) fn is_secret(type_name: &str, identifier: &str) -> bool {
    generated::resource_by_cfn(type_name).is_some_and(|it| detector::is_in_identifier(it, identifier, &Map::new()))
}

pub(super) fn tags_property(resource: Resource) -> Option<Property> {
    resource.properties().get(resource.tags()?.property)
}

/// Returns `S3` for `AWS::S3::Bucket`.
pub(super) fn service(type_name: &str) -> &str {
    type_name.split("::").nth(1).unwrap_or_default()
}

/// Returns `Bucket` for `AWS::S3::Bucket`.
pub(super) fn noun(type_name: &str) -> &str {
    type_name.rsplit("::").next().unwrap_or_default()
}

/// Divides the name of a property, in lower case: `LogGroupName` is `loggroup` and `name`, and `Bucket` has no ending.
pub(super) fn stem(name: &str) -> (String, &'static str) {
    let name = if name == "awsId" { "id".to_owned() } else { name.to_ascii_lowercase() };
    let divided = KEY_ENDINGS.iter().find_map(|ending| Some((name.strip_suffix(ending)?.to_owned(), *ending)));
    divided.unwrap_or((name, ""))
}

/// Whether a top-level property is named as a key of its own type, like `Arn` or the `GroupId` of a security group.
pub(super) fn is_own(resource: Resource, name: &str) -> bool {
    let (stem, ending) = stem(name);
    !ending.is_empty() && noun(resource.cfn_type()).to_ascii_lowercase().ends_with(&stem)
}

pub(super) fn scalar(value: &Json) -> Option<String> {
    match value {
        Json::String(text) => Some(text.clone()),
        Json::Number(_) | Json::Bool(_) => Some(value.to_string()),
        Json::Null | Json::Array(_) | Json::Object(_) => None,
    }
}

/// Returns the values at a path such as `Policies/*/PolicyName`.
pub(super) fn values_at<'m>(model: &'m Json, path: &str) -> Vec<&'m Json> {
    path.split('/').fold(vec![model], |values, segment| {
        let children = values.into_iter().flat_map(|value| match (value, segment.parse::<usize>()) {
            (Json::Array(items), Ok(index)) => Vec::from_iter(items.get(index)),
            (Json::Array(items), _) if segment == "*" => items.iter().collect(),
            _ => Vec::from_iter(value.get(segment)),
        });
        children.collect()
    })
}

/// Returns the rows of a table, without comments. The rows are padded to `N` columns.
pub(super) fn rows<const N: usize>(table: &'static str) -> impl Iterator<Item = [&'static str; N]> {
    table.lines().filter(|line| !line.is_empty() && !line.starts_with('#')).map(|line| {
        let mut columns = line.split('\t');
        std::array::from_fn(|_| columns.next().unwrap_or_default())
    })
}

/// Returns the CloudFormation schema of a type.
pub(super) fn schema(type_name: &str) -> Json {
    let bundle = cfn::bundle::Bundle::open(generated::RESOURCE_SCHEMAS_ZST).ok();
    let text = bundle.and_then(|bundle| bundle.read(type_name).ok()?);
    text.and_then(|text| serde_json::from_str(&text).ok()).unwrap_or_default()
}

#[cfg(test)]
pub(super) fn example(type_name: &str, identifier: &str, model: &Json) -> Found {
    let resource = generated::resource_by_cfn(&format!("AWS::{type_name}")).unwrap();
    Found { resource, identifier: identifier.to_owned(), text: model.to_string().into(), origin: Origin::default() }
}
