//! Formats companion service errors for each AWS protocol.

use std::borrow::Cow;

use serde_json::json;

use crate::api::error::Code;
use crate::wire::response::Response;
use crate::wire::signature::SignatureError;
use crate::wire::xml;

#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct ServiceError {
    pub(crate) status: u16,
    pub(crate) code: Cow<'static, str>,
    pub(crate) message: String,
}

impl ServiceError {
    pub(crate) fn new(status: u16, code: impl Into<Cow<'static, str>>, message: impl Into<String>) -> ServiceError {
        ServiceError { status, code: code.into(), message: message.into() }
    }

    pub(crate) fn validation(message: impl Into<String>) -> ServiceError {
        ServiceError::new(400, "ValidationException", message)
    }
}

/// The wire protocol of a service.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Protocol {
    /// AWS Query, with the XML namespace and API version.
    Query { namespace: &'static str, version: &'static str },
    /// EC2's variant of Query.
    Ec2,
    /// AWS JSON, `__type` and `message`.
    Json,
    /// REST-XML.
    S3,
    /// REST-JSON, with the error code in a header.
    Rest,
}

impl Protocol {
    /// Returns the API version of a Query service.
    pub(crate) fn version(self) -> Option<&'static str> {
        match self {
            Protocol::Query { version, .. } => Some(version),
            Protocol::Ec2 => Some("2016-11-15"),
            Protocol::Json | Protocol::S3 | Protocol::Rest => None,
        }
    }

    /// Translates a Cloud Control error code to this protocol.
    pub(crate) fn code(self, code: Code) -> &'static str {
        let name = code.name();
        match (self, code) {
            (Protocol::Json | Protocol::Rest, _) => name,
            (Protocol::Ec2, Code::Throttling) => "RequestLimitExceeded",
            (Protocol::S3, Code::Throttling) => "SlowDown",
            (Protocol::Query { .. } | Protocol::Ec2 | Protocol::S3, _) => {
                name.strip_suffix("Exception").unwrap_or(name)
            }
        }
    }

    pub(crate) fn error(self, error: &ServiceError, id: &str) -> Response {
        let ServiceError { status, code, message } = error;
        let text = xml::escape(message);
        match self {
            Protocol::Query { namespace, .. } => xml::error(*status, namespace, code, message, id),
            Protocol::Ec2 => xml::document(
                *status,
                format!(
                    "<Response><Errors><Error><Code>{code}</Code><Message>{text}</Message></Error></Errors>\
                     <RequestID>{id}</RequestID></Response>"
                ),
            ),
            Protocol::S3 => xml::document(
                *status,
                format!("<Error><Code>{code}</Code><Message>{text}</Message><RequestId>{id}</RequestId></Error>"),
            )
            .with_header("x-amz-request-id", id),
            Protocol::Json => {
                let body = json!({"__type": code, "message": message});
                Response::new(*status, "application/x-amz-json-1.1", body.to_string())
                    .with_header("x-amzn-errortype", code)
            }
            Protocol::Rest => Response::json(*status, &json!({"Message": message, "Type": error_type(*status)}))
                .with_header("x-amzn-errortype", code),
        }
    }

    pub(crate) fn rejection(self, rejection: &SignatureError) -> ServiceError {
        match self {
            Protocol::Json | Protocol::Rest => json_error(rejection),
            Protocol::Query { .. } => query_error(rejection),
            Protocol::Ec2 => match rejection {
                SignatureError::Unrecognized | SignatureError::Mismatch => {
                    let text = "AWS was not able to validate the provided access credentials";
                    ServiceError::new(401, "AuthFailure", text)
                }
                SignatureError::Skewed(text) => ServiceError::new(400, "RequestExpired", text.clone()),
                other => query_error(other),
            },
            Protocol::S3 => s3_error(rejection),
        }
    }
}

fn error_type(status: u16) -> &'static str {
    if status < 500 { "User" } else { "Service" }
}

const MISMATCH: &str = "The request signature we calculated does not match the signature you provided. Check your AWS \
                        Secret Access Key and signing method. Consult the service documentation for details.";
const UNRECOGNIZED: &str = "The security token included in the request is invalid.";
const OBSOLETE: &str = "The authorization mechanism you have provided is not supported: the URL is signed with version 2. \
                        Please use AWS4-HMAC-SHA256, version 4: Config(signature_version=\"s3v4\") in boto3.";
const MISSING: &str = "Missing Authentication Token";

/// Converts a signature error for AWS JSON services, including Cloud Control.
pub(crate) fn json_error(rejection: &SignatureError) -> ServiceError {
    let (status, code, text) = match rejection {
        SignatureError::Missing => (403, "MissingAuthenticationToken", MISSING),
        SignatureError::Incomplete(text) => (400, "IncompleteSignature", text.as_str()),
        SignatureError::Unrecognized => (403, "UnrecognizedClientException", UNRECOGNIZED),
        SignatureError::Expired(text) => (403, "ExpiredTokenException", text.as_str()),
        SignatureError::Skewed(text) => (403, "InvalidSignatureException", text.as_str()),
        SignatureError::Mismatch => (403, "InvalidSignatureException", MISMATCH),
        SignatureError::Obsolete => (400, "IncompleteSignature", OBSOLETE),
    };
    ServiceError::new(status, code, text)
}

