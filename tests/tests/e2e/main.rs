//! End-to-end tests with real processes: the provider, the emulator and the Pulumi engine.
#![allow(clippy::unwrap_used, clippy::expect_used, clippy::panic, reason = "a test stops at its first failure")]

mod assets;
mod attached;
mod bad_input;
mod bucket_object;
mod cli;
mod convert;
mod custom_resource;
mod demo;
mod documented;
mod emptying;
mod examples;
mod extension_resource;
mod functions;
mod list;
mod live;
mod load;
mod lookups;
mod lumi;
mod lumi_engine;
mod package_schema;
mod packages;
mod readme;
mod scale;
mod secret_settings;
mod service_errors;
mod slow;
mod soak;
mod stored_formats;
mod support;
mod ubx;
mod unsupported_types;
mod validation;
mod writes;
mod yaml_host;
