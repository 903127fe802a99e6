//! Finds the package declarations below a program directory.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

use super::files::{is_yaml, list_directory, read_source};
use crate::diagnostic::{Diagnostics, Result, Span, warning};
use crate::packages::descriptor::{Descriptor, MARKER, parse_declaration};
use crate::syntax::{NodeKind, reader};

/// A directory with one of these files is a plugin or project of its own.
const MANIFESTS: [&str; 3] = ["PulumiPlugin.yaml", "Pulumi.yaml", "Pulumi.yml"];

struct Declared {
    descriptor: Descriptor,
    span: Span,
    /// The file is not inside a nested plugin or project.
    is_own: bool,
}

/// Returns one declaration per package.
pub(super) fn find(root: &Path, diagnostics: &Diagnostics) -> Result<Vec<Descriptor>> {
    let mut by_package: BTreeMap<_, Vec<_>> = BTreeMap::new();
    for path in declaration_files(root)? {
        let node = reader::read(&*read_source(root, &path, diagnostics)?, diagnostics)?;
        let descriptor =
            parse_declaration(&node).map_err(|cause| cause.help("run `pulumi install` to regenerate it"))?;
        let mut directories = path.ancestors().skip(1).take_while(|directory| *directory != root);
        let is_own = !directories.any(|directory| MANIFESTS.iter().any(|name| directory.join(name).exists()));
        let span = node.get("version").map_or(node.span, |version| version.span);
        let package = (descriptor.name().to_owned(), descriptor.extension.is_some());
        by_package.entry(package).or_default().push(Declared { descriptor, span, is_own });
    }
    let mut descriptors: Vec<_> = by_package.values().filter_map(|found| choose(found, diagnostics)).collect();
    descriptors.sort();
    Ok(descriptors)
}

/// Prefers the project's own declarations, and then the last by path.
///
/// The reference host takes the last by path, even from a nested plugin. A warning marks every choice that differs
/// from that one or that depends on file names alone.
fn choose(found: &[Declared], diagnostics: &Diagnostics) -> Option<Descriptor> {
    let (chosen, last) = (found.iter().max_by_key(|declared| declared.is_own)?, found.last()?);
    let rivals = found.iter().filter(|declared| declared.is_own == chosen.is_own).chain([last]);
    for ignored in rivals.filter(|declared| declared.descriptor != chosen.descriptor) {
        let (package, file) = (chosen.descriptor.name(), &diagnostics.source(chosen.span).name);
        let message = format!("this declaration of package `{package}` is ignored in favor of {file}");
        diagnostics
            .report(warning(ignored.span, message).help("use one version; the reference host takes the last file"));
    }
    Some(chosen.descriptor.clone())
}

/// Returns sorted paths. Skips hidden and unreadable directories, `node_modules`, and links to directories.
fn declaration_files(root: &Path) -> Result<Vec<PathBuf>> {
    let mut files = Vec::new();
    let mut pending = list_directory(root)?;
    while let Some(path) = pending.pop() {
        let name = path.file_name().unwrap_or_default().to_string_lossy();
        if is_yaml(&path) && is_declaration(root, &path) {
            files.push(path);
        } else if !name.starts_with('.')
            && name != "node_modules"
            && path.symlink_metadata().is_ok_and(|it| it.is_dir())
        {
            pending.extend(list_directory(&path).unwrap_or_default());
        }
    }
    files.sort();
    Ok(files)
}

/// Other YAML files are not the host's concern, so their errors are discarded.
fn is_declaration(root: &Path, path: &Path) -> bool {
    let discarded = Diagnostics::default();
    let source = read_source(root, path, &discarded).ok().filter(|source| source.text.contains(MARKER));
    let node = source.and_then(|source| reader::read(&source, &discarded).ok());
    node.is_some_and(|node| node.get(MARKER).is_some_and(|version| matches!(version.kind, NodeKind::Number(1.0))))
}
