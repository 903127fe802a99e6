//! Schema sources: layering, reports, regional availability and reloading.

use crate::support;
use crate::support::is_recursive;
use crate::support::stale::assert_few_stale;

use emulator::{Admin, Emulator, EmulatorError, Options, SchemaSource, Size, check_schemas};
use serde_json::{Value, json};
use std::path::{Path, PathBuf};
use support::Client;

fn options(switches: &[(&str, &str)]) -> Options {
    let mut options = Options::default();
    for (name, value) in switches {
        options.switches.set(name, value).unwrap();
    }
    options
}

fn start(source: SchemaSource, switches: &[(&str, &str)]) -> Result<Client, EmulatorError> {
    let emulator = Emulator::builder().schemas(source).options(options(switches)).start_blocking()?;
    Ok(Client { emulator, account: "123456789012", region: "eu-west-1" })
}

fn schema(type_name: &str, extra: Value) -> Value {
    let mut schema = json!({
        "typeName": type_name,
        "properties": {"Name": {"type": "string"}, "Note": {"type": "string"}},
        "additionalProperties": false,
        "primaryIdentifier": ["/properties/Name"],
        "handlers": {"create": {}, "read": {}, "update": {}, "delete": {}, "list": {}},
    });
    schema.as_object_mut().unwrap().extend(extra.as_object().unwrap().clone());
    schema
}

fn write(folder: &Path, file: &str, text: impl ToString) -> PathBuf {
    let path = folder.join(file);
    std::fs::create_dir_all(path.parent().unwrap()).unwrap();
    std::fs::write(&path, text.to_string()).unwrap();
    path
}

fn zipped(folder: &Path, file: &str, entries: &[(&str, Vec<u8>)]) -> PathBuf {
    use std::io::Write;
    let path = folder.join(file);
    let mut archive = zip::ZipWriter::new(std::fs::File::create(&path).unwrap());
    for (name, bytes) in entries {
        let plain = zip::write::SimpleFileOptions::default().compression_method(zip::CompressionMethod::Stored);
        archive.start_file(*name, plain).unwrap();
        archive.write_all(bytes).unwrap();
    }
    archive.finish().unwrap();
    path
}

fn title(admin: &Admin, type_name: &str) -> Value {
    admin.schema(type_name).unwrap()["title"].clone()
}

#[test]
fn later_sources_override_earlier_ones() {
    let location = tempfile::tempdir().unwrap();
    let root = |name: &str| location.path().join(name);
    // As Windows PowerShell saves it.
    let one = format!("\u{feff}{}\r\n", schema("Org::Own::One", json!({"title": "first"})));
    let path = write(&root("first"), "deep/er/one.json", "");
    std::fs::write(path, Vec::from_iter(one.encode_utf16().flat_map(u16::to_le_bytes))).unwrap();
    write(&root("first"), "two.json", schema("Org::Own::Two", json!({"title": "first"})));
    write(&root("first"), "notes.txt", "not looked at");
    std::fs::write(root("first").join("latin.json"), b"{\"typeName\": \"\xe9\"}").unwrap();
    let two = schema("Org::Own::Two", json!({"title": "zip"})).to_string().into_bytes();
    let zip = zipped(location.path(), "second.zip", &[("x/two.json", two), ("bad.json", b"{".to_vec())]);
    let three = write(location.path(), "three.json", schema("Org::Own::Two", json!({"title": "file"})));
    let layers = SchemaSource::of_paths(vec![root("first"), zip, three]);
    let client = start(layers.clone(), &[]).unwrap();
    let admin = client.emulator.admin();
    assert_eq!((title(&admin, "Org::Own::One"), title(&admin, "Org::Own::Two")), (json!("first"), json!("file")));
    let page = client.send("GET", "/_emu/schemas", "", "").json();
    assert_eq!(page["types"], json!(["Org::Own::One", "Org::Own::Two"]));
    assert_eq!(page["replacedTypes"], json!(["Org::Own::Two", "Org::Own::Two"]));
    let skipped = page["skippedFiles"].as_array().unwrap();
    assert_eq!(skipped.len(), 2, "{skipped:?}");
    assert!(skipped[0]["reason"].as_str().unwrap().starts_with("it is not UTF-8"), "{skipped:?}");
    // Override an embedded type.
    let mine = schema("AWS::SQS::Queue", json!({"title": "mine"})).to_string();
    let layers = SchemaSource::Layers(vec![SchemaSource::Embedded, SchemaSource::Texts(vec![mine])]);
    let client = start(layers, &[]).unwrap();
    assert_eq!(title(&client.emulator.admin(), "AWS::SQS::Queue"), "mine");
    assert!(client.emulator.type_count() > 1_700);
}

