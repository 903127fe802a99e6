//! Recognizes the resources that AWS creates by itself, from `data/aws-created.tsv` and from their surroundings.

use std::collections::HashMap;
use std::sync::LazyLock;

use aws::DefaultNetwork;
use lifecycle::model::row_paths::{self as paths, RowPath};
use serde_json::Value as Json;

use super::conditions::{self, matches};
use super::family::Family;
use super::found::{self, Found, scalar, values_at};
use super::record::Record;

const TABLE: &str = include_str!("../../data/aws-created.tsv");

/// The types to which users add no parts, whatever their kind.
const CLOSED: [&str; 2] = ["EC2::NetworkAcl", "EC2::DHCPOptions"];

/// The way in which a resource is AWS's.
#[derive(Debug, Clone, Copy, PartialEq, Eq, serde::Deserialize)]
#[serde(rename_all = "kebab-case")]
pub(super) enum Kind {
    Default,
    DefaultRule,
    DefaultVpc,
    InstancePart,
    Launched,
    LinkedRole,
    Managed,
    OtherService,
    VpcPart,
    ZonePart,
}

impl Kind {
    pub fn description(self) -> &'static str {
        match self {
            Self::Default => "a default of its service",
            Self::DefaultRule => "a default rule of a security group",
            Self::DefaultVpc => "the default VPC or a part of it",
            Self::InstancePart => "created with an instance",
            Self::Launched => "launched by a group or fleet",
            Self::LinkedRole => "a service-linked role",
            Self::Managed => "managed by AWS",
            Self::OtherService => "created by another service",
            Self::VpcPart => "a part of a VPC",
            Self::ZonePart => "a part of a hosted zone",
        }
    }

    /// Whether the parts of such a resource are AWS's too.
    pub fn includes_parts(self, type_name: &str, is_listed_under: bool) -> bool {
        match self {
            _ if CLOSED.contains(&short(type_name)) => true,
            // Users add parts of their own, as they add rules to the default security group.
            Self::Default | Self::DefaultVpc | Self::VpcPart => false,
            // A user's resource may refer to a managed one, such as a document, but is not listed under it.
            Self::Managed => is_listed_under,
            _ => true,
        }
    }
}

/// For a type, a type that reveals whether AWS or another account has created it.
const WITNESSES: [(&str, &str); 14] = [
    ("AWS::EC2::InternetGateway", "AWS::EC2::VPCGatewayAttachment"),
    ("AWS::EC2::NetworkAcl", "AWS::EC2::VPC"),
    ("AWS::EC2::NetworkInterface", "AWS::EC2::Instance"),
    ("AWS::EC2::NetworkInterfaceAttachment", "AWS::EC2::NetworkInterface"),
    ("AWS::EC2::Route", "AWS::EC2::VPCGatewayAttachment"),
    ("AWS::EC2::SubnetCidrBlock", "AWS::EC2::Subnet"),
    ("AWS::EC2::SubnetNetworkAclAssociation", "AWS::EC2::NetworkAcl"),
    ("AWS::EC2::SubnetNetworkAclAssociation", "AWS::EC2::VPC"),
    ("AWS::EC2::SubnetRouteTableAssociation", "AWS::EC2::Subnet"),
    ("AWS::EC2::VPCDHCPOptionsAssociation", "AWS::EC2::DHCPOptions"),
    ("AWS::EC2::VPCDHCPOptionsAssociation", "AWS::EC2::VPC"),
    ("AWS::EC2::VPCGatewayAttachment", "AWS::EC2::VPC"),
    ("AWS::EC2::Volume", "AWS::EC2::Instance"),
    ("AWS::EC2::VolumeAttachment", "AWS::EC2::Volume"),
];

/// The conditions and the kind of each row, by type.
static RULES: LazyLock<HashMap<&str, Vec<(&str, Kind)>>> = LazyLock::new(|| {
    let mut rules = HashMap::<_, Vec<_>>::new();
    for [types, conditions, kind] in found::rows(TABLE) {
        let Ok(kind) = serde_json::from_value::<Kind>(kind.into()) else { continue };
        types.split(' ').for_each(|name| rules.entry(name).or_default().push((conditions, kind)));
    }
    rules
});

fn short(type_name: &str) -> &str {
    type_name.strip_prefix("AWS::").unwrap_or(type_name)
}

pub(super) fn witnesses(type_name: &str) -> impl Iterator<Item = &'static str> {
    WITNESSES.iter().filter(move |(name, _)| *name == type_name).map(|(_, witness)| *witness)
}

