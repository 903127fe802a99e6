//! Compiles some of the tables in `cf-schemas/semantics/` to Rust constants. The crate `semantics` has their formats.
#![allow(clippy::disallowed_methods, reason = "a build script reads its inputs and Cargo's environment")]

mod build {
    pub mod tables;
}

use std::path::Path;

use semantics::Tables;

fn main() {
    if let Err(error) = compile() {
        error.to_string().lines().for_each(|line| println!("cargo::error={line}"));
    }
}

fn compile() -> Result<(), Box<dyn std::error::Error>> {
    let mut tables = Tables::default();
    for file in Tables::FILES {
        let path = format!("../../cf-schemas/semantics/{file}");
        println!("cargo::rerun-if-changed={path}");
        let yaml = std::fs::read_to_string(&path).map_err(|error| format!("{path}: {error}"))?;
        tables.read(file, &yaml).map_err(|error| format!("{path}: {error}"))?;
    }
    for (file, code) in build::tables::emit(&tables) {
        std::fs::write(Path::new(&std::env::var("OUT_DIR")?).join(file), code.to_string())?;
    }
    Ok(())
}
