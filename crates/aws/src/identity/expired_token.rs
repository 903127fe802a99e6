//! Repeats a call once with new credentials if AWS rejects its token as expired.
//!
//! The cache renews credentials some seconds before they expire by the local clock, which may be behind. Renewing
//! minutes earlier would fetch short-lived credentials for every request.
//!
//! Keys from the environment or the settings state no expiry, and are not renewed. EC2 and some reads of S3 objects do
//! not report an expired session as `ExpiredToken`, so with a clock that is behind, a lookup such as `getAmi` can fail
//! in the last seconds of a session.

use aws_smithy_runtime_api::client::orchestrator::HttpResponse;
use aws_smithy_types::config_bag::{ConfigBag, Storable, StoreReplace};
use serde_json::Value as Json;

use super::cache::SignedWith;
use crate::cloud_control::sdk::code_name;

/// Marks the response after which a call is repeated, and that call's configuration.
#[derive(Debug, Clone, Copy)]
struct Repeated;

impl Storable for Repeated {
    type Storer = StoreReplace<Self>;
}

pub(crate) fn before_attempt(config: &mut ConfigBag) {
    config.interceptor_state().store_put(SignedWith::default());
}

pub(crate) fn after_attempt(response: &mut HttpResponse, config: &mut ConfigBag) {
    if config.load::<Repeated>().is_none()
        && is_expired_token(response)
        && config.load::<SignedWith>().is_some_and(SignedWith::drop_from_cache)
    {
        config.interceptor_state().store_put(Repeated);
        response.add_extension(Repeated);
    }
}

pub(crate) fn is_repeated(response: &HttpResponse) -> bool {
    response.extension::<Repeated>().is_some()
}

/// Only the code of a rejected call counts. A progress event or a message is about a handler, which may have had effects.
fn is_expired_token(response: &HttpResponse) -> bool {
    response.status().is_client_error()
        && error_code(response).is_some_and(|code| matches!(code_name(&code), "ExpiredToken" | "ExpiredTokenException"))
}

fn error_code(response: &HttpResponse) -> Option<String> {
    if let Some(code) = response.headers().get("x-amzn-errortype") {
        return Some(code.to_owned());
    }
    let body = std::str::from_utf8(response.body().bytes()?).ok()?;
    match serde_json::from_str::<Json>(body) {
        Ok(fields) => fields.get("__type")?.as_str().map(str::to_owned),
        Err(_) => Some(body.split_once("<Code>")?.1.split_once("</Code>")?.0.to_owned()),
    }
}

#[cfg(test)]
mod tests {
    use aws_smithy_types::body::SdkBody;

    use super::*;

    #[test]
    fn only_the_code_of_a_rejected_call_counts() {
        for (status, header, body, expected) in [
            (400_u16, None, r#"{"__type":"com.amazon.coral.service#ExpiredTokenException"}"#, true),
            (403, Some("ExpiredTokenException:http://x/"), "{}", true),
            (400, None, "<Error><Code>ExpiredToken</Code></Error>", true),
            (400, None, r#"{"__type":"GeneralServiceException","Message":"<Code>ExpiredToken</Code>"}"#, false),
            (400, None, r#"{"__type":"UnrecognizedClientException"}"#, false),
            (400, None, "", false),
            (200, None, r#"{"__type":"ExpiredTokenException"}"#, false),
        ] {
            let mut response = HttpResponse::new(status.try_into().unwrap(), SdkBody::from(body));
            if let Some(code) = header {
                response.headers_mut().insert("x-amzn-errortype", code);
            }
            assert_eq!(is_expired_token(&response), expected, "{status} {body}");
        }
    }
}
