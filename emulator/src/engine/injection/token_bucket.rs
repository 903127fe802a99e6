//! Token buckets for rate limiting.

use std::collections::HashMap;

use crate::entropy::Digest;

/// Token buckets, keyed by a digest of rule, scope and operation.
#[derive(Debug, Clone, Default, PartialEq)]
pub(super) struct Buckets(HashMap<Digest, Bucket>);

#[derive(Debug, Clone, Copy, PartialEq)]
struct Bucket {
    tokens: f64,
    /// The time of the last refill, in milliseconds.
    at: u64,
}

impl Buckets {
    /// Takes a token. Returns false if the bucket is empty.
    pub(super) fn take(&mut self, slot: Digest, (rate, burst): (f64, f64), now: u64) -> bool {
        let bucket = self.0.entry(slot).or_insert(Bucket { tokens: burst, at: now });
        let elapsed_seconds = now.saturating_sub(bucket.at) as f64 / 1000.0;
        bucket.tokens = (bucket.tokens + elapsed_seconds * rate).min(burst);
        bucket.at = now.max(bucket.at);
        let has_token = bucket.tokens >= 1.0;
        if has_token {
            bucket.tokens -= 1.0;
        }
        has_token
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn buckets_refill_up_to_their_burst_size() {
        let mut buckets = Buckets::default();
        let (one, other) = (Digest(1), Digest(2));
        for (now, expected) in [
            (0, [true, true, false]),
            (250, [false, false, false]),
            (500, [true, false, false]),
            (100_000, [true, true, false]),
            (0, [false, false, false]),
        ] {
            assert_eq!([(); 3].map(|()| buckets.take(one, (2.0, 2.0), now)), expected, "{now}");
        }
        assert!(buckets.take(other, (2.0, 2.0), 0), "buckets are apart");
    }
}
