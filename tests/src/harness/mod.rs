//! Starts and drives the processes under test: the Pulumi CLI, the provider, the emulator and stubs.

pub mod binaries;
pub mod cloud;
pub mod endpoint;
pub mod engine;
pub mod http;
pub mod inline;
pub mod lumi;
pub mod ministack;
pub mod plan;
pub mod provider;
pub mod proxy;
pub mod random;
pub mod sandbox;
pub mod service;
pub mod ubx;
