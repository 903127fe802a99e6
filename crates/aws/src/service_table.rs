//! The services that the provider calls without an SDK client, and the names and hosts that the AWS SDKs use for them.

use super::partition::Partition;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Service {
    CloudFormation,
    DynamoDb,
    Ec2,
    Ecr,
    Events,
    Kinesis,
    Kms,
    Lambda,
    Logs,
    Route53,
    S3,
    SecretsManager,
    Sqs,
    Ssm,
    StepFunctions,
}

/// The endpoint variant that the environment or the profile selects.
#[derive(Debug, Clone, Copy)]
pub(super) struct Variant {
    pub(crate) fips: bool,
    pub(crate) dual_stack: bool,
}

/// The way in which a service's hosts depart from `NAME[-fips].REGION.DOMAIN`.
#[derive(Clone, Copy)]
enum Hosts {
    Regular,
    /// In GovCloud, the standard IPv4 host is the FIPS host.
    FipsInGovCloud,
    /// The IPv4 hosts start with `api.`.
    ApiPrefix,
    /// The dual-stack hosts have the label `dualstack` in the standard domain.
    DualStackLabel,
    /// In the public partitions, the standard hosts serve IPv6.
    AlwaysDualStack,
    /// Each partition has one host, without a region.
    Global,
}

impl Service {
    pub(super) const ALL: [Self; 15] = [
        Self::CloudFormation,
        Self::DynamoDb,
        Self::Ec2,
        Self::Ecr,
        Self::Events,
        Self::Kinesis,
        Self::Kms,
        Self::Lambda,
        Self::Logs,
        Self::Route53,
        Self::S3,
        Self::SecretsManager,
        Self::Sqs,
        Self::Ssm,
        Self::StepFunctions,
    ];

    /// The signing name, the SDK IDs and the hosts.
    fn row(self) -> (&'static str, &'static [&'static str], Hosts) {
        match self {
            Self::CloudFormation => ("cloudformation", &["cloudformation"], Hosts::FipsInGovCloud),
            Self::DynamoDb => ("dynamodb", &["dynamodb"], Hosts::FipsInGovCloud),
            Self::Ec2 => ("ec2", &["ec2"], Hosts::FipsInGovCloud),
            Self::Ecr => ("ecr", &["ecr"], Hosts::ApiPrefix),
            Self::Events => ("events", &["eventbridge"], Hosts::FipsInGovCloud),
            Self::Kinesis => ("kinesis", &["kinesis"], Hosts::FipsInGovCloud),
            Self::Kms => ("kms", &["kms"], Hosts::Regular),
            Self::Lambda => ("lambda", &["lambda"], Hosts::Regular),
            Self::Logs => ("logs", &["cloudwatch logs", "logs"], Hosts::FipsInGovCloud),
            Self::Route53 => ("route53", &["route 53"], Hosts::Global),
            Self::S3 => ("s3", &["s3"], Hosts::DualStackLabel),
            Self::SecretsManager => ("secretsmanager", &["secrets manager"], Hosts::AlwaysDualStack),
            Self::Sqs => ("sqs", &["sqs"], Hosts::FipsInGovCloud),
            Self::Ssm => ("ssm", &["ssm"], Hosts::FipsInGovCloud),
            Self::StepFunctions => ("states", &["sfn"], Hosts::Regular),
        }
    }

    pub(super) fn named(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|service| service.name() == name)
    }

    /// Returns the signing name, which is also the IAM prefix, the key in `endpoints` and a part of the host name.
    pub(super) fn name(self) -> &'static str {
        self.row().0
    }

    /// Returns the SDK ID, which selects the service in variables and profiles, and then any that a release read instead.
    pub(super) fn sdk_ids(self) -> &'static [&'static str] {
        self.row().1
    }

    /// Returns the region that signs a call from `region`. A global service has one in each partition.
    pub(super) fn signing_region(self, region: &str) -> &str {
        match (self.row().2, Partition::of(region).name) {
            (Hosts::Global, "aws") => "us-east-1",
            (Hosts::Global, "aws-cn") => "cn-northwest-1",
            (Hosts::Global, "aws-eusc") => "eusc-de-east-1",
            (Hosts::Global, "aws-iso") => "us-iso-east-1",
            (Hosts::Global, "aws-iso-b") => "us-isob-east-1",
            (Hosts::Global, "aws-iso-e") => "eu-isoe-west-1",
            (Hosts::Global, "aws-iso-f") => "us-isof-south-1",
            (Hosts::Global, "aws-us-gov") => "us-gov-west-1",
            _ => region,
        }
    }

    /// Returns the service's public URL in a region.
    pub(super) fn default_url(self, region: &str, variant: Variant) -> String {
        let (name, _, hosts) = self.row();
        let partition = Partition::of(region);
        let fips = if variant.fips { "-fips" } else { "" };
        let standard = format!("{region}.{}", partition.dns_suffix);
        let serves_ipv6 = matches!((partition.name, variant.fips), ("aws" | "aws-us-gov", _) | ("aws-cn", false));
        match (hosts, variant.dual_stack) {
            (Hosts::FipsInGovCloud, false) if partition == Partition::GOV_CLOUD => format!("https://{name}.{standard}"),
            (Hosts::ApiPrefix, false) => format!("https://api.{name}{fips}.{standard}"),
            (Hosts::DualStackLabel, true) => format!("https://{name}{fips}.dualstack.{standard}"),
            (Hosts::AlwaysDualStack, true) if serves_ipv6 => format!("https://{name}{fips}.{standard}"),
            (Hosts::Global, dual_stack) if partition == Partition::GOV_CLOUD => {
                let domain = if dual_stack { partition.dual_stack_dns_suffix } else { partition.dns_suffix };
                format!("https://{name}.us-gov.{domain}")
            }
            (Hosts::Global, false) => format!("https://{name}{fips}.{}", partition.dns_suffix),
            (Hosts::Global, true) => format!("https://{name}{fips}.global.{}", partition.dual_stack_dns_suffix),
            (_, false) => format!("https://{name}{fips}.{standard}"),
            (_, true) => format!("https://{name}{fips}.{region}.{}", partition.dual_stack_dns_suffix),
        }
    }
}

