//! Validates request members against their [`constraints`].

mod constraints;

use serde_json::{Map, Value};

use self::constraints::{FILTERS, STRING_MEMBERS, members_of, next_token};
use crate::api::error::{ApiError, Code};
use crate::codec::json::strings;

/// A validated request body.
#[derive(Debug)]
pub(crate) struct Members<'b> {
    body: &'b Map<String, Value>,
}

impl<'b> Members<'b> {
    /// Validates a body. Unknown members are ignored, as on AWS.
    ///
    /// # Errors
    ///
    /// SerializationException for a wrong JSON type; otherwise ValidationException with every violated constraint.
    /// Values are never quoted because they may be secret.
    pub(crate) fn check(operation: &str, body: &'b Value) -> Result<Members<'b>, ApiError> {
        let wrong_kind = |what: &str| ApiError::new(Code::Serialization, what.to_owned());
        let body = body.as_object().ok_or_else(|| wrong_kind("the request body is not a JSON object"))?;
        let (required, optional) = members_of(operation);
        let mut problems = Vec::new();
        for name in required.iter().chain(optional) {
            match body.get(*name).filter(|value| !value.is_null()) {
                None if required.contains(name) => {
                    problems.push(format!(
                        "Value at '{}' failed to satisfy constraint: Member must not be null",
                        lower_first(name)
                    ));
                }
                None => {}
                Some(value) => check_member(operation, name, value, &mut problems)?,
            }
        }
        match problems.len() {
            0 => Ok(Members { body }),
            1 => Err(ApiError::validation(format!("1 validation error detected: {}", problems.join("; ")))),
            count => Err(ApiError::validation(format!("{count} validation errors detected: {}", problems.join("; ")))),
        }
    }

    /// Returns a string member, or an empty string if it is absent.
    pub(crate) fn text(&self, name: &str) -> &'b str {
        self.optional(name).unwrap_or_default()
    }

    pub(crate) fn optional(&self, name: &str) -> Option<&'b str> {
        self.body.get(name).and_then(Value::as_str)
    }

    pub(crate) fn max_results(&self) -> Option<usize> {
        self.body.get("MaxResults")?.as_u64().map(|count| count as usize)
    }

    /// Returns one list of the status filter; empty if it is absent.
    pub(crate) fn filter(&self, list: &str) -> Vec<&'b str> {
        strings(self.body.get("ResourceRequestStatusFilter").and_then(|filter| filter.get(list))).collect()
    }
}

/// Whether an operation has a member of this name.
pub(crate) fn has_member(operation: &str, name: &str) -> bool {
    let (required, optional) = members_of(operation);
    required.contains(&name) || optional.contains(&name)
}

fn check_member(operation: &str, name: &str, value: &Value, problems: &mut Vec<String>) -> Result<(), ApiError> {
    let mut failed = |constraint: String| {
        problems
            .push(format!("Value at '{}' failed to satisfy constraint: Member must {constraint}", lower_first(name)));
    };

    match (name, value) {
        ("MaxResults", Value::Number(number)) => match number.as_i64() {
            Some(count) if count < 1 => failed("have value greater than or equal to 1".to_owned()),
            Some(count) if count > 100 => failed("have value less than or equal to 100".to_owned()),
            Some(_) => {}
            None => return Err(ApiError::new(Code::Serialization, "MaxResults is not an integer")),
        },
        ("ResourceRequestStatusFilter", Value::Object(filter)) => check_filter(filter, problems)?,
        ("MaxResults" | "ResourceRequestStatusFilter", _) => {
            return Err(ApiError::new(Code::Serialization, format!("{name} has the wrong JSON type")));
        }
        (_, Value::String(text)) => {
            let limits = STRING_MEMBERS.iter().find(|(member, ..)| *member == name);
            let next_token_limits = || {
                let (max_length, pattern) = next_token(operation);
                ("NextToken", 1, max_length, pattern)
            };
            let (_, min_length, max_length, pattern) = limits.copied().unwrap_or_else(next_token_limits);

            let length = text.chars().take(max_length + 1).count();
            if length < min_length {
                failed(format!("have length greater than or equal to {min_length}"));
            }
            if length > max_length {
                failed(format!("have length less than or equal to {max_length}"));
            }
            if !pattern.allows(text) {
                failed(format!("satisfy regular expression pattern: {}", pattern.pattern()));
            }
        }
        _ => {
            return Err(ApiError::new(
                Code::Serialization,
                format!("{name} must be a string; serialize documents as JSON"),
            ));
        }
    }
    Ok(())
}

