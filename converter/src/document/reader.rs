//! Reader.
use crate::diagnostic::{Diagnostic, error};
pub(crate) const MAX_BYTES: usize = 16 << 20;
pub(crate) const MAX_NODES: usize = 1_000_000;
/// Reads a YAML or JSON file.
pub(crate) fn read(_file: &str, _bytes: &[u8]) -> Result<super::Node, Diagnostic> {
    Err(error(None, "", ""))
}