#[cfg(test)]
mod tests {
    use lifecycle::model::existence::StampCall;

    use super::*;

    /// The hosts are those of botocore's endpoint rules.
    #[test]
    fn default_urls_follow_partition_and_variant() {
        for (service, region, fips, dual_stack, host) in [
            (Service::Ssm, "eu-west-1", false, false, "ssm.eu-west-1.amazonaws.com"),
            (Service::Ec2, "cn-north-1", false, false, "ec2.cn-north-1.amazonaws.com.cn"),
            (Service::Ec2, "us-east-1", true, true, "ec2-fips.us-east-1.api.aws"),
            (Service::Ec2, "us-gov-west-1", true, false, "ec2.us-gov-west-1.amazonaws.com"),
            (Service::Lambda, "us-gov-west-1", true, false, "lambda-fips.us-gov-west-1.amazonaws.com"),
            (Service::Ecr, "eu-west-1", false, false, "api.ecr.eu-west-1.amazonaws.com"),
            (Service::Ecr, "us-east-1", true, false, "api.ecr-fips.us-east-1.amazonaws.com"),
            (Service::Ecr, "eu-west-1", false, true, "ecr.eu-west-1.api.aws"),
            (Service::SecretsManager, "us-east-1", true, true, "secretsmanager-fips.us-east-1.amazonaws.com"),
            (Service::Kms, "us-gov-west-1", true, false, "kms-fips.us-gov-west-1.amazonaws.com"),
            (Service::Route53, "eu-west-1", false, false, "route53.amazonaws.com"),
            (Service::Route53, "us-east-2", true, true, "route53-fips.global.api.aws"),
            (Service::Route53, "cn-north-1", false, false, "route53.amazonaws.com.cn"),
            (Service::Route53, "us-gov-east-1", true, false, "route53.us-gov.amazonaws.com"),
            (Service::S3, "us-east-2", true, true, "s3-fips.dualstack.us-east-2.amazonaws.com"),
            (Service::Logs, "us-gov-west-1", true, false, "logs.us-gov-west-1.amazonaws.com"),
            (Service::Logs, "us-gov-west-1", true, true, "logs-fips.us-gov-west-1.api.aws"),
            (Service::Sqs, "us-gov-east-1", true, false, "sqs.us-gov-east-1.amazonaws.com"),
            (Service::Sqs, "us-east-1", true, false, "sqs-fips.us-east-1.amazonaws.com"),
            (Service::DynamoDb, "us-gov-west-1", true, false, "dynamodb.us-gov-west-1.amazonaws.com"),
            (Service::SecretsManager, "cn-north-1", false, true, "secretsmanager.cn-north-1.amazonaws.com.cn"),
            (
                Service::SecretsManager,
                "cn-north-1",
                true,
                true,
                "secretsmanager-fips.cn-north-1.api.amazonwebservices.com.cn",
            ),
        ] {
            assert_eq!(service.default_url(region, Variant { fips, dual_stack }), format!("https://{host}"));
        }
    }

    #[test]
    fn typos_are_detected_for_every_service() {
        let names = Service::ALL.map(Service::name).into_iter().chain(crate::config::SERVICES);
        let names = std::collections::BTreeSet::from_iter(names.map(|name| name.replace(' ', "")));
        assert_eq!(Vec::from_iter(names), crate::config::CALLED_SERVICES);
    }

    #[test]
    fn every_service_of_a_creation_stamp_has_a_row() {
        for name in StampCall::services() {
            assert!(Service::named(name).is_some(), "{name}");
        }
    }
}
