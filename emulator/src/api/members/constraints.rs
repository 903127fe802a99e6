//! Member constraints from the public service model.

use crate::api::scope::is_account;

/// The pattern of a string member.
#[derive(Debug, Clone, Copy)]
pub(super) enum Pattern {
    /// `Organization::Service::Resource`, each of letters and digits.
    TypeName,
    /// Letters, digits and the characters given.
    Plus(&'static str),
    /// Anything except line breaks.
    Line,
    RoleArn,
    Any,
}

impl Pattern {
    pub(super) fn allows(self, text: &str) -> bool {
        match self {
            Pattern::TypeName => {
                let parts: Vec<&str> = text.split("::").collect();
                let is_part =
                    |part: &&str| (2..=64).contains(&part.len()) && part.bytes().all(|b| b.is_ascii_alphanumeric());
                parts.len() == 3 && parts.iter().all(is_part)
            }
            Pattern::Plus(others) => text.chars().all(|c| c.is_ascii_alphanumeric() || others.contains(c)),
            Pattern::Line => !text.contains(['\n', '\r', '\u{85}', '\u{2028}', '\u{2029}']),
            Pattern::RoleArn => {
                let parts: Vec<&str> = text.splitn(6, ':').collect();
                matches!(parts.as_slice(), ["arn", partition, "iam", "", account, role]
                    if !partition.is_empty() && is_account(account)
                        && role.strip_prefix("role/").is_some_and(|name| !name.is_empty()))
            }
            Pattern::Any => true,
        }
    }

    /// Returns the regular expression quoted in validation messages.
    pub(super) fn pattern(self) -> String {
        match self {
            Pattern::TypeName => "[A-Za-z0-9]{2,64}::[A-Za-z0-9]{2,64}::[A-Za-z0-9]{2,64}".to_owned(),
            Pattern::Plus(others) => format!("[A-Za-z0-9{others}]+"),
            Pattern::Line => ".+".to_owned(),
            Pattern::RoleArn => "arn:.+:iam::[0-9]{12}:role/.+".to_owned(),
            Pattern::Any => "[\\s\\S]*".to_owned(),
        }
    }
}

/// Member name, minimum length, maximum length and pattern.
pub(super) type StringConstraint = (&'static str, usize, usize, Pattern);

pub(super) const STRING_MEMBERS: [StringConstraint; 9] = [
    ("TypeName", 10, 196, Pattern::TypeName),
    ("TypeVersionId", 1, 128, Pattern::Plus("-")),
    ("RoleArn", 20, 2048, Pattern::RoleArn),
    ("ClientToken", 1, 128, Pattern::Plus("-+/=")),
    ("RequestToken", 1, 128, Pattern::Plus("-+/=")),
    ("Identifier", 1, 1024, Pattern::Line),
    ("DesiredState", 1, 262_144, Pattern::Any),
    ("PatchDocument", 1, 262_144, Pattern::Any),
    ("ResourceModel", 1, 262_144, Pattern::Any),
];

/// The lists of the status filter and their allowed values.
pub(super) const FILTERS: [(&str, &[&str]); 2] = [
    ("Operations", &["CREATE", "DELETE", "UPDATE"]),
    ("OperationStatuses", &["PENDING", "IN_PROGRESS", "SUCCESS", "FAILED", "CANCEL_IN_PROGRESS", "CANCEL_COMPLETE"]),
];

/// Returns the maximum length and pattern of `NextToken`.
pub(super) fn next_token(operation: &str) -> (usize, Pattern) {
    match operation {
        "ListResourceRequests" => (2048, Pattern::Plus("-+/=")),
        _ => (4096, Pattern::Line),
    }
}

/// Returns the required and the optional members of an operation.
pub(super) fn members_of(operation: &str) -> (&'static [&'static str], &'static [&'static str]) {
    match operation {
        "CreateResource" => (&["TypeName", "DesiredState"], &["TypeVersionId", "RoleArn", "ClientToken"]),
        "GetResource" => (&["TypeName", "Identifier"], &["TypeVersionId", "RoleArn"]),
        "UpdateResource" => {
            (&["TypeName", "Identifier", "PatchDocument"], &["TypeVersionId", "RoleArn", "ClientToken"])
        }
        "DeleteResource" => (&["TypeName", "Identifier"], &["TypeVersionId", "RoleArn", "ClientToken"]),
        "ListResources" => (&["TypeName"], &["TypeVersionId", "RoleArn", "NextToken", "MaxResults", "ResourceModel"]),
        "GetResourceRequestStatus" | "CancelResourceRequest" => (&["RequestToken"], &[]),
        "ListResourceRequests" => (&[], &["MaxResults", "NextToken", "ResourceRequestStatusFilter"]),
        _ => (&[], &[]),
    }
}
