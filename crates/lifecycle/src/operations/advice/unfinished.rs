//! Messages about a write that an earlier run left unfinished in the state.

use super::{advised, class};
use crate::cloud::CloudError;
use crate::cloud::classify::ErrorClass;
use crate::cloud::ending::Ending;
use crate::diagnostics::manual::Topic;

/// The error with which a refresh preserves the engine's record of a failed create.
pub(in crate::operations) const FAILED_CREATE: &str = "its create did not finish; run `pulumi up` to complete it";

/// The error with which a refresh preserves a resource that it cannot find.
pub(in crate::operations) fn missing(id: &str) -> String {
    format!(
        "AWS reported that it created {id}, but cannot find it. It stays in the state until `pulumi up` has replaced \
         it"
    )
}

/// For the replacement of such a resource. An import would need the read that fails.
pub(in crate::operations) fn collided_with_missing(error: &CloudError) -> Option<String> {
    let next = "run the command again later.\n  \
         The resource that an earlier run created probably exists, although Cloud Control cannot read it.";
    (class(error) == Some(ErrorClass::AlreadyExists)).then(|| advised(error, &Topic::UNREADABLE.step(next)))
}

pub(in crate::operations) fn still_running(token: &str) -> String {
    format!("an interrupted request may still be running (request token {token}); `pulumi up` waits for it")
}

/// For an update that cannot go on until it knows how an earlier request has ended.
pub(in crate::operations) fn unknown_outcome(token: &str) -> String {
    let next = "run the command again later. If this lasts, check that the caller may use \
         cloudformation:GetResourceRequestStatus.";
    format!(
        "updating resource: an earlier request is still running, or its status cannot be read (request token {token}){}",
        Topic::INTERRUPTED.step(next)
    )
}

/// The warning of a refresh about an identifier that [`Ending::disowns`]. `import` is the command that imports it.
pub(in crate::operations) fn disowned(id: &str, ending: Ending, import: &str) -> String {
    format!(
        "{}.\n  \
         It is removed from the state, and the resource of that name in AWS is left alone.\n  \
         next step: choose another name, or import it if it is yours:\n    {import}",
        unowned(id, ending)
    )
}

/// The reason why [`Ending::disowns`] an identifier.
pub(in crate::operations) fn unowned(id: &str, ending: Ending) -> String {
    format!("the interrupted create of {id} {}", ending.disowning())
}

/// Some handlers cannot find what they created, such as a schedule outside the default group.
pub(in crate::operations) fn never_read(id: &str) -> String {
    format!(
        "{id} is removed from the state, but may still exist in AWS.\n  \
         An earlier run may have created it, although the provider has never been able to read it.\n  \
         next step: check in AWS and delete it by hand if it exists."
    )
}
