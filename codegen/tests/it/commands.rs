//! End-to-end tests of the commands in a temporary checkout.

use crate::checkout;

use std::fs;
use std::io::{BufRead, BufReader};
use std::path::Path;
use std::process::Command;

use checkout::{checkout, names_in, run, write};
use codegen::compat::digest::tokens::digests;
use serde_json::{Value, json};

const SOURCE: [&str; 2] = ["--source", "schemas"];

#[test]
fn generate_then_check() {
    let checkout = checkout();
    let (success, out, error) = run(checkout.path(), &["generate", SOURCE[0], SOURCE[1]]);
    assert!(success && out.is_empty(), "{error}");
    assert!(error.starts_with("generated: "), "{error}");
    assert_eq!(error.lines().count(), 1, "{error}");
    let service = fs::read_to_string(checkout.path().join("generated/src/services/some.rs")).unwrap();
    assert!(service.contains("/// CloudFormation type `AWS::Some::Thing`, Pulumi token `aws-native:some:Thing`."));
    assert!(service.contains("sizeSize"), "the overlay was not applied");

    let (success, _, error) = run(checkout.path(), &["check", SOURCE[0], SOURCE[1]]);
    assert!(success, "{error}");
    let (_, _, error) = run(checkout.path(), &["generate", SOURCE[0], SOURCE[1]]);
    assert!(error.contains("nothing changed"), "{error}");

    fs::write(checkout.path().join("generated/src/services/some.rs"), "").unwrap();
    fs::write(checkout.path().join("generated/src/services/old.rs"), "").unwrap();
    let (success, _, error) = run(checkout.path(), &["check", SOURCE[0], SOURCE[1]]);
    assert!(!success);
    assert_eq!(
        error,
        "error: 2 files are out of date; run `pulumi-gen-aws-native generate --source schemas`:\n  generated/src/services/old.rs\n  generated/src/services/some.rs\n"
    );
}

#[test]
fn defects_are_named_and_strict_forbids_them() {
    let checkout = checkout();
    fs::write(checkout.path().join("schemas/d.json"), "{").unwrap();
    let (success, _, error) = run(checkout.path(), &["generate", SOURCE[0], SOURCE[1]]);
    assert!(success && error.starts_with("skipped d.json: the schema is not valid JSON: "), "{error}");
    let skipped =
        "; 2 schemas skipped (1 not managed by Cloud Control, 1 defective; see generated/report/skips.json); ";
    assert!(error.contains(skipped), "{error}");
    assert!(!error.contains("AWS::Some::Idea"), "{error}");
    let (_, _, error) = run(checkout.path(), &["generate", "--verbose", SOURCE[0], SOURCE[1]]);
    assert!(error.contains("skipped AWS::Some::Idea (c.json): not provisionable: no create, read, delete handler\n"));
    let skips = fs::read_to_string(checkout.path().join("generated/report/skips.json")).unwrap();
    assert!(skips.contains("\"AWS::Some::Idea\""), "{skips}");

    let (success, _, error) = run(checkout.path(), &["generate", "--strict", "--out", "other", SOURCE[0], SOURCE[1]]);
    assert!(!success && error.contains("--strict forbids that; nothing was written"), "{error}");
    assert!(!checkout.path().join("other").exists());
}

#[test]
fn export_is_plain_json() {
    let checkout = checkout();
    let (_, out, error) = run(checkout.path(), &["export", "schema", SOURCE[0], SOURCE[1]]);
    let schema: Value = serde_json::from_str(&out).unwrap();
    assert_eq!(schema["resources"]["aws-native:some:Thing"]["inputProperties"]["size"]["type"], "integer", "{error}");

    let (_, out, error) = run(checkout.path(), &["export", "metadata", "-o", "metadata.json", SOURCE[0], SOURCE[1]]);
    assert!(out.is_empty(), "{error}");
    let text = fs::read_to_string(checkout.path().join("metadata.json")).unwrap();
    let metadata: Value = serde_json::from_str(&text).unwrap();
    assert_eq!(metadata["resources"]["aws-native:some:Thing"]["cf"], "AWS::Some::Thing");
}

