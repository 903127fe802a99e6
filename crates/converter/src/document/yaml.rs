//! Reads YAML, with CloudFormation's short tags. Aliases and merge keys work, as after `aws cloudformation package`.

use std::collections::{HashMap, HashSet};
use std::sync::Arc;

use granit_parser::{ErrorKind, Event, Marker, Parser, ScanError, StrInput, Tag};

use super::reader::too_deep;
use super::{BYTES_PER_NODE, Budget, Kind, Node, scalar, without_duplicates};
use crate::diagnostic::{Diagnostic, Diagnostics, Location, error};

pub(super) fn read(file: &Arc<str>, text: &str, diagnostics: &mut Diagnostics) -> Result<Node, Diagnostic> {
    let options = granit_parser::options! { block_scalar_eof_without_line_feed: true };
    let parser = Parser::new_from_str_with_options(text, options);
    let mut reader =
        Reader { file, text, parser, anchors: HashMap::new(), budget: Budget::default(), diagnostics, deepest: 0 };
    let start = Location { file: file.clone(), line: 1, column: 1 };
    let root = reader.node(0)?.filter(|root| !matches!(root.kind, Kind::Null));
    let root = root.ok_or_else(|| error(&start, "the file is empty", "name a CloudFormation template"))?;
    // Stray text after the root is only detected past the end of the document.
    reader.event()?;
    match reader.node(0)? {
        Some(second) if !matches!(second.kind, Kind::Null) => {
            Err(error(&second.at, "the file has a second YAML document", "remove the `---` above, or split the file"))
        }
        _ => Ok(root),
    }
}

struct Reader<'t> {
    file: &'t Arc<str>,
    text: &'t str,
    parser: Parser<'t, StrInput<'t>>,
    anchors: HashMap<usize, Anchor>,
    budget: Budget,
    diagnostics: &'t mut Diagnostics,
    /// The greatest depth inside the node that is being read.
    deepest: usize,
}

struct Anchor {
    kind: Kind,
    size: usize,
    height: usize,
}

impl<'t> Reader<'t> {
    /// Reads the next node, or returns `None` at the end of the enclosing collection.
    fn node(&mut self, depth: usize) -> Result<Option<Node>, Diagnostic> {
        let (event, at) = self.event()?;
        if !event.is_node() {
            return Ok(None);
        }

        let function = event.tag().filter(|tag| tag.core_suffix().is_none()).map(long_form);
        let depth_inside = depth + usize::from(function.is_some());
        let used_before = self.budget.used;
        let deepest_before = std::mem::replace(&mut self.deepest, depth_inside);
        self.budget.count(event.scalar().map_or("", |(text, _)| text), depth_inside, &at)?;

        let mut kind = match &event {
            Event::Scalar { value: text, style, tag, .. } => match tag.as_deref().map(Tag::core_suffix) {
                None if style.is_plain() => scalar::resolve(text),
                Some(Some("null" | "bool" | "int" | "float")) => scalar::resolve(text),
                _ => Kind::String(text.to_string()),
            },
            Event::Alias { anchor_id: id, .. } => self.alias(*id, depth, &at)?,
            Event::SequenceStart { .. } => Kind::List(self.items(depth_inside)?),
            _ => Kind::Mapping(self.entries(depth_inside)?),
        };
        if let Some(function) = function {
            kind = Kind::Mapping(vec![(function, Node { at: at.clone(), kind })]);
        }

        if let Some(id) = event.anchor_id() {
            let size = self.budget.used - used_before;
            // The copy counts too, or anchors inside anchors would multiply the memory by the depth.
            self.budget.spend(size, depth, &at)?;
            self.anchors.insert(id, Anchor { kind: kind.clone(), size, height: self.deepest - depth });
        }
        self.deepest = self.deepest.max(deepest_before);
        Ok(Some(Node { at, kind }))
    }

