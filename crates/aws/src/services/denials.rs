//! The next step for a denied call, from the cause that the service's message names.

use lifecycle::cloud::message_patterns::contains_any;
use lifecycle::cloud::{denial_step, denied_action};

use crate::service_table::Service;

/// The wording of S3 and of MinIO.
const OBJECT_LOCK: &[&str] = &["protected by object lock", "worm protected"];

pub(super) fn is_object_lock(message: &str) -> bool {
    contains_any(message, OBJECT_LOCK)
}

pub(super) fn next_step(service: Service, call: &str, message: &str) -> String {
    // A call can need another service's action, as an upload needs `kms:GenerateDataKey`.
    let named = denied_action(message).filter(|action| action.contains(':'));
    let action = named.map_or_else(|| format!("{}:{}", service.name(), iam_action(call)), str::to_owned);
    let names = |cause: &str| contains_any(message, &[cause]);
    if is_object_lock(message) {
        "Object Lock protects this version until its retention or legal hold ends; retry then, or keep it with the \
         resource option `retainOnDelete`"
            .to_owned()
    } else if names("blockpublicacls") {
        "the bucket or the account blocks public ACLs; remove `acl`, and grant access with a bucket policy".to_owned()
    } else if names("access to kms is not allowed") {
        "grant the caller the IAM action kms:Decrypt on the secret's key".to_owned()
    } else if names("mfa authentication") {
        "the bucket has MFA delete enabled; its owner must disable that, or delete the versions".to_owned()
    } else {
        denial_step("the caller", &action, message)
    }
}

fn iam_action(call: &str) -> &str {
    match call {
        "CreateMultipartUpload" | "UploadPart" | "CompleteMultipartUpload" => "PutObject",
        "DeleteObjects" => "DeleteObject and s3:DeleteObjectVersion",
        "ListMultipartUploads" => "ListBucketMultipartUploads",
        "ListObjectVersions" => "ListBucketVersions",
        other => other,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn advice_follows_the_cause_in_the_message() {
        let denied = |rest: &str| format!("User: arn:aws:iam::1:user/a is not authorized to perform: {rest}");
        for (message, expected) in [
            ("Access Denied".to_owned(), "grant the caller the IAM action s3:PutObject"),
            ("Access Denied because object protected by object lock.".to_owned(), "`retainOnDelete`"),
            ("Access to KMS is not allowed".to_owned(), "kms:Decrypt"),
            ("Mfa Authentication must be used for this request".to_owned(), "MFA delete"),
            (denied("kms:GenerateDataKey on resource: k"), "grant the caller the IAM action kms:GenerateDataKey"),
            (denied("s3:PutObjectTagging on resource: o"), "the IAM action s3:PutObjectTagging"),
            (denied("s3:PutObject on o with an explicit deny in a resource-based policy"), "an explicit deny"),
            (denied("s3:PutObject on o because no VPC endpoint policy allows it"), "change the vpc endpoint policy"),
            (
                denied("s3:PutObject on o because public ACLs are prevented by the BlockPublicAcls setting"),
                "remove `acl`",
            ),
        ] {
            let advice = next_step(Service::S3, "UploadPart", &message);
            assert!(advice.contains(expected), "{message}: {advice}");
        }
    }
}
