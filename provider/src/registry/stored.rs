//! The stored form of a schema: a prefix with the format's version, then its JSON, compressed with zstd, in Base64.

use std::io::{self, Read as _};

use base64::prelude::{BASE64_STANDARD, Engine as _};

const PREFIX: &str = "cfn-schema/1:";
/// Several times the size of AWS's largest schema without its descriptions.
const MAX_JSON_BYTES: usize = 2 << 20;
const COMPRESSION_LEVEL: i32 = 9;

pub(super) fn encode(json: &str) -> io::Result<String> {
    check_size(json.len())?;
    let mut compressor = zstd::bulk::Compressor::new(COMPRESSION_LEVEL)?;
    // Otherwise damage could pass for another schema.
    compressor.include_checksum(true)?;
    Ok(format!("{PREFIX}{}", BASE64_STANDARD.encode(compressor.compress(json.as_bytes())?)))
}

pub(super) fn decode(stored: &str) -> io::Result<String> {
    check_size(stored.len() / 2)?;
    let text = stored.strip_prefix(PREFIX).ok_or_else(|| io::Error::other("this release does not know its format"))?;
    let compressed = BASE64_STANDARD.decode(text).map_err(io::Error::other)?;
    let mut json = String::new();
    zstd::Decoder::with_buffer(&compressed[..])?.take(MAX_JSON_BYTES as u64 + 1).read_to_string(&mut json)?;
    check_size(json.len())?;
    Ok(json)
}

fn check_size(bytes: usize) -> io::Result<()> {
    if bytes > MAX_JSON_BYTES { Err(io::Error::other("it is larger than 2 MiB")) } else { Ok(()) }
}

#[cfg(test)]
mod tests {
    use super::*;

    const JSON: &str = r#"{"typeName":"AWS::Lantern::Vault","properties":{"Name":{"type":"string"}}}"#;

    #[test]
    fn damage_is_never_another_schema() -> io::Result<()> {
        let stored = encode(JSON)?;
        assert_eq!(decode(&stored)?, JSON);
        for at in 0..stored.len() {
            let changed = format!("{}A{}", &stored[..at], &stored[at + 1..]);
            assert!(decode(&changed).ok().is_none_or(|json| json == JSON), "changed at {at}");
            assert!(decode(&stored[..at]).ok().is_none_or(|json| json.is_empty()), "cut at {at}");
        }
        Ok(())
    }

    #[test]
    fn size_is_limited_in_both_directions() -> io::Result<()> {
        let large = " ".repeat(MAX_JSON_BYTES + 1);
        let stored = format!("{PREFIX}{}", BASE64_STANDARD.encode(zstd::bulk::compress(large.as_bytes(), 1)?));
        for result in [encode(&large), decode(&stored)] {
            assert_eq!(result.map_err(|error| error.to_string()), Err("it is larger than 2 MiB".to_owned()));
        }
        assert_eq!(decode(&encode(&large[1..])?)?.len(), MAX_JSON_BYTES);
        Ok(())
    }
}
