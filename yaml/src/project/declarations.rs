//! Finds the package declarations below a program directory.

use std::collections::BTreeSet;
use std::path::Path;

use super::files::{is_yaml, list_directory, read_source};
use crate::diagnostic::{Diagnostics, Result};
use crate::packages::descriptor::{Descriptor, MARKER, parse_declaration};
use crate::syntax::{NodeKind, reader};

/// Skips hidden and unreadable directories, `node_modules`, and links to directories.
pub(super) fn find(root: &Path, diagnostics: &Diagnostics) -> Result<Vec<Descriptor>> {
    let mut descriptors = BTreeSet::new();
    let mut pending = list_directory(root)?;
    while let Some(path) = pending.pop() {
        let name = path.file_name().unwrap_or_default().to_string_lossy();
        if is_yaml(&path) && is_declaration(root, &path) {
            let node = reader::read(&*read_source(root, &path, diagnostics)?, diagnostics)?;
            descriptors
                .insert(parse_declaration(&node).map_err(|cause| cause.help("run `pulumi install` to regenerate it"))?);
        } else if !name.starts_with('.')
            && name != "node_modules"
            && path.symlink_metadata().is_ok_and(|it| it.is_dir())
        {
            pending.extend(list_directory(&path).unwrap_or_default());
        }
    }
    Ok(descriptors.into_iter().collect())
}

/// Other YAML files are not the host's concern, so their errors are discarded.
fn is_declaration(root: &Path, path: &Path) -> bool {
    let discarded = Diagnostics::default();
    let source = read_source(root, path, &discarded).ok().filter(|source| source.text.contains(MARKER));
    let node = source.and_then(|source| reader::read(&source, &discarded).ok());
    node.is_some_and(|node| node.get(MARKER).is_some_and(|version| matches!(version.kind, NodeKind::Number(1.0))))
}
