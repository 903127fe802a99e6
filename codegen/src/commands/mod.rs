//! The command line of `pulumi-gen-aws-native`.

mod accepted;
mod baseline;
mod cache;
mod changes;
mod check;
mod compare;
mod console;
mod documentation;
mod explain;
mod export;
mod fidelity;
mod files;
mod generate;
mod inputs;
mod inventory;
mod json_schemas;
mod manifest;
mod names;
mod output;
mod ownership;
mod parallel;
mod pipeline;
mod refresh;
mod rules;
mod schemas;
mod selection;
mod skips;
mod stack_export;
mod stamp;
mod suggest;
mod summary;
mod timing;
mod unsupported_types;
mod workspace;

use std::path::PathBuf;

use anyhow::Result;
use clap::{Args, Parser, Subcommand, ValueEnum};
use codegen::fetch::resolve::Version;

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
    /// Write the `generated` crate and report the changes since the last `accept`
    Generate {
        #[command(flatten)]
        input: InputArgs,
        /// Move the pins to this cfn-lint version and to the newest documentation
        #[arg(long, value_name = "latest|VERSION")]
        #[arg(conflicts_with_all = ["source", "add", "region", "supported", "without_docs", "without_lock", "out"])]
        schemas: Option<Version>,
        #[command(flatten)]
        options: generate::Options,
    },
    /// Generate, and make the result the baseline of the change report, --strict and the name lock
    Accept {
        #[command(flatten)]
        publish: PublishArgs,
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
        /// Limit the package schema to these services, for a slim SDK
        #[arg(long, value_name = "s3,iam,...", value_delimiter = ',')]
        services: Vec<String>,
        #[command(flatten)]
        input: InputArgs,
        /// Write to this file instead
        #[arg(long, short, value_name = "FILE")]
        output: Option<PathBuf>,
    },
    /// Print what has changed for programs and deployments since a baseline
    Report {
        /// Folder with an inventory, a package schema (.json or .zst), or a names.lock [default: cf-schemas/inventory]
        #[arg(long, value_name = "PATH")]
        against: Option<PathBuf>,
        #[command(flatten)]
        input: InputArgs,
        /// List only what affects the stack that `pulumi stack export` has written to this file
        #[arg(long, value_name = "FILE")]
        stack: Option<PathBuf>,
        /// Print JSON instead of text
        #[arg(long)]
        json: bool,
        /// Write to this file instead
        #[arg(long, short, value_name = "FILE")]
        output: Option<PathBuf>,
        /// Fail with exit code 2 on such a change, after the report
        #[arg(long, value_name = "IMPACT", value_delimiter = ',')]
        fail_on: Vec<changes::FailOn>,
        /// Do not fail on the changes in this file: on each line one as --fail-on prints it, a tab and a reason
        #[arg(long, value_name = "FILE", requires = "fail_on")]
        except: Option<PathBuf>,
    },
    /// List the differences from a second source in marks, required inputs, handlers, identifiers and limits
    Compare {
        #[command(flatten)]
        options: compare::Options,
    },
    /// Write the JSON Schemas of the files in cf-schemas to docs/schemas
    JsonSchemas,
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
    /// Schema source [default: the pinned package]: `aws` for AWS's current archives, or a file, folder or zip archive,
    /// optionally as REGION=PATH. Repeatable; earlier sources take precedence
    #[arg(long, value_name = "aws|PATH")]
    source: Vec<PathBuf>,
    /// Add a file, folder or zip archive of schemas to the pinned ones, replacing any of the same type. Repeatable
    #[arg(long, value_name = "PATH", conflicts_with = "source")]
    add: Vec<PathBuf>,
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
    #[command(flatten)]
    publish: PublishArgs,
}

#[derive(Debug, Default, Args)]
struct PublishArgs {
    /// Set `pluginDownloadURL`, from which Pulumi installs the plugin, in the package schema
    #[arg(long, value_name = "URL", env = "PLUGIN_DOWNLOAD_URL", hide_env_values = true, value_parser = download_url)]
    plugin_download_url: Option<String>,
}

/// Accepts the URL schemes that Pulumi supports, and the empty string for "none".
fn download_url(url: &str) -> Result<String, &'static str> {
    let is_valid = url.split_once("://").is_some_and(|(scheme, rest)| {
        ["https", "http", "github", "gitlab"].contains(&scheme)
            && !rest.is_empty()
            && !rest.contains(char::is_whitespace)
    });
    (is_valid || url.is_empty()).then(|| url.to_owned()).ok_or("expected an https, http, github or gitlab URL")
}

impl InputArgs {
    fn download_url(&self) -> Option<&str> {
        self.publish.plugin_download_url.as_deref().filter(|url| !url.is_empty())
    }

    /// Whether the run covers exactly the pinned schemas.
    fn is_pinned_package(&self) -> bool {
        self.source.is_empty() && self.add.is_empty() && self.region.is_empty() && self.supported.is_none()
    }

    fn is_default(&self) -> bool {
        self.is_pinned_package() && !self.without_docs && !self.without_lock
    }

    /// Formats the options, except the download URL, as command-line arguments.
    fn as_arguments(&self) -> String {
        let sources = self.source.iter().map(|source| format!(" --source {}", source.display()));
        let sources = sources.chain(self.add.iter().map(|path| format!(" --add {}", path.display())));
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
            Command::Generate { input, schemas: Some(version), options } => {
                refresh::refresh(&workspace, &console, &input, &version, &options)
            }
            Command::Generate { input, schemas: None, options } => {
                generate::generate(&workspace, &console, &input, &options)
            }
            Command::Accept { publish } => {
                generate::accept(&workspace, &console, &InputArgs { publish, ..InputArgs::default() })
            }
            Command::Check { input, out } => check::check(&workspace, &console, &input, out.as_deref()),
            Command::Export { what, services, input, output } => {
                export::export(&workspace, &console, &input, what, &services, output.as_deref())
            }
            Command::Report { against, input, stack, json, output, fail_on, except } => {
                let [against, stack, output, except] = [&against, &stack, &output, &except].map(Option::as_deref);
                let options = changes::Options { against, stack, json, output, fail_on: &fail_on, except };
                return changes::report(&workspace, &console, &input, &options);
            }
            Command::Compare { options } => compare::compare(&workspace, &console, options),
            Command::JsonSchemas => json_schemas::write(&workspace, &console),
            Command::Explain { name, input, json } => explain::explain(&workspace, &console, &input, &name, json),
        };
        done.map(|()| Outcome::Done)
    }
}
