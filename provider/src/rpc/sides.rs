//! Decodes the old and the new side of a Diff or an Update.

use lifecycle::state::checkpoint;
use lifecycle::state::stored::StoredState;
use lifecycle::state::stored::annotations::Annotations;
use tonic::Status;
use value::Map;

use super::{Field, decode};
use crate::resources::Kind;
use crate::stack::{ForceDestroy, imports};

/// The state and the inputs, with the parts that belong to the stack's rules taken off.
pub(super) struct Sides {
    pub(super) olds: Map,
    /// The inputs that the engine recorded. They are essential only for a state without a checkpoint.
    pub(super) old_inputs: Option<Map>,
    pub(super) news: Map,
    pub(super) annotations: Annotations,
    pub(super) force_destroy: ForceDestroy,
}

/// The call that has the sides.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Call {
    Diff,
    Update,
}

impl Sides {
    pub(super) fn decode(
        call: Call,
        kind: Kind,
        olds: &Field,
        old_inputs: &Field,
        news: &Field,
    ) -> Result<Self, Status> {
        const MALFORMED_STATE: &str = "diff failed because malformed resource inputs";
        let options = kind.input_decoding();
        let mut olds = decode::field(olds, options, MALFORMED_STATE)?;
        let mut news = decode::field(news, options, "failed to parse inputs for update")?;
        let is_import = imports::unmark(&mut news);
        let force_destroy = ForceDestroy::take(kind, &mut news);
        let mut old_inputs = match checkpoint::inputs(&olds) {
            // The checkpoint already shows that nothing changed, so the engine's copy is not decoded. An Update of such a
            // state follows a failure, and the copy shows which edit has failed.
            Some(_)
                if call == Call::Diff
                    && StoredState::is_current(&olds, &news)
                    && !imports::needs_engine_inputs(kind, &olds) =>
            {
                None
            }
            Some(_) => decode::optional(old_inputs, options, MALFORMED_STATE).unwrap_or_default(),
            None => decode::optional(old_inputs, options, MALFORMED_STATE)?,
        };
        if let Some(inputs) = &mut old_inputs {
            ForceDestroy::take(kind, inputs);
        }
        let annotations = imports::take_annotations(kind, &mut olds, old_inputs.as_mut());
        if is_import {
            imports::restore_secrets(&annotations, &olds, &mut news);
        }
        imports::assume_program_values(&annotations, &mut olds, &news);
        Ok(Self { olds, old_inputs, news, annotations, force_destroy })
    }
}
