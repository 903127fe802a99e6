//! Settings of simulated CloudFormation hooks.

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// A hook that runs before a handler.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields, rename_all = "kebab-case", default)]
pub struct Hook {
    /// The hook's type name.
    pub type_name: String,
    /// The hook's final status.
    pub status: HookStatus,
    /// Whether a failed hook fails the request.
    pub failure_mode: FailureMode,
    /// The invocation point. Defaults to the operation's, such as `CREATE_PRE_PROVISION`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub point: Option<String>,
    /// The hook's status message.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub message: Option<String>,
}

impl Default for Hook {
    fn default() -> Hook {
        Hook {
            type_name: "Emulator::Example::Hook".to_owned(),
            status: HookStatus::HookCompleteFailed,
            failure_mode: FailureMode::Fail,
            point: None,
            message: None,
        }
    }
}

impl Hook {
    /// Whether the request fails because of the hook.
    pub(crate) fn fails(&self) -> bool {
        let failed = matches!(self.status, HookStatus::HookCompleteFailed | HookStatus::HookFailed);
        failed && self.failure_mode == FailureMode::Fail
    }
}

/// The status of a hook.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "SCREAMING_SNAKE_CASE")]
pub enum HookStatus {
    /// The hook has not started.
    HookPending,
    /// The hook is running.
    HookInProgress,
    /// The hook allowed the operation.
    HookCompleteSucceeded,
    /// The hook rejected the operation.
    HookCompleteFailed,
    /// The hook itself failed.
    HookFailed,
}

impl HookStatus {
    pub(crate) fn name(self) -> &'static str {
        match self {
            HookStatus::HookPending => "HOOK_PENDING",
            HookStatus::HookInProgress => "HOOK_IN_PROGRESS",
            HookStatus::HookCompleteSucceeded => "HOOK_COMPLETE_SUCCEEDED",
            HookStatus::HookCompleteFailed => "HOOK_COMPLETE_FAILED",
            HookStatus::HookFailed => "HOOK_FAILED",
        }
    }
}

/// The effect of a failed hook.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "SCREAMING_SNAKE_CASE")]
pub enum FailureMode {
    /// The request fails.
    Fail,
    /// The request continues.
    Warn,
}

impl FailureMode {
    pub(crate) fn name(self) -> &'static str {
        match self {
            FailureMode::Fail => "FAIL",
            FailureMode::Warn => "WARN",
        }
    }
}
