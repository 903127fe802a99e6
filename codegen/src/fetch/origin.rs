//! Parses `--source` arguments.

use std::fmt;
use std::path::{Path, PathBuf};

use lowering::source::availability::is_region_name;

/// The keyword for AWS's archives. A folder of that name is written `./aws`.
pub(crate) const AWS: &str = "aws";

/// A parsed `--source` argument.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Origin {
    /// AWS's archives, one per region.
    Aws,
    /// A file, a folder or an archive.
    Path {
        /// Its region, if known.
        region: Option<String>,
        /// Its path.
        path: PathBuf,
    },
}

/// A schema file, or a folder or archive of schemas.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Place {
    /// Its region, if known.
    pub region: Option<String>,
    /// Its path.
    pub path: PathBuf,
}

impl Origin {
    /// Parses `aws`, `PATH` or `REGION=PATH`. For a bare path, infers one of `regions` from the file name.
    #[must_use]
    pub fn parse(text: &Path, regions: &[&str]) -> Self {
        if text == Path::new(AWS) {
            return Self::Aws;
        }
        if let Some((region, path)) = text.to_str().and_then(|text| text.split_once('='))
            && is_region_name(region)
        {
            return Self::Path { region: Some(region.to_owned()), path: PathBuf::from(path) };
        }
        let name = text.file_stem().unwrap_or_default().to_string_lossy();
        Self::Path { region: region_in(&name, regions).map(str::to_owned), path: text.to_owned() }
    }
}

impl fmt::Display for Place {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        match &self.region {
            Some(region) => formatter.write_str(region),
            None => write!(formatter, "{}", self.path.display()),
        }
    }
}

/// Finds a region that occurs in `name` as a whole word.
fn region_in<'r>(name: &str, regions: &[&'r str]) -> Option<&'r str> {
    let occurs = |region: &&str| {
        name.match_indices(region).any(|(start, _)| {
            let is_word = |character: Option<char>| character.is_some_and(char::is_alphanumeric);
            let before = name.get(..start).and_then(|text| text.chars().next_back());
            let after = name.get(start + region.len()..).and_then(|text| text.chars().next());
            !is_word(before) && !is_word(after)
        })
    };
    regions.iter().copied().find(|region| occurs(region))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn parses_sources() {
        let check = |text: &str, region: Option<&str>, path: &str| {
            let expected = Origin::Path { region: region.map(str::to_owned), path: PathBuf::from(path) };
            assert_eq!(Origin::parse(Path::new(text), &["eu-west-1", "us-east-1"]), expected, "{text}");
        };
        check("schemas", None, "schemas");
        check("./aws", None, "./aws");
        check("a/us-east-1.zip", Some("us-east-1"), "a/us-east-1.zip");
        check("CloudformationSchema-eu-west-1.zip", Some("eu-west-1"), "CloudformationSchema-eu-west-1.zip");
        check("schemas_us-east-1_2026.zip", Some("us-east-1"), "schemas_us-east-1_2026.zip");
        check("us-east-12.zip", None, "us-east-12.zip");
        check("virus-east-1.zip", None, "virus-east-1.zip");
        check("us-east-1/all.zip", None, "us-east-1/all.zip");
        check("xx-new-9=all.zip", Some("xx-new-9"), "all.zip");
        check("us-east-1=a=b.zip", Some("us-east-1"), "a=b.zip");
        check("key=value", None, "key=value");
        assert_eq!(Origin::parse(Path::new("aws"), &[]), Origin::Aws);
    }
}
