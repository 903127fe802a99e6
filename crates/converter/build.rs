//! Generates the converter service from `proto/`, without needing `protoc`.

use std::error::Error;

fn main() -> Result<(), Box<dyn Error>> {
    println!("cargo::rerun-if-changed=proto");
    let descriptors = protox::compile(["proto/pulumi/converter.proto"], ["proto"])?;
    tonic_prost_build::configure().build_client(false).emit_rerun_if_changed(false).compile_fds(descriptors)?;
    Ok(())
}
