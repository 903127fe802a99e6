//! Parsed CloudFormation schemas and their cache.

use std::collections::VecDeque;
use std::sync::{Arc, Mutex, PoisonError};

use cfn::java_pattern::{self, Pattern};
use foldhash::HashMap;
use metadata::view::Resource;
use serde_json::{Map, Value as Json};
use value::Value;

/// A parsed schema. Patterns are compiled on first use.
#[derive(Debug)]
pub struct Schema {
    /// The document without its definitions.
    root: Json,
    definitions: HashMap<String, Json>,
    patterns: Mutex<HashMap<String, Option<Arc<Pattern>>>>,
}

/// A subschema.
#[derive(Debug, Clone, Copy)]
pub(super) struct Node<'s> {
    schema: &'s Schema,
    keywords: &'s Map<String, Json>,
    /// The [`keyword_bit`] of each keyword. Validation asks a node for some twenty keywords, of which it has about three,
    /// so this spares most searches of the map.
    present: u64,
}

/// The pattern of a string property.
#[derive(Debug, Clone, Copy)]
pub struct NamePattern<'s> {
    node: Node<'s>,
}

impl NamePattern<'_> {
    /// Whether `text` matches. A pattern that cannot be evaluated accepts everything.
    pub fn matches(self, text: &str) -> bool {
        self.node.text("pattern").and_then(|pattern| self.node.finds(pattern, text)) != Some(false)
    }
}

impl<'s> NamePattern<'s> {
    pub(crate) fn text(self) -> &'s str {
        self.node.text("pattern").unwrap_or_default()
    }
}

impl Schema {
    /// Parses a schema. Returns `None` unless it is a JSON object.
    pub fn parse(text: &str) -> Option<Self> {
        let mut root: Json = serde_json::from_str(text).ok()?;
        let definitions = match root.as_object_mut()?.remove("definitions") {
            Some(Json::Object(definitions)) => definitions.into_iter().collect(),
            _ => HashMap::default(),
        };
        Some(Self { root, definitions, patterns: Mutex::default() })
    }

    /// Returns the pattern of a top-level string property, if it has one.
    pub fn name_pattern(&self, cfn_name: &str) -> Option<NamePattern<'_>> {
        let node = self.root()?.below("properties", cfn_name)?;
        let has_pattern = |node: Node<'_>| node.text("pattern").is_some();
        [Some(node), node.resolved()]
            .into_iter()
            .flatten()
            .find(|node| has_pattern(*node))
            .map(|node| NamePattern { node })
    }

    /// Whether the schema requires a top-level input. The metadata marks an autonamed one as optional.
    pub(crate) fn requires(&self, resource: Resource, name: &str) -> bool {
        let cfn_name = resource.properties().get(name).map(|property| property.cfn_name());
        names(self.root.get("required")).any(|required| Some(required) == cfn_name)
    }

    /// Whether the type has left the schemas, and this one was rebuilt from the released API.
    pub(crate) fn is_retired(&self) -> bool {
        self.root.get(cfn::RETIRED_KEYWORD).is_some()
    }

    /// Whether the type supports tags, if the schema states that.
    pub(crate) fn is_taggable(&self) -> Option<bool> {
        self.root.pointer("/tagging/taggable").or(self.root.get("taggable"))?.as_bool()
    }

    /// An empty map or list, if a top-level property allows exactly one of the two.
    pub(crate) fn empty_collection(&self, cfn_name: &str) -> Option<Value> {
        let node = self.root()?.below("properties", cfn_name)?.resolved()?;
        let allows = |kind| node.text("type") == Some(kind) || node.names("type").any(|name| name == kind);
        match (allows("object"), allows("array")) {
            (true, false) => Some(Value::Object(value::Map::new())),
            (false, true) => Some(Value::Array(Vec::new())),
            _ => None,
        }
    }

    pub(super) fn root(&self) -> Option<Node<'_>> {
        Node::of(self, &self.root)
    }

    /// Returns the compiled pattern, or `None` if it is unsupported.
    fn pattern(&self, text: &str) -> Option<Arc<Pattern>> {
        let mut patterns = self.patterns.lock().unwrap_or_else(PoisonError::into_inner);
        if let Some(known) = patterns.get(text) {
            return known.clone();
        }
        let compiled = java_pattern::compile(text).map(Arc::new);
        patterns.insert(text.to_owned(), compiled.clone());
        compiled
    }
}

impl<'s> Node<'s> {
    const MAX_REF_CHAIN: usize = 48;

    fn of(schema: &'s Schema, json: &'s Json) -> Option<Self> {
        let keywords = json.as_object()?;
        Some(Self { schema, keywords, present: keywords.keys().fold(0, |bits, keyword| bits | keyword_bit(keyword)) })
    }

    /// Follows `$ref`, dropping the keywords beside it. Returns `None` for a reference that is dangling, circular or
    /// not to `#/definitions/`.
    pub(super) fn resolved(self) -> Option<Self> {
        let mut node = self;
        for _ in 0..Self::MAX_REF_CHAIN {
            let Some(reference) = node.text("$ref") else { return Some(node) };
            let name = reference.strip_prefix("#/definitions/")?;
            node = Self::of(self.schema, self.schema.definitions.get(name)?)?;
        }
        None
    }

