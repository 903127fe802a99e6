//! The resource types in the soak test.

use serde_json::{Value as Json, json};

/// A resource type, its name property and the property that clients update.
pub(super) struct Kind {
    pub(super) type_name: &'static str,
    pub(super) name: &'static str,
    pub(super) property: &'static str,
    /// Everything else that a create needs.
    pub(super) rest: fn() -> Json,
    pub(super) value: fn(u64) -> Json,
}

pub(super) const KINDS: [Kind; 3] = [
    Kind {
        type_name: "AWS::SSM::Parameter",
        name: "Name",
        property: "Value",
        rest: || json!({"Type": "String"}),
        value: |random_value| json!(format!("value {random_value}")),
    },
    Kind {
        type_name: "AWS::Logs::LogGroup",
        name: "LogGroupName",
        property: "RetentionInDays",
        rest: || json!({}),
        value: |random_value| json!([1, 3, 5, 7, 14, 30].get(random_value as usize % 6)),
    },
    Kind {
        type_name: "AWS::SQS::Queue",
        name: "QueueName",
        property: "DelaySeconds",
        rest: || json!({}),
        value: |random_value| json!(random_value % 900),
    },
];
