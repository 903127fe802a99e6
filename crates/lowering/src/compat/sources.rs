//! Compares a schema with the same type's schema from a second source, and derives the overlay that would make them agree.
//!
//! Only what changes the provider's behavior counts, and only for properties that both schemas have. A limit counts if the
//! second source states it too and is less strict, because cfn-lint adds many true limits that AWS's schemas omit.

use std::collections::{BTreeSet, VecDeque};

use cfn::path::Segment;
use cfn::{PropertyPath, ResourceSchema, escape_token};
use serde::Serialize;
use serde_json::{Value, json};

use super::constraints::{LIMITS, is_stricter};

type Paths = fn(&ResourceSchema) -> &Vec<PropertyPath>;

const MARKS: [(&str, &str, Paths); 4] = [
    ("Create-only", "createOnlyProperties", |schema| &schema.create_only),
    ("Conditionally create-only", "conditionalCreateOnlyProperties", |schema| &schema.conditional_create_only),
    ("Read-only", "readOnlyProperties", |schema| &schema.read_only),
    ("Write-only", "writeOnlyProperties", |schema| &schema.write_only),
];
const IDENTIFIER: &str = "Identifier";
const HANDLER: &str = "Handler";
const REQUIRED: &str = "Required";
const LIMIT: &str = "Stricter limit";
/// The kinds of [`Difference`], worst first.
pub const KINDS: [&str; 8] = [IDENTIFIER, HANDLER, MARKS[0].0, MARKS[1].0, MARKS[2].0, MARKS[3].0, REQUIRED, LIMIT];
/// Limits a chain of references.
const MAX_REFERENCES: usize = 48;

/// One difference between two schemas of a type.
#[derive(Debug, Clone, Serialize)]
pub struct Difference {
    /// One of [`KINDS`].
    pub kind: &'static str,
    /// The property or handler.
    pub subject: String,
    /// What the first source specifies.
    pub first: String,
    /// What the second source specifies.
    pub second: String,
    /// JSON Patch operations that remove the difference, after those of the differences before it.
    pub patch: Vec<Value>,
}

impl Difference {
    /// Whether the patch removes a mark or a handler, or changes the identifier. Each can harm existing stacks.
    pub fn needs_review(&self) -> bool {
        self.kind == IDENTIFIER || (self.second == "no" && self.kind != REQUIRED)
    }
}

/// Returns the differences between two documents. One that is no resource schema has none.
pub fn differences(first: &Value, second: &Value) -> Vec<Difference> {
    let (Ok(ours), Ok(theirs)) = (ResourceSchema::parse(first), ResourceSchema::parse(second)) else {
        return Vec::new();
    };
    let mut comparison = Comparison { patched: first.clone(), found: Vec::new() };
    comparison.handlers(second);
    // A schema without handlers is a placeholder, with a made-up identifier and marks.
    if ours.handlers.is_provisionable() && theirs.handlers.is_provisionable() {
        comparison.identifier(&ours, &theirs);
        MARKS.into_iter().for_each(|mark| comparison.marks(mark, &ours, &theirs));
        comparison.nodes(first, second);
    }
    comparison.found
}

struct Comparison {
    /// The first document with the patches so far.
    patched: Value,
    found: Vec<Difference>,
}

impl Comparison {
    fn record(&mut self, kind: &'static str, subject: &str, [first, second]: [String; 2], patch: Vec<Value>) {
        let operations = serde_json::from_value::<json_patch::Patch>(Value::Array(patch.clone()));
        // Two properties can share the definition that an earlier patch has fixed.
        if operations.is_ok_and(|operations| json_patch::patch(&mut self.patched, &operations).is_ok()) {
            self.found.push(Difference { kind, subject: subject.to_owned(), first, second, patch });
        }
    }

    /// Records that a list must gain or lose an entry.
    fn entry(&mut self, kind: &'static str, subject: &str, list: &str, entry: &str, is_wanted: bool) {
        let entries = self.patched.pointer(list).and_then(Value::as_array);
        let patch = match (is_wanted, entries, entries.and_then(|entries| entries.iter().position(|it| it == entry))) {
            (true, None, _) => vec![json!({"op": "add", "path": list, "value": [entry]})],
            (true, _, None) => vec![json!({"op": "add", "path": format!("{list}/-"), "value": entry})],
            (false, _, Some(at)) => {
                let path = format!("{list}/{at}");
                vec![json!({"op": "test", "path": path, "value": entry}), json!({"op": "remove", "path": path})]
            }
            _ => return,
        };
        self.record(kind, subject, answers(is_wanted), patch);
    }

    fn handlers(&mut self, second: &Value) {
        for name in ["create", "read", "update", "delete", "list"] {
            let path = format!("/handlers/{name}");
            let (operation, is_wanted) = match (self.patched.pointer(&path), second.pointer(&path)) {
                (Some(_), None) => (json!({"op": "remove", "path": path}), false),
                (None, Some(handler)) if self.patched.get("handlers").is_none() => {
                    (json!({"op": "add", "path": "/handlers", "value": {name: handler}}), true)
                }
                (None, Some(handler)) => (json!({"op": "add", "path": path, "value": handler}), true),
                _ => continue,
            };
            self.record(HANDLER, name, answers(is_wanted), vec![operation]);
        }
    }

    fn identifier(&mut self, ours: &ResourceSchema, theirs: &ResourceSchema) {
        let names = [ours, theirs].map(|it| Vec::from_iter(it.primary_identifier.iter().map(spelled)).join("|"));
        if names[0] != names[1] {
            let pointers = Vec::from_iter(theirs.primary_identifier.iter().map(PropertyPath::pointer));
            // No patch can make a missing property the identifier.
            let is_possible = theirs.primary_identifier.iter().all(|path| !ours.nodes_at(path).is_empty());
            let patch = is_possible.then(|| json!({"op": "add", "path": "/primaryIdentifier", "value": pointers}));
            self.record(IDENTIFIER, "", names, Vec::from_iter(patch));
        }
    }

