//! The `report` command and the change report of `generate`.

use std::collections::BTreeMap;
use std::fs;
use std::path::Path;
use std::process::Command;

use codegen::compat::inventory::Inventory;
use codegen::compat::names::NameLock;
use serde_json::{Value, json};
use tempfile::TempDir;

/// The inventories of these tests have no constraints, like those of earlier releases.
const UNCHANGED: &str = "# Changes\n\nThe base has no `_constraints.txt`, so changes that only a deployment notices are not listed.\n\n\
                         Nothing changes for users.\n";

/// A checkout whose folder `schemas` has one type.
fn checkout() -> TempDir {
    let folder = tempfile::tempdir().unwrap();
    fs::create_dir_all(folder.path().join("cf-schemas/overlays")).unwrap();
    fs::create_dir_all(folder.path().join("schemas")).unwrap();
    fs::write(folder.path().join("cf-schemas/lock.json"), "{}").unwrap();
    write_schema(folder.path(), &json!({"Name": {"type": "string"}, "Size": {"type": "integer"}}));
    folder
}

fn write_schema(checkout: &Path, properties: &Value) {
    let schema = json!({
        "typeName": "AWS::Some::Thing", "description": "For people.",
        "properties": properties,
        "primaryIdentifier": ["/properties/Name"],
        "handlers": {"create": {}, "read": {}, "delete": {}}
    });
    fs::write(checkout.join("schemas/a.json"), schema.to_string()).unwrap();
}

/// Runs a command; returns its exit code, and what it printed on standard output and on standard error.
fn run(checkout: &Path, arguments: &[&str]) -> (i32, String, String) {
    let mut command = Command::new(env!("CARGO_BIN_EXE_pulumi-gen-aws-native"));
    let output = command.args(arguments).args(["--source", "schemas"]).current_dir(checkout).output().unwrap();
    let text = |bytes: Vec<u8>| String::from_utf8(bytes).unwrap();
    (output.status.code().unwrap(), text(output.stdout), text(output.stderr))
}

/// Writes an inventory and a name lock that match the initial schema.
fn commit_inventory(checkout: &Path) {
    let folder = checkout.join("cf-schemas/inventory");
    fs::create_dir_all(&folder).unwrap();
    let text = "resource\tThing\tAWS::Some::Thing\tgetThing\tname\n\tname\tstring\n\tsize\tinteger\n";
    fs::write(folder.join("some.tsv"), text).unwrap();

    let hand_written = fs::read_to_string(concat!(env!("CARGO_MANIFEST_DIR"), "/../cf-schemas/inventory/index.tsv"));
    fs::write(folder.join("index.tsv"), hand_written.unwrap()).unwrap();
    let modules = ["config", "cloudcontrol", "cloudformation", "ec2", "ecr", "s3", "secretsmanager"];
    for module in modules {
        let path = format!("{}/../cf-schemas/inventory/{module}.tsv", env!("CARGO_MANIFEST_DIR"));
        let text = fs::read_to_string(path).unwrap();
        // Retain only the hand-written part of a service module.
        let blocks = text.split_inclusive('\n').scan(false, |own, line| {
            *own = if line.starts_with('\t') {
                *own
            } else {
                matches!(module, "config" | "cloudcontrol")
                    || line.starts_with("function\t")
                    || line.split(['\t', '\n']).nth(1).is_some_and(|name| {
                        ["CustomResourceEmulator", "BucketObject", "GetAmiFilter", "GetDefaultVpcSubnet"]
                            .contains(&name)
                    })
            };
            Some(own.then_some(line))
        });
        fs::write(folder.join(format!("{module}.tsv")), blocks.flatten().collect::<String>()).unwrap();
    }

    let read = |module| (module, fs::read_to_string(folder.join(format!("{module}.tsv"))).unwrap());
    let files = Vec::from_iter(["some", "index"].into_iter().chain(modules).map(read));
    let inventory = Inventory::parse(files.iter().map(|(module, text)| (*module, text.as_str()))).unwrap();
    let lock = NameLock::default().after(&BTreeMap::new(), &inventory);
    fs::write(checkout.join("cf-schemas/names.lock"), lock.render()).unwrap();
}

#[test]
fn breaking_change_is_reported_and_fails_on_request() {
    let checkout = checkout();
    let path = checkout.path();
    commit_inventory(path);
    let (code, out, error) = run(path, &["report", "--fail-on", "breaking"]);
    assert_eq!((code, out.as_str()), (0, UNCHANGED), "{error}");

    write_schema(path, &json!({"Name": {"type": "string"}, "Size": {"type": "string"}, "New": {"type": "string"}}));
    let (code, out, error) = run(path, &["report"]);
    assert!(code == 0 && out.contains("- `aws-native:some:Thing.size`: `integer` → `string`\n"), "{out}{error}");
    let (code, out, error) = run(path, &["report", "--json", "--fail-on", "breaking"]);
    assert_eq!(code, 2);
    assert_eq!(
        error,
        "1 breaking change, which --fail-on breaking forbids:\n  aws-native:some:Thing.size: type changed\n"
    );
    let report: Value = serde_json::from_str(&out).unwrap();
    assert_eq!(report["base"], "inventory");
    assert_eq!(
        report["changes"],
        json!([
            {
                "module": "some", "impact": "breaking", "kind": "retyped", "token": "aws-native:some:Thing", "path": "size",
                "before": "integer", "after": "string",
                "why": "Programs that set or read it in a typed language no longer compile."
            },
            {
                "module": "some", "impact": "compatible", "kind": "property-added", "token": "aws-native:some:Thing",
                "path": "new", "why": "It can be set or read now."
            },
        ])
    );
    let (code, out, _) = run(path, &["report", "-o", "changes.md"]);
    assert!(code == 0 && out.is_empty());
    assert!(fs::read_to_string(path.join("changes.md")).unwrap().starts_with("# Changes\n"));
}

