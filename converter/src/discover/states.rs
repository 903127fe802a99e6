//! Reads the resources of Pulumi states.

use std::collections::HashMap;
use std::fs::File;
use std::io::Read as _;
use std::path::{Path, PathBuf};

use serde::Deserialize;
use serde::de::IgnoredAny;
use serde_json::Value as Json;

use super::found::Found;
use crate::diagnostic::{Diagnostic, error};

const MAX_BYTES: u64 = 256 << 20;
const EXPORT_HELP: &str = "write it with `pulumi stack export --file FILE`";

/// The file that lists each resource.
#[derive(Default)]
pub(super) struct States {
    /// By type and id, with the ARN and the region where the state has them.
    native: HashMap<(&'static str, String), Vec<Listed>>,
    /// The ARNs and generated ids of other providers' resources.
    foreign: HashMap<String, String>,
}

struct Listed {
    file: String,
    arn: Option<String>,
    region: Option<String>,
}

/// An export, or a checkpoint of a DIY backend.
#[derive(Deserialize)]
struct Export {
    deployment: Option<Deployment>,
    checkpoint: Option<Checkpoint>,
}

#[derive(Deserialize)]
struct Checkpoint {
    #[serde(default)]
    latest: Deployment,
}

#[derive(Default, Deserialize)]
struct Deployment {
    resources: Option<Vec<Entry>>,
}

#[derive(Deserialize)]
struct Entry {
    r#type: String,
    #[serde(default)]
    id: String,
    /// It is only read, with `get`.
    #[serde(default)]
    external: bool,
    outputs: Option<Outputs>,
    #[serde(rename = "urn")]
    _urn: IgnoredAny,
}

/// Any of these can be an encrypted secret.
#[derive(Default, Deserialize)]
#[serde(default)]
struct Outputs {
    arn: Json,
    r#type: Json,
    #[serde(rename = "__region")]
    region: Json,
}

impl States {
    pub fn read(directory: &Path, files: &[PathBuf]) -> Result<Self, Diagnostic> {
        let mut states = Self::default();
        for file in files {
            let (name, mut bytes) = (file.display().to_string(), Vec::new());
            let too_large =
                || error(None, format!("the state {name} is larger than {} MiB", MAX_BYTES >> 20), EXPORT_HELP);
            let unreadable = |cause| error(None, format!("failed to read the state {name}: {cause}"), EXPORT_HELP);
            let opened = File::open(directory.join(file)).map_err(unreadable)?;
            if opened.metadata().is_ok_and(|metadata| metadata.len() > MAX_BYTES) {
                return Err(too_large());
            }
            if opened.take(MAX_BYTES + 1).read_to_end(&mut bytes).map_err(unreadable)? as u64 > MAX_BYTES {
                return Err(too_large());
            }
            states.add(&name, &bytes)?;
        }
        Ok(states)
    }

