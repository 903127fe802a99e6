//! Calls Parameterize on a provider process.

use std::fs;
use std::io::{Cursor, Write as _};

use base64::prelude::{BASE64_STANDARD, Engine as _};
use protocol::pulumirpc as rpc;
use protocol::pulumirpc::parameterize_request::{Parameters, ParametersArgs, ParametersValue};
use serde_json::{Value as Json, json};
use tests::harness::binaries::repository;
use tests::harness::cloud::Cloud;
use tests::scenarios::package::MONITOR;
use tonic::Status;

use crate::support::{Provider, assert_error};

pub(super) const SCHEMA: &str = include_str!("../../../../examples/package/schemas/acme-status-monitor.json");
const HEADER: &[u8] = b"cfn-schemas/1\n";

/// Returns the package schema.
async fn load(provider: &Provider, parameters: Parameters) -> Result<Json, Status> {
    let request = rpc::ParameterizeRequest { parameters: Some(parameters) };
    let package = provider.client().parameterize(request).await?.into_inner();
    let request =
        rpc::GetSchemaRequest { subpackage_name: package.name, subpackage_version: package.version, version: 0 };
    Ok(serde_json::from_slice(&provider.client().get_schema(request).await?.into_inner().schema).unwrap())
}

fn arguments(arguments: &[&str]) -> Parameters {
    Parameters::Args(ParametersArgs { args: arguments.iter().map(|&argument| argument.to_owned()).collect() })
}

fn value(version: &str, value: Vec<u8>) -> Parameters {
    Parameters::Value(ParametersValue { name: "acme".to_owned(), version: version.to_owned(), value: value.into() })
}

/// Writes `files` to a folder and loads `path` in it.
pub(super) async fn load_files(provider: &Provider, path: &str, files: &[(&str, &[u8])]) -> Result<Json, Status> {
    let folder = tempfile::tempdir().unwrap();
    for (name, content) in files {
        let file = folder.path().join(name);
        fs::create_dir_all(file.parent().unwrap()).unwrap();
        fs::write(file, content).unwrap();
    }
    load(provider, arguments(&["--name", "acme", folder.path().join(path).to_str().unwrap()])).await
}

pub(super) fn archive(files: &[(&str, &[u8])]) -> Vec<u8> {
    let mut writer = zip::ZipWriter::new(Cursor::new(Vec::new()));
    for (name, content) in files {
        writer.start_file(*name, zip::write::SimpleFileOptions::default()).unwrap();
        writer.write_all(content).unwrap();
    }
    writer.finish().unwrap().into_inner()
}

