//! Inputs with `${placeholders}` that the handler fills in from a write-only map, such as a state machine's
//! `definitionString` and `definitionSubstitutions`.
//!
//! A read returns the expanded template, in which the handler finds nothing to substitute. A changed substitution is
//! therefore a change of the template too.

use metadata::view::Resource;
use value::equality::equal_ignoring_secrets;
use value::{Map, Value};

use super::place::{Object, present};

/// The top-level inputs whose substitutions differ between `olds` and `news`, each with the name of those substitutions.
pub(crate) fn stale_templates<'a>(resource: Resource, olds: &Map, news: &'a Map) -> Vec<(&'a str, &'static str)> {
    let (object, mut templates) = (Object::of(resource), Vec::new());
    for name in resource.write_only().iter() {
        let Some(stem) = name.strip_suffix("Substitutions") else { continue };
        let is_unchanged = match (present(olds.get(name)), present(news.get(name))) {
            (Some(old), Some(new)) => equal_ignoring_secrets(old, new),
            (old, new) => old.is_none() && new.is_none(),
        };
        if is_unchanged {
            continue;
        }
        for (template, input) in news.iter().filter(|(other, _)| *other != name && other.starts_with(stem)) {
            // A write-only input may be the location of a template.
            if object.member(template).1.is_write_only() || has_placeholder(input) {
                templates.push((template.as_str(), name));
            }
        }
    }
    templates
}

/// Returns `olds` with the placeholders blanked in the stale templates that `is_sent` selects, so that those count as
/// changed. Returns `None` if there are none.
pub(crate) fn invalidated(resource: Resource, olds: &Map, news: &Map, is_sent: impl Fn(&str) -> bool) -> Option<Map> {
    let mut invalidated = None;
    for (template, _) in stale_templates(resource, olds, news).into_iter().filter(|(name, _)| is_sent(name)) {
        let olds = invalidated.get_or_insert_with(|| olds.clone());
        if Object::of(resource).member(template).1.is_write_only() {
            olds.remove(template);
        } else if let Some(old) = olds.get_mut(template) {
            blank_placeholders(old);
        }
    }
    invalidated
}

fn blank_placeholders(value: &mut Value) {
    match value {
        Value::String(text) if text.contains("${") => text.clear(),
        other => other.each_child_mut(blank_placeholders),
    }
}

fn has_placeholder(input: &Value) -> bool {
    input.any(&|part| part.as_str().is_some_and(|text| text.contains("${")))
}
