//! Records every create before it is sent, and deletes what remains. Nothing that is not recorded here is ever deleted.

use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use anyhow::{Result, bail, ensure};
use aws::cloud_control::api::Mutation;
use metadata::view::Resource;
use serde_json::Value as Json;

use super::aws::Aws;
use super::cases::Model;

/// The pauses before further attempts at what the first clean-up left.
const RETRY_PAUSES: [Duration; 2] = [Duration::from_secs(1), Duration::from_secs(5)];

/// The types whose ID is an ARN that need not contain a name.
const OPAQUE_ARNS: [&str; 5] = [
    "AWS::BedrockAgentCore::Policy",
    "AWS::BedrockAgentCore::PolicyEngine",
    "AWS::DMS::Endpoint",
    "AWS::DataSync::LocationS3",
    "AWS::DataSync::Task",
];

/// One create.
#[derive(Clone)]
struct Entry {
    case: String,
    resource: Resource,
    desired: Model,
    /// The strings that identify the resource as this run's, each with its top-level property.
    markers: Vec<(String, String)>,
    /// Unknown while the create is in progress, and possibly after it failed.
    id: Option<String>,
    stage: Stage,
    /// The reason why the last clean-up failed.
    error: Option<String>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Stage {
    /// The resource may exist even if a read misses it, because reads can lag behind a create.
    Created,
    /// The provider reported its deletion, which no read has confirmed yet.
    Deleted,
    Gone,
}

pub struct Ledger {
    pub prefix: String,
    entries: Mutex<Vec<Entry>>,
}

impl Ledger {
    pub fn new(prefix: String) -> Self {
        Self { prefix, entries: Mutex::default() }
    }

    /// Records a create that is about to be sent, and returns its index.
    pub fn begin(&self, case: &str, resource: Resource, desired: Model) -> Result<usize> {
        let mut entries = self.entries();
        let mut markers = find_markers(resource, &desired, |string| string.contains(&self.prefix));
        if markers.is_empty() {
            // A type without a name or tags, such as a VPC's IPv6 range, is ours if its parent is.
            let is_ours = |id: &str| entries.iter().any(|entry| entry.is(entry.resource.cfn_type(), id));
            markers = find_markers(resource, &desired, is_ours);
        }
        ensure!(!markers.is_empty(), "the model has neither the run's prefix nor the ID of one of its resources");
        entries.push(Entry {
            case: case.to_owned(),
            resource,
            desired,
            markers,
            id: None,
            stage: Stage::Created,
            error: None,
        });
        Ok(entries.len() - 1)
    }

    /// Records the identifier that a create returned. It supersedes an earlier create with the same one.
    pub fn identify(&self, index: usize, id: &str) {
        let mut entries = self.entries();
        let type_name = entries[index].resource.cfn_type();
        for entry in entries.iter_mut().filter(|entry| entry.is(type_name, id)) {
            entry.stage = Stage::Gone;
        }
        entries[index].id = Some(id.to_owned());
    }

    /// Records that the provider reported a deletion.
    pub fn deleted(&self, resource: Resource, id: &str) {
        for entry in self.entries().iter_mut().filter(|entry| entry.is(resource.cfn_type(), id)) {
            entry.stage = Stage::Deleted;
        }
    }

    /// Reads the resources of one case that exist.
    pub fn observe(&self, aws: &Aws, case: &str) -> Result<Vec<(String, Json)>> {
        let mut found = Vec::new();
        for (index, entry) in self.remaining() {
            let Some(id) = entry.id.filter(|_| entry.case == case) else { continue };
            match aws.get(entry.resource, &id)? {
                Some(model) => found.push((id, model)),
                None if entry.stage == Stage::Deleted => self.entries()[index].stage = Stage::Gone,
                None => {}
            }
        }
        Ok(found)
    }

    /// Deletes the resources of one case, or of all, newest first: children are created after their parents.
    pub fn clean_up(&self, aws: &Aws, case: Option<&str>) {
        for (index, entry) in self.remaining() {
            if case.is_none_or(|case| entry.case == case) {
                match self.remove(aws, index, &entry) {
                    Ok(()) => self.entries()[index].stage = Stage::Gone,
                    Err(error) => self.entries()[index].error = Some(format!("{error:#}")),
                }
            }
        }
    }

    /// Deletes everything that remains, with retries.
    pub fn finish(&self, aws: &Aws) {
        self.clean_up(aws, None);
        for pause in RETRY_PAUSES {
            if !self.remaining().is_empty() {
                aws.sleep(pause);
                self.clean_up(aws, None);
            }
        }
    }

    /// Describes each resource that may still exist and how to delete it, in the order of deletion.
    pub fn leftovers(&self, region: &str) -> Vec<String> {
        let mut leftovers = Vec::new();
        for (_, Entry { resource, markers, id, error, .. }) in self.remaining() {
            let (type_name, cause) = (resource.cfn_type(), error.as_deref().unwrap_or("the run was stopped"));
            let scope = format!("--region {region} --type-name {type_name}");
            leftovers.push(match id {
                Some(id) => format!(
                    "{type_name} {id} was not deleted ({cause}). \
                     Run: aws cloudcontrol delete-resource {scope} --identifier '{id}'"
                ),
                None => {
                    let markers: Vec<_> = markers.iter().map(|(name, value)| format!("{value} in {name}")).collect();
                    format!(
                        "{type_name} with {} may have been created ({cause}). \
                         Find its ID, then run: aws cloudcontrol delete-resource {scope} --identifier ID",
                        markers.join(" and ")
                    )
                }
            });
        }
        leftovers
    }

