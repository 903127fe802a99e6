//! Releases a small crate, changes it and checks the verdict.

use std::fs;
use std::path::Path;
use std::process::Command;

const RELEASED: &str = "
    #[doc(hidden)] pub mod hidden { pub fn f(_: u8) {} }
    pub mod a {
        #[derive(Clone, Debug)] pub struct Open { pub x: u8 }
        pub struct Closed { y: u8 }
        impl Closed { pub fn open(&self) -> Option<Open> { None } }
        pub enum E { A }
        pub trait T { fn required(&self); }
    }
    pub use a::Closed as Other;
    pub const TABLE: [u8; 1] = [0; 1];
";

fn document(folder: &Path, source: &str) {
    document_file(folder, "zoo.rs", source);
}

fn document_file(folder: &Path, file: &str, source: &str) {
    fs::write(folder.join(file), source).unwrap();
    let rustdoc = Command::new(concat!(env!("CARGO_MANIFEST_DIR"), "/rustdoc.sh"))
        .args(["-Zunstable-options", "--output-format=json", "--document-hidden-items", "--edition=2024", "--out-dir"])
        .args([folder, &folder.join(file)])
        .status();
    assert!(rustdoc.unwrap().success(), "{source}");
}

/// Runs the tool, and returns its error message if it fails.
fn run(folder: &Path, mode: &str) -> Option<String> {
    let output = Command::new(env!("CARGO_BIN_EXE_check-api")).arg(mode).args([folder, folder]).output().unwrap();
    (!output.status.success()).then(|| String::from_utf8(output.stderr).unwrap())
}

fn release() -> tempfile::TempDir {
    let folder = tempfile::tempdir().unwrap();
    fs::create_dir(folder.path().join("released")).unwrap();
    document(folder.path(), RELEASED);
    assert_eq!(run(folder.path(), "release"), None);
    assert_eq!(run(folder.path(), "check"), None);
    folder
}

#[test]
fn breaking_changes_fail_and_cannot_be_accepted() {
    let folder = release();
    for (from, to, reported) in [
        ("pub fn f", "fn f", "pub fn zoo::hidden::f(u8)"),
        ("_: u8", "_: u16", "pub fn zoo::hidden::f(u8)"),
        ("pub fn open", "fn open", "zoo::a::Closed::open"),
        ("Clone, ", "", "impl Clone for zoo::a::Open"),
        ("y: u8", "y: *const u8", "impl Send for zoo::a::Closed"),
        ("pub x: u8", "pub x: u8, z: u8", "pub struct zoo::a::Open { x }"),
        ("{ A }", "{ A, B }", "pub enum zoo::a::E { A }"),
        ("fn required(&self);", "fn required(&self); fn more();", "pub trait zoo::a::T { required }"),
        ("a::Closed as Other", "a::Open as Other", "alias zoo::Other = zoo::a::Closed"),
        ("; 1]", "; 2]", "zoo::TABLE: [u8; 1]"),
    ] {
        document(folder.path(), &RELEASED.replace(from, to));
        for mode in ["check", "accept", "release"] {
            let error = run(folder.path(), mode).unwrap_or_default();
            assert!(error.contains("removed or changed") && error.contains(reported), "{mode} {to}: {error}");
        }
    }
}

#[test]
fn compatible_changes_pass_once_accepted() {
    let folder = release();
    for (from, to) in [
        ("pub struct Open { pub x: u8 }", "pub struct New { pub x: u8 } pub use New as Open;"),
        ("y: u8", "y: u8, pub z: u8"),
        ("fn required(&self);", "fn required(&self); fn provided() {}"),
        ("Clone, ", "Clone, Default, "),
    ] {
        document(folder.path(), &RELEASED.replace(from, to));
        assert!(run(folder.path(), "check").unwrap().contains("make accept-api"), "{to}");
        assert_eq!(run(folder.path(), "accept"), None);
        assert_eq!(run(folder.path(), "check"), None);
    }
}

#[test]
fn tests_crate_keeps_its_released_items_and_gains_none() {
    let folder = release();
    let listing = folder.path().join("released/tests.txt");
    fs::write(&listing, "pub fn tests::old()\n").unwrap();
    document_file(folder.path(), "tests.rs", "pub fn old() {} pub fn new() {}");
    assert_eq!(run(folder.path(), "check"), None);
    assert_eq!(run(folder.path(), "release"), None);
    assert!(fs::read_to_string(&listing).unwrap().ends_with(".\npub fn tests::old()\n"));

    document_file(folder.path(), "tests.rs", "pub fn new() {}");
    assert!(run(folder.path(), "check").unwrap().contains("- pub fn tests::old()"));
}
