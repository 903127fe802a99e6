//! The crates depend on each other as ARCHITECTURE.md says, and wire types stay where they belong.

use std::path::Path;
use std::process::Command;

use serde_json::Value as Json;

use crate::checks::architecture::{ALLOWED, IMPURE_DEPENDENCIES, PURE, PURE_EXCEPTIONS, WIRE_FOLDERS, crate_name};
use crate::harness::binaries::repository;

fn packages() -> Vec<(String, Vec<(String, bool)>)> {
    let output = Command::new(env!("CARGO"))
        .args(["metadata", "--format-version", "1", "--no-deps", "--offline"])
        .current_dir(repository())
        .output()
        .unwrap();
    let metadata: Json = serde_json::from_slice(&output.stdout).unwrap();
    let dependency = |entry: &Json| (entry["name"].as_str().unwrap().to_owned(), entry["kind"].is_null());
    let packages = metadata["packages"].as_array().unwrap().iter();
    packages
        .map(|package| {
            let dependencies = package["dependencies"].as_array().unwrap().iter().map(dependency).collect();
            (package["name"].as_str().unwrap().to_owned(), dependencies)
        })
        .collect()
}

#[test]
fn crates_depend_only_on_what_the_table_allows() {
    for (name, dependencies) in packages() {
        let (_, allowed) = ALLOWED.iter().find(|(known, _)| crate_name(known) == name).unwrap_or_else(|| {
            panic!("crate {name} is not in tests/src/checks/architecture.rs; add it there and to ARCHITECTURE.md")
        });
        for (dependency, ordinary) in dependencies {
            let ours = ALLOWED.iter().any(|(known, _)| crate_name(known) == dependency);
            assert!(
                !ours || !ordinary || allowed.contains(&dependency.as_str()),
                "{name} must not depend on {dependency}"
            );
        }
    }
}

#[test]
fn provider_and_emulator_are_independent_even_in_tests() {
    for (name, dependencies) in packages() {
        let forbidden = match name.as_str() {
            "aws" | "provider" => &["emulator"][..],
            "lifecycle" => &["aws", "emulator", "lowering", "protocol", "provider"],
            "emulator" => &["aws", "lifecycle", "provider"],
            "codegen" => &["generated"],
            _ => continue,
        };
        assert!(
            dependencies.iter().all(|(dependency, _)| !forbidden.contains(&dependency.as_str())),
            "{name} must not depend on any of {forbidden:?}"
        );
    }
}

#[test]
fn pure_crates_have_no_runtime_or_protobuf_dependency() {
    for (name, dependencies) in packages() {
        if PURE.contains(&name.as_str()) {
            for (dependency, ordinary) in dependencies {
                assert!(
                    !ordinary
                        || PURE_EXCEPTIONS.contains(&(&name, &dependency))
                        || !IMPURE_DEPENDENCIES.iter().any(|start| dependency.starts_with(start)),
                    "{name} is pure and must not depend on {dependency}"
                );
            }
        }
    }
}

#[test]
fn protobuf_types_stay_in_the_wire_layer() {
    let root = repository();
    let mut sources = Vec::new();
    for (folder, _) in ALLOWED {
        collect(&root.join(folder).join("src"), &mut sources);
    }
    for source in sources {
        let relative = source.strip_prefix(&root).unwrap().to_string_lossy().into_owned();
        // The engine layer of ubx calls the provider, and cannot import from `rpc`, which is above it.
        let is_client = relative == "crates/ubx/src/engine/provider_client.rs";
        if is_client || WIRE_FOLDERS.iter().any(|folder| relative.starts_with(folder)) {
            continue;
        }
        let text = std::fs::read_to_string(&source).unwrap();
        for word in ["pulumirpc", "prost::", "tonic::"] {
            let hit = text.lines().find(|line| line.contains(word) && !line.trim_start().starts_with("//"));
            assert!(hit.is_none(), "{relative} names {word}: {hit:?}; wire types belong to {WIRE_FOLDERS:?}");
        }
    }
}

/// Clippy can ban a call only in a whole crate, so the pure layers of the programs are checked here.
#[test]
fn pure_layers_use_neither_files_nor_clocks() {
    const LAYERS: &[&str] = &[
        "codegen/src/emit",
        "codegen/src/explain",
        "emulator/src/api",
        "emulator/src/faults",
        "emulator/src/model",
        "crates/aws/src/config",
        "crates/ubx/src/compile",
        "crates/ubx/src/emit",
        "crates/ubx/src/report",
        "crates/yaml/src/ast",
        "crates/yaml/src/check",
        "crates/yaml/src/eval",
        "crates/yaml/src/packages",
        "crates/yaml/src/parse",
        "crates/yaml/src/pcl",
        "crates/yaml/src/syntax",
    ];

    let root = repository();
    for layer in LAYERS {
        let mut sources = Vec::new();
        collect(&root.join(layer), &mut sources);
        assert!(!sources.is_empty(), "{layer} has no sources");
        for source in sources.iter().filter(|source| !source.ends_with("tests.rs")) {
            let text = std::fs::read_to_string(source).unwrap();
            let code = text.split("#[cfg(test)]\nmod tests {").next().unwrap();
            for word in ["std::fs", " fs::", "Instant::now", "SystemTime::now", "clock::now"] {
                assert!(!code.contains(word), "{} uses {word}; pass the result in", source.display());
            }
        }
    }
}

#[test]
fn pure_crates_have_the_lint_settings_of_the_workspace_and_more() {
    let read = |folder: &str| std::fs::read_to_string(repository().join(folder).join("clippy.toml")).unwrap();
    for name in PURE {
        let settings = read(&format!("crates/{name}"));
        assert!(settings.contains("std::fs::read"), "{name}/clippy.toml must link to scripts/clippy-pure.toml");
        for line in read(".").lines().filter(|line| !line.starts_with('#')) {
            assert!(settings.contains(line), "scripts/clippy-pure.toml lacks: {line}");
        }
    }
}

fn collect(folder: &Path, sources: &mut Vec<std::path::PathBuf>) {
    let Ok(entries) = std::fs::read_dir(folder) else { return };
    for entry in entries.map(Result::unwrap) {
        let path = entry.path();
        if path.is_dir() {
            collect(&path, sources);
        } else if path.extension().is_some_and(|extension| extension == "rs") {
            sources.push(path);
        }
    }
}
