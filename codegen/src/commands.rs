//! The command line of `pulumi-gen-aws-native`.

mod changes;
mod check;
mod console;
mod describe;
mod documentation;
mod explain;
mod export;
mod files;
mod generate;
mod inputs;
mod inventory;
mod json_schemas;
mod manifest;
mod names;
mod output;
mod ownership;
mod pipeline;
mod published;
mod schemas;
mod selection;
mod show;
mod stamp;
mod suggest;
mod swap;
mod timing;
mod workspace;

use std::path::PathBuf;

use anyhow::Result;
use clap::{Args, Parser, Subcommand, ValueEnum};

use console::Console;
pub use console::report_error;
use workspace::Workspace;

const EXIT_CODES: &str = "Exit codes: 0 on success; 1 on error, or if `check` finds stale files; 2 on invalid arguments, or if --fail-on matches a change.";

/// Generate the Pulumi package schema and the provider's metadata from CloudFormation resource schemas.
#[derive(Debug, Parser)]
#[command(name = "pulumi-gen-aws-native", version, max_term_width = 100, after_help = EXIT_CODES)]
pub struct Cli {
    #[command(subcommand)]
    command: Command,
    /// Checkout to work in [default: the nearest ancestor with cf-schemas/lock.json]
    #[arg(long, global = true, value_name = "DIR")]
    root: Option<PathBuf>,
}

#[derive(Debug, Subcommand)]
enum Command {
    /// Download the pinned schemas and documentation, or AWS's archives, unless cached
    Fetch {
        #[command(flatten)]
        input: InputArgs,
    },
    /// Write the `generated` crate, cf-schemas/inventory and cf-schemas/names.lock
    Generate {
        #[command(flatten)]
        input: InputArgs,
        /// Fail if a schema is defective or, with the pinned schemas, on a breaking change
        #[arg(long)]
        strict: bool,
        /// List every skipped schema and every warning
        #[arg(long, short)]
        verbose: bool,
        /// Generate even when nothing has changed since the last run
        #[arg(long)]
        force: bool,
        /// Print the time, output size and peak memory of each stage; implies --force
        #[arg(long)]
        timings: bool,
        /// Drop matching names from cf-schemas/names.lock so that they can be reused: TOKEN or TOKEN.NAME, with * as a
        /// wildcard. Repeatable; pinned schemas only; implies --force
        #[arg(long, value_name = "PATTERN")]
        forget_names: Vec<String>,
        /// Omit the typed Rust modules; requires --out
        #[arg(long, requires = "out")]
        without_types: bool,
        /// Output folder [default: generated]; unrelated files are preserved
        #[arg(long, value_name = "DIR")]
        out: Option<PathBuf>,
    },
    /// Fail if the generated files are out of date
    Check {
        #[command(flatten)]
        input: InputArgs,
        /// Folder of the `generated` crate [default: generated]
        #[arg(long, value_name = "DIR")]
        out: Option<PathBuf>,
    },
    /// Print the package schema, the metadata or their digests
    Export {
        /// The document to print
        what: Export,
        #[command(flatten)]
        input: InputArgs,
        /// Write to this file instead
        #[arg(long, short, value_name = "FILE")]
        output: Option<PathBuf>,
    },
    /// Print the API changes since a baseline
    Report {
        /// Folder with an inventory, a package schema (.json or .zst), or a names.lock [default: cf-schemas/inventory]
        #[arg(long, value_name = "PATH")]
        against: Option<PathBuf>,
        #[command(flatten)]
        input: InputArgs,
        /// Print JSON instead of Markdown
        #[arg(long)]
        json: bool,
        /// Write to this file instead
        #[arg(long, short, value_name = "FILE")]
        output: Option<PathBuf>,
        /// Fail with exit code 2 on such a change, after the report
        #[arg(long, value_name = "IMPACT")]
        fail_on: Option<changes::FailOn>,
    },
    /// Write the JSON Schemas of the files in cf-schemas to docs/schemas
    JsonSchemas,
    /// Print one resource type: its properties, names, paths and handlers
    Show {
        /// CloudFormation type or Pulumi token, for example AWS::S3::Bucket or aws-native:s3:Bucket
        name: String,
        #[command(flatten)]
        input: InputArgs,
        /// Print the metadata as JSON
        #[arg(long)]
        json: bool,
    },
    /// Explain the name and type of a resource, getter, property, nested type or enum member
    Explain {
        /// Token or CloudFormation type, optionally followed by a property or JSON pointer:
        /// aws-native:s3:Bucket.bucketName, aws-native:s3:BucketRule, AWS::S3::Bucket/properties/BucketName
        #[arg(value_name = "TOKEN|PROPERTY")]
        name: String,
        #[command(flatten)]
        input: InputArgs,
        /// Print JSON
        #[arg(long)]
        json: bool,
    },
}

