//! Fields, instances and outputs that do not exist.
//!
//! Such a value is null, which is how a program reads an optional field. But a misspelled field in the filter of a loop
//! makes it false for every item, and that deletes every instance. So a name that looks like a misspelling is an error.

use std::cell::RefCell;
use std::collections::{BTreeMap, BTreeSet, HashSet};

use value::Value;

use super::effects::{Failure, Outcome};
use super::shared::{Kind, Shared};
use super::state::ResourceState;
use super::{Evaluator, access};
use crate::ast::{Access, Accessor, ExprKind, Operator, Step};
use crate::diagnostic::{Diagnostic, Diagnostics, Severity, Span, error, warning};
use crate::graph::Binding;
use crate::marks::Marks;

const OPTIONAL: &str = "if it is optional, read it with `fn::pulumi:lookup` or `fn::pulumi:try`";

/// Any shorter name, such as the zone `a`, is one edit away from its siblings.
const MIN_MISSPELLED_CHARACTERS: usize = 3;

/// Up to this length, one other letter often makes another word.
const MAX_SHORT_CHARACTERS: usize = 5;

/// The findings by place. An inner loop runs many times and one item with the field suffices, so an error waits for the
/// end of the outermost comprehension, and a warning for the end of the run.
#[derive(Default)]
pub(super) struct MissingKeys {
    absences: RefCell<BTreeMap<Span, Option<Absence>>>,
    /// For each place, the similar fields of single items that have turned out to be fields in their own right.
    distinct: RefCell<BTreeSet<(Span, String)>>,
}

struct Absence {
    /// The last collection whose items all lack the field.
    searched: Shared,
    problem: Diagnostic,
}

/// How a name resembles a similar one.
enum Likeness {
    /// They differ in case, or by one letter that is missing, swapped or replaced.
    Slip,
    /// The replaced letter is in a short name or at the end, as in `role` and `rule`, or `subnetA` and `subnetB`.
    OtherWord,
    /// They differ more, but not in their first letters, as opposites such as `ingress` and `egress` do.
    SameStart,
    None,
}

impl Likeness {
    fn of(key: &str, similar: &str) -> Self {
        let without_digits = |name: &str| name.replace(|character: char| character.is_ascii_digit(), "");
        if key.chars().count() < MIN_MISSPELLED_CHARACTERS || without_digits(key) == without_digits(similar) {
            return Self::None;
        }
        let [key, similar] = [key, similar].map(|name| name.to_lowercase().replace('_', ""));
        let is_replaced = strsim::hamming(&key, &similar) == Ok(1);
        let is_short = key.chars().count() <= MAX_SHORT_CHARACTERS;
        match strsim::osa_distance(&key, &similar) {
            1 if is_replaced && (is_short || key.chars().last() != similar.chars().last()) => Self::OtherWord,
            0 | 1 => Self::Slip,
            _ if key.chars().take(2).eq(similar.chars().take(2)) => Self::SameStart,
            _ => Self::None,
        }
    }
}

impl MissingKeys {
    pub fn report(&self, diagnostics: &Diagnostics) {
        self.absences.take().into_values().flatten().for_each(|absence| diagnostics.report_always(absence.problem));
    }
}

impl<'a> Evaluator<'a> {
    pub(super) fn note_found(&self, access: &Access, step: &Step) {
        if access.is_local {
            self.registry.missing_keys.absences.borrow_mut().insert(step.span, None);
        }
    }

    /// Handles a key that `receiver` lacks. `marks` are those of the path to `receiver`.
    pub(super) fn note_missing(
        &self,
        access: &Access,
        position: usize,
        receiver: &Shared,
        marks: &Marks,
    ) -> Outcome<()> {
        let step = &access.steps[position];
        let (Kind::Object(fields), Accessor::Key(key)) = (receiver.kind(), &step.accessor) else { return Ok(()) };

        if let Some(collection) = self.collection_of(&access.root.text).filter(|_| access.is_local) {
            self.reject_misspelled_item(key, fields, step.span, marks)?;
            let mut known = self.registry.missing_keys.absences.borrow_mut();
            if known.get(&step.span).is_none_or(|it| it.as_ref().is_some_and(|it| !it.searched.is_same(collection))) {
                let mut marks = marks.clone();
                let keys = keys_of_items(collection, &access.steps[..position], &mut marks);
                let absence = keys.filter(|keys| !keys.contains(key)).map(|keys| {
                    let absent = error(step.span, format!("no item of the loop has the field `{key}`"));
                    Absence { searched: collection.clone(), problem: self.assess(absent, key, keys.iter(), &marks) }
                });
                known.insert(step.span, absence);
            }
        } else if self.registry.is_extended {
            let is_resource = |field: &Shared| matches!(field.unmarked().leaf(), Some(Value::Reference(_)));
            let has_instances =
                (position == 0 && self.is_repeated(access)) || fields.values().next().is_some_and(is_resource);
            // Any other object may simply lack an optional field, so only a likely misspelling is reported.
            self.registry.missing_keys.absences.borrow_mut().entry(step.span).or_insert_with(|| {
                let message = match has_instances {
                    true => format!("no instance has the key `{key}`"),
                    false => package_schema::closest(key, fields.keys().map(String::as_str))
                        .map(|_| format!("the object has no field `{key}`"))?,
                };
                let problem = self.assess(error(step.span, message), key, fields.keys(), marks);
                Some(Absence { searched: receiver.clone(), problem })
            });
        }

        let Some(loops) = &self.scope.loops else { return self.reject_misspelled(step.span) };
        loops.misses.borrow_mut().insert(step.span);
        Ok(())
    }

