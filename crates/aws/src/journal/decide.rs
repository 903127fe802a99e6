//! Decides how a journal entry affects a new create, and formats the related messages.

use aws_smithy_types::DateTime;
use aws_smithy_types::date_time::Format;
use lifecycle::diagnostics::ProviderFlags;

use super::Entry;

/// The way to start a create.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum Resume {
    /// Send a new request.
    Fresh,
    /// Resubmit with the entry's client token, because the desired state is identical.
    SameRequest(Entry),
    /// Await the entry's request, which had different inputs, and adopt its resource if it succeeded.
    OtherInputs(Entry),
    /// Warn about the entry, which has another type or account, and send a new request.
    Other(Entry),
}

/// Compares the resource's entry with the create that is about to start.
pub(crate) fn resume(entry: Option<Entry>, type_name: &str, account: Option<&str>, desired: &str, now: u64) -> Resume {
    let Some(entry) = entry.filter(|entry| !entry.is_stale(now)) else { return Resume::Fresh };
    let is_other_account = account.zip(entry.account.as_deref()).is_some_and(|(ours, theirs)| ours != theirs);
    match (entry.type_name == type_name && !is_other_account, entry.is_of(desired)) {
        (true, true) => Resume::SameRequest(entry),
        (true, false) => Resume::OtherInputs(entry),
        (false, _) => Resume::Other(entry),
    }
}

/// Returns the status line for a resumed create.
pub(crate) fn resumed_status(entry: &Entry) -> String {
    let token = entry.request_token.as_ref().map(|token| format!(" (request token {token})")).unwrap_or_default();
    format!("resuming a create that was interrupted at {}{token}", time(entry.began))
}

/// Returns the status line for awaiting a create with different inputs.
pub(crate) fn waiting_status(entry: &Entry) -> String {
    format!("waiting for a create that was interrupted at {} ({})", time(entry.began), request(entry))
}

/// Returns the error for a resource that an interrupted run created with different inputs.
pub(crate) fn different_inputs_error(entry: &Entry) -> String {
    format!(
        "a run that was interrupted at {} created this resource with different inputs; it is now in the state",
        time(entry.began)
    )
}

/// Returns the warning for an interrupted create that this run did not resume.
pub(crate) fn abandoned_warning(entry: &Entry) -> String {
    let request = request(entry);
    let identifier_clause =
        entry.identifier.as_ref().map(|identifier| format!(", identifier {identifier}")).unwrap_or_default();
    format!(
        "creating {} was interrupted at {}: {request}{identifier_clause}; the next run that creates it will resume the \
         request; if the program no longer declares it, check in AWS and delete it if that request created it",
        entry.urn,
        time(entry.began)
    )
}

/// The warning about a resource that an earlier run created, when this run created its URN again and never referred to it.
pub(super) fn unrecorded_warning(entry: &Entry) -> String {
    format!(
        "an earlier run created {} as {} at {} ({}), and this run was asked to create it again; check whether \
         `pulumi stack --show-ids` lists that resource, and import it if not",
        entry.urn,
        entry.identifier.as_deref().unwrap_or_default(),
        time(entry.began),
        request(entry)
    )
}

/// Returns the warning for an interrupted create of another provider resource.
pub(crate) fn other_provider_warning(entry: &Entry) -> String {
    let request = request(entry);
    let identifier_clause =
        entry.identifier.as_ref().map(|identifier| format!(", identifier {identifier}")).unwrap_or_default();
    format!(
        "creating {} was interrupted at {} under another provider resource: {request}{identifier_clause}; it is not resumed \
         because it may belong to a stack of the same name in another backend; if it belongs to this stack, \
         check in AWS and import or delete it",
        entry.urn,
        time(entry.began)
    )
}

/// Returns the warning for an interrupted create that cannot be resumed. `exists` is whether a read found it.
pub(crate) fn unresumable_warning(
    provider: &ProviderFlags,
    entry: &Entry,
    identifier: Option<&str>,
    exists: bool,
) -> String {
    let request = request(entry);
    let summary = format!(
        "an earlier create of this resource with different inputs was interrupted at {}: {request}",
        time(entry.began)
    );
    let Some(identifier) = identifier else {
        return format!("{summary}; its outcome is unknown; check it with `{}`", provider.request_status(None));
    };
    let import = provider.import_created(&entry.urn, Some(identifier));
    let existence = if exists { "which exists" } else { "which may exist" };
    format!(
        "{summary}, identifier {identifier}, {existence}; if that request created it, run `{import}` to keep it, or \
         delete it in AWS"
    )
}

/// Names the request by its request token, or else its client token.
fn request(entry: &Entry) -> String {
    match &entry.request_token {
        Some(token) => format!("request token {token}"),
        None => format!("client token {}", entry.client_token),
    }
}

