//! Finds unordered arrays and equality hints at any depth.

use crate::lower::combine::{overlay, without_union};
use crate::lower::model::Listed;
use crate::source::error::LowerError;
use crate::source::semantics::equality::Hint;
use crate::source::semantics::{Effects, Semantics, equality};
use cfn::schema::{AdditionalProperties, JsonType};
use cfn::{Node, PropertyPath, ResourceSchema, escape_token, unescape_token};
use metadata::model::EqualityHint;
use std::borrow::Cow;
use std::collections::BTreeMap;

/// Exceeds the size of any published schema.
const MAX_VISITS: usize = 2_000_000;

/// Exceeds the nesting of any published schema and fits the smallest stack.
const MAX_DEPTH: usize = 100;

/// The result of the traversal, which does not descend into maps.
#[derive(Debug, Default)]
pub(crate) struct Found {
    /// Arrays with `insertionOrder: false`, as the Go provider's metadata lists them.
    pub unordered: Vec<PropertyPath>,
    /// Those arrays and the ones that match a rule of `sets.yaml`, without its exceptions.
    pub sets: Vec<PropertyPath>,
    /// Equality hints by SDK path.
    pub equality: BTreeMap<String, EqualityHint>,
    /// The semantics entries that applied.
    pub effects: Effects,
}

/// Traverses all properties. Fails if the schema exceeds the size or depth limit.
pub(crate) fn find(schema: &ResourceSchema, semantics: &Semantics) -> Result<Found, LowerError> {
    let mut walk =
        Walk { schema, semantics, found: Found::default(), is_input: true, path: String::new(), visits: 0, depth: 0 };
    let listed = Listed::new(schema);
    for (name, node) in schema.properties.iter() {
        walk.path.push_str(name);
        walk.is_input = !listed.read_only.contains(name) || listed.create_only.contains(name);
        walk.visit(vec![Branch { node: Cow::Borrowed(node), followed: Vec::new() }])?;
        walk.path.clear();
    }
    Ok(walk.found)
}

struct Walk<'a> {
    schema: &'a ResourceSchema,
    semantics: &'a Semantics,
    found: Found,
    /// Whether the current top-level property is an input.
    is_input: bool,
    path: String,
    visits: usize,
    depth: usize,
}

/// One alternative schema for the current path.
struct Branch<'n, 'a> {
    node: Cow<'n, Node>,
    /// Definitions already followed, for cycle detection.
    followed: Vec<&'a str>,
}

impl<'a> Walk<'a> {
    /// Returns the JSON pointer of the current top-level property.
    fn property(&self) -> String {
        format!("#/properties/{}", escape_token(self.path.split('/').next().unwrap_or_default()))
    }

    fn visit(&mut self, branches: Vec<Branch<'_, 'a>>) -> Result<(), LowerError> {
        self.visits += 1;
        if self.visits > MAX_VISITS {
            return Err(LowerError::TooLarge { pointer: self.property(), limit: MAX_VISITS });
        }

        let mut expanded = Vec::with_capacity(branches.len());
        for branch in branches {
            self.expand(branch.node, branch.followed, &mut expanded)?;
        }

        let is_array = |node: &Node| node.types.contains(JsonType::Array) || !node.items.is_empty();
        let mut arrays = expanded.iter().filter(|branch| is_array(&branch.node)).peekable();
        if arrays.peek().is_some() && arrays.all(|branch| branch.node.insertion_order == Some(false)) {
            self.found.unordered.push(PropertyPath::parse(&self.path));
            self.record_set(None);
        } else {
            self.look_up_set(&expanded);
        }
        self.look_up_equality(&expanded);

        let mut members: BTreeMap<&str, Vec<Branch<'_, 'a>>> = BTreeMap::new();
        for branch in &expanded {
            for (name, node) in branch.node.properties.iter() {
                let member = Branch { node: Cow::Borrowed(node), followed: branch.followed.clone() };
                members.entry(name).or_default().push(member);
            }
        }
        for (name, members) in members {
            self.descend(name, members)?;
        }

        let elements: Vec<_> = expanded
            .iter()
            .filter(|branch| is_array(&branch.node))
            .flat_map(|branch| {
                let elements = branch.node.items.iter();
                elements.map(|node| Branch { node: Cow::Borrowed(node), followed: branch.followed.clone() })
            })
            .collect();
        if elements.is_empty() { Ok(()) } else { self.descend("*", elements) }
    }

    /// Records the current list as a set if a rule matches it and no exception does.
    fn look_up_set(&mut self, branches: &[Branch<'_, 'a>]) {
        if branches.is_empty() || branches.iter().any(|branch| branch.node.items.is_empty()) {
            return;
        }
        let is_string_list = |branch: &Branch<'_, 'a>| {
            let node = &branch.node;
            let is_string = |item: &Node| {
                let item = self.schema.resolve(item).unwrap_or(item);
                item.types.contains(JsonType::String)
            };
            node.items.iter().all(is_string)
        };
        let of_strings = branches.iter().all(is_string_list);
        if let Some(rule) = self.semantics.sets.rule(self.schema.type_name.as_str(), &self.path, of_strings) {
            self.record_set(Some(rule));
        }
    }

