//! State properties that are not in the schema.

use lifecycle::model::Object;
use lifecycle::state::{StateEntry, StoredState, canonical_inputs};
use metadata::model::Type::{self, Any, String as Text};
use serde_json::{Value as Json, json};
use value::Value;

use super::{database, inputs};
use crate::operations::models::*;
use crate::operations::values::{props, val};

fn normalized(resource: metadata::view::Resource, outputs: &value::Map) -> value::Map {
    StoredState::of(resource.into(), StateEntry::new(outputs.clone(), None), None).outputs
}

#[test]
fn name_case_is_corrected_from_the_schema() {
    let check = |recorded: Json, expected: Json| {
        let (recorded, expected) = (props(recorded), props(expected));
        assert_eq!(normalized(database(), &recorded), expected);
    };
    check(json!({ "DBInstanceIdentifier": "a" }), json!({ "dbInstanceIdentifier": "a" }));
    // The correct name is already present.
    check(
        json!({ "dBInstanceIdentifier": "a", "dbInstanceIdentifier": "b" }),
        json!({ "dBInstanceIdentifier": "a", "dbInstanceIdentifier": "b" }),
    );
    // Map keys, free-form values and unknown properties are unchanged.
    check(json!({ "env": { "a": "1", "A": "2" } }), json!({ "env": { "a": "1", "A": "2" } }));
    check(json!({ "free": { "KMSKeyId": null } }), json!({ "free": { "KMSKeyId": null } }));
    check(json!({ "other": [null] }), json!({ "other": [null] }));
    check(
        json!({ "encryption": { "$secret": { "KmsKeyID": "k" } } }),
        json!({ "encryption": { "$secret": { "kmsKeyId": "k" } } }),
    );
    // Secret values are unchanged, including their nulls.
    check(json!({ "users": { "$secret": [null] } }), json!({ "users": { "$secret": [null] } }));
    check(json!({ "users": [null] }), json!({ "users": [] }));
    assert!(matches!(canonical_inputs(&props(inputs()), Object::of(database())), std::borrow::Cow::Borrowed(_)));
    assert_eq!(val(json!({ "$secret": 1 })), Value::secret(1));
}

#[test]
fn inputs_missing_from_the_schema_are_dropped() {
    let either = resource(|model| {
        let one = object(model, [required("a", Text)]);
        let other = object(model, [required("b", Text)]);
        model.properties =
            vec![prop("either", Type::Union(vec![one, other])), prop("free", Any), prop("env", map(Text))];
    });
    let check = |recorded: Json, expected: Json| {
        let (recorded, expected) = (props(recorded), props(expected));
        assert_eq!(*canonical_inputs(&recorded, Object::of(either)), expected);
    };
    check(
        json!({ "gone": 1, "free": { "gone": null }, "env": { "A": null } }),
        json!({ "free": { "gone": null }, "env": {} }),
    );
    // The property may belong to another union arm.
    check(json!({ "either": { "a": "1", "gone": 1 } }), json!({ "either": { "a": "1", "gone": 1 } }));
    check(json!({ "either": { "a": "1", "B": "1" } }), json!({ "either": { "a": "1", "B": "1" } }));
    // Outputs keep unknown properties.
    let outputs = props(json!({ "surprise": 1, "env": { "A": null } }));
    assert_eq!(normalized(either, &outputs), outputs);
}
