//! Converts CloudFormation templates to Pulumi programs, adopts running stacks, and discovers existing resources.
//!
//! A template is read, parsed and translated to PCL, from which Pulumi generates a program in any language.
//! Only `load` and later modules do I/O. A module may import only modules that are listed before it.
//!
//! | module | purpose |
//! |---|---|
//! | `commands`, `diagnostic` | the commands that messages print; errors and warnings with template locations |
//! | `masks` | the placeholders that AWS returns for secrets |
//! | `document` | YAML and JSON to nodes with locations |
//! | `template` | nodes to declarations and expressions; native equivalents of types that Cloud Control lacks |
//! | `physical_id` | the relation between `Ref` and the Cloud Control identifier |
//! | `pcl` | the syntax tree of PCL, and its printer |
//! | `translate` | a template and its nested stacks to a project |
//! | `withheld` | the config keys of the values that stay out of a program |
//! | `load` | template files, local nested stacks and the SAM translator |
//! | `pulumi_cli` | calls to the Pulumi CLI |
//! | `stack_config` | the secret config that an import stores |
//! | `adopt` | running stacks: their templates, the resources to import, and the release from CloudFormation |
//! | `discover` | the resources of a region: their search, their owners, their program and their imports |
//! | `conversion` | the arguments of a conversion, its thread and its output |
//! | `rpc` | the gRPC service |
//! | `cli` | the command line |

mod adopt;
pub mod cli;
mod commands;
mod conversion;
mod diagnostic;
mod discover;
mod document;
mod load;
mod masks;
mod pcl;
mod physical_id;
mod pulumi_cli;
mod rpc;
mod stack_config;
mod template;
mod translate;
mod withheld;
