//! Reads and renders the `.tsv` files of an inventory such as `cf-schemas/inventory/`.

use std::collections::BTreeMap;
use std::fs;
use std::path::Path;

use anyhow::{Context, Result, anyhow};
use codegen::compat::inventory::{Inventory, LEFT_OUT};
use codegen::emit::OutputFile;

use super::files::list_folder;
use super::workspace::INVENTORY;

const EXTENSION: &str = "tsv";

/// Reads an inventory, or `None` if the folder does not exist.
pub fn read(folder: &Path) -> Result<Option<Inventory>> {
    let Some(files) = read_files(folder)? else { return Ok(None) };
    let files = files.iter().map(|(name, text)| (name.as_str(), text.as_str()));
    let inventory = Inventory::parse(files).map_err(|error| anyhow!("{}/{error}", folder.display()))?;
    Ok(Some(inventory))
}

/// Whether the folder has at least one module.
pub fn exists(folder: &Path) -> Result<bool> {
    Ok(read_files(folder)?.is_some_and(|files| files.keys().any(|name| name != LEFT_OUT)))
}

/// The files of an inventory, relative to the checkout.
pub fn files(inventory: &Inventory) -> Vec<OutputFile> {
    let files = inventory.to_files().into_iter();
    files.map(|(name, text)| OutputFile::new(format!("{INVENTORY}/{name}.{EXTENSION}"), text)).collect()
}

/// Returns the contents by file stem, or `None` if the folder does not exist.
fn read_files(folder: &Path) -> Result<Option<BTreeMap<String, String>>> {
    if !folder.exists() {
        return Ok(None);
    }
    let mut files = BTreeMap::new();
    for path in list_folder(folder)? {
        if path.extension().is_some_and(|extension| extension == EXTENSION)
            && let Some(name) = path.file_stem().and_then(|name| name.to_str())
        {
            let text = fs::read_to_string(&path).with_context(|| format!("{}: cannot read", path.display()))?;
            files.insert(name.to_owned(), text);
        }
    }
    Ok(Some(files))
}