/// Returns the kind if the identifier alone gives one.
pub(super) fn by_identifier(type_name: &str, identifier: &str) -> Option<Kind> {
    if identifier.starts_with("arn:") && identifier.split(':').nth(4) == Some("aws") {
        return Some(Kind::Managed);
    }
    let has_id = |patterns: &str| patterns.split(',').any(|pattern| matches(pattern, identifier));
    let mut rules = RULES.get(short(type_name))?.iter();
    rules.find(|(condition, _)| condition.strip_prefix("id=").is_some_and(has_id)).map(|it| it.1)
}

fn by_model(found: &Found, model: &Json) -> Option<Kind> {
    let tags = found.tags(model);
    let mut rules = [short(found.type_name()), "*"].into_iter().filter_map(|name| RULES.get(name)).flatten();
    rules.find(|(conditions, _)| conditions::hold(conditions, model, &tags)).map(|(_, kind)| *kind)
}

/// Returns the ids of the volumes and network interfaces that are deleted with an instance.
fn instance_parts(model: &Json) -> Vec<&Json> {
    let is_true = |value: &Json| value.as_bool() == Some(true);
    let devices = select(model, paths::INSTANCE_DEVICE, paths::INSTANCE_DEVICE_IS_DELETED, is_true);
    let is_deleted = |device: &Json| device.is_string() && devices.contains(&device);
    let mut parts = select(model, paths::INSTANCE_VOLUME, paths::INSTANCE_VOLUME_DEVICE, is_deleted);
    parts.extend(select(model, paths::INSTANCE_INTERFACE, paths::INSTANCE_INTERFACE_IS_DELETED, is_true));
    parts
}

/// Returns the `wanted` value of each list entry whose `tested` value passes. Both paths lead through the same list.
fn select(model: &Json, wanted: RowPath, tested: RowPath, passes: impl Fn(&Json) -> bool) -> Vec<&Json> {
    let [Some((list, wanted)), Some((_, tested))] = [wanted, tested].map(|it| it.path.split_once("/*/")) else {
        return Vec::new();
    };
    let entries = model[list].as_array().into_iter().flatten();
    let entries = entries.filter(|entry| values_at(entry, tested).into_iter().any(&passes));
    entries.flat_map(|entry| values_at(entry, wanted)).collect()
}

/// Knows the ids that other resources reveal as AWS's.
pub(super) struct Recognizer<'a> {
    all: &'a [Record],
    default_vpc: Option<&'a str>,
    ids: HashMap<String, Kind>,
}

impl<'a> Recognizer<'a> {
    pub fn new(all: &'a [Record], network: &'a DefaultNetwork) -> Self {
        let mut ids: HashMap<_, _> = network.main_route_tables.iter().map(|id| (id.clone(), Kind::VpcPart)).collect();
        ids.extend(network.vpc.iter().chain(&network.subnets).map(|id| (id.clone(), Kind::DefaultVpc)));

        for Record { found, .. } in all {
            let mut add =
                |values: Vec<&Json>, kind| ids.extend(values.into_iter().filter_map(scalar).map(|id| (id, kind)));
            match short(found.type_name()) {
                "EC2::VPC" => add(values_at(&found.model(), paths::VPC_NETWORK_ACL.path), Kind::VpcPart),
                "EC2::VPCGatewayAttachment" => {
                    let model = found.model();
                    if network.vpc.as_deref().is_some_and(|vpc| model[paths::ATTACHMENT_VPC.path] == vpc) {
                        add(values_at(&model, paths::ATTACHMENT_GATEWAY.path), Kind::DefaultVpc);
                    }
                }
                "EC2::Instance" => add(instance_parts(&found.model()), Kind::InstancePart),
                _ => {}
            }
        }

        Self { all, default_vpc: network.vpc.as_deref(), ids }
    }

