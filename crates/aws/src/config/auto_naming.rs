//! Parses `autoNaming`.

use lifecycle::AutoNamingSettings;

use super::error::ConfigError;
use super::parse::Reader;

/// Bounds `randomSuffixMinLength`, and with it the memory for each name.
const MAX_SUFFIX_LENGTH: i64 = 256;

pub(super) fn read(reader: &Reader<'_>) -> Result<Option<AutoNamingSettings>, ConfigError> {
    const SUFFIX: &str = "randomSuffixMinLength";
    let Some(object) = reader.object("autoNaming")? else { return Ok(None) };
    let fields = Reader::nested(&object, "autoNaming");
    let min_length = fields.integer(SUFFIX)?.unwrap_or(0).max(0);
    if min_length > MAX_SUFFIX_LENGTH {
        let reason = format!("must be at most {MAX_SUFFIX_LENGTH}");
        return Err(fields.bad_integer(SUFFIX, min_length.to_string(), &reason));
    }
    Ok(Some(AutoNamingSettings {
        auto_trim: fields.boolean("autoTrim")?.unwrap_or(false),
        random_suffix_min_length: usize::try_from(min_length).unwrap_or_default(),
    }))
}
