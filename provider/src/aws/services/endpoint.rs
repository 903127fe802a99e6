//! Builds the URLs of AWS services and S3 buckets.

use std::net::Ipv4Addr;

use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, utf8_percent_encode};

use crate::aws::partition::Partition;

/// Everything but the unreserved characters of RFC 3986, as Signature Version 4 requires.
const RESERVED: &AsciiSet = &NON_ALPHANUMERIC.remove(b'-').remove(b'_').remove(b'.').remove(b'~');

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Service {
    CloudFormation,
    Ec2,
    Ecr,
    Lambda,
    S3,
    SecretsManager,
    Ssm,
    /// A service that is called only for a creation stamp.
    Other(&'static str),
}

/// The endpoint variant that the environment or the profile selects.
#[derive(Debug, Clone, Copy)]
pub(super) struct Variant {
    pub fips: bool,
    pub dual_stack: bool,
}

impl Service {
    /// Returns the signing name, which is also the IAM prefix, the key in `endpoints` and a part of the host name.
    pub(super) fn name(self) -> &'static str {
        match self {
            Self::CloudFormation => "cloudformation",
            Self::Ec2 => "ec2",
            Self::Ecr => "ecr",
            Self::Lambda => "lambda",
            Self::S3 => "s3",
            Self::SecretsManager => "secretsmanager",
            Self::Ssm => "ssm",
            Self::Other(name) => name,
        }
    }

    /// Returns the service's public URL in a region.
    pub(super) fn default_url(self, region: &str, variant: Variant) -> String {
        let (name, partition) = (self.name(), Partition::of(region));
        // In GovCloud, the standard endpoints of these services are their FIPS endpoints.
        let is_always_fips = partition == Partition::GOV_CLOUD
            && !variant.dual_stack
            && matches!(self, Self::CloudFormation | Self::Ec2 | Self::Ssm);
        let fips = if variant.fips && !is_always_fips { "-fips" } else { "" };
        // In these partitions, the standard endpoints of Secrets Manager serve IPv6.
        let is_always_dual = self == Self::SecretsManager && matches!(partition.name, "aws" | "aws-cn" | "aws-us-gov");
        match (variant.dual_stack && !is_always_dual, self) {
            (false, Self::Ecr) => format!("https://api.{name}{fips}.{region}.{}", partition.dns_suffix),
            (false, _) => format!("https://{name}{fips}.{region}.{}", partition.dns_suffix),
            (true, Self::S3) => format!("https://{name}{fips}.dualstack.{region}.{}", partition.dns_suffix),
            (true, _) => format!("https://{name}{fips}.{region}.{}", partition.dual_stack_dns_suffix),
        }
    }
}

/// Returns a bucket's URL: virtual-hosted where the name and the host allow it, unless `path_style` is set.
pub(super) fn bucket_url(service_url: &str, bucket: &str, path_style: bool) -> String {
    let (scheme, address) = service_url.split_once("://").unwrap_or(("https", service_url));
    let host = address.split([':', '/']).next().unwrap_or_default();
    let has_subdomains = !(host.starts_with('[') || host == "localhost" || host.parse::<Ipv4Addr>().is_ok());
    match !path_style && has_subdomains && is_host_label(bucket) {
        true => format!("{scheme}://{bucket}.{address}"),
        false => format!("{service_url}/{}", escape(bucket)),
    }
}

/// Checks that a string is a single lowercase DNS label. A trailing hyphen passes.
pub(crate) fn is_host_label(label: &str) -> bool {
    (1..=63).contains(&label.len())
        && !label.starts_with('-')
        && label.bytes().all(|byte| matches!(byte, b'a'..=b'z' | b'0'..=b'9' | b'-'))
}

/// Percent-encodes a path segment or a query value.
pub(crate) fn escape(segment: &str) -> String {
    utf8_percent_encode(segment, RESERVED).to_string()
}

/// Formats a query string or a form body.
pub(super) fn query_string<'a>(parameters: impl Iterator<Item = (&'a str, &'a str)>) -> String {
    parameters.map(|(name, value)| format!("{name}={}", escape(value))).collect::<Vec<_>>().join("&")
}

#[cfg(test)]
mod tests {
    use super::*;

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
            (Service::S3, "us-east-2", true, true, "s3-fips.dualstack.us-east-2.amazonaws.com"),
        ] {
            assert_eq!(service.default_url(region, Variant { fips, dual_stack }), format!("https://{host}"));
        }
    }

    #[test]
    fn buckets_are_virtual_hosted_unless_path_style_is_set_or_required() {
        for (service_url, bucket, path_style, expected) in [
            ("https://s3.example", "logs", false, "https://logs.s3.example"),
            ("https://s3.example", "logs", true, "https://s3.example/logs"),
            ("https://s3.example", "my.logs", false, "https://s3.example/my.logs"),
            ("https://s3.example", "a/b#", false, "https://s3.example/a%2Fb%23"),
            ("http://127.0.0.1:4566", "logs", false, "http://127.0.0.1:4566/logs"),
            ("http://[::1]:4566", "logs", false, "http://[::1]:4566/logs"),
        ] {
            assert_eq!(bucket_url(service_url, bucket, path_style), expected);
        }
    }
}
