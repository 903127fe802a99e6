//! Drives a provider process with JSON values, and loads recorded stacks.

use bytes::Bytes;
use protocol::pulumirpc as rpc;
use protocol::status::Detail;
use serde_json::{Value as Json, json};
use tests::harness::binaries::{built, repository};
use tests::harness::cloud::Cloud;
use tests::harness::provider::{Client, Process, properties, structure};
use tests::harness::sandbox::Sandbox;
use tonic::Status;
use value::{Archive, ArchiveMember, ArchiveSource, Value};

pub const REGION: &str = "us-east-1";
pub const ARCHIVE_SIGNATURE: &str = "0def7320c3a5731c473e5ecbe6d01bc7";

pub fn secret(value: impl Into<Json>) -> Json {
    json!({value::json::SIGNATURE_KEY: "1b47061264138c4ac30d75fd1eb44270", "value": value.into()})
}

pub fn unknown() -> Json {
    value::Unknown::String.sentinel().into()
}

#[track_caller]
pub fn assert_error<T: std::fmt::Debug>(result: Result<T, Status>, expected: &str) -> Status {
    let status = result.unwrap_err();
    assert!(status.message().contains(expected), "expected {expected:?} in: {}", status.message());
    status
}

/// A configured provider process.
pub struct Provider(pub Process);

/// What the engine records for a resource.
#[derive(Debug, Clone)]
pub struct Recorded {
    pub id: String,
    pub inputs: Json,
    pub state: Json,
}

impl Recorded {
    /// Returns what the engine records after a partial failure.
    pub fn from_failure(status: &Status) -> Option<Self> {
        let Detail::InitFailed(detail) = protocol::status::detail(status)? else { return None };
        Some(Self { id: detail.id, inputs: decode(detail.inputs), state: decode(detail.properties) })
    }
}

impl Provider {
    /// Starts a provider that sends every AWS call to `endpoint`, unless `settings` or `environment` name another.
    pub async fn start_with(endpoint: &str, mut settings: Json, environment: &[(&str, &str)]) -> Self {
        let environment =
            [&[("AWS_ENDPOINT_URL", endpoint), ("PULUMI_AWS_NATIVE_JOURNAL", "off")], environment].concat();
        let mut process =
            Process::start(&built("pulumi-resource-aws-native").unwrap(), &[], &environment).await.unwrap();
        settings["skipCredentialsValidation"] = true.into();
        process.configure(&settings).await.unwrap();
        Self(process)
    }

    pub async fn on_emulator(settings: Json) -> (Cloud, Self) {
        let cloud = Cloud::start().unwrap();
        let provider = Self::start_with(cloud.url(), settings, &[]).await;
        (cloud, provider)
    }

    pub fn client(&self) -> Client {
        self.0.client.clone()
    }