/// Options that select the generator's inputs.
#[derive(Debug, Default, Args)]
struct InputArgs {
    /// Schema source [default: the pinned package]: `aws` for AWS's current archives, or a folder or zip archive,
    /// optionally as REGION=PATH. Repeatable; earlier sources take precedence
    #[arg(long, value_name = "aws|PATH")]
    source: Vec<PathBuf>,
    /// Regions for `--source aws`, in order of precedence [default: us-east-1]
    #[arg(long, value_name = "REGION", value_delimiter = ',')]
    region: Vec<String>,
    /// Generate only the types in this file, one per line [default: those with create, read and delete handlers]
    #[arg(long, value_name = "FILE")]
    supported: Option<PathBuf>,
    /// Take descriptions from the schemas alone, without the pinned documentation
    #[arg(long)]
    without_docs: bool,
    /// Ignore cf-schemas/names.lock, to compare with the Go generator. Names are then not stable across schema versions
    #[arg(long)]
    without_lock: bool,
}

impl InputArgs {
    fn is_default(&self) -> bool {
        let has_flag = self.without_docs || self.without_lock;
        self.source.is_empty() && self.region.is_empty() && self.supported.is_none() && !has_flag
    }

    /// Formats the options as command-line arguments.
    fn as_arguments(&self) -> String {
        let sources = self.source.iter().map(|source| format!(" --source {}", source.display()));
        let regions = self.region.iter().map(|region| format!(" --region {region}"));
        let supported = self.supported.iter().map(|list| format!(" --supported {}", list.display()));
        let without_docs = self.without_docs.then(|| " --without-docs".to_owned());
        let without_lock = self.without_lock.then(|| " --without-lock".to_owned());
        sources.chain(regions).chain(supported).chain(without_docs).chain(without_lock).collect()
    }
}

#[derive(Debug, Clone, Copy, ValueEnum)]
enum Export {
    /// The Pulumi package schema
    Schema,
    /// The runtime metadata in the JSON layout of the Go provider
    Metadata,
    /// Digests of both, by category and module
    Digests,
    /// A digest per token, in the format of codegen/compat/digests.tsv
    TokenDigests,
}

/// The result of a command that ran to completion.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Outcome {
    Done,
    /// `--fail-on` matched a change.
    Rejected,
}

impl Cli {
    pub fn run(self) -> Result<Outcome> {
        let workspace = Workspace::find(self.root)?;
        let console = Console::new();
        let done = match self.command {
            Command::Fetch { input } => generate::fetch(&workspace, &console, &input),
            Command::Generate { input, strict, verbose, force, timings, forget_names, without_types, out } => {
                let (forget, out) = (forget_names.as_slice(), out.as_deref());
                let options = generate::Options { strict, verbose, force, timings, forget, types: !without_types, out };
                generate::generate(&workspace, &console, &input, options)
            }
            Command::Check { input, out } => check::check(&workspace, &console, &input, out.as_deref()),
            Command::Export { what, input, output } => {
                export::export(&workspace, &console, &input, what, output.as_deref())
            }
            Command::Report { against, input, json, output, fail_on } => {
                let (against, output) = (against.as_deref(), output.as_deref());
                let options = changes::Options { against, json, output, fail_on };
                return changes::report(&workspace, &console, &input, &options);
            }
            Command::JsonSchemas => json_schemas::write(&workspace, &console),
            Command::Explain { name, input, json } => explain::explain(&workspace, &console, &input, &name, json),
            Command::Show { name, input, json } => show::show(&workspace, &console, &input, &name, json),
        };
        done.map(|()| Outcome::Done)
    }
}
