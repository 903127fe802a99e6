//! End-to-end tests with real processes: the provider, the emulator and the Pulumi engine.
#![allow(clippy::unwrap_used, clippy::panic, reason = "a test stops at its first failure")]

mod architecture;
mod assets;
mod bad_input;
mod clients;
mod compatibility;
mod custom_resource;
mod demo;
mod documented;
mod emulator_requirements;
mod errors;
mod examples;
mod extension_resource;
mod functions;
mod generated_model;
mod hand_written_in_engine;
mod interop;
mod list;
mod load;
mod lumi;
mod ministack;
mod options;
mod package_schema;
mod published_sdk;
mod released_paths;
mod scale;
mod secrets;
mod soak;
mod stored_formats;
mod support;
mod ubx;
mod unsupported_types;
mod validation;
mod world;
mod yaml_host;
