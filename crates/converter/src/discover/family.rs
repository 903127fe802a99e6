//! Finds the resources that a resource is a part of, and those that fill its shared lists.
//!
//! A route or a policy has no tags, so a tag filter and a stack's tags reach it through its parent.

use std::collections::HashMap;

use value::Segment;

use super::found::{Found, service, tags_property};
use super::index::Index;
use super::links::Linker;
use super::relations::Relations;
use super::shared_lists;

/// Every number is a position among the found resources.
#[derive(Clone, Default)]
pub(super) struct Family {
    /// The resources that this one belongs to.
    pub parents: Vec<usize>,
    /// It follows its parents, because it has no tags or is an entry of their list.
    pub is_part: bool,
    /// The resources that may add to its shared lists, and whether each is an entry.
    pub fillers: Vec<(usize, bool)>,
}

pub(super) fn of(all: &[Found], relations: &Relations) -> Vec<Family> {
    let mut index = Index::default();
    all.iter().enumerate().for_each(|(position, it)| index.add(position, it.resource, &it.live()));
    let positions: HashMap<_, _> =
        all.iter().enumerate().map(|(at, it)| ((it.type_name(), &*it.identifier), at)).collect();
    let (linker, mut families) = (Linker { index: &index, relations }, vec![Family::default(); all.len()]);

    for (position, found) in all.iter().enumerate() {
        let (resource, name) = (found.resource, found.type_name());
        let listed_under = found.origin.parent.as_ref().and_then(|(name, id)| positions.get(&(*name, id.as_str())));
        let (mut parents, mut is_part) = (Vec::from_iter(listed_under.copied()), tags_property(resource).is_none());
        let mut inputs = found.to_sdk(&found.model());
        inputs.retain(|name, _| resource.properties().get(name).is_some_and(|it| it.input()));

        for reference in linker.references((position, resource), &inputs) {
            let (target, other) = (reference.link.target, all[reference.link.target].type_name());
            let property = match reference.path.segments() {
                [Segment::Key(name)] | [Segment::Key(name), Segment::Index(_)] => resource.properties().get(name),
                _ => None,
            };
            let property = property.filter(|_| reference.strength != super::links::Strength::Mention);
            let is_entry = property.is_some_and(|it| shared_lists::is_entry(name, it.name(), other));
            if shared_lists::fills(name, other) {
                families[target].fillers.push((position, is_entry));
            }
            let is_key = property
                .is_some_and(|it| it.required() || resource.primary_identifier().iter().any(|part| part == it.name()));
            if is_entry || (is_key && listed_under.is_none() && service(name) == service(other)) {
                parents.push(target);
            }
            is_part |= is_entry;
        }

        parents.dedup();
        (families[position].parents, families[position].is_part) = (parents, is_part);
    }
    families
}
