//! GetSchema: the embedded package schema, decompressed while it is sent, or that of a parameterized package.

use std::io::Read as _;
use std::sync::atomic::Ordering;

use lowering::package::tokens::PACKAGE;
use protocol::pulumirpc::GetSchemaRequest;
use protocol::schema::SchemaText;
use tonic::Status;

use super::run::Run;
use crate::published_sdk::schema::Edits;

/// Opens the package schema in `frame` (one zstd frame with the size of its content) for the request.
///
/// # Errors
///
/// `InvalidArgument` for a schema version other than 0, `Internal` when the embedded frame is damaged.
pub fn open(frame: &'static [u8], request: &GetSchemaRequest) -> Result<SchemaText, Status> {
    let (length, decoder) = decoder(frame, request)?;
    Ok(SchemaText::new(length, decoder))
}

/// Decompresses the whole schema into memory.
pub(super) fn read(frame: &'static [u8], request: &GetSchemaRequest) -> Result<bytes::Bytes, Status> {
    let (length, mut decoder) = decoder(frame, request)?;
    let mut text = Vec::with_capacity(length);
    decoder.read_to_end(&mut text).map_err(|_| Status::internal(DAMAGED))?;
    Ok(text.into())
}

/// Like [`open`], with strings in place of references to the enums that the published SDK lacks.
pub(super) fn for_published_sdk(
    frame: &'static [u8],
    request: &GetSchemaRequest,
    sdk: &semver::Version,
) -> Result<SchemaText, Status> {
    let edits = Edits::of(&read(frame, request)?, sdk).map_err(|_| Status::internal(DAMAGED))?;
    // Decompressing again costs less than holding the schema while the engine reads it.
    let (length, decoder) = decoder(frame, request)?;
    Ok(SchemaText::new(edits.length_after(length), edits.apply(decoder)))
}

/// Returns the schema of the requested package, or `None` for the built-in one.
pub(super) fn of_package(run: &Run, request: &GetSchemaRequest) -> Result<Option<String>, Status> {
    check_version(request)?;
    let name = match request.subpackage_name.as_str() {
        // A request without a name means the package that has replaced the built-in one, if there is one.
        "" => match run.packages.latest() {
            Some(latest) if !latest.is_extension && !run.is_attached.load(Ordering::Relaxed) => latest.name.clone(),
            _ => return Ok(None),
        },
        PACKAGE => return Ok(None),
        name => name.to_owned(),
    };
    let version = request.subpackage_version.trim_start_matches('v');
    let loaded = run.packages.versions(&name);
    match loaded.iter().rfind(|package| version.is_empty() || package.version == version) {
        Some(package) => Ok(Some(package.schema())),
        None if loaded.is_empty() => {
            Err(Status::not_found(format!("package {name:?} is not loaded; call Parameterize first")))
        }
        None => {
            let versions = loaded.iter().map(|package| package.version.as_str()).collect::<Vec<_>>().join(", ");
            Err(Status::not_found(format!("package {name:?} is not loaded in version {version:?}, only in {versions}")))
        }
    }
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
    #[test]
    fn the_schema_is_ready_and_always_the_same() {
        let frame = generated::PACKAGE_SCHEMA_ZST;
        let text = read(frame, &request(0)).unwrap();
        assert_eq!(zstd::zstd_safe::get_frame_content_size(frame).unwrap(), Some(text.len() as u64));
        assert_eq!(read(frame, &request(0)).unwrap(), text);
        let is_compact = !text.iter().any(|byte| matches!(byte, b'\n' | b'\t'));
        assert!(is_compact && text.starts_with(b"{") && text.ends_with(b"}"));
    }
}
