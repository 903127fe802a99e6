//! Decides what it means that an update removes an input whose value AWS keeps.
//!
//! A removed input is no longer managed, and nothing is reset without a measurement.
//! `docs/decisions/0030-a-removed-input-is-no-longer-managed.md` has the reasons.
//!
//! | the value that AWS keeps | known from the tables | seen only in the read after the write |
//! |---|---|---|
//! | grants access, which another value ends | the plan stops | |
//! | names another resource | the plan stops | the update fails, and the state keeps the input |
//! | has an effect that only a command ends | the update fails once | |
//! | any other | the plan warns | the update warns |

mod dropped;
mod references;

use std::cell::LazyCell;
use std::collections::HashSet;

use metadata::view::Property;
use semantics::kept_values;
use value::{Map, PropertyPath, Segment, Value};

use super::removals::{self, Remedy};
use crate::compare::arn::{is_key_alias, may_be_alias_of};
use crate::compare::{hints, is_default, is_equal};
use crate::model::place::{Object, items, lookup};
use crate::model::resource_type::ResourceType;
use crate::model::shared_lists::{self, SharedList};
use crate::model::updates::{self, GRANTING, REMOVED, SUPERSEDED};
use crate::state::is_empty;
use crate::state::reads::value_at;
use dropped::Dropped;
use references::{Mentions, Named};

/// The name by which `ignoreRules` lifts the stops of the plan, since AWS may repair a handler.
pub const KEPT_VALUE_RULE: &str = "kept-value";

/// A removed input that stays in effect.
pub(crate) struct Kept {
    /// The path in the old inputs.
    pub(crate) path: PropertyPath,
    pub(crate) effect: Effect,
    /// Only some items of the input are removed.
    pub(crate) is_partial: bool,
    /// A row says so. Otherwise the input is write-only, and the handler cannot see its removal.
    pub(crate) is_certain: bool,
    /// Whether a read has the value.
    pub(crate) is_readable: bool,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Effect {
    /// The value grants access, and this other one does not.
    Grants {
        instead: &'static str,
    },
    /// The value names a resource.
    Refers,
    /// Only this step outside the program ends its effect.
    Lasts {
        step: &'static str,
    },
    Stays {
        step: Option<&'static str>,
    },
}

/// An edit of a deployed resource.
#[derive(Clone, Copy)]
pub(crate) struct Edit<'a> {
    pub(crate) resource_type: ResourceType,
    pub(crate) olds: &'a Map,
    pub(crate) news: &'a Map,
}

impl<'a> Edit<'a> {
    /// The removed inputs that AWS is known to keep. `outputs` has the last read.
    pub(crate) fn kept(self, outputs: &Map) -> Vec<Kept> {
        let resource = self.resource_type.resource;
        let named = LazyCell::new(|| Named::of(self.olds, self.news));
        let effect = |pattern: &str, old: &Value, place, can_refer: bool| {
            let has_path = |paths: &[&str]| paths.contains(&pattern);
            let row = updates::rows(&REMOVED, resource).find(|row| has_path(row.paths));
            let step = row.and_then(|row| row.advice);
            let is_granting = |is: &[&str]| hints::as_text(old).is_some_and(|text| is.contains(&&*text));
            let granting = GRANTING
                .iter()
                .find(|row| row.cfn_type == resource.cfn_type() && has_path(row.paths) && is_granting(row.is));
            match (granting.map(|row| row.instead), step.filter(|_| row.is_some_and(|row| row.fails))) {
                (Some(instead), _) => Effect::Grants { instead },
                (_, Some(_)) if only_denies(old) => Effect::Stays { step },
                (_, Some(step)) => Effect::Lasts { step },
                _ if can_refer && references::find(old, place).iter().any(|it| !named.has_moved(it)) => Effect::Refers,
                _ => Effect::Stays { step },
            }
        };

        let mut kept = Vec::new();
        for Dropped { path, pattern, old, place, property, .. } in self.dropped() {
            let Some(pattern) = pattern.filter(|pattern| kept_values::lists(resource.cfn_type(), pattern)) else {
                continue;
            };
            if !is_empty(old.unsecret()) && !is_default(old, place, property) && self.remains(outputs, &path) {
                let effect = effect(&pattern, old, place, true);
                kept.push(Kept { path, effect, is_partial: false, is_certain: true, is_readable: true });
            }
        }
        for removal in removals::find(resource, self.olds, self.news) {
            let Remedy::Warn { is_partial, is_certain, has_related_edit } = removal.remedy else { continue };
            if !self.is_superseded(&removal.pattern) {
                let effect = effect(&removal.pattern, removal.old, removal.place, !is_partial && !has_related_edit);
                kept.push(Kept { path: removal.path, effect, is_partial, is_certain, is_readable: false });
            }
        }
        kept
    }

