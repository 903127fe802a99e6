//! The third stage: adds the unchanged values that the handler would otherwise lose.

pub(super) mod omit;
mod resent_list;
pub(super) mod restored;
pub(super) mod unconfirmed;
pub(super) mod write_only;