#[test]
fn exactly_the_listed_types_are_supported() {
    let checkout = checkout();
    fs::write(checkout.path().join("types.txt"), "# For a test.\nAWS::Some::Idea # no handlers\n\nAWS::Gone::Type\n")
        .unwrap();
    let list = ["--supported", "types.txt"];
    let (_, out, error) = run(checkout.path(), &["export", "schema", SOURCE[0], SOURCE[1], list[0], list[1]]);
    assert_eq!(error, "types.txt: no schema for AWS::Gone::Type\n");
    let schema: Value = serde_json::from_str(&out).unwrap();
    let tokens: Vec<_> =
        schema["resources"].as_object().unwrap().keys().filter(|token| token.contains("some")).collect();
    assert_eq!(tokens, ["aws-native:some:Idea"]);
    assert!(schema["resources"].get("aws-native:other:Thing").is_none());

    fs::write(checkout.path().join("types.txt"), "# nothing\n").unwrap();
    let (success, _, error) = run(checkout.path(), &["export", "schema", SOURCE[0], SOURCE[1], list[0], list[1]]);
    let message = "error: types.txt: names no type; write one CloudFormation type name per line\n";
    assert!(!success && error == message, "{error}");
}

#[test]
fn digests_are_tables() {
    let checkout = checkout();
    let (_, out, error) = run(checkout.path(), &["export", "digests", SOURCE[0], SOURCE[1]]);
    let row = |start: &str| out.lines().find(|line| line.starts_with(start)).map(str::to_owned);
    // Each of the two resources has the outputs awsId and name; one has size.
    assert!(row("O\t5\t").is_some() && row("resources\t2\t").is_some(), "{out}{error}");
    assert!(row("other\t").is_some() && row("some\t").is_some(), "{out}");
    let (_, out, _) = run(checkout.path(), &["export", "token-digests", SOURCE[0], SOURCE[1]]);
    assert!(out.lines().any(|line| line.starts_with("some:Thing\t")), "{out}");
}

#[test]
fn mistakes_are_explained() {
    let checkout = checkout();
    let check = |arguments: &[&str], message: &str| {
        let (success, _, error) = run(checkout.path(), arguments);
        assert!(!success);
        assert_eq!(error.lines().last().unwrap(), message);
    };
    check(&["generate", "--source", "absent"], "error: absent: cannot read: No such file or directory (os error 2)");
    check(
        &["generate", "--source", "cf-schemas/overlays/thing.yaml"],
        "error: cf-schemas/overlays/thing.yaml: not a readable zip archive (invalid Zip archive: Could not find \
         EOCD); download it again, or specify a folder",
    );
    check(
        &["fetch"],
        "error: cf-schemas/lock.json: not a lock file; restore it from version control: missing field `registry` at \
         line 1 column 2",
    );
    check(&["fetch", "--root", "schemas"], "error: schemas: not a checkout: it has no cf-schemas/lock.json");
}

#[test]
fn inapplicable_overlay_is_reported_for_other_sources() {
    let checkout = checkout();
    let overlay = checkout.path().join("cf-schemas/overlays/thing.yaml");
    let text = fs::read_to_string(&overlay).unwrap().replace("/properties/Size", "/nowhere/Size");
    fs::write(&overlay, text).unwrap();
    let (success, _, error) = run(checkout.path(), &["generate", SOURCE[0], SOURCE[1]]);
    assert!(success, "{error}");
    assert!(error.starts_with("not needed for this source: cf-schemas/overlays/thing.yaml:1:"), "{error}");
    assert!(error.contains(": AWS::Some::Thing at /nowhere/Size: "), "{error}");
}

/// Copies a schema of the checkout, with another type name.
fn copy_schema(checkout: &Path, file: &str, type_name: &str) {
    let text = fs::read_to_string(checkout.join("schemas/a.json")).unwrap();
    fs::write(checkout.join("schemas").join(file), text.replace("AWS::Some::Thing", type_name)).unwrap();
}

