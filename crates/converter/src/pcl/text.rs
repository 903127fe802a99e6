//! Builds strings that stay text in every target language.
//!
//! Valid PCL is not enough, because the generators of Pulumi 3.274 escape only strings of one line without interpolation:
//!
//! | string | generated code |
//! |---|---|
//! | with an interpolation | TypeScript copies `\`, `` ` `` and `${` into a template literal |
//! | with several lines | TypeScript drops the `$` of `$HOME`; Python copies `\` and `"` between triple quotes |
//! | inside an interpolation | Python copies `'`, and an f-string cannot have `\` or `#` there |
//!
//! Such strings are therefore joined from safe pieces: `"cd ${dir}\necho \\"` becomes `join("\n", ["cd ${dir}", "echo \\"])`.

use super::Term;

/// Concatenates strings and other terms.
pub(crate) fn text(parts: Vec<Term>) -> Term {
    let is_multiline = literals(&parts).any(|literal| literal.contains('\n'));
    if !is_multiline {
        return concatenate(parts);
    }
    let ends_in_quote = matches!(parts.last(), Some(Term::String(last)) if last.ends_with('"'));
    let needs_escapes = literals(&parts).any(|literal| literal.contains(['\\', '$']) || literal.contains("\"\"\""));
    if !ends_in_quote && !needs_escapes && can_interpolate(&parts) {
        return concatenate(parts);
    }

    let (mut lines, mut current) = (Vec::new(), Vec::new());
    for part in parts {
        let Term::String(literal) = part else {
            current.push(part);
            continue;
        };
        for (index, piece) in literal.split('\n').enumerate() {
            if index > 0 {
                lines.push(concatenate(std::mem::take(&mut current)));
            }
            current.push(Term::string(piece));
        }
    }
    lines.push(concatenate(current));
    join("\n", lines)
}

fn concatenate(mut parts: Vec<Term>) -> Term {
    parts.retain(|part| !matches!(part, Term::String(literal) if literal.is_empty()));
    match parts.as_slice() {
        [] => Term::string(""),
        [Term::String(_)] => parts.remove(0),
        [_, _, ..] if can_interpolate(&parts) => Term::Interpolation(parts),
        [_] => parts.remove(0),
        _ => join("", parts),
    }
}

fn join(separator: &str, items: Vec<Term>) -> Term {
    Term::Call("join", vec![Term::string(separator), Term::List(items)])
}

fn literals(parts: &[Term]) -> impl Iterator<Item = &str> {
    parts.iter().filter_map(|part| if let Term::String(literal) = part { Some(literal.as_str()) } else { None })
}

fn can_interpolate(parts: &[Term]) -> bool {
    parts.iter().all(|part| match part {
        Term::String(literal) => {
            let is_special = |it: char| matches!(it, '\\' | '`') || (it.is_control() && !matches!(it, '\n' | '\t'));
            // In PCL, a `$` before an interpolation would escape it.
            !literal.contains(is_special) && !literal.contains("${") && !literal.ends_with('$')
        }
        other => is_simple(other),
    })
}

fn is_simple(term: &Term) -> bool {
    match term {
        Term::Name(_) | Term::Number(_) => true,
        Term::String(text) => text.chars().all(|it| it.is_ascii_alphanumeric() || " ,-./:_|".contains(it)),
        Term::Attribute(object, _) => is_simple(object),
        Term::Index(operands) => operands.iter().all(is_simple),
        Term::Call(_, arguments) => arguments.iter().all(is_simple),
        _ => false,
    }
}