    #[inline]
    pub(super) fn get(self, keyword: &str) -> Option<&'s Json> {
        if self.present & keyword_bit(keyword) == 0 { None } else { self.keywords.get(keyword) }
    }

    /// Whether the node certainly has none of the keywords. This costs less than one search.
    #[inline]
    pub(super) fn lacks<const N: usize>(self, keywords: [&str; N]) -> bool {
        self.present & keywords.into_iter().fold(0, |bits, keyword| bits | keyword_bit(keyword)) == 0
    }

    pub(super) fn keywords(self) -> impl Iterator<Item = &'s str> {
        self.keywords.keys().map(String::as_str)
    }

    pub(super) fn text(self, keyword: &str) -> Option<&'s str> {
        self.get(keyword)?.as_str()
    }

    pub(super) fn number(self, keyword: &str) -> Option<f64> {
        self.get(keyword)?.as_f64()
    }

    pub(super) fn count(self, keyword: &str) -> Option<usize> {
        usize::try_from(self.get(keyword)?.as_u64()?).ok()
    }

    pub(super) fn boolean(self, keyword: &str) -> bool {
        self.get(keyword).and_then(Json::as_bool).unwrap_or(false)
    }

    /// Returns the subschema under a keyword. Boolean schemas are ignored.
    pub(super) fn node(self, keyword: &str) -> Option<Self> {
        Self::of(self.schema, self.get(keyword)?)
    }

    /// The schemas that a keyword lists.
    pub(super) fn nodes(self, keyword: &str) -> impl Iterator<Item = Self> {
        let listed = self.get(keyword).and_then(Json::as_array).into_iter().flatten();
        listed.filter_map(move |json| Self::of(self.schema, json))
    }

    /// The schema under a name in a map of schemas.
    pub(super) fn below(self, keyword: &str, name: &str) -> Option<Self> {
        Self::of(self.schema, self.get(keyword)?.get(name)?)
    }

    /// The names and values of a map.
    pub(super) fn entries(self, keyword: &str) -> impl Iterator<Item = (&'s str, &'s Json)> {
        let members = self.get(keyword).and_then(Json::as_object).into_iter().flatten();
        members.map(|(name, json)| (name.as_str(), json))
    }

    /// The names that a keyword lists.
    pub(super) fn names(self, keyword: &str) -> impl Iterator<Item = &'s str> {
        names(self.get(keyword))
    }

    /// Whether the pattern matches anywhere in `text`, or `None` if it cannot be evaluated.
    pub(super) fn finds(self, pattern: &str, text: &str) -> Option<bool> {
        self.schema.pattern(pattern)?.is_found(text)
    }

    /// Returns the `properties` and `patternProperties` schemas for a name, or else `additionalProperties`.
    pub(super) fn member(self, name: &str) -> impl Iterator<Item = Self> + use<'s> {
        let patterns = self.entries("patternProperties").filter(|(pattern, _)| self.finds(pattern, name) == Some(true));
        let matching = Vec::from_iter(patterns.filter_map(|(_, json)| Self::of(self.schema, json)));
        let additional = || self.node("additionalProperties").filter(|_| matching.is_empty());
        self.below("properties", name).or_else(additional).into_iter().chain(matching)
    }

    /// Whether a property may have this name, or `None` if a pattern cannot be evaluated.
    pub(super) fn allows_member(self, name: &str) -> Option<bool> {
        if self.get("additionalProperties") != Some(&Json::Bool(false)) || self.below("properties", name).is_some() {
            return Some(true);
        }
        let mut undecided = false;
        for (pattern, _) in self.entries("patternProperties") {
            match self.finds(pattern, name) {
                Some(true) => return Some(true),
                Some(false) => {}
                None => undecided = true,
            }
        }
        (!undecided).then_some(false)
    }

    /// The schema for the element at an index.
    pub(super) fn element(self, index: usize) -> Option<Self> {
        match self.get("items")? {
            Json::Array(tuple) => Self::of(self.schema, tuple.get(index)?),
            one => Self::of(self.schema, one),
        }
    }
}

/// One of 64 bits. Keywords that share a bit only cost a search.
fn keyword_bit(keyword: &str) -> u64 {
    let first = keyword.bytes().next().map_or(0, usize::from);
    1 << ((first * 5 + keyword.len()) % 64)
}

/// Returns the strings in a JSON array.
pub(super) fn names(json: Option<&Json>) -> impl Iterator<Item = &str> {
    json.and_then(Json::as_array).into_iter().flatten().filter_map(Json::as_str)
}

/// A bounded cache of schemas by type name.
#[derive(Debug)]
pub struct Schemas {
    read: fn(&str) -> Option<String>,
    cache: Mutex<Cache>,
}

#[derive(Debug, Default)]
struct Cache {
    by_type: HashMap<&'static str, Option<Arc<Schema>>>,
    /// Insertion order, for eviction.
    order: VecDeque<&'static str>,
}

impl Schemas {
    /// A schema takes about 50 KiB.
    const CAPACITY: usize = 128;

    /// Creates a cache that loads schemas with `read`.
    pub fn new(read: fn(&str) -> Option<String>) -> Self {
        Self { read, cache: Mutex::default() }
    }

    /// Returns the schema of a type, if it exists and parses.
    pub fn get(&self, type_name: &'static str) -> Option<Arc<Schema>> {
        if let Some(known) = self.cache().by_type.get(type_name) {
            return known.clone();
        }
        // Parse outside the lock. Parsing a schema twice is harmless.
        let schema = (self.read)(type_name).and_then(|text| Schema::parse(&text)).map(Arc::new);
        let mut cache = self.cache();
        if cache.by_type.insert(type_name, schema.clone()).is_none() {
            cache.order.push_back(type_name);
        }
        if cache.order.len() > Self::CAPACITY
            && let Some(oldest) = cache.order.pop_front()
        {
            cache.by_type.remove(oldest);
        }
        schema
    }

    fn cache(&self) -> std::sync::MutexGuard<'_, Cache> {
        self.cache.lock().unwrap_or_else(PoisonError::into_inner)
    }
}
