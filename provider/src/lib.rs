//! The Pulumi resource provider for AWS, built on the Cloud Control API.
//!
//! A module may import only modules that are listed before it.
//!
//! | modules | purpose |
//! |---|---|
//! | `process`, `state_keys` | clock, supported engines, logging and panic handling; reserved keys in stored outputs |
//! | `diagnostics` | secret redaction, suggestions, shared hints and the commands that messages print |
//! | `model` | resource types, name conversion, tags, the detector of credentials, lifecycle requests and responses |
//! | `catalog` | the generated types, schemas, rules and regions |
//! | `compare` | semantic equality of property values, and the pairing of list elements |
//! | `inputs`, `config` | autonaming and validation of resource inputs; provider configuration |
//! | `state` | inputs and outputs to store after a write, refresh or import |
//! | `change` | diffs, JSON patches and previewed outputs |
//! | `step` | what one call of the engine passes to a later one |
//! | `aws` | credentials, service clients and the create journal |
//! | `lifecycle` | Check, Diff, Create, Read, Update, Delete and List over plain values |
//! | `resources`, `functions` | the hand-written resources; Invoke |
//! | `stack` | rules across the resources, providers and runs of a stack: regions, accounts, imports, reverts, deletion and emptying |
//! | `adopted` | the state of a resource that the converter takes over from a CloudFormation stack or a discovery |
//! | `packages` | packages that Parameterize builds from a user's schemas |
//! | `published_sdk` | the schema and the imported inputs for programs on a published SDK |
//! | `rpc` | the gRPC service |
//! | `cli` | the commands that people run |

pub mod adopted;
pub mod aws;
pub mod catalog;
pub mod change;
pub mod cli;
pub mod compare;
pub mod config;
pub mod diagnostics;
mod functions;
pub mod inputs;
pub mod lifecycle;
pub mod model;
mod packages;
pub mod process;
mod published_sdk;
mod resources;
pub mod rpc;
mod stack;
pub mod state;
pub mod state_keys;
mod step;
