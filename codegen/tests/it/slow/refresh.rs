//! `generate --schemas` and `accept`, with fake pip and npm programs.

use std::collections::BTreeMap;
use std::fs;
use std::os::unix::fs::PermissionsExt;
use std::path::PathBuf;
use std::process::Command;

use serde_json::{Value, json};
use tempfile::TempDir;

use crate::checkout::{PROGRAM, archive, names_in, pin, write};

const PIP: &str = r#"while [ "$1" != --dest ]; do shift; done
case $4 in *==*) version=${4#*==} ;; *) version=2.0 ;; esac
cp "$REGISTRY/some-$version-py3-none-any.whl" "$2" 2>/dev/null || { echo "No matching distribution for $4" >&2; exit 1; }"#;
const NPM: &str = r#"cp "$REGISTRY/docs.tgz" ."#;
const LATEST: &[&str] = &["generate", "--schemas", "latest"];
const REPORT: &str = "generated/report/changes.md";
const NAMES: &str = "cf-schemas/names.lock";
const PINS: &str = "cf-schemas/lock.json";

/// A checkout that has accepted version 1.0, and a registry that offers version 2.0.
struct Fixture {
    checkout: TempDir,
    registry: TempDir,
}

impl Fixture {
    fn new() -> Self {
        let fixture = Self { checkout: TempDir::new().unwrap(), registry: TempDir::new().unwrap() };
        fs::create_dir_all(fixture.path("cf-schemas/overlays")).unwrap();
        fs::create_dir_all(fixture.path("codegen/compat")).unwrap();
        pin(fixture.checkout.path(), &[("a.json", &old_schema().to_string())]);
        fixture.succeed(&["accept"]);
        fixture.publish("2.0", &[new_schema().to_string()]);
        fixture.install("python3", PIP);
        fixture.install("npm", NPM);
        fixture.publish_documentation();
        fixture
    }

    /// Pins version 0.1.0 of the documentation and offers version 0.2.0.
    fn publish_documentation(&self) {
        let mut pins: Value = self.read(PINS).parse().unwrap();
        let integrity = format!("sha512-{}==", "A".repeat(86));
        pins["documentation"] =
            json!({"registry": "npm", "package": "docs", "version": "0.1.0", "file": "db.gz", "integrity": integrity});
        self.write(PINS, &pins.to_string());
        let table = json!({"entities": []});
        let database = json!({"schema": {"resource": table, "typeDefinition": table, "usesType": {"forward": {}}}});
        write(&self.registry.path().join("package/db"), database.to_string().as_bytes());
        write(&self.registry.path().join("package/package.json"), br#"{"name": "docs", "version": "0.2.0"}"#);
        let script = "gzip package/db && tar czf docs.tgz package";
        assert!(Command::new("sh").args(["-c", script]).current_dir(&self.registry).status().unwrap().success());
    }

    fn publish(&self, version: &str, schemas: &[String]) {
        let names = ["some/schemas/resources/a.json", "some/schemas/resources/b.json"];
        let entries: Vec<_> = names.into_iter().zip(schemas).collect();
        write(&self.registry.path().join(format!("some-{version}-py3-none-any.whl")), &archive(&entries));
    }

    fn install(&self, name: &str, script: &str) {
        let path = self.registry.path().join(name);
        fs::write(&path, format!("#!/bin/sh\nPATH=/usr/bin:/bin\necho {name} >> \"$REGISTRY/calls\"\n{script}\n"))
            .unwrap();
        fs::set_permissions(path, fs::Permissions::from_mode(0o755)).unwrap();
    }

    fn calls(&self) -> String {
        fs::read_to_string(self.registry.path().join("calls")).unwrap()
    }

    fn path(&self, path: &str) -> PathBuf {
        self.checkout.path().join(path)
    }

    fn read(&self, path: &str) -> String {
        fs::read_to_string(self.path(path)).unwrap()
    }

    fn write(&self, path: &str, text: &str) {
        write(&self.path(path), text.as_bytes());
    }

    fn overlay(&self, patch: &str) {
        let text = format!("type: AWS::Some::Thing\nreason: r\nlink: l\npatch: [{patch}]\n");
        self.write("cf-schemas/overlays/thing.yaml", &text);
    }

    #[track_caller]
    fn run(&self, arguments: &[&str], succeeds: bool) -> String {
        let environment = ["PATH", "REGISTRY"].map(|name| (name, self.registry.path()));
        let output =
            Command::new(PROGRAM).args(arguments).envs(environment).current_dir(&self.checkout).output().unwrap();
        let messages = String::from_utf8(output.stderr).unwrap();
        assert_eq!(output.status.success(), succeeds, "{arguments:?}: {messages}");
        messages
    }

    #[track_caller]
    fn succeed(&self, arguments: &[&str]) -> String {
        self.run(arguments, true)
    }

    /// Asserts that a command fails with `message` and changes no file.
    #[track_caller]
    fn fail(&self, arguments: &[&str], message: &str) {
        let before = self.snapshot();
        let messages = self.run(arguments, false);
        assert!(messages.contains(message) && messages.matches("error: ").count() <= 1, "{messages}");
        assert!(self.snapshot() == before, "{arguments:?} changed the checkout");
    }

    /// Reads every file outside the scratch folder.
    fn snapshot(&self) -> BTreeMap<PathBuf, Vec<u8>> {
        let (mut files, mut stack) = (BTreeMap::new(), vec![self.path("")]);
        while let Some(path) = stack.pop() {
            if path.is_file() {
                files.insert(path.clone(), fs::read(path).unwrap());
            } else if !path.ends_with("download/refresh") {
                stack.extend(names_in(&path).iter().map(|name| path.join(name)));
            }
        }
        files
    }
}

fn old_schema() -> Value {
    json!({
        "typeName": "AWS::Some::Thing",
        "properties": {"Name": {"type": "string"}, "Size": {"type": "string"}, "Zone": {"type": "string"}},
        "primaryIdentifier": ["/properties/Name"],
        "handlers": {"create": {}, "read": {}, "update": {}, "delete": {}},
    })
}

fn new_schema() -> Value {
    let mut schema = old_schema();
    schema["properties"]["Name"]["maxLength"] = json!(9);
    schema["properties"]["Size"] = json!({"type": "integer"});
    schema["properties"]["Options"] = json!({"properties": {"Mode": {"type": "string", "enum": ["A"]}}});
    schema["createOnlyProperties"] = json!(["/properties/Name"]);
    schema["conditionalCreateOnlyProperties"] = json!(["/properties/Zone", "/properties/Options"]);
    schema["replacementStrategy"] = json!("delete_then_create");
    schema["handlers"] = json!({"create": {}, "read": {}, "delete": {}, "list": {}});
    schema
}

#[test]
fn one_command_moves_both_pins_with_one_download() {
    for version in ["latest", "2.0"] {
        let fixture = Fixture::new();
        let messages = fixture.succeed(&["generate", "--schemas", version]);
        assert!(messages.ends_with("pinned some 2.0 (was 1.0)\npinned docs 0.2.0 (was 0.1.0)\n"), "{messages}");
        let pins: Value = fixture.read(PINS).parse().unwrap();
        assert_eq!([&pins["version"], &pins["documentation"]["version"]], ["2.0", "0.2.0"]);
        assert!(fixture.succeed(&["generate"]).contains("; nothing changed; "));
        assert_eq!(fixture.calls(), "python3\nnpm\n");
        assert!(fixture.succeed(LATEST).contains("pinned some 2.0 (unchanged)"));
    }
}

#[test]
fn pin_that_is_not_accepted_does_not_move() {
    let fixture = Fixture::new();
    let mut vault = new_schema();
    vault["typeName"] = json!("AWS::Some::Vault");
    fixture.publish("2.0", &[new_schema().to_string(), vault.to_string()]);
    fixture.publish("3.0", &[new_schema().to_string()]);
    for (file, text) in
        [("name-limits", "[]"), ("sets", "rules: []"), ("equality", "[]"), ("existence", "stateful: {}")]
    {
        fixture.write(&format!("cf-schemas/semantics/{file}.yaml"), text);
    }
    fixture.succeed(LATEST);
    assert!(fixture.read(REPORT).contains("- `AWS::Some::Vault`: its name\n"));

    let third = ["generate", "--schemas", "3.0"];
    fixture.fail(&third, "some 2.0 is pinned but not accepted");
    fixture.succeed(LATEST);
    fixture.succeed(&["accept"]);
    fixture.succeed(&third);
    assert!(fixture.read(REPORT).contains("### Resource retired (1)"));
}

#[test]
fn report_opens_with_the_worst_changes() {
    let fixture = Fixture::new();
    assert!(fixture.succeed(LATEST).contains("\n6 breaking and 4 compatible changes, and 3 deployment risks; review "));

    let report = fixture.read(REPORT);
    let outline: Vec<&str> = report.lines().filter(|line| line.starts_with(['#', '-'])).collect();
    let expected = [
        "# Changes",
        "## Breaking (6)",
        "### Newly create-only (1)",
        "- `aws-native:some:Thing.name`",
        "### Handler removed (1)",
        "- `aws-native:some:Thing.update`",
        "### Newly conditionally create-only (1)",
        "- `aws-native:some:Thing.zone`",
        "### Replacement order changed (1)",
        "- `aws-native:some:Thing`: `unspecified` → `delete first`",
        "### Type changed (1)",
        "- `aws-native:some:Thing.size`: `string` → `integer`",
        "### Function result changed (1)",
        "- `aws-native:some:getThing.size`: `string` → `integer`",
        "## Can fail or behave differently on AWS (3)",
        "### Handler removed (1)",
        "- `aws-native:some:Thing.update`",
        "### Limit tightened (1)",
        "- `aws-native:some:Thing.name`: `none` → `maxLength 9`",
        "### Generated name changed (1)",
        "- `aws-native:some:Thing`: `name, minLength none, maxLength none, format b89a` → \
         `name, minLength none, maxLength 9, format b89a`",
        "## Compatible (4)",
        "### Type added (2)",
        "- 2 in `aws-native:some:Thing`",
        "### Property added (1)",
        "- `aws-native:some:Thing.options`",
        "### Handler added (1)",
        "- `aws-native:some:Thing.list`",
    ];
    assert_eq!(outline, expected);
}

#[test]
fn obsolete_entries_do_not_block_a_refresh() {
    let fixture = Fixture::new();
    fixture.overlay("{op: replace, path: /properties/Size/type, value: integer}");
    let limit = "[{type: 'AWS::Some::Thing', property: Gone, max: 9, link: l}]";
    for (file, text) in [("name-limits", limit), ("sets", "rules: []"), ("equality", "[]")] {
        fixture.write(&format!("cf-schemas/semantics/{file}.yaml"), text);
    }
    let messages = fixture.succeed(LATEST);
    assert!(messages.contains("warning: overlay not applied: cf-schemas/overlays/thing.yaml:4:"), "{messages}");
    assert!(messages.contains("warning: cf-schemas/semantics/name-limits.yaml:1:"), "{messages}");
    fixture.fail(&["accept"], "1 overlay did not apply");

    fs::remove_file(fixture.path("cf-schemas/overlays/thing.yaml")).unwrap();
    fixture.succeed(&["accept"]);
    fixture.fail(&["generate", "--strict"], "cf-schemas/semantics has unused entries");
    fixture.overlay("{op: remove, path: /properties/Typo}");
    fixture.fail(&["generate"], "error: cf-schemas/overlays/thing.yaml:4:");
}

#[test]
fn refresh_updates_the_table_of_unsupported_types() {
    let fixture = Fixture::new();
    let table = "cf-schemas/semantics/unsupported-types.tsv";
    for (file, text) in [("name-limits", "[]"), ("sets", "rules: []"), ("equality", "[]")] {
        fixture.write(&format!("cf-schemas/semantics/{file}.yaml"), text);
    }
    fixture.write(table, "-\tAWS::Some::Idea\t-\taws:some:Idea\r\n-\tAWS::Some::Thing\t-\t\r\n");
    let idea = json!({"typeName": "AWS::Some::Idea", "handlers": {"create": {}, "delete": {}}});
    fixture.publish("2.0", &[new_schema().to_string(), idea.to_string()]);
    fixture.succeed(LATEST);
    let rows = "\tclassic\naws-native:some:Idea\tAWS::Some::Idea\tno read handler\taws:some:Idea\n";
    assert!(fixture.read(table).ends_with(rows), "{}", fixture.read(table));
}

#[test]
fn changes_are_relative_to_the_accepted_state() {
    let fixture = Fixture::new();
    let accepted =
        || [NAMES, "cf-schemas/inventory/some.tsv", "codegen/compat/digests.tsv"].map(|file| fixture.read(file));
    let before = accepted();
    fixture.succeed(LATEST);
    let report = fixture.read(REPORT);
    for _ in 0..2 {
        assert!(fixture.succeed(&["generate"]).contains("\n6 breaking and "));
        assert_eq!(fixture.read(REPORT), report);
        fixture.fail(&["generate", "--strict"], "6 breaking changes");
    }

    fixture.overlay(
        "{op: replace, path: /properties/Size/type, value: string}, \
         {op: remove, path: /properties/Options/properties/Mode/enum}",
    );
    assert!(fixture.succeed(&["generate"]).contains("\n4 breaking and 3 compatible changes"));
    assert_eq!(accepted(), before);
    fixture.fail(&["check"], "run `make accept`");

    assert!(
        fixture
            .succeed(&["accept"])
            .ends_with("accepted 4 breaking and 3 compatible changes, and 3 deployment risks\n")
    );
    assert!(accepted().iter().zip(&before).all(|(new, old)| new != old));
    assert!(!fixture.read(NAMES).contains("PropertiesMode"), "the enum was never accepted");
    assert_eq!(fixture.read(REPORT), "# Changes\n\nNothing changes for users.\n");
    fixture.succeed(&["check"]);
    fixture.succeed(&["generate", "--strict"]);
}

#[test]
fn failed_refresh_leaves_the_checkout_unchanged() {
    let fixture = Fixture::new();
    let refresh = |version| ["generate", "--schemas", version];
    fixture.fail(&refresh("9.9"), "pip could not download some==9.9: No matching distribution");
    fixture.fail(&refresh("newest"), "expected `latest` or a version");
    fixture.fail(&[LATEST, &["--source", "schemas"]].concat(), "cannot be used with");
    fixture.fail(&[LATEST, &["--strict"]].concat(), "6 breaking changes");
    fixture.publish("1.0", &[new_schema().to_string()]);
    fixture.fail(&refresh("1.0"), "has the SHA-256 ");
    fixture.publish("3.0", &["{\"a\": 1,\n}".to_owned()]);
    fixture.fail(&refresh("3.0"), "trailing comma at line 2 column 1");
    fixture.publish("4.0", &[]);
    fixture.fail(&refresh("4.0"), "has no schemas/resources/*.json");
    fixture.write(PINS, &fixture.read(PINS).replace("0.1.0", "0.2.0"));
    fixture.fail(LATEST, "docs@0.2.0 has the integrity ");
    for tool in ["npm", "python3"] {
        fixture.install(tool, "echo Network is unreachable >&2; exit 1");
        fixture.fail(LATEST, "Network is unreachable; check the ");
    }
    assert_eq!(names_in(&fixture.path("cf-schemas/download/refresh")), ["lock"]);
}

#[test]
fn interrupted_refresh_changes_nothing_and_can_be_repeated() {
    let fixture = Fixture::new();
    // Kill the generator after it has unpacked the new schemas.
    fixture.install("npm", "kill -9 $PPID");
    fixture.fail(LATEST, "downloading some");
    fixture.install("npm", NPM);
    assert!(fixture.succeed(LATEST).contains("pinned some 2.0 (was 1.0)"));
}

#[test]
fn tools_are_found_under_their_windows_names() {
    for python in ["python", "py"] {
        let fixture = Fixture::new();
        for name in ["python3", "npm"] {
            fs::remove_file(fixture.registry.path().join(name)).unwrap();
        }
        fixture.fail(LATEST, "none of python3, python, py is in PATH");
        fixture.install(python, PIP);
        fixture.install("npm.cmd", NPM);
        fixture.succeed(LATEST);
        assert_eq!(fixture.calls(), format!("{python}\nnpm.cmd\n"));
    }
}