    fn add(&mut self, file: &str, bytes: &[u8]) -> Result<(), Diagnostic> {
        // A BOM selects the encoding, as after a redirection in Windows PowerShell.
        let (text, ..) = encoding_rs::UTF_8.decode(bytes);
        // serde's message can quote a value, which may be secret.
        let export: Export = serde_json::from_str(&text).map_err(|cause| {
            let fault =
                if cause.is_data() { "does not have the structure of a Pulumi state" } else { "is not valid JSON" };
            error(None, format!("{file}:{}:{}: the file {fault}", cause.line(), cause.column()), EXPORT_HELP)
        })?;
        let Some(deployment) = export.deployment.or(export.checkpoint.map(|it| it.latest)) else {
            return Err(error(
                None,
                format!("{file} is not a Pulumi state, because it has no `deployment`"),
                EXPORT_HELP,
            ));
        };
        for entry in deployment.resources.into_iter().flatten().filter(|it| !it.external && !it.id.is_empty()) {
            let outputs = entry.outputs.unwrap_or_default();
            let [arn, region] = [&outputs.arn, &outputs.region].map(|it| it.as_str().map(str::to_owned));
            let extension = || generated::resource_by_cfn(outputs.r#type.as_str()?);
            match generated::resource(&entry.r#type).or_else(extension) {
                Some(resource) => {
                    let listed = Listed { file: file.to_owned(), arn, region };
                    self.native.entry((resource.cfn_type(), entry.id)).or_default().push(listed);
                }
                // Another provider's id may be a mere name, but not if it looks like `rtb-0a1b2c3d`.
                None => {
                    let is_generated = entry
                        .id
                        .rsplit_once('-')
                        .is_some_and(|(_, it)| it.len() >= 8 && it.bytes().all(|it| it.is_ascii_hexdigit()));
                    let id = Some(entry.id).filter(|id| is_generated || id.starts_with("arn:"));
                    self.foreign.extend(arn.into_iter().chain(id).map(|key| (key, file.to_owned())));
                }
            }
        }
        Ok(())
    }

    /// Returns the file that lists a resource. One with the same name in another account or region does not count.
    pub fn file_of(&self, found: &Found, model: &Json, region: &str) -> Option<&str> {
        let arn = found.arn(model);
        let is_same = |listed: &&Listed| {
            listed.region.as_deref().is_none_or(|it| it == region)
                && listed.arn.as_deref().zip(arn).is_none_or(|(a, b)| a == b)
        };
        let native = self.native.get(&found.key()).and_then(|listed| listed.iter().find(is_same)).map(|it| &it.file);
        // Cloud Control ends the ARN of a log group with `:*`.
        let keys = arn.map(|arn| arn.trim_end_matches(":*")).into_iter().chain([found.identifier.as_str()]);
        native.or_else(|| keys.into_iter().find_map(|key| self.foreign.get(key))).map(String::as_str)
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::super::found::example;
    use super::*;

    fn lists(entry: &Json) -> bool {
        let mut entry = entry.clone();
        entry["urn"] = "urn".into();
        let text = json!({"version": 3, "deployment": {"resources": [entry]}}).to_string();
        let utf16: Vec<_> = format!("\u{feff}{text}\r\n").encode_utf16().flat_map(u16::to_le_bytes).collect();
        let mut states = States::default();
        states.add("prod.json", &utf16).unwrap();
        let model = json!({"LogGroupName": "app", "Arn": "arn:aws:logs:eu-west-1:1:log-group:app:*"});
        states.file_of(&example("Logs::LogGroup", "app", &model), &model, "eu-west-1").is_some()
    }

    #[test]
    fn a_state_lists_a_resource_by_id_or_arn() {
        let native = "aws-native:logs:LogGroup";
        let classic = "aws:cloudwatch/logGroup:LogGroup";
        for (entry, expected) in [
            (json!({"type": native, "id": "app"}), true),
            (json!({"type": native, "id": "app", "external": true}), false),
            (json!({"type": native, "id": "app", "outputs": {"__region": "us-east-1"}}), false),
            (
                json!({"type": native, "id": "app", "outputs": {"arn": "arn:aws:logs:eu-west-1:2:log-group:app:*"}}),
                false,
            ),
            (
                json!({"type": "aws-native:index:ExtensionResource", "id": "app", "outputs": {"type": "AWS::Logs::LogGroup"}}),
                true,
            ),
            (json!({"type": classic, "id": "app", "outputs": {"arn": "arn:aws:logs:eu-west-1:1:log-group:app"}}), true),
            (json!({"type": "aws:s3/bucket:Bucket", "id": "app", "outputs": {"arn": {"ciphertext": "x"}}}), false),
        ] {
            assert_eq!(lists(&entry), expected, "{entry}");
        }
    }

    #[test]
    fn errors_have_the_place_and_no_value() {
        for (text, expected) in [
            ("{\n\"deployment\": ", "s.json:2:14: the file is not valid JSON"),
            (
                r#"{"deployment": {"resources": "hunter2"}}"#,
                "s.json:1:38: the file does not have the structure of a Pulumi state",
            ),
            (r#"{"resources": []}"#, "s.json is not a Pulumi state, because it has no `deployment`"),
        ] {
            assert_eq!(States::default().add("s.json", text.as_bytes()).unwrap_err().message, expected);
        }
    }
}
