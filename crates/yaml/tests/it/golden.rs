//! Runs the cases in `tests/golden`. `UPDATE_GOLDEN=1` rewrites their expected transcripts.
//!
//! A case is a program, further files after `=== PATH` lines, and the transcript after `=== expected`.
//! Comments configure the run: `# preview`, `# env NAME`, `# config KEY=VALUE`, `# secret KEY=VALUE`,
//! and `# construct TYPE INPUTS`, which makes the program a component plugin.

use std::fs;
use std::path::Path;

use protocol::codec::{EncodeOptions, encode};
use protocol::pulumirpc as wire;
use protocol::pulumirpc::resource_provider_client::ResourceProviderClient;
use protocol::pulumirpc::run_plugin_response::Output;

use crate::host::{Host, assert_contains};

const EXPECTED: &str = "=== expected\n";

#[tokio::test]
#[allow(clippy::disallowed_methods, reason = "the environment configures the test")]
async fn programs_produce_their_golden_transcripts() {
    let mut differences = Vec::new();
    for entry in fs::read_dir(Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/golden")).unwrap() {
        let path = entry.unwrap().path();
        let content = fs::read_to_string(&path).unwrap().replace("\r\n", "\n");
        let (case, expected) = content.split_once(EXPECTED).unwrap_or((&content, ""));
        let actual = run(case, str::to_owned).await;
        let is_error_case = path.file_name().unwrap().to_string_lossy().starts_with("error-");
        assert!(!(is_error_case && actual.ends_with("succeeded\n")), "{} succeeded", path.display());
        let windows = run(case, |program| format!("\u{feff}{}", program.replace('\n', "\r\n"))).await;
        if windows != actual {
            differences.push(format!("{} with BOM and CRLF:\n{windows}", path.display()));
        }
        if std::env::var_os("UPDATE_GOLDEN").is_some() {
            fs::write(&path, [case, EXPECTED, &actual].concat()).unwrap();
        } else if actual != expected {
            differences.push(format!("{}:\n{actual}", path.display()));
        }
    }
    assert!(differences.is_empty(), "unexpected transcripts:\n{}", differences.join("\n"));
}

async fn run(case: &str, save: fn(&str) -> String) -> String {
    let directives = |prefix: &str| Vec::from_iter(case.lines().filter_map(|line| line.strip_prefix(prefix)));
    let pairs = |prefix| directives(prefix).into_iter().map(|pair| pair.split_once('=').unwrap());
    let mut host = Host::start(!directives("# preview").is_empty(), &directives("# env ")).await;
    host.request.config =
        pairs("# config ").chain(pairs("# secret ")).map(|(key, value)| (key.into(), value.into())).collect();
    host.request.config_secret_keys = pairs("# secret ").map(|(key, _)| key.into()).collect();
    let component = directives("# construct ").pop();
    let mut files = case.split("=== ");
    host.write(if component.is_some() { "PulumiPlugin.yaml" } else { "Pulumi.yaml" }, save(files.next().unwrap()));
    files.map(|file| file.split_once('\n').unwrap()).for_each(|(name, content)| host.write(name, content));
    match component.and_then(|directive| directive.split_once(' ')) {
        Some((token, inputs)) => construct(&host, token, inputs).await,
        None => host.run().await,
    }
}

#[tokio::test]
async fn component_warns_where_its_directory_differs_from_the_reference_hosts() {
    let host = Host::start(false, &[]).await;
    let outputs = "{cwd: '${pulumi.cwd}', root: '${pulumi.rootDirectory}', \
        both: {fn::readFile: both.txt}, theirs: {fn::readFile: theirs.txt}}";
    host.write("PulumiPlugin.yaml", format!("name: net\ncomponents: {{Peer: {{name: Other, outputs: {outputs}}}}}"));
    host.write("both.txt", "component");
    // The host runs in the parent directory, which stands for the program that uses the component.
    host.write("../both.txt", "program");
    host.write("../theirs.txt", "program");
    let transcript = construct(&host, "net:index:Peer", "{}").await;
    assert_contains(&transcript, &["it is the directory of the using program", "it is empty", "`name` has no effect"]);
    assert_contains(&transcript, &["both = \"component\"", "theirs = \"program\""]);
    assert_eq!(transcript.matches("this reads the component's file").count(), 1, "{transcript}");
}

async fn construct(host: &Host, token: &str, inputs: &str) -> String {
    let run = host.request.clone();
    let plugin = wire::RunPluginRequest { info: run.info, loader_target: run.loader_target };
    let mut output = host.client().run_plugin(plugin).await.unwrap().into_inner();
    let port = match output.message().await.unwrap().unwrap().output.unwrap() {
        Output::Stdout(port) => String::from_utf8_lossy(&port).trim().to_owned(),
        Output::Stderr(errors) => return String::from_utf8_lossy(&errors).into_owned(),
        Output::Exitcode(code) => panic!("the plugin exited with {code}"),
    };
    let mut provider = ResourceProviderClient::connect(format!("http://127.0.0.1:{port}")).await.unwrap();
    let schema = provider.get_schema(wire::GetSchemaRequest::default()).await.unwrap().into_inner().schema;
    let request = wire::ConstructRequest {
        r#type: token.into(),
        name: "west".into(),
        inputs: Some(encode(value::json::parse(inputs.as_bytes()).unwrap().as_object().unwrap(), EncodeOptions::KEEP)),
        config: run.config,
        project: run.project,
        monitor_endpoint: run.monitor_address,
        ..Default::default()
    };
    let result = match provider.construct(request).await {
        Ok(_) => format!("schema {:#}", serde_json::from_slice::<serde_json::Value>(&schema).unwrap()),
        Err(status) => status.message().to_owned(),
    };
    format!("{}{result}\n", host.engine.take_transcript())
}
