//! The warning about a zip file that may not have the files that the user expects.

use std::collections::BTreeSet;
use std::path::PathBuf;

use super::exclude::pattern_for;

/// A package manager can link thousands of folders. The other notes ask for a step, so all of them are shown.
const MAX_COPY_NOTES: usize = 100;

/// Strings are paths in the zip file. The notes that can mean a leak come first.
#[derive(Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Note {
    /// The pattern at `place` starts with a folder's path on disk, `prefix`, instead of its path in the zip file.
    WrongRoot {
        place: String,
        prefix: String,
        root_name: String,
    },
    /// A `.git` folder that no pattern names.
    Repository(String),
    Copied {
        link: PathBuf,
        target: PathBuf,
    },
    /// A hidden file or folder below the target of such a link is omitted.
    Hidden(PathBuf),
    /// The target of a link is excluded.
    Broken {
        link: String,
        target: String,
    },
}

/// Returns one warning for all notes. It quotes no pattern, and names no path of a secret source.
pub(super) fn warning(notes: &BTreeSet<Note>, is_secret: bool) -> Option<String> {
    if notes.is_empty() {
        return None;
    }
    if is_secret {
        let mut lines = Vec::from_iter(notes.iter().map(Note::without_paths));
        lines.dedup();
        return Some(lines.join("\n"));
    }

    let (mut lines, mut copies) = (Vec::new(), 0_usize);
    for note in notes {
        let is_about_copy = matches!(note, Note::Copied { .. } | Note::Hidden(_));
        copies += usize::from(is_about_copy);
        if !is_about_copy || copies <= MAX_COPY_NOTES {
            lines.push(note.line());
        }
    }
    if copies > MAX_COPY_NOTES {
        lines.push(format!("and {} more about links that leave the folder", copies - MAX_COPY_NOTES));
    }
    Some(lines.join("\n"))
}

impl Note {
    fn line(&self) -> String {
        match self {
            Self::WrongRoot { place, prefix, root_name } => format!(
                "{place} matches nothing, because patterns start at the root of the zip file; for {prefix}/FILE, write \
                 `{}/FILE`",
                pattern_for(root_name).trim_end_matches('/')
            ),
            Self::Repository(folder) => format!(
                "the zip file has the folder {folder}, with the history of excluded files and perhaps a token; add \
                 `{0}` to `exclude`, or `!{0}` to keep it",
                pattern_for(folder)
            ),
            Self::Copied { link, target } => {
                format!(
                    "the link {} leaves the folder, so the zip file has a copy of {}",
                    link.display(),
                    target.display()
                )
            }
            Self::Hidden(path) => format!("the copy omits {}, which has a hidden name", path.display()),
            Self::Broken { link, target } => format!(
                "the link {link} is broken in the zip file, because `exclude` omits {target}; narrow the patterns, or \
                 exclude the link too"
            ),
        }
    }

    fn without_paths(&self) -> &'static str {
        match self {
            Self::WrongRoot { .. } => {
                "a pattern in `exclude` starts with the path of the secret source, and matches nothing; start it at \
                 the root of the zip file"
            }
            Self::Repository(_) => {
                "the secret source has a .git folder; add `.git` to `exclude`, or `!.git` to keep it"
            }
            Self::Copied { .. } | Self::Hidden(_) => {
                "a link leaves the folder of the secret source, so the zip file has a copy of its target"
            }
            Self::Broken { .. } => {
                "a link of the secret source is broken, because `exclude` omits its target; narrow the patterns, or \
                 exclude the link too"
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_notes_without_a_step_are_counted() {
        let notes = (0..120).flat_map(|index| {
            let name = index.to_string();
            [Note::Hidden(name.clone().into()), Note::Broken { link: name.clone(), target: name }]
        });
        let warning = warning(&notes.collect(), false).unwrap_or_default();
        assert_eq!((warning.matches("hidden name").count(), warning.matches("is broken").count()), (100, 120));
        assert!(warning.ends_with("\nand 20 more about links that leave the folder"), "{warning}");
    }
}
