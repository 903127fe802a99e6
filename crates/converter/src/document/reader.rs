//! Decodes a file, selects its syntax and enforces the limits.

use std::borrow::Cow;
use std::sync::Arc;

use super::{Kind, Node, json, yaml};
use crate::diagnostic::{Diagnostic, Diagnostics, Location, error};

/// The largest file. CloudFormation's own limit is 1 MB.
pub(crate) const MAX_BYTES: usize = 16 << 20;

/// The most nodes in a template, after aliases and loops are expanded.
pub(crate) const MAX_NODES: usize = 1_000_000;

/// The deepest nesting of a template. It bounds the recursion over values in later stages.
const MAX_DEPTH: usize = 100;

/// A long string counts as one node per this many bytes.
pub(crate) const BYTES_PER_NODE: usize = 64;

/// Reads a YAML or JSON file.
pub(crate) fn read(file: &str, bytes: &[u8], diagnostics: &mut Diagnostics) -> Result<Node, Diagnostic> {
    let file = Arc::from(file);
    if bytes.len() > MAX_BYTES {
        let message = format!("the template is larger than {} MiB", MAX_BYTES >> 20);
        return Err(error(&end_of(&file, ""), message, "split it into nested stacks"));
    }
    let text = decode(&file, bytes)?;
    let root = parse(&file, &text, diagnostics)?;
    // `aws cloudformation get-template` prints a template in YAML as a JSON string, alone or as its `TemplateBody`.
    let body = root.get("TemplateBody").filter(|_| root.get("Resources").is_none()).unwrap_or(&root);
    match &body.kind {
        Kind::String(text) if text.contains("Resources") => {
            parse(&Arc::from(format!("{file} (inside its string)")), text.trim_start_matches('\u{feff}'), diagnostics)
        }
        Kind::Mapping(_) if body.get("Resources").is_some() && root.get("Resources").is_none() => Ok(body.clone()),
        _ => Ok(root),
    }
}

fn parse(file: &Arc<str>, text: &str, diagnostics: &mut Diagnostics) -> Result<Node, Diagnostic> {
    // A YAML parser would also accept broken JSON, and read a `//` comment as part of the next key.
    let is_json = text.trim_start().strip_prefix('{').is_some_and(|rest| rest.trim_start().starts_with(['"', '/']));
    if is_json { json::read(file, text, diagnostics) } else { yaml::read(file, text, diagnostics) }
}

/// Decodes UTF-8, or UTF-16 with a byte order mark.
fn decode<'b>(file: &Arc<str>, bytes: &'b [u8]) -> Result<Cow<'b, str>, Diagnostic> {
    let (text, _, is_malformed) = encoding_rs::UTF_8.decode(bytes);
    match text.find(|it| it == '\0' || (is_malformed && it == char::REPLACEMENT_CHARACTER)) {
        Some(offset) => Err(error(&end_of(file, &text[..offset]), "the file is not UTF-8 text", "save it as UTF-8")),
        None => Ok(text),
    }
}

fn end_of(file: &Arc<str>, text: &str) -> Location {
    let last_line = text.rsplit('\n').next().unwrap_or_default();
    Location { file: file.clone(), line: text.matches('\n').count() + 1, column: last_line.chars().count() + 1 }
}

/// Counts the nodes that one stage, such as reading or translating, produces from a template.
#[derive(Default)]
pub(crate) struct Budget {
    pub used: usize,
    exceeded_at: Option<Location>,
}

impl Budget {
    /// Counts a node with this text at this depth.
    pub fn count(&mut self, text: &str, depth: usize, at: &Location) -> Result<(), Diagnostic> {
        self.spend(1 + text.len() / BYTES_PER_NODE, depth, at)
    }

    pub fn spend(&mut self, nodes: usize, depth: usize, at: &Location) -> Result<(), Diagnostic> {
        self.used = self.used.saturating_add(nodes);
        if depth > MAX_DEPTH {
            return Err(too_deep(at));
        }
        if self.used > MAX_NODES {
            let message = format!("the template has more than {MAX_NODES} values when aliases and loops are expanded");
            // Callers that continue after an error then repeat one diagnostic instead of adding more.
            let at = self.exceeded_at.get_or_insert_with(|| at.clone());
            return Err(error(&*at, message, "repeat less, or split the template"));
        }
        Ok(())
    }
}

pub(super) fn too_deep(at: &Location) -> Diagnostic {
    error(at, format!("the template is nested more than {MAX_DEPTH} levels deep"), "flatten the structure")
}
