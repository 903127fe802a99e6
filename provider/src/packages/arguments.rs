//! Parses the parameters of `pulumi package add`.

use std::path::PathBuf;

use cfn::TypeName;
use clap::Parser;

use super::PackageError;

const MAX_NAME_LENGTH: usize = 64;
/// Their configuration namespaces and SDK names are in use.
const RESERVED_NAMES: [&str; 3] = ["aws", "aws-native", "pulumi"];

/// Builds a typed package from CloudFormation resource schemas.
#[derive(Debug, Parser)]
#[command(bin_name = "pulumi package add aws-native@VERSION --", no_binary_name = true, term_width = 100)]
pub(crate) struct Arguments {
    /// The package's name, which starts every token
    #[arg(long)]
    pub name: String,
    /// The package's version [default: derived from the schemas]
    #[arg(long)]
    pub version: Option<String>,
    /// Build an extension of the aws-native provider; needed inside `pulumi package add aws-native@VERSION --extension "…"`
    #[arg(long)]
    pub extension: bool,
    /// A schema file, a saved DescribeType response, a handler project, or a folder or zip archive of them
    #[arg(value_name = "PATH", required_unless_present = "types")]
    pub paths: Vec<PathBuf>,
    /// A type in the account's CloudFormation registry; repeatable
    #[arg(long = "type", value_name = "TYPE", value_delimiter = ',', value_parser = parse_type)]
    pub types: Vec<TypeName>,
    /// The region of the registry [default: from the environment]
    #[arg(long, requires = "types")]
    pub region: Option<String>,
    /// The AWS profile for the registry [default: from the environment]
    #[arg(long, requires = "types")]
    pub profile: Option<String>,
}

impl Arguments {
    pub(crate) fn read(arguments: &[String]) -> Result<Self, PackageError> {
        let parsed = Self::try_parse_from(arguments)
            .map_err(|error| PackageError::Usage(error.to_string().trim_start_matches("error: ").to_owned()))?;
        validate_identity(&parsed.name, parsed.version.as_deref())?;
        Ok(parsed)
    }
}

fn parse_type(name: &str) -> Result<TypeName, &'static str> {
    TypeName::parse(name.trim()).ok_or("expected a type name such as Vendor::Service::Thing")
}

/// Accepts names that are valid for Pulumi, npm, PyPI and Go, and semantic versions.
pub(super) fn validate_identity(name: &str, version: Option<&str>) -> Result<(), PackageError> {
    let is_word = |word: &str| !word.is_empty() && word.bytes().all(|byte| matches!(byte, b'a'..=b'z' | b'0'..=b'9'));
    if name.len() > MAX_NAME_LENGTH || !name.starts_with(char::is_alphabetic) || !name.split('-').all(is_word) {
        return Err(PackageError::InvalidName(name.to_owned()));
    }
    if RESERVED_NAMES.contains(&name) {
        return Err(PackageError::ReservedName(name.to_owned()));
    }
    match version {
        Some(version) if semver::Version::parse(version).is_err() => {
            Err(PackageError::InvalidVersion(version.to_owned()))
        }
        _ => Ok(()),
    }
}
