//! The crates depend on each other as ARCHITECTURE.md says, and wire types stay where they belong.

use std::path::Path;
use std::process::Command;

use serde_json::Value as Json;

use crate::checks::architecture::{ALLOWED, IMPURE_DEPENDENCIES, PURE, WIRE_FOLDERS};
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
        let (_, allowed) = ALLOWED.iter().find(|(known, _)| *known == name).unwrap_or_else(|| {
            panic!("crate {name} is not in tests/src/checks/architecture.rs; add it there and to ARCHITECTURE.md")
        });
        for (dependency, ordinary) in dependencies {
            let ours = ALLOWED.iter().any(|(known, _)| *known == dependency);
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
            "provider" => "emulator",
            "emulator" => "provider",
            "codegen" => "generated",
            _ => continue,
        };
        assert!(
            dependencies.iter().all(|(dependency, _)| dependency != forbidden),
            "{name} must not depend on {forbidden}"
        );
    }
}

#[test]
fn pure_crates_have_no_runtime_or_protobuf_dependency() {
    for (name, dependencies) in packages() {
        if PURE.contains(&name.as_str()) {
            for (dependency, ordinary) in dependencies {
                assert!(
                    !ordinary || !IMPURE_DEPENDENCIES.contains(&dependency.as_str()),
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
    for (crate_name, _) in ALLOWED {
        collect(&root.join(crate_name).join("src"), &mut sources);
    }
    for source in sources {
        let relative = source.strip_prefix(&root).unwrap().to_string_lossy().into_owned();
        // The engine layer of ubx calls the provider, and cannot import from `rpc`, which is above it.
        let is_client = relative == "ubx/src/engine/provider_client.rs";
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
        "provider/src/change",
        "provider/src/compare",
        "provider/src/config",
        "provider/src/diagnostics",
        "provider/src/inputs",
        "provider/src/model",
        "provider/src/state",
        "ubx/src/compile",
        "ubx/src/emit",
        "ubx/src/report",
        "yaml/src/ast",
        "yaml/src/check",
        "yaml/src/eval",
        "yaml/src/packages",
        "yaml/src/parse",
        "yaml/src/pcl",
        "yaml/src/syntax",
    ];
    // The time limit behind the budget of work, for a transform that would never end.
    const EXEMPT: (&str, &str) = ("provider/src/compare/transforms/budget.rs", "Instant::now");

    let root = repository();
    for layer in LAYERS {
        let mut sources = Vec::new();
        collect(&root.join(layer), &mut sources);
        assert!(!sources.is_empty(), "{layer} has no sources");
        sources.extend(Some(root.join(layer).with_extension("rs")).filter(|file| file.is_file()));
        for source in sources.iter().filter(|source| !source.ends_with("tests.rs")) {
            let text = std::fs::read_to_string(source).unwrap();
            let code = text.split("#[cfg(test)]\nmod tests {").next().unwrap();
            for word in ["std::fs", " fs::", "Instant::now", "SystemTime::now", "clock::now"] {
                let is_exempt = source.ends_with(EXEMPT.0) && word == EXEMPT.1;
                assert!(is_exempt || !code.contains(word), "{} uses {word}; pass the result in", source.display());
            }
        }
    }
}

#[test]
fn pure_crates_have_the_lint_settings_of_the_workspace_and_more() {
    let read = |folder: &str| std::fs::read_to_string(repository().join(folder).join("clippy.toml")).unwrap();
    for name in PURE {
        let settings = read(name);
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