    fn items(&mut self, depth: usize) -> Result<Vec<Node>, Diagnostic> {
        std::iter::from_fn(|| self.node(depth + 1).transpose()).collect()
    }

    /// Reads a mapping. Its own keys win over merged ones, and earlier merges over later ones.
    fn entries(&mut self, depth: usize) -> Result<Vec<(String, Node)>, Diagnostic> {
        let (mut entries, mut merged) = (Vec::new(), Vec::new());
        loop {
            let (event, at) = self.event()?;
            if !event.is_node() {
                break;
            }

            let Some((key, style)) = event.scalar().filter(|_| event.tag().is_none_or(|it| !it.is_custom())) else {
                let help = "write a plain key, and put a value that starts with `{{` in quotes";
                return Err(error(&at, "expected a string as the key", help));
            };
            self.budget.spend(key.len() / BYTES_PER_NODE, depth, &at)?;
            let Some(value) = self.node(depth + 1)? else { break };
            match value.kind {
                kind if key != "<<" || !style.is_plain() => entries.push((key.to_owned(), Node { at, kind })),
                Kind::List(mappings) => merged.extend(mappings),
                _ => merged.push(value),
            }
        }

        let mut entries = without_duplicates(entries, self.diagnostics);
        if !merged.is_empty() {
            let mut keys: HashSet<_> = entries.iter().map(|(key, _)| key.clone()).collect();
            for mapping in merged {
                entries.extend(mapping.entries()?.iter().filter(|(key, _)| keys.insert(key.clone())).cloned());
            }
        }
        Ok(entries)
    }

    fn alias(&mut self, id: usize, depth: usize, at: &Location) -> Result<Kind, Diagnostic> {
        let anchor = self.anchors.get(&id);
        let anchor = anchor.ok_or_else(|| error(at, "this alias is inside its own anchor", "remove the alias"))?;
        self.budget.spend(anchor.size, depth + anchor.height, at)?;
        self.deepest = depth + anchor.height;
        Ok(anchor.kind.clone())
    }

    fn event(&mut self) -> Result<(Event<'t>, Location), Diagnostic> {
        while let Some(next) = self.parser.next() {
            let (event, span) = next.map_err(|cause| self.syntax_error(&cause))?;
            if !matches!(event, Event::StreamStart { .. } | Event::DocumentStart { .. }) {
                return Ok((event, self.location(&span.tag_start().unwrap_or(span.start))));
            }
        }
        Ok((Event::stream_end(), self.location(&Marker::new(0, 1, 0))))
    }

    fn location(&self, marker: &Marker) -> Location {
        Location { file: self.file.clone(), line: marker.line(), column: marker.col() + 1 }
    }

    fn syntax_error(&self, cause: &ScanError) -> Diagnostic {
        let at = self.location(cause.marker());
        if matches!(cause.kind(), ErrorKind::RecursionLimitExceeded) {
            return too_deep(&at);
        }
        let line = self.text.lines().nth(at.line.saturating_sub(1)).unwrap_or_default();
        let help = if line.trim_start_matches(' ').starts_with('\t') {
            "indent with spaces, not tabs"
        } else if line
            .split_whitespace()
            .collect::<Vec<_>>()
            .windows(2)
            .any(|it| it.iter().all(|it| it.starts_with('!')))
        {
            "a value cannot have two tags; write the outer function in its long form, such as `Fn::Base64: !Sub …`"
        } else if self.text.contains('\u{a0}') {
            "the file contains no-break spaces (U+00A0); replace them with ordinary spaces"
        } else {
            "check the indentation, quotes and brackets of this line and the one above"
        };
        error(&at, format!("invalid YAML: {}", cause.info()), help)
    }
}

/// Returns the key that a tag stands for. An unknown tag is reported later, as an unknown function.
fn long_form(tag: &Tag) -> String {
    match tag.suffix() {
        name @ ("Ref" | "Condition") => name.to_owned(),
        name => format!("Fn::{name}"),
    }
}
