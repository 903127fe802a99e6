//! Embeds the per-service data files.

use std::path::Path;

fn main() -> Result<(), Box<dyn std::error::Error>> {
    embed("services", "SERVICES", "The data files about services: namespace and text.")?;
    embed("forms", "FORMS", "The data files about forms of values: namespace and text.")
}

/// Writes a table of the YAML files in a folder of `data/`, sorted by name: namespace and text.
#[allow(clippy::print_stdout, clippy::disallowed_methods, reason = "Cargo's interface to build scripts")]
fn embed(folder: &str, table: &str, about: &str) -> Result<(), Box<dyn std::error::Error>> {
    let target = Path::new(&std::env::var("OUT_DIR")?).join(format!("{folder}.rs"));
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("data").join(folder);
    println!("cargo::rerun-if-changed={}", folder.display());
    let mut files = Vec::new();
    for entry in std::fs::read_dir(&folder)? {
        let path = entry?.path();
        if path.extension().is_some_and(|extension| extension == "yaml") {
            files.push(path);
        }
    }
    files.sort();
    let mut text = format!("/// {about}\nstatic {table}: &[(&str, &str)] = &[\n");
    for file in files {
        let namespace = file.file_stem().unwrap_or_default().display().to_string();
        text += &format!("    ({namespace:?}, include_str!({:?})),\n", file.display().to_string());
    }
    text += "];\n";
    std::fs::write(target, text)?;
    Ok(())
}
