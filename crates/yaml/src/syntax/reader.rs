//! Builds nodes from parser events, resolving aliases and merge keys within limits.

use std::collections::{HashMap, HashSet};

use granit_parser::{Event, Options, Parser, ScalarStyle, ScanError, StrInput, Tag};

use super::lenient::Repaired;
use super::{Entry, Node, NodeKind, scalar};
use crate::diagnostic::{Diagnostic, Diagnostics, Result, Source, Span, error};

/// The deepest nesting of a document, with aliases expanded. It bounds recursion over nodes and expressions.
const MAX_DEPTH: usize = 400;

/// The most nodes in a document, with aliases expanded.
const MAX_NODES: usize = 1_000_000;

/// A long string counts as one node per this many bytes.
const BYTES_PER_NODE: usize = 64;

/// The namespace of tags such as `!!str`.
const STANDARD_TAGS: &str = "tag:yaml.org,2002:";

/// Reads the only document of a YAML or JSON file.
pub(crate) fn read(source: &Source, diagnostics: &Diagnostics) -> Result<Node> {
    // The parser would take a NUL for the end of the file and drop the rest of the program.
    if let Some(offset) = source.text.find('\0') {
        return Err(error(source.span(offset, offset + 1), "unexpected NUL character").help("save the file as UTF-8"));
    }
    let options = granit_parser::options! {
        flow_nesting_limit: MAX_DEPTH + 1,
        block_nesting_limit: MAX_DEPTH + 1,
        block_scalar_eof_without_line_feed: true,
    };
    document(source, None, options.clone(), diagnostics).or_else(|failure| {
        let repaired = Repaired::new(&source.text, &options).ok_or(failure)?;
        document(source, Some(&repaired), options, diagnostics)
    })
}

fn document(source: &Source, repaired: Option<&Repaired>, options: Options, diagnostics: &Diagnostics) -> Result<Node> {
    let parser = Parser::new_from_str_with_options(repaired.map_or(&source.text, |it| &it.text), options);
    let mut reader = Reader { source, repaired, diagnostics, parser, anchors: HashMap::new(), nodes: 0, deepest: 0 };
    let root = reader.node(0)?.filter(|root| !matches!(root.kind, NodeKind::Null));
    let root =
        root.ok_or_else(|| error(source.span(0, 0), "the file is empty").help("write `{}` for an empty program"))?;
    if let Some(span) = reader.next_content()? {
        diagnostics.report(error(span, "a file can have only one YAML document").help("remove the `---` above"));
    }
    Ok(root)
}

struct Reader<'a> {
    source: &'a Source,
    /// The text that the parser reads, if it is not the source.
    repaired: Option<&'a Repaired>,
    diagnostics: &'a Diagnostics,
    parser: Parser<'a, StrInput<'a>>,
    anchors: HashMap<usize, Anchor>,
    nodes: usize,
    /// The greatest depth reached inside the node that is being read.
    deepest: usize,
}

#[derive(Clone)]
struct Anchor {
    node: Node,
    /// The number of nodes that each alias adds to the document.
    nodes: usize,
    /// The number of levels below `node`.
    height: usize,
}

