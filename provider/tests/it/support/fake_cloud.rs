//! A fake cloud with one resource, write-only paths and scripted failures.

use std::sync::Mutex;

use provider::aws::cloud_control::error::CloudErrorKind;
use provider::aws::cloud_control::{CloudControl, CloudError, CreateFailure, Created, Model, Operation, UpdateFailure};
use serde_json::{Value as Json, json};

/// The fake's state, scripted failures and call log.
#[derive(Default)]
pub struct Script {
    /// The stored model, or `None` if the resource does not exist.
    pub model: Option<Json>,
    /// JSON pointers that reads omit.
    pub hidden: Vec<&'static str>,
    /// Properties that the service adds on create.
    pub made: Option<Json>,
    /// Properties that the service sets with the next update.
    pub made_by_update: Option<Json>,
    pub create_failure: Option<CreateFailure>,
    /// The next update's error, and whether the update is applied anyway.
    pub update_error: Option<(CloudError, bool)>,
    /// Whether a failed update has an unknown outcome and leaves the resource unreadable.
    pub unsettled: bool,
    pub read_error: Option<CloudError>,
    pub delete_error: Option<CloudError>,
    /// Every mutation in order: its name and its document.
    pub requests: Vec<(&'static str, Json)>,
    pub reads: usize,
    /// The deadlines of the calls in order, in seconds.
    pub deadlines: Vec<u64>,
    pub warnings: Vec<String>,
}

#[derive(Default)]
pub struct FakeCloud(pub Mutex<Script>);

impl FakeCloud {
    /// A cloud that holds this model.
    pub fn holding(model: Json) -> Self {
        Self(Mutex::new(Script { model: Some(model), ..Script::default() }))
    }

    /// Gives access to the script.
    pub fn with<T>(&self, access: impl FnOnce(&mut Script) -> T) -> T {
        access(&mut self.0.lock().unwrap())
    }

    /// The mutations so far.
    pub fn requests(&self) -> Vec<(&'static str, Json)> {
        self.with(|script| script.requests.clone())
    }
}

pub fn service_error(code: &str, message: &str) -> CloudError {
    CloudError::new(CloudErrorKind::Service { code: code.to_owned() }, message)
}

impl Script {
    fn visible(&self) -> Option<Json> {
        let mut model = self.model.clone()?;
        for pointer in &self.hidden {
            let (parent, name) = pointer.rsplit_once('/').unwrap();
            if let Some(Json::Object(props)) = model.pointer_mut(parent) {
                props.remove(name);
                // An object with only write-only properties is omitted too.
                if props.is_empty()
                    && let Some((grandparent, name)) = parent.rsplit_once('/')
                {
                    let name = name.to_owned();
                    if let Some(Json::Object(props)) = model.pointer_mut(grandparent) {
                        props.remove(&name);
                    }
                }
            }
        }
        Some(model)
    }
}

impl CloudControl for FakeCloud {
    async fn create(&self, operation: &Operation<'_>, desired: &Json) -> Result<Created, CreateFailure> {
        self.with(|script| {
            script.requests.push(("create", desired.clone()));
            script.deadlines.push(operation.deadline.as_secs());
            if let Some(failure) = script.create_failure.take() {
                return Err(failure);
            }
            let mut model = desired.clone();
            if let (Some(Json::Object(made)), Json::Object(props)) = (&script.made, &mut model) {
                props.extend(made.clone());
            }
            script.model = Some(model);
            Ok(Created { identifier: "id-1".to_owned(), model: script.visible().unwrap() })
        })
    }

    async fn read(&self, operation: &Operation<'_>, _identifier: &str) -> Result<Option<Model>, CloudError> {
        self.with(|script| {
            script.reads += 1;
            script.deadlines.push(operation.deadline.as_secs());
            match script.read_error.take() {
                Some(error) => Err(error),
                None => Ok(script.visible()),
            }
        })
    }

    async fn update(&self, operation: &Operation<'_>, _: &str, patch: &Json) -> Result<Model, UpdateFailure> {
        self.with(|script| {
            script.requests.push(("update", patch.clone()));
            script.deadlines.push(operation.deadline.as_secs());
            let failure = script.update_error.take();
            if failure.as_ref().is_none_or(|(_, applied)| *applied) {
                // Patches apply to the readable model, so write-only values are lost unless resent.
                let mut model = script.visible().unwrap_or(json!({}));
                let operations: json_patch::Patch = serde_json::from_value(patch.clone()).unwrap();
                if let Err(error) = json_patch::patch(&mut model, &operations) {
                    let error = service_error("ValidationException", &format!("invalid patch: {error}"));
                    return Err(UpdateFailure { model: script.visible(), unsettled: false, error });
                }
                if let Some(made) = script.made_by_update.take() {
                    json_patch::merge(&mut model, &made);
                }
                script.model = Some(model);
            }
            match failure {
                Some((error, _)) => {
                    let model = script.visible().filter(|_| !script.unsettled);
                    Err(UpdateFailure { model, unsettled: script.unsettled, error })
                }
                None => Ok(script.visible().unwrap()),
            }
        })
    }

    async fn delete(&self, operation: &Operation<'_>, _identifier: &str) -> Result<(), CloudError> {
        self.with(|script| {
            script.requests.push(("delete", Json::Null));
            script.deadlines.push(operation.deadline.as_secs());
            match script.delete_error.take() {
                Some(error) => Err(error),
                None => {
                    script.model = None;
                    Ok(())
                }
            }
        })
    }

    async fn warn(&self, _urn: &str, message: &str) {
        self.with(|script| script.warnings.push(message.to_owned()));
    }
}