/// Validates the status filter, ignoring unknown members.
fn check_filter(filter: &Map<String, Value>, problems: &mut Vec<String>) -> Result<(), ApiError> {
    for (list, allowed) in FILTERS {
        let wrong_kind = || ApiError::new(Code::Serialization, format!("{list} is not an array of strings"));
        let values = match filter.get(list) {
            None | Some(Value::Null) => continue,
            Some(values) => values.as_array().ok_or_else(wrong_kind)?,
        };
        for (index, value) in values.iter().enumerate() {
            let text = value.as_str().ok_or_else(wrong_kind)?;
            if !allowed.contains(&text) {
                problems.push(format!(
                    "Value at 'resourceRequestStatusFilter.{}.{}.member' failed to satisfy constraint: Member must \
                     satisfy enum value set: [{}]",
                    lower_first(list),
                    index + 1,
                    allowed.join(", ")
                ));
            }
        }
    }
    Ok(())
}

/// Converts `TypeName` to `typeName`, the spelling in AWS validation messages.
pub(crate) fn lower_first(name: &str) -> String {
    let mut characters = name.chars();
    characters.next().map(|first| first.to_ascii_lowercase()).into_iter().chain(characters).collect()
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn requests_are_checked_against_the_service_model() {
        let one = |member: &str, constraint: &str| {
            format!(
                "ValidationException: 1 validation error detected: Value at '{member}' failed to satisfy constraint: Member must {constraint}"
            )
        };
        for (operation, body, expected) in [
            ("GetResource", json!({"TypeName": "AWS::S3::Bucket", "Identifier": "b", "Extra": 1}), String::new()),
            ("GetResource", json!({"TypeName": "AWS::S3::Bucket"}), one("identifier", "not be null")),
            (
                "GetResource",
                json!({"TypeName": "AWS::S3::Bucket", "Identifier": ""}),
                one("identifier", "have length greater than or equal to 1"),
            ),
            (
                "GetResource",
                json!({"TypeName": "AWS::S3::Bucket", "Identifier": "a\nb"}),
                one("identifier", "satisfy regular expression pattern: .+"),
            ),
            (
                "GetResource",
                json!({"TypeName": "AWS::S3::Bucket", "Identifier": "x".repeat(1025)}),
                one("identifier", "have length less than or equal to 1024"),
            ),
            (
                "GetResourceRequestStatus",
                json!({"RequestToken": "a b"}),
                one("requestToken", "satisfy regular expression pattern: [A-Za-z0-9-+/=]+"),
            ),
            (
                "ListResources",
                json!({"TypeName": "AWS::S3::Bucket", "MaxResults": 0}),
                one("maxResults", "have value greater than or equal to 1"),
            ),
            (
                "CreateResource",
                json!({"TypeName": "AWS::S3::Bucket", "DesiredState": {}}),
                "SerializationException: DesiredState must be a string; serialize documents as JSON"
                    .to_owned(),
            ),
            (
                "ListResourceRequests",
                json!({"ResourceRequestStatusFilter": {"Operations": ["CREATE", "READ"], "OperationStatuses": ["SUCCESS"]}}),
                "ValidationException: 1 validation error detected: Value at \
                 'resourceRequestStatusFilter.operations.2.member' failed to satisfy constraint: Member must satisfy enum \
                 value set: [CREATE, DELETE, UPDATE]"
                    .to_owned(),
            ),
            (
                "ListResourceRequests",
                json!({"ResourceRequestStatusFilter": {"Operations": "CREATE"}}),
                "SerializationException: Operations is not an array of strings".to_owned(),
            ),
            (
                "ListResourceRequests",
                json!({"NextToken": "a b"}),
                one("nextToken", "satisfy regular expression pattern: [A-Za-z0-9-+/=]+"),
            ),
            (
                "ListResourceRequests",
                json!({"NextToken": "a".repeat(2049)}),
                one("nextToken", "have length less than or equal to 2048"),
            ),
            ("ListResources", json!({"TypeName": "AWS::S3::Bucket", "NextToken": "a b"}), String::new()),
            (
                "ListResources",
                json!({"TypeName": "AWS::S3::Bucket", "NextToken": "a".repeat(4097)}),
                one("nextToken", "have length less than or equal to 4096"),
            ),
            ("CreateResource", json!([]), "SerializationException: the request body is not a JSON object".to_owned()),
            (
                "CreateResource",
                json!({"TypeName": "AWS::S3::Bucket", "DesiredState": "{}", "RoleArn": "arn:aws:iam::123456789012:role/x"}),
                String::new(),
            ),
            (
                "CreateResource",
                json!({"TypeName": "AWS::S3::Bucket", "DesiredState": "{}", "RoleArn": "arn:aws:iam::1234:role/xxxxxx"}),
                one("roleArn", "satisfy regular expression pattern: arn:.+:iam::[0-9]{12}:role/.+"),
            ),
        ] {
            let text = Members::check(operation, &body).map_or_else(|error| error.to_string(), |_| String::new());
            assert_eq!(text, expected, "{operation} {body}");
        }
        let two = Members::check("GetResource", &json!({})).map_or_else(|error| error.to_string(), |_| String::new());
        assert!(two.starts_with("ValidationException: 2 validation errors detected: "), "{two}");
    }
}