#[tokio::test]
async fn every_source_gives_the_same_package() {
    let cloud = Cloud::with_schemas(&repository().join("examples/package/schemas")).unwrap();
    let provider = Provider::start_with(cloud.url(), json!({}), &[]).await;
    let package =
        load(&provider, arguments(&["--name", "acme", "--type", MONITOR, "--region", "eu-west-1"])).await.unwrap();
    assert_eq!(Vec::from_iter(package["resources"].as_object().unwrap().keys()), ["acme:acmestatus:Monitor"]);
    assert!(!package.to_string().contains("aws-native:"), "{package}");

    let windows = format!("\u{feff}{}", SCHEMA.replace('\n', "\r\n"));
    let files: [(&str, &[u8]); 4] = [
        ("schema.json", windows.as_bytes()),
        ("configuration-schema.json", br#"{"typeName": "Acme::Status::Monitor", "properties": {}}"#),
        ("inputs_1_create.json", br#"{"Name": "shop"}"#),
        ("._schema.json", b"\0\x05"),
    ];
    assert_eq!(load_files(&provider, "schema.json", &files).await.unwrap(), package);
    assert_eq!(load_files(&provider, "", &files).await.unwrap(), package);
    assert_eq!(load_files(&provider, "a.zip", &[("a.zip", &archive(&files))]).await.unwrap(), package);
    let parameter = BASE64_STANDARD.decode(package["parameterization"]["parameter"].as_str().unwrap()).unwrap();
    assert_eq!(load(&provider, value(package["version"].as_str().unwrap(), parameter)).await.unwrap(), package);
}

#[tokio::test]
async fn check_uses_the_package_schema_even_for_a_built_in_type() {
    let (_cloud, provider) = Provider::on_emulator(json!({"strictValidation": true})).await;
    load_files(&provider, "", &[("a.json", SCHEMA.replace(MONITOR, "AWS::SQS::Queue").as_bytes())]).await.unwrap();
    let check = async |token, inputs| provider.resource_of("acme", token).check(&json!({}), &inputs).await;
    let checked = check("sqs:Queue", json!({"targetUrl": "https://a"})).await.unwrap();
    assert!(checked["name"].as_str().unwrap().starts_with("thing-"), "{checked}");
    assert_error(check("sqs:Queue", json!({"targetUrl": "ftp://a"})).await, "does not match the pattern");
    assert_error(check("s3:Bucket", json!({})).await, "`pulumi package add` again");
}

#[tokio::test]
async fn bad_schemas_are_reported_by_file() {
    let (_cloud, provider) = Provider::on_emulator(json!({})).await;
    let other = |from, to| SCHEMA.replace("::Monitor", "::Probe").replace(from, to).into_bytes();
    for (content, expected) in [
        (SCHEMA[..200].into(), "the schema is not valid JSON"),
        (b"[]".into(), "not an object"),
        (b"\xff\xfe{\0\0\xd8".into(), "save it as UTF-8"),
        (b"\r\n".into(), "the file is empty"),
        (b"[".repeat(100_000), "nests deeper"),
        (b" ".repeat(16 << 20), "exceed 16 MiB"),
        (SCHEMA.into(), "a.json describes the same type"),
        (other("Probe", "MONITOR"), "already"),
        (other("typeName", "name"), "typeName"),
        (other("\"integer\"", "7"), "#/properties/IntervalSeconds"),
        (other("handlers", "unused"), "Acme::Status::Probe: not provisionable: no create, read, delete handler"),
        (other("primaryIdentifier", "unused"), "there is no primaryIdentifier"),
        (other("Severity", "a-b"), "rename it in the file"),
        (other("Probe", "2FA"), "cannot start with a digit"),
    ] {
        let result = load_files(&provider, "", &[("a.json", SCHEMA.as_bytes()), ("b.json", &content)]).await;
        let file = if expected == "already" { "a.json: " } else { "b.json: " };
        assert_error::<()>(Err(assert_error(result, expected)), file);
    }
    assert_error(load_files(&provider, "", &[]).await, "contains no resource schema");
    assert_error(load_files(&provider, "absent.json", &[]).await, "absent.json: ");
    assert_error(load_files(&provider, "a.zip", &[("a.zip", b"PK")]).await, "a.zip: invalid Zip");
    load_files(&provider, "", &[("a.json", SCHEMA.as_bytes())]).await.unwrap();
}

#[tokio::test]
async fn bad_arguments_and_values_are_rejected() {
    let (_cloud, provider) = Provider::on_emulator(json!({})).await;
    for name in ["", "Acme", "a:b", "../a", "1a", "a-", "a_b", "é", &"a".repeat(65)] {
        assert_error(load(&provider, arguments(&["--name", name, "."])).await, "invalid package name");
    }
    let compressed = |json: &[u8]| value("1.0.0", [HEADER, &zstd::bulk::compress(json, 1).unwrap()].concat());
    for (parameters, expected) in [
        (arguments(&[]), "Usage: pulumi package add aws-native@VERSION -- --name"),
        (arguments(&["--name", "aws-native", "."]), "is reserved"),
        (arguments(&["--name", "a", "--version", "1", "."]), "invalid package version"),
        (arguments(&["--name", "a", "--type", "Acme"]), "Vendor::Service::Thing"),
        (arguments(&["--name", "a", "--type", MONITOR]), "failed to get the schema of Acme::Status::Monitor"),
        (value("1.0.0", Vec::new()), "package acme: the parameter has an unknown format"),
        (value("1.0.0", b"cfn-schemas/2\n".into()), "unknown format"),
        (value("1.0.0", [HEADER, b"x"].concat()), "corrupt"),
        (value("1.0.0", HEADER.repeat(100_000)), "exceed 1 MiB"),
        (compressed(&b" ".repeat(17 << 20)), "package acme: the schemas exceed 16 MiB"),
        (compressed(b"{}"), "corrupt"),
        (compressed(b"[7]"), "not an object"),
    ] {
        assert_error(load(&provider, parameters).await, expected);
    }
}

#[tokio::test]
async fn get_schema_serves_the_requested_version() {
    let (_cloud, provider) = Provider::on_emulator(json!({})).await;
    for (version, resource) in [("1.0.0", "::Monitor"), ("2.0.0", "::Probe")] {
        let json = format!("[{}]", SCHEMA.replace("::Monitor", resource));
        let parameter = [HEADER, &zstd::bulk::compress(json.as_bytes(), 1).unwrap()].concat();
        load(&provider, value(version, parameter)).await.unwrap();
    }
    let get = async |name: &str, version: &str| {
        let request =
            rpc::GetSchemaRequest { subpackage_name: name.into(), subpackage_version: version.into(), version: 0 };
        let schema: Json =
            serde_json::from_slice(&provider.client().get_schema(request).await?.get_ref().schema).unwrap();
        Ok::<_, Status>(format!(
            "{} {}",
            schema["version"],
            schema["resources"].as_object().unwrap().keys().next().unwrap()
        ))
    };
    assert_eq!(get("acme", "1.0.0").await.unwrap(), r#""1.0.0" acme:acmestatus:Monitor"#);
    for (name, version) in [("acme", "2.0.0"), ("acme", ""), ("", "")] {
        assert_eq!(get(name, version).await.unwrap(), r#""2.0.0" acme:acmestatus:Probe"#);
    }
    assert_error(get("acme", "3.0.0").await, "only in 1.0.0, 2.0.0");
    assert_error(get("other", "1.0.0").await, "is not loaded");
    // A type that has left the package can still be deleted.
    provider
        .resource_of("acme", "acmestatus:Monitor")
        .check(&json!({}), &json!({"targetUrl": "https://a"}))
        .await
        .unwrap();

    provider.client().cancel(()).await.unwrap();
    provider.client().handshake(rpc::ProviderHandshakeRequest::default()).await.unwrap();
    assert_error(get("acme", "1.0.0").await, "is not loaded");
}

#[tokio::test]
async fn extension_from_the_state_does_not_displace_the_one_in_use() {
    let (_cloud, provider) = Provider::on_emulator(json!({})).await;
    let extension = |version, property| {
        let json = format!("[{}]", SCHEMA.replace("IntervalSeconds", property));
        value(version, [b"cfn-extension/1\n", &zstd::bulk::compress(json.as_bytes(), 1).unwrap()[..]].concat())
    };
    let monitor = provider.resource_of("acme", "acmestatus:Monitor");
    let inputs = json!({"targetUrl": "https://a", "period": 60});
    // A refresh loads the state's version first, and a deletion loads it later.
    load(&provider, extension("1.0.0", "Interval")).await.unwrap();
    load(&provider, extension("2.0.0", "Period")).await.unwrap();
    monitor.check(&json!({}), &inputs).await.unwrap();
    load(&provider, extension("1.1.0", "Interval")).await.unwrap();
    monitor.check(&json!({}), &inputs).await.unwrap();
    assert_error(monitor.check(&json!({}), &json!({"targetUrl": "https://a", "interval": 60})).await, "interval");
}

/// Never regenerate these files: users' stacks store such parameters, and their programs use these names.
#[tokio::test]
async fn stored_parameter_keeps_its_names_and_types() {
    let read = |file| fs::read(repository().join("tests/states/package-format-1").join(file)).unwrap();
    let (_cloud, provider) = Provider::on_emulator(json!({})).await;
    let package = load(&provider, value("1.0.0", read("parameter.bin"))).await.unwrap();
    let expected = String::from_utf8(read("api.tsv")).unwrap();
    assert!(expected.lines().count() > 50);
    for (pointer, json) in expected.lines().map(|line| line.split_once('\t').unwrap()) {
        assert_eq!(package.pointer(pointer), Some(&serde_json::from_str(json).unwrap()), "{pointer}");
    }
}
