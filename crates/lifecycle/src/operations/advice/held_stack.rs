//! The way past a resource that fails every run, because the state has an unfinished write that cannot be completed.

use metadata::view::Resource;
use value::{PropertyPath, Urn};

use super::{access_denied, class, mentions};
use crate::cloud::CloudError;
use crate::cloud::classify::ErrorClass;
use crate::diagnostics::commands::Pulumi;
use crate::diagnostics::manual::Topic;
use crate::requests::Failure;

/// The write that an earlier run left unfinished.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Unfinished {
    Create,
    Update,
}

/// Appends the command that deploys the other resources. `--continue-on-error` could delete a replaced resource, and
/// `pulumi state delete` would orphan this one.
///
/// A plain `--exclude` is unsafe. It deploys the dependents as if the write had succeeded. It also deletes what the
/// resource still uses, because a partial state makes the engine record the new program's dependencies. With
/// `--exclude-dependents`, the engine spares the resource's ancestors with all their children, and so the whole stack.
pub fn with_exclusion(mut failure: Failure, write: Unfinished, pulumi: Pulumi<'_>, urn: &Urn) -> Failure {
    let write = match write {
        Unfinished::Create => "create",
        Unfinished::Update => "update",
    };
    let step = match pulumi.exclude(urn) {
        Ok(command) => format!(
            "run this with Pulumi 3.188 or later, and read its preview for deletes:\n    {command}\n  \
             Its dependents wait, removed resources stay until a full run, and the stack's outputs can change.\n  \
             If several resources have this note, repeat `--exclude` for each."
        ),
        Err(wildcard) => format!("select each with `--target`.\n  {wildcard}"),
    };

    let (Failure::Refused { message, .. } | Failure::InitFailed { message, .. }) = &mut failure;
    message.push_str(&format!(
        "\n  note: an earlier {write} of this resource is unfinished. To deploy the other resources, {step}{}",
        Topic::HELD_STACK
    ));
    failure
}

/// The note for a failed update that had nothing to send but the inputs at `paths`.
pub(in crate::operations) fn only_restores(resource: Resource, paths: &[PropertyPath], error: &CloudError) -> String {
    let mut note = format!(
        "\n  note: this update only restores write-only inputs after an earlier failure, which may have changed {}.",
        listed(resource, paths)
    );

    let is_denial = |class| class == ErrorClass::AccessDenied || access_denied::in_message(class, error.aws_message());
    if !class(error).is_some_and(is_denial) {
        note +=
            "\n  If AWS never accepts them, list them in `ignoreChanges`, which also hides your later edits of them.";
    }
    note
}

/// The warning for a successful update that ends the attempts to restore the ignored inputs at `paths`.
pub(in crate::operations) fn never_restored(resource: Resource, paths: &[PropertyPath]) -> Option<String> {
    (!paths.is_empty()).then(|| {
        format!(
            "an earlier, failed update may have changed {}, which this update did not send because of \
             `ignoreChanges`. No later run restores it.\n  \
             next step: check the value in AWS, or remove the option and deploy a new value.",
            listed(resource, paths)
        )
    })
}

fn listed(resource: Resource, paths: &[PropertyPath]) -> String {
    Vec::from_iter(paths.iter().map(|path| mentions::as_input(resource, &path.to_string()))).join(", ")
}
