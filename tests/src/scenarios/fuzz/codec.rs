//! Fuzzes the value codec.

use protocol::codec::{Assets, DecodeOptions, EncodeOptions, decode, decode_value, encode};

use super::{feature, size};

/// Decodes the bytes with several option sets. Panics if a decoded struct does not round-trip under `KEEP`.
pub fn run(data: &[u8]) -> u64 {
    let option_sets = [
        DecodeOptions::PLAIN,
        DecodeOptions::UNWRAP_SECRETS,
        DecodeOptions::SKIP_NULLS,
        DecodeOptions::KEEP_REJECT_ASSETS,
    ];
    let results: Vec<bool> = option_sets.into_iter().map(|options| decode(data, options).is_ok()).collect();
    let single = decode_value(data, DecodeOptions { assets: Assets::Allow, ..DecodeOptions::KEEP });
    let kind = single.as_ref().map(|value| value.type_name().into_owned()).ok();
    let Ok(properties) = decode(data, DecodeOptions::KEEP) else { return feature((results, kind, false)) };
    let written = encode(&properties, EncodeOptions::KEEP);
    let again = decode(&written, DecodeOptions::KEEP);
    assert!(again.is_ok(), "failed to decode our own output");
    // Compare bytes, because NaN is not equal to itself.
    let rewritten = again.map(|again| encode(&again, EncodeOptions::KEEP)).unwrap_or_default();
    assert!(rewritten == written, "the encoding does not round-trip");
    let kinds: Vec<String> = properties.values().map(|value| value.type_name().into_owned()).take(4).collect();
    feature((results, kind, kinds, size(properties.len())))
}
