//! A Cloud Control with one resource. A handler succeeds in the response to its submission, so no provider waits.
//!
//! Unlike the emulator, it alters a value exactly as a case specifies, and spends no time on validation.

use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use anyhow::{Context as _, Result, bail, ensure};
use lifecycle::change::patched;
use serde_json::{Value as Json, json};

use super::Case;
use super::alteration::{Alteration, objects};
use crate::harness::endpoint::{Endpoint, Reply};

/// Cloud Control's limit on a desired state and on a patch.
const MAX_DOCUMENT_CHARACTERS: usize = 262_144;
const CALLER_IDENTITY: &str = "<GetCallerIdentityResponse><GetCallerIdentityResult><Account>123456789012</Account>\
    <Arn>arn:aws:iam::123456789012:user/bench</Arn><UserId>BENCH</UserId>\
    </GetCallerIdentityResult></GetCallerIdentityResponse>";

pub(super) struct ScriptedCloud {
    endpoint: Endpoint,
    resource: Arc<Mutex<Option<Resource>>>,
}

struct Resource {
    case: Case,
    name: String,
    /// As a read returns it; null before the create.
    model: Json,
    /// The large value of the model, also if it is write-only.
    value: Json,
}

impl ScriptedCloud {
    pub(super) fn start() -> Result<Self> {
        let resource: Arc<Mutex<Option<Resource>>> = Arc::default();
        let shared = Arc::clone(&resource);
        let endpoint = Endpoint::scripted(move |head, body| respond(lock(&shared).as_mut(), head, body))?;
        Ok(Self { endpoint, resource })
    }

    pub(super) fn url(&self) -> &str {
        self.endpoint.url()
    }

    /// Discards the current resource, and prepares for the create of another.
    pub(super) fn reset(&self, case: Case, name: &str) {
        *lock(&self.resource) = Some(Resource { case, name: name.to_owned(), model: Json::Null, value: Json::Null });
    }

    /// Fails unless the resource has the program's large value, apart from the cloud's own alterations.
    pub(super) fn verify(&self, program: &Json) -> Result<()> {
        let Resource { case, value: mut actual, .. } = lock(&self.resource).take().context("no resource exists")?;

        let mut expected = program.clone();
        for entry in objects(&mut expected) {
            *entry = std::mem::take(entry).into_iter().map(|(name, value)| (capitalized(name), value)).collect();
        }
        case.alter(&mut expected);

        if case.kind.altered.contains(&Alteration::Reorder) {
            Alteration::Reorder.apply(&mut expected);
            Alteration::Reorder.apply(&mut actual);
        }
        ensure!(actual == expected, "the cloud does not have the program's value at {}", case.kind.pointer);
        Ok(())
    }
}

impl Resource {
    /// Returns the body of the response, or `None` if the resource does not exist.
    fn call(&mut self, operation: &str, request: &Json) -> Result<Option<Json>> {
        match operation {
            "CreateResource" => {
                let mut model: Json = document(request, "DesiredState")?.parse()?;
                let properties = model.as_object_mut().context("DesiredState is not an object")?;
                for (property, value) in self.case.kind.attributes {
                    properties.insert((*property).to_owned(), Json::String(value.replace("NAME", &self.name)));
                }
                self.store(model);
                Ok(Some(self.success("CREATE", request)))
            }
            "UpdateResource" | "GetResource" if self.model.is_null() => Ok(None),
            "UpdateResource" => {
                let patch: Json = serde_json::from_str(document(request, "PatchDocument")?)?;
                let model = patched(&self.model, &patch).context("the patch does not apply")?;
                self.store(model);
                Ok(Some(self.success("UPDATE", request)))
            }
            "GetResource" => {
                let description = json!({"Identifier": self.identifier(), "Properties": self.model.to_string()});
                Ok(Some(json!({"TypeName": request["TypeName"], "ResourceDescription": description})))
            }
            _ => bail!("the benchmark does not implement the operation {operation:?}"),
        }
    }

    fn store(&mut self, mut model: Json) {
        let kind = self.case.kind;
        self.value = Json::Null;
        if let Some(value) = model.pointer_mut(kind.pointer) {
            self.case.alter(value);
            self.value = value.clone();
        }

        if kind.is_write_only
            && let Some(properties) = model.as_object_mut()
        {
            properties.remove(kind.pointer.trim_start_matches('/'));
        }
        self.model = model;
    }

    fn identifier(&self) -> String {
        let parts = self.case.kind.identifier.iter().filter_map(|property| self.model[*property].as_str());
        parts.collect::<Vec<_>>().join("|")
    }

    fn success(&self, operation: &str, request: &Json) -> Json {
        json!({"ProgressEvent": {"TypeName": request["TypeName"], "Identifier": self.identifier(),
            "RequestToken": format!("{operation}-{}", self.name), "Operation": operation,
            "OperationStatus": "SUCCESS"}})
    }
}

fn respond(resource: Option<&mut Resource>, head: &str, body: &str) -> Reply {
    if body.starts_with("Action=GetCallerIdentity") {
        return Reply::Says(200, "text/xml", CALLER_IDENTITY.to_owned());
    }

    let operation = head.lines().find_map(|line| line.split_once("CloudApiService.")).map_or("", |(_, name)| name);
    let request: Json = body.parse().unwrap_or_default();
    let (status, response) = match resource.map_or(Ok(None), |resource| resource.call(operation, &request)) {
        Ok(Some(response)) => (200, response),
        Ok(None) => (400, json!({"__type": "ResourceNotFoundException", "Message": "The resource was not found."})),
        Err(error) => (400, json!({"__type": "ValidationException", "Message": error.to_string()})),
    };
    Reply::Says(status, "application/x-amz-json-1.0", response.to_string())
}

fn document<'a>(request: &'a Json, field: &str) -> Result<&'a str> {
    let document = request[field].as_str().with_context(|| format!("the request has no {field}"))?;
    let length = document.chars().count();
    ensure!(length <= MAX_DOCUMENT_CHARACTERS, "{field} has {length} characters, over {MAX_DOCUMENT_CHARACTERS}");
    Ok(document)
}

/// CloudFormation's name of an entry's property. The kinds have none with an acronym.
fn capitalized(mut name: String) -> String {
    if let Some(first) = name.get_mut(..1) {
        first.make_ascii_uppercase();
    }
    name
}

fn lock(resource: &Mutex<Option<Resource>>) -> MutexGuard<'_, Option<Resource>> {
    resource.lock().unwrap_or_else(PoisonError::into_inner)
}
