//! The content of a reference page, independent of its presentation. Each `text` is Markdown.

use anyhow::{Result, bail};
use lifecycle::diagnostics::closest;
use metadata::view::Resource;
use package_schema::classic_note;
use serde::Serialize;
use serde_json::Value;

use super::behavior;
use crate::cli::schema::Package;
use crate::functions::{Function, actions_by_operation};

#[derive(Serialize)]
pub(super) struct Page {
    pub token: String,
    pub kind: &'static str,
    pub cfn_type: Option<&'static str>,
    /// The resource that a getter reads.
    pub resource: Option<&'static str>,
    pub text: String,
    pub sections: Vec<Section>,
    /// Nested types, titled by their tokens without the package.
    pub types: Vec<Section>,
}

#[derive(Serialize)]
pub(super) struct Section {
    pub title: String,
    pub text: String,
    pub properties: Vec<Property>,
}

#[derive(Clone, Serialize)]
pub(super) struct Property {
    pub name: String,
    /// Only on a page that was requested by CloudFormation's name of the type.
    #[serde(skip)]
    pub cfn_name: Option<&'static str>,
    /// Such as `list of s3:BucketRule`. Only the names of nested types contain a colon.
    pub r#type: String,
    pub required: bool,
    pub text: String,
}

pub(super) struct Source<'a> {
    pub package: &'a Package<'a>,
    pub resource_by_token: fn(&str) -> Option<Resource>,
}

impl Page {
    pub(super) fn properties(&self) -> impl Iterator<Item = &Property> {
        self.sections.iter().chain(&self.types).flat_map(|section| &section.properties)
    }

    /// Returns the types of `property` that the page does not describe.
    pub(super) fn missing_types<'p>(&self, property: &'p Property) -> impl Iterator<Item = &'p str> {
        let names = property.r#type.split([' ', '(', ')']).filter(|word| word.contains(':'));
        names.filter(|name| self.types.iter().all(|section| section.title != *name))
    }

    fn add(&mut self, title: &str, text: &str, properties: Vec<Property>) {
        if !text.is_empty() || !properties.is_empty() {
            self.sections.push(Section { title: title.to_owned(), text: text.trim().to_owned(), properties });
        }
    }
}

impl Source<'_> {
    /// Builds the page of the schema entry `spec`, without nested types.
    pub(super) fn page(&self, token: &str, spec: &Value) -> Page {
        let description = describe(spec);
        let (rest, import) = description.rsplit_once("## Import\n").unwrap_or((&description, ""));
        let (prose, example) = rest.rsplit_once("{{% examples %}}").unwrap_or((rest, ""));
        let mut page = Page {
            token: token.to_owned(),
            kind: "type",
            cfn_type: (self.resource_by_token)(token).map(Resource::cfn_type),
            resource: None,
            text: prose.trim().to_owned(),
            sections: Vec::new(),
            types: Vec::new(),
        };

        page.add("Classic", &classic_note(token).unwrap_or_default(), Vec::new());
        let example = example.split_inclusive('\n').filter(|line| !line.starts_with("{{%") && !line.starts_with("## "));
        page.add("Example", &example.map(|line| line.trim_start_matches("### ")).collect::<String>(), Vec::new());

        if self.package.resources.contains_key(token) {
            page.kind = "resource";
            add_resource(&mut page, spec, (self.resource_by_token)(token));
            page.add("Import", behavior::import(token).unwrap_or(import), Vec::new());
        } else if self.package.functions.contains_key(token) {
            page.kind = "function";
            if let Some(Function::Getter(resource)) = Function::find(token, self.resource_by_token) {
                page.resource = Some(resource.token());
                page.text = format!("{}Reads an existing `{}`.", deprecation(spec), resource.token());
            }
            page.add("Inputs", "", properties(&spec["inputs"]["properties"], &spec["inputs"]["required"]));
            page.add("Outputs", "", properties(&spec["outputs"]["properties"], &Value::Null));
        } else {
            page.add("Properties", "", properties(&spec["properties"], &spec["required"]));
            return page;
        }

        let permissions = behavior::permissions(token, &actions_by_operation(token, self.resource_by_token));
        page.add("Permissions", &permissions, Vec::new());
        page
    }

    /// Narrows the page to one property and its types. A further call selects a property of those.
    pub(super) fn select(&self, page: &mut Page, name: &str) -> Result<()> {
        if page.kind == "property" {
            page.sections.clear();
        }
        let Some(property) = page.properties().find(|property| property.name.eq_ignore_ascii_case(name)).cloned()
        else {
            let hint = match closest(name, page.properties().map(|property| property.name.as_str())) {
                Some(similar) => format!("did you mean `{similar}`?"),
                None => format!("see `explain {}`", page.token),
            };
            bail!("`{}` has no property `{name}`; {hint}", page.token);
        };
        *page = Page {
            token: format!("{}.{}", page.token, property.name),
            kind: "property",
            cfn_type: None,
            resource: None,
            text: String::new(),
            sections: Vec::new(),
            types: Vec::new(),
        };
        page.add("Property", "", vec![property]);
        self.add_nested_types(page, 1)
    }

    /// Appends the types that the page names, down to `depth` levels. Each appears once, so recursive types end.
    pub(super) fn add_nested_types(&self, page: &mut Page, depth: usize) -> Result<()> {
        for _ in 0..depth {
            let mut names: Vec<_> = page.properties().flat_map(|property| page.missing_types(property)).collect();
            if names.is_empty() {
                break;
            }
            names.sort_unstable();
            names.dedup();
            let mut sections = Vec::new();
            for name in names {
                let Some(entry) = self.package.types.get(format!("aws-native:{name}").as_str()) else {
                    bail!("the schema lacks the type `{name}`, which `{}` uses; include its service", page.token);
                };
                let spec: Value = serde_json::from_str(entry.get())?;
                let properties = properties(&spec["properties"], &spec["required"]);
                sections.push(Section { title: name.to_owned(), text: describe(&spec), properties });
            }
            page.types.append(&mut sections);
        }
        Ok(())
    }
}

