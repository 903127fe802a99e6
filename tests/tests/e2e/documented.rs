//! Runs the Rust example of the emulator's manual. `clients.rs` runs the Python and shell examples.

#[path = "../../../docs/emulator/examples/test.rs"]
mod example;
