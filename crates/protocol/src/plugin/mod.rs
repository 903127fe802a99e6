//! The lifecycle of a plugin process.
//!
//! A plugin receives the engine's address ([`arguments`]), binds a port and prints it on stdout ([`listen`]), then runs
//! [`serve()`] until [`shutdown`]. [`main`] combines these steps.
//!
//! `Cancel` does not end the process: the engine waits for the response and then sends an interrupt.

mod access;
pub mod arguments;
#[cfg(unix)]
mod authority;
mod error;
pub mod listen;
mod process;
mod serve;
pub mod shutdown;

pub use access::Access;
pub use arguments::Arguments;
pub use error::PluginError;
pub use process::{Plugin, main, main_restricted, main_with_arguments};
pub use serve::{Drained, GrpcService, resource_provider, serve, serve_restricted};
