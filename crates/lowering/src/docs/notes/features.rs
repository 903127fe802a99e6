//! Finds the CloudFormation features that a description names, by `data/cloudformation-features.yaml`.

use std::collections::BTreeSet;
use std::sync::LazyLock;

use serde::Deserialize;

use crate::source::yaml;

const TABLE: &str = include_str!("../../../data/cloudformation-features.yaml");

static FEATURES: LazyLock<Vec<Feature>> = LazyLock::new(|| yaml::read("", TABLE).unwrap_or_default());

/// Each phrase and the index of its feature, by the [`bucket`] of its first four bytes, so that one pass finds them all.
static PHRASES: LazyLock<Vec<Vec<(&str, usize)>>> = LazyLock::new(|| {
    let mut buckets = vec![Vec::new(); 1 << BUCKET_BITS];
    for (index, feature) in FEATURES.iter().enumerate() {
        for phrase in &feature.phrases {
            if let Some(start) = phrase.as_bytes().first_chunk() {
                buckets[bucket(u32::from_be_bytes(*start))].push((phrase.as_str(), index));
            }
        }
    }
    buckets
});

const BUCKET_BITS: u32 = 12;

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Feature {
    phrases: Vec<String>,
    #[serde(default)]
    unless: Vec<String>,
    note: String,
}

/// Returns a paragraph with Pulumi's equivalent of each feature in `text`, if there is any.
pub(super) fn equivalents(text: &str) -> Option<String> {
    let (buckets, mut found, mut last_four) = (PHRASES.as_slice(), BTreeSet::new(), 0);
    for (position, byte) in text.bytes().enumerate() {
        last_four = last_four << 8 | u32::from(byte);
        for (phrase, index) in &buckets[bucket(last_four)] {
            if has_phrase_at(text, position.saturating_sub(3), phrase) {
                found.insert(*index);
            }
        }
    }
    let features = found.into_iter().map(|index| &FEATURES[index]);
    let features = features.filter(|feature| !feature.unless.iter().any(|other| text.contains(other)));
    let notes: Vec<_> = features.map(|feature| feature.note.as_str()).collect();
    (!notes.is_empty()).then(|| format!("**In Pulumi:** {}", notes.join(" ")))
}

/// A multiplicative hash.
fn bucket(bytes: u32) -> usize {
    (bytes.wrapping_mul(0x9e37_79b1) >> (u32::BITS - BUCKET_BITS)) as usize
}

fn has_phrase_at(text: &str, start: usize, phrase: &str) -> bool {
    let Some((before, rest)) = text.split_at_checked(start) else { return false };
    rest.strip_prefix(phrase).is_some_and(|after| !splits_word(before, phrase) && !splits_word(phrase, after))
}

fn splits_word(left: &str, right: &str) -> bool {
    left.ends_with(char::is_alphanumeric) && right.starts_with(char::is_alphanumeric)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_phrase_gets_its_note_once() {
        assert_eq!(yaml::read::<Vec<Feature>>("cloudformation-features.yaml", TABLE).err(), None);
        for Feature { phrases, note, .. } in FEATURES.iter() {
            for text in phrases.iter().flat_map(|phrase| [phrase.clone(), format!("größer {phrase} → {phrase}")]) {
                assert_eq!(equivalents(&text).unwrap_or_default().matches(note).count(), 1, "{text}");
            }
        }
    }

    #[test]
    fn features_of_services_get_no_note() {
        for text in ["", "Call UpdatePolicyStore.", "The `SecretRef`.", "The deletion policy for the data source."] {
            assert_eq!(equivalents(text), None, "{text}");
        }
    }
}
