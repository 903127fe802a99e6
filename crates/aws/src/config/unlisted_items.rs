//! `unlistedItems`: the user's answers about the stored items of shared lists that the program lacks.

use std::collections::BTreeMap;

use value::Map;

use super::ConfigError;
use super::parse::Reader;

/// The name of the setting.
pub const UNLISTED_ITEMS: &str = "unlistedItems";

/// Whether each item stays.
pub(super) fn read(values: &Map) -> Result<BTreeMap<String, bool>, ConfigError> {
    let answers = Reader::new(values).object(UNLISTED_ITEMS)?.unwrap_or_default();
    let stays = |(key, answer): (String, String)| match answer.trim().to_lowercase().as_str() {
        "keep" => Ok((key, true)),
        "remove" => Ok((key, false)),
        _ => Err(ConfigError::Shape {
            key: format!("{UNLISTED_ITEMS}.{key}"),
            reason: "expected keep or remove".to_owned(),
        }),
    };
    Reader::nested(&answers, UNLISTED_ITEMS).string_map()?.into_iter().map(stays).collect()
}
