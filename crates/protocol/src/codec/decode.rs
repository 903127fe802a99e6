//! Decodes protobuf bytes into values.

use value::{MAX_DEPTH, Map, Unknown, Value};

use super::envelope::{self, SIGNATURE_KEY};
use super::error::CodecError;
use super::location::{Location, Step};
use super::lossless;
use super::options::{DecodeOptions, Nulls, Unknowns};
use super::wire::{Reader, Reason, WireType, tag};

/// Decodes a `google.protobuf.Struct`.
///
/// The last duplicate key wins, and unrecognized protobuf fields are skipped. Outputs are flattened to their values and
/// resource references to their IDs, or to their URNs if they have none.
///
/// # Errors
///
/// [`CodecError`] for malformed or disallowed input.
pub fn decode(bytes: &[u8], options: DecodeOptions) -> Result<Map, CodecError> {
    // The root is a property map, not a value, so a signature key in it has no special meaning.
    match read_struct::<false>(bytes, options, None) {
        Ok(Object { fields, .. }) => Ok(fields),
        Err(error) => Err(*error),
    }
}

/// Like [`decode`], but keeps outputs and resource references. A byte string stays an object with its signature.
///
/// # Errors
///
/// As [`decode`].
pub fn decode_lossless(bytes: &[u8]) -> Result<Map, CodecError> {
    read_struct::<true>(bytes, DecodeOptions::KEEP, None).map(|object| object.fields).map_err(|error| *error)
}

/// Reads a `google.protobuf.Value`. In error messages, the value is called `value`.
///
/// # Errors
///
/// As [`decode`].
pub fn decode_value(bytes: &[u8], options: DecodeOptions) -> Result<Value, CodecError> {
    read_value::<false>(bytes, options, &Location::root("value")).map_err(|error| *error)
}

/// Boxed to keep the `Result` small during recursion.
type Failure = Box<CodecError>;

/// A decoded object. The fields of an envelope are not filtered.
struct Object {
    fields: Map,
    is_envelope: bool,
}

/// Decodes an object. `location` is `None` for the root.
fn read_struct<const LOSSLESS: bool>(
    bytes: &[u8],
    options: DecodeOptions,
    location: Option<&Location<'_>>,
) -> Result<Object, Failure> {
    let mut fields = Map::new();
    let mut is_envelope = false;
    let mut has_omitted = false;
    let mut reader = Reader::new(bytes);
    while let Some(entry) = next_of(&mut reader, tag::FIELDS).map_err(|reason| malformed(reason, location))? {
        let (key, bytes) = read_entry(entry, location)?;
        let step = match location {
            Some(location) => location.to(Step::Key(key)),
            None => Location::root(key),
        };
        let value =
            read_value::<LOSSLESS>(bytes.ok_or_else(|| CodecError::NoKind { path: step.path() })?, options, &step)?;
        is_envelope |= key == SIGNATURE_KEY && location.is_some();
        has_omitted |= is_omitted(&value, options);
        fields.insert(key.to_owned(), value);
    }
    // Filter last, because the signature can appear anywhere and envelopes need all their fields.
    if has_omitted && !is_envelope {
        fields.retain(|_, value| !is_omitted(value, options));
    }
    Ok(Object { fields, is_envelope })
}

fn is_omitted(value: &Value, options: DecodeOptions) -> bool {
    match value {
        Value::Null => options.nulls == Nulls::Skip,
        Value::Unknown(_) => options.unknowns == Unknowns::Drop,
        _ => false,
    }
}

/// Splits a `Struct.fields` entry into key and value, which may come in either order. A missing key is empty.
pub(super) fn read_entry<'a>(
    bytes: &'a [u8],
    location: Option<&Location<'_>>,
) -> Result<(&'a str, Option<&'a [u8]>), Failure> {
    let mut key: &[u8] = &[];
    let mut value = None;
    let mut reader = Reader::new(bytes);
    // Nearly every entry is a key and then a value.
    if let Some(first) = reader.short_field(tag::KEY) {
        key = first;
        value = reader.short_field(tag::VALUE);
    }
    while !reader.is_empty() {
        let mut read = || {
            match reader.tag()? {
                (1, WireType::Length) => key = reader.length_delimited()?,
                (2, WireType::Length) => value = Some(reader.length_delimited()?),
                (1 | 2, _) => return Err("an entry has a field of the wrong wire type"),
                (_, wire_type) => reader.skip(wire_type)?,
            }
            Ok(())
        };
        read().map_err(|reason| malformed(reason, location))?;
    }
    match std::str::from_utf8(key) {
        Ok(key) => Ok((key, value)),
        Err(_) => Err(CodecError::InvalidUtf8 { path: path_of(location), what: "a property name" }.into()),
    }
}

