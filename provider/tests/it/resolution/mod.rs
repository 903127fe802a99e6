//! Runs each row of `cases.yaml` against the provider process, with its own environment, home directory and mock of AWS.
#![cfg(unix)]

use std::collections::BTreeMap;
use std::path::Path;
use std::process::Stdio;

use protocol::codec::{EncodeOptions, encode};
use protocol::pulumirpc::resource_provider_client::ResourceProviderClient;
use protocol::pulumirpc::{CheckRequest, ConfigureRequest, DiffRequest, ReadRequest};
use serde::Deserialize;
use serde_json::Value as Json;
use tokio::io::{AsyncBufReadExt as _, BufReader};
use tokio::process::{Child, Command};
use tonic::Status;

use mock::Mock;

mod mock;
mod sessions;

const FIXTURES: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/fixtures/resolution");

/// Every request reaches the mock, directly or because it is the proxy.
const ENVIRONMENT: [(&str, &str); 9] = [
    ("PATH", "/usr/bin:/bin"),
    ("HOME", "$HOME"),
    ("AWS_REGION", "us-east-1"),
    ("AWS_ENDPOINT_URL", "http://$MOCK"),
    ("AWS_EC2_METADATA_SERVICE_ENDPOINT", "http://$MOCK"),
    ("HTTP_PROXY", "http://$MOCK"),
    ("HTTPS_PROXY", "http://$MOCK"),
    ("PULUMI_AWS_NATIVE_JOURNAL", "off"),
    ("PULUMI_AWS_NATIVE_RPC_LOG", "-"),
];

type Settings = BTreeMap<String, Json>;

#[derive(Deserialize)]
struct Table {
    files: BTreeMap<String, String>,
    cases: BTreeMap<String, Case>,
}

/// A row; `cases.yaml` describes the fields.
#[derive(Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
struct Case {
    env: BTreeMap<String, String>,
    files: BTreeMap<String, String>,
    encoding: Option<String>,
    certificate: Option<String>,
    settings: Settings,
    old_settings: Option<Settings>,
    signer: Option<String>,
    error: Option<String>,
    warning: Option<String>,
    shows: Vec<String>,
    omits: Vec<String>,
}

#[tokio::test]
async fn credentials_files_certificates_proxies_and_endpoints_resolve_as_in_go() {
    let table: Table =
        serde_saphyr::from_str(&std::fs::read_to_string(format!("{FIXTURES}/cases.yaml")).unwrap()).unwrap();
    assert!(!table.cases.is_empty());
    let mut failures = Vec::new();
    for (name, case) in &table.cases {
        failures.extend(run(case, &table.files).await.into_iter().map(|problem| format!("{name}: {problem}")));
    }
    assert!(failures.is_empty(), "{}", failures.join("\n"));
}

/// Returns the expectations that `case` does not meet.
async fn run(case: &Case, default_files: &BTreeMap<String, String>) -> Vec<String> {
    let home = tempfile::tempdir().unwrap();
    let mock = Mock::start(case.certificate.as_deref().unwrap_or("server")).await;
    let engine = Mock::start("server").await;
    let expand = |text: &str| {
        text.replace("$MOCK", &mock.address)
            .replace("$HOME", home.path().to_str().unwrap())
            .replace("$FIXTURES", FIXTURES)
            .replace("$ROLE", "arn:aws:iam::111122223333:role")
            .replace("$KEYS", "aws_secret_access_key = canary\naws_access_key_id =")
            .replace("$PRIVATE_KEY", &Json::from(include_str!("../../fixtures/resolution/key.pem")).to_string())
    };
    for (path, text) in default_files.iter().chain(&case.files) {
        write(&home.path().join(path), &expand(text), case.encoding.as_deref());
    }
    let provider = Provider::start(case, home.path(), &engine, expand).await;
    let error = call(&provider.port, case, expand).await.err().map(|status| status.message().to_owned());
    let log = provider.stop().await;

    let requests = mock.requests.lock().unwrap();
    let signer = requests.iter().find(|request| request.contains(".GetResource")).map(|request| mock::signer(request));
    let warnings: Vec<_> = log.lines().filter(|line| line.contains("\"warning\"")).collect();
    let matches = |expected: &Option<String>, found: Option<&str>| match (expected, found) {
        (Some(expected), Some(found)) => found.contains(&expand(expected)),
        (expected, found) => expected.is_none() && found.is_none(),
    };
    let output = format!("{}\n{log}", requests.join("\n"));
    let mut checks = vec![
        (signer == case.signer.as_deref(), format!("signed by {signer:?}")),
        (matches(&case.error, error.as_deref()), format!("error {error:?}")),
        (warnings.len() < 2 && matches(&case.warning, warnings.first().copied()), format!("warnings {warnings:?}")),
        (!format!("{log}{error:?}").contains("canary"), format!("leaked a secret: {log} {error:?}")),
    ];
    checks.extend(case.shows.iter().map(|part| (output.contains(&expand(part)), format!("no {part:?} in {output}"))));
    checks.extend(case.omits.iter().map(|part| (!output.contains(&expand(part)), format!("{part:?} in {output}"))));
    checks.into_iter().filter_map(|(passed, problem)| (!passed).then_some(problem)).collect()
}