    /// Calls a function by its token without the package name.
    pub async fn invoke(&self, function: &str, arguments: Json) -> Result<Json, Status> {
        let request =
            rpc::InvokeRequest { tok: format!("aws-native:{function}"), args: encode(&arguments), preview: false };
        Ok(decode(self.client().invoke(request).await?.into_inner().r#return))
    }

    /// Returns the lifecycle of a resource named `thing`, by its token without the package name.
    pub fn resource(&self, token: &str) -> Lifecycle {
        self.resource_of("aws-native", token)
    }

    pub fn resource_of(&self, package: &str, token: &str) -> Lifecycle {
        Lifecycle {
            client: self.client(),
            urn: format!("urn:pulumi:dev::shop::{package}:{token}::thing"),
            timeout: 0.0,
            ignore_changes: Vec::new(),
        }
    }
}

pub struct Lifecycle {
    client: Client,
    urn: String,
    /// The custom timeout of Create and Delete, in seconds.
    pub timeout: f64,
    /// The paths that Update ignores.
    pub ignore_changes: Vec<String>,
}

impl Lifecycle {
    /// Replaces the resource's name in the URN.
    pub fn named(self, name: &str) -> Self {
        Self { urn: self.urn.replace("::thing", &format!("::{name}")), ..self }
    }

    /// Returns the checked inputs, or the first failure as an error.
    pub async fn check(&self, olds: &Json, news: &Json) -> Result<Json, Status> {
        let request =
            rpc::CheckRequest { urn: self.urn.clone(), olds: encode(olds), news: encode(news), ..Default::default() };
        let response = self.client.clone().check(request).await?.into_inner();
        match response.failures.first() {
            Some(failure) => Err(Status::invalid_argument(&failure.reason)),
            None => Ok(decode(response.inputs)),
        }
    }

    /// Runs Check and Create.
    pub async fn create(&self, inputs: &Json) -> Result<Recorded, Status> {
        let inputs = self.check(&json!({}), inputs).await?;
        let request = rpc::CreateRequest {
            urn: self.urn.clone(),
            properties: encode(&inputs),
            timeout: self.timeout,
            ..Default::default()
        };
        let response = self.client.clone().create(request).await?.into_inner();
        Ok(Recorded { id: response.id, inputs, state: decode(response.properties) })
    }

    /// Runs Check and Diff.
    pub async fn diff(&self, old: &Recorded, news: &Json) -> rpc::DiffResponse {
        let news = encode(&self.check(&old.inputs, news).await.unwrap());
        let request = rpc::DiffRequest {
            urn: self.urn.clone(),
            id: old.id.clone(),
            olds: encode(&old.state),
            news,
            ..Default::default()
        };
        self.client.clone().diff(request).await.unwrap().into_inner()
    }

    pub async fn changed_paths(&self, old: &Recorded, news: &Json) -> Vec<String> {
        let mut paths: Vec<_> = self.diff(old, news).await.detailed_diff.into_keys().collect();
        paths.sort();
        paths
    }

    /// Runs Check and Update.
    pub async fn update(&self, old: &Recorded, news: &Json) -> Result<Recorded, Status> {
        let inputs = self.check(&old.inputs, news).await?;
        let (olds, news) = (encode(&old.state), encode(&inputs));
        let (urn, id, ignore_changes) = (self.urn.clone(), old.id.clone(), self.ignore_changes.clone());
        let request = rpc::UpdateRequest { urn, id, olds, news, ignore_changes, ..Default::default() };
        let response = self.client.clone().update(request).await?.into_inner();
        Ok(Recorded { id: old.id.clone(), inputs, state: decode(response.properties) })
    }

    /// Returns the outputs that the preview of an update predicts.
    pub async fn preview_update(&self, old: &Recorded, news: &Json) -> Json {
        let (urn, id) = (self.urn.clone(), old.id.clone());
        let (olds, news) = (encode(&old.state), encode(news));
        let request = rpc::UpdateRequest { urn, id, olds, news, preview: true, ..Default::default() };
        decode(self.client.clone().update(request).await.unwrap().into_inner().properties)
    }

    pub async fn import(&self, id: &str) -> Result<Recorded, Status> {
        self.refresh(&Recorded { id: id.to_owned(), inputs: Json::Null, state: Json::Null }).await
    }

    pub async fn refresh(&self, old: &Recorded) -> Result<Recorded, Status> {
        let (properties, inputs) = (encode(&old.state), encode(&old.inputs));
        let request =
            rpc::ReadRequest { urn: self.urn.clone(), id: old.id.clone(), properties, inputs, ..Default::default() };
        let response = self.client.clone().read(request).await?.into_inner();
        Ok(Recorded { id: response.id, inputs: decode(response.inputs), state: decode(response.properties) })
    }

    /// Deletes without old inputs, as old engines do.
    pub async fn delete(&self, old: &Recorded) -> Result<(), Status> {
        let (urn, id, properties) = (self.urn.clone(), old.id.clone(), encode(&old.state));
        let request = rpc::DeleteRequest { urn, id, properties, timeout: self.timeout, ..Default::default() };
        self.client.clone().delete(request).await.map(drop)
    }
}

fn encode(json: &Json) -> Option<Bytes> {
    (!json.is_null()).then(|| structure(json))
}

fn decode(wire: Option<Bytes>) -> Json {
    wire.map_or(Json::Null, |wire| to_json(&properties(Some(&wire)).unwrap().into()))
}

fn to_json(value: &Value) -> Json {
    match value {
        Value::Secret(inner) => secret(to_json(inner)),
        Value::Unknown(_) => unknown(),
        Value::Array(items) => items.iter().map(to_json).collect(),
        Value::Object(entries) => entries.iter().map(|(key, entry)| (key, to_json(entry))).collect(),
        Value::Archive(archive) => archive_to_json(archive),
        scalar => value::json::to_json(scalar).unwrap(),
    }
}

fn archive_to_json(archive: &Archive) -> Json {
    let mut json = json!({value::json::SIGNATURE_KEY: ARCHIVE_SIGNATURE});
    match &archive.source {
        ArchiveSource::Path(path) => json["path"] = path.as_str().into(),
        ArchiveSource::Members(members) => {
            for (name, member) in members {
                json["assets"][name] = match member {
                    ArchiveMember::Asset(asset) => to_json(&asset.clone().into()),
                    ArchiveMember::Archive(archive) => archive_to_json(archive),
                };
            }
        }
        other => panic!("unexpected archive source {other:?}"),
    }
    json
}

/// Loads the stack state and the emulator snapshot in `tests/states/{name}`.
pub fn load_recorded_stack(name: &str, cloud: &Cloud, sandbox: &Sandbox) {
    let folder = repository().join("tests/states").join(name);
    cloud.restore(&serde_json::from_slice(&std::fs::read(folder.join("cloud.json")).unwrap()).unwrap()).unwrap();
    sandbox.succeed(&["stack", "import", "--file", folder.join("state.json").to_str().unwrap()]).unwrap();
}

pub fn stack_outputs(sandbox: &Sandbox) -> Json {
    serde_json::from_str(&sandbox.succeed(&["stack", "output", "--json"]).unwrap().out).unwrap()
}

/// Asserts that a refresh leaves nothing for `pulumi up` to do.
#[track_caller]
pub fn assert_settled(sandbox: &Sandbox) {
    sandbox.succeed(&["refresh", "--yes", "--skip-preview"]).unwrap();
    assert_eq!(sandbox.preview().unwrap().steps, []);
}

#[track_caller]
pub fn assert_destroys(sandbox: &Sandbox, cloud: &Cloud) {
    sandbox.succeed(&["destroy", "--yes", "--skip-preview"]).unwrap();
    assert_eq!(cloud.all_resources().unwrap(), []);
}

/// Runs the commands that set the consents in a run's output, and returns them.
pub fn paste_consents(sandbox: &Sandbox, printed: &str) -> Vec<String> {
    let mut commands =
        Vec::from_iter(printed.lines().map(str::trim).filter(|it| it.starts_with("pulumi config set --path")));
    commands.sort_unstable();
    commands.dedup();
    for command in &commands {
        sandbox.succeed(&Vec::from_iter(command.split(' ').skip(1).map(|word| word.trim_matches('\'')))).unwrap();
    }
    commands.into_iter().map(str::to_owned).collect()
}

/// Runs `pulumi` until it succeeds, with the consents that each failure prints. Returns their commands.
#[track_caller]
pub fn run_with_consents(sandbox: &Sandbox, arguments: &[&str]) -> Vec<String> {
    let mut pasted = Vec::new();
    loop {
        let output = sandbox.run(arguments).unwrap();
        if output.ok {
            return pasted;
        }
        let commands = paste_consents(sandbox, &output.all());
        assert!(commands.iter().any(|command| !pasted.contains(command)), "no new consent in:\n{}", output.all());
        pasted.extend(commands);
        assert!(pasted.len() < 10, "each run asks for another consent: {pasted:#?}");
    }
}