#[test]
fn unreadable_sources_are_reported_with_their_location() {
    let location = tempfile::tempdir().unwrap();
    let error = |source: SchemaSource| check_schemas(&source).unwrap_err().to_string();
    let path = |path: PathBuf| SchemaSource::Path(path);
    assert!(error(path(location.path().join("none"))).contains("none: "));
    let only = write(location.path(), "only.json", "{\"typeName\": 5}");
    let text = error(path(only));
    assert!(text.contains("no resource type schema found; ") && text.contains("line 1 column 14"), "{text}");
    assert!(error(path(write(location.path(), "what", "plain text"))).contains("expected a directory, .zip archive"));
    assert!(error(path(write(location.path(), "half.zip", "PK\u{3}\u{4}"))).contains("half.zip: "));
    let folder = location.path().join("twice");
    write(&folder, "a.json", schema("Org::Own::Cat", json!({})));
    write(&folder, "sub/b.json", schema("Org::Own::Cat", json!({})));
    let text = error(path(folder));
    assert!(text.starts_with("Org::Own::Cat is defined twice in ") && text.contains("a.json and "), "{text}");
}

#[test]
fn types_have_reports_and_strict_mode_rejects_warnings() {
    let broken = schema(
        "Org::Own::Broken",
        json!({
            "properties": {"Name": {"type": "string", "pattern": "("}, "Ref": {"$ref": "#/definitions/None"}, "pattern": {"type": "string"}},
            "readOnlyProperties": ["/properties/Missing", "/definitions/X/Y"],
            "propertyTransform": {"/properties/Name": "$lowercase(", "/properties/Ref": "Ref"},
        }),
    );
    let sound = schema("Org::Own::Sound", json!({"propertyTransform": {"/properties/Note": "$lowercase(Note)"}}));
    let strings = SchemaSource::Texts(vec![broken.to_string(), sound.to_string()]);
    let client = start(strings.clone(), &[]).unwrap();
    let details = client.send("GET", "/_emu/schemas?details=on", "", "").json()["details"].clone();
    let sound = &details["Org::Own::Sound"];
    assert_eq!(sound["handlers"], json!(["CREATE", "READ", "UPDATE", "DELETE", "LIST"]));
    assert_eq!((&sound["identifier"], &sound["transforms"]), (&json!(["/properties/Name"]), &json!(1)));
    assert_eq!(sound["pointerProblems"], json!([]));
    let broken = &details["Org::Own::Broken"];
    assert_eq!(
        broken["pointerProblems"],
        json!([
            "readOnlyProperties: /properties/Missing does not resolve to a property",
            "readOnlyProperties: /definitions/X/Y is not a property path",
            "/properties/Ref/$ref does not resolve: \"#/definitions/None\"",
        ])
    );
    assert_eq!(
        broken["patternProblems"],
        json!(["/properties/Name/pattern is ignored because it does not compile: ("])
    );
    assert_eq!(
        broken["transformProblems"],
        json!(["propertyTransform of /properties/Name cannot be read: unexpected end of expression"])
    );
    let one = client.send("GET", "/_emu/schemas/Org::Own::Sound", "", "").json();
    assert_eq!((&one["report"], &one["schema"]["typeName"]), (sound, &json!("Org::Own::Sound")));
    assert_eq!(client.send("GET", "/_emu/schemas/Org::Own::None", "", "").status, 404);
    // Outside strict mode, a type with warnings still works.
    assert_eq!(client.create("Org::Own::Broken", &json!({"Name": "n"}))["OperationStatus"], "SUCCESS");
    let rejected = start(strings, &[("strict-schemas", "on")]).err().unwrap();
    assert_eq!(rejected.exit_code(), 5);
    assert!(rejected.to_string().contains("Org::Own::Broken: readOnlyProperties: /properties/Missing"), "{rejected}");
    let clean = SchemaSource::Texts(vec![schema("Org::Own::Cat", json!({})).to_string()]);
    assert!(start(clean, &[("strict-schemas", "on")]).is_ok());
}

