//! The steps of each call of the engine: the stack's rules before the operation, the operation, and the rules after it.

mod check;
mod create;
mod delete;
mod diff;
mod read;
mod update;

use std::time::Duration;

use value::Urn;

use super::{Inputs, Recorded};
use crate::resources::Implementation;

pub(crate) use check::Check;
pub(crate) use read::Read;

/// The resource that a call is about.
pub(crate) struct Call<'a> {
    pub(crate) implementation: Implementation<'a>,
    pub(crate) urn: Urn,
    /// Empty in a Create.
    pub(crate) id: String,
    pub(crate) timeout: Option<Duration>,
    pub(crate) preview: bool,
}

/// The two sides of a Diff or an Update.
pub(crate) struct Change {
    recorded: Recorded,
    news: Inputs,
    ignore_changes: Vec<String>,
}

impl Change {
    pub(crate) fn new(mut recorded: Recorded, mut news: Inputs, ignore_changes: Vec<String>) -> Self {
        recorded.meet(&mut news);
        Self { recorded, news, ignore_changes }
    }
}
