//! Finds the input that takes the parser exponential time, before it is parsed.
//!
//! If an operand after the second operator of a chain has a syntax error, the parser reads that operand again.
//! Each level of `1 + 1 + (1 + 1 + (…` therefore doubles the time.

pub(super) const MAX_NESTED_CHAINS: usize = 8;

#[derive(Clone, Copy)]
enum Context<'t> {
    /// With the number of operators since the start of the current expression.
    Code(usize),
    Quoted,
    /// With the delimiter.
    Heredoc(&'t str),
}

/// Returns the offset at which chains of operators are nested too deeply.
pub(super) fn find_excess(text: &str) -> Option<usize> {
    // The enclosing contexts, each with the number of chains that are open around it.
    let mut outer = Vec::new();
    let (mut context, mut chains) = (Context::Code(0), 0);
    let mut rest = text;

    while let Some(first) = rest.chars().next() {
        let (length, step) = match &mut context {
            Context::Code(operators) => scan_code(rest, first, operators),
            _ if rest.starts_with("$${") || rest.starts_with("%%{") => (3, Step::Stay),
            _ if rest.starts_with("${") || rest.starts_with("%{") => (2, Step::Enter(Context::Code(0))),
            Context::Quoted if rest.starts_with("\\\"") || rest.starts_with("\\\\") => (2, Step::Stay),
            Context::Quoted if first == '"' => (1, Step::Leave),
            Context::Heredoc(end) if first == '\n' && name(rest[1..].trim_start_matches([' ', '\t'])) == *end => {
                (1, Step::Leave)
            }
            _ => (first.len_utf8(), Step::Stay),
        };

        match step {
            Step::Stay => {}
            Step::Leave => (context, chains) = outer.pop().unwrap_or((Context::Code(0), 0)),
            Step::Enter(inner) => {
                outer.push((context, chains));
                chains += usize::from(matches!(context, Context::Code(2..)));
                context = inner;
            }
        }

        if chains > MAX_NESTED_CHAINS {
            return Some(text.len() - rest.len());
        }
        rest = &rest[length..];
    }
    None
}

enum Step<'t> {
    Stay,
    Enter(Context<'t>),
    Leave,
}

/// Returns the length of the token at the start of `rest`, and its effect.
fn scan_code<'t>(rest: &'t str, first: char, operators: &mut usize) -> (usize, Step<'t>) {
    let length = match (first, rest.get(..2).unwrap_or_default()) {
        ('#', _) | (_, "//") => rest.find('\n').unwrap_or(rest.len()),
        (_, "/*") => rest[2..].find("*/").map_or(rest.len(), |end| end + 4),
        (_, "<<") => {
            return (2, Step::Enter(Context::Heredoc(name(rest[2..].strip_prefix('-').unwrap_or(&rest[2..])))));
        }
        ('"', _) => return (1, Step::Enter(Context::Quoted)),
        ('(' | '[' | '{', _) => return (1, Step::Enter(Context::Code(0))),
        (')' | ']' | '}', _) => return (1, Step::Leave),
        (_, "&&" | "||" | "==" | "!=" | "<=" | ">=") => {
            *operators += 1;
            2
        }
        ('+' | '-' | '*' | '/' | '%' | '<' | '>', _) => {
            *operators += 1;
            1
        }
        (',' | '=' | '?', _) => {
            *operators = 0;
            1
        }
        _ if first.is_alphabetic() || first == '_' => name(rest).len(),
        _ => first.len_utf8(),
    };
    (length, Step::Stay)
}

fn name(text: &str) -> &str {
    text.split(|character: char| !character.is_alphanumeric() && !matches!(character, '_' | '-')).next().unwrap_or(text)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_chains_in_code_count() {
        let chains = "1 + 1 + (".repeat(MAX_NESTED_CHAINS + 1);
        let in_templates = "a && b && \"${".repeat(MAX_NESTED_CHAINS + 1);
        for text in [&chains, &in_templates, &format!("\"\\\\\" <<-E\n E\n{chains}"), &format!("<<E\n${{{chains}")] {
            assert!(find_excess(text).is_some(), "{text}");
        }
        let inert = [
            format!("# {chains}"),
            format!("/* {chains}"),
            format!("\"\\\"$${{{chains}"),
            format!("<<E\nEE\n{chains}"),
        ];
        for text in inert.into_iter().chain(["1 + (", "a-b-c(", "[1 + 1 + 1, ", "1 + 1 + (1) "].map(|it| it.repeat(20)))
        {
            assert_eq!(find_excess(&text), None, "{text}");
        }
    }
}