fn query_error(rejection: &SignatureError) -> ServiceError {
    let json_error = json_error(rejection);
    let code = match rejection {
        SignatureError::Missing => "MissingAuthenticationToken",
        SignatureError::Incomplete(_) | SignatureError::Obsolete => "IncompleteSignature",
        SignatureError::Unrecognized => "InvalidClientTokenId",
        SignatureError::Expired(_) => "ExpiredToken",
        SignatureError::Skewed(_) | SignatureError::Mismatch => "SignatureDoesNotMatch",
    };
    ServiceError { code: code.into(), ..json_error }
}

fn s3_error(rejection: &SignatureError) -> ServiceError {
    let (status, code, text) = match rejection {
        SignatureError::Missing => (403, "AccessDenied", "Access Denied"),
        SignatureError::Incomplete(text) => (400, "AuthorizationHeaderMalformed", text.as_str()),
        SignatureError::Unrecognized => {
            (403, "InvalidAccessKeyId", "The AWS Access Key Id you provided does not exist in our records.")
        }
        SignatureError::Expired(text) if text == "Request has expired" => (403, "AccessDenied", text.as_str()),
        SignatureError::Expired(_) => (400, "ExpiredToken", "The provided token has expired."),
        SignatureError::Skewed(_) => {
            (403, "RequestTimeTooSkewed", "The difference between the request time and the current time is too large.")
        }
        SignatureError::Mismatch => (403, "SignatureDoesNotMatch", MISMATCH),
        SignatureError::Obsolete => (400, "InvalidRequest", OBSOLETE),
    };
    ServiceError::new(status, code, text)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn signature_errors_use_protocol_specific_codes() {
        let query = Protocol::Query { namespace: "https://n/", version: "1" };
        let all = [
            SignatureError::Missing,
            SignatureError::Incomplete("why".to_owned()),
            SignatureError::Unrecognized,
            SignatureError::Expired("when".to_owned()),
            SignatureError::Skewed("when".to_owned()),
            SignatureError::Mismatch,
        ];
        let codes = |protocol: Protocol| {
            all.iter().map(|rejection| protocol.rejection(rejection).code.into_owned()).collect::<Vec<_>>()
        };
        let json = [
            "MissingAuthenticationToken",
            "IncompleteSignature",
            "UnrecognizedClientException",
            "ExpiredTokenException",
            "InvalidSignatureException",
            "InvalidSignatureException",
        ];
        assert_eq!(codes(Protocol::Json), json);
        assert_eq!(codes(query)[2..4], ["InvalidClientTokenId", "ExpiredToken"]);
        assert_eq!(codes(Protocol::Ec2)[2], "AuthFailure");
        assert_eq!(codes(Protocol::S3)[5], "SignatureDoesNotMatch");
    }

    #[test]
    fn error_codes_are_translated_per_protocol() {
        let query = Protocol::Query { namespace: "https://n/", version: "1" };
        for (protocol, code, expected) in [
            (Protocol::Json, Code::Throttling, "ThrottlingException"),
            (query, Code::Throttling, "Throttling"),
            (Protocol::Ec2, Code::Throttling, "RequestLimitExceeded"),
            (Protocol::S3, Code::Throttling, "SlowDown"),
            (query, Code::AccessDenied, "AccessDenied"),
            (Protocol::S3, Code::ServiceUnavailable, "ServiceUnavailable"),
        ] {
            assert_eq!(protocol.code(code), expected, "{protocol:?}");
        }
    }

    #[test]
    fn errors_are_formatted_per_protocol() {
        let error = ServiceError::new(404, "NoSuchKey", "a <key>");
        for (protocol, expected) in [
            (Protocol::Ec2, "<Response><Errors><Error><Code>NoSuchKey</Code><Message>a &lt;key&gt;</Message>"),
            (
                Protocol::S3,
                "<Error><Code>NoSuchKey</Code><Message>a &lt;key&gt;</Message><RequestId>id</RequestId></Error>",
            ),
            (Protocol::Json, r#"{"__type":"NoSuchKey","message":"a <key>"}"#),
            (Protocol::Rest, r#"{"Message":"a <key>","Type":"User"}"#),
            (
                Protocol::Query { namespace: "https://n/", version: "1" },
                "<ErrorResponse xmlns=\"https://n/\"><Error><Type>Sender",
            ),
        ] {
            let response = protocol.error(&error, "id");
            assert!(String::from_utf8_lossy(&response.body).starts_with(expected), "{protocol:?}");
            assert_eq!(response.status, 404);
        }
    }
}