    fn remove(&self, aws: &Aws, index: usize, entry: &Entry) -> Result<()> {
        let found = match &entry.id {
            Some(id) => Some(id.clone()),
            None => self.search(aws, entry)?,
        };
        let Some(id) = found else { return Ok(()) };
        self.entries()[index].id = Some(id.clone());
        match aws.write(entry.resource, Mutation::Delete { identifier: &id })?.failure {
            // Handlers report a missing resource with various codes, so a read decides.
            Some((code, message)) if !matches!(aws.get(entry.resource, &id), Ok(None)) => bail!("{code}: {message}"),
            _ => Ok(()),
        }
    }

    /// Looks for the resource of a create that returned no identifier.
    fn search(&self, aws: &Aws, Entry { resource, desired, markers, .. }: &Entry) -> Result<Option<String>> {
        aws.await_creates(*resource)?;
        let is_chosen = resource.primary_identifier().iter().all(|part| !resource.read_only().contains(part));
        let is_opaque = OPAQUE_ARNS.contains(&resource.cfn_type());
        for id in aws.siblings(*resource, desired)? {
            // Any other name, ARN or URL of ours has the prefix. An ID such as vpc-0123 needs a read to be ruled out.
            let may_be_ours = is_opaque || id.contains(&self.prefix) || !(is_chosen || id.contains(':'));
            let is_known = self.entries().iter().any(|entry| entry.is(resource.cfn_type(), &id));
            if may_be_ours
                && !is_known
                && let Some(model) = aws.get(*resource, &id)?
                && markers.iter().all(|(name, value)| strings(&model[name]).contains(&value.as_str()))
            {
                return Ok(Some(id));
            }
        }
        Ok(None)
    }

    /// The entries that are not gone, newest first.
    fn remaining(&self) -> Vec<(usize, Entry)> {
        self.entries().iter().cloned().enumerate().rev().filter(|(_, entry)| entry.stage != Stage::Gone).collect()
    }

    fn entries(&self) -> MutexGuard<'_, Vec<Entry>> {
        self.entries.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl Entry {
    fn is(&self, type_name: &str, id: &str) -> bool {
        self.stage != Stage::Gone && self.resource.cfn_type() == type_name && self.id.as_deref() == Some(id)
    }
}

/// The readable strings of a model that satisfy `is_ours`, by top-level property. If it has a name, only that counts.
fn find_markers(resource: Resource, desired: &Model, is_ours: impl Fn(&str) -> bool) -> Vec<(String, String)> {
    let name = resource.auto_name().and_then(|spec| resource.properties().get(spec.property));
    let name = name.map(|property| property.cfn_name()).filter(|name| desired.contains_key(*name));
    let mut markers = Vec::new();
    for (property, value) in desired.iter().filter(|(property, _)| name.is_none_or(|name| name == *property)) {
        let marked = strings(value).into_iter().filter(|string| is_ours(string));
        markers.extend(marked.map(|string| (property.clone(), string.to_owned())));
    }
    for hidden in resource.write_only().iter().filter_map(|path| resource.properties().get(path)) {
        markers.retain(|(property, _)| property != hidden.cfn_name());
    }
    markers
}

fn strings(value: &Json) -> Vec<&str> {
    match value {
        Json::String(string) => vec![string],
        Json::Array(items) => items.iter().flat_map(strings).collect(),
        Json::Object(fields) => fields.values().flat_map(strings).collect(),
        Json::Null | Json::Bool(_) | Json::Number(_) => Vec::new(),
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn model_without_the_prefix_is_not_created() {
        let (ledger, queue) = (Ledger::new("live1".into()), generated::resource_by_cfn("AWS::SQS::Queue").unwrap());
        for (model, is_allowed) in [
            (json!({"QueueName": "live1-a"}), true),
            (json!({"Tags": [{"Key": "Name", "Value": "live1"}]}), true),
            (json!({"QueueName": "orders", "Tags": [{"Key": "Name", "Value": "live1"}]}), false),
            (json!({}), false),
        ] {
            assert_eq!(ledger.begin("queue", queue, model.as_object().unwrap().clone()).is_ok(), is_allowed, "{model}");
        }
    }

    #[test]
    fn model_without_a_name_is_created_only_in_a_parent_of_the_run() {
        let ledger = Ledger::new("live1".into());
        let begin = |type_name: &str, model: Json| {
            ledger.begin("case", generated::resource_by_cfn(type_name).unwrap(), model.as_object().unwrap().clone())
        };
        let vpc = begin("AWS::EC2::VPC", json!({"Tags": [{"Key": "Name", "Value": "live1"}]})).unwrap();
        ledger.identify(vpc, "vpc-1");
        assert!(begin("AWS::EC2::VPCCidrBlock", json!({"VpcId": "vpc-2"})).is_err());
        assert!(begin("AWS::EC2::VPCCidrBlock", json!({"VpcId": "vpc-1"})).is_ok());
        assert!(ledger.leftovers("eu-west-1")[0].contains("with vpc-1 in VpcId may have been created"));
    }
}