#[test]
fn embedded_schemas_have_few_problems() {
    let report = check_schemas(&SchemaSource::Embedded).expect("run `make generate` first");
    let of = |part: &str| report.warnings.iter().filter(|warning| warning.contains(part)).count();
    // AWS publishes `$uppercase(.)` for this property, which is not valid JSONata.
    let is_unexpected =
        |warning: &&String| warning.contains("propertyTransform of") && !warning.contains("/Cache/Modes/");
    assert_few_stale(&report.warnings.iter().filter(is_unexpected).collect::<Vec<_>>(), report.types);
    assert!(of("does not compile") * 300 < report.types, "{report}");
    assert!(report.warnings.len() * 10 < report.types, "{report}");
}

#[test]
fn disabled_regions_and_unavailable_types_are_rejected() {
    let location = tempfile::tempdir().unwrap();
    let table = write(
        location.path(),
        "types.yaml",
        "eu-west-1: [Org::Own::Here]\nus-east-1: [Org::Own::Here, Org::Own::There]\n",
    );
    let strings = SchemaSource::Texts(
        ["Here", "There"].map(|kind| schema(&format!("Org::Own::{kind}"), json!({})).to_string()).to_vec(),
    );
    let table = table.to_str().unwrap();
    let mut client = start(strings.clone(), &[("regions", "eu-west-1,us-east-1"), ("region-types", table)]).unwrap();
    let list = |client: &Client, kind: &str| {
        let response = client.call("ListResources", &json!({"TypeName": format!("Org::Own::{kind}")}));
        (response.status, response.json()["Message"].as_str().unwrap_or_default().to_owned())
    };
    let missing = (400, "The type 'Org::Own::There' cannot be found.".to_owned());
    assert_eq!((list(&client, "Here").0, list(&client, "There")), (200, missing));
    client.region = "us-east-1";
    assert_eq!(list(&client, "There").0, 200);
    client.region = "eu-central-1";
    let rejection = client.rejected("ListResources", &json!({"TypeName": "Org::Own::Here"}));
    assert_eq!(rejection, "UnrecognizedClientException: The security token included in the request is invalid.");
    assert!(start(strings, &[("region-types", "/no/such/table")]).is_err());
    let folder = concat!(env!("CARGO_MANIFEST_DIR"), "/../cf-schemas/download/providers");
    let client = start(SchemaSource::Embedded, &[("region-types", folder)]).expect("run `make generate` first");
    assert_eq!(client.call("ListResources", &json!({"TypeName": "AWS::SQS::Queue"})).status, 200);
}

#[test]
fn reload_does_not_affect_running_requests() {
    let location = tempfile::tempdir().unwrap();
    let file = write(location.path(), "one.json", schema("Org::Own::One", json!({})));
    let client = start(SchemaSource::Path(location.path().to_owned()), &[]).unwrap();
    let event = client.begin("Org::Own::One", &json!({"Name": "n", "Note": "old"}));
    std::fs::remove_file(&file).unwrap();
    let reload = || client.send("POST", "/_emu/schemas/reload", "", "");
    let rejected = reload();
    assert_eq!(rejected.status, 422, "{}", rejected.text);
    assert!(rejected.text.contains("no resource type schema found"));
    assert_eq!(client.call("ListResources", &json!({"TypeName": "Org::Own::One"})).status, 200);
    write(location.path(), "two.json", schema("Org::Own::Two", json!({})));
    assert_eq!(reload().json()["types"], 1);
    // The request finishes as planned although its type was removed.
    assert_eq!(client.poll(&event)["OperationStatus"], "IN_PROGRESS");
    assert_eq!(client.poll(&event)["OperationStatus"], "SUCCESS");
    let rejection = client.rejected("GetResource", &json!({"TypeName": "Org::Own::One", "Identifier": "n"}));
    assert_eq!(rejection, "TypeNotFoundException: The type 'Org::Own::One' cannot be found.");
    assert_eq!(client.create("Org::Own::Two", &json!({"Name": "n"}))["OperationStatus"], "SUCCESS");
    write(location.path(), "one.json", schema("Org::Own::One", json!({"properties": {"Name": {"type": "string"}}})));
    assert_eq!(reload().json()["types"], 2);
    assert_eq!(client.read("Org::Own::One", "n")["Note"], "old");
    let rejection =
        client.rejected("CreateResource", &json!({"TypeName": "Org::Own::One", "DesiredState": "{\"Note\":\"x\"}"}));
    assert!(rejection.contains("extraneous key [Note] is not permitted"), "{rejection}");
}