    pub fn kind(&self, found: &Found, model: &Json, family: &Family) -> Option<Kind> {
        let name = short(found.type_name());
        let by_id = |id: &str| self.ids.get(id).copied().filter(|_| name.starts_with("EC2::"));
        let known = by_identifier(name, &found.identifier).or_else(|| by_id(&found.identifier));

        known.or_else(|| by_model(found, model)).or_else(|| {
            let parent = || family.parents.first().map(|parent| self.all[*parent].found.model()).unwrap_or_default();
            let property = |it: RowPath| model[it.path].as_str().unwrap_or_default();
            let is_plain_rule = |protocol, description| property(protocol) == "-1" && property(description).is_empty();
            let (kind, holds) = match name {
                "EC2::VPCGatewayAttachment" => (
                    Kind::DefaultVpc,
                    self.default_vpc == Some(property(paths::ATTACHMENT_VPC))
                        && !property(paths::ATTACHMENT_GATEWAY).is_empty(),
                ),
                "EC2::Route" => {
                    let is_default = by_id(property(paths::ROUTE_GATEWAY)).is_some()
                        && by_id(property(paths::ROUTE_TABLE)).is_some();
                    (Kind::DefaultVpc, is_default && property(paths::ROUTE_DESTINATION) == "0.0.0.0/0")
                }
                "EC2::VPCCidrBlock" => {
                    (Kind::VpcPart, parent()[paths::VPC_RANGE.path] == property(paths::CIDR_BLOCK_RANGE))
                }
                // Beside other rules, it must be declared, or a new group would lack it.
                "EC2::SecurityGroupEgress"
                    if is_plain_rule(paths::EGRESS_PROTOCOL, paths::EGRESS_DESCRIPTION)
                        && property(paths::EGRESS_RANGE) == "0.0.0.0/0" =>
                {
                    (Kind::DefaultRule, values_at(&parent(), paths::SECURITY_GROUP_EGRESS.path).len() == 1)
                }
                "EC2::SecurityGroupIngress"
                    if is_plain_rule(paths::INGRESS_PROTOCOL, paths::INGRESS_DESCRIPTION)
                        && property(paths::INGRESS_SOURCE) == property(paths::INGRESS_GROUP) =>
                {
                    (Kind::DefaultRule, parent()[paths::SECURITY_GROUP_NAME.path] == "default")
                }
                "Route53::RecordSet" if property(paths::RECORD_TYPE) == "NS" => {
                    let zone = parent();
                    let apex = zone[paths::ZONE_NAME.path].as_str().map(|it| it.trim_end_matches('.'));
                    (Kind::ZonePart, apex == Some(property(paths::RECORD_NAME).trim_end_matches('.')))
                }
                _ => return None,
            };
            holds.then_some(kind)
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn built_in_items_are_recognized_and_namesakes_are_not() {
        let observability = "arn:aws:apprunner:eu-west-1:1:observabilityconfiguration/DefaultConfiguration/1/0";
        for (name, identifier, model, expected) in [
            ("CodePipeline::CustomActionType", "Source|S3|1", "{}", true),
            ("CodePipeline::CustomActionType", "Build|Jenkins|1", "{}", false),
            ("AppRunner::ObservabilityConfiguration", observability, "{}", true),
            ("SSM::Document", "AwsPacker", "{}", true),
            ("SSM::Document", "SSM-SessionManagerRunShell", "{}", false),
            ("CloudTrail::Dashboard", "a", r#"{"Type": "MANAGED"}"#, true),
            ("CloudTrail::Dashboard", "a", r#"{"Type": "CUSTOM"}"#, false),
            ("EC2::SnapshotBlockPublicAccess", "1", r#"{"State": "unblocked"}"#, true),
            ("EC2::SnapshotBlockPublicAccess", "1", r#"{"State": "block-all-sharing"}"#, false),
        ] {
            let found = found::example(name, identifier, &model.parse().unwrap());
            let kind = by_identifier(name, identifier).or(by_model(&found, &found.model()));
            assert_eq!(kind.is_some(), expected, "{name} {identifier} {model}");
        }
    }

    #[test]
    fn every_row_names_known_types_and_properties() {
        for [.., kind] in found::rows::<3>(TABLE) {
            serde_json::from_value::<Kind>(kind.into()).unwrap();
        }
        let mut unknown = Vec::new();
        for (name, rules) in RULES.iter().filter(|(name, _)| **name != "*") {
            let properties = generated::resource_by_cfn(&format!("AWS::{name}")).map(|it| it.properties());
            for condition in rules.iter().flat_map(|(conditions, _)| conditions.split(" & ")) {
                let first = condition.trim_start_matches('!').split(['=', '/']).next().unwrap();
                if !properties
                    .is_some_and(|it| first == "id" || first.starts_with("tag:") || it.get_cfn(first).is_some())
                {
                    unknown.push((name, first));
                }
            }
        }
        assert_eq!(unknown, []);
    }
}
