//! The entries of separate resources that a refresh by the Go provider has copied into the inputs of a shared list.
//!
//! For example, a role lists the policy `queue`, and a `RolePolicy` adds `logs`. After that refresh the role's inputs have
//! both, so the next update removes `logs` as if the program had dropped it.

use std::collections::{BTreeSet, HashMap, HashSet};

use metadata::view::Resource;
use value::Value;

use super::records::{Record, Records};
use super::separate_entries::{self, Row};
use super::{Finding, Findings, Kind};
use crate::diagnostics::commands;
use crate::lifecycle::advice::collision;
use crate::model::shared_lists::{self, Key, SharedList};
use crate::state::stored::authorship::removes_only_program_entries;

/// The separate resources by the id, name or ARN of the resource to which they add.
type Separate<'a> = HashMap<&'a str, Vec<(&'a Row, &'a Record)>>;

pub(super) fn find<'a>(records: &Records, owners: impl Iterator<Item = (&'a Record, Resource)>) -> Findings {
    let rows = Vec::from_iter(separate_entries::rows());
    let mut separate = Separate::new();
    let mut with_secret_owner = HashSet::new();
    for record in records.current() {
        for row in rows.iter().filter(|row| row.token == record.token()) {
            row.owners(record).for_each(|owner| separate.entry(owner).or_default().push((row, record)));
            if record.inputs.get(row.owner).is_some_and(Value::contains_secret) {
                with_secret_owner.insert((row.list.cfn_type, row.list.path));
            }
        }
    }

    let mut findings = Findings::default();
    for (owner, resource) in owners {
        let lists = shared_lists::of(resource.cfn_type());
        let lists = Vec::from_iter(lists.filter(|list| !removes_only_program_entries(&owner.outputs, list)));
        let names: BTreeSet<_> = lists.iter().flat_map(|list| copied(owner, list, &separate)).collect();
        let is_unclear = |list: &&SharedList| {
            may_have_entries(owner, list)
                && (with_secret_owner.contains(&(list.cfn_type, list.path)) || has_secret_keys(owner, list, &separate))
        };
        if !names.is_empty() {
            let names = Vec::from_iter(names.iter().map(|name| format!("{name:?}")));
            let detail = format!("has the items of {}; {}", names.join(", "), import(owner, resource));
            findings.steps.push(Finding::about(Kind::CopiedEntry, owner, &detail));
        } else if lists.iter().any(is_unclear) {
            findings.gaps.push(owner.line("a secret hides whether it has the items of a separate resource"));
        }
    }
    findings
}

fn may_have_entries(owner: &Record, list: &SharedList) -> bool {
    list.is_secret(&owner.inputs) || list.entries(&owner.inputs).is_some_and(|entries| !entries.is_empty())
}

/// Whether separate resources add to the list, and an encrypted value prevents the comparison of their entries.
fn has_secret_keys(owner: &Record, list: &SharedList, separate: &Separate<'_>) -> bool {
    let any_secret = |entries: &[Value]| entries.iter().any(|entry| list.has_secret_key(entry));
    let is_secret = list.is_secret(&owner.inputs) || list.entries(&owner.inputs).is_some_and(any_secret);
    adding_to(owner, list, separate).any(|(row, record)| is_secret || any_secret(&row.entries(record)))
}

/// The separate resources that add to the owner's list.
fn adding_to<'a>(
    owner: &Record,
    list: &SharedList,
    separate: &Separate<'a>,
) -> impl Iterator<Item = (&'a Row, &'a Record)> {
    // An attachment can be declared at either end. The end that refers to the other has it in its program.
    let dependencies: HashSet<&str> = owner.dependencies.iter().map(String::as_str).collect();
    let all = names_of(owner).into_iter().filter_map(|name| separate.get(name)).flatten().copied();
    all.filter(move |(row, record)| std::ptr::eq(row.list, list) && !dependencies.contains(record.urn.as_str()))
}

/// The names of the separate resources whose entries the owner's inputs have.
fn copied<'a>(owner: &Record, list: &SharedList, separate: &Separate<'a>) -> Vec<&'a str> {
    let [listed, live] = [&owner.inputs, &owner.outputs].map(|side| list.entries(side).unwrap_or_default());
    if listed.is_empty() {
        return Vec::new();
    }

    let mut managers = HashMap::new();
    for (row, record) in adding_to(owner, list, separate) {
        let keys = list.keys(&row.entries(record));
        managers.extend(keys.iter().map(|key| (key.id().to_owned(), record.urn.name())));
    }
    // An encrypted part is missing from the key, which would then fit the wrong entry.
    let manager = |entry: &Value, key: &Key| {
        let name = ids(key).find_map(|id| managers.get(id).copied());
        name.filter(|_| !list.has_secret_key(entry))
    };

    let live_keys = list.keys(live);
    let live_ids: HashSet<&str> = live_keys.iter().flat_map(ids).collect();
    let managed = live.iter().zip(&live_keys).filter_map(|(entry, key)| Some((entry, manager(entry, key)?)));
    let mut managed = Vec::from_iter(managed);

    let mut names = Vec::new();
    for (entry, key) in listed.iter().zip(list.keys(listed)) {
        if let Some(name) = manager(entry, &key) {
            names.push(name);
        } else if !live_ids.contains(key.id()) {
            // The refresh keeps only the required properties of a new entry, such as `{ipProtocol: tcp}`.
            names.extend(managed.extract_if(.., |(whole, _)| is_part_of(entry, whole)).map(|(_, name)| name));
        }
    }
    names
}

/// The strings by which another resource can refer to this one.
fn names_of(record: &Record) -> BTreeSet<&str> {
    let is_name = |name: &str| ["Arn", "Name"].iter().any(|end| name.ends_with(end) || name.eq_ignore_ascii_case(end));
    let names = record.outputs.iter().filter(|(name, _)| is_name(name)).filter_map(|(_, value)| value.as_str());
    names.chain([record.id.as_str()]).collect()
}

fn ids(key: &Key) -> impl Iterator<Item = &str> {
    [Some(key.id()), key.alias.as_deref()].into_iter().flatten()
}

fn is_part_of(part: &Value, whole: &Value) -> bool {
    match part.as_object() {
        Some(members) => members.iter().all(|(name, member)| whole.get(name).is_some_and(|it| is_part_of(member, it))),
        None => part == whole,
    }
}

fn import(owner: &Record, resource: Resource) -> String {
    match owner.has_secret_id(resource) {
        true => commands::import_option("<ID AS JSON>"),
        false => collision::import(Some(resource), &owner.id, &owner.id),
    }
}
