//! The token and options of a resource or invoke.

use std::collections::BTreeMap;

use super::{Expr, Name};

/// A resource type or provider function, with the options that it is used with.
pub(crate) struct Target {
    pub token: Name,
    pub pin: Pin,
    pub options: BTreeMap<OptionName, Expr>,
    /// The index in `Program::local_components`, if the token names one of those.
    pub component: Option<usize>,
}

/// The options that select a plugin. They are literals, because schemas are loaded before evaluation.
#[derive(Debug, Clone, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) struct Pin {
    pub version: Option<String>,
    pub download_url: Option<String>,
}

/// An option whose value is an expression.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum OptionName {
    AdditionalSecretOutputs,
    Aliases,
    CustomTimeouts,
    DeleteBeforeReplace,
    DeletedWith,
    DependsOn,
    EnvVarMappings,
    HideDiffs,
    IgnoreChanges,
    Import,
    Parent,
    Protect,
    Provider,
    Providers,
    ReplaceOnChanges,
    ReplaceWith,
    ReplacementTrigger,
    RetainOnDelete,
}

impl OptionName {
    pub const FOR_RESOURCES: &[(&str, Self)] = &[
        ("additionalSecretOutputs", Self::AdditionalSecretOutputs),
        ("aliases", Self::Aliases),
        ("customTimeouts", Self::CustomTimeouts),
        ("deleteBeforeReplace", Self::DeleteBeforeReplace),
        ("deletedWith", Self::DeletedWith),
        ("dependsOn", Self::DependsOn),
        ("envVarMappings", Self::EnvVarMappings),
        ("hideDiffs", Self::HideDiffs),
        ("ignoreChanges", Self::IgnoreChanges),
        ("import", Self::Import),
        ("parent", Self::Parent),
        ("protect", Self::Protect),
        ("provider", Self::Provider),
        ("providers", Self::Providers),
        ("replaceOnChanges", Self::ReplaceOnChanges),
        ("replaceWith", Self::ReplaceWith),
        ("replacementTrigger", Self::ReplacementTrigger),
        ("retainOnDelete", Self::RetainOnDelete),
    ];

    pub const FOR_INVOKES: &[(&str, Self)] =
        &[("dependsOn", Self::DependsOn), ("parent", Self::Parent), ("provider", Self::Provider)];

    pub fn applies_to_reads(self) -> bool {
        matches!(
            self,
            Self::AdditionalSecretOutputs | Self::DependsOn | Self::Parent | Self::Provider | Self::Providers
        )
    }
}

impl Target {
    /// Returns `NAME` if the token is `pulumi:providers:NAME`.
    pub fn provided_package(&self) -> Option<&str> {
        self.token.text.strip_prefix("pulumi:providers:")
    }

    /// Returns the name of the package that defines the token.
    pub fn package(&self) -> &str {
        self.provided_package().or_else(|| self.token.text.split(':').next()).unwrap_or_default()
    }
}
