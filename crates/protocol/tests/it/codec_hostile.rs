//! Decoding errors and their messages.

use crate::support;

use proptest::prelude::*;
use protocol::codec::{DecodeOptions, decode};
use serde_json::{Value as Json, json};
use support::*;
use value::{Map, Value};

#[track_caller]
fn assert_rejected(wire: &Json, options: DecodeOptions, expected: &str) {
    let error = decode(&to_wire(wire), options).unwrap_err();
    assert_eq!(error.to_string(), expected);
}

#[test]
fn rejects_malformed_envelopes() {
    let keep = DecodeOptions::KEEP;
    assert_rejected(&json!({"p": {SIGNATURE: SECRET}}), keep, "malformed RPC secret: missing value for \"p\"");
    assert_rejected(
        &json!({"p": [{"q\"": [{SIGNATURE: SECRET}]}]}),
        keep,
        "malformed RPC secret: missing value for \"q\\\"\" at p[0][\"q\\\"\"][0]",
    );
    assert_rejected(
        &json!({"p": {SIGNATURE: "nope"}}),
        keep,
        "unrecognized signature 'nope' in property map for \"p\"",
    );
    assert_rejected(&json!({"p": {SIGNATURE: 1}}), keep, "unrecognized signature 'number' in property map for \"p\"");
    assert_rejected(
        &json!({"p": {SIGNATURE: OUTPUT, "secret": 1}}),
        keep,
        "p: malformed output: `secret` is not a bool",
    );
    let reason = "p: malformed output: `dependencies` is not an array of strings";
    assert_rejected(&json!({"p": {SIGNATURE: OUTPUT, "dependencies": [1]}}), keep, reason);
    let reason = "p: malformed resource reference: `urn` is missing or not a string";
    assert_rejected(&json!({"p": {SIGNATURE: REFERENCE}}), keep, reason);
    let reason = "p.text: malformed asset: expected a string";
    assert_rejected(&json!({"p": {SIGNATURE: ASSET, "text": 1}}), keep, reason);
    let reason = "p.f: malformed archive: a member is neither an asset nor an archive";
    assert_rejected(&json!({"p": {SIGNATURE: ARCHIVE, "assets": {"f": "x"}}}), keep, reason);
    let reason = "p: malformed byte string: `value` is not base64";
    assert_rejected(&json!({"p": {SIGNATURE: BYTES, "value": "?"}}), keep, reason);
    let reason = "p: malformed property value: the content of a byte string is not valid UTF-8; \
                  encode binary data, for example as base64";
    assert_rejected(&json!({"p": {SIGNATURE: BYTES, "value": "/w=="}}), keep, reason);
}

#[test]
fn rejects_disallowed_assets() {
    let reject = DecodeOptions::KEEP_REJECT_ASSETS;
    let asset = json!({SIGNATURE: ASSET, "text": "t"});
    assert_rejected(&json!({"p": asset}), reject, "unexpected Asset property value for \"p\"");
    assert_rejected(&json!({"p": {"q": [asset]}}), reject, "unexpected Asset property value for \"q\" at p.q[0]");
    let archive = json!({SIGNATURE: ARCHIVE});
    assert_rejected(&json!({"p": archive}), reject, "unexpected Asset Archive property value for \"p\"");
}

/// Encodes a length-delimited field.
fn field(number: u8, content: &[u8]) -> Vec<u8> {
    let mut bytes = vec![number << 3 | 2];
    prost::encode_length_delimiter(content.len(), &mut bytes).unwrap();
    bytes.extend_from_slice(content);
    bytes
}

/// Encodes a struct with one entry.
fn struct_with(key: &[u8], value: &[u8]) -> Vec<u8> {
    field(1, &[field(1, key), field(2, value)].concat())
}

#[test]
fn rejects_malformed_protobuf() {
    let malformed = |bytes: &[u8], expected: &str| {
        assert_eq!(decode(bytes, DecodeOptions::KEEP).unwrap_err().to_string(), expected, "{bytes:?}");
    };
    let no_kind = "k: malformed property value: no kind is set (use null_value for null)";
    malformed(&struct_with(b"k", &[]), no_kind);
    malformed(&field(1, &field(1, b"k")), no_kind);
    let not_text =
        "k: malformed property value: a string is not valid UTF-8; encode binary data, for example as base64";
    malformed(&struct_with(b"k", &field(3, &[0xff])), not_text);
    let name = "properties: malformed property value: a property name is not valid UTF-8; \
                encode binary data, for example as base64";
    malformed(&struct_with(&[0xff], &[8, 0]), name);
    malformed(&[10, 5, 1], "properties: malformed property value: the message ends early");
    malformed(&[10], "properties: malformed property value: the message ends early");
    malformed(&[0x80; 11], "properties: malformed property value: varint is too long");
    malformed(&[7], "properties: malformed property value: a field has an unknown wire type");
    malformed(&[2, 0], "properties: malformed property value: a field number is out of range");
    malformed(&[8, 0], "properties: malformed property value: a field has the wrong wire type");
    malformed(&[20], "properties: malformed property value: unmatched end-group tag");
    malformed(&[19], "properties: malformed property value: the message ends early");
    malformed(&struct_with(b"k", &[17, 0]), "k: malformed property value: the message ends early");
    malformed(&struct_with(b"k", &[24, 0]), "k: malformed property value: a value has a field of the wrong wire type");
}

