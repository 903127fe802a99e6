//! The accepted states that releases wrote are still baselines. The fixtures must never be regenerated.

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};

use serde_json::{Value, json};

use crate::checkout::{names_in, pin, pin_with, run, write};

#[test]
fn released_inventory_accepts_its_schema_and_reports_breaking_changes() {
    let fixture = fixture("release-1.85.1000-first");
    let checkout = tempfile::tempdir().unwrap();
    let path = checkout.path();
    restore(&fixture, path);
    let released: Value = serde_json::from_slice(&fs::read(fixture.join("schema.json")).unwrap()).unwrap();
    let report = |schema: &Value| {
        pin(path, &[("a.json", &schema.to_string())]);
        run(path, &["report", "--fail-on", "breaking"])
    };
    let (is_compatible, _, error) = report(&released);
    assert!(is_compatible, "{error}");

    for (pointer, value, expected) in [
        ("/properties/Size/type", json!("string"), "aws-native:some:Thing.size: type changed"),
        ("/createOnlyProperties", json!(["/properties/Name", "/properties/Size"]), "aws-native:some:Thing.size: "),
        ("/handlers", json!({"create": {}, "read": {}, "delete": {}}), "aws-native:some:Thing.update: handler removed"),
    ] {
        let mut changed = released.clone();
        *changed.pointer_mut(pointer).unwrap() = value;
        let (is_compatible, _, error) = report(&changed);
        assert!(!is_compatible && error.contains(expected), "{pointer}: {error}");
    }
}

/// Release 1.85.1002 adds `_rules.txt` to the files of 1.85.1001.
#[test]
fn released_rule_digests_show_only_a_changed_rule() {
    let earlier = fixture("release-1.85.1001");
    let fixture = fixture("release-1.85.1002");
    let checkout = tempfile::tempdir().unwrap();
    let path = checkout.path();
    restore(&earlier, path);
    fs::copy(fixture.join("inventory/_rules.txt"), path.join("cf-schemas/inventory/_rules.txt")).unwrap();
    let schema = fs::read_to_string(earlier.join("schema.json")).unwrap();
    let changed_rules = |sources: &str| {
        let files: BTreeMap<String, String> = serde_json::from_str(sources).unwrap();
        let files = Vec::from_iter(files.iter().map(|(name, text)| (name.as_str(), text.as_str())));
        pin_with(path, &[("a.json", &schema)], &files);
        let (has_succeeded, _, error) = run(path, &["generate"]);
        assert!(has_succeeded, "{error}");
        let report = fs::read_to_string(path.join("generated/report/changes.md")).unwrap();
        Vec::from_iter(report.lines().filter(|line| line.starts_with("- E")).map(str::to_owned))
    };
    let sources = fs::read_to_string(fixture.join("rule-sources.json")).unwrap();
    assert_eq!(changed_rules(&sources), [""; 0]);
    assert_eq!(changed_rules(&sources.replace("^a", "^b")), ["- E1 (Letters): changed"]);
}

fn fixture(release: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../tests/states").join(release).join("accepted")
}

/// Copies the inventory and the name lock into a checkout.
fn restore(fixture: &Path, checkout: &Path) {
    fs::create_dir_all(checkout.join("cf-schemas/overlays")).unwrap();
    let inventory = names_in(&fixture.join("inventory")).into_iter().map(|name| format!("inventory/{name}"));
    for name in inventory.chain(["names.lock".to_owned()]) {
        write(&checkout.join("cf-schemas").join(&name), &fs::read(fixture.join(&name)).unwrap());
    }
}
