//! Locates the output of `make generate`. If there is none, as under `cargo install --git`, runs the generator into
//! `OUT_DIR`, so that a build never writes to the source tree. Warns if that output is older than its inputs.
#![allow(clippy::print_stdout, clippy::disallowed_methods, reason = "Cargo's interface to build scripts")]

use std::error::Error;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::time::SystemTime;
use std::{env, fs, io};

/// The generated modules and their declarations.
const MODULES: [(&str, &str); 4] = [
    ("src/index.rs", "mod index;"),
    ("src/regions.rs", "mod regions;"),
    ("src/services/mod.rs", "pub mod services;"),
    ("src/types/mod.rs", TYPES),
];
const TYPES: &str = r#"#[cfg(feature = "typed")]
#[allow(
    ambiguous_glob_reexports, missing_docs, unexpected_cfgs, unused_imports, clippy::all, rustdoc::all,
    reason = "names and descriptions come from schemas, which may repeat a type name or add a service without a feature"
)]
pub mod types;"#;
const DATA_FILES: [&str; 3] = ["schema.json.zst", "resource-schemas.zst", "rules.tsv"];
/// The generator's hand-written inputs, relative to the workspace.
const INPUTS: [&str; 3] = ["cf-schemas/lock.json", "cf-schemas/overlays", "cf-schemas/rules.yaml"];
/// The tables in this folder are inputs too.
const SEMANTICS: &str = "cf-schemas/semantics";
/// Its files that do not affect the generated code. Watching them would rebuild every crate above this one.
const UNRELATED_FILES: [&str; 6] = [
    "README.md",
    "classic.tsv",
    "credentials-review.tsv",
    "replacement.yaml",
    "stable-outputs.yaml",
    "unsupported-types.tsv",
];
/// The generator touches this file after every successful run, also one that changes nothing.
const STAMP: &str = "report/.stamp";

fn main() {
    if let Err(error) = run() {
        error.to_string().lines().for_each(|line| println!("cargo::error={line}"));
    }
}

fn run() -> Result<(), Box<dyn Error>> {
    let package = PathBuf::from(env::var("CARGO_MANIFEST_DIR")?);
    let out_dir = PathBuf::from(env::var("OUT_DIR")?);
    let outputs = || MODULES.into_iter().map(|(path, _)| path).chain(DATA_FILES);

    let generated = if outputs().all(|path| package.join(path).is_file()) {
        outputs().for_each(watch);
        warn_if_stale(&package);
        package
    } else {
        // `src` changes when `make generate` first runs. Watching a missing file would rerun this script on every build.
        ["src", "../cf-schemas", "../crates/cfn", "../codegen", "../crates/lowering", "../crates/metadata"]
            .into_iter()
            .chain(["../crates/semantics"])
            .for_each(watch);
        println!("cargo::rerun-if-env-changed=PLUGIN_DOWNLOAD_URL");
        generate(&package.join(".."), &out_dir)?
    };

    // `#[path]` takes only a literal, so the declarations are written here.
    let declarations =
        MODULES.map(|(path, declaration)| format!("#[path = {:?}]\n{declaration}\n", generated.join(path)));
    fs::write(out_dir.join("modules.rs"), declarations.concat())?;
    println!("cargo::rustc-env=GENERATED_DIR={}", generated.display());
    Ok(())
}

fn watch(path: &str) {
    println!("cargo::rerun-if-changed={path}");
}

/// Never fails the build, because switching branches also changes the times of files.
fn warn_if_stale(package: &Path) {
    let Some(generated_at) = last_change(&package.join(STAMP)) else { return };

    let tables = fs::read_dir(package.join("..").join(SEMANTICS)).into_iter().flatten().flatten();
    let tables = tables
        .filter_map(|entry| entry.file_name().into_string().ok())
        .filter(|name| !UNRELATED_FILES.contains(&name.as_str()))
        .map(|name| format!("{SEMANTICS}/{name}"));

    for input in INPUTS.map(String::from).into_iter().chain(tables) {
        let path = format!("../{input}");
        let Some(changed_at) = last_change(&package.join(&path)) else { continue };
        watch(&path);

        if changed_at > generated_at {
            println!("cargo::warning={input} is newer than the generated code; run `make generate`");
            // Only to clear the warning. If it were always watched, each `make generate` would rebuild the provider.
            watch(STAMP);
        }
    }
}

/// The latest modification time of a path and its entries. A folder's own time shows that a file was removed.
fn last_change(path: &Path) -> Option<SystemTime> {
    let entries = fs::read_dir(path).into_iter().flatten().flatten().map(|entry| entry.path());
    entries.chain([path.to_owned()]).filter_map(|path| fs::metadata(path).ok()?.modified().ok()).max()
}

/// Builds the generator, runs it on a copy of its inputs and returns its output directory.
///
/// A build dependency on `codegen` would be simpler, but every checkout would then compile the generator twice.
fn generate(workspace: &Path, out_dir: &Path) -> Result<PathBuf, Box<dyn Error>> {
    let (root, target, generated) = (out_dir.join("inputs"), out_dir.join("target"), out_dir.join("generated"));
    if root.exists() {
        fs::remove_dir_all(&root)?;
    }
    copy_dir(&workspace.join("cf-schemas"), &root.join("cf-schemas"))?;

    let output = Command::new(env::var("CARGO")?)
        .current_dir(workspace)
        .args(["run", "--quiet", "--locked", "--package", "codegen", "--target", &env::var("HOST")?, "--", "generate"])
        .args(["--root".as_ref(), root.as_os_str(), "--out".as_ref(), generated.as_os_str()])
        // The outer build holds the lock on its directories, and its flags may be for another target.
        .envs([("CARGO_TARGET_DIR", &target), ("CARGO_BUILD_BUILD_DIR", &target)])
        .envs([("CARGO_PROFILE_DEV_OPT_LEVEL", "0"), ("CARGO_INCREMENTAL", "0"), ("CARGO_ENCODED_RUSTFLAGS", "")])
        .env_remove("RUSTC_WORKSPACE_WRAPPER")
        .output()?;
    if !output.status.success() {
        let cause = String::from_utf8_lossy(&output.stderr);
        return Err(format!("failed to generate code from the pinned CloudFormation schemas:\n{cause}").into());
    }
    Ok(generated)
}

fn copy_dir(from: &Path, to: &Path) -> io::Result<()> {
    fs::create_dir_all(to)?;
    for entry in fs::read_dir(from)? {
        let entry = entry?;
        let (source, target) = (entry.path(), to.join(entry.file_name()));
        if source.is_dir() {
            copy_dir(&source, &target)?;
        } else {
            fs::copy(source, target)?;
        }
    }
    Ok(())
}
