//! Rejects an import by a Pulumi CLI that drops the state which a converter supplies.
//!
//! Such a CLI would read each resource instead. That fails for a guard or a custom resource, stores secrets in clear, and
//! makes the first `pulumi up` send the write-only values.
//!
//! [Pulumi 3.255.0](https://github.com/pulumi/pulumi/pull/23987) is the first that accepts this state. An older engine
//! is recognized by the fields of its request. That version comes from the engine's source; the tests run only the
//! pinned one.

use std::path::Path;

use super::wire::ConvertStateRequest;
use crate::diagnostic::{Diagnostic, error};
use crate::pulumi_cli;

pub(super) fn require_supplied_state(request: &ConvertStateRequest) -> Result<(), Diagnostic> {
    let version = || pulumi_cli::run(Path::new("."), &["version"], None, pulumi_cli::DEFAULT_TIMEOUT).ok();
    if is_too_old(request, version) {
        let message =
            "this import needs Pulumi 3.255.0 or later, because an older CLI drops the state that a converter supplies";
        return Err(error(None, message, "upgrade the Pulumi CLI and import again; nothing was imported"));
    }
    Ok(())
}

/// The request is the better evidence, because the CLI on `PATH` may not be the one that runs.
fn is_too_old(request: &ConvertStateRequest, version: impl FnOnce() -> Option<Vec<u8>>) -> bool {
    if request.loader_target.is_empty() {
        return true;
    }
    // Only 3.254 and 3.255 send a loader without a resolver.
    request.resolver_target.is_empty() && version().is_some_and(|it| it.starts_with(b"v3.254."))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_cli_that_accepts_supplied_state_may_import() {
        const TARGET: &str = "127.0.0.1:1";
        for (loader, resolver, on_path, expected) in [
            ("", "", Some("v3.175.0\n"), true),
            ("", "", Some("v3.274.1\n"), true),
            (TARGET, "", Some("v3.254.0\n"), true),
            (TARGET, "", Some("v3.255.0\n"), false),
            (TARGET, "", None, false),
            (TARGET, TARGET, Some("v3.254.0\n"), false),
        ] {
            let request = ConvertStateRequest {
                args: Vec::new(),
                loader_target: loader.into(),
                resolver_target: resolver.into(),
            };
            assert_eq!(is_too_old(&request, || on_path.map(Vec::from)), expected, "{request:?} {on_path:?}");
        }
    }
}
