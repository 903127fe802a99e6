//! Makes the release binary smaller with the options that this machine's linker and C library support.

use std::env::var;
use std::path::Path;
use std::process::Command;

const OPTIONS: [&str; 2] = [
    // Merges identical functions, such as the copies of a generic one. GNU ld lacks the option.
    "-Wl,--icf=all",
    // Stores relocations as bitmaps, which the loader also reads faster. It needs glibc 2.36.
    "-Wl,-z,pack-relative-relocs",
];

/// Passes each supported option to the linker. A cross build gets none, because it cannot run a test program.
pub fn configure() {
    let is_linux = var("CARGO_CFG_TARGET_OS").is_ok_and(|system| system == "linux");
    if crate::is_release() && is_linux && var("HOST") == var("TARGET") {
        for option in OPTIONS.into_iter().filter(|option| is_supported(option).unwrap_or(false)) {
            println!("cargo::rustc-link-arg-bins={option}");
        }
    }
}

/// Whether a program links with `option` and then runs.
fn is_supported(option: &str) -> Result<bool, Box<dyn std::error::Error>> {
    let program = Path::new(&var("OUT_DIR")?).join("linker_probe");
    let source = program.with_extension("rs");
    std::fs::write(&source, r#"fn main() { println!("{:?}", std::env::args()); }"#)?;
    let mut rustc = Command::new(var("RUSTC")?);
    // Paths in the flags are relative to the workspace.
    rustc.current_dir("..").args(var("CARGO_ENCODED_RUSTFLAGS")?.split_terminator('\x1f'));
    rustc.args(var("RUSTC_LINKER").map(|linker| format!("-Clinker={linker}")));
    rustc.arg(format!("-Clink-arg={option}")).arg(source).arg("-o").arg(&program);
    Ok(rustc.output()?.status.success() && Command::new(program).output()?.status.success())
}
