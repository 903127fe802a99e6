//! Runs the Rust example of the emulator's manual. `clients.rs` runs the Python and shell examples.

#[path = "../../../emulator/docs/examples/test.rs"]
mod example;