#[test]
fn a_package_schema_can_be_the_base() {
    let checkout = checkout();
    let path = checkout.path();
    assert_eq!(run(path, &["export", "schema", "-o", "base.json"]).0, 0);
    assert_eq!(run(path, &["generate"]).0, 0);
    for base in ["base.json", "generated/schema.json.zst"] {
        let (code, out, error) = run(path, &["report", "--against", base, "--fail-on", "breaking"]);
        assert!(code == 0 && out.ends_with("\nNothing changes for users.\n"), "{base}: {out}{error}");
    }
    write_schema(path, &json!({"Name": {"type": "string"}}));
    let (code, out, _) = run(path, &["report", "--against", "base.json", "--fail-on", "breaking"]);
    assert!(code == 2 && out.contains("- `aws-native:some:Thing.size`\n"), "{out}");
}

#[test]
fn invalid_baselines_are_explained() {
    let checkout = checkout();
    let path = checkout.path();
    fs::write(path.join("empty.json"), "{}").unwrap();
    fs::write(path.join("cut.json"), "").unwrap();
    fs::write(path.join("cut.zst"), &zstd::bulk::compress(&[b'x'; 5000], 9).unwrap()[..12]).unwrap();
    fs::create_dir(path.join("bad")).unwrap();
    fs::write(path.join("bad/some.tsv"), "nonsense\n").unwrap();

    for (base, message) in [
        (
            "absent",
            "error: absent: cannot read; --against takes a folder with an inventory, a package schema or a name lock",
        ),
        (
            "empty.json",
            "error: empty.json: not a package schema: it has no resources; specify a complete package schema, ",
        ),
        ("cut.json", "error: cut.json: invalid JSON; specify a complete package schema, "),
        ("cut.zst", "error: cut.zst: not compressed with zstd, or truncated; specify a complete package schema, "),
        ("schemas", "error: schemas: no inventory: the folder has no .tsv file with resources"),
        (
            "bad",
            "error: bad/some.tsv:1: a block must start with function, resource, object or enum and its columns; \
             restore",
        ),
    ] {
        let (code, _, error) = run(path, &["report", "--against", base]);
        assert!(code == 1 && error.starts_with(message), "{base}: {error}");
    }
}

#[test]
fn a_name_lock_can_be_the_base() {
    let checkout = checkout();
    let path = checkout.path();
    let lock =
        "module\tsome\t4\nresource\tThing\tAWS::Some::Thing\tgetThing\n\tname\n\told\n\tolder\tOlder\tgone\nend\t1\n";
    fs::write(path.join("names.lock"), lock).unwrap();
    let (code, out, error) = run(path, &["report", "--against", "names.lock", "--fail-on", "breaking"]);
    assert!(code == 2 && out.contains("names alone") && out.contains("- `aws-native:some:Thing.old`\n"), "{out}");
    assert_eq!(
        error,
        "1 breaking change, which --fail-on breaking forbids:\n  aws-native:some:Thing.old: property removed\n"
    );
}

#[test]
fn generate_reports_changes_since_accepted_state() {
    let checkout = checkout();
    let path = checkout.path();
    let report = || fs::read_to_string(path.join("generated/report/changes.md")).unwrap();
    assert_eq!(run(path, &["generate"]).0, 0);
    assert_eq!(report(), "# Changes\n\nThere was no inventory to compare with.\n");

    commit_inventory(path);
    write_schema(path, &json!({"Name": {"type": "string"}, "Size": {"type": "string"}}));
    assert_eq!(run(path, &["generate"]).0, 0);
    let retyped = "- `aws-native:some:Thing.size`: `integer` → `string`\n";
    assert!(report().contains(retyped), "{}", report());
    let (_, _, error) = run(path, &["generate", "--force"]);
    assert!(error.ends_with("\n1 breaking change; see generated/report/changes.md\n"), "{error}");
    assert_eq!(run(path, &["check"]).0, 0);

    // Undoing the change empties the report.
    write_schema(path, &json!({"Name": {"type": "string"}, "Size": {"type": "integer"}}));
    let (_, _, error) = run(path, &["generate"]);
    assert_eq!(report(), UNCHANGED, "{error}");
    assert_eq!(run(path, &["check"]).0, 0);
}
