//! Finds the account and the region that a resource's own ARN or owner names.

use lifecycle::model::existence;
use lifecycle::model::row_paths::MODEL_BUCKET_DOMAIN;
use serde_json::Value as Json;

use super::found::{Found, service};

/// The read-only properties that have the id of the owning account.
const OWNERS: [&str; 6] =
    ["Owner", "OwnerAccount", "OwnerAccountId", "OwnerAwsAccountId", "OwnerId", "OwningAccountId"];
/// The regional services whose ARNs have no account even for a user's resources.
const WITHOUT_ACCOUNT: [&str; 2] = ["apigateway", "ec2"];

#[derive(Debug, PartialEq)]
pub(super) enum Holder {
    /// Nothing names one, as for a bucket.
    Unknown,
    Aws,
    Account(String),
}

pub(super) fn is_account(text: &str) -> bool {
    text.len() == 12 && text.bytes().all(|it| it.is_ascii_digit())
}

pub(super) fn holder(found: &Found, model: &Json) -> Holder {
    let properties = OWNERS.iter().filter_map(|name| found.resource.properties().get_cfn(name));
    let owner =
        properties.filter(|it| !it.input()).filter_map(|it| model[it.cfn_name()].as_str()).find(|it| is_account(it));
    // The ARN of a subscription extends that of its topic, which may be another account's.
    let arn = found.arn(model).filter(|_| found.type_name() != "AWS::SNS::Subscription").unwrap_or_default();
    match (owner, &arn.splitn(6, ':').collect::<Vec<_>>()[..]) {
        (Some(owner), _) => Holder::Account(owner.to_owned()),
        (_, [_, _, _, _, account, _]) if is_account(account) => Holder::Account((*account).to_owned()),
        (_, [_, _, _, _, "aws", _]) => Holder::Aws,
        (_, [_, _, service, region, "", _]) if !region.is_empty() && !WITHOUT_ACCOUNT.contains(service) => Holder::Aws,
        _ => Holder::Unknown,
    }
}

/// Whether a regional resource belongs to another region, as a distant bucket or the copy of a multi-region trail does.
pub(super) fn is_elsewhere(found: &Found, model: &Json, region: &str) -> bool {
    let of_bucket = || model[MODEL_BUCKET_DOMAIN.path].as_str()?.rsplit_once(".s3.")?.1.split('.').next();
    let of_arn = || found.arn(model).filter(|_| service(found.type_name()) != "SNS")?.split(':').nth(3);
    let own = of_bucket().or_else(of_arn).filter(|it| generated::regions().contains(it));
    found.origin.is_redirected || (own.is_some_and(|it| it != region) && !existence::is_global(found.type_name()))
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::super::found::example;
    use super::*;

    #[test]
    fn only_an_own_arn_or_owner_is_evidence() {
        let other = || Holder::Account("999999999999".to_owned());
        for (type_name, model, expected) in [
            ("CloudTrail::Trail", json!({"Arn": "arn:aws:cloudtrail:eu-west-1:999999999999:trail/org"}), other()),
            (
                "SSO::Instance",
                json!({"InstanceArn": "arn:aws:sso:::instance/i", "OwnerAccountId": "999999999999"}),
                other(),
            ),
            ("GameLift::Location", json!({"LocationArn": "arn:aws:gamelift:eu-west-1::location/a"}), Holder::Aws),
            ("S3::Bucket", json!({"Arn": "arn:aws:s3:::photos"}), Holder::Unknown),
            ("ApiGateway::DomainNameV2", json!({"DomainNameArn": "arn:aws:apigateway:eu-west-1::/a"}), Holder::Unknown),
            ("Lambda::Function", json!({"Role": "arn:aws:iam::999999999999:role/a"}), Holder::Unknown),
        ] {
            assert_eq!(holder(&example(type_name, "", &model), &model), expected, "{type_name}");
        }
    }

    #[test]
    fn a_readable_resource_of_another_region_is_recognized() {
        let model = json!({"Arn": "arn:aws:s3:::a", "RegionalDomainName": "a.s3.us-east-1.amazonaws.com"});
        let bucket = example("S3::Bucket", "a", &model);
        assert!(is_elsewhere(&bucket, &model, "eu-west-1") && !is_elsewhere(&bucket, &model, "us-east-1"));
    }
}