    /// Records the current list as a set, unless it is an exception. Without a `rule`, the schema declares it.
    fn record_set(&mut self, rule: Option<(usize, usize)>) {
        match self.semantics.sets.exception(self.schema.type_name.as_str(), &self.path) {
            Some(exception) => {
                self.found.effects.set_exceptions.insert(exception);
            }
            None => {
                self.found.effects.sets.extend(rule);
                self.found.sets.push(PropertyPath::parse(&self.path));
            }
        }
    }

    /// Records the equality hint of the current path if it is in an input, from a rule or from a case-insensitive enum.
    fn look_up_equality(&mut self, branches: &[Branch<'_, 'a>]) {
        let rules = &self.semantics.equality.entries;
        let Some((rule, position, hint)) = equality::rule(rules, self.schema.type_name.as_str(), &self.path) else {
            let ignores_case =
                |branch: &Branch<'_, 'a>| branch.node.ignores_case && Hint::CaseInsensitive.fits(&branch.node);
            if self.is_input && branches.iter().any(ignores_case) {
                let path = PropertyPath::parse(&self.path).to_sdk_path();
                self.found.equality.insert(path, Hint::CaseInsensitive.model());
            }
            return;
        };
        if self.is_input && branches.iter().any(|branch| hint.fits(&branch.node)) {
            self.found.effects.equality.insert((rule, position));
            self.found.equality.insert(PropertyPath::parse(&self.path).to_sdk_path(), hint.model());
        }
    }

    fn descend(&mut self, segment: &str, branches: Vec<Branch<'_, 'a>>) -> Result<(), LowerError> {
        if self.depth >= MAX_DEPTH {
            return Err(LowerError::TooDeep { pointer: self.property(), limit: MAX_DEPTH });
        }
        self.depth += 1;
        let length = self.path.len();
        self.path.push('/');
        self.path.push_str(segment);
        let visited = self.visit(branches);
        self.path.truncate(length);
        self.depth -= 1;
        visited
    }

    /// Resolves references and splits unions. Cyclic and dangling references are ignored. Untyped nodes with `allOf`,
    /// and nodes with both `anyOf` and `oneOf`, are ambiguous and dropped.
    fn expand<'n>(
        &mut self,
        node: Cow<'n, Node>,
        mut followed: Vec<&'a str>,
        out: &mut Vec<Branch<'n, 'a>>,
    ) -> Result<(), LowerError>
    where
        'a: 'n,
    {
        self.visits += 1;
        if self.visits > MAX_VISITS {
            return Err(LowerError::TooLarge { pointer: self.property(), limit: MAX_VISITS });
        }

        let schema = self.schema;
        if let Some(reference) = &node.reference {
            let name = reference.strip_prefix("#/definitions/").map(unescape_token);
            let target = name.and_then(|name| schema.definitions.entry(&name));
            return match target {
                Some((name, _)) if followed.len() >= MAX_DEPTH => {
                    let pointer = format!("#/definitions/{}", escape_token(name));
                    Err(LowerError::TooDeep { pointer, limit: MAX_DEPTH })
                }
                Some((name, definition)) if !followed.contains(&name) => {
                    followed.push(name);
                    let next = if is_bare_reference(&node) {
                        Cow::Borrowed(definition)
                    } else {
                        let siblings = Node { reference: None, ..node.into_owned() };
                        Cow::Owned(overlay(definition, &siblings))
                    };
                    self.expand(next, followed, out)
                }
                Some(_) | None => {
                    let siblings = Node { reference: None, ..node.into_owned() };
                    self.expand(Cow::Owned(siblings), followed, out)
                }
            };
        }

        // Next to a type, `allOf` only adds constraints.
        let is_composed = !node.all_of.is_empty() && node.completed_types().is_empty();
        if is_composed || (!node.any_of.is_empty() && !node.one_of.is_empty()) {
            return Ok(());
        }
        if !node.is_union() {
            out.push(Branch { node, followed });
            return Ok(());
        }

        let base = without_union(&node);
        for alternative in node.any_of.iter().chain(&node.one_of) {
            // Each alternative copies the union's properties.
            self.visits += base.properties.len();
            self.expand(Cow::Owned(overlay(&base, alternative)), followed.clone(), out)?;
        }
        Ok(())
    }
}

/// Whether a reference has no relevant sibling keywords.
fn is_bare_reference(node: &Node) -> bool {
    node.types.is_empty()
        && node.properties.is_empty()
        && node.items.is_empty()
        && node.insertion_order.is_none()
        && node.all_of.is_empty()
        && !node.is_union()
        && !matches!(node.additional_properties, AdditionalProperties::Schema(_))
}
