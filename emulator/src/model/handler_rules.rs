//! Applies the rules of `data/handlers.yaml` to models.

use cfn::Segment;
use serde_json::Value;

use crate::api::handler_error::HandlerErrorCode;
use crate::codec::{json, yaml};
use crate::config::service_data::handler_rules::{Action, Change, HandlerRule, Write};
use crate::model::defaults::holds;
use crate::model::update::{SideEffect, Update, is_blank};
use crate::model::{read, stack_template, tags};
use crate::schema::patterns::Patterns;
use crate::schema::{InstancePath, ResourceType};

/// The rules of one type that the profile enables.
pub(crate) struct HandlerRules<'r> {
    pub(crate) rules: Vec<&'r HandlerRule>,
    pub(crate) patterns: &'r Patterns,
}

impl HandlerRules<'_> {
    /// Returns the model that the read handler reports for a stored one.
    pub(crate) fn read(&self, resource: &ResourceType, stored: &Value) -> Value {
        let mut visible = read::visible(resource, stored);
        for rule in &self.rules {
            match &rule.then {
                Action::Echo { value, beside } if applies(rule, stored) => {
                    let is_beside = |parent: &Value| beside.as_ref().is_none_or(|name| parent.get(name).is_some());
                    echo(rule, &mut visible, |_, parent| is_beside(parent).then(|| value.clone()));
                }
                Action::EchoJson(pointer) if applies(rule, stored) => {
                    echo(rule, &mut visible, |_, _| Some(stored.pointer(pointer)?.to_string().into()));
                }
                Action::Derive(template) if applies(rule, stored) => {
                    echo(rule, &mut visible, |pointer, _| {
                        derived(template, stored.pointer(pointer)?).filter(|value| self.is_matching(rule, value))
                    });
                }
                Action::EchoYaml(pointer) if applies(rule, stored) => {
                    for path in &rule.paths {
                        if let Some(part) = path.get(stored).and_then(|document| yaml_part(document, pointer)) {
                            path.set(&mut visible, part);
                        }
                    }
                }
                Action::Copy { of, value, .. } if applies(rule, stored) => {
                    for path in rule.paths.iter().filter(|path| is_unset(path.get(stored))) {
                        if let Some(copy) = copied(of, value.as_ref(), stored) {
                            path.set(&mut visible, copy);
                        }
                    }
                }
                Action::StackTemplate if applies(rule, stored) => {
                    for template in rule.paths.iter().filter_map(|path| path.get(stored)) {
                        stack_template::apply(template, &mut visible);
                    }
                }
                Action::Contents { .. } => rule.paths.iter().for_each(|path| path.remove(&mut visible)),
                _ => {}
            }
        }
        visible
    }

    /// Selects the rules for an update.
    pub(crate) fn for_update(mut self, resource: &ResourceType, update: &Update<'_>) -> Self {
        let is_tags_only = || tags::location(resource).is_some_and(|tags| update.changes_only(top_level(&tags)));
        let is_repeated = |path: &InstancePath| update.repeats(&format!("/{}", top_level(path)));
        self.rules.retain(|rule| {
            rule.tags_only.is_none_or(|wanted| wanted == is_tags_only())
                && (rule.changed.is_empty() || rule.changed.iter().any(|path| update.changes(path)))
                && !rule.unchanged.iter().any(|path| update.changes(path))
                && (!rule.is_repeated || rule.paths.iter().any(is_repeated))
        });
        self
    }

    /// Returns the code and message with which the handler fails when it gets the model `sent`, if it does.
    pub(crate) fn rejection(&self, write: Write, sent: &Value) -> Option<(HandlerErrorCode, Option<String>)> {
        self.rules.iter().find_map(|rule| match &rule.then {
            Action::Reject { on, code, message } if on.is_none_or(|on| on == write) && self.matches(rule, sent) => {
                Some((code.unwrap_or(HandlerErrorCode::InvalidRequest), message.clone()))
            }
            _ => None,
        })
    }

    /// Returns what the handler does besides storing the model.
    pub(crate) fn side_effects(&self, update: &Update<'_>) -> Vec<SideEffect> {
        let mut effects = Vec::new();
        for rule in self.rules.iter().filter(|rule| applies(rule, update.sent)) {
            let Action::SideEffect(effect) = &rule.then else { continue };
            for (path, _) in rule.paths.iter().flat_map(|path| path.find(update.sent)) {
                effects.push(SideEffect { is_repeated: update.repeats(&path), path, effect: effect.clone() });
            }
        }
        effects
    }

    /// Undoes the changes of the properties whose copy the update sends back. A copy that only the read added is not
    /// stored.
    pub(crate) fn prefer_copies(&self, update: &Update<'_>, updated: &mut Value) {
        for rule in self.rules.iter().filter(|rule| applies(rule, update.stored)) {
            let Action::Copy { of, undoes, .. } = &rule.then else { continue };
            let (Some(original), Some(old)) = (InstancePath::parse(of), update.stored.pointer(of)) else { continue };
            let change = if original.get(update.sent).is_some() { Change::Edit } else { Change::Removal };
            for copy in rule.paths.iter().filter(|copy| !update.changes(copy) && !is_unset(copy.get(update.sent))) {
                if undoes.contains(&change) && !is_unset(Some(old)) {
                    original.set(updated, old.clone());
                }
                if is_unset(copy.get(update.stored)) {
                    copy.remove(updated);
                }
            }
        }
    }

    /// Restores the stored values that the rules make an update keep or ignore.
    pub(crate) fn restore(&self, update: &Update<'_>, updated: &mut Value) {
        for rule in self.rules.iter().filter(|rule| applies(rule, update.sent)) {
            for path in &rule.paths {
                match (&rule.then, path.get(update.stored)) {
                    (Action::Keep, _) => update.keep(path, updated),
                    (Action::Ignore | Action::Contents { .. }, Some(old)) => _ = path.set(updated, old.clone()),
                    (Action::Ignore, None) => path.remove(updated),
                    _ => {}
                }
            }
        }
    }

    /// Whether the handlers miss a resource. Most types have no such rule, so `stored` is evaluated on demand.
    pub(crate) fn is_not_found(&self, stored: impl Fn() -> Value) -> bool {
        self.rules.iter().any(|rule| matches!(rule.then, Action::NotFound) && self.matches(rule, &stored()))
    }

    /// Returns the message of a delete that fails because the resource has contents.
    pub(crate) fn contents_message(&self, stored: impl Fn() -> Value) -> Option<&str> {
        self.rules.iter().find_map(|rule| match &rule.then {
            Action::Contents { message } if self.matches(rule, &stored()) => Some(message.as_str()),
            _ => None,
        })
    }

    /// Removes the values of a generated desired state with which a create would fail or could not be read.
    pub(crate) fn make_creatable(&self, desired: &mut Value) {
        for rule in &self.rules {
            let is_fatal =
                matches!(rule.then, Action::NotFound | Action::Reject { on: None | Some(Write::Create), .. });
            if is_fatal && self.matches(rule, desired) {
                rule.paths.iter().for_each(|path| path.remove(desired));
            }
        }
    }

    /// Whether the conditions hold and the model has a matching value at one of the paths.
    fn matches(&self, rule: &HandlerRule, model: &Value) -> bool {
        let parent = |pointer: &str| model.pointer(pointer.rsplit_once('/')?.0);
        let values = rule.paths.iter().flat_map(|path| path.find(model));
        let mut values = values.filter(|(pointer, _)| has_siblings(rule, parent(pointer).unwrap_or(&Value::Null)));
        applies(rule, model) && values.any(|(_, value)| self.is_matching(rule, value))
    }

    fn is_matching(&self, rule: &HandlerRule, value: &Value) -> bool {
        match (&rule.matching, value) {
            (None, _) => true,
            (Some(pattern), Value::String(text)) => self.patterns.is_found(pattern, text),
            (Some(pattern), other) => self.patterns.is_found(pattern, &other.to_string()),
        }
    }
}

