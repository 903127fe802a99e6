//! Lambda function rules, as written in profiles and in `PUT /_emu/functions`.

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use serde_json::{Map, Value};

use super::loopback_url::{FORWARD_LOOP_MESSAGE, LoopbackUrl};
use crate::faults::Glob;

/// Defines the behavior of Lambda functions. The first matching rule applies.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, rename_all = "kebab-case")]
pub struct FunctionRule {
    /// The function name, with optional `*` and `?` wildcards. A name without wildcards also defines the function.
    pub name: String,
    /// The function's behavior.
    pub then: FunctionAction,
    /// The number of invocations after which the next matching rule applies. Unlimited by default.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub times: Option<u64>,
}

/// The behavior of a Lambda function.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum FunctionAction {
    /// Returns this value.
    Payload(Value),
    /// Returns an error, marked by the `X-Amz-Function-Error` header.
    Error(FunctionError),
    /// Posts the payload to `http://127.0.0.1:PORT/PATH` and returns the response body.
    Forward(String),
    /// Acts as a custom resource handler and sends this response to the event's `ResponseURL`.
    CfnResponse(CfnResponse),
    /// Rejects the invocation with `ResourceNotReadyException`.
    NotReady,
}

/// An error returned by a function.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, rename_all = "kebab-case")]
pub struct FunctionError {
    /// The error type.
    #[serde(default = "error_type")]
    pub r#type: String,
    /// The error message.
    pub message: String,
}

fn error_type() -> String {
    "Error".to_owned()
}

/// A custom resource response.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, rename_all = "kebab-case")]
pub struct CfnResponse {
    /// `SUCCESS` or `FAILED`.
    #[serde(default)]
    pub status: CfnStatus,
    /// The reason for a failure.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub reason: Option<String>,
    /// The physical ID. Defaults to the event's, or to one derived from the logical ID for a create.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub physical_resource_id: Option<String>,
    /// Whether the data is secret.
    #[serde(default)]
    pub no_echo: bool,
    /// The attributes of the resource.
    #[serde(default)]
    pub data: Map<String, Value>,
}

/// The status of a custom resource response.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub enum CfnStatus {
    /// The operation succeeded.
    #[default]
    #[serde(rename = "SUCCESS")]
    Success,
    /// The operation failed.
    #[serde(rename = "FAILED")]
    Failed,
}

impl CfnStatus {
    pub(crate) fn name(self) -> &'static str {
        match self {
            CfnStatus::Success => "SUCCESS",
            CfnStatus::Failed => "FAILED",
        }
    }
}

impl FunctionRule {
    /// Validates the rule.
    ///
    /// # Errors
    ///
    /// Fails on an invalid name or forwarding URL.
    pub fn check(&self) -> Result<(), String> {
        if self.name.is_empty() || self.name.len() > 140 {
            return Err("name: expected 1 to 140 characters".to_owned());
        }
        match &self.then {
            FunctionAction::Forward(url) => LoopbackUrl::parse(url).map(|_| ()),
            _ => Ok(()),
        }
    }

    /// Like [`FunctionRule::check`], but also rejects forwarding to the emulator's own functions.
    pub(crate) fn check_for(&self, own_port: Option<u16>) -> Result<(), String> {
        self.check()?;
        match &self.then {
            FunctionAction::Forward(url) if LoopbackUrl::parse(url)?.is_function_of(own_port) => {
                Err(FORWARD_LOOP_MESSAGE.to_owned())
            }
            _ => Ok(()),
        }
    }

    pub(crate) fn applies_to(&self, name: &str) -> bool {
        Glob::new(&self.name).matches(name)
    }

    /// Whether the name has no wildcards.
    pub(crate) fn is_exact(&self) -> bool {
        !self.name.contains(['*', '?'])
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn function_names_match_wildcards() {
        for (name, pattern, expected) in [
            ("orders", "orders", true),
            ("orders", "order", false),
            ("orders", "*", true),
            ("orders", "o*s", true),
            ("orders", "o?ders", true),
            ("orders", "*x*", false),
            ("", "*", true),
            ("abcabd", "*ab?", true),
        ] {
            assert_eq!(Glob::new(pattern).matches(name), expected, "{name} {pattern}");
        }
    }

    #[test]
    fn rules_are_read_from_yaml_and_checked() {
        let text = "- { name: 'a*', then: { payload: { x: 1 } }, times: 2 }\n\
                    - { name: b, then: { cfn-response: { status: FAILED, reason: no, data: { Arn: a } } } }\n\
                    - { name: c, then: { forward: 'http://127.0.0.1:9000/f' } }\n\
                    - { name: d, then: { error: { message: broken } } }\n\
                    - { name: e, then: not-ready }\n";
        let rules: Vec<FunctionRule> = crate::codec::yaml::read("rules.yaml", text).unwrap_or_default();
        assert_eq!(rules.len(), 5);
        assert!(rules.iter().all(|rule| rule.check().is_ok()));
        let back = serde_json::to_value(&rules).and_then(serde_json::from_value::<Vec<FunctionRule>>);
        assert_eq!(back.ok(), Some(rules), "rules must round-trip");
        for (text, expected) in [
            ("- { name: a, then: { payload: 1 }, x: 1 }", "rules.yaml:1:"),
            ("- { name: a, then: { cfn-response: { state: SUCCESS } } }", "rules.yaml:1:"),
        ] {
            let error = crate::codec::yaml::read::<Vec<FunctionRule>>("rules.yaml", text).err();
            assert!(error.as_ref().is_some_and(|error| error.to_string().starts_with(expected)), "{error:?}");
        }
        for url in ["https://127.0.0.1:1/", "http://example.com/", "http://10.0.0.1:80/", "ftp://localhost/", "x"] {
            let rule =
                FunctionRule { name: "f".to_owned(), then: FunctionAction::Forward(url.to_owned()), times: None };
            assert!(rule.check().is_err(), "{url}");
        }
    }
}
