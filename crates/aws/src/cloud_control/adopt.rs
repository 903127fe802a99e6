//! Decides whether to follow or wait for a conflicting request instead of failing.
//!
//! After a lost response or a killed process, the provider can conflict with its own earlier request:
//!
//! | error | request in progress | action |
//! |---|---|---|
//! | ClientTokenConflict | named in the error | follow it |
//! | ClientTokenConflict of a delete | a delete of the resource | follow it |
//! | ClientTokenConflict of an update | any operation on the resource | wait, then retry |
//! | ConcurrentOperation of a delete | a delete of the resource | follow it |
//! | ConcurrentOperation of an update or delete | another operation on the resource | wait, then retry |
//! | ConcurrentOperation of a create | the journaled create of this resource | follow it |
//! | anything else | | apply the retry rules |
//!
//! Similarity is never enough: creates of one type look alike, an update may be another caller's, and comparing start
//! times would depend on the local clock. Any caller's delete has the same effect. Resending an update is safe, because
//! a patch that no longer applies is recomputed.

use lifecycle::cloud::{Conflict, Event};

use super::api::Mutation;

/// The action to take on a conflicting request.
#[derive(Debug, Clone, PartialEq)]
pub(super) enum Resolution {
    /// Treat its result as this operation's result.
    Follow { request_token: String },
    /// Wait until it finishes, then retry.
    WaitFor { event: Box<Event> },
}

impl Resolution {
    /// Whether this differs from the last action of its kind. A repeated conflict falls back to the retry rules.
    pub(super) fn is_new(&self, followed: Option<&str>, waited_for: Option<&str>) -> bool {
        match self {
            Self::Follow { request_token } => followed != Some(request_token),
            Self::WaitFor { event } => waited_for != event.request_token.as_deref(),
        }
    }
}

/// The error response to a submission.
#[derive(Debug, Clone, Copy)]
pub(super) struct Rejection<'a> {
    pub(super) code: &'a str,
    pub(super) message: &'a str,
    /// The conflicting request, if the response has a field for it.
    pub(super) request_token: Option<&'a str>,
}

/// The request that was rejected.
#[derive(Debug, Clone, Copy)]
pub(super) struct RejectedRequest<'a> {
    pub(super) type_name: &'a str,
    pub(super) mutation: Mutation<'a>,
    /// The request token of an earlier process's create of this resource.
    pub(super) journaled_token: Option<&'a str>,
}

impl Rejection<'_> {
    pub(super) fn is_conflict(&self) -> bool {
        self.is_token_conflict() || self.is_concurrent()
    }

    fn is_token_conflict(&self) -> bool {
        Conflict::of(self.code) == Some(Conflict::Token)
    }

    fn is_concurrent(&self) -> bool {
        Conflict::of(self.code) == Some(Conflict::Concurrent)
    }

    /// Returns the conflicting request's token, from its field or from the message.
    fn conflicting_token(&self) -> Option<&str> {
        let in_message = || {
            let (_, rest) = self.message.split_once("RequestToken: ")?;
            let end = rest.find(|c: char| !c.is_ascii_alphanumeric() && c != '-' && c != '_').unwrap_or(rest.len());
            Some(&rest[..end])
        };
        self.request_token.or_else(in_message).filter(|token| !token.is_empty())
    }
}

/// Decides from the error alone. Returns `None` if the requests in progress must be listed.
pub(super) fn by_rejection(rejection: &Rejection<'_>) -> Option<Resolution> {
    let token = rejection.conflicting_token().filter(|_| rejection.is_token_conflict())?;
    Some(Resolution::Follow { request_token: token.to_owned() })
}

/// Decides from the requests in progress.
pub(super) fn by_requests(
    rejection: &Rejection<'_>,
    rejected: &RejectedRequest<'_>,
    in_progress: &[Event],
) -> Option<Resolution> {
    let follow = |event: &Event| event.request_token.clone().map(|request_token| Resolution::Follow { request_token });
    let of_type = || in_progress.iter().filter(|event| event.type_name.as_deref() == Some(rejected.type_name));
    let Some(identifier) = rejected.mutation.identifier() else {
        // A create has no identifier yet, so only the journaled request token can identify it.
        let is_journaled = |event: &&Event| {
            event.request_token.is_some() && event.request_token.as_deref() == rejected.journaled_token
        };
        return of_type().find(is_journaled).filter(|_| rejection.is_concurrent()).and_then(follow);
    };
    let mut on_resource = of_type().filter(|event| event.identifier.as_deref() == Some(identifier));
    let is_same_operation = |event: &&Event| event.operation.as_deref() == Some(rejected.mutation.name());
    let conflicting = on_resource.clone().find(is_same_operation).or_else(|| on_resource.next())?;
    match rejected.mutation {
        Mutation::Delete { .. } if is_same_operation(&conflicting) => follow(conflicting),
        // An operation other than a delete cannot have caused the token conflict.
        Mutation::Delete { .. } if rejection.is_token_conflict() => None,
        _ => conflicting.request_token.is_some().then(|| Resolution::WaitFor { event: Box::new(conflicting.clone()) }),
    }
}

#[cfg(test)]
mod tests {
    use lifecycle::cloud::Status;

    use super::*;

    const CREATE: Mutation<'static> = Mutation::Create { desired: "{}" };
    const UPDATE: Mutation<'static> = Mutation::Update { identifier: "q", patch: "[]" };
    const DELETE: Mutation<'static> = Mutation::Delete { identifier: "q" };