fn applies(rule: &HandlerRule, model: &Value) -> bool {
    rule.when.iter().all(|when| holds(when, model))
}

fn has_siblings(rule: &HandlerRule, parent: &Value) -> bool {
    rule.siblings.iter().all(|when| holds(when, parent))
}

/// Fills the rule's missing properties and empty lists. `value` gets the pointer of each parent, and that parent.
fn echo(rule: &HandlerRule, model: &mut Value, value: impl Fn(&str, &Value) -> Option<Value>) {
    for path in &rule.paths {
        let parents: Vec<String> = path.parent_objects(model).into_iter().map(|(pointer, _)| pointer).collect();
        for pointer in parents {
            if let Some(parent) = model.pointer_mut(&pointer)
                && has_siblings(rule, parent)
                && parent.get(path.short_name()).is_none_or(|own| own.as_array().is_some_and(Vec::is_empty))
                && let Some(value) = value(&pointer, parent)
                && let Value::Object(parent) = parent
            {
                parent.insert(path.short_name().to_owned(), value);
            }
        }
    }
}

/// Resolves the pointers in a template. Returns `None` if one leads to nothing or to an empty value.
fn derived(template: &Value, source: &Value) -> Option<Value> {
    match template {
        Value::String(pointer) if pointer.starts_with('/') => {
            source.pointer(pointer).filter(|value| !json::is_empty(value)).cloned()
        }
        Value::Array(items) => items.iter().map(|item| derived(item, source)).collect(),
        Value::Object(fields) => {
            fields.iter().map(|(key, field)| Some((key.clone(), derived(field, source)?))).collect()
        }
        _ => Some(template.clone()),
    }
}

/// Returns the copy that a read has of the stored property at the pointer `of`, if that is set.
fn copied(of: &str, template: Option<&Value>, stored: &Value) -> Option<Value> {
    match (template, stored.pointer(of).filter(|original| !is_unset(Some(original)))?) {
        (Some(template), _) => derived(template, stored),
        (None, Value::Array(items)) => Some(items.len().into()),
        (None, original) => Some(original.clone()),
    }
}

/// Whether a property that has a copy, or is one, is missing, empty or a count of 0.
fn is_unset(value: Option<&Value>) -> bool {
    value.is_none_or(|value| is_blank(value) || *value == 0)
}

/// Returns a part of a YAML document as JSON text.
fn yaml_part(document: &Value, pointer: &str) -> Option<Value> {
    let document: Value = yaml::read("", document.as_str()?).ok()?;
    Some(document.pointer(pointer)?.to_string().into())
}

fn top_level(path: &InstancePath) -> &str {
    path.segments().first().and_then(Segment::name).unwrap_or_default()
}
