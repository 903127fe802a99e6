//! A fake cloud with one resource, write-only paths and scripted failures.

use std::sync::Mutex;

use lifecycle::cloud::{
    CloudControl, CloudError, CloudErrorKind, CreateFailure, Created, Model, Operation, Receipt, RecordedCreate,
    UpdateFailure,
};
use lifecycle::diagnostics::Secrets;
use lifecycle::state::Outline;
use metadata::view::Resource;
use serde_json::{Value as Json, json};

use super::handler::{complete_object, without};

/// How the next write ends.
#[derive(Clone, Copy, Default, PartialEq)]
pub enum Outcome {
    #[default]
    Succeeds,
    /// An update reports success and has no effect.
    IsIgnored,
    FailsAfterEffect,
    /// It is interrupted, and takes effect after the last read of the run.
    LandsLate,
}

/// The fake's state, scripted failures and call log.
#[derive(Default)]
pub struct Script {
    /// The stored model, or `None` if the resource does not exist.
    pub model: Option<Json>,
    /// The identifier that a create returns instead of `id-1`.
    pub identifier: Option<&'static str>,
    /// The type whose read-only values writes fill in, and whose write-only values reads omit.
    pub resource: Option<Resource>,
    /// JSON pointers that reads omit.
    pub hidden: Vec<&'static str>,
    /// Properties that the service adds on create.
    pub made: Option<Json>,
    /// Properties that the service sets with the next update.
    pub made_by_update: Option<Json>,
    /// The model after each write, whatever was sent.
    pub dictated: Option<Json>,
    /// Rewrites the model after each write.
    pub respell: Option<fn(&mut Json)>,
    pub outcome: Outcome,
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
    pub information: Vec<String>,
}

#[derive(Default)]
pub struct FakeCloud(pub Mutex<Script>);

impl From<Script> for FakeCloud {
    fn from(script: Script) -> Self {
        Self(Mutex::new(script))
    }
}

impl FakeCloud {
    /// A cloud that holds this model.
    pub fn holding(model: Json) -> Self {
        Script { model: Some(model), ..Script::default() }.into()
    }

    /// Gives access to the script.
    pub fn with<T>(&self, access: impl FnOnce(&mut Script) -> T) -> T {
        access(&mut self.0.lock().unwrap())
    }

    /// The mutations so far.
    pub fn requests(&self) -> Vec<(&'static str, Json)> {
        self.with(|script| script.requests.clone())
    }

    pub fn patches(&self) -> Vec<Json> {
        self.with(|script| script.patches())
    }

    /// The full model, including write-only values.
    pub fn model(&self) -> Json {
        self.with(|script| script.model.clone().unwrap())
    }

    /// Replaces the model, as a write would.
    pub fn set(&self, model: Json) {
        self.with(|script| script.write(model));
    }
}

pub fn service_error(code: &str, message: &str) -> CloudError {
    CloudError::new(CloudErrorKind::Service { code: code.to_owned() }, message)
}

fn not_stabilized() -> CloudError {
    service_error("NotStabilized", "did not stabilize")
}

impl Script {
    /// The patches so far.
    pub fn patches(&self) -> Vec<Json> {
        self.requests.iter().filter(|(name, _)| *name == "update").map(|(_, patch)| patch.clone()).collect()
    }

    fn write(&mut self, model: Json) {
        let model = self.model.insert(self.dictated.clone().unwrap_or(model));
        self.resource.inspect(|resource| complete_object(model, resource.properties()));
        self.respell.inspect(|respell| respell(model));
    }

    fn visible(&self) -> Option<Json> {
        let mut model = self.model.clone()?;
        if let Some(resource) = self.resource {
            model = without(&model, resource, resource.write_only());
        }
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
    fn conceal(&self, _: &Secrets) {}

    async fn create(
        &self,
        operation: &Operation<'_>,
        desired: &Json,
        _: &Outline,
    ) -> (Result<Created, CreateFailure>, Receipt) {
        let result = self.with(|script| {
            script.requests.push(("create", desired.clone()));
            script.deadlines.push(operation.deadline.as_secs());
            if let Some(failure) = script.create_failure.take() {
                return Err(failure);
            }
            let mut model = desired.clone();
            if let (Some(Json::Object(made)), Json::Object(props)) = (&script.made, &mut model) {
                props.extend(made.clone());
            }
            script.write(model);
            let identifier = script.identifier.unwrap_or("id-1").to_owned();
            match std::mem::take(&mut script.outcome) {
                Outcome::Succeeds => Ok(Created { identifier, model: script.visible().unwrap() }),
                _ => Err(CreateFailure::Partial { identifier, model: script.visible(), error: not_stabilized() }),
            }
        });
        (result, Receipt::default())
    }

    async fn find(&self, operation: &Operation<'_>, identifier: &str) -> Result<Option<Created>, CloudError> {
        self.with(|script| {
            script.reads += 1;
            script.deadlines.push(operation.deadline.as_secs());
            match script.read_error.take() {
                Some(error) => Err(error),
                None => Ok(script.visible().map(|model| Created { identifier: identifier.to_owned(), model })),
            }
        })
    }

    async fn update(&self, operation: &Operation<'_>, _: &str, patch: &Json) -> Result<Model, UpdateFailure> {
        self.with(|script| {
            script.requests.push(("update", patch.clone()));
            script.deadlines.push(operation.deadline.as_secs());
            let failure = script.update_error.take();
            let outcome = std::mem::take(&mut script.outcome);
            let before = script.visible();
            // Patches apply to the readable model, so write-only values are lost unless resent.
            let mut model = before.clone().unwrap_or(json!({}));
            let operations: json_patch::Patch = serde_json::from_value(patch.clone()).unwrap();
            json_patch::patch(&mut model, &operations).expect("the patch is valid on the live model");
            if outcome != Outcome::IsIgnored && failure.as_ref().is_none_or(|(_, applied)| *applied) {
                if let Some(made) = script.made_by_update.take() {
                    json_patch::merge(&mut model, &made);
                }
                script.write(model);
            }
            let model = script.visible();
            let unsettled = script.unsettled;
            Err(match (failure, outcome) {
                (Some((error, _)), _) => {
                    UpdateFailure { model: model.filter(|_| !unsettled), unsettled, open_request: None, error }
                }
                (_, Outcome::FailsAfterEffect) => {
                    UpdateFailure { model, unsettled: false, open_request: None, error: not_stabilized() }
                }
                (_, Outcome::LandsLate) => {
                    UpdateFailure { model: before, unsettled: true, open_request: None, error: not_stabilized() }
                }
                (_, Outcome::Succeeds | Outcome::IsIgnored) => return Ok(model.unwrap()),
            })
        })
    }

    async fn delete(
        &self,
        operation: &Operation<'_>,
        _identifier: &str,
        _: RecordedCreate<'_>,
    ) -> Result<(), CloudError> {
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

    async fn inform(&self, _urn: &str, message: &str) {
        self.with(|script| script.information.push(message.to_owned()));
    }
}
