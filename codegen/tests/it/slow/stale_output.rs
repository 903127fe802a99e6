//! Cargo warns about generated code that is older than its inputs, until the generator has run again.

use std::fs::{self, File};
use std::path::Path;
use std::process::Command;
use std::time::SystemTime;

use tempfile::TempDir;

use crate::checkout::{checkout, run, write};

const MANIFEST: &str = r#"
package = { name = "generated", edition = "2024" }
lib = { path = "empty.rs" }
workspace = {}
"#;
const WARNING: &str = "is newer than the generated code; run `make generate`";

/// A generated checkout, whose crate has the real build script and no dependencies.
fn generated_checkout() -> TempDir {
    let checkout = checkout();
    let root = checkout.path();
    write(&root.join("generated/Cargo.toml"), MANIFEST.as_bytes());
    write(&root.join("generated/build.rs"), include_bytes!("../../../../generated/build.rs"));
    write(&root.join("generated/empty.rs"), b"");

    generate(root);
    checkout
}

fn built_checkout() -> TempDir {
    let checkout = generated_checkout();
    assert!(!build(checkout.path()).contains(WARNING));
    checkout
}

fn generate(root: &Path) {
    let (success, _, error) = run(root, &["generate", "--source", "schemas"]);
    assert!(success, "{error}");
}

/// Returns Cargo's messages.
fn build(root: &Path) -> String {
    let output = Command::new(env!("CARGO"))
        .args(["build", "--offline", "--verbose", "--color", "never", "--target-dir", "../target"])
        .current_dir(root.join("generated"))
        .output()
        .unwrap();
    let messages = String::from_utf8(output.stderr).unwrap();
    assert!(output.status.success(), "{messages}");
    messages
}

#[test]
fn removed_overlay_warns_until_a_run_succeeds() {
    let checkout = built_checkout();
    let root = checkout.path();
    let warning = format!("cf-schemas/overlays {WARNING}");

    fs::remove_file(root.join("cf-schemas/overlays/thing.yaml")).unwrap();
    assert!(build(root).contains(&warning));

    assert!(!run(root, &["generate", "--source", "absent"]).0);
    assert!(build(root).contains(&warning));

    generate(root);
    assert!(!build(root).contains(WARNING));
}

#[test]
fn skipped_run_clears_the_warning_and_otherwise_rebuilds_nothing() {
    let checkout = built_checkout();
    let root = checkout.path();

    for input in ["cf-schemas/lock.json", "cf-schemas/overlays/thing.yaml"] {
        #[allow(clippy::disallowed_methods, reason = "imitates a switch to another branch and back")]
        File::open(root.join(input)).unwrap().set_modified(SystemTime::now()).unwrap();
        assert!(build(root).contains(WARNING), "{input}");

        generate(root);
        assert!(!build(root).contains(WARNING), "{input}");
    }

    generate(root);
    assert!(build(root).contains("Fresh generated"));
}

#[test]
fn table_that_only_the_provider_reads_neither_warns_nor_rebuilds() {
    let checkout = generated_checkout();
    let root = checkout.path();
    let edit = |table: &str| write(&root.join("cf-schemas/semantics").join(table), b"{}");
    edit("replacement.yaml");
    edit("sets.yaml");
    build(root);

    edit("replacement.yaml");
    assert!(build(root).contains("Fresh generated"));

    edit("sets.yaml");
    let messages = build(root);
    assert!(messages.contains(&format!("sets.yaml {WARNING}")), "{messages}");
    assert!(!messages.contains("Fresh generated") && !messages.contains("replacement.yaml"), "{messages}");
}