    fn marks(
        &mut self,
        (kind, list, paths): (&'static str, &str, Paths),
        ours: &ResourceSchema,
        theirs: &ResourceSchema,
    ) {
        let is_shared = |path: &&PropertyPath| [ours, theirs].iter().all(|schema| !schema.nodes_at(path).is_empty());
        let is_covered = |path: &PropertyPath, by: &[&PropertyPath]| by.iter().any(|it| it.contains(path.segments()));
        let wanted = Vec::from_iter(paths(theirs).iter().filter(is_shared));
        let (kept, surplus): (Vec<_>, Vec<_>) =
            paths(ours).iter().filter(is_shared).partition(|it| is_covered(it, &wanted));
        for path in surplus {
            self.entry(kind, &spelled(path), &format!("/{list}"), path.pointer(), false);
        }
        for path in wanted.iter().filter(|path| !is_covered(path, &kept)) {
            self.entry(kind, &spelled(path), &format!("/{list}"), path.pointer(), true);
        }
    }

    /// Walks both documents at once, and visits each subschema of the first one time.
    fn nodes(&mut self, first: &Value, second: &Value) {
        let mut pending = VecDeque::from([(String::new(), second, String::new())]);
        let mut visited = BTreeSet::new();
        while let Some((pointer, theirs, path)) = pending.pop_front() {
            let (Some((pointer, ours)), Some((_, theirs))) = (
                first.pointer(&pointer).and_then(|node| resolve(first, node, pointer.clone())),
                resolve(second, theirs, String::new()),
            ) else {
                continue;
            };
            if !visited.insert(pointer.clone()) {
                continue;
            }

            self.limits(ours, theirs, &pointer, path.trim_end_matches('/'));
            for name in ours["properties"].as_object().into_iter().flat_map(|properties| properties.keys()) {
                let Some(below) = theirs["properties"].get(name) else { continue };
                let requires =
                    |node: &Value| node["required"].as_array().is_some_and(|it| it.iter().any(|it| it == name));
                if requires(ours) != requires(theirs) {
                    self.entry(
                        REQUIRED,
                        &format!("{path}{name}"),
                        &format!("{pointer}/required"),
                        name,
                        requires(theirs),
                    );
                }
                pending.push_back((
                    format!("{pointer}/properties/{}", escape_token(name)),
                    below,
                    format!("{path}{name}/"),
                ));
            }

            for key in ours["patternProperties"].as_object().into_iter().flat_map(|patterns| patterns.keys()) {
                let pointer = format!("{pointer}/patternProperties/{}", escape_token(key));
                pending.extend(theirs["patternProperties"].get(key).map(|below| (pointer, below, format!("{path}*/"))));
            }
            for keyword in ["items", "additionalProperties"] {
                pending.extend(
                    theirs.get(keyword).map(|below| (format!("{pointer}/{keyword}"), below, format!("{path}*/"))),
                );
            }

            // Arms have no names, so only lists of the same length are paired.
            for keyword in ["allOf", "anyOf", "oneOf"] {
                let arms =
                    theirs[keyword].as_array().filter(|it| ours[keyword].as_array().map(Vec::len) == Some(it.len()));
                let arms = arms.into_iter().flatten().enumerate();
                pending.extend(arms.map(|(at, arm)| (format!("{pointer}/{keyword}/{at}"), arm, path.clone())));
            }
        }
    }

    fn limits(&mut self, ours: &Value, theirs: &Value, pointer: &str, path: &str) {
        for keyword in LIMITS {
            let limits = ours[keyword].as_f64().zip(theirs[keyword].as_f64());
            if limits.is_some_and(|(ours, theirs)| is_stricter(keyword, ours, theirs)) {
                let path_in_schema = format!("{pointer}/{keyword}");
                let patch = vec![json!({"op": "replace", "path": path_in_schema, "value": theirs[keyword]})];
                self.record(LIMIT, path, [ours, theirs].map(|node| format!("{keyword} {}", node[keyword])), patch);
            }
        }
        let (Some(allowed), Some(wanted)) = (ours["enum"].as_array(), theirs["enum"].as_array()) else { return };
        let missing = Vec::from_iter(wanted.iter().filter(|value| !allowed.contains(value)));
        if !missing.is_empty() {
            let patch =
                missing.iter().map(|value| json!({"op": "add", "path": format!("{pointer}/enum/-"), "value": value}));
            self.record(LIMIT, path, ["not allowed".to_owned(), json!(missing).to_string()], patch.collect());
        }
    }
}

/// Whether the first and the second source have something.
fn answers(is_in_second: bool) -> [String; 2] {
    if is_in_second { ["no", "yes"] } else { ["yes", "no"] }.map(str::to_owned)
}

fn spelled(path: &PropertyPath) -> String {
    Vec::from_iter(path.segments().iter().map(|segment| Segment::name(segment).unwrap_or("*"))).join("/")
}

/// Follows references from the node at `pointer`, and returns the last node with its own pointer.
fn resolve<'d>(document: &'d Value, mut node: &'d Value, mut pointer: String) -> Option<(String, &'d Value)> {
    for _ in 0..MAX_REFERENCES {
        let Some(reference) = node["$ref"].as_str() else { return Some((pointer, node)) };
        reference.strip_prefix('#')?.clone_into(&mut pointer);
        node = document.pointer(&pointer)?;
    }
    None
}
