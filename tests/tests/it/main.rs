//! End-to-end tests with real processes: the provider, the emulator and the Pulumi engine.
#![allow(clippy::unwrap_used, clippy::panic, reason = "a test stops at its first failure")]

mod assets;
mod custom_resource;
mod examples;
mod extension_resource;
mod functions;
mod hand_written_in_engine;
mod list;
mod stored_formats;
mod support;