fn add_resource(page: &mut Page, spec: &Value, resource: Option<Resource>) {
    let inputs = properties(&spec["inputProperties"], &spec["requiredInputs"]);
    let replacement = behavior::replacement(&page.token, &inputs);
    let mut outputs = properties(&spec["properties"], &Value::Null);
    outputs.retain(|output| spec["inputProperties"][&output.name].is_null());
    let text = behavior::id(&page.token, resource);
    let id = Property { name: "id".to_owned(), cfn_name: None, r#type: "string".to_owned(), required: false, text };
    outputs.insert(0, id);
    let names = inputs.iter().map(|input| input.name.as_str());
    let echoed: Vec<_> = names.filter(|name| !spec["properties"][*name].is_null()).collect();
    let note = match echoed.len() {
        0 => String::new(),
        count if count == inputs.len() => "Every input is also an output.".to_owned(),
        _ => format!("These inputs are also outputs: `{}`.", echoed.join("`, `")),
    };
    page.add("Inputs", "", inputs);
    page.add("Outputs", &note, outputs);
    page.add("Replacement", &replacement, Vec::new());
}

/// Lists the required properties, then the optional ones.
fn properties(specs: &Value, required: &Value) -> Vec<Property> {
    let all = specs.as_object().into_iter().flatten().map(|(name, spec)| Property {
        name: name.clone(),
        cfn_name: None,
        r#type: type_name(spec),
        required: elements(required).iter().any(|required| required == name),
        text: describe(spec),
    });
    let (mut first, mut optional): (Vec<_>, Vec<_>) = all.partition(|property| property.required);
    first.append(&mut optional);
    first
}

fn type_name(spec: &Value) -> String {
    if let Some(arms) = spec["oneOf"].as_array() {
        return format!("({})", arms.iter().map(type_name).collect::<Vec<_>>().join(" or "));
    }
    match (spec["$ref"].as_str(), spec["type"].as_str()) {
        (Some("pulumi.json#/Asset"), _) => "asset or archive".to_owned(),
        (Some(reference), _) => match reference.strip_prefix("#/types/aws-native:") {
            Some(name) => name.to_owned(),
            None => reference.trim_start_matches("pulumi.json#/").to_ascii_lowercase(),
        },
        (None, Some("array")) => format!("list of {}", type_name(&spec["items"])),
        (None, Some("object")) => format!("map of {}", type_name(&spec["additionalProperties"])),
        (None, primitive) => primitive.unwrap_or("any").to_owned(),
    }
}

/// Returns the description, with any deprecation notice and enum values.
fn describe(spec: &Value) -> String {
    let [description, notice] = ["description", "deprecationMessage"].map(|key| spec[key].as_str().unwrap_or_default());
    let mut text = deprecation(spec) + description.strip_prefix(notice).unwrap_or(description).trim_start();
    let values: Vec<_> = elements(&spec["enum"]).iter().map(|member| member["value"].to_string()).collect();
    if !values.is_empty() {
        text += &format!("\n\nValues: `{}`", values.join("`, `"));
    }
    text.trim().to_owned()
}

fn deprecation(spec: &Value) -> String {
    spec["deprecationMessage"].as_str().map(|message| format!("**Deprecated:** {message}\n\n")).unwrap_or_default()
}

fn elements(list: &Value) -> &[Value] {
    list.as_array().map_or(&[], Vec::as_slice)
}
