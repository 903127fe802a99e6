//! Warnings about fields, instances and outputs that do not exist.
//!
//! Such a value is null, which is how a program reads an optional field, so these cannot be errors. But a misspelled
//! field in the filter of a loop makes it false for every item, and that deletes every instance.

use std::cell::RefCell;
use std::collections::BTreeMap;

use value::Value;

use super::shared::{Kind, Shared};
use super::state::ResourceState;
use super::{Evaluator, access};
use crate::ast::{Access, Accessor, Step};
use crate::diagnostic::{Diagnostic, Diagnostics, Span, warning};
use crate::graph::Binding;

const OPTIONAL: &str = "correct the name; if it is optional, read it with `fn::pulumi:lookup` or `fn::pulumi:try`";

/// The findings by place. They are reported last, because an inner loop runs many times and one item with the field suffices.
#[derive(Default)]
pub(super) struct MissingKeys(RefCell<BTreeMap<Span, Option<Absence>>>);

struct Absence {
    /// The last collection whose items all lack the field.
    searched: Shared,
    warning: Diagnostic,
}

impl MissingKeys {
    pub fn report(&self, diagnostics: &Diagnostics) {
        self.0.take().into_values().flatten().for_each(|absence| diagnostics.report_always(absence.warning));
    }
}

impl Evaluator<'_> {
    pub(super) fn note_found(&self, access: &Access, step: &Step) {
        if access.is_local {
            self.registry.missing_keys.0.borrow_mut().insert(step.span, None);
        }
    }

    /// Handles a key that `receiver` lacks. Its other keys are suggested unless they are secret.
    pub(super) fn note_missing(&self, access: &Access, position: usize, receiver: &Shared, is_secret: bool) {
        let step = &access.steps[position];
        let (Kind::Object(fields), Accessor::Key(key)) = (receiver.kind(), &step.accessor) else { return };

        let similar = || package_schema::closest(key, fields.keys().map(String::as_str));
        let describe = |message: String| {
            let help = similar().filter(|_| !is_secret).map(|similar| format!("did you mean `{similar}`?"));
            warning(step.span, message).help(help.unwrap_or_else(|| OPTIONAL.to_owned()))
        };
        let is_resource = |field: &Shared| matches!(field.unmarked().leaf(), Some(Value::Reference(_)));
        let has_instances =
            (position == 0 && self.is_repeated(access)) || fields.values().next().is_some_and(is_resource);

        if let Some(collection) = self.collection_of(&access.root.text).filter(|_| access.is_local) {
            let mut known = self.registry.missing_keys.0.borrow_mut();
            if known.get(&step.span).is_none_or(|it| it.as_ref().is_some_and(|it| !it.searched.is_same(collection))) {
                let absence = (!any_item_has(collection, &access.steps[..=position])).then(|| Absence {
                    searched: collection.clone(),
                    warning: describe(format!("no item of the loop has the field `{key}`, so this is null")),
                });
                known.insert(step.span, absence);
            }
        } else if self.registry.is_extended {
            // Any other object may simply lack an optional field, so only a likely misspelling is reported.
            self.registry.missing_keys.0.borrow_mut().entry(step.span).or_insert_with(|| {
                let message = match has_instances {
                    true => format!("no instance has the key `{key}`, so this is null"),
                    false => similar().map(|_| format!("the object has no field `{key}`, so this is null"))?,
                };
                Some(Absence { searched: receiver.clone(), warning: describe(message) })
            });
        }
    }

    pub(super) fn is_repeated(&self, access: &Access) -> bool {
        let Some(Binding::Declaration(index)) = self.ctx.graph.lookup(&access.root.text) else { return false };
        let resource = self.ctx.graph.body.declarations[index].as_resource();
        !access.is_local && resource.is_some_and(|resource| resource.repetition.is_some())
    }

    /// The engine's answer in a preview does not say whether the resource changes, so an update might set the output.
    pub(super) fn warn_if_never_known(&self, state: &ResourceState, key: &str, span: Span) {
        if !self.registry.is_extended || !self.ctx.deployment.preview || state.outputs.contains_key(key) {
            return;
        }
        let declared = state.ty.as_ref().and_then(|ty| ty.outputs.schema.properties.get(key));
        let exists = state.reference.id.is_some() && !state.pending;
        if exists && declared.is_some_and(|it| !it.required) && !state.outputs.values().any(Value::contains_unknown) {
            let message = format!(
                "the resource has no value for `{key}`, which a preview cannot tell from an unknown one, so it may show \
                 changes that the update does not make"
            );
            let help = "for an exact preview, set the property, or use the value that sets it in place of the output";
            self.ctx.diagnostics.report(warning(span, message).help(help));
        }
    }
}

fn any_item_has(collection: &Shared, steps: &[Step]) -> bool {
    let has_path = |item: &Shared| {
        let mut value = item.clone();
        for step in steps {
            let parent = value.unmarked().structured();
            // What these contain is not at hand.
            if matches!(parent.leaf(), Some(Value::Unknown(_) | Value::Reference(_))) {
                return true;
            }
            let Some(child) = access::item(parent, &step.accessor) else { return false };
            value = child;
        }
        true
    };
    match collection.kind() {
        Kind::List(items) => items.iter().any(has_path),
        Kind::Object(fields) => fields.values().any(has_path),
        Kind::Leaf(_) | Kind::Marked(..) => true,
    }
}
