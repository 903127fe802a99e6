//! Encoded values round-trip through our codec and through prost.

use crate::support;

use proptest::prelude::*;
use protocol::codec::{DecodeOptions, EncodeOptions, decode, encode};
use value::{Archive, ArchiveMember, Asset, Map, Unknown, Value, equality};

fn any_asset() -> impl Strategy<Value = Asset> {
    (prop_oneof![".{0,8}".prop_map(Asset::text), ".{1,8}".prop_map(Asset::path)], proptest::option::of("[0-9a-f]{64}"))
        .prop_map(|(asset, hash)| match &asset.source {
            // Empty text with a different hash would decode as elided content.
            value::AssetSource::Text(text) if text.is_empty() => asset,
            _ => Asset { hash, ..asset },
        })
}

fn any_value() -> impl Strategy<Value = Value> {
    let leaf = prop_oneof![
        Just(Value::Null),
        any::<bool>().prop_map(Value::from),
        any::<f64>().prop_filter("NaN differs from itself", |number| !number.is_nan()).prop_map(Value::from),
        ".{0,40}".prop_map(Value::from),
        proptest::sample::select(Unknown::ALL.as_slice()).prop_map(Value::from),
        any_asset().prop_map(Value::from),
        proptest::collection::btree_map(".{0,4}", any_asset().prop_map(ArchiveMember::Asset), 0..3)
            .prop_map(|properties| Archive::members(properties).into()),
    ];
    leaf.prop_recursive(6, 64, 8, |inner| {
        prop_oneof![
            proptest::collection::vec(inner.clone(), 0..8).prop_map(Value::from),
            proptest::collection::btree_map(".{0,12}", inner.clone(), 0..8).prop_map(Value::from),
            inner.prop_map(Value::secret),
        ]
    })
}

fn any_properties() -> impl Strategy<Value = Map> {
    proptest::collection::btree_map(".{0,12}", any_value(), 0..8)
}

proptest! {
    #[test]
    fn values_round_trip(properties in any_properties()) {
        let bytes = encode(&properties, EncodeOptions::KEEP);
        prop_assert_eq!(decode(&bytes, DecodeOptions::KEEP).unwrap(), properties);
    }

    #[test]
    fn prost_decodes_our_output(properties in any_properties()) {
        let bytes = encode(&properties, EncodeOptions::KEEP);
        let json = support::from_wire(&bytes);
        prop_assert_eq!(json.as_object().unwrap().len(), properties.len());
    }

    #[test]
    fn skipped_nulls_make_no_difference(properties in any_properties()) {
        let bytes = encode(&properties, EncodeOptions::SKIP_NULLS);
        let kept = decode(&bytes, DecodeOptions::KEEP).unwrap();
        prop_assert!(equality::equal_maps(&kept, &properties));
        let skipped = decode(&encode(&properties, EncodeOptions::KEEP), DecodeOptions::SKIP_NULLS).unwrap();
        prop_assert_eq!(kept, skipped);
    }

    #[test]
    fn plain_values_hold_neither_secrets_nor_unknowns(properties in any_properties()) {
        let plain = decode(&encode(&properties, EncodeOptions::KEEP), DecodeOptions::PLAIN).unwrap();
        let plain = Value::from(plain);
        prop_assert!(!plain.contains_secret() && !plain.contains_unknown());
    }
}
