//! Keeps the changes of others in the items that the program does not edit, where [items are independent](ItemKey).
//!
//! For example, someone corrects the tag `owner`, and a release changes the tag `commit`. Both the old and the new inputs
//! are restated with AWS's `owner`, so no later stage sees a difference there, and the state after the write takes it
//! neither for AWS's form of the program's value nor for a value that AWS did not apply. The checkpoint keeps the
//! program's value, so a refresh still reports the change, and the update after that refresh has an edit of the item.
//!
//! A removed tag stays removed. Any other removed item is left to the audit, like an item with a write-only value and a
//! list inside another list's item.

use std::borrow::Cow;
use std::cell::LazyCell;
use std::collections::BTreeMap;

use metadata::view::Resource;
use value::{Map, PropertyPath, Segment, Value};

use crate::compare::{is_equivalent, satisfies};
use crate::model::item_key::ItemKey;
use crate::model::marks::Mark;
use crate::model::place::{Object, Place, Shape, items, unsecret_mut};
use crate::model::resource_type::ResourceType;
use crate::state::reads::value_at;
use crate::state::secrets::secret_if;
use crate::state::stored::StoredState;

/// The items that the program leaves as they are in the lists that it edits.
pub(crate) struct Untouched<'a>(Vec<EditedList<'a>>);

struct EditedList<'a> {
    path: PropertyPath,
    key: ItemKey,
    element: Place,
    is_secret: bool,
    untouched: Keyed<'a>,
}

/// The index and the value of each item.
type Keyed<'a> = BTreeMap<&'a str, (usize, &'a Value)>;

/// The untouched items that someone has changed. It has no `Debug`, because a key may be secret.
#[derive(Clone, Default)]
pub(crate) struct Kept(Vec<KeptList>);

#[derive(Clone)]
struct KeptList {
    path: PropertyPath,
    key: ItemKey,
    /// Each item as a refresh would store it. `None` if it was removed.
    items: BTreeMap<String, Option<Value>>,
}

impl<'a> Untouched<'a> {
    pub(crate) fn of(resource_type: ResourceType, old: &'a Map, new: &'a Map) -> Self {
        let mut found = Self(Vec::new());
        found.search(resource_type.resource, Object::of(resource_type), [old, new], &PropertyPath::new());
        found
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Those that have drifted in the read `live`. An item that AWS did not apply in one of our writes is sent again.
    pub(crate) fn changed_in(&self, state: &StoredState, live: &Map) -> Kept {
        let (drifted, evidence) = (LazyCell::new(|| state.drifted(live)), LazyCell::new(|| state.evidence(live)));
        let kept = |list: &EditedList<'_>| {
            let read = keyed(items(value_at(live, &list.path)), list.key)?;
            let differs = |key: &str, input| !read.get(key).is_some_and(|(_, it)| satisfies(input, it, list.element));
            let differing = Vec::from_iter(list.untouched.iter().filter(|(key, (_, input))| differs(key, input)));
            if differing.is_empty() {
                return None;
            }

            let refreshed = value_at(&drifted, &list.path);
            let needs_mark = !list.is_secret && refreshed.is_some_and(Value::is_secret);
            let refreshed = keyed(items(refreshed), list.key)?;
            let changed = differing.into_iter().filter_map(|(key, (index, input))| {
                let item = match (refreshed.get(key), read.contains_key(key)) {
                    (Some((_, item)), true) if !is_equivalent(input, item, list.element) => {
                        Some(secret_if(needs_mark, (*item).clone()))
                    }
                    (None, false) if list.key == ItemKey::Tag => None,
                    _ => return None,
                };
                (!evidence.has_unapplied_part(&list.path.join(*index))).then(|| ((*key).to_owned(), item))
            });
            let items = BTreeMap::from_iter(changed);
            (!items.is_empty()).then(|| KeptList { path: list.path.clone(), key: list.key, items })
        };
        Kept(self.0.iter().filter_map(kept).collect())
    }

    fn search(&mut self, resource: Resource, object: Object, [old, new]: [&'a Map; 2], path: &PropertyPath) {
        for (name, new) in new {
            let Some(old) = old.get(name).filter(|old| *old != new) else { continue };
            let place = object.member(name).1;
            if place.is_write_only() || place.is_immutable() || place.marks.covered(Mark::ReadOnly) {
                continue;
            }

            match (old.unsecret(), new.unsecret(), place.shape(new.unsecret())) {
                (Value::Object(old), Value::Object(new), Shape::Declared(object)) => {
                    self.search(resource, object, [old, new], &path.join(name.as_str()));
                }
                (Value::Array(olds), Value::Array(news), Shape::Items(element)) => {
                    let Some(key) = ItemKey::of_list(resource, place) else { continue };
                    let Some((mut untouched, edited)) = keyed(olds, key).zip(keyed(news, key)) else { continue };
                    untouched.retain(|key, (_, old)| {
                        edited.get(key).is_some_and(|(_, new)| old == new || is_equivalent(old, new, element))
                            && place.shows_item(old)
                            && !element.touches(old, Mark::WriteOnly)
                    });
                    if !untouched.is_empty() && untouched.len() < olds.len().max(news.len()) {
                        let path = path.join(name.as_str());
                        self.0.push(EditedList { path, key, element, is_secret: new.is_secret(), untouched });
                    }
                }
                _ => {}
            }
        }
    }
}

impl Kept {
    pub(crate) fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    pub(crate) fn has_list(&self, path: &PropertyPath) -> bool {
        self.0.iter().any(|list| list.path == *path)
    }

    /// The inputs with these items as AWS has them.
    pub(crate) fn restate<'m>(&self, inputs: &'m Map) -> Cow<'m, Map> {
        let mut inputs = Cow::Borrowed(inputs);
        for list in &self.0 {
            list.restate(inputs.to_mut());
        }
        inputs
    }

    /// The path of each list, and the indexes of the items of `program` that the update has written there.
    pub(crate) fn written_items(&self, program: &Map) -> impl Iterator<Item = (&PropertyPath, Vec<usize>)> {
        self.0.iter().map(move |list| {
            let all = items(value_at(program, &list.path));
            (&list.path, (0..all.len()).filter(|at| list.version_of(&all[*at]).is_none()).collect())
        })
    }
}

impl KeptList {
    fn version_of(&self, item: &Value) -> Option<&Option<Value>> {
        self.items.get(self.key.of(item)?)
    }

    fn restate(&self, inputs: &mut Map) -> Option<()> {
        let names = self.path.segments().iter().filter_map(|step| match step {
            Segment::Key(name) => Some(name),
            Segment::Index(_) => None,
        });
        let names = Vec::from_iter(names);
        let (name, parents) = names.split_last()?;
        let members =
            parents.iter().try_fold(inputs, |members, name| unsecret_mut(members.get_mut(*name)?).as_object_mut())?;
        let Value::Array(list) = unsecret_mut(members.get_mut(*name)?) else { return None };

        let restated = std::mem::take(list).into_iter().map(|it| self.version_of(&it).cloned().unwrap_or(Some(it)));
        list.extend(restated.flatten());
        Some(())
    }
}

/// Returns `None` if a key repeats, and so identifies nothing.
fn keyed(list: &[Value], key: ItemKey) -> Option<Keyed<'_>> {
    let mut keyed = Keyed::new();
    let mut all = list.iter().enumerate().filter_map(|(index, item)| Some((key.of(item)?, (index, item))));
    all.all(|(key, item)| keyed.insert(key, item).is_none()).then_some(keyed)
}
