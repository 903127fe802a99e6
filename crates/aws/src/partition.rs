//! Maps a region to its AWS partition.

/// A group of regions that share an ARN prefix and a domain.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Partition {
    pub name: &'static str,
    pub dns_suffix: &'static str,
    pub(crate) dual_stack_dns_suffix: &'static str,
}

/// Partitions by region prefix. The AWS SDK has the same data but does not export it; a test compares the domains.
const BY_PREFIX: [(&str, Partition); 7] = [
    ("cn-", Partition::new("aws-cn", "amazonaws.com.cn", "api.amazonwebservices.com.cn")),
    ("eu-isoe-", Partition::new("aws-iso-e", "cloud.adc-e.uk", "api.cloud-aws.adc-e.uk")),
    ("eusc-", Partition::new("aws-eusc", "amazonaws.eu", "api.amazonwebservices.eu")),
    ("us-gov-", Partition::GOV_CLOUD),
    ("us-iso-", Partition::new("aws-iso", "c2s.ic.gov", "api.aws.ic.gov")),
    ("us-isob-", Partition::new("aws-iso-b", "sc2s.sgov.gov", "api.aws.scloud")),
    ("us-isof-", Partition::new("aws-iso-f", "csp.hci.ic.gov", "api.aws.hci.ic.gov")),
];

impl Partition {
    const COMMERCIAL: Self = Self::new("aws", "amazonaws.com", "api.aws");
    pub(super) const GOV_CLOUD: Self = Self::new("aws-us-gov", "amazonaws.com", "api.aws");

    /// Returns the partition of a region. An unknown region is commercial, as in the AWS SDKs.
    pub fn of(region: &str) -> Self {
        BY_PREFIX
            .iter()
            .find(|(prefix, _)| region.starts_with(prefix))
            .map_or(Self::COMMERCIAL, |(_, partition)| *partition)
    }

    const fn new(name: &'static str, dns_suffix: &'static str, dual_stack_dns_suffix: &'static str) -> Self {
        Self { name, dns_suffix, dual_stack_dns_suffix }
    }
}

#[cfg(test)]
mod tests {
    use aws_sdk_cloudcontrol::config::endpoint::{DefaultResolver, Params, ResolveEndpoint};

    use super::*;

    #[tokio::test]
    async fn partition_domains_match_the_aws_sdk() {
        for region in generated::regions().iter().chain(&["eusc-de-east-1", "eu-isoe-west-1", "us-isof-south-1"]) {
            let partition = Partition::of(region);
            for (dual_stack, suffix) in [(false, partition.dns_suffix), (true, partition.dual_stack_dns_suffix)] {
                let params = Params::builder().region(*region).use_dual_stack(dual_stack).build().unwrap();
                let endpoint = DefaultResolver::new().resolve_endpoint(&params).await.unwrap();
                assert_eq!(endpoint.url(), format!("https://cloudcontrolapi.{region}.{suffix}"));
            }
        }
    }
}