/// Formats a Unix time in UTC.
pub(super) fn time(seconds: u64) -> String {
    let time = i64::try_from(seconds).ok().and_then(|time| DateTime::from_secs(time).fmt(Format::DateTime).ok());
    time.unwrap_or_else(|| "an unknown time".to_owned())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::journal::entry::LIFETIME;

    const URN: &str = "urn:pulumi:dev::p::aws-native:sqs:Queue::q";

    fn entry() -> Entry {
        Entry { account: Some("1".to_owned()), ..Entry::new(URN, "AWS::SQS::Queue", "t", "{}", 1_000_000) }
    }

    #[test]
    fn only_an_identical_request_is_resumed() {
        let check = |entry: Option<Entry>, type_name: &str, account: Option<&str>, desired: &str, age: u64| match resume(
            entry,
            type_name,
            account,
            desired,
            1_000_000 + age,
        ) {
            Resume::Fresh => "fresh",
            Resume::SameRequest(_) => "same",
            Resume::OtherInputs(_) => "different inputs",
            Resume::Other(_) => "other",
        };
        for (given, type_name, account, desired, age, expected) in [
            (None, "AWS::SQS::Queue", None, "{}", 0, "fresh"),
            (Some(entry()), "AWS::SQS::Queue", None, "{}", 60, "same"),
            (Some(entry()), "AWS::SQS::Queue", Some("1"), "{}", 60, "same"),
            (Some(entry()), "AWS::SQS::Queue", Some("2"), "{}", 60, "other"),
            (Some(entry()), "AWS::SQS::Queue", None, "{ }", 60, "different inputs"),
            (Some(entry()), "AWS::SQS::Queue", Some("2"), "{ }", 60, "other"),
            (Some(entry()), "AWS::SNS::Topic", None, "{}", 60, "other"),
            (Some(entry()), "AWS::SQS::Queue", None, "{}", LIFETIME, "fresh"),
            (Some(entry()), "AWS::SQS::Queue", None, "{ }", LIFETIME, "fresh"),
        ] {
            assert_eq!(check(given, type_name, account, desired, age), expected, "{type_name} {desired} {age}");
        }
    }

    #[test]
    fn messages_name_the_request() {
        let reported = Entry { request_token: Some("r-1".to_owned()), ..entry() };
        assert_eq!(resumed_status(&entry()), "resuming a create that was interrupted at 1970-01-12T13:46:40Z");
        assert_eq!(
            resumed_status(&reported),
            "resuming a create that was interrupted at 1970-01-12T13:46:40Z (request token r-1)"
        );

        assert_eq!(
            unresumable_warning(&ProviderFlags::default(), &reported, Some("q-1"), true),
            "an earlier create of this resource with different inputs was interrupted at 1970-01-12T13:46:40Z: \
             request token r-1, identifier q-1, which exists; if that request created it, run `pulumi import aws-native:sqs:Queue q 'q-1' --stack dev` \
             to keep it, or delete it in AWS"
        );
        assert_eq!(
            unresumable_warning(&ProviderFlags::default(), &entry(), None, false),
            "an earlier create of this resource with different inputs was interrupted at 1970-01-12T13:46:40Z: \
             client token t; its outcome is unknown; check it with `aws cloudcontrol list-resource-requests --region <REGION>`"
        );

        assert_eq!(
            abandoned_warning(&Entry { identifier: Some("q-1".to_owned()), ..reported.clone() }),
            "creating urn:pulumi:dev::p::aws-native:sqs:Queue::q was interrupted at 1970-01-12T13:46:40Z: \
             request token r-1, identifier q-1; the next run that creates it will resume the request; if the \
             program no longer declares it, check in AWS and delete it if that request created it"
        );
        assert!(abandoned_warning(&entry()).contains("Z: client token t; the next run"));

        assert_eq!(
            other_provider_warning(&Entry { identifier: Some("q-1".to_owned()), ..reported.clone() }),
            "creating urn:pulumi:dev::p::aws-native:sqs:Queue::q was interrupted at 1970-01-12T13:46:40Z under \
             another provider resource: request token r-1, identifier q-1; it is not resumed because it may \
             belong to a stack of the same name in another backend; if it belongs to this stack, check in AWS \
             and import or delete it"
        );

        let odd = Entry { urn: "nonsense".to_owned(), began: u64::MAX, ..reported };
        assert_eq!(
            unresumable_warning(&ProviderFlags::default(), &odd, Some("q"), false),
            "an earlier create of this resource with different inputs was interrupted at an unknown time: \
             request token r-1, identifier q, which may exist; if that request created it, run `pulumi import` to keep it, or delete it in \
             AWS"
        );
    }
}
