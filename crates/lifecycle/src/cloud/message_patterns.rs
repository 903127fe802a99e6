//! Lowercase fragments of AWS error messages, for cases that the error code does not distinguish.

/// A new role or principal is not yet visible to the service.
pub const ROLE_NOT_PROPAGATED: &[&str] = &[
    "be assumed",
    "unable to assume",
    "not able to assume",
    "could not assume",
    "cannot assume",
    "failed to assume",
    "error in assuming",
    "to assume the role",
    "to assume role",
    "assume the provided role",
    "invalid principal",
    "unsupported principal",
    "principalnotfound",
    "invalid iam instance profile",
    "invalid iaminstanceprofile",
    "nonexistent role",
    "does not exist yet",
    // AgentCore. hashicorp/terraform-provider-aws retries the last three, in gateway.go and memory.go.
    "role validation failed",
    "valid trust policy",
    "execution role requires permissions",
    "execution role lacks permission",
    "access denied while calling getpolicyengine",
    "failed to perform assumerole",
    "role does not have access to provided",
    // Reported for new roles in go-to-k/cdkd@00d4db69, src/deployment/retryable-errors.ts.
    "not authorized to access the log destination",
    "role has adequate trust relationships",
    "operator role is invalid",
    "for ecsinfrastructurerole",
    "permissions for: enhanced_monitoring",
    "is not a valid role to allow sns",
    // A budget's action: https://github.com/go-to-k/cdkd/issues/6846
    "required to assume [executionrole",
];

/// A role cannot be assumed. Under AccessDenied this may concern the caller rather than a new role.
pub const ASSUME_ROLE_DENIED: &[&str] = &[
    "not authorized to perform sts:assumerole",
    "not authorized to perform: sts:assumerole",
    "not authorized to perform assumerole",
    "not authorized to perform: assumerole",
    "unable to perform: sts:assumerole",
    // DataSync: https://github.com/go-to-k/cdkd/issues/6576
    "unable to perform sts:assumerole",
];

/// Throttling that the handler reports under a generic code.
pub const THROTTLED: &[&str] = &[
    "rate exceeded",
    "requestlimitexceeded",
    "request limit exceeded",
    "requestthrottled",
    "was throttled",
    "error code: throttling",
    "too many requests",
    "toomanyrequests",
    "throttlingexception",
    "throttledexception",
    "reduce your request rate",
];

/// A delete is rejected because of the resource's deletion protection.
pub const DELETION_PROTECTED: &[&str] = &[
    "deletion protection",
    "deletionprotection",
    "deletion_protection",
    "delete protection",
    "deleteprotection",
    "termination protection",
    "terminationprotection",
    "disableapitermination",
];

/// A delete is rejected because of the resource's contents.
pub(crate) const NOT_EMPTY: &[&str] = &["not empty", "non-empty", "still contains", "contains recovery points"];

/// A read concerns a resource of another region: S3 lists the buckets of all regions. The code `PermanentRedirect` is not
/// among these, because a denial quotes the resource's name, which may contain that word.
pub const REDIRECTED: &[&str] = &["status code: 301", "must be addressed using the specified endpoint"];

/// A read concerns a VPC's main route table association, which EC2 lists among those of subnets.
pub const MAIN_ASSOCIATION: &[&str] = &["does not belong to a subnet"];

/// An outage that the handler reports under a generic code.
pub const UNAVAILABLE: &[&str] = &[
    // Not in `THROTTLED`, whose retries have no time limit: some services give this status to a full quota.
    "status code: 429",
    "status code: 500",
    "status code: 502",
    "status code: 503",
    "status code: 504",
    "service unavailable",
    "serviceunavailable",
];

/// The connection between the handler and its service failed.
pub const CONNECTION_FAILED: &[&str] = &["connection reset", "unable to execute http request"];

/// The service rejected the call for a reason that passes by itself: another change is running, or it asks to wait.
/// A bare "try again" is not among them, because it also follows advice, as in "attach a policy and try again".
pub const TEMPORARY: &[&str] = &[
    "concurrent modification",
    "concurrentmodification",
    "concurrent update",
    "modified concurrently",
    "conflicting conditional operation",
    "priorrequestnotcomplete",
    "operation is in progress",
    "operation in progress",
    "operation is already in progress",
    "update is in progress",
    "update in progress",
    "there is an operation running",
    "currently being altered",
    "currently being modified",
    "currently being updated",
    "currently updating",
    "in the following state: pending",
    // A MicroVM image, in aws-samples/sample-autonomous-cloud-coding-agents@011f282a.
    "already in state: updating",
    // An AgentCore memory that is being created or updated.
    "is in transitional state",
    // A VPC Lattice target group whose targets are draining: https://github.com/go-to-k/cdkd/issues/9083
    "has targets registered with it",
    "marked disabled for mutation",
    "temporarily unavailable",
    "again later",
    "retry later",
    "try again in a",
    "try again after a few",
    "wait and try again",
    "wait a few",
    // Not in `THROTTLED`, whose retries have no time limit: a daily limit has the same words.
    "rate limit exceeded",
];

/// The name of a deleted resource becomes free after a short time.
pub const RECENTLY_DELETED: &[&str] = &["seconds after deleting", "deletedrecently"];

/// The name of a deleted table bucket stays blocked for about ten minutes, which is longer than any retry window.
pub(crate) const BLOCKED_AFTER_DELETE: &[&str] = &["transitional state because of a previous deletion"];

