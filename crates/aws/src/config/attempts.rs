//! Parses `maxRetries`.

use super::error::ConfigError;
use super::parse::Reader;

/// Attempts per request and per operation when neither `maxRetries` nor `AWS_MAX_ATTEMPTS` is set.
pub(crate) const DEFAULT_MAX_ATTEMPTS: u32 = 25;

/// Reads `maxRetries`, which counts attempts. Zero means one attempt. Negative values are rejected.
pub(super) fn read(reader: &Reader<'_>) -> Result<Option<u32>, ConfigError> {
    match reader.integer("maxRetries")? {
        None => Ok(None),
        Some(attempts) if attempts < 0 => {
            Err(reader.bad_integer("maxRetries", attempts.to_string(), "must not be negative"))
        }
        Some(attempts) => Ok(Some(u32::try_from(attempts).unwrap_or(u32::MAX).max(1))),
    }
}
