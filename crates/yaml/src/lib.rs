//! The Pulumi YAML language host.
//!
//! A program is read, parsed, sorted, type-checked and then evaluated. Only `project`, `rpc` and `cli` do I/O.
//! In comments, "the reference host" is Pulumi's own implementation in Go, whose programs must keep working.
//!
//! | module | purpose |
//! |---|---|
//! | `diagnostic`, `settings` | errors and warnings with source locations; compatibility switches |
//! | `syntax` | YAML to nodes with spans, and YAML output |
//! | `ast`, `parse` | nodes to declarations and expressions |
//! | `packages` | package declarations, schemas and types |
//! | `marks`, `config` | secrets and dependencies of values; stack configuration |
//! | `graph`, `check` | name resolution and ordering; type checking |
//! | `eval` | evaluation against a resource monitor |
//! | `component_schema`, `editor_schema`, `pcl` | schemas of components, and of programs for editors; translation of PCL for `pulumi convert` and `pulumi import` |
//! | `project` | programs, package declarations and data files on disk |
//! | `rpc` | gRPC services and clients |
//! | `cli` | the command line |
//!
//! Each module's comment explains its design. Start with `rpc/session.rs` for a run, `rpc/schemas.rs` for the loading
//! of schemas, and `pcl.rs` for conversions. A conversion turns some functions of the `std` package into extensions, so
//! that they need no plugin.

mod ast;
mod check;
pub mod cli;
mod component_schema;
mod config;
mod diagnostic;
mod editor_schema;
mod eval;
mod graph;
mod marks;
mod packages;
mod parse;
mod pcl;
mod project;
mod rpc;
mod settings;
mod syntax;

#[cfg(test)]
mod fuzz;
