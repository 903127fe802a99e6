//! Building blocks for error messages and warnings.

pub(crate) mod commands;
pub(crate) mod hints;
pub(crate) mod manual;
pub(crate) mod newer;
pub(crate) mod redact;
pub(crate) mod regions;
pub(crate) mod suggest;
pub(crate) mod unsupported_types;

pub use commands::{
    Argument, ProviderFlags, Pulumi, aws_for_profile, import_option, own as own_command, set_executable,
};
pub use hints::{CHECK_NETWORK, CHECK_SIGNATURE, RENEW_CREDENTIALS, shell_quote};
pub use manual::{Advice, PROGRAM, Topic};
pub use newer::{input_advice as newer_input_advice, registry_advice, type_advice as newer_type_advice};
pub use redact::matcher::{MIN_SECRET_LENGTH, SecretMatcher};
pub use redact::{Secrets, collect as collect_secrets, document as json_document};
pub use regions::not_offered;
pub use suggest::closest;
pub use unsupported_types::{all as unsupported_types, find as unsupported_type, warning as unsupported_type_warning};