    /// The removed inputs that name a resource which the read `after` the update still names, and the program does not.
    pub(crate) fn still_in_use(self, before: &Map, after: &Map) -> Vec<PropertyPath> {
        let named = LazyCell::new(|| Named::of(self.olds, self.news));
        // The item of a shared list may be there for another resource.
        let is_shared = |name: &str| self.shared_list(name).is_some();
        let mut paths = Vec::new();
        for group in self.dropped().chunk_by(|one, other| top(&one.path) == top(&other.path)) {
            let Some(name) = group.first().and_then(|it| top(&it.path)).filter(|it| !is_shared(it)) else { continue };
            let read = LazyCell::new(|| Mentions::of(after.get(name)));
            // AWS may return an alias as the ARN of its key.
            let is_unchanged = LazyCell::new(|| is_equal(before.get(name), after.get(name)));
            let is_resolved =
                |it: &str| is_key_alias(it) && *is_unchanged && read.strings().any(|key| may_be_alias_of(it, key));
            let is_used = |it: &&str| (read.has(it) || is_resolved(it)) && !named.has(it);
            // A read without any change lags behind an exchange, as it can behind any new value.
            let removed = group.iter().filter(|it| !(it.is_disabled || (it.is_exchanged && *is_unchanged)));
            let used = removed.filter(|it| references::find(it.old, it.place).iter().any(is_used));
            paths.extend(used.map(|it| it.path.clone()));
        }
        paths.dedup();
        paths
    }

    /// Whether a read has a value at the path of a removed input. In a shared list, only the program's items count.
    pub(crate) fn remains(self, read: &Map, path: &PropertyPath) -> bool {
        let list = top(path).and_then(|name| self.shared_list(name));
        match list.and_then(|list| Some((list.keys(list.entries(self.olds)?), list.keys(list.entries(read)?)))) {
            Some((olds, live)) => {
                let live: HashSet<_> = live.iter().map(|key| key.id()).collect();
                olds.iter().any(|key| live.contains(key.id()))
            }
            None => value_at(read, path).is_some_and(|value| !is_empty(value.unsecret())),
        }
    }

    /// The strings that the edit removes from the list at `path`, unless either version has a secret.
    pub(crate) fn removed_strings(self, path: &PropertyPath) -> Vec<&'a str> {
        let [old, new] = [self.olds, self.news].map(|inputs| value_at(inputs, path));
        // A secret parent hides its members too.
        let has_secret = |inputs: &Map| top(path).and_then(|name| inputs.get(name)).is_some_and(Value::contains_secret);
        if has_secret(self.olds) || has_secret(self.news) {
            return Vec::new();
        }
        let remaining: HashSet<_> = items(new).iter().filter_map(Value::as_str).collect();
        items(old).iter().filter_map(Value::as_str).filter(|text| !remaining.contains(text)).collect()
    }

    /// The shared list in the top-level input.
    fn shared_list(self, name: &str) -> Option<&'static SharedList> {
        let cfn_name = self.resource_type.properties().get(name).map(Property::cfn_name);
        shared_lists::of(self.resource_type.cfn_type()).find(|list| list.path.split('/').next() == cfn_name)
    }

    /// The removed inputs whose place the same edit gives to another.
    pub(crate) fn superseded(self) -> Vec<PropertyPath> {
        let targets = self.superseded_patterns().filter_map(|path| updates::resolve(self.resource_type.resource, path));
        let removed = targets.filter(|target| lookup(self.news, &target.path).is_none());
        removed.map(|it| it.path.split('/').fold(PropertyPath::new(), |path, name| path.join(name))).collect()
    }

    fn is_superseded(self, pattern: &str) -> bool {
        self.superseded_patterns().any(|superseded| superseded == pattern)
    }

    fn superseded_patterns(self) -> impl Iterator<Item = &'static str> {
        let cfn_type = self.resource_type.cfn_type();
        let rows = SUPERSEDED.iter().filter(move |row| row.cfn_type == cfn_type);
        rows.filter(move |row| row.when.iter().any(|path| self.sets(path, row.is))).flat_map(|row| row.paths).copied()
    }

    /// Whether the edit adds the input, or changes it to one of `values`. A value that the preview cannot know counts.
    fn sets(self, path: &str, values: &[&str]) -> bool {
        let Some(target) = updates::resolve(self.resource_type.resource, path) else {
            return false;
        };
        let [old, new] = [self.olds, self.news].map(|inputs| lookup(inputs, &target.path));
        let is_listed = |new: &Value| hints::as_text(new).is_some_and(|text| values.contains(&&*text));
        new.is_some_and(|value| match values {
            [] => old.is_none(),
            _ => !is_equal(old, new) && (is_listed(value) || value.unsecret().is_unknown()),
        })
    }

    fn dropped(self) -> Vec<Dropped<'a>> {
        let mut dropped = dropped::find(Object::of(self.resource_type), self.olds, self.news);
        dropped.retain(|it| !it.pattern.as_ref().is_some_and(|pattern| self.is_superseded(pattern)));
        dropped
    }
}

fn top(path: &PropertyPath) -> Option<&str> {
    match path.segments().first()? {
        Segment::Key(name) => Some(name),
        Segment::Index(_) => None,
    }
}

/// Whether a value is a policy that grants nothing.
fn only_denies(policy: &Value) -> bool {
    let has = |word: &str| {
        let quoted = format!("\"{word}\"");
        policy.any(&|part| part.as_str().is_some_and(|text| text == word || text.contains(&quoted)))
    };
    has("Deny") && !has("Allow")
}
