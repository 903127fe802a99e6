//! Reads and renders the `.tsv` files of an inventory such as `cf-schemas/inventory/`.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

use anyhow::{Context, Result, anyhow};
use codegen::compat::inventory::{Inventory, LEFT_OUT};
use codegen::emit::OutputFile;

use super::files::{list_folder, read_text};
use super::workspace::INVENTORY;

const EXTENSION: &str = "tsv";

/// The text of an inventory, which is much smaller than its parsed form.
#[derive(Debug)]
pub struct Text {
    folder: PathBuf,
    /// The contents by file stem.
    files: BTreeMap<String, String>,
}

impl Text {
    /// Returns `None` if the folder does not exist.
    pub fn read(folder: &Path) -> Result<Option<Self>> {
        if !folder.exists() {
            return Ok(None);
        }
        let mut files = BTreeMap::new();
        for path in list_folder(folder)? {
            if path.extension().is_some_and(|extension| extension == EXTENSION)
                && let Some(name) = path.file_stem().and_then(|name| name.to_str())
            {
                let text = read_text(&path).with_context(|| format!("{}: cannot read", path.display()))?;
                files.insert(name.to_owned(), text);
            }
        }
        Ok(Some(Self { folder: folder.to_owned(), files }))
    }

    pub fn parse(&self) -> Result<Inventory> {
        let files = self.files.iter().map(|(name, text)| (name.as_str(), text.as_str()));
        Inventory::parse(files).map_err(|error| anyhow!("{}/{error}", self.folder.display()))
    }
}

/// Reads an inventory, or `None` if the folder does not exist.
pub fn read(folder: &Path) -> Result<Option<Inventory>> {
    Text::read(folder)?.as_ref().map(Text::parse).transpose()
}

/// Whether the folder has at least one module.
pub fn exists(folder: &Path) -> Result<bool> {
    Ok(Text::read(folder)?.is_some_and(|text| text.files.keys().any(|name| name != LEFT_OUT)))
}

/// The files of an inventory, relative to the checkout.
pub fn files(inventory: &Inventory) -> Vec<OutputFile> {
    let files = inventory.to_files().into_iter();
    files.map(|(name, text)| OutputFile::new(format!("{INVENTORY}/{name}.{EXTENSION}"), text)).collect()
}