#[test]
fn invalid_type_names_are_skipped() {
    let checkout = checkout();
    for (file, type_name) in [
        ("d.json", "AWS::../../x::Yy"),
        ("e.json", "AWS::Ünï::Thing"),
        ("f.json", "AWS::Some::Thing"),
        ("g.json", "AWS::SOME::Thing"),
        ("h.json", "AWS::4some::9Thing"),
    ] {
        copy_schema(checkout.path(), file, type_name);
    }

    let (success, _, error) = run(checkout.path(), &["generate", SOURCE[0], SOURCE[1]]);
    assert!(success, "{error}");
    for expected in [
        "skipped d.json: the schema has no typeName of the form Organization::Service::Resource, each part of 2 to 64 \
         letters and digits (found \"AWS::../../x::Yy\"); fix it upstream, or remove the file\n",
        "(found \"AWS::Ünï::Thing\"); fix it ",
        "skipped AWS::Some::Thing (f.json): #/typeName: a.json describes the same type; remove one of the two files\n",
    ] {
        assert!(error.contains(expected), "{error}");
    }

    let skips = fs::read_to_string(checkout.path().join("generated/report/skips.json")).unwrap();
    let skips: Vec<Value> = serde_json::from_str(&skips).unwrap();
    let files: Vec<&str> = skips.iter().filter_map(|skip| skip["file"].as_str()).collect();
    assert_eq!(files, ["d.json", "e.json", "f.json"]);

    // Of two types that differ only in case, the second is renamed, or skipped without the lock.
    let warnings = fs::read_to_string(checkout.path().join("generated/report/warnings.json")).unwrap();
    let warning = "the name aws-native:some:Thing is reserved for a type other than AWS::Some::Thing";
    assert!(warnings.contains("\"aws-native:some:Thing2\"") && warnings.contains(warning), "{warnings}");

    let (success, _, error) = run(checkout.path(), &["generate", "--without-lock", SOURCE[0], SOURCE[1]]);
    let skipped = "skipped AWS::Some::Thing (a.json): AWS::SOME::Thing has the name aws-native:some:Thing already\n";
    assert!(success && error.contains(skipped), "{error}");
    let services = names_in(&checkout.path().join("generated/src/services"));
    assert_eq!(services, ["_4some.rs", "mod.rs", "other.rs", "some.rs"]);
}

#[test]
fn other_sources_read_but_never_write_the_lock() {
    let checkout = checkout();
    let lock = checkout.path().join("cf-schemas/names.lock");
    let text = "module\tsome\t1\nresource\tThing\tAWS::Old::Thing\tgetThing\nend\t1\n";
    fs::write(&lock, text).unwrap();
    let export = |more: &[&str]| {
        let arguments = [&["export", "schema", SOURCE[0], SOURCE[1]], more].concat();
        let (_, out, error) = run(checkout.path(), &arguments);
        let schema: Value = serde_json::from_str(&out).map_err(|_| error).unwrap();
        let tokens: Vec<String> = schema["resources"].as_object().unwrap().keys().cloned().collect();
        tokens.into_iter().filter(|token| token.starts_with("aws-native:some:")).collect::<Vec<_>>()
    };
    assert_eq!(export(&[]), ["aws-native:some:Thing2"]);
    assert_eq!(export(&["--without-lock"]), ["aws-native:some:Thing"]);
    let (success, _, error) = run(checkout.path(), &["generate", SOURCE[0], SOURCE[1]]);
    assert!(success && fs::read_to_string(&lock).unwrap() == text, "{error}");

    // A changed lock is a changed input.
    fs::write(&lock, "end\t0\n").unwrap();
    let (_, _, error) = run(checkout.path(), &["generate", SOURCE[0], SOURCE[1]]);
    assert!(!error.contains("nothing changed"), "{error}");
    let (success, _, error) = run(checkout.path(), &["generate", "--forget-names", "*", SOURCE[0], SOURCE[1]]);
    assert!(!success && error.contains("--forget-names changes cf-schemas/names.lock"), "{error}");
    for (text, message) in [
        (
            "module\tsome\t1\nnonsense\n",
            "2: a block must start with module, function, resource, object or enum and its columns",
        ),
        ("", "0: the file is truncated: it has no last line `end`"),
    ] {
        fs::write(&lock, text).unwrap();
        let (success, _, error) = run(checkout.path(), &["generate", SOURCE[0], SOURCE[1]]);
        let message = format!("error: cf-schemas/names.lock:{message}; restore the file from version control");
        assert!(!success && error.starts_with(&message), "{error}");
    }
    // Without the lock, published names could change meaning.
    fs::remove_file(&lock).unwrap();
    write(&checkout.path().join("cf-schemas/inventory/some.tsv"), b"resource\tThing\tAWS::Old::Thing\t-\t-\n");
    let (success, _, error) = run(checkout.path(), &["generate", SOURCE[0], SOURCE[1]]);
    let message =
        "error: cf-schemas/names.lock: is missing, although names were published; restore both from version control";
    assert!(!success && error.starts_with(message), "{error}");
    assert_ne!(export(&["--without-lock"]), Vec::<String>::new());
}

