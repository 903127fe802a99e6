//! The Pulumi resource provider for AWS: its gRPC service and its commands.
//!
//! The crate `lifecycle` has the rules for one resource, and `aws` the settings and the clients.
//!
//! A module may import only modules that are listed before it.
//!
//! | modules | purpose |
//! |---|---|
//! | `process` | supported engines, logging and the command of the parent process |
//! | `catalog` | the generated types, schemas, rules and regions |
//! | `registry` | types that are lowered at run time, from AWS's registry or from a stack's state |
//! | `list` | List, a page at a time |
//! | `claims` | what the provider processes of one run tell each other |
//! | `resources`, `functions` | the hand-written resources; Invoke |
//! | `pulumi_files` | finding and parsing the files of a project and its stacks |
//! | `classic_settings` | whether the stack's `aws:*` settings select another account or region |
//! | `stack` | rules across the resources, providers and runs of a stack: regions, accounts, imports, reverts, deletion and emptying |
//! | `adopted` | the state of a resource that the converter takes over from a CloudFormation stack or a discovery |
//! | `packages` | packages that Parameterize builds from a user's schemas |
//! | `published_sdk` | the schema and the imported inputs for programs on a published SDK |
//! | `rpc` | the gRPC service |
//! | `cli` | the commands that people run |

pub mod adopted;
pub mod catalog;
mod claims;
mod classic_settings;
pub mod cli;
mod functions;
mod list;
mod packages;
pub mod process;
mod published_sdk;
mod pulumi_files;
mod registry;
mod resources;
pub mod rpc;
mod stack;
