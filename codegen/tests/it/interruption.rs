//! Recovery from interrupted runs.

use crate::checkout;

use std::collections::BTreeMap;
use std::fs;
use std::path::Path;
use std::process::{Command, Stdio};

use checkout::{PROGRAM, checkout, run, schema, write};

const SOURCE: [&str; 2] = ["--source", "schemas"];
const SEAL: &str = "src/services/mod.rs";
const KILLS: usize = 12;

/// Reads all outputs except bookkeeping files.
fn outputs(folder: &Path) -> BTreeMap<String, Vec<u8>> {
    let mut found = BTreeMap::new();
    for part in ["", "report", "src", "src/services"] {
        let Ok(entries) = fs::read_dir(folder.join(part)) else { continue };
        for entry in entries.map(Result::unwrap).filter(|entry| entry.path().is_file()) {
            let name = entry.file_name().into_string().unwrap();
            if !name.starts_with('.') {
                found.insert(format!("{part}/{name}"), fs::read(entry.path()).unwrap());
            }
        }
    }
    found
}

/// Schemas of many types, all with this property.
fn schemas(checkout: &Path, property: &str) {
    for index in 0..60 {
        let text = schema(&format!("AWS::More{index}::Thing"), property);
        write(&checkout.join(format!("schemas/more{index}.json")), text.as_bytes());
    }
}

#[test]
fn leftover_temporary_files_are_ignored() {
    let checkout = checkout();
    let folder = checkout.path().join("generated");
    assert!(run(checkout.path(), &["generate", SOURCE[0], SOURCE[1]]).0);
    let wanted = outputs(&folder);
    write(&folder.join("report/.tmpStamp"), b"{");
    write(&folder.join("src/services/.tmpSome"), b"// half");
    assert!(run(checkout.path(), &["check", SOURCE[0], SOURCE[1]]).0);
    schemas(checkout.path(), "One");
    let (success, _, error) = run(checkout.path(), &["generate", SOURCE[0], SOURCE[1]]);
    assert!(success, "{error}");
    assert!(outputs(&folder) != wanted);
    assert!(run(checkout.path(), &["check", SOURCE[0], SOURCE[1]]).0);
}

#[test]
fn unsealed_outputs_are_reported_and_written_again() {
    let checkout = checkout();
    let folder = checkout.path().join("generated");
    let generate = || run(checkout.path(), &["generate", SOURCE[0], SOURCE[1]]);
    assert!(generate().0);
    let wanted = outputs(&folder);
    fs::remove_file(folder.join(SEAL)).unwrap();

    let (success, _, error) = run(checkout.path(), &["check", SOURCE[0], SOURCE[1]]);
    assert!(!success && error.contains(SEAL), "{error}");
    let (success, _, error) = generate();
    assert!(success, "{error}");
    assert!(outputs(&folder) == wanted);
    assert!(run(checkout.path(), &["check", SOURCE[0], SOURCE[1]]).0);
}

mod slow {
    use super::*;

    #[test]
    fn killed_run_is_recoverable() {
        let checkout = checkout();
        let folder = checkout.path().join("generated");
        let generate = || run(checkout.path(), &["generate", SOURCE[0], SOURCE[1]]);
        let mut sets = Vec::new();
        for property in ["One", "Two"] {
            schemas(checkout.path(), property);
            assert!(generate().0);
            sets.push(outputs(&folder));
        }
        // A seeded generator keeps the kill points as reproducible as possible.
        let mut state: u32 = 7;
        let mut random = || {
            state = state.wrapping_mul(1_664_525).wrapping_add(1_013_904_223);
            state >> 16
        };
        for kill in 0..KILLS {
            let (new, old) = (kill % 2, (kill + 1) % 2);
            schemas(checkout.path(), ["One", "Two"][new]);
            let mut process = Command::new(PROGRAM)
                .args(["generate", SOURCE[0], SOURCE[1]])
                .current_dir(checkout.path())
                .stderr(Stdio::null())
                .spawn()
                .unwrap();
            // Wait for the writes to start, then spin for a random time.
            let seal = folder.join(SEAL);
            while seal.exists() && process.try_wait().unwrap().is_none() {
                std::thread::yield_now();
            }
            for _ in 0..random() % 600 {
                let _ = fs::metadata(&seal);
            }
            process.kill().unwrap();
            process.wait().unwrap();

            if !seal.exists() {
                let (success, _, error) = run(checkout.path(), &["check", SOURCE[0], SOURCE[1]]);
                assert!(!success && error.contains("`pulumi-gen-aws-native generate --source schemas`"), "{error}");
            } else {
                let left = outputs(&folder);
                assert!(left == sets[old] || left == sets[new], "kill {kill}: neither the old set nor the new one");
            }
            let (success, _, error) = generate();
            assert!(success, "{error}");
            assert!(outputs(&folder) == sets[new], "kill {kill}: not healed");
        }
    }
}
