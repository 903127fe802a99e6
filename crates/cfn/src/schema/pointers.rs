//! Resolves property pointers against a schema.
//!
//! AWS schemas contain malformed pointers: `EncryptionConfiguration.KeyArn` (dot for slash), `Rules/Id` (missing `*`)
//! and `Rules/items/properties/Id` (a schema path). Each token is interpreted using the subschema at that point. From
//! the first token that cannot be resolved, tokens other than `*` and `properties` are treated as names.

use super::node::{AdditionalProperties, Node};
use super::node_map::NodeMap;
use crate::location::unescape_token;
use crate::path::{PropertyPath, Segment, tokens};
use std::collections::VecDeque;

pub(crate) fn resolve(pointer: String, properties: &NodeMap, definitions: &NodeMap) -> PropertyPath {
    let mut queue: VecDeque<String> = tokens(&pointer).map(unescape_token).collect();
    // `/definitions/Name/…` applies to every use of the definition, so it has no single equivalent path.
    if queue.front().is_some_and(|first| first == "definitions") && !properties.contains("definitions") {
        return PropertyPath::parse(&pointer);
    }
    let mut segments = Vec::with_capacity(queue.len());
    let mut cursor = Cursor::Root(properties);
    while let Some(token) = queue.pop_front() {
        if token == "*" {
            cursor = Cursor::Values(cursor.each(definitions));
            segments.push(Segment::Each);
            continue;
        }
        let mut matches = cursor.property(&token, definitions);
        if !matches.is_empty() {
            cursor = Cursor::Values(matches);
            segments.push(Segment::Name(token));
            continue;
        }
        // A schema keyword rather than a property name.
        if token == "properties" {
            continue;
        }
        let elements = cursor.each(definitions);
        if token == "items" && !elements.is_empty() {
            cursor = Cursor::Values(elements);
            segments.push(Segment::Each);
            continue;
        }
        // Try an implicit `*`.
        if !elements.is_empty() {
            matches = Cursor::Values(elements).property(&token, definitions);
            if !matches.is_empty() {
                cursor = Cursor::Values(matches);
                segments.extend([Segment::Each, Segment::Name(token)]);
                continue;
            }
        }
        if let Some((first, rest)) = token.split_once('.')
            && !cursor.property(first, definitions).is_empty()
        {
            queue.push_front(rest.to_owned());
            queue.push_front(first.to_owned());
            continue;
        }
        segments.push(Segment::Name(token));
        cursor = Cursor::Values(Vec::new());
    }
    PropertyPath::with_segments(pointer, segments)
}

/// All nodes that describe the value at the end of `segments`.
pub(crate) fn nodes_at<'a>(segments: &[Segment], properties: &'a NodeMap, definitions: &'a NodeMap) -> Vec<&'a Node> {
    let mut cursor = Cursor::Root(properties);
    for segment in segments {
        cursor = Cursor::Values(match segment {
            Segment::Each => cursor.each(definitions),
            Segment::Name(name) => cursor.property(name, definitions),
        });
    }
    match cursor {
        Cursor::Root(_) => Vec::new(),
        Cursor::Values(nodes) => expand(nodes, definitions),
    }
}

/// The current position: the resource root, or a value described by any of several nodes.
enum Cursor<'a> {
    Root(&'a NodeMap),
    Values(Vec<&'a Node>),
}

impl<'a> Cursor<'a> {
    fn property(&self, name: &str, definitions: &'a NodeMap) -> Vec<&'a Node> {
        match self {
            Cursor::Root(properties) => properties.get(name).into_iter().collect(),
            Cursor::Values(nodes) => {
                let nodes = expand(nodes.clone(), definitions);
                nodes.iter().filter_map(|node| node.properties.get(name)).collect()
            }
        }
    }

    /// Element and map value schemas.
    fn each(&self, definitions: &'a NodeMap) -> Vec<&'a Node> {
        let Cursor::Values(nodes) = self else { return Vec::new() };
        let mut each = Vec::new();
        for node in expand(nodes.clone(), definitions) {
            each.extend(&node.items);
            each.extend(node.pattern_properties.nodes());
            if let AdditionalProperties::Schema(value) = &node.additional_properties {
                each.push(value);
            }
        }
        each
    }
}

/// Expands `$ref`, `allOf`, `anyOf` and `oneOf`, visiting each node once.
fn expand<'a>(nodes: Vec<&'a Node>, definitions: &'a NodeMap) -> Vec<&'a Node> {
    let mut found: Vec<&Node> = Vec::new();
    let mut pending = nodes;
    pending.reverse();
    while let Some(node) = pending.pop() {
        // Compare by address to stop at recursive definitions.
        if found.iter().any(|other| std::ptr::eq(*other, node)) {
            continue;
        }
        found.push(node);
        let branches = node.all_of.iter().chain(&node.any_of).chain(&node.one_of);
        pending.extend(branches.rev());
        pending.extend(node.definition().and_then(|name| definitions.get(name)));
    }
    found
}
