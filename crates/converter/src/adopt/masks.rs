//! `GetTemplate` returns `?` for each character outside ASCII, so `Grüße` arrives as `Gr??e`. The resources have the text.

use super::evaluate::{Scope, UNKNOWN, scalar};
use super::literal;
use crate::document::{Kind, Node};
use crate::template::{Expr, ExprKind};

/// Returns the expression with AWS's characters, if `actual` differs from its value only where that is masked.
pub(super) fn restore(expr: &Expr, actual: &str, scope: &Scope<'_>) -> Option<Expr> {
    let parts = if let ExprKind::Concat(parts) = &expr.kind { &parts[..] } else { std::slice::from_ref(expr) };
    let strings: Vec<_> = parts.iter().map(|part| scalar(&scope.value(part, &UNKNOWN)?)).collect::<Option<_>>()?;
    // The recordings have one mark per character. They have none outside the Basic Multilingual Plane.
    let pieces =
        [|_| 1, char::len_utf16, char::len_utf8].into_iter().find_map(|width| unmask(&strings, actual, width))?;
    let mut parts = parts.to_vec();
    for ((part, text), piece) in parts.iter_mut().zip(&strings).zip(pieces) {
        if text != piece {
            part.kind = literal::string(piece, &part.at);
        }
    }
    Some(<[Expr; 1]>::try_from(parts).map_or_else(|parts| expr.with(ExprKind::Concat(parts)), |[only]| only))
}

/// Divides `actual` among `strings`, in which `width` marks stand for a character.
fn unmask<'t>(strings: &[String], actual: &'t str, width: fn(char) -> usize) -> Option<Vec<&'t str>> {
    let (mut pieces, mut rest) = (Vec::new(), actual);
    for text in strings {
        let (mut text, start) = (text.as_str(), rest);
        while !text.is_empty() {
            let next = rest.chars().next()?;
            let masked = || text.strip_prefix(&"?".repeat(width(next))).filter(|_| !next.is_ascii());
            text = text.strip_prefix(next).or_else(masked)?;
            rest = &rest[next.len_utf8()..];
        }
        pieces.push(&start[..start.len() - rest.len()]);
    }
    rest.is_empty().then_some(pieces)
}

/// Adds each word that looks masked to `found` with its value, unless the reads in `confirmed` have that word too.
pub(super) fn unconfirmed<'n>(node: &'n Node, confirmed: &str, found: &mut Vec<(&'n Node, &'n str)>) {
    let masked = |text: &'n str| {
        let words = text.split(|it: char| !it.is_ascii_alphabetic() && it != '?');
        words.filter(|word| (word.contains("??") || word.trim_matches('?').contains('?')) && !confirmed.contains(word))
    };
    match &node.kind {
        Kind::String(text) => found.extend(masked(text).map(|word| (node, word))),
        Kind::List(items) => items.iter().for_each(|item| unconfirmed(item, confirmed, found)),
        Kind::Mapping(entries) => {
            for (key, value) in entries {
                found.extend(masked(key).map(|word| (value, word)));
                unconfirmed(value, confirmed, found);
            }
        }
        _ => {}
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_characters_outside_ascii_match_a_mark() {
        let strings = ["Gr??e, ".to_owned(), "Jörg?".to_owned()];
        assert_eq!(unmask(&strings, "Grüße, Jörg?", |_| 1), Some(vec!["Grüße, ", "Jörg?"]));
        assert_eq!(unmask(&strings, "Gruße, Jörg?", |_| 1), None);
        assert_eq!(unmask(&strings, "Grüe, Jörg?", char::len_utf8), Some(vec!["Grüe, ", "Jörg?"]));
    }
}
