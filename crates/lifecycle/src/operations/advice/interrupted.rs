//! Next steps after an interrupted operation.
//!
//! The operation's error and the provider's shutdown warning share them, because the user may see only one.

use value::Urn;

use crate::diagnostics::commands::{self, ProviderFlags, Pulumi};

/// For an operation that changed nothing.
pub(crate) const RETRY: &str = "run the command again";
/// For a journaled create.
pub(crate) const RESUME: &str = "run the command again; the provider will resume the request";
/// For a resource that may have changed. The engine may not have received the response that requests a refresh.
pub(crate) const REFRESH_FIRST: &str = commands::REFRESH_FIRST;

/// Returns the next step for an interrupted RPC. `resumes` is whether the next run will resume a create.
pub fn next_step(
    provider: &ProviderFlags,
    method: &str,
    urn: &str,
    resumes: bool,
    request_token: Option<&str>,
    identifier: Option<&str>,
) -> String {
    match method {
        "Read" => RETRY.to_owned(),
        "Create" if resumes => RESUME.to_owned(),
        "Create" => format!(
            "check the outcome with:\n    \
             {}\n  \
             If the request succeeded and the state lacks the resource, import it:\n    \
             {}",
            provider.request_status(request_token),
            provider.import_created(urn, identifier)
        ),
        "Update" => Pulumi::for_stack(Urn::parse(urn).ok().as_ref().map(Urn::stack)).fill_in(REFRESH_FIRST),
        _ => REFRESH_FIRST.to_owned(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_an_update_takes_the_stack_from_its_urn() {
        for (method, stack) in [("Update", "dev"), ("Delete", "<STACK>")] {
            let step = next_step(
                &ProviderFlags::default(),
                method,
                "urn:pulumi:dev::p::aws-native:sqs:Queue::q",
                false,
                None,
                None,
            );
            assert!(step.starts_with(&format!("run `pulumi refresh --stack {stack}`, then retry")), "{step}");
        }
    }

    #[test]
    fn unjournaled_create_suggests_an_import() {
        const CHECK_REQUESTS: &str =
            "check the outcome with:\n    aws cloudcontrol list-resource-requests --region <REGION>";
        const QUEUE: &str = "urn:pulumi:dev::p::aws-native:sqs:Queue::q";
        const IF_THERE: &str = "\n  If the request succeeded and the state lacks the resource, import it:\n    ";
        for (urn, resumes, token, identifier, expected) in [
            (QUEUE, true, Some("r-1"), Some("a"), RESUME.to_owned()),
            (
                QUEUE,
                false,
                Some("r-1"),
                Some("a"),
                format!(
                    "check the outcome with:\n    \
                     aws cloudcontrol get-resource-request-status --request-token r-1 --region <REGION>{IF_THERE}\
                     pulumi import aws-native:sqs:Queue q 'a' --stack dev"
                ),
            ),
            (
                QUEUE,
                false,
                None,
                None,
                format!("{CHECK_REQUESTS}{IF_THERE}pulumi import --stack dev aws-native:sqs:Queue q <ID>"),
            ),
            ("no urn", false, None, None, format!("{CHECK_REQUESTS}{IF_THERE}pulumi import")),
        ] {
            assert_eq!(
                next_step(&ProviderFlags::default(), "Create", urn, resumes, token, identifier),
                expected,
                "{urn} {token:?} {identifier:?}"
            );
        }
    }
}
