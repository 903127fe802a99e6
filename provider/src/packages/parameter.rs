//! The stored format of a package's schemas: a header line with the format version, then a JSON array compressed with zstd.
//!
//! The format version also covers naming. A rule change that renames anything in a stored package needs a new version.

use std::io::Read as _;

use serde_json::Value as Json;
use sha2::{Digest as _, Sha256};

use super::{Document, MAX_PARAMETER_BYTES, MAX_SCHEMA_BYTES, PackageError};

const HEADER: &[u8] = b"cfn-schemas/1\n";
/// The engine does not specify whether a parameter belongs to an extension, so the header records it.
const EXTENSION_HEADER: &[u8] = b"cfn-extension/1\n";
const COMPRESSION_LEVEL: i32 = 6;

/// Returns the parameter and the default package version. Neither depends on file names, order or formatting.
pub(super) fn encode(
    name: &str,
    is_extension: bool,
    documents: &[Document],
) -> Result<(Vec<u8>, String), PackageError> {
    let mut schemas: Vec<&Json> = documents.iter().map(|document| &document.json).collect();
    schemas.sort_by_key(|schema| schema["typeName"].as_str());
    let json = serde_json::to_vec(&schemas).map_err(|error| corrupt(name, error))?;
    let compressed = zstd::bulk::compress(&json, COMPRESSION_LEVEL).map_err(|error| corrupt(name, error))?;
    let parameter = [header(is_extension), &compressed].concat();
    check_json_size(name, &json)?;
    check_parameter_size(name, &parameter)?;
    Ok((parameter, version(&json)))
}

pub(super) fn decode(name: &str, parameter: &[u8]) -> Result<Vec<Document>, PackageError> {
    check_parameter_size(name, parameter)?;
    let compressed = parameter
        .strip_prefix(header(is_extension(parameter)))
        .ok_or_else(|| PackageError::UnknownFormat(name.to_owned()))?;
    let mut json = Vec::new();
    zstd::Decoder::with_buffer(compressed)
        .and_then(|decoder| decoder.take(MAX_SCHEMA_BYTES as u64 + 1).read_to_end(&mut json))
        .map_err(|error| corrupt(name, error))?;
    check_json_size(name, &json)?;
    let schemas: Vec<Json> = serde_json::from_slice(&json).map_err(|error| corrupt(name, error))?;
    Ok(schemas.into_iter().map(|json| Document { origin: format!("package {name}"), json }).collect())
}

pub(super) fn is_extension(parameter: &[u8]) -> bool {
    parameter.starts_with(EXTENSION_HEADER)
}

fn header(is_extension: bool) -> &'static [u8] {
    if is_extension { EXTENSION_HEADER } else { HEADER }
}

/// Derives a version from the schemas. The engine identifies a default provider by its version, and would otherwise
/// keep using a process that it has started with the old schemas. Each part stays within .NET's limit of 65534.
fn version(json: &[u8]) -> String {
    let digest = Sha256::digest(json);
    let part = |at: usize| u16::from_be_bytes([digest[at], digest[at + 1]]) % u16::MAX;
    format!("0.{}.{}", part(0), part(2))
}

fn check_json_size(name: &str, json: &[u8]) -> Result<(), PackageError> {
    if json.len() > MAX_SCHEMA_BYTES { Err(PackageError::SchemasTooLarge(format!("package {name}"))) } else { Ok(()) }
}

fn check_parameter_size(name: &str, parameter: &[u8]) -> Result<(), PackageError> {
    if parameter.len() > MAX_PARAMETER_BYTES { Err(PackageError::ParameterTooLarge(name.to_owned())) } else { Ok(()) }
}

fn corrupt(name: &str, cause: impl ToString) -> PackageError {
    PackageError::Corrupt { name: name.to_owned(), cause: cause.to_string() }
}
