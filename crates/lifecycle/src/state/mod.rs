//! Builds the inputs and outputs to store after a write, refresh or import.
//!
//! The rules for updates and refreshes use these names for the versions of a resource, or of one value of it:
//!
//! | name | meaning |
//! |---|---|
//! | `old`, `new` | The inputs that count as applied, and the program's |
//! | `stored` | The read in the state |
//! | `returned` | `stored`, with the values that AWS should have returned |
//! | `live`, `after` | The reads before and after a write |
//! | `model` | A read under CloudFormation names. All the others have SDK names |
//! | `form` | AWS's form of `old` |
//! | `drifted` | The inputs with the drift in `live` |
//! | `patched` | `live` with the patch applied |

pub(crate) mod adoption;
mod confirmable;
pub(crate) mod credentials;
pub(crate) mod echoes;
pub(crate) mod entry;
mod expected;
pub(crate) mod first_program;
mod formats;
pub(crate) mod growing;
pub(crate) mod immutable;
pub(crate) mod import;
mod inferred_secrets;
pub(crate) mod last_write;
pub(crate) mod masks;
pub(crate) mod omitted;
pub(crate) mod origins;
pub(crate) mod outline;
pub(crate) mod reads;
pub(crate) mod refresh;
pub(crate) mod secrets;
pub(crate) mod shared_lists;
pub(crate) mod stored;
pub(crate) mod unapplied;
mod unapplied_writes;
pub(crate) mod unlisted;
pub(crate) mod write_only;

pub use adoption::{Adoption, Gap};
pub use credentials::{mark as mark_credentials, mark_result as mark_result_credentials, paths as credential_paths};
pub use entry::logged::{
    Whereabouts, inputs as logged_inputs, predecessors as logged_predecessors, sent as logged_sent,
};
pub use entry::{
    Creation, ImportMark, InputMarks, MAX_PREDECESSORS, Placement, Predecessor, REPLACED, RETENTION, StateEntry,
    StoredSchema, Summary, Takeover, UNFINISHED, is_envelope, without_envelopes,
};
pub use first_program::{AssumedPaths, omit_secrets, restore_secrets};
pub use import::project as project_import;
pub use masks::is_mask;
pub use outline::Outline;
pub use refresh::refresh;
pub use secrets::{map_keys as secret_map_keys, mark as mark_secrets, secret_if};
pub use shared_lists::Ownership;
pub use stored::StoredState;
pub use stored::canonical::{collapse_secrets, collapse_secrets_in, inputs as canonical_inputs};
pub use stored::listed::{Item as UnverifiedItem, count as count_listed};

use std::collections::BTreeSet;

use value::{Map, Value};

use crate::model::place::{Object, Place};
use crate::model::resource_type::ResourceType;

/// Returns the entry for a read, which gets the write-only values and secret marks of `inputs`.
pub fn of_read(resource_type: impl Into<ResourceType>, mut live: Map, mut inputs: Map) -> StateEntry {
    let resource_type = resource_type.into();
    complete_read(&mut inputs, &mut live, resource_type);
    credentials::mark(resource_type.cfn_type(), &mut live);
    let (earlier, guarded) = (&Map::new(), &BTreeSet::new());
    inferred_secrets::Known { resource: resource_type.resource, inputs: &inputs, earlier, guarded }
        .mark_new(&mut live, |_| true);
    StateEntry::new(live, Some(inputs))
}

/// Adds to a read what only the inputs know: masked and write-only values, and secret marks.
fn complete_read(inputs: &mut Map, live: &mut Map, resource_type: ResourceType) {
    let object = Object::of(resource_type);
    stored::canonical::collapse_secrets_in(inputs);
    masks::fill(inputs, live, object);
    write_only::carry(inputs, live, object);
    secrets::mark(inputs, live, object);
    echoes::mark(resource_type.cfn_type(), inputs, live);
    inferred_secrets::mark_copies(resource_type.resource, inputs, live);
}

/// Returns the elements of a live list, except ignored tags.
fn owned(live: &[Value], place: Place) -> Vec<Value> {
    live.iter().filter(|item| place.shows_item(item)).cloned().collect()
}

/// Whether a value is an empty list, object or string, which services omit.
pub(crate) fn is_empty(value: &Value) -> bool {
    match value {
        Value::Array(items) => items.is_empty(),
        Value::Object(members) => members.is_empty(),
        Value::String(text) => text.is_empty(),
        _ => false,
    }
}