impl<'a> Reader<'a> {
    /// Reads the next node, or returns `None` at the end of the enclosing collection.
    fn node(&mut self, depth: usize) -> Result<Option<Node>> {
        let (event, mut span) = self.event()?;
        if !event.is_node() {
            return Ok(None);
        }
        if event.tag().is_some_and(|tag| !is_supported(tag)) {
            let help =
                "instead of `!Ref`, `!GetAtt` or `!Sub`, write `${name.property}`; quote a string that starts with `!`";
            self.diagnostics.report(error(span, "the YAML tag before this value is not supported").help(help));
        }

        let anchor_id = event.anchor_id();
        let nodes_before = self.nodes;
        let deepest_before = std::mem::take(&mut self.deepest);
        self.count(1 + event.scalar().map_or(0, |(text, _)| text.len() / BYTES_PER_NODE), depth, span)?;

        let kind = match event {
            Event::Scalar { value: text, style, tag, .. } => scalar_kind(&text, style, tag.as_deref()),
            Event::Alias { anchor_id: id, .. } => self.alias(id, depth, span)?,
            Event::SequenceStart { .. } => NodeKind::List(self.children(depth, &mut span)?.into()),
            _ => self.children(depth, &mut span).and_then(|children| self.mapping(&children))?,
        };
        let node = Node { span, kind };

        if let Some(id) = anchor_id {
            let anchor = Anchor { node: node.clone(), nodes: self.nodes - nodes_before, height: self.deepest - depth };
            self.anchors.insert(id, anchor);
        }
        self.deepest = self.deepest.max(deepest_before);
        Ok(Some(node))
    }

    /// Skips empty documents, and returns the start of the next other one.
    fn next_content(&mut self) -> Result<Option<Span>> {
        loop {
            match self.event()? {
                (Event::StreamEnd { .. }, _) => return Ok(None),
                (Event::Scalar { value, style, tag, .. }, _)
                    if matches!(scalar_kind(&value, style, tag.as_deref()), NodeKind::Null) => {}
                (event, span) if event.is_node() => return Ok(Some(span)),
                _ => {}
            }
        }
    }

    /// Reads the nodes of a collection and extends its span over them.
    fn children(&mut self, depth: usize, span: &mut Span) -> Result<Vec<Node>> {
        let mut children = Vec::new();
        while let Some(child) = self.node(depth + 1)? {
            span.end = child.span.end;
            children.push(child);
        }
        Ok(children)
    }

    /// Pairs keys with values. A mapping's own keys win over merged ones, and earlier merges over later ones.
    fn mapping(&self, children: &[Node]) -> Result<NodeKind> {
        let mut entries = Vec::new();
        let mut merged = Vec::new();
        for [key, value] in children.as_chunks::<2>().0 {
            let NodeKind::String(name) = &key.kind else {
                return Err(key.expected("a string key").help("put the key in quotes"));
            };

            let written = self.source.text.get(key.span.start..key.span.end);
            if written == Some("<<") {
                self.diagnostics.extension(key.span, "a merge key");
            }
            self.reject_bare_colon(key, name);
            match (written, &value.kind) {
                (Some("<<"), NodeKind::List(mappings)) => merged.extend(mappings.iter()),
                (Some("<<"), _) => merged.push(value),
                _ => entries.push(Entry {
                    key: name.clone(),
                    key_span: key.span,
                    overrides_merged: false,
                    value: value.clone(),
                }),
            }
        }

        if !merged.is_empty() {
            let mut keys: HashSet<_> = entries.iter().map(|entry| entry.key.clone()).collect();
            let (own, mut offered) = (entries.len(), HashSet::new());
            for mapping in merged {
                let help = "a merge key takes an anchor; to merge computed objects, use `fn::pulumi:merge`";
                let added = mapping.entries().map_err(|cause| cause.help(help))?;
                // Duplicates within one merged mapping stay, so that the parser reports them.
                entries.extend(added.iter().filter(|entry| !keys.contains(&entry.key)).cloned());
                keys.extend(added.iter().map(|entry| entry.key.clone()));
                offered.extend(added.iter().map(|entry| &entry.key));
            }
            entries.iter_mut().take(own).for_each(|entry| entry.overrides_merged = offered.contains(&entry.key));
        }
        Ok(NodeKind::Mapping(entries.into()))
    }

    /// YAML 1.2 reads `[s3:, x]` as a list that starts with the object `{s3: null}`.
    fn reject_bare_colon(&self, key: &Node, name: &str) {
        let written =
            self.source.text.get(key.span.start..).and_then(|rest| rest.strip_prefix(name)?.strip_prefix(':'));
        if written.is_some_and(|rest| rest.starts_with([',', ']', '}'])) {
            let message = format!("`{name}:` is a key without a value, but the reference host reads it as a string");
            self.diagnostics.report(error(key.span, message).help("put it in quotes, or write `null` after it"));
        }
    }

