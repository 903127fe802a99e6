//! The types of built-in functions and resource options.

use crate::ast::{Builtin, OptionName};
use crate::packages::types::Ty;

/// Returns the argument types and the result type.
pub(crate) fn builtin(builtin: Builtin) -> (Vec<Ty>, Ty) {
    match builtin {
        Builtin::Join => (vec![Ty::String, Ty::String.list()], Ty::String),
        Builtin::Split => (vec![Ty::String, Ty::String], Ty::String.list()),
        Builtin::Select => (vec![Ty::Number, Ty::Any.list()], Ty::Any),
        Builtin::SingleOrNone => (vec![Ty::Any.list()], Ty::Any),
        Builtin::StackReference => (vec![Ty::String, Ty::String], Ty::Any),
        Builtin::Length => (vec![Ty::Any], Ty::Number),
        Builtin::Max | Builtin::Min => (vec![Ty::Number.list()], Ty::Number),
        Builtin::ToJson => (vec![Ty::Any], Ty::String),
        Builtin::Secret | Builtin::Unsecret => (vec![Ty::Any], Ty::Any),
        Builtin::ResourceName | Builtin::ResourceType => (vec![Ty::AnyResource], Ty::String),
        Builtin::FileAsset | Builtin::RemoteAsset | Builtin::StringAsset => (vec![Ty::String], Ty::Asset),
        Builtin::FileArchive | Builtin::RemoteArchive => (vec![Ty::String], Ty::Archive),
        Builtin::AssetArchive => (vec![Ty::Asset.map()], Ty::Archive),
        Builtin::FileBase64 | Builtin::FileBase64Sha256 | Builtin::Sha1 | Builtin::ToBase64 => {
            (vec![Ty::String], Ty::String)
        }
        // The reference host does not type these results, so programs can pass JSON text in place of an object.
        Builtin::FromBase64 | Builtin::ReadFile => (vec![Ty::String], Ty::Any),
    }
}

pub(crate) fn option(option: OptionName) -> Ty {
    match option {
        OptionName::AdditionalSecretOutputs
        | OptionName::HideDiffs
        | OptionName::IgnoreChanges
        | OptionName::ReplaceOnChanges => Ty::String.list(),
        OptionName::Aliases => Ty::Union([Ty::String, Ty::Any.map()].into()).list(),
        OptionName::CustomTimeouts | OptionName::EnvVarMappings => Ty::String.map(),
        OptionName::DeleteBeforeReplace | OptionName::Protect | OptionName::RetainOnDelete => Ty::Boolean,
        OptionName::DeletedWith | OptionName::Parent => Ty::AnyResource,
        OptionName::DependsOn | OptionName::ReplaceWith => Ty::Union([Ty::AnyResource.list(), Ty::AnyResource].into()),
        OptionName::Import => Ty::String,
        OptionName::Provider => Ty::AnyProvider,
        OptionName::Providers => Ty::Union([Ty::AnyProvider.list(), Ty::AnyProvider.map()].into()),
        OptionName::ReplacementTrigger => Ty::Any,
    }
}