/// A provider process with the environment of a case.
struct Provider {
    child: Child,
    port: String,
    log: tempfile::NamedTempFile,
}

impl Provider {
    async fn start(case: &Case, home: &Path, engine: &Mock, expand: impl Fn(&str) -> String) -> Self {
        let mut command = Command::new(env!("CARGO_BIN_EXE_pulumi-resource-aws-native"));
        command.arg(&engine.address).env_clear().current_dir(home);
        for (name, value) in ENVIRONMENT.into_iter().chain(case.env.iter().map(|(name, value)| (&**name, &**value))) {
            if value == "unset" {
                command.env_remove(name)
            } else {
                command.env(name, expand(value))
            };
        }
        let log = tempfile::NamedTempFile::new().unwrap();
        let mut child =
            command.stdout(Stdio::piped()).stderr(log.reopen().unwrap()).kill_on_drop(true).spawn().unwrap();
        let port = BufReader::new(child.stdout.take().unwrap()).lines().next_line().await.unwrap().unwrap();
        Self { child, port, log }
    }

    /// Ends the process, and returns its standard error.
    async fn stop(mut self) -> String {
        self.child.kill().await.unwrap();
        std::fs::read_to_string(self.log.path()).unwrap()
    }
}

/// Configures the provider as the engine does, and reads one resource.
async fn call(port: &str, case: &Case, expand: impl Fn(&str) -> String) -> Result<(), Status> {
    let wire = |settings: &Settings| {
        let json = serde_json::from_str(&expand(&serde_json::to_string(settings).unwrap())).unwrap();
        Some(encode(value::json::from_json(&json).as_object().unwrap(), EncodeOptions::KEEP))
    };
    let mut client = ResourceProviderClient::connect(format!("http://127.0.0.1:{port}")).await.unwrap();
    let news = wire(&case.settings);
    let checked = client.check_config(CheckRequest { news: news.clone(), ..Default::default() }).await?;
    if let Some(failure) = checked.into_inner().failures.pop() {
        return Err(Status::invalid_argument(failure.reason));
    }
    if let Some(olds) = &case.old_settings {
        client.diff_config(DiffRequest { olds: wire(olds), news: news.clone(), ..Default::default() }).await?;
    }
    client.configure(ConfigureRequest { args: news, ..Default::default() }).await?;
    let urn = "urn:pulumi:dev::p::aws-native:logs:LogGroup::a".to_owned();
    client.read(ReadRequest { urn, id: "a".to_owned(), ..Default::default() }).await.map(drop)
}

fn write(path: &Path, text: &str, encoding: Option<&str>) {
    let marked = format!("\u{feff}{}", text.replace('\n', "\r\n"));
    let bytes = match encoding {
        None => text.as_bytes().to_vec(),
        Some("utf-8-bom") => marked.into_bytes(),
        Some("utf-16le") => marked.encode_utf16().flat_map(u16::to_le_bytes).collect(),
        Some("utf-16be") => marked.encode_utf16().flat_map(u16::to_be_bytes).collect(),
        Some("latin-1") => text.chars().map(|character| u8::try_from(character).unwrap()).collect(),
        Some(other) => unreachable!("unknown encoding {other}"),
    };
    std::fs::create_dir_all(path.parent().unwrap()).unwrap();
    std::fs::write(path, bytes).unwrap();
}
