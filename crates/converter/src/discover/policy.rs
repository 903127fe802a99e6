//! Decides which IAM actions only read.

use super::found::{noun, service};

/// Some schemas list actions with other verbs for a read, such as `iam:PassRole`. API Gateway has `GET`.
const READ_VERBS: [&str; 10] =
    ["batchdescribe", "batchget", "describe", "get", "head", "list", "lookup", "read", "search", "view"];
/// A `Get` action for one of these issues it, and so grants access, unless it is a resource of the service.
const ISSUED: [&str; 7] =
    ["accessdetails", "credentials", "dataaccess", "loginurl", "presignedurl", "sessionendpoint", "token"];

pub(super) fn only_reads(action: &str) -> bool {
    let action = action.to_ascii_lowercase();
    let Some((prefix, name)) = action.split_once(':') else { return false };
    let is_resource = |object: &str| {
        let mut types = generated::resources().map(|it| it.cfn_type());
        types.any(|it| service(it).eq_ignore_ascii_case(prefix) && noun(it).eq_ignore_ascii_case(object))
    };
    match name.strip_prefix("get") {
        Some("*") => false,
        Some(object) if ISSUED.iter().any(|it| object.contains(it)) => is_resource(object),
        _ => READ_VERBS.iter().any(|verb| name.starts_with(verb)),
    }
}

#[cfg(test)]
mod tests {
    use metadata::view::Operation;

    use super::*;

    /// IAM's service authorization reference gives these the access level Write.
    const ISSUING: [&str; 9] = [
        "bedrock-agentcore:GetWorkloadAccessTokenForJWT",
        "datazone:GetIamPortalLoginUrl",
        "elasticmapreduce:GetPersistentAppUIPresignedURL",
        "lakeformation:GetDataAccess",
        "lightsail:GetInstanceAccessDetails",
        "redshift-serverless:GetCredentials",
        "redshift:GetClusterCredentialsWithIAM",
        "sts:GetFederationToken",
        "sts:GetWebIdentityToken",
    ];

    #[test]
    fn action_that_issues_access_is_not_a_read() {
        assert_eq!(ISSUING.into_iter().chain(["sts:Get*", "s3:*", "iam:PassRole"]).find(|it| only_reads(it)), None);
        let reads = ["route53globalresolver:GetAccessToken", "sqs:GetQueueUrl", "ec2:Describe*", "wafv2:listWebACLs"];
        assert_eq!(reads.into_iter().find(|it| !only_reads(it)), None);
    }

    /// A new exception could be a read that a type needs, so each one needs a review.
    #[test]
    fn exceptions_among_all_types_are_the_reviewed_ones() {
        let handlers = generated::resources().flat_map(|it| [(it, Operation::List), (it, Operation::Read)]);
        let all: std::collections::BTreeSet<_> =
            handlers.flat_map(|(resource, operation)| super::super::plan::actions(resource, operation)).collect();
        let (reads, others): (Vec<_>, Vec<_>) = all.iter().map(String::as_str).partition(|it| only_reads(it));
        let exceptions: Vec<_> = others.into_iter().filter(|it| it.contains(":Get")).collect();
        assert_eq!(exceptions, ["lakeformation:GetDataAccess", "sts:GetWebIdentityToken"]);
        let writes = [":Assume", ":Create", ":Delete", ":Pass", ":Put", ":Tag", ":Update", ":*"];
        assert_eq!(reads.into_iter().find(|it| writes.iter().any(|verb| it.contains(verb))), None);
    }
}
