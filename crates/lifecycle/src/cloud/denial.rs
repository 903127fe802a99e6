//! The facts in AWS's message about a denied call, and the next step that they support.

use crate::cloud::message_patterns::{DENIALS, EXPLICIT_DENIALS, INVALID_TOKEN, contains_any};

/// Policies that limit what a grant allows.
const GUARDRAILS: [&str; 5] = [
    "service control policy",
    "resource control policy",
    "vpc endpoint policy",
    "permissions boundary",
    "session policy",
];

/// What precedes the action in IAM's message, and in that of the handler framework.
const BEFORE_ACTION: [&str; 2] = ["not authorized to perform", "Access denied for operation"];

/// Whether the message reports a denial by a policy. A handler also uses AccessDenied if its own token is rejected.
pub fn is_reported(message: &str) -> bool {
    // Cloud Control repeats the code after the message of a read or list handler.
    let message = message.split_once("(HandlerErrorCode:").map_or(message, |(message, _)| message);
    contains_any(message, DENIALS) && !contains_any(message, INVALID_TOKEN)
}

/// The denied action. A handler may name it without its service, as in `CreateBucket`.
pub fn named_action(message: &str) -> Option<&str> {
    let (_, rest) = BEFORE_ACTION.iter().find_map(|phrase| message.split_once(phrase))?;
    let is_part = |it: char| it.is_ascii_alphanumeric() || matches!(it, ':' | '-');
    let word = rest.trim_start_matches([':', ' ', '\'', '"']).split(|it| !is_part(it)).next()?;
    // This excludes "this operation", and a type such as `AWS::S3::Bucket`.
    let name = word.split_once(':').map_or(word, |(_, name)| name);
    name.starts_with(|it: char| it.is_ascii_uppercase()).then_some(word)
}

/// The user or session that IAM has denied, as in `User: ARN is not authorized`. A service is not one.
pub fn named_principal(message: &str) -> Option<&str> {
    let (before, _) = message.split_once(" is not authorized")?;
    let mut words = before.split_whitespace().rev();
    let principal = words.next()?.trim_matches(['\'', '"', '`']);
    let is_user = words.next()?.trim_end_matches(':').to_lowercase().ends_with("user");
    let is_service = !principal.starts_with("arn:") && principal.ends_with(".amazonaws.com");
    if is_user && !is_service { Some(principal) } else { None }
}

/// The step that lets `identity` perform `action`.
pub fn next_step(identity: &str, action: &str, message: &str) -> String {
    if contains_any(message, EXPLICIT_DENIALS) {
        format!(
            "an explicit deny overrides any allow; change the policy named in the AWS error above to permit {action}"
        )
    } else if let Some(policy) = GUARDRAILS.into_iter().find(|policy| contains_any(message, &[policy])) {
        format!("change the {policy} named in the AWS error above to permit {action}")
    } else if action == "sts:AssumeRole" {
        format!("let {identity} assume the role in the role's trust policy")
    } else {
        format!("grant {identity} the IAM action {action}")
    }
}
