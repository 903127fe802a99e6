//! Generates the messages and services from the files under `proto/`, without needing `protoc`.

use std::error::Error;
use std::path::Path;

/// The files to compile. Their imports are compiled too.
const FILES: [&str; 9] = [
    "pulumi/provider.proto",
    "pulumi/engine.proto",
    "pulumi/errors.proto",
    "pulumi/language.proto",
    "pulumi/loader.proto",
    "google/rpc/status.proto",
    "grpc/health/v1/health.proto",
    "lumi/provider.proto",
    "ubx/plugin.proto",
];

fn main() -> Result<(), Box<dyn Error>> {
    println!("cargo::rerun-if-changed=proto");
    let descriptors = protox::compile(FILES.map(|file| Path::new("proto").join(file)), ["proto"])?;
    // `Bytes` instead of `Vec<u8>`: fields are slices of the received message, and responses are handed over uncopied.
    tonic_prost_build::configure().bytes(".").emit_rerun_if_changed(false).compile_fds(descriptors)?;
    #[allow(clippy::disallowed_methods, reason = "Cargo passes the output folder in the environment")]
    let path = Path::new(&std::env::var("OUT_DIR")?).join("ubx.bin");
    std::fs::write(
        path,
        protox::Compiler::new(["proto"])?.open_file("ubx/plugin.proto")?.encode_file_descriptor_set(),
    )?;
    Ok(())
}
