//! The records in the output of `pulumi stack export`, with an empty secret in place of each encrypted value.

use std::collections::HashSet;
use std::time::Duration;

use aws_smithy_types::DateTime;
use aws_smithy_types::date_time::Format;
use lifecycle::state::Summary;
use metadata::view::Resource;
use protocol::codec::SECRET_SIGNATURE;
use serde::Deserialize;
use serde_json::value::RawValue;
use value::json::SIGNATURE_KEY;
use value::{Map, Urn, Value};

use crate::cli::project::PACKAGE;

const STACK_TOKEN: &str = "pulumi:pulumi:Stack";

#[derive(Deserialize)]
struct Export<'a> {
    #[serde(borrow)]
    deployment: Option<Deployment<'a>>,
}

#[derive(Deserialize, Default)]
struct Deployment<'a> {
    #[serde(borrow)]
    resources: Option<Vec<Exported<'a>>>,
    pending_operations: Option<Vec<Operation<'a>>>,
}

#[derive(Deserialize)]
struct Operation<'a> {
    #[serde(borrow)]
    resource: Exported<'a>,
    r#type: String,
}

#[derive(Deserialize, Default)]
#[serde(default, rename_all = "camelCase")]
struct Exported<'a> {
    urn: String,
    id: String,
    provider: Option<String>,
    custom: bool,
    external: bool,
    delete: bool,
    pending_replacement: bool,
    init_errors: Option<Vec<String>>,
    replace_with: Option<Vec<String>>,
    created: Option<String>,
    modified: Option<String>,
    #[serde(borrow)]
    inputs: Option<&'a RawValue>,
    outputs: Option<&'a RawValue>,
}

/// The records of every provider, and that of the stack itself.
pub(in crate::cli) struct Records {
    all: Vec<Record>,
    /// False if a record was skipped, because its URN or its properties cannot be read.
    pub(super) is_whole: bool,
}

pub(super) struct Record {
    pub(super) urn: Urn,
    pub(super) id: String,
    /// The URN and the id of its provider.
    pub(super) provider: Option<String>,
    pub(super) inputs: Map,
    pub(super) stored: Summary,
    pub(super) has_replace_with: bool,
    status: Status,
    created: Option<String>,
    /// False for a component, and for a resource that the program only reads.
    is_managed: bool,
    /// No refresh or update has changed the record since its create.
    is_as_created: bool,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Status {
    Complete,
    Failed,
    /// The resource was replaced, and is not yet deleted.
    Replaced,
    /// The resource was deleted, and its replacement is not yet created.
    Deleted,
    /// The record of a pending operation other than a create. The next `up` drops it.
    Interrupted,
    /// The record of a pending create, which stays through every `up` until a refresh clears it.
    Creating,
}

impl Records {
    pub(in crate::cli) fn parse(export: &[u8]) -> Option<Self> {
        let deployment = serde_json::from_slice::<Export<'_>>(export).ok()?.deployment.unwrap_or_default();
        let writes = deployment.pending_operations.into_iter().flatten().filter(|it| it.r#type != "reading");
        let interrupted = writes.map(|it| {
            let status = if it.r#type == "creating" { Status::Creating } else { Status::Interrupted };
            Some(Record { status, ..Record::of(it.resource)? })
        });
        let read = Vec::from_iter(deployment.resources.into_iter().flatten().map(Record::of).chain(interrupted));
        Some(Self { is_whole: read.iter().all(Option::is_some), all: read.into_iter().flatten().collect() })
    }

    /// The resources that exist and stay, of every provider.
    pub(super) fn current(&self) -> impl Iterator<Item = &Record> {
        self.all.iter().filter(|record| record.is_managed && matches!(record.status, Status::Complete | Status::Failed))
    }

    /// Those of them that this provider serves in place of the Go provider.
    pub(super) fn managed(&self) -> impl Iterator<Item = &Record> {
        self.current().filter(|record| record.is_native())
    }

    /// The old resources that await their deletion by this plugin, also as the provider of a parameterized package.
    pub(super) fn replaced(&self) -> impl Iterator<Item = &Record> {
        let plugin = |record: &Record| record.inputs.get("__internal")?.get("name")?.as_str().map(|it| it == PACKAGE);
        let packages = self.all.iter().filter(|record| plugin(record) == Some(true));
        let packages: HashSet<_> = packages.map(|provider| provider.urn.as_str()).collect();
        let is_served = move |record: &&Record| {
            let provider = record.provider.as_ref().and_then(|reference| reference.rsplit_once("::"));
            record.is_native() || provider.is_some_and(|(urn, _)| packages.contains(urn))
        };
        self.all.iter().filter(|record| record.is_managed && record.status == Status::Replaced).filter(is_served)
    }

    /// The records of `aws-native` resources that a failed run has left, each with the sign of it.
    pub(super) fn unfinished(&self) -> impl Iterator<Item = (&Record, &'static str)> {
        self.all.iter().filter(|record| record.is_managed && record.is_native()).filter_map(|record| {
            let sign = match record.status {
                Status::Complete | Status::Creating => return None,
                Status::Failed => "its create or update failed",
                Status::Replaced => "its old resource is not yet deleted",
                Status::Deleted => "its replacement is not yet created",
                Status::Interrupted => "an operation was interrupted",
            };
            Some((record, sign))
        })
    }

    pub(super) fn pending_creates(&self) -> impl Iterator<Item = &Record> {
        self.all.iter().filter(|record| record.is_managed && record.is_native() && record.status == Status::Creating)
    }

    pub(super) fn stack_outputs(&self) -> impl Iterator<Item = (&String, &Value)> {
        self.all.iter().filter(|record| record.token() == STACK_TOKEN).flat_map(|record| &record.stored.state.outputs)
    }
}

impl Record {
    fn of(exported: Exported<'_>) -> Option<Self> {
        let is_set = |list: &Option<Vec<String>>| list.as_ref().is_some_and(|list| !list.is_empty());
        let status = if exported.delete {
            Status::Replaced
        } else if exported.pending_replacement {
            Status::Deleted
        } else if is_set(&exported.init_errors) {
            Status::Failed
        } else {
            Status::Complete
        };
        Some(Self {
            urn: Urn::parse(&exported.urn).ok()?,
            id: exported.id,
            provider: exported.provider,
            inputs: properties(exported.inputs)?,
            stored: Summary::of(properties(exported.outputs)?),
            has_replace_with: is_set(&exported.replace_with),
            status,
            is_managed: exported.custom && !exported.external,
            is_as_created: exported.created == exported.modified,
            created: exported.created,
        })
    }

