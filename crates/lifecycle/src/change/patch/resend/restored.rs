//! Lists the inputs that an update sends only because an earlier one failed, and no read can show what that left.

use value::{Map, PropertyPath, Value};

use super::omit::{Verdict, Verdicts};
use crate::change::patch::document::child;
use crate::change::patch::{Options, Resend, Update, cfn_member};
use crate::model::convert;
use crate::model::ignore_changes::IgnoreChanges;
use crate::model::marks::Mark;
use crate::model::place::{Object, Place, Shape};
use crate::model::resource_type::ResourceType;
use crate::state::stored::StoredState;
use crate::state::write_only::is_all_write_only;

/// The stored inputs that the mark `__unsent` would send without `ignoreChanges`.
pub(crate) struct Restored {
    /// No path enters a secret, so they can be printed.
    pub(crate) paths: Vec<PropertyPath>,
    /// Whether there are any, and the program ignores them all.
    pub(crate) are_ignored: bool,
}

impl Restored {
    /// The write-only inputs, and those at the `masked` paths.
    pub(crate) fn of(
        resource_type: ResourceType,
        state: &StoredState,
        masked: Vec<PropertyPath>,
        ignore_changes: &IgnoreChanges,
    ) -> Self {
        let mut paths = write_only(resource_type, state, &IgnoreChanges::default());
        let others = Vec::from_iter(masked.into_iter().filter(|path| !paths.iter().any(|it| it.contains(path))));
        paths.extend(others);

        let is_ignored =
            |path: &PropertyPath| ignore_changes.covers_value(path, state.inputs().and_then(|it| path.get_in(it)));
        Self { are_ignored: !paths.is_empty() && paths.iter().all(is_ignored), paths }
    }

    /// The write-only inputs that an update with other changes omits, because they are ignored.
    pub(crate) fn omitted(
        resource_type: ResourceType,
        state: &StoredState,
        ignore_changes: &IgnoreChanges,
    ) -> Vec<PropertyPath> {
        let sent = write_only(resource_type, state, ignore_changes);
        let mut paths = write_only(resource_type, state, &IgnoreChanges::default());
        paths.retain(|path| !sent.contains(path));
        paths
    }
}

/// The stored write-only inputs that an update sends after a failure.
fn write_only(resource_type: ResourceType, state: &StoredState, ignore_changes: &IgnoreChanges) -> Vec<PropertyPath> {
    let Some(inputs) = state.inputs() else { return Vec::new() };
    let object = Object::of(resource_type);
    let model = convert::to_cfn(state.outputs(), object).unwrap_or_default();
    let update = Update { old: Some(inputs), new: inputs, model: &model };
    let options = Options {
        resend: Resend::Always,
        schema: None,
        ignore_changes,
        state: Some(state),
        refusal: None,
        retry: None,
    };

    let mut search = Search { verdicts: Verdicts::of(resource_type.resource, update, options, &[]), paths: Vec::new() };
    search.members(inputs, Shape::Declared(object), &PropertyPath::new(), "");
    search.paths
}

struct Search {
    verdicts: Verdicts,
    paths: Vec<PropertyPath>,
}

impl Search {
    fn members(&mut self, members: &Map, shape: Shape, path: &PropertyPath, pointer: &str) {
        for (name, value) in members {
            if let Some((cfn_name, place)) = cfn_member(shape, name) {
                self.value(value, place, path.join(name.as_str()), &child(pointer, cfn_name));
            }
        }
    }

    fn value(&mut self, value: &Value, place: Place, path: PropertyPath, pointer: &str) {
        let is_sent = match self.verdicts.at(pointer) {
            Some(verdict) => verdict == Verdict::Send && place.touches(value, Mark::WriteOnly),
            None => super::write_only::has_resendable_value(value, place),
        };
        if !is_sent {
            return;
        }

        match (value, place.shape(value.unsecret())) {
            _ if is_all_write_only(value, place) => self.paths.push(path),
            (Value::Object(members), shape) => self.members(members, shape, &path, pointer),
            (Value::Array(items), Shape::Items(element)) => {
                for (index, item) in items.iter().enumerate() {
                    self.value(item, element, path.join(index), &child(pointer, "*"));
                }
            }
            _ => self.paths.push(path),
        }
    }
}
