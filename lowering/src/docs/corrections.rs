//! Repairs defects in AWS's documentation. The rows are model-written from a survey of the package schema.

use std::borrow::Cow;

/// Replaces the description of a top-level property. These are parts of import ids. Columns: type, property, description.
const PROPERTIES: &[(&str, &str, &str)] = &[
    (
        "AWS::EC2::Route",
        "CidrBlock",
        "The destination of the route: an IPv4 or IPv6 block, or the ID of a prefix list.",
    ),
    ("AWS::EC2::VPCGatewayAttachment", "AttachmentType", "The kind of gateway, such as `IGW` for an internet gateway."),
    ("AWS::Lambda::Permission", "Id", "The `Sid` of the statement in the function's policy."),
    ("AWS::SQS::Queue", "QueueUrl", "The URL of the queue."),
];

/// Product names that AWS's tools have dropped or left as XML entity names, grouped by a part that is quick to rule out.
const PHRASES: &[(&str, &[(&str, &str)])] = &[
    (") in the **", &[(") in the **.", ")."), (") in the ** .", ").")]),
    (
        "long",
        &[
            ("ABPlong", "Amazon API Gateway"),
            ("AKAlong", "Managed Service for Apache Flink"),
            ("ASMlong", "AWS Secrets Manager"),
            ("CLIlong", "AWS CLI"),
            ("ECSlong", "Amazon ECS"),
            ("EVlong", "Amazon EventBridge"),
            ("FARGATElong", "AWS Fargate"),
            ("IAMlong", "IAM"),
            ("KMSlong", "AWS Key Management Service"),
            ("LAMlong", "AWS Lambda"),
            ("SSOlong", "IAM Identity Center"),
            ("SUPlong", "AWS Support"),
        ],
    ),
];

pub(super) fn property(cfn_type: &str, name: &str) -> Option<&'static str> {
    PROPERTIES.iter().find(|row| (row.0, row.1) == (cfn_type, name)).map(|row| row.2)
}

/// The documentation package writes "AWS  key" for "AWS KMS key". In a schema, two spaces may be a typo.
pub(super) fn restore_kms(text: &str) -> Cow<'_, str> {
    match text.contains("AWS  ") {
        true => text.replace("AWS  ", "AWS KMS ").into(),
        false => text.into(),
    }
}

pub(super) fn phrases(text: &str) -> Cow<'_, str> {
    let rows = PHRASES.iter().filter(|(part, _)| text.contains(part)).flat_map(|(_, rows)| *rows);
    rows.fold(Cow::Borrowed(text), |text, (wrong, right)| match text.contains(wrong) {
        true => text.replace(wrong, right).into(),
        false => text,
    })
}