    /// `OPERATION@identifier=token`.
    fn in_progress(text: &str) -> Vec<Event> {
        let event = |text: &str| {
            let (operation, rest) = text.split_once('@').unwrap_or_default();
            let (identifier, token) = rest.split_once('=').unwrap_or_default();
            Event {
                type_name: Some("AWS::SQS::Queue".to_owned()),
                operation: Some(operation.to_owned()),
                identifier: Some(identifier.to_owned()),
                request_token: Some(token.to_owned()).filter(|token| !token.is_empty()),
                ..Event::new(Status::InProgress)
            }
        };
        text.split_whitespace().map(event).collect()
    }

    fn describe(adoption: Option<Resolution>) -> String {
        match adoption {
            None => "no".to_owned(),
            Some(Resolution::Follow { request_token }) => format!("follow {request_token}"),
            Some(Resolution::WaitFor { event }) => format!("wait for {}", event.request_token.unwrap_or_default()),
        }
    }

    #[test]
    fn a_named_request_is_followed() {
        for (code, message, token_field, expected) in [
            ("ClientTokenConflictException", "no", Some("r-1"), "follow r-1"),
            ("ClientTokenConflict", "in use (RequestToken: r-2)", None, "follow r-2"),
            ("ClientTokenConflict", "in use, RequestToken: 0a-b_c", None, "follow 0a-b_c"),
            ("ClientTokenConflict", "in use (RequestToken: )", None, "no"),
            ("ClientTokenConflict", "in use", Some(""), "no"),
            ("ClientTokenConflict", "in use", None, "no"),
            ("ConcurrentOperationException", "busy (RequestToken: r-2)", None, "no"),
            ("ValidationException", "bad (RequestToken: r-2)", Some("r-1"), "no"),
        ] {
            let rejection = Rejection { code, message, request_token: token_field };
            assert_eq!(describe(by_rejection(&rejection)), expected, "{rejection:?}");
        }
    }

    #[test]
    fn nothing_is_adopted_twice() {
        let wait_for = |token: &str| Resolution::WaitFor { event: Box::new(Event::in_progress(token)) };
        let follow = |token: &str| Resolution::Follow { request_token: token.to_owned() };
        for (adoption, followed, waited_for, expected) in [
            (follow("r-1"), None, None, true),
            (follow("r-1"), Some("r-1"), None, false),
            (follow("r-2"), Some("r-1"), None, true),
            // A request that was waited for may later be followed.
            (follow("r-1"), None, Some("r-1"), true),
            (wait_for("r-1"), None, None, true),
            (wait_for("r-1"), None, Some("r-1"), false),
            (wait_for("r-2"), None, Some("r-1"), true),
            (wait_for("r-1"), Some("r-1"), None, true),
        ] {
            assert_eq!(adoption.is_new(followed, waited_for), expected, "{adoption:?} {followed:?} {waited_for:?}");
        }
    }

    #[test]
    fn requests_in_progress() {
        for (code, mutation, requests, expected) in [
            // Any caller's delete is followed.
            ("ConcurrentOperationException", DELETE, "DELETE@q=r-1", "follow r-1"),
            ("ConcurrentOperationException", DELETE, "UPDATE@q=r-1 DELETE@q=r-2", "follow r-2"),
            ("ConcurrentOperationException", DELETE, "UPDATE@q=r-1", "wait for r-1"),
            ("ConcurrentOperationException", UPDATE, "UPDATE@q=r-1", "wait for r-1"),
            ("ConcurrentOperationException", UPDATE, "CREATE@q=r-1", "wait for r-1"),
            // A request for another resource, one without a token, and none.
            ("ConcurrentOperationException", UPDATE, "UPDATE@p=r-1", "no"),
            ("ConcurrentOperationException", UPDATE, "UPDATE@q=", "no"),
            ("ConcurrentOperationException", UPDATE, "", "no"),
            // This may be our own request with a lost response, but there is no proof.
            ("ClientTokenConflictException", UPDATE, "UPDATE@q=r-1", "wait for r-1"),
            ("ClientTokenConflictException", UPDATE, "UPDATE@q=r-1 UPDATE@q=r-2", "wait for r-1"),
            ("ClientTokenConflictException", UPDATE, "DELETE@q=r-1", "wait for r-1"),
            ("ClientTokenConflictException", UPDATE, "UPDATE@p=r-1", "no"),
            ("ClientTokenConflictException", DELETE, "UPDATE@q=r-2 DELETE@q=r-1", "follow r-1"),
            ("ClientTokenConflictException", DELETE, "UPDATE@q=r-2", "no"),
            // Creates look alike, so only the known one is followed.
            ("ConcurrentOperationException", CREATE, "CREATE@=mine CREATE@=other", "follow mine"),
            ("ConcurrentOperationException", CREATE, "CREATE@=other", "no"),
            ("ClientTokenConflictException", CREATE, "CREATE@=mine", "no"),
        ] {
            let rejection = Rejection { code, message: "", request_token: None };
            let rejected = RejectedRequest { type_name: "AWS::SQS::Queue", mutation, journaled_token: Some("mine") };
            let found = describe(by_requests(&rejection, &rejected, &in_progress(requests)));
            assert_eq!(found, expected, "{code} {mutation:?} {requests}");
            let elsewhere = RejectedRequest { type_name: "AWS::SNS::Topic", ..rejected };
            assert_eq!(by_requests(&rejection, &elsewhere, &in_progress(requests)), None);
        }
    }
}
