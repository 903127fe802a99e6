//! Invalid requests and responses. Each must produce a clear error without crashing the provider, losing state or
//! leaking a secret.

mod calls;
mod checkpoints;
mod configuration;
mod credentials;
mod requests;
mod responses;