/// OpenSearch rejected a service's request. A data access policy or an index takes up to a minute to come into effect;
/// for the index, see aws/modern-data-architecture-accelerator#33.
pub const OPENSEARCH_NOT_PROPAGATED: &[&str] = &["security_exception", "error message: no such index"];

/// The service tested its access to a bucket, topic, stream or function, whose policy may be too new to be in effect.
pub const POLICY_NOT_PROPAGATED: &[&str] = &[
    "incorrect s3 bucket policy",
    "insufficient delivery policy",
    "insufficient permissions to access s3 bucket",
    "topic policy is incorrect",
    "access denied for bucket",
    "could not deliver test message",
    "unable to validate the following destination configurations",
    "given cloudwatch logs permission to execute your function",
    // hashicorp/terraform-provider-aws retries these: see its issue 14497, and lambdaweb/function_revision.go.
    "resource access policy specified for the cloudwatch logs",
    "grant the lambda service principal access",
    // A DataSync location: https://github.com/go-to-k/cdkd/issues/6576
    "location access test failed",
    // A lifecycle hook: https://github.com/go-to-k/cdkd/issues/8050
    "unable to publish test message",
];

/// The subjects of a rejection that a recent write to IAM can explain.
pub const IAM_SUBJECTS: &[&str] = &["role", "principal", "permission", "instance profile", "instanceprofile"];

/// The SQS and ECR messages for a policy with an unknown principal.
pub const UNKNOWN_PRINCIPALS: &[&str] = &["invalid value for the parameter policy", "invalid repository policy"];

/// A resource that the request refers to is unknown or not ready.
pub const NOT_SEEN_YET: &[&str] = &[
    "does not exist",
    "doesn't exist",
    "not found",
    "notfound",
    "not be found",
    "not find",
    "cannot find",
    "unable to find",
    "no such",
    "nosuch",
    "unable to validate",
    "not available",
    "not ready",
    "not active",
    "incorrectstate",
    "incorrectinstancestate",
    "invalid state",
    "still being created",
    "are invalid",
    "available state",
    "does not have an associated",
    "missing a source resource",
];

/// Another resource depends on the one to delete.
pub const STILL_IN_USE: &[&str] = &[
    "dependenc",
    "dependent",
    "non-deleted",
    "in use",
    "in-use",
    "inuse",
    "being used",
    "attached",
    "attachment",
    "associated",
    "association",
    "referenced",
    "mapped public address",
    "cannot be deleted while",
    "still has",
    "has active",
];

/// A listener uses the trust store or IAM server certificate to delete: <https://github.com/go-to-k/cdkd/issues/7887>.
pub const USED_BY_LISTENER: &[&str] = &["trust store with arn", "is currently in use by arn:"];

/// A name, range or slot belongs to a resource that is being deleted.
pub const STILL_TAKEN: &[&str] = &[
    "already exists",
    "already associated",
    "already attached",
    "in use",
    "conflict",
    "being deleted",
    "recently deleted",
    "deletedrecently",
    "after deleting",
    "for deletion",
];

/// A policy denied the request, under any error code.
pub const DENIALS: &[&str] = &[
    "not authorized to perform",
    "accessdenied",
    "access denied",
    "unauthorizedoperation",
    "authorizationerror",
    "not have permission",
];

/// The credentials were rejected before any policy applied.
pub(crate) const INVALID_TOKEN: &[&str] = &["security token included in the request", "invalid security token"];

/// A limit of the account, as opposed to one on the size of a resource.
pub(crate) const QUOTA_REACHED: &[&str] = &["quota", "maximum number of"];

/// A policy denied the request explicitly.
pub(crate) const EXPLICIT_DENIALS: &[&str] = &["explicit deny"];

/// The message for a desired state that violates the schema.
pub const INVALID_MODEL: &[&str] = &["model validation failed"];

/// Phrases by which handlers reject a change that needs a replacement, under any error code.
pub(crate) const NOT_UPDATABLE: &[&str] = &[
    "not updatable",
    "not updateable",
    "not be updated",
    "not be modified",
    "not be changed",
    "can be updated",
    "can be modified",
    "cannot update",
    "cannot modify",
    "cannot change",
    "can't be updated",
    "can't be modified",
    "can't be changed",
    "can't update",
    "can't modify",
    "can't change",
    "immutable",
    "createonly",
    "create-only",
    "requires replacement",
];

/// Parts of many messages, whose words may also be the names of properties.
pub(crate) const BOILERPLATE: &[&str] =
    &["resource of type", "with identifier", "with parameters provided", "status code", "service:", "request id"];

/// The message names the properties that an update can change, rather than one that it rejects.
pub(crate) const LISTS_UPDATABLE: &[&str] = &["other than", "can be updated", "can be modified"];

/// Whether the message reports a condition that may be over by the next call.
pub(crate) fn may_pass(message: &str) -> bool {
    let conditions = [THROTTLED, UNAVAILABLE, CONNECTION_FAILED, TEMPORARY, INVALID_TOKEN];
    conditions.into_iter().any(|patterns| contains_any(message, patterns))
}

/// Whether the message contains any of the lowercase patterns, ignoring case.
pub fn contains_any(message: &str, patterns: &[&str]) -> bool {
    let message = message.to_lowercase();
    patterns.iter().any(|pattern| message.contains(pattern))
}
