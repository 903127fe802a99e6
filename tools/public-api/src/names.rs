//! Gives each type one name in all signatures.
//!
//! If `a::Old` becomes an alias of `b::New`, rustdoc prints `fn f(b::New)` instead of `fn f(a::Old)`, although no
//! program breaks. A type therefore keeps the name under which it was released.

use std::collections::{BTreeMap, BTreeSet};

/// The chosen name for each path of each type.
#[derive(Default)]
pub struct Names(BTreeMap<String, String>);

impl Names {
    /// Chooses among a type's `public` paths. Other crates refer to the type by its `definition`, which may be private.
    pub fn add<'a>(&mut self, public: &'a [String], definition: Option<String>, released: &BTreeSet<&str>) -> &'a str {
        let chosen = public
            .iter()
            .min_by_key(|path| (!released.contains(path.as_str()), definition.as_ref() != Some(path), *path));
        let chosen = chosen.map_or("", String::as_str);
        self.0.extend(public.iter().cloned().chain(definition).map(|path| (path, chosen.to_owned())));
        chosen
    }

    /// Replaces each type in `line` with its chosen name.
    pub fn apply(&self, line: &str) -> String {
        let mut output = String::new();
        for piece in line.split_inclusive(|character| !is_in_path(character)) {
            let path = piece.trim_end_matches(|character| !is_in_path(character)).trim_end_matches(':');
            let mut ends = std::iter::once(path.len()).chain(path.rmatch_indices("::").map(|(end, _)| end));
            match ends.find_map(|end| Some((self.0.get(&path[..end])?, end))) {
                Some((name, end)) => output.extend([name, &piece[end..]]),
                None => output.push_str(without_standard_module(piece)),
            }
        }
        output
    }
}

/// Shortens `alloc::string::String` to `String`, since the standard library moves items between its private modules.
fn without_standard_module(piece: &str) -> &str {
    let is_standard = ["std::", "core::", "alloc::"].iter().any(|prefix| piece.starts_with(prefix));
    // These modules reuse names such as `Error` and `Result`.
    let is_ambiguous =
        ["std::io::", "core::fmt::Error", "std::sync::mpsc"].iter().any(|prefix| piece.starts_with(prefix));
    match piece.find(char::is_uppercase) {
        Some(start) if is_standard && !is_ambiguous => &piece[start..],
        _ => piece,
    }
}

/// The first path in `line`, which is the subject of a declaration.
pub fn first_path(line: &str) -> &str {
    let path = line.split(|character| !is_in_path(character)).find(|word| word.contains("::"));
    path.unwrap_or_default().trim_end_matches(':')
}

fn is_in_path(character: char) -> bool {
    character.is_alphanumeric() || matches!(character, '_' | ':')
}
