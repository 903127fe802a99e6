//! Renders the change report as Markdown.

use std::collections::BTreeMap;
use std::fmt::Write as _;

use super::review::{Category, Entry};
use super::{Changes, Impact, Kind, Review, unions};

const ADVICE: &str = "Deprecate first: unless AWS's behavior really changed, undo a breaking change with an overlay in \
                      `cf-schemas/overlays/`.\nMention the others in the changelog, then run `make accept`.";

impl Changes {
    /// Renders the API changes like [`Review::markdown`].
    pub fn markdown(&self) -> String {
        Review::new(self.clone(), &BTreeMap::new()).markdown()
    }
}

impl Review {
    /// Renders the breaking changes, worst first, and then the compatible ones.
    pub fn markdown(&self) -> String {
        let mut text = "# Changes\n".to_owned();
        if let Some(limits) = self.limits {
            let _ = writeln!(text, "\n{limits}");
        }
        if self.changes.is_empty() {
            text.push_str("\nNothing changes for users.\n");
        }
        for entries in self.changes.chunk_by(|one, other| one.impact == other.impact) {
            let _ = match entries[0].impact {
                Impact::Breaking => writeln!(text, "\n## Breaking ({})\n\n{ADVICE}", entries.len()),
                Impact::Compatible => writeln!(text, "\n## Compatible ({})", entries.len()),
            };
            for group in entries.chunk_by(|one, other| one.kind == other.kind) {
                let first = &group[0];
                let _ = writeln!(text, "\n### {} ({})\n\n{}\n", capitalized(first.label()), group.len(), first.why);
                match first.kind == Category::Api(Kind::TypeAdded) {
                    true => self.added_types(&mut text, group),
                    false => group.iter().for_each(|entry| item(&mut text, entry)),
                }
            }
        }
        text
    }

    /// Writes one line per resource instead of one per type.
    fn added_types(&self, text: &mut String, entries: &[Entry]) {
        let mut counts: BTreeMap<&str, usize> = BTreeMap::new();
        for entry in entries {
            match self.owners.get(&entry.token) {
                Some(owner) => *counts.entry(owner).or_default() += 1,
                None => item(text, entry),
            }
        }
        for (owner, count) in counts {
            let _ = writeln!(text, "- {count} in {}", code(owner));
        }
    }
}

fn item(text: &mut String, entry: &Entry) {
    let _ = write!(text, "- {}", code(&entry.subject()));
    let _ = match (&entry.before, &entry.after) {
        (Some(before), Some(after)) if entry.kind == Category::Api(Kind::Retyped) => {
            let [before, after] = unions::abbreviate(before, after);
            writeln!(text, ": {} → {}", code(&before), code(&after))
        }
        (Some(before), Some(after)) => writeln!(text, ": {} → {}", code(before), code(after)),
        (Some(before), None) => writeln!(text, ": was {}", code(before)),
        (None, Some(after)) => writeln!(text, ": {after}"),
        (None, None) => writeln!(text),
    };
}

/// Formats a string as inline code.
fn code(text: &str) -> String {
    let text = text.replace(['\n', '\r'], " ");
    match text.contains('`') {
        true => format!("`` {text} ``"),
        false => format!("`{text}`"),
    }
}

fn capitalized(text: &str) -> String {
    let mut characters = text.chars();
    characters.next().map_or_else(String::new, |first| first.to_uppercase().chain(characters).collect())
}
