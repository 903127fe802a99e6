//! Inputs that an update records without sending them, because the resource has them already.

use value::Map;

use super::{Origin, StoredState};
use crate::model::place::present;
use crate::model::updates::{self, NOT_RESENT};
use crate::state::formats;

/// The program's values that were added to the stored inputs.
#[derive(Default)]
pub(crate) struct Assumed {
    /// The names of those that no read can confirm.
    pub(crate) write_only: Vec<String>,
    pub(crate) has_any: bool,
}

impl StoredState {
    /// Takes over the program's spelling of a document that was recorded as JSON and, after an import, the write-only
    /// values that must not be sent. For example, sending a database's password would undo its rotation.
    pub(crate) fn assuming(mut self, news: &Map) -> (Self, Assumed) {
        let resource = self.resource_type.resource;
        let Some(inputs) = &mut self.inputs else { return (self, Assumed::default()) };
        let mut values = formats::respelled(resource, news, inputs);
        let mut write_only = Vec::new();
        if self.origin == Origin::Import {
            for (_, target) in updates::targets(&NOT_RESENT, resource).filter(|(row, _)| row.assumed || row.one_time) {
                if let Some(new) = present(news.get(&target.path))
                    && present(inputs.get(&target.path)).is_none()
                {
                    values.insert(target.path.clone(), new.clone());
                    write_only.push(target.path);
                }
            }
        }
        let has_any = !values.is_empty();
        inputs.extend(values);
        (self, Assumed { write_only, has_any })
    }
}
