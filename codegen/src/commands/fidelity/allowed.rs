//! Determines which values the subschemas of a resource schema allow, by the rules of JSON Schema.

use std::collections::{HashMap, HashSet};
use std::ptr;

use serde_json::Value;

/// A set of the kinds of value below. Null is not a kind, because SDKs read it as an absent value.
pub(super) type Kinds = u8;

pub(super) const BOOLEAN: Kinds = 1;
pub(super) const INTEGER: Kinds = 1 << 1;
pub(super) const FRACTION: Kinds = 1 << 2;
/// A string that an `enum` or `const` names.
pub(super) const LISTED_STRING: Kinds = 1 << 3;
pub(super) const OTHER_STRING: Kinds = 1 << 4;
pub(super) const ARRAY: Kinds = 1 << 5;
pub(super) const OBJECT: Kinds = 1 << 6;
pub(super) const ANY: Kinds = (1 << 7) - 1;

/// The values of the keyword `type`.
pub(super) const TYPES: [(&str, Kinds); 6] = [
    ("boolean", BOOLEAN),
    ("integer", INTEGER),
    ("number", INTEGER | FRACTION),
    ("string", LISTED_STRING | OTHER_STRING),
    ("array", ARRAY),
    ("object", OBJECT),
];

/// Limits the recursion through references and combinations, as lowering does.
const MAX_DEPTH: usize = 200;

/// A resource schema.
pub(super) struct Schema<'s> {
    root: &'s Value,
    /// The kinds of each subschema that a reference leads to.
    known: HashMap<*const Value, Kinds>,
}

impl<'s> Schema<'s> {
    pub(super) fn new(root: &'s Value) -> Self {
        Self { root, known: HashMap::new() }
    }

    /// The kinds that the declarations of one value allow.
    ///
    /// A combination often declares a property again only to limit its length, so a declaration without a type counts
    /// only if no other has one.
    pub(super) fn kinds(&mut self, declarations: &[&'s Value]) -> Kinds {
        let kinds = declarations.iter().map(|node| self.kinds_of(node, 0));
        kinds.filter(|kinds| *kinds != ANY).reduce(|all, kinds| all | kinds).unwrap_or(ANY)
    }

    fn kinds_of(&mut self, node: &'s Value, depth: usize) -> Kinds {
        if depth > MAX_DEPTH {
            return ANY;
        }
        // CloudFormation's schemas are draft 7, which ignores the keywords beside a reference.
        if let Some(target) = self.target(node) {
            let key = ptr::from_ref(target);
            if let Some(kinds) = self.known.get(&key) {
                return *kinds;
            }
            // A definition that is its own alternative gains nothing from that.
            self.known.insert(key, 0);
            let kinds = self.kinds_of(target, depth + 1);
            self.known.insert(key, kinds);
            return kinds;
        }

        let mut kinds = own_kinds(node);
        for part in list(node, "allOf") {
            kinds &= self.kinds_of(part, depth + 1);
        }
        for keyword in ["anyOf", "oneOf"] {
            let alternatives = list(node, keyword).iter().map(|it| self.kinds_of(it, depth + 1));
            kinds &= alternatives.reduce(|all, kinds| all | kinds).unwrap_or(ANY);
        }
        kinds
    }

    /// Returns the declarations of one value, and the subschemas of their references and combinations.
    pub(super) fn expand(&self, declarations: &[&'s Value]) -> Vec<&'s Value> {
        let (mut nodes, mut seen, mut next) = (declarations.to_vec(), HashSet::new(), 0);
        while let Some(node) = nodes.get(next).copied() {
            next += 1;
            nodes.extend(self.target(node).filter(|target| seen.insert(ptr::from_ref(*target))));
            nodes.extend(["allOf", "anyOf", "oneOf"].into_iter().flat_map(|keyword| list(node, keyword)));
        }
        nodes
    }

    fn target(&self, node: &Value) -> Option<&'s Value> {
        self.root.pointer(node.get("$ref")?.as_str()?.strip_prefix('#')?)
    }
}

/// The kinds that a subschema allows apart from its combinations. Without `type`, other keywords imply one.
fn own_kinds(node: &Value) -> Kinds {
    let named = |name: &Value| TYPES.iter().find(|(known, _)| name == known).map_or(0, |(_, kinds)| *kinds);
    let typed = match node.get("type") {
        Some(Value::Array(names)) => names.iter().fold(0, |kinds, name| kinds | named(name)),
        Some(name) => named(name),
        None if node.get("properties").or(node.get("patternProperties")).is_some() => OBJECT,
        None if node.get("items").is_some() => ARRAY,
        None => ANY,
    };
    let kind = |value: &Value| match value {
        Value::Null => 0,
        Value::Bool(_) => BOOLEAN,
        Value::Number(number) if number.is_f64() => FRACTION,
        Value::Number(_) => INTEGER,
        Value::String(_) => LISTED_STRING,
        Value::Array(_) => ARRAY,
        Value::Object(_) => OBJECT,
    };
    typed & listed_values(node).map(kind).reduce(|all, kinds| all | kinds).unwrap_or(ANY)
}

/// The values of `enum` and `const`.
pub(super) fn listed_values(node: &Value) -> impl Iterator<Item = &Value> {
    list(node, "enum").iter().chain(node.get("const"))
}

/// Whether a subschema states that its integers can exceed 32 bits. Most have no bound, and those do not count.
pub(super) fn allows_large_integer(node: &Value) -> bool {
    let maximum = node["maximum"].as_f64().or(node["exclusiveMaximum"].as_f64().map(|bound| bound - 1.0));
    let others = listed_values(node).chain([&node["minimum"], &node["default"]]).filter_map(Value::as_f64);
    others.chain(maximum).any(|it| it > i32::MAX.into() || it < i32::MIN.into())
        || (maximum.is_none() && node.get("format").is_some_and(|format| format == "int64"))
}

/// The subschemas of the elements, also of a tuple.
pub(super) fn items(node: &Value) -> &[Value] {
    match node.get("items") {
        Some(Value::Array(tuple)) => tuple,
        one => one.map(std::slice::from_ref).unwrap_or_default(),
    }
}

/// The subschemas of the keys that are not declared by name.
pub(super) fn entries(node: &Value) -> impl Iterator<Item = &Value> {
    let additional = node.get("additionalProperties").filter(|it| it.is_object());
    members(node, "patternProperties").map(|(_, entry)| entry).chain(additional)
}

/// The members of the object under a keyword.
pub(super) fn members<'s>(node: &'s Value, keyword: &str) -> impl Iterator<Item = (&'s String, &'s Value)> + use<'s> {
    node.get(keyword).and_then(Value::as_object).into_iter().flatten()
}

/// The strings that a property transform has as a whole result, such as both of `Mode ? "ON" : "OFF"`.
///
/// A transform maps an input to what AWS returns for it, so it can name a value that the property's `enum` lacks.
pub(super) fn transform_results(expression: &str) -> Vec<&str> {
    let parts = Vec::from_iter(expression.split(['"', '\'']));
    let is_result = |before: &str, after: &str| {
        let (before, after) = (before.trim_end(), after.trim_start());
        (before.is_empty() || before.ends_with(['?', ':']) || before.ends_with("$OR"))
            && (after.is_empty() || after.starts_with([':', ')']) || after.starts_with("$OR"))
    };
    parts.windows(3).step_by(2).filter(|around| is_result(around[0], around[2])).map(|around| around[1]).collect()
}

fn list<'s>(node: &'s Value, keyword: &str) -> &'s [Value] {
    node.get(keyword).and_then(Value::as_array).map_or(&[], Vec::as_slice)
}
