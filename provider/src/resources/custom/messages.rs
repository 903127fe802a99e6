//! Builds the events and parses the responses of CloudFormation's custom resource protocol.

use aws::services::ObjectLocation;
use lifecycle::CheckFailure;
use serde_json::{Value as Json, json};
use value::{Map, Urn, Value};

use crate::resources::inputs::{invalid, is_unknown, required_string, string, typed};

pub(super) const PROPERTIES: &str = "customResourceProperties";
pub(super) const INPUTS: [&str; 6] =
    ["bucketKeyPrefix", "bucketName", PROPERTIES, "resourceType", "serviceToken", "stackId"];

/// The inputs of a custom resource. Unknown values are empty.
#[derive(Clone, Copy)]
pub(super) struct Inputs<'a> {
    pub route: Route<'a>,
    resource_type: &'a str,
    stack_id: &'a str,
    properties: Option<&'a Map>,
}

/// The function that receives events and the location of its responses.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) struct Route<'a> {
    pub function: &'a str,
    bucket: &'a str,
    key_prefix: &'a str,
}

impl<'a> Inputs<'a> {
    pub(super) fn parse(inputs: &'a Map) -> Result<Self, CheckFailure> {
        let function = string(inputs, "serviceToken")?;
        if !is_function_arn(function) && !is_unknown(inputs, "serviceToken") {
            return Err(invalid("serviceToken", "serviceToken must be a valid Lambda function ARN."));
        }
        Ok(Self {
            route: Route {
                function,
                bucket: required_string(inputs, "bucketName")?,
                key_prefix: string(inputs, "bucketKeyPrefix")?,
            },
            resource_type: string(inputs, "resourceType")?,
            stack_id: string(inputs, "stackId")?,
            properties: typed(inputs, PROPERTIES, "an object", Value::as_object)?,
        })
    }
}

impl Route<'_> {
    pub(super) fn response_object(self, request_id: &str) -> ObjectLocation {
        ObjectLocation { bucket: self.bucket.to_owned(), key: format!("{}/{request_id}.json", self.key_prefix) }
    }
}

pub(super) fn is_function_arn(arn: &str) -> bool {
    let is_name = |name: &str| name.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"-_".contains(&byte));
    let parts: Vec<_> = arn.splitn(8, ':').collect();
    let ["arn", _, "lambda", _, _, "function", name, qualifier @ ..] = parts.as_slice() else { return false };
    !parts.contains(&"")
        && is_name(name)
        && qualifier.iter().all(|qualifier| *qualifier == "$LATEST" || is_name(qualifier))
}

/// A request to the function.
#[derive(Clone, Copy)]
pub(super) enum Event<'a> {
    Create,
    Update { physical_id: &'a str, old: Inputs<'a> },
    Delete { physical_id: &'a str },
}

impl Event<'_> {
    pub(super) fn to_json(self, urn: &Urn, inputs: Inputs<'_>, request_id: &str, response_url: &str) -> Json {
        let (request_type, physical_id, old) = match self {
            Self::Create => ("Create", None, None),
            Self::Update { physical_id, old } => ("Update", Some(physical_id), Some(old)),
            Self::Delete { physical_id } => ("Delete", Some(physical_id), None),
        };
        let properties = |inputs: Inputs<'_>| -> Json {
            inputs.properties.into_iter().flatten().map(|(key, value)| (key, stringify(value))).collect()
        };
        let mut event = json!({
            "RequestType": request_type,
            "RequestId": request_id,
            "ResponseURL": response_url,
            "ResourceType": inputs.resource_type,
            "LogicalResourceId": urn.name(),
            "StackId": if inputs.stack_id.is_empty() { urn.stack() } else { inputs.stack_id },
            "ResourceProperties": properties(inputs),
        });
        if let Some(physical_id) = physical_id {
            event["PhysicalResourceId"] = physical_id.into();
        }
        if let Some(old) = old {
            event["OldResourceProperties"] = properties(old);
        }
        event
    }
}