    /// Fails if an item lacks `key`, which others have, and has a misspelling of it in its place: a similar field that
    /// nothing reads, and that no item has beside `key`. The fields of a resource's outputs are not typed by hand.
    fn reject_misspelled_item(
        &self,
        key: &str,
        fields: &BTreeMap<String, Shared>,
        span: Span,
        marks: &Marks,
    ) -> Outcome<()> {
        let unread = fields.keys().map(String::as_str).filter(|field| !self.keys_read().contains(field));
        let Some(similar) = package_schema::closest(key, unread) else { return Ok(()) };
        let is_suspect = marks.dependencies.is_empty() && self.is_misspelling(key, similar, marks);
        if !is_suspect || !self.registry.missing_keys.distinct.borrow_mut().insert((span, similar.to_owned())) {
            return Ok(());
        }

        let is_anywhere = |keys: &[&str]| self.collections().any(|collection| has_object_with(collection, keys));
        if !is_anywhere(&[key]) || is_anywhere(&[key, similar]) {
            return Ok(());
        }
        // The run ends, and each instance of a component must fail alike.
        self.registry.missing_keys.distinct.borrow_mut().remove(&(span, similar.to_owned()));
        let similar = if marks.secret { "a similar one".to_owned() } else { format!("`{similar}`") };
        let misspelled = error(span, format!("an item of the loop lacks the field `{key}`, but has {similar}"));
        Err(Failure::Fatal(misspelled.help(format!("correct the item's field; or, {OPTIONAL}"))))
    }

    /// Fails if the access at `span` has only ever missed its key, and that looks misspelled.
    pub(super) fn reject_misspelled(&self, span: Span) -> Outcome<()> {
        match self.registry.missing_keys.absences.borrow().get(&span) {
            Some(Some(Absence { problem, .. })) if problem.severity == Severity::Error => {
                Err(Failure::Fatal(problem.clone()))
            }
            _ => Ok(()),
        }
    }

    /// Gives the error about an absent `key` its hint, and makes it a warning unless `key` looks misspelled.
    fn assess<'k>(
        &self,
        absent: Diagnostic,
        key: &str,
        existing: impl Iterator<Item = &'k String>,
        marks: &Marks,
    ) -> Diagnostic {
        let similar = package_schema::closest(key, existing.map(String::as_str));
        let absent = absent.help(match similar.filter(|_| !marks.secret) {
            Some(similar) => format!("did you mean `{similar}`? Or, {OPTIONAL}"),
            None => format!("correct the name; {OPTIONAL}"),
        });
        if similar.is_some_and(|similar| self.is_misspelling(key, similar, marks)) {
            return absent;
        }
        Diagnostic {
            message: format!("{}, so this is null", absent.message),
            ..absent.with_severity(Severity::Warning)
        }
    }

    /// Optional fields have similar siblings too, such as `ipv6` and `ipv4`. A program reads each field of its own data, so
    /// a sibling that may be a word in its own right counts only if nothing reads it.
    fn is_misspelling(&self, key: &str, similar: &str, marks: &Marks) -> bool {
        let is_unread = || !self.keys_read().contains(similar);
        match Likeness::of(key, similar) {
            Likeness::Slip => true,
            Likeness::OtherWord => is_unread(),
            Likeness::SameStart => marks.dependencies.is_empty() && is_unread(),
            Likeness::None => false,
        }
    }

    fn keys_read(&self) -> &HashSet<&'a str> {
        self.keys_read.get_or_init(|| {
            let mut keys = HashSet::new();
            for declaration in &self.ctx.graph.body.declarations {
                declaration.walk(&mut |expr| {
                    if let ExprKind::Operation(Operator::Index | Operator::Lookup, arguments) = &expr.kind {
                        keys.extend(arguments.iter().filter_map(|argument| match &argument.kind {
                            ExprKind::Literal(literal) => literal.as_str(),
                            _ => None,
                        }));
                    }
                    for step in expr.all_accesses().into_iter().flat_map(|access| &access.steps) {
                        if let Accessor::Key(key) = &step.accessor {
                            keys.insert(key.as_str());
                        }
                    }
                });
            }
            keys
        })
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

/// Whether an object at any depth of `value` has all of `keys`.
fn has_object_with(value: &Shared, keys: &[&str]) -> bool {
    match value.unmarked().structured().kind() {
        Kind::List(items) => items.iter().any(|item| has_object_with(item, keys)),
        Kind::Object(fields) => {
            keys.iter().all(|key| fields.contains_key(*key)) || fields.values().any(|it| has_object_with(it, keys))
        }
        Kind::Leaf(_) | Kind::Marked(..) => false,
    }
}

/// Returns the keys of the objects at the path `steps` in the items of `collection`, or `None` if some are not at hand.
/// `marks` gets those of the paths.
fn keys_of_items(collection: &Shared, steps: &[Step], marks: &mut Marks) -> Option<BTreeSet<String>> {
    let items: Vec<_> = match collection.kind() {
        Kind::List(items) => items.iter().collect(),
        Kind::Object(fields) => fields.values().collect(),
        Kind::Leaf(_) | Kind::Marked(..) => return None,
    };
    let mut keys = BTreeSet::new();
    for item in items {
        let (mut next, mut steps) = (Some(item.clone()), steps.iter());
        while let Some(value) = next.take() {
            let parent = value.peel(marks).structured();
            match (parent.kind(), steps.next()) {
                (Kind::Leaf(Value::Unknown(_) | Value::Reference(_)), _) => return None,
                (_, Some(step)) => next = access::item(parent, &step.accessor),
                (Kind::Object(fields), None) => keys.extend(fields.keys().cloned()),
                (_, None) => {}
            }
        }
    }
    Some(keys)
}
