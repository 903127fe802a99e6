//! Follows the advice for the limits of a package.

use std::fs;

use serde_json::{Value as Json, json};
use tests::harness::cloud::Cloud;
use tests::harness::sandbox::Sandbox;
use tests::scenarios::package::{ADD, MONITOR};

use crate::packages::parameterize::SCHEMA;
use crate::support::{assert_destroys, assert_settled};

const PROGRAM: &str = "name: limits
runtime: yaml
resources:
  shop:
    type: acme:acmestatus:Monitor
    properties: {targetUrl: 'https://a'}
";

/// Starts an emulator that has `registered`, and a project whose folder `schemas` has `packaged`.
fn start(program: &str, registered: &[&Json], packaged: &Json) -> (Cloud, Sandbox) {
    let folder = tempfile::tempdir().unwrap();
    for (index, schema) in registered.iter().enumerate() {
        fs::write(folder.path().join(format!("{index}.json")), schema.to_string()).unwrap();
    }
    let cloud = Cloud::with_schemas(folder.path()).unwrap();
    let sandbox = Sandbox::of_text(program, cloud.url()).unwrap();
    write(&sandbox, "monitor.json", packaged);
    (cloud, sandbox)
}

fn write(sandbox: &Sandbox, name: &str, schema: &Json) {
    let path = sandbox.program().join("schemas").join(name);
    fs::create_dir_all(path.parent().unwrap()).unwrap();
    fs::write(path, schema.to_string()).unwrap();
}

#[test]
fn generated_output_is_encrypted_if_it_is_named_like_a_credential() {
    let mut schema: Json = SCHEMA.parse().unwrap();
    for name in ["WebhookSecret", "Region"] {
        schema["properties"][name] = json!({"type": "string"});
        schema["readOnlyProperties"].as_array_mut().unwrap().push(json!(format!("/properties/{name}")));
    }
    let (cloud, sandbox) = start(PROGRAM, &[&schema], &schema);
    sandbox.succeed(&ADD).unwrap();
    for command in ["up", "refresh"] {
        let output = sandbox.succeed(&[command, "--yes", "--skip-preview", "--diff"]).unwrap().all();
        let (state, model) = (sandbox.export().unwrap().to_string(), cloud.resources(MONITOR).unwrap().remove(0).1);
        let [secret, region] = ["WebhookSecret", "Region"].map(|name| model[name].as_str().unwrap());
        assert!(!state.contains(secret) && !output.contains(secret), "{command}: {secret} in {state}\n{output}");
        assert!(state.contains(region), "{command}: {state}");
    }
}

#[test]
fn definition_from_another_file_gives_a_type_once_it_is_copied() {
    let owner = json!({"type": "string"});
    let mut schema: Json = SCHEMA.parse().unwrap();
    schema["properties"]["Owner"] = json!({"$ref": "shared/common.json#/definitions/Arn"});
    let (_cloud, sandbox) = start(PROGRAM, &[&SCHEMA.parse().unwrap()], &schema);
    write(&sandbox, "shared/common.json", &json!({"definitions": {"Arn": owner}}));
    let load = || {
        let output = sandbox.succeed(&[&["package", "get-schema"], &ADD[2..]].concat()).unwrap();
        let package: Json = output.out.parse().unwrap();
        let has_warning = output.all().contains("is in another file, and other files are not read");
        (package["resources"]["acme:acmestatus:Monitor"]["inputProperties"]["owner"]["type"] == "string", has_warning)
    };
    assert_eq!(load(), (false, true));

    schema["definitions"]["Arn"] = owner;
    schema["properties"]["Owner"] = json!({"$ref": "#/definitions/Arn"});
    write(&sandbox, "monitor.json", &schema);
    assert_eq!(load(), (true, false));
}

#[test]
fn type_that_the_package_omits_is_an_extension_resource() {
    const OBJECT: &str = "Acme::Storage::Object";
    let [monitor, object] = [MONITOR, OBJECT].map(|name| SCHEMA.replace(MONITOR, name).parse::<Json>().unwrap());
    let properties = json!({"type": OBJECT, "properties": {"Name": "logo", "TargetURL": "https://b"}});
    let program =
        format!("{PROGRAM}  logo: {{type: 'aws-native:index:ExtensionResource', properties: {properties}}}\n");
    let (cloud, sandbox) = start(&program, &[&monitor, &object], &monitor);
    sandbox.succeed(&ADD).unwrap();
    sandbox.up().unwrap();
    assert_eq!(cloud.resources(OBJECT).unwrap()[0].1["Name"], "logo");
    assert_settled(&sandbox);
    assert_destroys(&sandbox, &cloud);
}
