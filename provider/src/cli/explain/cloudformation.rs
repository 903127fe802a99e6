//! Adds to a page what a program needs to declare the type as an `ExtensionResource`.

use metadata::view::{ObjectType, Properties, Resource};

use super::page::{Page, Section};

const INPUTS: &str = "Inputs";

/// Gives each property its CloudFormation name, and marks the inputs that AWS requires. `path` is the selected property.
pub(super) fn add_names(page: &mut Page, resource: Resource, path: &str, schema: Option<&str>) {
    // The page of a nested property does not name the type that has it.
    for section in page.sections.iter_mut().filter(|_| !path.contains('.')) {
        name_properties(section, resource.properties());
    }
    for section in &mut page.types {
        if let Some(object) = object_type(section, resource) {
            name_properties(section, object.properties());
        }
    }

    // An SDK does not require a name that the provider can generate.
    let required = schema.and_then(required_by_aws).unwrap_or_default();
    for section in page.sections.iter_mut().filter(|section| section.title == INPUTS) {
        for input in &mut section.properties {
            input.required |= required.iter().any(|name| input.cfn_name == Some(name.as_str()));
        }
        section.properties.sort_by_key(|input| !input.required);
        section.text = "CloudFormation's name follows each input, and `required` marks those that AWS requires. \
                        In an SDK, you can omit a required name that the provider generates."
            .to_owned();
    }
}

/// The schema has one shared type for tags, where the metadata keeps each resource's own.
fn object_type(section: &Section, resource: Resource) -> Option<ObjectType> {
    let (token, mut objects) = (format!("aws-native:{}", section.title), resource.object_types().iter());
    let has_same_names = |object: &ObjectType| {
        object.properties().len() == section.properties.len()
            && section.properties.iter().all(|property| object.properties().get(&property.name).is_some())
    };
    objects.clone().find(|object| object.token() == token).or_else(|| objects.find(has_same_names))
}

fn name_properties(section: &mut Section, properties: Properties) {
    for property in &mut section.properties {
        property.cfn_name = properties.get(&property.name).map(|found| found.cfn_name());
    }
}

fn required_by_aws(schema: &str) -> Option<Vec<String>> {
    let mut schema: serde_json::Value = serde_json::from_str(schema).ok()?;
    serde_json::from_value(schema.get_mut("required")?.take()).ok()
}
