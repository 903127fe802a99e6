//! Deterministic pseudorandom values and content digests.
//!
//! The strings that callers pass as keys determine seeded output. Changing one changes generated identifiers.

use serde::de::Error as _;
use serde::{Deserialize, Deserializer, Serialize, Serializer};
use serde_json::Value;
use sha2::Sha256;

/// A pseudorandom generator. The same key produces the same sequence.
#[derive(Debug, Clone)]
pub(crate) struct Entropy {
    key: [u8; 32],
    block: [u8; 32],
    used: usize,
    round: u64,
}

const LOWER: &[u8] = b"abcdefghijklmnopqrstuvwxyz0123456789";
const UPPER: &[u8] = b"ABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789";
const MIXED: &[u8] = b"ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789";
const HEX: &[u8] = b"0123456789abcdef";
const DIGITS: &[u8] = b"0123456789";

impl Entropy {
    /// Returns the id of something that exists once for each `owner`, such as the main route table of a VPC.
    pub(crate) fn derived_id(prefix: &str, owner: &str) -> String {
        format!("{prefix}-{}", Entropy::new(&[prefix, owner]).hex(17))
    }

    /// Creates a generator keyed by `parts`.
    pub(crate) fn new(parts: &[&str]) -> Entropy {
        Entropy { key: sha256(parts), block: [0; 32], used: 32, round: 0 }
    }

    /// Derives an independent generator for a sub-key.
    pub(crate) fn within(&self, path: &str) -> Entropy {
        Entropy::new(&[&hex::encode(self.key), path])
    }

    fn byte(&mut self) -> u8 {
        if self.used >= self.block.len() {
            self.block = sha256(&[&hex::encode(self.key), &self.round.to_string()]);
            self.round += 1;
            self.used = 0;
        }
        let byte = self.block.get(self.used).copied().unwrap_or_default();
        self.used += 1;
        byte
    }

    /// Returns a number below `limit` (at most 65,536), or 0 if `limit` is 0.
    pub(crate) fn below(&mut self, limit: usize) -> usize {
        let wide = usize::from(self.byte()) << 8 | usize::from(self.byte());
        wide.checked_rem(limit).unwrap_or_default()
    }

    fn text(&mut self, alphabet: &[u8], length: usize) -> String {
        (0..length).map(|_| alphabet.get(self.below(alphabet.len())).copied().map_or('0', char::from)).collect()
    }

    /// Lower-case letters and digits.
    pub(crate) fn lower(&mut self, length: usize) -> String {
        self.text(LOWER, length)
    }

    /// Upper-case letters and digits.
    pub(crate) fn upper(&mut self, length: usize) -> String {
        self.text(UPPER, length)
    }

    /// Letters of both cases and digits.
    pub(crate) fn mixed(&mut self, length: usize) -> String {
        self.text(MIXED, length)
    }

    /// Lower-case hexadecimal digits.
    pub(crate) fn hex(&mut self, length: usize) -> String {
        self.text(HEX, length)
    }

    /// Decimal digits, the first of which is not zero.
    pub(crate) fn digits(&mut self, length: usize) -> String {
        let mut text = self.text(DIGITS, length);
        if text.starts_with('0') {
            text.replace_range(0..1, "7");
        }
        text
    }

    /// Returns true with the given probability.
    pub(crate) fn chance(&mut self, probability: f64) -> bool {
        let sample = (0..4).fold(0u32, |sample, _| sample << 8 | u32::from(self.byte()));
        f64::from(sample) < probability * 4_294_967_296.0
    }

    /// Samples a log-normal distribution clamped to `min..=max`. The median is their geometric mean, and the bounds are
    /// three standard deviations away.
    pub(crate) fn log_normal(&mut self, min: f64, max: f64) -> f64 {
        if min <= 0.0 || max <= min {
            return min.max(0.0);
        }
        // The sum of twelve uniform samples is approximately normal, with mean 6 and variance 1.
        let normal = (0..12).map(|_| self.below(65_536) as f64 / 65_536.0).sum::<f64>() - 6.0;
        let (low, high) = (min.ln(), max.ln());
        ((low + high) / 2.0 + normal * (high - low) / 6.0).exp().clamp(min, max)
    }

    /// A version 4 UUID.
    pub(crate) fn uuid(&mut self) -> String {
        let (a, b, c, d, e) = (self.hex(8), self.hex(4), self.hex(3), self.hex(3), self.hex(12));
        format!("{a}-{b}-4{c}-a{d}-{e}")
    }
}

