//! Names an input by what users call it: `environment[1].value` is the variable `MAX_HEAP`, wherever it is in the list.

use std::collections::HashMap;

use lifecycle::model::detector;
use value::{Map, PropertyPath, Segment, Value};

const MAX_LABEL_LENGTH: usize = 64;

pub(crate) struct Variable {
    /// The logical name of its resource.
    pub resource: String,
    /// One line that does not depend on the order of named items, such as `web.environment["MAX_HEAP"].value`.
    pub id: String,
    /// The words of a new key.
    pub words: String,
    /// The name that its path lacks.
    pub label: Option<String>,
}

/// Returns the variable at each of the `paths` in the marked `inputs` of a resource. New keys start with `prefix`.
pub(crate) fn variables(resource: &str, prefix: &str, inputs: &Map, paths: &[&PropertyPath]) -> Vec<Variable> {
    let inputs = Value::from(inputs.clone());
    let walks: Vec<_> = paths.iter().map(|path| Walk::along(path, &inputs)).collect();
    let mut counts = HashMap::<_, usize>::new();
    walks.iter().for_each(|walk| *counts.entry(normalized(&walk.name)).or_default() += 1);
    let variable = |Walk { id, name, items, label }| {
        // Two containers can have the same variable.
        let items = if counts[&normalized(&name)] > 1 { items.join(" ") } else { String::new() };
        let words = format!("{prefix} {items} {name}");
        Variable { resource: resource.to_owned(), id: format!("{resource}{id}"), words, label }
    };
    walks.into_iter().map(variable).collect()
}

fn normalized(name: &str) -> String {
    name.replace(|it: char| !it.is_ascii_alphanumeric(), "").to_ascii_lowercase()
}

#[derive(Default)]
struct Walk {
    id: String,
    name: String,
    /// The name or number of each item of a list around it.
    items: Vec<String>,
    label: Option<String>,
}

impl Walk {
    fn along(path: &PropertyPath, inputs: &Value) -> Self {
        let mut walk = Self::default();
        // It is `None` inside a secret, whose names are secret too.
        let mut parent = Some(inputs);
        for (depth, segment) in path.segments().iter().enumerate() {
            parent = match segment {
                Segment::Key(key) => {
                    // The key has the name of the resource already.
                    walk.member(key, if depth == 0 { None } else { parent });
                    parent.and_then(|it| it.get(key))
                }
                Segment::Index(index) => {
                    let items = parent.and_then(Value::as_array).unwrap_or_default();
                    walk.item(*index, items, depth + 1 == path.segments().len());
                    items.get(*index)
                }
            };
        }
        walk
    }

    fn member(&mut self, key: &str, object: Option<&Value>) {
        self.label = if detector::is_value(key) { object.and_then(name_of).map(str::to_owned) } else { None };
        self.name = self.label.clone().unwrap_or_else(|| key.to_owned());
        if let Some(label) = &self.label {
            self.items.pop_if(|item| item == label);
            let selector = format!("[{label:?}]");
            if !self.id.ends_with(&selector) {
                self.id += &selector;
            }
        }
        let is_plain = key.bytes().all(|it| it.is_ascii_alphanumeric() || it == b'_');
        self.id += &if is_plain { format!(".{key}") } else { format!("[{key:?}]") };
    }

    fn item(&mut self, index: usize, items: &[Value], is_last: bool) {
        let name_at = |index: usize| if is_last { option_before(items, index) } else { name_of(items.get(index)?) };
        let name = name_at(index).filter(|name| (0..items.len()).filter(|it| name_at(*it) == Some(*name)).count() == 1);
        self.id += &name.map_or_else(|| format!("[{index}]"), |name| format!("[{name:?}]"));
        match name {
            Some(name) if is_last => {
                name.clone_into(&mut self.name);
                self.label = Some(name.to_owned());
            }
            Some(name) => self.items.push(name.to_owned()),
            None if items.len() == 1 => {}
            None if is_last => self.name += &format!(" {}", index + 1),
            None => self.items.push((index + 1).to_string()),
        }
    }
}

/// Returns the `name` of an object, or else a member such as `headerName`.
fn name_of(object: &Value) -> Option<&str> {
    let labels = object.as_object()?.iter().filter(|(key, _)| detector::is_label(key));
    let (_, label) = labels.min_by_key(|(key, _)| !["name", "key"].iter().any(|it| key.eq_ignore_ascii_case(it)))?;
    label.as_str().filter(|text| is_usable(text))
}

/// Returns the option before an argument, such as `--requirepass`.
fn option_before(items: &[Value], index: usize) -> Option<&str> {
    items.get(index.checked_sub(1)?)?.as_str().filter(|text| text.starts_with('-') && is_usable(text))
}

fn is_usable(label: &str) -> bool {
    label.len() <= MAX_LABEL_LENGTH && label.contains(|it: char| it.is_ascii_alphanumeric())
}
