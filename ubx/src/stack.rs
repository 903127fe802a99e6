//! A stack's record in its backend, and the rule that only one folder deploys it.

use serde::Deserialize;
use value::Urn;

use crate::artifact::Manifest;
use crate::error::{Error, Result};

/// The stack tag that names the owning folder. It is in the backend, so that every store sees it.
pub(crate) const FOLDER_TAG: &str = "ubx:folder";
/// The value of `moved_from` that matches every folder.
const ANY_FOLDER: &str = "*";

#[derive(Default)]
pub(crate) struct Stack {
    pub folder: Option<String>,
    pub state: State,
}

/// The parts of the engine's state that the server needs.
#[derive(Default, Deserialize)]
pub(crate) struct State {
    resources: Option<Vec<Resource>>,
    pending_operations: Option<Vec<PendingOperation>>,
}

#[derive(Deserialize)]
struct Resource {
    urn: String,
}

#[derive(Deserialize)]
struct PendingOperation {
    resource: Resource,
    #[serde(rename = "type")]
    kind: String,
}

impl State {
    pub(crate) fn urns(&self) -> impl Iterator<Item = &str> {
        self.resources.iter().flatten().map(|resource| resource.urn.as_str())
    }

    /// Returns the cloud resources that a killed engine was creating. A refresh settles the other pending operations.
    pub(crate) fn pending_creates(&self) -> impl Iterator<Item = Urn> {
        let creates = self.pending_operations.iter().flatten().filter(|operation| operation.kind == "creating");
        creates.filter_map(|operation| cloud_resource(&operation.resource.urn))
    }

    fn is_empty(&self) -> bool {
        self.urns().filter_map(cloud_resource).chain(self.pending_creates()).next().is_none()
    }
}

fn cloud_resource(urn: &str) -> Option<Urn> {
    Urn::parse(urn).ok().filter(|urn| !urn.type_token().starts_with("pulumi:"))
}

impl Stack {
    /// Rejects an artifact from another folder, and may return a warning. A stack without resources has no owner.
    pub(crate) fn check_folder(&self, manifest: &Manifest) -> Result<Option<String>> {
        let Some(owner) = self.folder.as_deref().filter(|_| !self.state.is_empty()) else { return Ok(None) };
        let (stack, moved_from) = (&manifest.stack, manifest.moved_from.as_deref());
        let owned = format!("stack {stack:?} was deployed from {owner:?}");
        match manifest.folder.as_deref() {
            Some(folder) if folder == owner || moved_from == Some(ANY_FOLDER) => Ok(None),
            None => Ok(Some(format!("{owned}, and this artifact is too old to name its folder; run Compile again"))),
            Some(folder) if moved_from == Some(owner) => Ok(Some(format!("{owned}, and moves to {folder:?}"))),
            Some(folder) => Err(Error::invalid(
                "stack_dir",
                format!(
                    "{owned}, not from {folder:?}; give this stack another name or backend, or, if the folder has \
                     moved, add \"moved_from\": {} to the IR",
                    serde_json::json!(owner)
                ),
            )),
        }
    }
}
