//! Lists the files that a run reads, for the stamp.
//!
//! `generate` skips a run whose inputs and outputs are unchanged. Add any new input to [`list`], or runs may be skipped
//! wrongly until `--force` is used.

use std::env;

use anyhow::Result;
use codegen::fetch::{npm, source};

use super::files::list_folder;
use super::selection::Selection;
use super::stamp::Paths;
use super::workspace::{MANIFEST, Workspace};
use super::{InputArgs, fidelity, rules};

/// Returns the input files, including this executable, or `None` if they cannot be determined.
pub fn list(workspace: &Workspace, input: &InputArgs) -> Result<Option<Paths>> {
    let Ok(program) = env::current_exe() else { return Ok(None) };
    let mut files = vec![program, workspace.lock(), workspace.download().join(npm::ARCHIVE)];
    files.extend([MANIFEST, fidelity::LIMITS].map(|path| workspace.root().join(path)));
    files.extend(list_folder(&workspace.overlays_folder())?);
    files.extend(list_folder(&workspace.inventory())?);
    files.extend(list_folder(&workspace.semantics_folder())?);
    files.push(workspace.names());
    files.extend(input.supported.clone());
    for path in &input.add {
        files.extend(source::files_read(path)?);
    }

    match Selection::of(input, workspace)? {
        Selection::Pinned => {
            let download = workspace.download();
            files.extend([download.join("complete"), download.join(rules::SOURCES)]);
            files.push(workspace.root().join(rules::CORRECTIONS));
            for folder in ["resources", "providers"] {
                files.extend(list_folder(&download.join(folder))?);
            }
        }
        Selection::Named { places, .. } => {
            for place in places {
                files.extend(source::files_read(&place.path)?);
            }
        }
    }

    // The stamp cannot store paths that are not UTF-8.
    Ok(files.into_iter().map(|path| Some((path.to_str()?.to_owned(), path))).collect())
}
