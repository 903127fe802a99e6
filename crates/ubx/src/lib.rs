//! The UbxPlugin server: compiles an IR to a Pulumi project and runs that with the Pulumi engine.
//!
//! The layers, lowest first. Those up to `report` do no I/O.
//!
//! | module | purpose |
//! |---|---|
//! | `error`, `ir`, `backend` | errors, the input format, state backend URLs |
//! | `program`, `compile` | the checked program, and the passes that produce it |
//! | `artifact`, `emit` | the stored format, and the YAML and Python generators |
//! | `owner`, `stack`, `location` | the folder that owns a stack, its record in the backend, and its AWS account and region |
//! | `report` | engine events to plan summaries and progress events |
//! | `environment`, `store`, `engine` | settings, files and child processes |
//! | `operations` | Compile, Plan, Apply, Destroy and `unlock` |
//! | `rpc` | the gRPC server and client |
//! | `cli` | the `ubx-pulumi` command |

mod artifact;
mod backend;
pub mod cli;
mod compile;
mod emit;
mod engine;
mod environment;
mod error;
mod ir;
mod location;
mod operations;
mod owner;
mod program;
mod report;
mod rpc;
mod stack;
mod store;
#[cfg(test)]
mod tests;
