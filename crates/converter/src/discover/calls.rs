//! Pages through the lists of services other than Cloud Control. The timeout applies to each request.

use std::collections::HashSet;
use std::time::Duration;

use aws::cloud_control::api::RequestError;
use aws::{Encoding, Inventory};
use lifecycle::{Code, Failure};
use serde_json::{Map, Value as Json};
use tokio::time::timeout;

use super::cause::{self, Cause};
use super::found::values_at;
use super::problem::{Problem, Subject};
use super::xml;
use crate::adopt::cloudformation::provider_error;

const MAX_PAGES: usize = 5_000;

/// The IAM prefix of each service, its encoding, and the names of the page token in a response and in a request.
const SERVICES: [(&str, Encoding<'static>, &str, &str); 7] = [
    ("cloudformation", Encoding::Query("2010-05-15"), "NextToken", "NextToken"),
    ("ec2", Encoding::Query("2016-11-15"), "nextToken", "NextToken"),
    ("events", Encoding::Json("AWSEvents"), "NextToken", "NextToken"),
    ("kms", Encoding::Json("TrentService"), "NextMarker", "Marker"),
    ("route53", Encoding::Get(""), "NextMarker", "marker"),
    ("secretsmanager", Encoding::Json("secretsmanager"), "NextToken", "NextToken"),
    ("ssm", Encoding::Json("AmazonSSM"), "NextToken", "NextToken"),
];

/// A list of a service.
#[derive(Default)]
pub(super) struct Call {
    /// The IAM action, such as `ec2:DescribeVpcs`.
    pub action: &'static str,
    /// The path of the URL, for a REST API.
    pub path: &'static str,
    pub parameters: Map<String, Json>,
    /// The path of the items in a response.
    pub items: &'static str,
}

#[derive(Clone)]
pub(super) struct CallError {
    pub cause: Cause,
    pub message: String,
    /// A service control policy denies the call.
    pub is_by_organization: bool,
    /// The stack that the call names has been deleted.
    pub is_gone: bool,
}

impl CallError {
    fn new(cause: Cause, message: String) -> Self {
        Self { cause, message, is_by_organization: false, is_gone: false }
    }

    fn of_request(error: &RequestError) -> Self {
        let code = error.code().map(|code| format!(" with {code}")).unwrap_or_default();
        Self {
            cause: Cause::of_call(error),
            message: format!("{} failed{code}: {}", error.call, error.message),
            is_by_organization: cause::is_by_organization(error),
            is_gone: cause::is_missing_stack(error),
        }
    }

    fn of_failure(failure: Failure) -> Self {
        let is_denied = matches!(failure, Failure::Refused { code: Code::PermissionDenied, .. });
        Self::new(if is_denied { Cause::Denied } else { Cause::Failed }, provider_error(failure).message)
    }

    pub fn problem(&self, subject: Subject, actions: &[&str]) -> Problem {
        Problem::new(subject, self.cause, &self.message, actions.iter().map(|it| (*it).to_owned()).collect())
    }
}

#[derive(Clone, Copy)]
pub(super) struct Client<'a> {
    pub inventory: &'a Inventory,
    pub region: &'a str,
    /// The longest wait for one request.
    pub limit: Duration,
}

impl Client<'_> {
    /// Calls `visit` with each item of each page.
    pub async fn list(&self, call: &Call, mut visit: impl FnMut(&Json)) -> Result<(), CallError> {
        let (prefix, action) = call.action.split_once(':').unwrap_or_default();
        let failed = |fault: &str| CallError::new(Cause::Failed, format!("{action} failed: {fault}"));
        let service = SERVICES.into_iter().find(|(name, ..)| *name == prefix);
        let (_, encoding, next, token) = service.ok_or_else(|| failed("its service is unknown"))?;
        let encoding = if let Encoding::Get(_) = encoding { Encoding::Get(call.path) } else { encoding };
        let mut parameters = call.parameters.clone();
        let mut used_tokens = HashSet::new();
        while used_tokens.len() < MAX_PAGES {
            let request = self.inventory.call((prefix, action), self.region, encoding, &parameters);
            let body = self.send(prefix, request).await?.map_err(|error| CallError::of_request(&error))?;
            let page = page(&body, encoding, (prefix, action));
            let page = page.ok_or_else(|| failed("the response has an unexpected format"))?;
            items_at(&page, call.items).into_iter().for_each(&mut visit);
            let Some(value) = page[next].as_str().filter(|it| !it.is_empty()) else { return Ok(()) };
            if !used_tokens.insert(value.to_owned()) {
                break;
            }
            parameters.insert(token.to_owned(), value.into());
        }
        Err(failed("its pages do not end"))
    }

    /// Waits for one of the provider's own calls to EC2.
    pub async fn ec2<T>(&self, call: impl Future<Output = Result<T, Failure>>) -> Result<T, CallError> {
        self.send("ec2", call).await?.map_err(CallError::of_failure)
    }

    async fn send<T>(&self, service: &str, request: impl Future<Output = T>) -> Result<T, CallError> {
        if self.inventory.leaves_emulator(service) {
            let message = format!("Cloud Control has a custom endpoint, but {service} has none");
            return Err(CallError::new(Cause::Skipped, message));
        }
        let slow = |_| CallError::new(Cause::Slow, format!("no result within {} s", self.limit.as_secs()));
        timeout(self.limit, request).await.map_err(slow)
    }
}

/// Returns nothing for a body that is not the service's, such as the login page of a proxy, which would pass for an empty list.
fn page(body: &[u8], encoding: Encoding<'_>, (prefix, action): (&str, &str)) -> Option<Json> {
    if let Encoding::Json(_) = encoding {
        return serde_json::from_slice(body).ok().filter(Json::is_object);
    }
    let (_, mut page) = xml::parse(str::from_utf8(body).ok()?).filter(|(root, _)| root.ends_with("Response"))?;
    if prefix == "cloudformation" { page.get_mut(format!("{action}Result")).map(Json::take) } else { Some(page) }
}

/// XML does not distinguish a list of one item from that item.
fn items_at<'p>(page: &'p Json, path: &str) -> Vec<&'p Json> {
    let items = |value: &'p Json| value.as_array().map_or(std::slice::from_ref(value), Vec::as_slice);
    path.split('/')
        .fold(vec![page], |values, name| values.into_iter().filter_map(|it| it.get(name)).flat_map(items).collect())
}

/// Returns the string at a path, unless it is empty.
pub(super) fn text_at<'i>(item: &'i Json, path: &str) -> Option<&'i str> {
    values_at(item, path).first().copied()?.as_str().filter(|it| !it.is_empty())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn items_are_found_in_single_and_repeated_elements() {
        let body = b"<AResponse><set><item><ids><item>a</item></ids></item>\
                     <item><ids><item>b</item><item>c</item></ids></item></set></AResponse>";
        let page = page(body, Encoding::Query(""), ("ec2", "A")).unwrap();
        assert_eq!(items_at(&page, "set/item/ids/item"), ["a", "b", "c"]);
    }

    #[test]
    fn foreign_body_is_not_an_empty_list() {
        for (body, encoding, prefix) in [
            ("<html><p>Sign in</p></html>", Encoding::Query(""), "ec2"),
            ("<Response><Other/></Response>", Encoding::Query(""), "cloudformation"),
            ("null", Encoding::Json(""), "kms"),
        ] {
            assert_eq!(page(body.as_bytes(), encoding, (prefix, "A")), None, "{body}");
        }
    }
}
