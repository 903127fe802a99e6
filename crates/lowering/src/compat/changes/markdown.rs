//! Renders the change report as Markdown.
//!
//! Added types, and those that only removed resources used, are counted per resource. The signs that a new type may
//! hold data come from its name, its property names and the permissions of its delete handler.

use std::collections::BTreeMap;
use std::fmt::Write as _;

use super::deployment::DeploymentKind;
use super::review::{Category, Entry, Section};
use super::{Changes, Kind, Review, unions};

const ADVICE: &str = "Deprecate first: unless AWS's behavior really changed, undo a breaking change with an overlay in \
                      `cf-schemas/overlays/`.\nMention the others in the changelog, then run `make accept`.";

const DEPLOYMENT_ADVICE: &str = "Programs keep compiling. `make generate STACK=FILE` lists those that affect one \
                                 stack.\nUndo what only cfn-lint demands with an overlay; `make compare-schemas` finds it.";

const GAP_ADVICE: &str = "The schema allows these values, but an SDK cannot write or read them. Correct the schema or its \
                          type with an overlay, or list the place with a reason in `cf-schemas/limits.yaml`.";

const DATA_ADVICE: &str = "These types count as stores until a maintainer reviews them, so `pulumi up` needs consent to replace \
                           or delete one.\nIf a delete removes content that no program declares, add the type with its class \
                           to `stateful` in `cf-schemas/semantics/existence.yaml`, and otherwise to `stateless`.\nThe signs \
                           are only hints: a type without any can hold data too.";

impl Changes {
    /// Renders the API changes like [`Review::markdown`].
    pub fn markdown(&self) -> String {
        Review::new(self.clone(), &BTreeMap::new()).markdown()
    }
}

impl Review {
    /// Renders the breaking changes, worst first, then those that affect deployments, what to review, and compatible changes.
    pub fn markdown(&self) -> String {
        let mut text = "# Changes\n".to_owned();
        if let Some(limits) = self.limits {
            let _ = writeln!(text, "\n{limits}");
        }
        if self.changes.is_empty() && self.rules.is_empty() && self.gaps.is_empty() {
            text.push_str("\nNothing changes for users.\n");
        }
        self.write_section(&mut text, Section::Breaking, "Breaking", ADVICE);
        self.write_section(&mut text, Section::Deployment, "Can fail or behave differently on AWS", DEPLOYMENT_ADVICE);
        if !self.gaps.is_empty() {
            let _ = writeln!(text, "\n## Values that the package cannot hold ({})\n\n{GAP_ADVICE}\n", self.gaps.len());
        }
        for line in &self.gaps {
            let _ = writeln!(text, "- {}", code(line));
        }
        if !self.rules.is_empty() {
            let advice =
                "Check warns about inputs that break these rules. Correct or omit one in `cf-schemas/rules.yaml`.";
            let _ = writeln!(text, "\n## Rules of cfn-lint ({})\n\n{advice}\n", self.rules.len());
        }
        for line in &self.rules {
            let _ = writeln!(text, "- {line}");
        }
        if !self.rows.is_empty() {
            let advice = "Each of these rows names a type or property that has changed. Check that it still holds.";
            let _ = writeln!(text, "\n## Rows to review ({})\n\n{advice}\n", self.rows.len());
        }
        for row in &self.rows {
            let changes = Vec::from_iter(row.changes.iter().map(|change| code(change)));
            let _ = writeln!(text, "- {}, for {}: {}", code(&row.place), row.cfn_type, changes.join(", "));
        }
        if !self.unreviewed.is_empty() {
            let _ = writeln!(text, "\n## New types that may hold data ({})\n\n{DATA_ADVICE}\n", self.unreviewed.len());
        }
        for ty in &self.unreviewed {
            let signs = if ty.signs.is_empty() { "no sign".to_owned() } else { ty.signs.join(", ") };
            let _ = writeln!(text, "- {}: {signs}", code(&ty.cfn_type));
        }
        self.write_section(&mut text, Section::Compatible, "Compatible", "");
        text
    }

    fn write_section(&self, text: &mut String, section: Section, title: &str, advice: &str) {
        let entries = Vec::from_iter(self.section(section));
        if !entries.is_empty() {
            let _ = writeln!(text, "{}", format!("\n## {title} ({})\n\n{advice}", entries.len()).trim_end());
        }
        for group in entries.chunk_by(|one, other| one.kind == other.kind) {
            let first = group[0];
            let _ = writeln!(text, "\n### {} ({})\n\n{}\n", capitalized(first.label()), group.len(), first.why);
            self.write_items(text, group);
        }
    }

    /// Writes one line per entry, but counts the added types of a resource, and those that were removed with it.
    fn write_items(&self, text: &mut String, entries: &[&Entry]) {
        let mut counts: BTreeMap<&str, usize> = BTreeMap::new();
        for entry in entries {
            let owner = match entry.kind {
                Category::Api(Kind::TypeAdded) => self.owners.get(&entry.token).and_then(|owners| owners.first()),
                Category::Api(Kind::TypeRemoved) => self.removed_owners.get(&entry.token),
                _ => None,
            };
            match owner {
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
        (None, Some(values)) if entry.kind == Category::Deployment(DeploymentKind::ValuesLost) => {
            writeln!(text, ": {}", code(values))
        }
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