/// Converts booleans and numbers to strings, as CloudFormation does, and drops the null entries of objects.
fn stringify(value: &Value) -> Json {
    match value.unsecret() {
        Value::Bool(boolean) => boolean.to_string().into(),
        Value::Number(number) => number.to_string().into(),
        Value::Array(items) => items.iter().map(stringify).collect(),
        Value::Object(entries) => {
            entries.iter().map(|(key, entry)| (key, stringify(entry))).filter(|(_, entry)| !entry.is_null()).collect()
        }
        other => value::json::to_json(other).unwrap_or_default(),
    }
}

/// The function's response.
#[derive(Default, PartialEq)]
pub(super) struct Response {
    pub status: Status,
    /// The function's reason, or the defect of an invalid response.
    pub reason: String,
    pub physical_id: Option<String>,
    pub data: Map,
    pub no_echo: bool,
}

#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub(super) enum Status {
    Success,
    Failed,
    #[default]
    Invalid,
}

impl Response {
    /// Parses a response. An invalid one keeps its physical id, because the function may have created that resource.
    pub(super) fn parse(body: &[u8]) -> Self {
        let body = body.strip_prefix("\u{feff}".as_bytes()).unwrap_or(body);
        let fields = match serde_json::from_slice(body) {
            Ok(json) => value::json::from_json(&json).as_object().cloned().unwrap_or_default(),
            Err(error) => return Self { reason: format!("invalid JSON: {error}"), ..Self::default() },
        };
        Self::from_fields(&fields).unwrap_or_else(|failure| Self {
            reason: failure.reason,
            physical_id: non_empty(&fields, "PhysicalResourceId").unwrap_or_default(),
            ..Self::default()
        })
    }

    fn from_fields(fields: &Map) -> Result<Self, CheckFailure> {
        let reason = non_empty(fields, "Reason")?.unwrap_or_else(|| "no reason given".to_owned());
        let status = match string(fields, "Status")? {
            "" => return Err(invalid("Status", "expected a JSON object with a Status")),
            status if status.eq_ignore_ascii_case("SUCCESS") => Status::Success,
            status if status.eq_ignore_ascii_case("FAILED") => Status::Failed,
            status => {
                let problem = format!("expected the Status SUCCESS or FAILED, found {status:?} ({reason})");
                return Err(invalid("Status", problem));
            }
        };
        let boolean = |value: &Value| value.as_bool().or_else(|| value.as_str()?.to_lowercase().parse().ok());
        Ok(Self {
            status,
            reason,
            physical_id: non_empty(fields, "PhysicalResourceId")?,
            data: typed(fields, "Data", "an object", Value::as_object)?.cloned().unwrap_or_default(),
            no_echo: typed(fields, "NoEcho", "a boolean", boolean)?.unwrap_or_default(),
        })
    }
}

fn non_empty(fields: &Map, name: &str) -> Result<Option<String>, CheckFailure> {
    string(fields, name).map(|value| (!value.is_empty()).then(|| value.to_owned()))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn custom_resource_properties_are_strings_without_exponents() {
        let properties = json!({"n": 1_000_000, "f": 0.25, "on": true, "deep": {"xs": [1, "a", null], "none": null}});
        assert_eq!(
            stringify(&Value::secret(value::json::from_json(&properties))),
            json!({"n": "1000000", "f": "0.25", "on": "true", "deep": {"xs": ["1", "a", null]}})
        );
    }

    #[test]
    fn service_token_is_a_function_arn_with_an_optional_qualifier() {
        for (name, valid) in
            [("f", true), ("f:live", true), ("f:$LATEST", true), ("", false), ("f:", false), ("f:1:2", false)]
        {
            assert_eq!(is_function_arn(&format!("arn:aws-cn:lambda:cn-north-1:1:function:{name}")), valid, "{name}");
        }
        assert!(!is_function_arn("arn:aws:sns:us-east-1:1:topic"));
    }
}
