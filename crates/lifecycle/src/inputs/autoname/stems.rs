//! Fallback name prefixes for services that reject some characters.

use metadata::model::{NameForm, Separator};

/// The punctuation to preserve, from most to least permissive.
const PUNCTUATION: [&str; 6] = ["._-", "_-", ".-", "-", "_", ""];

/// Returns distinct variants of `name`, least changed first: with less punctuation, then also lowercased.
///
/// Each run of removed characters becomes one separator, except at either end.
pub(crate) fn stems(form: NameForm, name: &str) -> Vec<String> {
    let separator = match form.separator {
        Separator::Dash => Some('-'),
        Separator::Underscore => Some('_'),
        Separator::Nothing => None,
    };
    let mut found: Vec<String> = Vec::new();
    let mut add = |stem: String| {
        if stem != name && !stem.is_empty() && !found.contains(&stem) {
            found.push(stem);
        }
    };
    for allowed in PUNCTUATION {
        add(sanitize(name, allowed, separator));
    }
    let lowercase = name.to_lowercase();
    add(lowercase.clone());
    for allowed in PUNCTUATION {
        add(sanitize(&lowercase, allowed, separator));
    }
    found
}

/// Returns `name`, its [`stems`], and then variants for services that restrict the first character, reserve a prefix or
/// reject consecutive separators. For example, `sg` becomes `r-sg`.
pub(super) fn variants(form: NameForm, name: &str) -> Vec<String> {
    let words = name.split(|character: char| !character.is_ascii_alphanumeric()).filter(|word| !word.is_empty());
    let joined = words.collect::<Vec<_>>().join("-");
    let mut plain = vec![name.to_owned()];
    plain.extend(stems(form, name));
    for stem in [joined.clone(), joined.to_lowercase()] {
        if !stem.is_empty() && !plain.contains(&stem) {
            plain.push(stem);
        }
    }
    let mut all = plain.clone();
    for letter in ["r", "R"] {
        all.extend(plain.iter().map(|stem| format!("{letter}-{stem}")));
        all.push(letter.to_owned());
    }
    // Some patterns allow no separator among the first characters.
    let compact = joined.replace('-', "").to_lowercase();
    if !compact.is_empty() {
        all.extend([compact.clone(), format!("r{compact}")]);
    }
    all
}

fn sanitize(name: &str, allowed: &str, separator: Option<char>) -> String {
    let mut stem = String::with_capacity(name.len());
    let mut skipped = false;
    for character in name.chars() {
        if !(character.is_ascii_alphanumeric() || allowed.contains(character) || Some(character) == separator) {
            skipped = true;
            continue;
        }
        let doubled = |separator: &char| stem.ends_with(*separator) || character == *separator;
        if std::mem::take(&mut skipped) && !stem.is_empty() {
            stem.extend(separator.filter(|separator| !doubled(separator)));
        }
        stem.push(character);
    }
    stem
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn stems_change_as_little_as_possible() {
        let form = |separator| NameForm { lower_case: false, separator };
        for (separator, name, expected) in [
            (Separator::Dash, "plain", &[][..]),
            (Separator::Dash, "my_bucket", &["my-bucket"]),
            (Separator::Dash, "my.b_c", &["my-b_c", "my.b-c", "my-b-c"]),
            (Separator::Dash, "My Queue", &["My-Queue", "my queue", "my-queue"]),
            (Separator::Dash, "a: b/ü", &["a-b"]),
            (Separator::Dash, "_x", &["x"]),
            (Separator::Dash, "x_-y-_z", &["x-y-z"]),
            (Separator::Underscore, "my-t.x", &["my-t_x", "my_t_x"]),
            (Separator::Nothing, "a_b", &["ab"]),
            (Separator::Dash, "日本", &[]),
        ] {
            assert_eq!(stems(form(separator), name), expected, "{separator:?} {name:?}");
        }
    }
}
