//! Decodes request fields.
//!
//! | field | unknowns | secrets | nulls | assets |
//! |---|---|---|---|---|
//! | CheckConfig news, DiffConfig olds, except for their messages | keep | unwrap | keep | allow |
//! | Configure args | keep | keep | keep | allow |
//! | DiffConfig news | keep | unwrap | keep | reject |
//! | Check news | keep | keep | keep | inline |
//! | Diff; Create; Update; Invoke; List | keep | keep | keep | reject |
//! | Read properties and inputs; Check news, Diff, Create and Update of a `BucketObject` | keep | keep | keep | allow |
//! | Check olds; Delete; Read of a custom resource | keep | keep | skip | allow |

use std::time::Duration;

use protocol::codec::{Assets, DecodeOptions, decode};
use tonic::Status;
use value::{Map, Urn};

use super::Field;

/// CheckConfig news, DiffConfig olds.
pub(super) const CONFIGURATION: DecodeOptions = DecodeOptions::UNWRAP_SECRETS;
/// Configure args. Secrets stay marked, because default tags end up in resource inputs.
pub(super) const ARGUMENTS: DecodeOptions = DecodeOptions::KEEP;
/// DiffConfig news.
pub(super) const NEW_CONFIGURATION: DecodeOptions =
    DecodeOptions { assets: Assets::Reject, ..DecodeOptions::UNWRAP_SECRETS };
/// Invoke, List, and Diff, Create and Update of anything but a `BucketObject`.
pub(super) const INPUTS: DecodeOptions = DecodeOptions::KEEP_REJECT_ASSETS;
/// Check olds, Delete, lumirpc properties, and fields that are searched for secrets.
pub(super) const RECORDED: DecodeOptions = DecodeOptions::SKIP_NULLS;

/// Decodes a field, which is empty if absent. `context` prefixes the error message.
pub(super) fn field(bytes: &Field, options: DecodeOptions, context: &str) -> Result<Map, Status> {
    optional(bytes, options, context).map(Option::unwrap_or_default)
}

/// Decodes a field, distinguishing absent from empty.
pub(super) fn optional(bytes: &Field, options: DecodeOptions, context: &str) -> Result<Option<Map>, Status> {
    let decode = |bytes: &bytes::Bytes| decode(bytes, options);
    bytes.as_ref().map(decode).transpose().map_err(|error| Status::invalid_argument(format!("{context}: {error}")))
}

pub(super) fn urn(text: &str) -> Result<Urn, Status> {
    Urn::parse(text).map_err(|error| Status::invalid_argument(error.to_string()))
}

/// Reads a timeout in seconds. Zero and invalid values select the default.
pub(super) fn timeout(seconds: f64) -> Option<Duration> {
    Duration::try_from_secs_f64(seconds).ok().filter(|timeout| !timeout.is_zero())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn timeouts() {
        for (seconds, expected) in [
            (0.0, None),
            (-1.0, None),
            (f64::NAN, None),
            (f64::INFINITY, None),
            (1e300, None),
            (1.5, Some(Duration::from_millis(1500))),
        ] {
            assert_eq!(timeout(seconds), expected, "{seconds}");
        }
    }

    #[test]
    fn malformed_urn_is_an_invalid_argument() {
        for text in ["", "urn", "urn:pulumi:", "urn:pulumi:s::p"] {
            let code = urn(text).err().map(|status| status.code());
            assert_eq!(code, Some(tonic::Code::InvalidArgument), "{text:?}");
        }
    }
}
