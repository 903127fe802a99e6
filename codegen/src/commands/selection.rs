//! Resolves `--source` and `--region` to schema sources.

use std::collections::BTreeSet;

use anyhow::{Result, bail};
use codegen::fetch::aws::{self, Site};
use codegen::fetch::origin::{Origin, Place};
use codegen::package::data;

use super::InputArgs;
use super::workspace::Workspace;

/// The schemas that a command reads.
#[derive(Debug)]
pub enum Selection {
    /// The pinned package, plus any `--add` paths.
    Pinned,
    /// Sources given on the command line.
    Named {
        /// Files, folders and archives, in order of precedence.
        places: Vec<Place>,
        /// The regions to download from AWS.
        from_aws: Vec<String>,
    },
}

impl Selection {
    pub fn of(input: &InputArgs, workspace: &Workspace) -> Result<Self> {
        if input.source.is_empty() && input.region.is_empty() {
            return Ok(Self::Pinned);
        }

        let known = data::regions();
        let known: Vec<&str> = known.iter().map(|region| region.name.as_str()).collect();
        let (mut places, mut from_aws) = (Vec::new(), Vec::new());
        for source in &input.source {
            match Origin::parse(source, &known) {
                Origin::Path { region, path } => places.push(Place { region, path }),
                Origin::Aws => {
                    let default = [aws::DEFAULT_REGION.to_owned()];
                    let regions = if input.region.is_empty() { &default[..] } else { &input.region };
                    for region in regions {
                        Site::Aws.url(region)?;
                        let path = aws::archive(&workspace.aws_download(), region);
                        places.push(Place { region: Some(region.clone()), path });
                        from_aws.push(region.clone());
                    }
                }
            }
        }

        if from_aws.is_empty() && !input.region.is_empty() {
            bail!("--region requires --source aws");
        }
        let mut names = BTreeSet::new();
        if let Some(place) = places.iter().find(|place| !names.insert(place.to_string())) {
            bail!(
                "two sources are called {place}; specify each region once, using REGION=PATH if the file name is \
                 misleading"
            );
        }
        Ok(Self::Named { places, from_aws })
    }

    pub fn is_pinned(&self) -> bool {
        match self {
            Self::Pinned => true,
            Self::Named { .. } => false,
        }
    }

    pub fn aws_regions(&self) -> &[String] {
        match self {
            Self::Pinned => &[],
            Self::Named { from_aws, .. } => from_aws,
        }
    }
}
