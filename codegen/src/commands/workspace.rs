//! Locates and reads the files of a checkout.

use std::env;
use std::fs;
use std::path::{Path, PathBuf};

use anyhow::{Context, Result, bail};
use codegen::source::overlay::Overlays;
use codegen::source::semantics::{self, Semantics};

use super::files::{list_folder, read_text};

/// The folder of the inventory, relative to the checkout.
pub const INVENTORY: &str = "cf-schemas/inventory";

/// The pins, relative to the checkout.
pub const PINS: &str = "cf-schemas/lock.json";

/// The accepted token digests, relative to the checkout.
pub const DIGESTS: &str = "codegen/compat/digests.tsv";

/// The table of unsupported types, relative to the checkout.
pub const UNSUPPORTED_TYPES: &str = "cf-schemas/semantics/unsupported-types.tsv";

/// The name lock, relative to the checkout.
pub const NAMES: &str = "cf-schemas/names.lock";

/// The manifest of the `generated` crate, relative to the checkout.
pub const MANIFEST: &str = "generated/Cargo.toml";

#[derive(Debug)]
pub struct Workspace {
    root: PathBuf,
    /// During a refresh, the folder that holds the new pins and their downloads.
    candidate: Option<PathBuf>,
}

impl Workspace {
    /// The checkout at `root`, or the one that the current folder is in.
    pub fn find(root: Option<PathBuf>) -> Result<Self> {
        let is_checkout = |folder: &Path| folder.join(PINS).is_file();
        if let Some(root) = root {
            if !is_checkout(&root) {
                bail!("{}: not a checkout: it has no cf-schemas/lock.json", root.display());
            }
            return Ok(Self::at(root));
        }
        let here = env::current_dir().context("failed to determine the current folder")?;
        match here.ancestors().find(|folder| is_checkout(folder)) {
            // Relative where possible, so that messages are short.
            Some(root) if root == here => Ok(Self::at(PathBuf::new())),
            Some(root) => Ok(Self::at(root.to_owned())),
            None => {
                bail!("{}: not in a checkout: no ancestor has cf-schemas/lock.json; specify --root", here.display())
            }
        }
    }

    fn at(root: PathBuf) -> Self {
        Self { root, candidate: None }
    }

    /// Returns the same checkout with the pins and downloads in `folder`.
    pub fn with_candidate(&self, folder: PathBuf) -> Self {
        Self { root: self.root.clone(), candidate: Some(folder) }
    }

    pub fn is_refreshing(&self) -> bool {
        self.candidate.is_some()
    }

    /// The checkout's folder; empty when it is the current one.
    pub fn root(&self) -> &Path {
        &self.root
    }

    pub fn lock(&self) -> PathBuf {
        self.candidate.as_ref().map_or_else(|| self.root.join(PINS), |folder| folder.join("lock.json"))
    }

    pub fn download(&self) -> PathBuf {
        self.candidate.clone().unwrap_or_else(|| self.root.join("cf-schemas/download"))
    }

    pub fn aws_download(&self) -> PathBuf {
        self.root.join("cf-schemas/download/aws")
    }

    pub fn inventory(&self) -> PathBuf {
        self.root.join(INVENTORY)
    }

    pub fn names(&self) -> PathBuf {
        self.root.join(NAMES)
    }

    pub fn json_schemas(&self) -> PathBuf {
        self.root.join("docs/schemas")
    }

    pub fn generated(&self) -> PathBuf {
        self.root.join("generated")
    }

    pub fn overlays_folder(&self) -> PathBuf {
        self.root.join("cf-schemas/overlays")
    }

    pub fn semantics_folder(&self) -> PathBuf {
        self.root.join("cf-schemas/semantics")
    }

    /// Reads [`semantics::FILES`], a subset of the semantics folder. They are required if the folder exists.
    pub fn semantics(&self) -> Result<Semantics> {
        let folder = self.semantics_folder();
        if !folder.is_dir() {
            return Ok(Semantics::default());
        }
        let mut files = Vec::new();
        for name in semantics::FILES {
            let path = folder.join(name);
            let text = read_text(&path).with_context(|| format!("{}: cannot read", path.display()))?;
            files.push((path.strip_prefix(&self.root).unwrap_or(&path).display().to_string(), text));
        }
        let [limits, sets, equality] = &files[..] else { return Ok(Semantics::default()) };
        Ok(Semantics::parse([(&limits.0, &limits.1), (&sets.0, &sets.1), (&equality.0, &equality.1)])?)
    }

    /// The names and texts of the YAML files in the semantics folder.
    pub fn semantics_rows(&self) -> Result<Vec<(String, String)>> {
        let folder = self.semantics_folder();
        let paths = if folder.is_dir() { list_folder(&folder)? } else { Vec::new() };
        let mut files = Vec::new();
        for path in paths.into_iter().filter(|path| path.extension().is_some_and(|extension| extension == "yaml")) {
            let text = read_text(&path).with_context(|| format!("{}: cannot read", path.display()))?;
            files.push((path.strip_prefix(&self.root).unwrap_or(&path).display().to_string(), text));
        }
        files.sort();
        Ok(files)
    }

    pub fn overlays(&self) -> Result<Overlays> {
        let folder = self.overlays_folder();
        let list = fs::read_dir(&folder).with_context(|| format!("{}: cannot list", folder.display()))?;
        let mut files = Vec::new();
        for entry in list {
            let path = entry.with_context(|| format!("{}: cannot list", folder.display()))?.path();
            let is_hidden = path.file_name().is_some_and(|name| name.to_string_lossy().starts_with('.'));
            if !is_hidden && path.extension().is_none_or(|extension| extension != "yaml") {
                bail!("{}: not an overlay: expected a .yaml file; move or rename it", path.display());
            }
            if !is_hidden {
                let text = read_text(&path).with_context(|| format!("{}: cannot read", path.display()))?;
                let name = path.strip_prefix(&self.root).unwrap_or(&path).display().to_string();
                files.push((name, text));
            }
        }
        files.sort();
        Ok(Overlays::parse(files.iter().map(|(name, text)| (name.as_str(), text.as_str())))?)
    }
}
