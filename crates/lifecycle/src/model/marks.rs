//! A trie of a type's path annotations: create-only, read-only, equality hints and so on.
//!
//! The annotations are patterns such as `rules/*/name`. Instead of matching every path against every pattern, a
//! traversal advances a [`Cursor`] through the trie.

use std::sync::{OnceLock, PoisonError, RwLock};

use foldhash::HashMap;
use metadata::model::EqualityHint;
use metadata::view::{Operation, Resource};

use super::names::NameRule;

/// A `propertyTransform` of the schema, evaluated by [`crate::compare::transforms`].
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub struct Rule {
    /// The path pattern that it applies to.
    pub(crate) path: &'static str,
    /// Alternatives, joined by `$OR`.
    pub(crate) expression: &'static str,
}

/// An annotation of a path, as a bit.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[repr(u8)]
pub enum Mark {
    /// Can be set only at creation.
    CreateOnly = 1,
    /// May need a replacement.
    Conditional = 2,
    /// Set by the service.
    ReadOnly = 4,
    /// Accepted but never returned.
    WriteOnly = 8,
    /// An unordered array.
    Unordered = 16,
}

/// Marks that also apply to descendants.
const INHERITED: u8 = Mark::CreateOnly as u8 | Mark::Conditional as u8 | Mark::ReadOnly as u8 | Mark::WriteOnly as u8;

/// The node index for paths outside the trie.
const NO_NODE: u32 = u32::MAX;

/// The compiled path lists of one resource.
#[derive(Debug)]
pub(crate) struct Marks {
    nodes: Vec<Node>,
    updatable: bool,
}

#[derive(Debug, Default, Clone)]
struct Node {
    /// Marks of exactly this path.
    here: u8,
    /// Marks of any path strictly below.
    below: u8,
    /// The child for `*`.
    any: Option<u32>,
    /// The other children, sorted by name.
    named: Vec<(&'static str, u32)>,
    hint: Option<EqualityHint>,
    transform: Option<Rule>,
}

impl Marks {
    /// The marks of a resource; compiled on first use.
    pub(crate) fn of(resource: Resource) -> &'static Self {
        static CACHE: OnceLock<RwLock<HashMap<usize, &'static Marks>>> = OnceLock::new();
        let cache = CACHE.get_or_init(RwLock::default);
        // Records are statics, so their addresses identify them for the lifetime of the process.
        let key = std::ptr::from_ref(resource.record()) as usize;
        if let Some(marks) = cache.read().unwrap_or_else(PoisonError::into_inner).get(&key) {
            return marks;
        }
        let mut cache = cache.write().unwrap_or_else(PoisonError::into_inner);
        cache.entry(key).or_insert_with(|| Box::leak(Box::new(Self::compile(resource))))
    }

    fn compile(resource: Resource) -> Self {
        let mut marks = Self { nodes: vec![Node::default()], updatable: resource.handler(Operation::Update).is_some() };
        let lists = [
            (resource.create_only(), Mark::CreateOnly),
            (resource.conditional_create_only(), Mark::Conditional),
            (resource.read_only(), Mark::ReadOnly),
            (resource.write_only(), Mark::WriteOnly),
            (resource.unordered(), Mark::Unordered),
        ];
        for (list, mark) in lists {
            for path in list.iter() {
                marks.node(path).here |= mark as u8;
            }
        }
        for (path, hint) in resource.equality() {
            marks.node(path).hint = Some(hint);
        }

        // An update cannot change the id, so an input that is part of it is create-only even if the schema omits that.
        let is_within = |path: &str, outer: &str| {
            path.strip_prefix(outer).is_some_and(|rest| rest.is_empty() || rest.starts_with('/'))
        };
        for path in resource.primary_identifier().iter().filter(|path| !path.is_empty()) {
            if !resource.read_only().iter().any(|outer| is_within(path, outer)) {
                marks.node(path).here |= Mark::CreateOnly as u8;
            }
        }

        // The service normalizes a name in the same way wherever it is given.
        if let Some((nested, spec)) = NameRule::of(resource).and_then(|rule| rule.nested).zip(resource.auto_name()) {
            marks.node(nested).hint = marks.node(spec.property).hint;
        }
        for (path, expression) in resource.property_transforms() {
            marks.node(path).transform = Some(Rule { path, expression });
        }

        marks.spread_wildcards(0);
        marks.collect_marks_below(0);
        marks
    }

    /// Returns the node for a pattern, inserting it if necessary.
    fn node(&mut self, path: &'static str) -> &mut Node {
        let mut node = 0;
        for segment in path.split('/').filter(|segment| !segment.is_empty()) {
            node = self.child(node, segment);
        }
        &mut self.nodes[node as usize]
    }

    /// Returns the child for a pattern segment, inserting it if necessary.
    fn child(&mut self, node: u32, segment: &'static str) -> u32 {
        let next_index = self.nodes.len() as u32;
        let parent = &mut self.nodes[node as usize];
        let found = match segment {
            "*" => *parent.any.get_or_insert(next_index),
            _ => match parent.named.binary_search_by(|(name, _)| (*name).cmp(segment)) {
                Ok(index) => parent.named[index].1,
                Err(index) => {
                    parent.named.insert(index, (segment, next_index));
                    next_index
                }
            },
        };
        if found == next_index {
            self.nodes.push(Node::default());
        }
        found
    }

