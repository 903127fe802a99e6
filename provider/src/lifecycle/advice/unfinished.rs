//! Messages about a write that an earlier run left unfinished in the state.

/// The error with which a refresh preserves the engine's record of a failed create.
pub(in crate::lifecycle) const FAILED_CREATE: &str = "its create did not finish; run `pulumi up` to complete it";

pub(in crate::lifecycle) fn still_running(token: &str) -> String {
    format!("an interrupted request may still be running (request token {token}); `pulumi up` waits for it")
}

/// For a name that another caller took between the read before a create and the create.
pub(in crate::lifecycle) fn collided(id: &str) -> String {
    format!("the interrupted create of {id} failed with AlreadyExists, so this stack does not own it")
}

/// Some handlers cannot find what they created, such as a schedule outside the default group.
pub(in crate::lifecycle) fn never_read(id: &str) -> String {
    format!(
        "{id} leaves the state without ever having been read, although it may have been created; check in AWS and delete \
         it by hand if it exists"
    )
}
