//! Decodes the files that users write.

use std::io;

/// Decodes UTF-8, or what a byte order mark selects.
///
/// # Errors
///
/// Fails if the bytes are in neither encoding.
pub fn decode(bytes: impl AsRef<[u8]>) -> io::Result<String> {
    match encoding_rs::UTF_8.decode(bytes.as_ref()) {
        (_, _, true) => Err(io::Error::new(io::ErrorKind::InvalidData, "it is not UTF-8; save it as UTF-8")),
        (text, _, false) => Ok(text.into_owned()),
    }
}
