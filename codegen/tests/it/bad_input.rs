//! A bad file is reported with a hint, and the other files are still generated.

use crate::checkout;

use std::fs;
use std::path::Path;

use checkout::{archive, checkout, names_in, run, schema, write};
use serde_json::{Value, json};

fn generate(checkout: &Path, source: &str) -> (bool, String) {
    let (success, _, error) = run(checkout, &["generate", "--source", source]);
    (success, error)
}

#[test]
fn bad_file_does_not_affect_others() {
    let deep = format!("{}{}", "[".repeat(100_000), "]".repeat(100_000));
    let huge = format!(r#"{{"typeName": "AWS::Huge::Thing", "description": "{}"}}"#, "x".repeat(17 << 20));
    let twice = schema("AWS::Some::Thing", "Name");
    let cases: [(&str, &[u8], &str); 7] = [
        (
            "text",
            b"no json",
            "skipped x.json: the schema is not valid JSON: expected ident at line 1 column 2; replace the file with valid UTF-8 JSON, ",
        ),
        (
            "cut",
            br#"{"typeName": "AWS::Cut::Thing","#,
            "skipped x.json: the schema is not valid JSON: EOF while parsing",
        ),
        ("no text", b"\xff\xfe{}", "skipped x.json: the schema is not valid JSON: expected value at line 1 column 1; "),
        ("empty", b"", "skipped x.json: the schema is not valid JSON: EOF while parsing a value at line 1 column 0; "),
        (
            "deep",
            deep.as_bytes(),
            "skipped x.json: the schema nests deeper than 127 levels at line 1 column 128; fix it",
        ),
        ("huge", huge.as_bytes(), "skipped x.json: schemas/x.json is larger than 16777216 bytes "),
        (
            "twice",
            twice.as_bytes(),
            "skipped AWS::Some::Thing (x.json): #/typeName: a.json describes the same type; remove one of the two files\n",
        ),
    ];

    for (what, contents, message) in cases {
        let checkout = checkout();
        write(&checkout.path().join("schemas/x.json"), contents);
        let (success, error) = generate(checkout.path(), "schemas");
        assert!(success && error.starts_with(message), "{what}: {error}");
        assert!(error.contains("generated: ") && error.contains(" 1 defective; "), "{what}: {error}");
        assert_eq!(names_in(&checkout.path().join("generated/src/services")), ["mod.rs", "other.rs", "some.rs"]);
    }
}

#[test]
fn directory_in_place_of_file_is_reported() {
    let checkout = checkout();
    fs::create_dir(checkout.path().join("schemas/x.json")).unwrap();
    let (success, error) = generate(checkout.path(), "schemas");
    let message = "skipped x.json: schemas/x.json: is not a regular file; remove or replace it\n";
    assert!(success && error.starts_with(message), "{error}");
}

#[cfg(unix)]
#[test]
fn unreadable_files_are_reported() {
    use std::ffi::OsStr;
    use std::os::unix::ffi::OsStrExt;

    let checkout = checkout();
    std::os::unix::fs::symlink("nowhere", checkout.path().join("schemas/x.json")).unwrap();
    let (success, error) = generate(checkout.path(), "schemas");
    let message = "skipped x.json: schemas/x.json: cannot read: No such file or directory (os error 2)\n";
    assert!(success && error.starts_with(message), "{error}");

    // A name that is not UTF-8 works, where the file system allows it.
    fs::remove_file(checkout.path().join("schemas/x.json")).unwrap();
    let name = checkout.path().join("schemas").join(OsStr::from_bytes(b"\xff.json"));
    if fs::write(&name, schema("AWS::Odd::Thing", "Name")).is_ok() {
        for _ in 0..2 {
            let (success, error) = generate(checkout.path(), "schemas");
            assert!(success && error.starts_with("generated: "), "{error}");
        }
        assert!(checkout.path().join("generated/src/services/odd.rs").exists());
    }
}

#[test]
fn bad_archive_entry_does_not_affect_others() {
    let checkout = checkout();
    let at = |path: &str| checkout.path().join(path);
    let good = schema("AWS::Good::Thing", "Name").into_bytes();
    let evil = schema("AWS::Evil::Thing", "Name").into_bytes();
    let bomb = vec![b' '; 17 << 20];
    for (entry, contents, message) in [
        (
            "../../evil.json",
            &evil,
            "skipped ../../evil.json: s.zip: the entry \"../../evil.json\" leads out of the archive; ",
        ),
        ("/evil.json", &evil, "skipped /evil.json: s.zip: the entry \"/evil.json\" leads out of the archive; "),
        ("bomb.json", &bomb, "skipped bomb.json: s.zip: bomb.json is larger than 16777216 bytes "),
    ] {
        let bytes = archive(&[("good.json", &good), (entry, contents)]);
        write(&at("s.zip"), &bytes);
        let (success, error) = generate(checkout.path(), "s.zip");
        assert!(success && error.starts_with(message), "{entry}: {error}");
        assert_eq!(names_in(&at("generated/src/services")), ["good.rs", "mod.rs"], "{entry}");
        assert!(!at("evil.json").exists() && !at("../evil.json").exists());
    }

    // Corrupt one byte of the second entry.
    let mut bytes = archive(&[("good.json", &good), ("bad.json", &evil)]);
    let start = bytes.windows(8).rposition(|window| window == b"bad.json").unwrap();
    let local = bytes[..start].windows(8).rposition(|window| window == b"bad.json").unwrap();
    bytes[local + 60] ^= 0xff;
    write(&at("s.zip"), &bytes);
    let (success, error) = generate(checkout.path(), "s.zip");
    assert!(success && error.starts_with("skipped bad.json: s.zip: bad.json cannot be unpacked: "), "{error}");
    assert!(error.contains("; get the archive again\n"), "{error}");
    assert_eq!(names_in(&at("generated/src/services")), ["good.rs", "mod.rs"]);
}

#[test]
fn unusable_source_preserves_outputs() {
    let checkout = checkout();
    let at = |path: &str| checkout.path().join(path);
    assert!(generate(checkout.path(), "schemas").0);
    let before = fs::read(at("generated/src/index.rs")).unwrap();
    let whole = archive(&[("a.json", schema("AWS::A1::Thing", "Name"))]);
    write(&at("cut.zip"), &whole[..whole.len() - 30]);
    write(&at("none.zip"), &archive(&[("a.txt", "")]));
    fs::create_dir(at("empty")).unwrap();
    for (source, message) in [
        ("cut.zip", "error: cut.zip: not a readable zip archive ("),
        ("none.zip", "error: none.zip: there is no *.json file in it; specify a folder or a zip archive of resource"),
        ("empty", "error: empty: there is no *.json file in it; specify a folder or a zip archive of resource"),
        ("absent", "error: absent: cannot read: No such file or directory"),
    ] {
        let (success, error) = generate(checkout.path(), source);
        assert!(!success && error.starts_with(message), "{source}: {error}");
        assert_eq!(fs::read(at("generated/src/index.rs")).unwrap(), before);
    }
}

#[test]
fn large_schema_is_generated() {
    let checkout = checkout();
    let properties: serde_json::Map<String, Value> = (0..20_000)
        .map(|index| {
            let description = "A property with a description that is about as long as the typical one.";
            (format!("Property{index}"), json!({"type": "string", "description": description}))
        })
        .collect();
    let mut large: Value = serde_json::from_str(&schema("AWS::Large::Thing", "Name")).unwrap();
    large["properties"].as_object_mut().unwrap().extend(properties);
    let text = large.to_string();
    assert!(text.len() > 2 << 20, "{}", text.len());
    write(&checkout.path().join("schemas/x.json"), text.as_bytes());
    let (success, error) = generate(checkout.path(), "schemas");
    assert!(success && error.contains(" 0 defective; "), "{error}");
    let service = fs::read_to_string(checkout.path().join("generated/src/services/large.rs")).unwrap();
    assert!(service.contains("property19999"));
}