    fn alias(&mut self, id: usize, depth: usize, span: Span) -> Result<NodeKind> {
        let recursive = || error(span, "this alias refers to a node that contains it").help("remove the alias");
        self.diagnostics.extension(span, "a YAML alias");
        let anchor = self.anchors.get(&id).ok_or_else(recursive)?.clone();
        self.count(anchor.nodes, depth + anchor.height, span)?;
        Ok(anchor.node.kind)
    }

    fn count(&mut self, nodes: usize, depth: usize, span: Span) -> Result<()> {
        self.nodes += nodes;
        self.deepest = self.deepest.max(depth);
        if depth > MAX_DEPTH {
            return Err(too_deep(span));
        }
        if self.nodes > MAX_NODES {
            let message = format!("the document has more than {MAX_NODES} nodes when aliases are expanded");
            return Err(error(span, message).help("use fewer nested aliases, or split the program"));
        }
        Ok(())
    }

    fn event(&mut self) -> Result<(Event<'a>, Span)> {
        while let Some(next) = self.parser.next() {
            let (event, span) = next.map_err(|cause| self.syntax_error(&cause))?;
            if !matches!(event, Event::StreamStart { .. } | Event::DocumentStart { .. }) {
                let range = span.byte_range().unwrap_or_default();
                return Ok((event, self.source.span(self.offset(range.start), self.offset(range.end))));
            }
        }
        Ok((Event::stream_end(), self.source.span(0, 0)))
    }

    fn offset(&self, parsed: usize) -> usize {
        let original = self.repaired.map_or(parsed, |repaired| repaired.original_offset(parsed));
        self.source.text.floor_char_boundary(original)
    }

    fn syntax_error(&self, cause: &ScanError) -> Diagnostic {
        let offset = self.offset(cause.marker().byte_offset().unwrap_or_default());
        let span = self.source.span(offset, offset);
        if matches!(cause.kind(), granit_parser::ErrorKind::RecursionLimitExceeded) {
            return too_deep(span);
        }
        let line = self.source.text.lines().nth(self.source.position(offset).0 - 1).unwrap_or_default();
        // Inside brackets, a tab may indent a line.
        let has_stray_tab = line.trim_start_matches(' ').starts_with('\t') && !cause.info().contains("flow");
        let help = if cause.info().contains("tab") || has_stray_tab {
            "indent with spaces, not tabs"
        } else if line.split_once("${").is_some_and(|(before, _)| before.contains(['[', '{'])) {
            "inside `[…]` and `{…}`, put `${…}` in quotes"
        } else if self.source.text.contains('\u{a0}') {
            "the file contains no-break spaces (U+00A0); replace them with ordinary spaces"
        } else {
            "check the indentation, quotes and brackets of this line and the one above"
        };
        error(span, format!("invalid YAML: {}", cause.info())).help(help)
    }
}

fn too_deep(span: Span) -> Diagnostic {
    error(span, format!("the document is nested more than {MAX_DEPTH} levels deep")).help("flatten the structure")
}

/// `yq` writes `!!merge` before `<<`, and a timestamp is a string with or without its tag.
fn is_supported(tag: &Tag) -> bool {
    tag.core_suffix().is_some()
        || matches!(tag.suffix_in_namespace(STANDARD_TAGS).as_deref(), Some("merge" | "timestamp"))
}

fn scalar_kind(text: &str, style: ScalarStyle, tag: Option<&Tag>) -> NodeKind {
    let is_typed = match tag {
        Some(tag) => matches!(tag.core_suffix(), Some("null" | "bool" | "int" | "float")),
        None => style.is_plain(),
    };
    if is_typed { scalar::resolve(text) } else { NodeKind::String(text.into()) }
}