#[test]
fn linter_keywords_switch_applies_to_requests() {
    let text = schema("Org::Own::Cat", json!({"requiredOr": ["Note"]})).to_string();
    let desired = json!({"TypeName": "Org::Own::Cat", "DesiredState": "{\"Name\":\"n\"}"});
    let client = start(SchemaSource::Texts(vec![text.clone()]), &[("linter-keywords", "on")]).unwrap();
    let rejection = client.rejected("CreateResource", &desired);
    assert!(rejection.ends_with("(#: failed validation constraint for keyword [requiredOr])"), "{rejection}");
    let client = start(SchemaSource::Texts(vec![text]), &[]).unwrap();
    assert_eq!(client.call("CreateResource", &desired).status, 200);
}

#[test]
fn reorder_switch_reorders_unordered_arrays() {
    let list = json!({"type": "array", "insertionOrder": false, "items": {"type": "string"}});
    let text = schema("Org::Own::Cat", json!({"properties": {"Name": {"type": "string"}, "Set": list}})).to_string();
    let client = start(SchemaSource::Texts(vec![text]), &[("reorder", "on")]).unwrap();
    client.create("Org::Own::Cat", &json!({"Name": "n", "Set": ["a", "b", "c"]}));
    let first = client.read("Org::Own::Cat", "n")["Set"].clone();
    assert_ne!(first, json!(["a", "b", "c"]));
    assert_eq!(client.read("Org::Own::Cat", "n")["Set"], first);
    // Patch indexes refer to the order that reads return.
    client.finish(&client.update("Org::Own::Cat", "n", &json!([{"op": "test", "path": "/Set/0", "value": first[0]}])));
    assert_eq!(client.read("Org::Own::Cat", "n")["Set"], first);
    client.finish(&client.update("Org::Own::Cat", "n", &json!([{"op": "remove", "path": "/Set/0"}])));
    let left = client.read("Org::Own::Cat", "n")["Set"].clone();
    assert!(left.as_array().unwrap().len() == 2 && !left.as_array().unwrap().contains(&first[0]), "{left}");
}

#[test]
fn recursive_types_are_supported() {
    let everything =
        [("defaults", "full"), ("transforms", "on"), ("reorder", "on"), ("coerce", "cfn"), ("linter-keywords", "on")];
    let client = start(SchemaSource::Embedded, &everything).expect("run `make generate` first");
    let admin = client.emulator.admin();
    let types = client.send("GET", "/_emu/schemas", "", "").json()["types"].clone();
    let mut seen = 0;
    for type_name in types.as_array().unwrap().iter().filter_map(Value::as_str) {
        if !is_recursive(&admin.schema(type_name).unwrap()) || admin.handlers(type_name).is_empty() {
            continue;
        }
        seen += 1;
        let desired = admin.generate(type_name, Size::Maximal).unwrap();
        let event = client.create(type_name, &desired);
        assert_eq!(event["OperationStatus"], "SUCCESS", "{type_name}: {event}");
    }
    assert!(seen * 1000 >= types.as_array().unwrap().len() * 11, "only {seen} recursive types were tested");
}
