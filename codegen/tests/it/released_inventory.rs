//! The accepted state that the first 1.85.1000 wrote is still a baseline. The fixture must never be regenerated.

use std::fs;
use std::path::Path;

use serde_json::{Value, json};

use crate::checkout::{names_in, pin, run, write};

#[test]
fn released_inventory_accepts_its_schema_and_reports_breaking_changes() {
    let fixture = Path::new(env!("CARGO_MANIFEST_DIR")).join("../tests/states/release-1.85.1000-first/accepted");
    let checkout = tempfile::tempdir().unwrap();
    let path = checkout.path();
    fs::create_dir_all(path.join("cf-schemas/overlays")).unwrap();
    let inventory = names_in(&fixture.join("inventory")).into_iter().map(|name| format!("inventory/{name}"));
    for name in inventory.chain(["names.lock".to_owned()]) {
        write(&path.join("cf-schemas").join(&name), &fs::read(fixture.join(&name)).unwrap());
    }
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
