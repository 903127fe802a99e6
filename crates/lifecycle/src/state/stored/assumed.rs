//! Inputs that an update records without sending them, because the resource has them already.

use std::borrow::Cow;

use value::{Map, Value};

use super::{Earlier, Source, StateEntry, StoredState};
use crate::model::place::present;
use crate::model::resource_type::ResourceType;
use crate::model::tags;
use crate::model::updates::{self, NOT_RESENT};
use crate::state::adoption::Gap;
use crate::state::{formats, immutable, masks};

/// The program's values that were added to the stored inputs.
#[derive(Default)]
pub(crate) struct TakenOver {
    /// The names of those that no read can confirm.
    pub(crate) write_only: Vec<String>,
    pub(crate) has_any: bool,
}

impl StateEntry {
    /// The entry of an import once a program has repeated its inputs, so that a later omission is a removal.
    #[must_use]
    pub fn claimed(self, resource_type: ResourceType, program: &Map) -> Self {
        let mut state = StoredState::of(resource_type, self.clone(), None).without_rejected_entries(program);
        // The engine also stores the inputs of a program that omits values, if the update that was to record that has failed.
        if state.clone().claimed_by(program).1.is_some_and(|adoption| adoption.gap != Gap::None) {
            return self;
        }
        // The first run kept these values without an update, and this one must not take them for edits.
        state.take_ambiguous(program, Earlier { checkpoint: self.inputs.as_ref(), engine: None });

        let inputs = state.inputs().cloned().unwrap_or_default();
        state.claimed_by(&inputs).0.into_entry()
    }
}

impl StoredState {
    /// Takes over the program's spelling of a document that was recorded as JSON and, after an import, the write-only
    /// values that must not be sent. For example, sending a database's password would undo its rotation.
    pub(crate) fn assuming(mut self, news: &Map) -> (Self, TakenOver) {
        let resource = self.resource_type.resource;
        let follows_aws = self.follow_aws(news);
        let Some(inputs) = &mut self.inputs else { return (self, TakenOver::default()) };
        // An earlier provider's refresh may have recorded one, whose removal would then be planned.
        tags::service::remove_unless_set(resource, inputs, news);
        let mut values = formats::respelled(resource, news, inputs);
        let mut write_only = Vec::new();
        if self.source == Source::Import {
            for (row, target) in updates::targets(&NOT_RESENT, resource).filter(|(row, _)| row.assumed || row.one_time)
            {
                if let Some(new) = present(news.get(&target.path))
                    && present(inputs.get(&target.path)).is_none()
                    && row.applies_to(resource, inputs)
                    && row.applies_to(resource, news)
                {
                    values.insert(target.path.clone(), new.clone());
                    write_only.push(target.path);
                }
            }
        }
        let has_any = follows_aws || !values.is_empty();
        inputs.extend(values);
        (self, TakenOver { write_only, has_any })
    }

    /// Takes over the edits of immutable inputs to a value that AWS already has or, after an import, masks. Returns
    /// whether there were any.
    fn follow_aws(&mut self, news: &Map) -> bool {
        let object = self.object();
        let Some(inputs) = &self.inputs else { return false };
        if self.source == Source::Import
            && let Cow::Owned(outputs) = masks::filled_if_immutable(news, &self.outputs, object)
        {
            self.outputs = outputs;
        }
        let may_follow = |(name, input): (&String, &Value)| {
            news.get(name) != Some(input)
                && self.outputs.get(name) != Some(input)
                && immutable::may_replace(object.member(name).1)
        };
        if !inputs.iter().any(may_follow) {
            return false;
        }
        let drifted = self.drifted(&self.outputs);
        self.inputs.as_mut().is_some_and(|inputs| !immutable::follow(news, inputs, &drifted, object).is_empty())
    }
}
