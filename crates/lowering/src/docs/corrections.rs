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

/// Top-level properties to which AWS has copied a sibling's description, and whose schema has no better one. Same columns.
#[rustfmt::skip]
const MISCOPIED: &[(&str, &str, &str)] = &[
    ("AWS::AIOps::InvestigationGroup", "LastModifiedBy", "The name of the user who last changed the investigation group."),
    ("AWS::AppConfig::ExtensionAssociation", "Arn", "The ARN of the extension association."),
    ("AWS::AppSync::FunctionConfiguration", "RequestMappingTemplateS3Location", "The location of the request mapping template in S3."),
    ("AWS::BillingConductor::CustomLineItem", "Arn", "The ARN of the custom line item."),
    ("AWS::CertificateManager::Certificate", "CertificateArn", "The ARN of the certificate."),
    ("AWS::DataZone::Owner", "OwnerIdentifier", "The ID of the owner."),
    ("AWS::DataZone::Owner", "OwnerType", "Whether the owner is a user or a group."),
    ("AWS::DirectConnect::PrivateVirtualInterface", "VirtualInterfaceArn", "The ARN of the virtual interface."),
    ("AWS::EC2::IPAMPrefixListResolverTarget", "IpamPrefixListResolverTargetArn", "The ARN of the prefix list resolver target."),
    ("AWS::IoT::DomainConfiguration", "ServerCertificates", "The ARN and status of each server certificate."),
    ("AWS::IoT::JobTemplate", "Arn", "The ARN of the job template."),
    ("AWS::MPA::ApprovalTeam", "UpdateSessionArn", "The ARN of the session that approves an update of the team."),
    ("AWS::MediaLive::SdiSource", "Mode", "The mode of a source whose type is `QUAD`."),
    ("AWS::Neptune::DBCluster", "RestoreToTime", "The time to which the source cluster is restored."),
    ("AWS::Neptune::DBCluster", "RestoreType", "Whether the restore is a `full-copy` or a `copy-on-write` clone."),
    ("AWS::Neptune::DBCluster", "SourceDBClusterIdentifier", "The cluster from which to restore."),
    ("AWS::Neptune::DBCluster", "UseLatestRestorableTime", "Whether to restore the source cluster to its latest restorable time."),
    ("AWS::QuickSight::Folder", "ParentFolderArn", "The ARN of the parent folder."),
    ("AWS::VpcLattice::AccessLogSubscription", "ResourceArn", "The ARN of the resource whose access is logged."),
    ("AWS::Wisdom::AIGuardrailVersion", "AIGuardrailId", "The ID of the AI guardrail."),
    ("AWS::WorkSpacesWeb::IdentityProvider", "PortalArn", "The ARN of the web portal."),
];

/// Product names that AWS's tools have dropped or left as XML entity names, grouped by a part that is quick to rule out.
const PHRASES: &[(&str, &[(&str, &str)])] = &[
    (") in the **", &[(") in the **.", ")."), (") in the ** .", ").")]),
    ("* ** ", &[("* ** condition", "* condition")]),
    ("the ( ", &[("the ( SSM )", "the SSM")]),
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
    PROPERTIES.iter().chain(MISCOPIED).find(|row| (row.0, row.1) == (cfn_type, name)).map(|row| row.2)
}

/// The names of XML entities that stand for a product only in one service. Columns: service, entity, product.
const ENTITIES: &[(&str, &str, &str)] = &[
    ("AWS::IoTAnalytics", "ITA", "IoT Analytics"),
    ("AWS::Lambda", "LAM", "Lambda"),
    ("AWS::RefactorSpaces", "ABP", "API Gateway"),
];

pub(super) fn entities<'t>(service: &str, text: &'t str) -> Cow<'t, str> {
    let Some((_, entity, product)) = ENTITIES.iter().find(|row| row.0 == service && text.contains(row.1)) else {
        return text.into();
    };
    let is_separator = |it: char| !it.is_alphanumeric() && it != '_';
    let words =
        text.split_inclusive(is_separator).flat_map(|word| match word.trim_end_matches(is_separator) == *entity {
            true => [*product, word.trim_start_matches(entity)],
            false => [word, ""],
        });
    words.collect::<String>().into()
}

pub(super) fn phrases(text: &str) -> Cow<'_, str> {
    replace_all(text, PHRASES.iter().filter(|(part, _)| text.contains(part)).flat_map(|(_, rows)| *rows))
}

pub(super) fn replace_all<'t, 'r>(
    text: &'t str,
    rows: impl IntoIterator<Item = &'r (&'r str, &'r str)>,
) -> Cow<'t, str> {
    rows.into_iter().fold(Cow::Borrowed(text), |text, (wrong, right)| match text.contains(wrong) {
        true => text.replace(wrong, right).into(),
        false => text,
    })
}
