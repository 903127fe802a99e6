//! Finds inputs for which no valid update exists, without calling AWS.

use std::borrow::Cow;
use std::collections::BTreeSet;

use metadata::view::Resource;
use value::{Map, Value};

use super::plan::Plan;
use crate::model::marks::{Cursor, Mark};
use crate::model::place::{Object, Place, Shape, lookup, present};
use crate::model::requests::ChangeKind;
use crate::model::updates::{self, ACCEPTED, CONDITIONAL, Only, Row, Target, UNCHANGEABLE};

/// The changed inputs that the handler is known to reject, as Pulumi paths. Conditions on other inputs count as met.
pub(crate) fn unchangeable(resource: Resource, plan: &Plan) -> Vec<String> {
    unchangeable_rows(resource, plan).map(|(_, path)| path).collect()
}

/// Like [`unchangeable`], with the row of each path.
pub(crate) fn unchangeable_rows(resource: Resource, plan: &Plan) -> impl Iterator<Item = (&'static Row, String)> {
    let sent =
        move |target: &Target| changes_in(target, plan).filter(move |(path, kind)| is_sent(resource, path, *kind));
    let changed = updates::targets(&UNCHANGEABLE, resource).filter(move |(row, target)| {
        let mut others = row.unless_changed.iter().filter_map(|path| updates::resolve(resource, path));
        sent(target).any(|(_, kind)| !row.only.contains(&Only::Existing) || !is_addition(kind))
            && others.all(|other| sent(&other).next().is_none())
    });
    changed.map(|(row, target)| (row, target.path.replace('/', ".")))
}

/// Returns `plan` without the unchangeable inputs that differ from `outputs` only by a final newline. CloudFront appends
/// one to a public key, so after an import the same key looks edited.
pub(crate) fn without_final_newlines<'p>(
    resource: Resource,
    plan: &'p Plan,
    outputs: &Map,
    news: &Map,
) -> Cow<'p, Plan> {
    let mut plan = Cow::Borrowed(plan);
    for (_, target) in updates::targets(&UNCHANGEABLE, resource).filter(|(_, target)| !target.place.is_write_only()) {
        if let [Some(read), Some(new)] = [outputs, news].map(|side| lookup(side, &target.path)?.unsecret().as_str())
            && (read.strip_suffix('\n') == Some(new) || new.strip_suffix('\n') == Some(read))
        {
            plan.to_mut().detailed.remove(&target.path.replace('/', "."));
        }
    }
    plan
}

/// Corrects `plan.conditional`, the changes that may need a replacement according to the schema. Adds those that the
/// handler is known to reject, and removes those that it is known to accept or that have other advice.
pub(super) fn correct_conditional(resource: Resource, outputs: &Map, news: &Map, plan: &mut Plan) {
    let listed = |table| {
        let mut paths = Vec::new();
        for (row, target) in updates::targets(table, resource).filter(|(row, _)| row.applies_to(resource, news)) {
            let is_selected = |only: &Only| match only {
                Only::First => lookup(outputs, &target.path).is_none(),
                Only::Removal => lookup(news, &target.path).is_none(),
                Only::Existing => changes_in(&target, plan).any(|(_, kind)| !is_addition(kind)),
            };
            if row.only.is_empty() || row.only.iter().any(is_selected) {
                paths.extend(changes_in(&target, plan).map(|(path, _)| path.to_owned()));
            }
        }
        paths
    };
    let (rejected, accepted, unchangeable) = (listed(&CONDITIONAL), listed(&ACCEPTED), listed(&UNCHANGEABLE));
    let Plan { conditional, detailed, .. } = plan;
    conditional.extend(rejected);
    for path in accepted.into_iter().chain(unchangeable) {
        conditional.remove(&path);
    }
    conditional.retain(|path| detailed.get(path).is_none_or(|kind| is_sent(resource, path, *kind)));
}

/// The planned changes at or below a row's path.
fn changes_in<'p>(target: &Target, plan: &'p Plan) -> impl Iterator<Item = (&'p str, ChangeKind)> + use<'p> {
    let outer = target.path.replace('/', ".");
    plan.detailed.iter().map(|(path, kind)| (path.as_str(), *kind)).filter(move |(path, _)| {
        path.strip_prefix(&outer).is_some_and(|rest| rest.is_empty() || rest.starts_with(['.', '[']))
    })
}

fn is_addition(kind: ChangeKind) -> bool {
    matches!(kind, ChangeKind::Add | ChangeKind::AddReplace)
}

/// False for the removal of a write-only input, which never reaches the handler.
fn is_sent(resource: Resource, path: &str, kind: ChangeKind) -> bool {
    kind != ChangeKind::Delete || !Cursor::root(resource).enter(path).covered(Mark::WriteOnly)
}

/// The nested inputs that are required, write-only and create-only, in objects that every update contains. Cloud
/// Control rejects such an object both without the input and with it.
pub(crate) fn nested_unpatchable(resource: Resource, inputs: &Map) -> BTreeSet<String> {
    let (object, mut found) = (Object::of(resource), BTreeSet::new());
    if may_have_unpatchable(object.marks()) {
        for (name, input) in inputs {
            collect(object.member(name).1, input, name, &mut found);
        }
    }
    found
}

fn may_have_unpatchable(marks: Cursor) -> bool {
    [Mark::CreateOnly, Mark::WriteOnly].into_iter().all(|mark| marks.covered(mark) || marks.below(mark))
}

fn collect(place: Place, input: &Value, path: &str, found: &mut BTreeSet<String>) {
    if !may_have_unpatchable(place.marks) {
        return;
    }
    let input = input.unsecret();
    let (Shape::Declared(object), Some(members)) = (place.shape(input), input.as_object()) else {
        for (part, place) in place.parts(input) {
            collect(place, part, &format!("{path}[*]"), found);
        }
        return;
    };
    let mut places = members.keys().map(|name| object.member(name).1);
    let is_sent = match place.marks.covered(Mark::CreateOnly) {
        // No patch adds a create-only object, but the read has its readable properties, as of an EMR cluster's Kerberos
        // attributes: https://github.com/go-to-k/cdkd/issues/8140
        true => places.any(|member| !member.is_write_only()),
        // An update omits a write-only object whose properties are all create-only.
        false => !place.is_write_only() || places.any(|member| !member.marks.covered(Mark::CreateOnly)),
    };
    for property in object.properties.iter() {
        let Some(member) = present(members.get(property.name())) else { continue };
        let (place, path) = (object.place(property), format!("{path}.{}", property.name()));
        collect(place, member, &path, found);
        if is_sent && property.required() && place.is_write_only() && place.marks.covered(Mark::CreateOnly) {
            found.insert(path);
        }
    }
}
