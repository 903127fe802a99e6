//! Builds the events and parses the responses of CloudFormation's custom resource protocol.

use serde_json::{Value as Json, json};
use value::{Map, Urn, Value};

use crate::aws::services::ObjectLocation;
use crate::model::requests::CheckFailure;
use crate::resources::inputs::{field, invalid, is_unknown, required_string, string, typed};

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
            properties: typed(inputs, "customResourceProperties", "an object", Value::as_object)?,
        })
    }
}

impl Route<'_> {
    pub(super) fn response_object(self, request_id: &str) -> ObjectLocation {
        ObjectLocation { bucket: self.bucket.to_owned(), key: format!("{}/{request_id}.json", self.key_prefix) }
    }
}

fn is_function_arn(arn: &str) -> bool {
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

/// Converts every scalar to a string, as CloudFormation does.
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
    /// The reason, if the function reported a failure.
    pub failure: Option<String>,
    pub physical_id: Option<String>,
    pub data: Map,
    pub no_echo: bool,
}

impl Response {
    /// Parses a response. As in the Go provider, any status but `FAILED` is a success. Errors never quote the body.
    pub(super) fn parse(body: &[u8]) -> Result<Self, String> {
        let body = body.strip_prefix("\u{feff}".as_bytes()).unwrap_or(body);
        let json: Json = serde_json::from_slice(body).map_err(|error| format!("invalid JSON: {error}"))?;
        match value::json::from_json(&json) {
            Value::Object(fields)
                if ["Status", "PhysicalResourceId"].iter().any(|name| field(&fields, name).is_some()) =>
            {
                Self::from_fields(&fields).map_err(|failure| failure.reason)
            }
            _ => Err("expected a JSON object with a Status".to_owned()),
        }
    }

    fn from_fields(fields: &Map) -> Result<Self, CheckFailure> {
        let non_empty = |name| string(fields, name).map(|value| (!value.is_empty()).then(|| value.to_owned()));
        let reason = non_empty("Reason")?.unwrap_or_else(|| "no reason given".to_owned());
        let boolean = |value: &Value| value.as_bool().or_else(|| value.as_str()?.to_lowercase().parse().ok());
        Ok(Self {
            failure: string(fields, "Status")?.eq_ignore_ascii_case("FAILED").then_some(reason),
            physical_id: non_empty("PhysicalResourceId")?,
            data: typed(fields, "Data", "an object", Value::as_object)?.cloned().unwrap_or_default(),
            no_echo: typed(fields, "NoEcho", "a boolean", boolean)?.unwrap_or_default(),
        })
    }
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