#[test]
fn identifiers_that_name_no_property_are_reported() {
    let checkout = checkout();
    let path = checkout.path().join("schemas/b.json");
    let text = fs::read_to_string(&path).unwrap();
    let text = text.replace(r#""primaryIdentifier":["/properties/Id"]"#, r#""primaryIdentifier":["/properties/Nope"]"#);
    fs::write(&path, text).unwrap();
    let (success, _, error) = run(checkout.path(), &["generate", "--strict", "--verbose", SOURCE[0], SOURCE[1]]);
    let warning = "warning: aws-native:other:Thing: primaryIdentifier: /properties/Nope names no property\n";
    assert!(success && error.contains(warning), "{error}");
    let named = "\n1 resource generated with schema warnings; see generated/report/warnings.json\n";
    assert!(error.ends_with(named), "{error}");
    let warnings = fs::read_to_string(checkout.path().join("generated/report/warnings.json")).unwrap();
    assert_eq!(
        serde_json::from_str::<Value>(&warnings).unwrap(),
        json!({"aws-native:other:Thing": ["primaryIdentifier: /properties/Nope names no property"]})
    );
}

#[test]
fn foreign_files_block_output() {
    let checkout = checkout();
    let mine = checkout.path().join("other/report/notes.md");
    fs::create_dir_all(mine.parent().unwrap()).unwrap();
    fs::write(&mine, "mine").unwrap();
    let generate = || run(checkout.path(), &["generate", "--out", "other", SOURCE[0], SOURCE[1]]);
    let (success, _, error) = generate();
    assert!(!success);
    assert_eq!(
        error,
        "error: other/report/notes.md: not written by the generator; nothing was changed. Move it elsewhere, or choose \
         another folder with --out\n"
    );
    assert_eq!(names_in(&checkout.path().join("other")), ["report"]);
    assert_eq!(names_in(mine.parent().unwrap()), ["notes.md"]);

    fs::remove_file(&mine).unwrap();
    assert!(generate().0);
    // Obsolete outputs are removed.
    fs::remove_file(checkout.path().join("schemas/b.json")).unwrap();
    let (success, _, error) = generate();
    assert!(success, "{error}");
    assert!(!checkout.path().join("other/src/services/other.rs").exists());
}

#[test]
fn nothing_is_written_among_the_inputs() {
    let checkout = checkout();
    for (out, message) in [
        (".", "error: .: is the checkout itself; "),
        ("cf-schemas", "error: cf-schemas: contains the generator's inputs; "),
    ] {
        let before = names_in(&checkout.path().join(out));
        let (success, _, error) = run(checkout.path(), &["generate", "--out", out, SOURCE[0], SOURCE[1]]);
        assert!(!success && error.starts_with(message), "{error}");
        assert_eq!(names_in(&checkout.path().join(out)), before);
    }
}

#[test]
fn runs_in_one_folder_wait_for_each_other() {
    let checkout = checkout();
    for index in 0..200 {
        copy_schema(checkout.path(), &format!("more{index}.json"), &format!("AWS::More{index}::Thing"));
    }
    let start = || {
        Command::new(env!("CARGO_BIN_EXE_pulumi-gen-aws-native"))
            .args(["generate", SOURCE[0], SOURCE[1]])
            .current_dir(checkout.path())
            .stderr(std::process::Stdio::piped())
            .spawn()
            .unwrap()
    };
    let runs = [start(), start(), start(), start()];
    for run in runs {
        let output = run.wait_with_output().unwrap();
        assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    }
    let (success, _, error) = run(checkout.path(), &["check", SOURCE[0], SOURCE[1]]);
    assert!(success, "{error}");
}

#[test]
fn waiting_run_prints_a_message() {
    let checkout = checkout();
    let folder = checkout.path().join("generated/report");
    fs::create_dir_all(&folder).unwrap();
    let lock = fs::File::create(folder.join(".lock")).unwrap();
    lock.lock().unwrap();
    let mut waiting = Command::new(env!("CARGO_BIN_EXE_pulumi-gen-aws-native"))
        .args(["generate", SOURCE[0], SOURCE[1]])
        .current_dir(checkout.path())
        .stderr(std::process::Stdio::piped())
        .spawn()
        .unwrap();
    let mut lines = BufReader::new(waiting.stderr.take().unwrap()).lines();
    assert_eq!(lines.next().unwrap().unwrap(), "waiting for another run that writes into generated");
    assert_eq!(names_in(&folder), [".lock"]);
    lock.unlock().unwrap();
    assert!(lines.next().unwrap().unwrap().starts_with("generated: "));
    assert!(waiting.wait().unwrap().success());
}

#[test]
fn every_command_locates_a_malformed_schema() {
    let checkout = checkout();
    assert!(run(checkout.path(), &["export", "schema", "-o", "base.json", SOURCE[0], SOURCE[1]]).0);
    for (text, cause) in [
        ("{\"typeName\": \"AWS::Bad::Thing\",\n}", "trailing comma at line 2 column 1"),
        ("{\n// note\n}", "at line 2 column 1"),
    ] {
        write(&checkout.path().join("schemas/bad.json"), text.as_bytes());
        for (command, succeeds) in [
            (&["explain", "AWS::Bad::Thing"][..], false),
            (&["export", "schema"], true),
            (&["report", "--against", "base.json"], true),
        ] {
            let (success, _, error) = run(checkout.path(), &[command, &SOURCE].concat());
            let last = error.lines().last().unwrap();
            assert!(success == succeeds && last.contains("bad.json: ") && last.contains(cause), "{command:?}: {error}");
        }
    }
}

#[test]
fn plugin_download_url_is_optional() {
    let checkout = checkout();
    let generate = |variable: &str, flags: &[&str]| {
        let mut command = Command::new(crate::checkout::PROGRAM);
        command.arg("generate").args(SOURCE).args(flags).env("PLUGIN_DOWNLOAD_URL", variable);
        assert!(command.current_dir(checkout.path()).output().unwrap().status.success());
        let file = fs::File::open(checkout.path().join("generated/schema.json.zst")).unwrap();
        serde_json::from_slice::<Value>(&zstd::decode_all(file).unwrap()).unwrap()
    };
    let (plain, hosted) = (generate("", &[]), generate("https://example.com/v${VERSION}", &[]));
    assert_eq!(plain.get("pluginDownloadURL"), None);
    assert_eq!(hosted["pluginDownloadURL"], "https://example.com/v${VERSION}");
    assert_eq!(digests(&plain), digests(&hosted));

    let flags = ["--plugin-download-url", "github://example.com/owner"];
    let (_, exported, _) = run(checkout.path(), &[["export", "schema"], SOURCE, flags].concat());
    let exported: Value = serde_json::from_str(&exported).unwrap();
    assert_eq!(exported["pluginDownloadURL"], flags[1]);
    assert_eq!(generate("https://example.com", &flags), exported);
    let (success, _, error) = run(checkout.path(), &["generate", flags[0], "example.com"]);
    assert!(!success && error.contains("expected an https, http, github or gitlab URL"), "{error}");
}
