//! A released function that the provider does not use.

use super::{Entry, unresumable_warning_with};
use crate::diagnostics::commands::ProviderFlags;

/// Returns the warning for an interrupted create that cannot be resumed. `exists` is whether a read found it.
pub fn unresumable_warning(entry: &Entry, identifier: Option<&str>, exists: bool) -> String {
    unresumable_warning_with(&ProviderFlags::default(), entry, identifier, exists)
}
