//! Pagination tokens. They are signed with the seed, so a token from another list, account or region is rejected.

use std::time::Duration;

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;

use super::Call;
use crate::api::error::{ApiError, Code};
use crate::entropy::{Digest, digest};

const PAGE_TOKEN_TTL: Duration = Duration::from_secs(24 * 3600);
/// The version of the token format.
const VERSION: u8 = 1;
/// Version, sequence, time, signature.
const LENGTH: usize = 1 + 8 + 8 + 16;

/// The list to which a token belongs.
#[derive(Debug, Clone, Copy)]
pub(super) struct Paginator<'l> {
    pub(super) operation: &'l str,
    /// Empty for lists of requests.
    pub(super) type_name: &'l str,
    /// The filter in canonical form.
    pub(super) filter: &'l str,
}

impl Paginator<'_> {
    /// Creates the token for the page after `sequence`.
    pub(super) fn token(&self, call: &Call<'_>, sequence: u64, now_ms: u64) -> String {
        let mut bytes = vec![VERSION];
        bytes.extend(sequence.to_be_bytes());
        bytes.extend(now_ms.to_be_bytes());
        bytes.extend(self.signature(call, sequence, now_ms).0.to_be_bytes());
        STANDARD.encode(bytes)
    }

    /// Returns the sequence number in a token. Fails if the token has expired or belongs to another list or scope.
    pub(super) fn read(&self, call: &Call<'_>, token: &str, now_ms: u64) -> Result<u64, ApiError> {
        let sequence = STANDARD.decode(token).ok().filter(|bytes| bytes.len() == LENGTH).and_then(|bytes| {
            let number = |from: usize| bytes.get(from..from + 8)?.try_into().ok().map(u64::from_be_bytes);
            let (sequence, issued) = (number(1)?, number(9)?);
            let signature = bytes.get(17..)?.try_into().ok().map(u128::from_be_bytes)?;
            let is_fresh = Duration::from_millis(now_ms.saturating_sub(issued)) <= PAGE_TOKEN_TTL;
            let is_own = bytes.first() == Some(&VERSION) && self.signature(call, sequence, issued) == Digest(signature);
            (is_fresh && is_own).then_some(sequence)
        });
        sequence
            .ok_or_else(|| ApiError::new(Code::InvalidRequest, "NextToken is not valid for this list or has expired"))
    }

    fn signature(&self, call: &Call<'_>, sequence: u64, issued: u64) -> Digest {
        let numbers = [call.core.options.seed, sequence, issued].map(|number| number.to_string());
        let [seed, sequence, issued] = &numbers;
        let (account, region) = (&call.scope.account, &call.scope.region);
        digest(&["page", seed, self.operation, account, region, self.type_name, self.filter, sequence, issued])
    }
}