/// A value whose contents are not yet decoded.
enum Kind<'a> {
    Null,
    Bool(bool),
    Number(f64),
    String(&'a [u8]),
    Struct(&'a [u8]),
    List(&'a [u8]),
}

fn read_value<const LOSSLESS: bool>(
    bytes: &[u8],
    options: DecodeOptions,
    location: &Location<'_>,
) -> Result<Value, Failure> {
    let kind = read_kind(bytes).map_err(|reason| malformed(reason, Some(location)))?;
    match kind.ok_or_else(|| CodecError::NoKind { path: location.path() })? {
        Kind::Null => Ok(Value::Null),
        Kind::Bool(value) => Ok(Value::Bool(value)),
        Kind::Number(value) => Ok(Value::Number(value)),
        Kind::String(bytes) => match std::str::from_utf8(bytes) {
            Err(_) => Err(CodecError::InvalidUtf8 { path: location.path(), what: "a string" }.into()),
            Ok(text) => Ok(match Unknown::from_sentinel(text) {
                Some(unknown) => Value::Unknown(unknown),
                None => Value::String(text.to_owned()),
            }),
        },
        Kind::Struct(_) | Kind::List(_) if location.depth() > MAX_DEPTH => {
            Err(CodecError::TooDeep { path: location.path() }.into())
        }
        Kind::Struct(bytes) => {
            let Object { fields, is_envelope } = read_struct::<LOSSLESS>(bytes, options, Some(location))?;
            match is_envelope {
                true if LOSSLESS => lossless::open(fields, location).map_err(Failure::from),
                true => envelope::open(fields, options, location).map_err(Failure::from),
                false => Ok(Value::Object(fields)),
            }
        }
        Kind::List(bytes) => read_list::<LOSSLESS>(bytes, options, location),
    }
}

fn read_list<const LOSSLESS: bool>(
    bytes: &[u8],
    options: DecodeOptions,
    location: &Location<'_>,
) -> Result<Value, Failure> {
    let mut items = Vec::new();
    let mut reader = Reader::new(bytes);
    while let Some(item) = next_of(&mut reader, tag::VALUES).map_err(|reason| malformed(reason, Some(location)))? {
        let item = read_value::<LOSSLESS>(item, options, &location.to(Step::Index(items.len())))?;
        items.push(match (&item, options.unknowns) {
            // Use null so that later items keep their indexes.
            (Value::Unknown(_), Unknowns::Drop) => Value::Null,
            _ => item,
        });
    }
    Ok(Value::Array(items))
}

/// Reads the `kind` oneof. The last field wins.
fn read_kind(bytes: &[u8]) -> Result<Option<Kind<'_>>, Reason> {
    let mut reader = Reader::new(bytes);
    let mut kind = reader.short_field(tag::STRING).map(Kind::String);
    while !reader.is_empty() {
        kind = Some(match reader.tag()? {
            (1, WireType::Varint) => {
                reader.varint()?;
                Kind::Null
            }
            (2, WireType::Fixed64) => Kind::Number(f64::from_bits(reader.fixed64()?)),
            (3, WireType::Length) => Kind::String(reader.length_delimited()?),
            (4, WireType::Varint) => Kind::Bool(reader.varint()? != 0),
            (5, WireType::Length) => Kind::Struct(reader.length_delimited()?),
            (6, WireType::Length) => Kind::List(reader.length_delimited()?),
            (1..=6, _) => return Err("a value has a field of the wrong wire type"),
            (_, wire_type) => {
                reader.skip(wire_type)?;
                continue;
            }
        });
    }
    Ok(kind)
}

/// Returns the next element of the repeated field `wanted`, skipping other fields.
pub(super) fn next_of<'a>(reader: &mut Reader<'a>, wanted: u8) -> Result<Option<&'a [u8]>, Reason> {
    if let Some(field) = reader.short_field(wanted) {
        return Ok(Some(field));
    }
    while !reader.is_empty() {
        match reader.tag()? {
            (number, WireType::Length) if number == u32::from(wanted >> 3) => {
                return reader.length_delimited().map(Some);
            }
            (number, _) if number == u32::from(wanted >> 3) => return Err("a field has the wrong wire type"),
            (_, wire_type) => reader.skip(wire_type)?,
        }
    }
    Ok(None)
}

fn malformed(reason: Reason, location: Option<&Location<'_>>) -> Failure {
    CodecError::Malformed { path: path_of(location), reason }.into()
}

fn path_of(location: Option<&Location<'_>>) -> String {
    location.map_or_else(|| "properties".to_owned(), Location::path)
}
