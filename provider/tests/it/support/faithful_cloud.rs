//! A metadata-driven fake cloud. It hides write-only values, fills in read-only ones and patches the readable model.

use std::sync::Mutex;

use metadata::view::{Properties, Resource, StrList, Type};
use provider::aws::cloud_control::error::CloudErrorKind;
use provider::aws::cloud_control::{CloudControl, CloudError, CreateFailure, Created, Model, Operation, UpdateFailure};
use serde_json::{Value as Json, json};

/// Holds a single resource.
pub struct FaithfulCloud {
    resource: Resource,
    kept: Mutex<State>,
}

#[derive(Default)]
struct State {
    model: Option<Json>,
    patches: Vec<Json>,
}

impl FaithfulCloud {
    pub fn of(resource: Resource) -> Self {
        Self { resource, kept: Mutex::default() }
    }

    /// The full model, including write-only values.
    pub fn model(&self) -> Json {
        self.kept.lock().unwrap().model.clone().unwrap()
    }

    /// Replaces the model and fills in read-only values.
    pub fn set(&self, model: Json) {
        self.kept.lock().unwrap().model = Some(self.completed(model));
    }

    /// The patches so far.
    pub fn patches(&self) -> Vec<Json> {
        self.kept.lock().unwrap().patches.clone()
    }

    /// Fills in read-only values.
    fn completed(&self, mut model: Json) -> Json {
        complete_object(&mut model, self.resource.properties());
        model
    }

    /// The model that a read returns.
    pub fn visible(&self, model: &Json) -> Json {
        without(model, self.resource, self.resource.write_only())
    }
}

fn complete_object(model: &mut Json, properties: Properties) {
    let Json::Object(props) = model else { return };
    for property in properties.iter() {
        match props.get_mut(property.cfn_name()) {
            Some(field) => complete(field, property.ty()),
            None if !property.input() && matches!(property.ty(), Type::String) => {
                props.insert(property.cfn_name().to_owned(), json!(format!("made-{}", property.name())));
            }
            None => {}
        }
    }
}

fn complete(model: &mut Json, ty: Type) {
    match (ty, model) {
        (Type::Array(element), Json::Array(items)) => items.iter_mut().for_each(|item| complete(item, element.get())),
        (Type::Map(element), Json::Object(props)) => {
            props.values_mut().for_each(|field| complete(field, element.get()));
        }
        (Type::Object(object), model) => complete_object(model, object.properties()),
        _ => {}
    }
}

/// Removes these paths from a model.
pub fn without(model: &Json, resource: Resource, paths: StrList) -> Json {
    let mut model = model.clone();
    for path in paths.iter() {
        let steps: Vec<&str> = path.split('/').collect();
        hide_in(&mut model, resource.properties(), &steps);
    }
    model
}

fn hide_in(model: &mut Json, properties: Properties, steps: &[&str]) {
    let (Some((name, rest)), Json::Object(props)) = (steps.split_first(), model) else { return };
    let Some(property) = properties.get(name) else { return };
    match props.get_mut(property.cfn_name()) {
        Some(_) if rest.is_empty() => {
            props.remove(property.cfn_name());
        }
        Some(field) => {
            let had = has_properties(field);
            hide(field, property.ty(), rest);
            // An object with only write-only properties is omitted too.
            if had && !has_properties(field) {
                props.remove(property.cfn_name());
            }
        }
        None => {}
    }
}

fn has_properties(json: &Json) -> bool {
    json.as_object().is_none_or(|props| !props.is_empty())
}

fn hide(model: &mut Json, ty: Type, steps: &[&str]) {
    match (ty, model) {
        (Type::Array(element), Json::Array(items)) if steps[0] == "*" => {
            items.iter_mut().for_each(|item| hide(item, element.get(), &steps[1..]));
        }
        (Type::Map(element), Json::Object(props)) if steps[0] == "*" => {
            props.values_mut().for_each(|field| hide(field, element.get(), &steps[1..]));
        }
        (Type::Object(object), model) => hide_in(model, object.properties(), steps),
        (Type::Union(arms), model) => arms.iter().for_each(|arm| hide(model, arm, steps)),
        _ => {}
    }
}

impl CloudControl for FaithfulCloud {
    async fn create(&self, _: &Operation<'_>, desired: &Json) -> Result<Created, CreateFailure> {
        self.set(desired.clone());
        Ok(Created { identifier: "n".to_owned(), model: self.visible(&self.model()) })
    }

    async fn read(&self, _: &Operation<'_>, _: &str) -> Result<Option<Model>, CloudError> {
        Ok(self.kept.lock().unwrap().model.as_ref().map(|model| self.visible(model)))
    }

    async fn update(&self, _: &Operation<'_>, _: &str, patch: &Json) -> Result<Model, UpdateFailure> {
        // Patches apply to the readable model, so write-only values are lost unless resent.
        let mut model = self.visible(&self.model());
        let operations: json_patch::Patch = serde_json::from_value(patch.clone()).unwrap();
        if let Err(error) = json_patch::patch(&mut model, &operations) {
            let kind = CloudErrorKind::Service { code: "ValidationException".to_owned() };
            return Err(UpdateFailure {
                model: None,
                unsettled: false,
                error: CloudError::new(kind, format!("invalid patch: {error}")),
            });
        }
        self.kept.lock().unwrap().patches.push(patch.clone());
        self.set(model);
        Ok(self.visible(&self.model()))
    }

    async fn delete(&self, _: &Operation<'_>, _: &str) -> Result<(), CloudError> {
        self.kept.lock().unwrap().model = None;
        Ok(())
    }

    async fn warn(&self, _: &str, _: &str) {}
}
