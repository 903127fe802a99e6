//! Decodes envelopes: objects whose signature marks them as a secret, output, asset, archive, reference or byte string.
//!
//! An output is flattened to its value or an unknown. A reference is flattened to its ID, or its URN if it has no ID.

use std::collections::BTreeMap;

use base64::Engine as _;
use value::asset::{EMPTY_ARCHIVE_HASH, EMPTY_ASSET_HASH};
use value::{Archive, ArchiveMember, ArchiveSource, Asset, AssetSource, Map, Unknown, Value};

use super::error::CodecError;
use super::location::{Location, Step};
use super::options::{Assets, DecodeOptions, Secrets, Unknowns};

pub(super) use value::json::{ASSET_SIGNATURE, SIGNATURE_KEY};

/// The signature of a secret.
pub const SECRET_SIGNATURE: &str = "1b47061264138c4ac30d75fd1eb44270";
pub(super) const OUTPUT_SIGNATURE: &str = "d0e6a833031e9bbcd3f4e8bde6ca49a4";
pub(super) const REFERENCE_SIGNATURE: &str = "5cf8f73096256a8f31e491e813e4eb8e";
pub(super) const ARCHIVE_SIGNATURE: &str = "0def7320c3a5731c473e5ecbe6d01bc7";
pub(super) const BYTE_STRING_SIGNATURE: &str = "803fd3297a5875dc03ca845dda5d2a98";

/// Decodes an envelope from its unfiltered fields.
pub(super) fn open(mut members: Map, options: DecodeOptions, location: &Location<'_>) -> Result<Value, CodecError> {
    let signature = members.remove(SIGNATURE_KEY).unwrap_or_default();
    match signature.as_str() {
        Some(SECRET_SIGNATURE) => match members.remove("value") {
            Some(value) => Ok(mark_secret(value, options)),
            None => Err(CodecError::SecretWithoutValue { key: location.key().to_owned(), path: location.path() }),
        },
        Some(OUTPUT_SIGNATURE) => open_output(members, options, location),
        Some(REFERENCE_SIGNATURE) => open_reference(members, location),
        Some(ASSET_SIGNATURE) => match options.assets {
            Assets::Allow => open_asset(members, location).map(Value::from),
            Assets::Reject => {
                Err(CodecError::UnexpectedAsset { key: location.key().to_owned(), path: location.path() })
            }
        },
        Some(ARCHIVE_SIGNATURE) => match options.assets {
            Assets::Allow => open_archive(members, location).map(Value::from),
            Assets::Reject => {
                Err(CodecError::UnexpectedArchive { key: location.key().to_owned(), path: location.path() })
            }
        },
        Some(BYTE_STRING_SIGNATURE) => open_byte_string(members, location),
        _ => Err(CodecError::UnrecognizedSignature {
            signature: signature.as_str().map_or_else(|| signature.type_name().into_owned(), str::to_owned),
            key: location.key().to_owned(),
            path: location.path(),
        }),
    }
}

/// Marks a value as secret, unless secrets are unwrapped or it is an unknown that the caller must recognize and drop.
fn mark_secret(value: Value, options: DecodeOptions) -> Value {
    match (options.secrets, options.unknowns, &value) {
        (Secrets::Unwrap, _, _) | (_, Unknowns::Drop, Value::Unknown(_)) => value,
        (Secrets::Keep, _, _) => Value::secret(value),
    }
}

fn open_output(mut members: Map, options: DecodeOptions, location: &Location<'_>) -> Result<Value, CodecError> {
    let malformed = |reason| malformed("output", reason, location);
    let secret = match members.remove("secret") {
        None => false,
        Some(Value::Bool(secret)) => secret,
        Some(_) => return Err(malformed("`secret` is not a bool")),
    };
    match members.get("dependencies") {
        None => {}
        Some(Value::Array(urns)) if urns.iter().all(|urn| urn.as_str().is_some()) => {}
        Some(_) => return Err(malformed("`dependencies` is not an array of strings")),
    }
    let value = members.remove("value").unwrap_or(Value::Unknown(Unknown::String));
    Ok(if secret { mark_secret(value, options) } else { value })
}

