//! The files of the listing. To keep them short, the traits of one type share a line: `impl X: Clone; Debug`.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::{Path, PathBuf};

use crate::Result;
use crate::names::first_path;

const HEADER: &str = "# Written by `make accept-api`. Do not edit.\n";

pub fn with_extension(folder: &Path, extension: &str) -> Result<Vec<PathBuf>> {
    let mut files = Vec::new();
    for entry in fs::read_dir(folder).map_err(|error| format!("{}: {error}", folder.display()))? {
        files.push(entry?.path());
    }
    files.retain(|file| file.extension().is_some_and(|found| found == extension));
    Ok(files)
}

pub fn read(file: &Path) -> Result<BTreeSet<String>> {
    let text = fs::read_to_string(file).map_err(|error| format!("{}: {error}", file.display()))?;
    let mut lines = BTreeSet::new();
    for line in text.lines().filter(|line| !line.starts_with("# ")) {
        match line.strip_prefix("impl ").and_then(|rest| rest.split_once(": ")) {
            Some((name, traits)) if !name.contains(" for ") => {
                lines.extend(traits.split("; ").map(|implemented| format!("impl {implemented} for {name}")));
            }
            _ => _ = lines.insert(line.to_owned()),
        }
    }
    Ok(lines)
}

pub fn write(file: &Path, lines: &BTreeSet<String>) -> Result<()> {
    let mut traits: BTreeMap<&str, Vec<&str>> = BTreeMap::new();
    let mut output = Vec::new();
    for line in lines {
        match line.strip_prefix("impl ").and_then(|rest| rest.split_once(" for ")) {
            // Bounds and array types contain the separators.
            Some((implemented, name)) if !line.contains(": ") && !line.contains("; ") => {
                traits.entry(name).or_default().push(implemented);
            }
            _ => output.push(line.clone()),
        }
    }
    output.extend(traits.iter().map(|(name, traits)| format!("impl {name}: {}", traits.join("; "))));
    output.sort_by_cached_key(|line| (first_path(line).to_owned(), line.clone()));
    let text: String = output.iter().map(|line| format!("{line}\n")).collect();
    Ok(fs::write(file, HEADER.to_owned() + &text).map_err(|error| format!("{}: {error}", file.display()))?)
}
