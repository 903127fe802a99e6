//! Schemas in the formats and layouts of AWS's tools and of vendors' repositories.

use serde_json::{Value as Json, json};
use tests::scenarios::package::MONITOR;

use super::parameterize::{SCHEMA, archive, load_files};
use crate::support::{Provider, assert_error};

const ARN: &str = "arn:aws:cloudformation:eu-west-1:111122223333:type/resource/Acme-Status-Monitor/00000001";
const HOOK: &str = r#"{"typeName": "Acme::Status::Guard", "handlers": {"preCreate": {"targetNames": []}}}"#;

fn response(schema: impl Into<Json>) -> Json {
    json!({"Arn": ARN, "Type": "RESOURCE", "TypeName": MONITOR, "Schema": schema.into(), "Visibility": "PRIVATE"})
}

fn settings(type_name: &str) -> String {
    json!({"artifact_type": "RESOURCE", "typeName": type_name, "language": "typescript"}).to_string()
}

fn utf16(text: &str, unit: fn(u16) -> [u8; 2]) -> Vec<u8> {
    text.replace('\n', "\r\n").encode_utf16().flat_map(unit).collect()
}

#[tokio::test]
async fn saved_describe_type_response_is_read() {
    let (_cloud, provider) = Provider::on_emulator(json!({})).await;
    let load = async |content: &[u8]| load_files(&provider, "store.json", &[("store.json", content)]).await;
    let schema = SCHEMA.replace("a fictional vendor", "Zoë’s shop");
    let (expected, saved) = (load(schema.as_bytes()).await.unwrap(), format!("{:#}\n", response(&*schema)));
    let indented = schema.lines().map(|line| format!("  {line}\n")).collect::<String>();
    let windows_1252: Vec<u8> =
        saved.chars().map(|character| if character == '’' { 0x92 } else { character as u8 }).collect();
    for (format, content) in [
        ("JSON", saved.clone().into_bytes()),
        ("parsed schema", response(serde_json::from_str::<Json>(&schema).unwrap()).to_string().into()),
        ("--query Schema", json!(schema).to_string().into()),
        ("--output yaml", format!("Arn: {ARN}\nSchema: |\n{indented}Type: RESOURCE\n").into()),
        ("--output text", format!("{ARN}\tLIVE\tA monitor\t{schema}\tRESOURCE\t{MONITOR}\n").into()),
        ("list", json!([response(HOOK), response(&*schema)]).to_string().into()),
        ("appended", format!("{:#}\n{saved}", response(HOOK)).into()),
        ("UTF-8 with a mark", format!("\u{feff}{saved}").into()),
        ("UTF-16LE", utf16(&format!("\u{feff}{saved}"), u16::to_le_bytes)),
        ("UTF-16BE", utf16(&format!("\u{feff}{saved}"), u16::to_be_bytes)),
    ] {
        assert!(load(&content).await.unwrap_or_else(|error| panic!("{format}: {error}")) == expected, "{format}");
    }
    assert_error(load(&windows_1252).await, "store.json: the file is not UTF-8; save it as UTF-8");
    for (content, cause) in [
        (response(HOOK).to_string(), "describes a hook or module"),
        (json!({"typeName": "Acme::Status::Site::MODULE"}).to_string(), "describes a hook or module"),
        (json!({"TypeSummaries": [{"TypeName": MONITOR}]}).to_string(), "which is not a resource schema"),
        (response(&schema[..300]).to_string(), "store.json: the schema is not valid JSON"),
    ] {
        assert_error(load(content.as_bytes()).await, cause);
    }
}

#[tokio::test]
async fn handler_projects_and_their_archives_are_read() {
    let (_cloud, provider) = Provider::on_emulator(json!({})).await;
    let expected = load_files(&provider, "", &[("a.json", SCHEMA.as_bytes())]).await.unwrap();
    let (monitor, guard) = (settings(MONITOR), settings("Acme::Status::Guard"));
    let clutter = [
        (".rpdk-config", monitor.as_str()),
        ("tsconfig.build.json", "{ // a comment\n}"),
        ("inputs/inputs_1_create.json", r#"{"properties": {{Export}} }"#),
        ("target/classes/acme-status-monitor.json", SCHEMA),
        ("src/test/resources/events.json", "[]"),
    ];
    let with = |name| clutter.into_iter().chain([(name, SCHEMA)]).map(|(name, text)| (name, text.as_bytes())).collect();
    let (project, submitted): (Vec<_>, Vec<_>) = (with("acme-status-monitor.json"), with("schema.json"));
    let package = archive(&submitted);
    let nested: Vec<_> = project.iter().map(|(name, _)| format!("resources/monitor/{name}")).collect();
    let mut repository: Vec<_> = nested.iter().zip(&project).map(|(name, (_, content))| (&**name, *content)).collect();
    repository.extend([
        ("tsconfig.json", b"{ // a comment\n}".as_slice()),
        ("hooks/guard/.rpdk-config", guard.as_bytes()),
        ("hooks/guard/acme-status-guard.json", HOOK.as_bytes()),
        ("node_modules/copy/.rpdk-config", monitor.as_bytes()),
        ("node_modules/copy/schema.json", SCHEMA.as_bytes()),
    ]);
    let windows: Vec<_> = repository.iter().map(|(name, _)| name.replace('/', "\\")).collect();
    let windows: Vec<_> = windows.iter().zip(&repository).map(|(name, (_, content))| (&**name, *content)).collect();
    let (download, compressed) = (archive(&repository), archive(&windows));
    for (layout, path, files) in [
        ("project", "", &project[..]),
        ("unpacked package", "", &submitted),
        ("package", "a.zip", &[("a.zip", &package[..])]),
        ("package without an extension", "handler", &[("handler", &package[..])]),
        ("folder of packages", "", &[("a.zip", &package[..])]),
        ("archive of a build folder", "a.zip", &[("a.zip", &archive(&[("build/a.json", SCHEMA.as_bytes())])[..])]),
        ("repository", "", &repository),
        ("archive of a repository", "a.zip", &[("a.zip", &download[..])]),
        ("Compress-Archive", "a.zip", &[("a.zip", &compressed[..])]),
    ] {
        let package = load_files(&provider, path, files).await.unwrap_or_else(|error| panic!("{layout}: {error}"));
        assert!(package == expected, "{layout}");
    }
}

#[tokio::test]
async fn reference_into_the_remote_section_gives_its_type() {
    let (_cloud, provider) = Provider::on_emulator(json!({})).await;
    let owner = json!({"type": "object", "properties": {"Team": {"type": "string"}}, "additionalProperties": false});
    let (mut local, mut remote): (Json, Json) = (SCHEMA.parse().unwrap(), SCHEMA.parse().unwrap());
    local["properties"]["Steward"] = json!({"$ref": "#/definitions/Steward"});
    local["definitions"]["Steward"] = owner.clone();
    remote["properties"]["Steward"] = json!({"$ref": "#/remote/schema0/definitions/Steward"});
    remote["remote"] = json!({"schema0": {"$comment": "file:///common.json", "definitions": {"Steward": owner}}});
    let load = async |schema: Json| load_files(&provider, "", &[("a.json", schema.to_string().as_bytes())]).await;
    let (local, remote) = (load(local).await.unwrap(), load(remote).await.unwrap());
    assert!(remote["types"].as_object().unwrap().keys().any(|token| token.ends_with("Steward")));
    assert_eq!((&remote["types"], &remote["resources"]), (&local["types"], &local["resources"]));
}