/// A 128-bit content digest, used as an index key. Formatted as 32 hexadecimal digits.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, PartialOrd, Ord)]
pub(crate) struct Digest(pub(crate) u128);

impl std::fmt::Display for Digest {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "{:032x}", self.0)
    }
}

impl Digest {
    pub(crate) fn parse(text: &str) -> Option<Digest> {
        let is_hex = text.len() == 32 && text.bytes().all(|byte| byte.is_ascii_hexdigit());
        u128::from_str_radix(text, 16).ok().filter(|_| is_hex).map(Digest)
    }
}

impl Serialize for Digest {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_str(self)
    }
}

impl<'de> Deserialize<'de> for Digest {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Digest, D::Error> {
        let text = String::deserialize(deserializer)?;
        Digest::parse(&text).ok_or_else(|| D::Error::custom("not a digest of 32 hexadecimal digits"))
    }
}

/// Returns the first half of the SHA-256 of the length-prefixed parts.
pub(crate) fn digest(parts: &[&str]) -> Digest {
    Digest(sha256(parts).iter().take(16).fold(0, |value, byte| value << 8 | u128::from(*byte)))
}

/// Returns the SHA-256 of the length-prefixed parts in hexadecimal.
pub(crate) fn digest_hex(parts: &[&str]) -> String {
    hex::encode(sha256(parts))
}

/// Returns the SHA-256 of `bytes` in hexadecimal.
pub(crate) fn digest_bytes(bytes: &[u8]) -> String {
    use sha2::Digest as _;
    hex::encode(Sha256::digest(bytes))
}

fn sha256(parts: &[&str]) -> [u8; 32] {
    use sha2::Digest as _;
    let mut hasher = Sha256::new();
    for part in parts {
        hasher.update((part.len() as u64).to_be_bytes());
        hasher.update(part.as_bytes());
    }
    hasher.finalize().into()
}

/// Returns a digest of serialized JSON values.
pub(crate) fn digest_values(values: &[Value]) -> Digest {
    let strings: Vec<String> = values.iter().map(Value::to_string).collect();
    digest(&strings.iter().map(String::as_str).collect::<Vec<_>>())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn equal_keys_give_equal_sequences() {
        let mut first = Entropy::new(&["a", "b"]);
        let mut second = Entropy::new(&["a", "b"]);
        let mut other = Entropy::new(&["ab", ""]);
        let text = first.lower(40);
        assert_eq!(text, second.lower(40));
        assert_ne!(text, other.lower(40));
        assert_eq!(first.uuid().len(), 36);
        assert_ne!(Entropy::new(&["a"]).within("x").hex(8), Entropy::new(&["a"]).within("y").hex(8));
    }

    #[test]
    fn digests_separate_parts_and_round_trip() {
        assert_ne!(digest(&["a", "b"]), digest(&["ab", ""]));
        let original = digest(&["a"]);
        assert_eq!(Digest::parse(&original.to_string()), Some(original));
        assert_eq!(serde_json::to_string(&Digest(5)).ok().as_deref(), Some("\"00000000000000000000000000000005\""));
        assert_eq!(serde_json::from_str::<Digest>("\"00000000000000000000000000000005\"").ok(), Some(Digest(5)));
        assert!(serde_json::from_str::<Digest>("\"+0000000000000000000000000000005\"").is_err());
    }

    #[test]
    fn samples_follow_their_distributions() {
        let mut entropy = Entropy::new(&["draws"]);
        let hits = (0..10_000).filter(|_| entropy.chance(0.02)).count();
        assert!((100..400).contains(&hits), "{hits} of 10,000 at 0.02");
        assert!(!(0..100).any(|_| entropy.chance(0.0)) && (0..100).all(|_| entropy.chance(1.0)));
        let mut sample: Vec<f64> = (0..1_001).map(|_| entropy.log_normal(1.0, 100.0)).collect();
        sample.sort_by(f64::total_cmp);
        assert!(sample.iter().all(|value| (1.0..=100.0).contains(value)));
        let median = sample.get(500).copied().unwrap_or_default();
        assert!((8.0..12.5).contains(&median), "median {median}, expected about 10");
        assert_eq!(entropy.log_normal(3.0, 3.0), 3.0);
    }
}