fn open_reference(mut members: Map, location: &Location<'_>) -> Result<Value, CodecError> {
    let Some(Value::String(urn)) = members.remove("urn") else {
        return Err(malformed("resource reference", "`urn` is missing or not a string", location));
    };
    match members.remove("id") {
        None => Ok(Value::String(urn)),
        Some(Value::String(id)) if id.is_empty() => Ok(Value::Unknown(Unknown::String)),
        Some(Value::Unknown(_)) => Ok(Value::Unknown(Unknown::String)),
        Some(Value::String(id)) => Ok(Value::String(id)),
        Some(Value::Null) => Ok(Value::String(urn)),
        Some(_) => Err(malformed("resource reference", "`id` is not a string", location)),
    }
}

fn open_asset(mut members: Map, location: &Location<'_>) -> Result<Asset, CodecError> {
    let mut text = |name| take_string(&mut members, name, "asset", location);
    let hash = text("hash")?;
    let source = match (text("path")?, text("uri")?, text("text")?) {
        (Some(path), _, _) => AssetSource::Path(path),
        (None, Some(uri), _) => AssetSource::Uri(uri),
        (None, None, Some(text)) => AssetSource::Text(text),
        // Empty fields are not sent, so only the hash identifies an empty asset.
        (None, None, None) => match hash.as_deref() {
            None | Some(EMPTY_ASSET_HASH) => AssetSource::Text(String::new()),
            Some(_) => AssetSource::Elided,
        },
    };
    Ok(Asset { hash, source })
}

fn open_archive(mut members: Map, location: &Location<'_>) -> Result<Archive, CodecError> {
    let mut text = |name| take_string(&mut members, name, "archive", location);
    let hash = text("hash")?;
    let source = match (text("path")?, text("uri")?, members.remove("assets")) {
        (Some(path), _, _) => ArchiveSource::Path(path),
        (None, Some(uri), _) => ArchiveSource::Uri(uri),
        (None, None, Some(Value::Object(assets))) => ArchiveSource::Members(open_members(assets, location)?),
        (None, None, None | Some(Value::Null)) => match hash.as_deref() {
            None | Some(EMPTY_ARCHIVE_HASH) => ArchiveSource::Members(BTreeMap::new()),
            Some(_) => ArchiveSource::Elided,
        },
        (None, None, Some(_)) => return Err(malformed("archive", "`assets` is not an object", location)),
    };
    Ok(Archive { hash, source })
}

fn open_members(assets: Map, location: &Location<'_>) -> Result<BTreeMap<String, ArchiveMember>, CodecError> {
    let mut members = BTreeMap::new();
    for (name, value) in assets {
        let member = match value {
            Value::Asset(asset) => ArchiveMember::Asset(*asset),
            Value::Archive(archive) => ArchiveMember::Archive(*archive),
            _ => {
                let reason = "a member is neither an asset nor an archive";
                return Err(malformed("archive", reason, &location.to(Step::Key(&name))));
            }
        };
        members.insert(name, member);
    }
    Ok(members)
}

fn open_byte_string(mut members: Map, location: &Location<'_>) -> Result<Value, CodecError> {
    let malformed = |reason| malformed("byte string", reason, location);
    let Some(Value::String(text)) = members.remove("value") else {
        return Err(malformed("`value` is missing or not a string"));
    };
    let bytes =
        base64::engine::general_purpose::STANDARD.decode(text).map_err(|_| malformed("`value` is not base64"))?;
    match String::from_utf8(bytes) {
        Ok(text) => Ok(Value::String(text)),
        Err(_) => Err(CodecError::InvalidUtf8 { path: location.path(), what: "the content of a byte string" }),
    }
}

/// Removes a string field. An empty string counts as absent.
fn take_string(
    members: &mut Map,
    name: &'static str,
    kind: &'static str,
    location: &Location<'_>,
) -> Result<Option<String>, CodecError> {
    match members.remove(name) {
        None | Some(Value::Null) => Ok(None),
        Some(Value::String(text)) => Ok(Some(text).filter(|text| !text.is_empty())),
        Some(_) => Err(malformed(kind, "expected a string", &location.to(Step::Key(name)))),
    }
}

fn malformed(kind: &'static str, reason: &'static str, location: &Location<'_>) -> CodecError {
    CodecError::MalformedEnvelope { path: location.path(), kind, reason }
}
