//! Compares union types in the inventory's notation.

use std::collections::BTreeSet;

/// Whether `new` only adds or reorders union arms, or allows a string in addition to a named type.
pub(super) fn is_widened(old: &str, new: &str) -> bool {
    let depth = shared_collections(old, new);
    let (old, new) = (element(old, depth), element(new, depth));
    match old.starts_with('#') {
        true => arms(new) == BTreeSet::from([old, "string"]),
        false => old.starts_with('(') && arms(old).is_subset(&arms(new)),
    }
}

/// Replaces the arms that two unions share with `…`.
pub(super) fn abbreviate(old: &str, new: &str) -> [String; 2] {
    let depth = shared_collections(old, new);
    [(old, new), (new, old)].map(|(ty, other)| {
        let (own, others) = (arms(element(ty, depth)), arms(element(other, depth)));
        if own.len().min(others.len()) < 2 || own.is_disjoint(&others) {
            return ty.to_owned();
        }
        let shown: Vec<&str> = own.difference(&others).copied().chain(["…"]).collect();
        ty.replacen(element(ty, depth), &format!("({})", shown.join("|")), 1)
    })
}

/// Counts the outer lists and maps that both types have.
fn shared_collections(old: &str, new: &str) -> usize {
    old.bytes().zip(new.bytes()).take_while(|(old, new)| old == new && b"[{".contains(old)).count()
}

fn element(ty: &str, depth: usize) -> &str {
    ty.get(depth..ty.len() - depth).unwrap_or(ty)
}

/// Splits a union into its arms. Any other type is its own single arm.
pub(super) fn arms(ty: &str) -> BTreeSet<&str> {
    let inner = ty.strip_prefix('(').and_then(|rest| rest.strip_suffix(')')).unwrap_or(ty);
    let mut depth = 0_isize;
    let is_separator = |character: char| {
        depth += isize::from("([{".contains(character)) - isize::from(")]}".contains(character));
        character == '|' && depth == 0
    };
    inner.split(is_separator).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_added_arms_widen() {
        for (old, new, expected) in [
            ("#Mode", "(#Mode|string)", true),
            ("{[#Mode]}", "{[(string|#Mode)]}", true),
            ("(#A|#B)", "(#B|#C|#A)", true),
            ("(#A|#B)", "(#A|[(#C|#B|#D)])", false),
            ("[#Mode]", "{(#Mode|string)}", false),
            ("string", "(#Mode|string)", false),
            ("#A", "(#A|#B)", false),
            ("[#A]", "([#A]|{#A})", false),
            ("[", "(", false),
            ("[[", "[[é", false),
        ] {
            assert_eq!(is_widened(old, new), expected, "{old} to {new}");
        }
    }

    #[test]
    fn only_changed_arms_are_shown() {
        assert_eq!(abbreviate("[(#A|#B|#C)]", "[(#A|#D|#C)]"), ["[(#B|…)]", "[(#D|…)]"]);
        assert_eq!(abbreviate("string", "(#A|string)"), ["string", "(#A|string)"]);
    }
}