    pub(super) fn token(&self) -> &str {
        self.urn.type_token()
    }

    /// The time of its create, since the Unix epoch.
    pub(super) fn created(&self) -> Option<Duration> {
        let time = DateTime::from_str(self.created.as_ref()?, Format::DateTimeWithOffset).ok()?;
        Duration::try_from_secs_f64(time.as_secs_f64()).ok()
    }

    /// The state has an id in clear even if the program passed a secret for it.
    pub(super) fn has_secret_id(&self, resource: Resource) -> bool {
        let mut sources = resource.primary_identifier().iter().chain(resource.auto_name().map(|spec| spec.property));
        sources.any(|name| self.inputs.get(name).is_some_and(Value::is_secret))
    }

    /// The record as a line of the report.
    pub(super) fn line(&self, detail: &str) -> String {
        let separator = if detail.is_empty() { "" } else { ": " };
        format!("{:?} ({}){separator}{detail}", self.urn.name(), self.token())
    }

    fn is_native(&self) -> bool {
        self.token().split(':').next() == Some(PACKAGE)
    }

    /// A refresh does not count, although it stores some of this provider's keys too.
    pub(super) fn was_written_by_this_provider(&self) -> bool {
        self.stored.is_written_by_this_provider || (self.is_as_created && self.stored.is_stored_by_this_provider)
    }
}

/// Returns `None` if the properties are not an object, or are nested too deeply for a provider.
fn properties(json: Option<&RawValue>) -> Option<Map> {
    let Some(json) = json else { return Some(Map::new()) };
    sealed(value::json::parse(json.get().as_bytes()).ok()?)
}

/// The members of an exported object, with an empty secret in place of each encrypted value.
pub(in crate::cli) fn sealed(mut properties: Value) -> Option<Map> {
    seal(&mut properties);
    properties.as_object_mut().map(std::mem::take)
}

fn seal(value: &mut Value) {
    if value.get(SIGNATURE_KEY).and_then(Value::as_str) == Some(SECRET_SIGNATURE) {
        // A null would count as absent, and a scalar as a value.
        *value = Value::secret(Map::new());
    } else {
        value.each_child_mut(seal);
    }
}
