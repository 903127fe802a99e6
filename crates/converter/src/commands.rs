//! Formats the commands that change a stack's config or state, for messages.
//!
//! The CLI tells a converter no stack, and a command without `--stack` would act on the selected one. `<STACK>` is unquoted
//! and last, so the shell rejects the line until it is filled in. For a bare `STACK`, the CLI would offer to create one.

pub(crate) const STATE_DELETE: &str = "pulumi state delete <URN> --stack <STACK>";

/// The CLI prompts for the value.
pub(crate) fn set_config(key: &str, is_secret: bool) -> String {
    format!("pulumi config set {}{key} --stack <STACK>", if is_secret { "--secret " } else { "" })
}

pub(crate) fn import(token: &str, name: &str, id: &str) -> String {
    format!("pulumi import {token} {name} {id} --stack <STACK>")
}