    /// Merges each `*` subtree into its named siblings, so that a cursor tracks only one node.
    fn spread_wildcards(&mut self, node: u32) {
        let Node { any, named, .. } = self.nodes[node as usize].clone();
        for (_, child) in &named {
            if let Some(any) = any {
                self.merge(any, *child);
            }
            self.spread_wildcards(*child);
        }
        if let Some(any) = any {
            self.spread_wildcards(any);
        }
    }

    fn merge(&mut self, from: u32, into: u32) {
        let Node { here, any, named, hint, transform, .. } = self.nodes[from as usize].clone();
        let target = &mut self.nodes[into as usize];
        target.here |= here;
        target.hint = target.hint.or(hint);
        target.transform = target.transform.or(transform);
        for (name, child) in named {
            let target = self.child(into, name);
            self.merge(child, target);
        }
        if let Some(any) = any {
            let target = self.child(into, "*");
            self.merge(any, target);
        }
    }

    /// Fills in `below` for a subtree, and returns the marks of the node and all its descendants.
    fn collect_marks_below(&mut self, node: u32) -> u8 {
        let Node { any, named, .. } = self.nodes[node as usize].clone();
        let children = named.into_iter().map(|(_, child)| child).chain(any);
        let below = children.fold(0, |marks, child| marks | self.collect_marks_below(child));
        self.nodes[node as usize].below = below;
        below | self.nodes[node as usize].here
    }
}

/// A position in the trie.
#[derive(Debug, Clone, Copy)]
pub struct Cursor {
    marks: &'static Marks,
    node: u32,
    covered: u8,
    level: Level,
    /// Whether the path leads through a list or a map.
    is_in_collection: bool,
    /// Whether the value is an element of a list of IP addresses.
    pub(super) is_address: bool,
}

/// The distance of a value from the nearest declared property.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Level {
    Root,
    TopProperty,
    NestedProperty,
    /// An entry of the map that is a property's value.
    Entry,
    /// A list element, or anything deeper in a map.
    Inner,
}

impl Cursor {
    /// The root of a resource.
    pub fn root(resource: Resource) -> Self {
        Self {
            marks: Marks::of(resource),
            node: 0,
            covered: 0,
            level: Level::Root,
            is_in_collection: false,
            is_address: false,
        }
    }

    /// Descends to a property, a map key, or `*` for an array element.
    pub fn enter(self, segment: &str) -> Self {
        let level = if self.level == Level::Root { Level::TopProperty } else { Level::NestedProperty };
        let Some(node) = self.marks.nodes.get(self.node as usize) else {
            return Self { level, is_address: false, ..self };
        };
        // A node has few children, and most comparisons end at the length.
        let named = node.named.iter().find(|(name, _)| *name == segment);
        let child = named.map(|(_, child)| *child).or(node.any).unwrap_or(NO_NODE);
        let here = self.marks.nodes.get(child as usize).map_or(0, |node| node.here);
        Self { node: child, covered: self.covered | (here & INHERITED), level, is_address: false, ..self }
    }

    pub(super) fn enter_entry(self, key: &str) -> Self {
        let level = if self.is_property() { Level::Entry } else { Level::Inner };
        Self { level, is_in_collection: true, ..self.enter(key) }
    }

    pub(super) fn enter_element(self) -> Self {
        Self { level: Level::Inner, is_in_collection: true, ..self.enter("*") }
    }

    pub(crate) fn level(self) -> Level {
        self.level
    }

    /// Whether the value is a whole property, rather than a part of its list or map.
    pub(crate) fn is_property(self) -> bool {
        matches!(self.level, Level::TopProperty | Level::NestedProperty)
    }

    pub(crate) fn is_in_collection(self) -> bool {
        self.is_in_collection
    }

    /// Whether the path, or a path above it, carries the mark. Always false for [`Mark::Unordered`].
    pub fn covered(self, mark: Mark) -> bool {
        self.covered & mark as u8 != 0
    }

    /// Whether a path strictly below this one carries the mark.
    pub fn below(self, mark: Mark) -> bool {
        self.marks.nodes.get(self.node as usize).is_some_and(|node| node.below & mark as u8 != 0)
    }

    /// Whether exactly this path is an array without a meaningful order.
    pub fn unordered(self) -> bool {
        self.marks.nodes.get(self.node as usize).is_some_and(|node| node.here & Mark::Unordered as u8 != 0)
    }

    /// Returns the equality hint for exactly this path.
    pub fn hint(self) -> Option<EqualityHint> {
        self.marks.nodes.get(self.node as usize)?.hint
    }

    /// Returns the property transform for exactly this path.
    pub fn rewrite(self) -> Option<Rule> {
        self.marks.nodes.get(self.node as usize)?.transform
    }

    /// Whether the type has an update handler; without one every change replaces the resource.
    pub fn updatable(self) -> bool {
        self.marks.updatable
    }
}
