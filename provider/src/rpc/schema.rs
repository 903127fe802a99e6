//! GetSchema: the embedded package schema, decompressed while it is sent, or that of a parameterized package.

use std::io::Read as _;

use protocol::pulumirpc::GetSchemaRequest;
use protocol::schema::SchemaText;
use tonic::Status;

use crate::packages::Packages;

/// Opens the package schema in `frame` (one zstd frame with the size of its content) for the request.
///
/// # Errors
///
/// `InvalidArgument` for a schema version other than 0, `Internal` when the embedded frame is damaged.
pub fn open(frame: &'static [u8], request: &GetSchemaRequest) -> Result<SchemaText, Status> {
    let (length, decoder) = decoder(frame, request)?;
    Ok(SchemaText::new(length, decoder))
}

/// Decompresses the whole schema, for in-process callers.
pub(super) fn read(frame: &'static [u8], request: &GetSchemaRequest) -> Result<bytes::Bytes, Status> {
    let (length, mut decoder) = decoder(frame, request)?;
    let mut text = Vec::with_capacity(length);
    decoder.read_to_end(&mut text).map_err(|_| Status::internal(DAMAGED))?;
    Ok(text.into())
}

/// Returns the schema of the requested package, by default the latest, or `None` before any Parameterize.
pub(super) fn of_package(packages: &Packages, request: &GetSchemaRequest) -> Result<Option<String>, Status> {
    let Some(latest) = packages.latest() else { return Ok(None) };
    check_version(request)?;
    let name = &request.subpackage_name;
    let package = if name.is_empty() { Some(latest) } else { packages.get(name) };
    let not_loaded = || Status::not_found(format!("package {name:?} is not loaded; call Parameterize first"));
    Ok(Some(package.ok_or_else(not_loaded)?.schema()))
}

fn check_version(request: &GetSchemaRequest) -> Result<(), Status> {
    match request.version {
        0 => Ok(()),
        version => Err(Status::invalid_argument(format!("unsupported schema version {version}"))),
    }
}

const DAMAGED: &str = "failure loading schema: the embedded schema is corrupt; reinstall the plugin";

type Decoder = zstd::stream::read::Decoder<'static, &'static [u8]>;

fn decoder(frame: &'static [u8], request: &GetSchemaRequest) -> Result<(usize, Decoder), Status> {
    check_version(request)?;
    let length = zstd::zstd_safe::get_frame_content_size(frame).ok().flatten();
    let length = length.and_then(|length| usize::try_from(length).ok()).ok_or_else(|| Status::internal(DAMAGED))?;
    let decoder = Decoder::with_buffer(frame).map_err(|_| Status::internal(DAMAGED))?;
    Ok((length, decoder))
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)] // a failed unwrap is the test's failure
    use super::*;

    fn request(version: i32) -> GetSchemaRequest {
        GetSchemaRequest { version, ..GetSchemaRequest::default() }
    }

    #[test]
    fn schema_is_returned_whole_or_fails() {
        let text = "{\"name\":\"aws-native\"}".repeat(1000);
        let frame: &'static [u8] = zstd::bulk::compress(text.as_bytes(), 3).unwrap().leak();
        assert_eq!(read(frame, &request(0)).unwrap(), text.as_bytes());
        assert_eq!(read(frame, &request(1)).unwrap_err().message(), "unsupported schema version 1");
        for damaged in [&b""[..], b"no frame", &frame[..frame.len() / 2]] {
            assert_eq!(read(damaged, &request(0)).unwrap_err().message(), DAMAGED);
        }
    }

    /// The schema is embedded, not rebuilt per request.
    #[cfg(feature = "embedded")]
    #[test]
    fn c79_the_schema_is_ready_and_always_the_same() {
        let frame = generated::PACKAGE_SCHEMA_ZST;
        let text = read(frame, &request(0)).unwrap();
        assert_eq!(zstd::zstd_safe::get_frame_content_size(frame).unwrap(), Some(text.len() as u64));
        assert_eq!(read(frame, &request(0)).unwrap(), text);
        let is_compact = !text.iter().any(|byte| matches!(byte, b'\n' | b'\t'));
        assert!(is_compact && text.starts_with(b"{") && text.ends_with(b"}"));
    }
}