#[test]
fn skips_unknown_fields() {
    let unknown = [
        field(15, b"text"),
        vec![14 << 3, 1],
        vec![13 << 3 | 1, 0, 0, 0, 0, 0, 0, 0, 0],
        vec![12 << 3 | 5, 0, 0, 0, 0],
        // A group with a group in it.
        vec![11 << 3 | 3, 10 << 3 | 3, 9 << 3, 1, 10 << 3 | 4, 11 << 3 | 4],
    ]
    .concat();
    let around = |bytes: Vec<u8>| [unknown.clone(), bytes, unknown.clone()].concat();
    let entry = around([field(1, b"k"), field(2, &around(vec![32, 1]))].concat());
    let decoded = decode(&around(field(1, &entry)), DecodeOptions::KEEP);
    assert_eq!(decoded, Ok(Map::from([("k".to_owned(), true.into())])));
}

#[test]
fn last_duplicate_wins() {
    let bytes = [struct_with(b"k", &[32, 1]), struct_with(b"k", &[8, 0])].concat();
    assert_eq!(decode(&bytes, DecodeOptions::KEEP), Ok(Map::from([("k".to_owned(), Value::Null)])));
    let last_kind = struct_with(b"k", &[8, 0, 32, 1]);
    assert_eq!(decode(&last_kind, DecodeOptions::KEEP), Ok(Map::from([("k".to_owned(), true.into())])));
    // Key and value may come in either order, and a missing key is empty.
    let reversed = field(1, &[field(2, &[8, 0]), field(1, b"k")].concat());
    assert_eq!(decode(&reversed, DecodeOptions::KEEP), Ok(Map::from([("k".to_owned(), Value::Null)])));
    let unnamed = field(1, &field(2, &[8, 0]));
    assert_eq!(decode(&unnamed, DecodeOptions::KEEP), Ok(Map::from([(String::new(), Value::Null)])));
}

/// Builds a struct nested `levels` deep, back to front. `headers` lists each level's fields from the inside out.
fn nested(levels: usize, headers: &[(u8, &[u8])]) -> Vec<u8> {
    let outermost: [(u8, &[u8]); 2] = [(2, &[1 << 3 | 2, 1, b'k']), (1, &[])];
    let mut reversed = vec![0, 8];
    for level in 0..levels {
        let headers = if level + 1 == levels { &outermost } else { headers };
        for (number, before) in headers {
            let mut header = before.to_vec();
            header.push(number << 3 | 2);
            prost::encode_length_delimiter(reversed.len(), &mut header).unwrap();
            reversed.extend(header.iter().rev());
        }
    }
    reversed.reverse();
    reversed
}

#[test]
fn depth_is_limited_on_a_default_stack() {
    let test = || {
        let object: &[(u8, &[u8])] = &[(2, &[1 << 3 | 2, 1, b'k']), (1, &[]), (5, &[])];
        let array: &[(u8, &[u8])] = &[(1, &[]), (6, &[])];
        for headers in [object, array] {
            assert!(decode(&nested(value::MAX_DEPTH, headers), DecodeOptions::KEEP).is_ok());
            for levels in [value::MAX_DEPTH + 1, 100_000] {
                let error = decode(&nested(levels, headers), DecodeOptions::KEEP).unwrap_err().to_string();
                assert!(error.contains("nested deeper than 512 levels"), "{error}");
                assert!(error.len() < 300, "{error}");
            }
        }
    };
    let thread = std::thread::Builder::new().stack_size(2 * 1024 * 1024).spawn(test).unwrap();
    assert!(thread.join().is_ok());
}

proptest! {
    #[test]
    fn arbitrary_bytes_never_panic(bytes in proptest::collection::vec(any::<u8>(), 0..64)) {
        let _ = decode(&bytes, DecodeOptions::PLAIN);
    }

    #[test]
    fn corrupt_structs_never_panic(position in 0_usize..1000, byte in any::<u8>(), end in 0_usize..1000) {
        let mut bytes = to_wire(&json!({
            "a": {SIGNATURE: SECRET, "value": [1, "x", null]},
            "b": {SIGNATURE: OUTPUT, "dependencies": ["u"]},
            "c": {SIGNATURE: ARCHIVE, "assets": {"f": {SIGNATURE: ASSET, "text": "t"}}},
        }));
        let length = bytes.len();
        bytes[position % length] = byte;
        bytes.truncate(length - end % length);
        let _ = decode(&bytes, DecodeOptions::KEEP);
    }
}
