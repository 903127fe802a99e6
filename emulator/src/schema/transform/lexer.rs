//! The JSONata lexer.

#[derive(Debug, Clone, PartialEq)]
pub(super) enum Token {
    Number(f64),
    String(String),
    /// The text between the slashes.
    Regex(String),
    Name(String),
    /// `$name`; empty for `$` alone.
    Variable(String),
    /// An operator or bracket.
    Symbol(&'static str),
}

/// Longer symbols precede their prefixes.
const SYMBOLS: [&str; 31] = [
    ":=", "!=", "<=", ">=", "~>", "..", "(", ")", "[", "]", "{", "}", ",", ";", ":", "?", "=", "<", ">", "+", "-", "*",
    "/", "%", "&", "|", ".", "$", "!", "^", "@",
];

/// Tokenizes an expression. Errors include the byte offset.
pub(super) fn tokens(text: &str) -> Result<Vec<Token>, String> {
    let mut lexer = Lexer { rest: text, total_bytes: text.len() };
    let mut tokens: Vec<Token> = Vec::new();
    while let Some(token) = lexer.next(tokens.last())? {
        tokens.push(token);
    }
    Ok(tokens)
}

struct Lexer<'t> {
    rest: &'t str,
    total_bytes: usize,
}

impl Lexer<'_> {
    fn next(&mut self, previous: Option<&Token>) -> Result<Option<Token>, String> {
        self.rest = self.rest.trim_start();
        let Some(first) = self.rest.chars().next() else { return Ok(None) };
        let token = match first {
            '"' | '\'' => self.string(first)?,
            '/' if begins_operand(previous) => self.regex()?,
            '`' => {
                let (_, after) = self.rest.split_at(1);
                let (name, rest) = after.split_once('`').ok_or_else(|| self.error("unterminated name"))?;
                self.rest = rest;
                Token::Name(name.to_owned())
            }
            '$' => {
                self.skip("$");
                Token::Variable(self.word().to_owned())
            }
            '0'..='9' => self.number()?,
            _ if is_word(first) => Token::Name(self.word().to_owned()),
            _ => {
                let symbol = SYMBOLS.iter().find(|symbol| self.rest.starts_with(**symbol));
                let symbol = symbol.ok_or_else(|| self.error("unexpected character"))?;
                self.skip(symbol);
                Token::Symbol(symbol)
            }
        };
        Ok(Some(token))
    }

    fn error(&self, message: &str) -> String {
        format!("{message}, at byte {}", self.total_bytes - self.rest.len())
    }

    fn skip(&mut self, prefix: &str) {
        self.rest = self.rest.strip_prefix(prefix).unwrap_or(self.rest);
    }

    fn word(&mut self) -> &str {
        let end = self.rest.find(|character| !is_word(character)).unwrap_or(self.rest.len());
        let (word, rest) = self.rest.split_at(end);
        self.rest = rest;
        word
    }

    fn number(&mut self) -> Result<Token, String> {
        let bytes = self.rest.as_bytes();
        let digits = |from: usize| bytes.iter().skip(from).take_while(|byte| byte.is_ascii_digit()).count();
        let mut end = digits(0);
        // Two dots are a range.
        if bytes.get(end) == Some(&b'.') && digits(end + 1) > 0 {
            end += 1 + digits(end + 1);
        }
        let (number, rest) = self.rest.split_at(end);
        let value = number.parse().map_err(|_| self.error("invalid number"))?;
        self.rest = rest;
        Ok(Token::Number(value))
    }

    fn string(&mut self, quote: char) -> Result<Token, String> {
        let mut text = String::new();
        let mut characters = self.rest.char_indices().skip(1);
        while let Some((at, character)) = characters.next() {
            match character {
                _ if character == quote => {
                    let (_, rest) = self.rest.split_at(at + 1);
                    self.rest = rest;
                    return Ok(Token::String(text));
                }
                '\\' => {
                    let (_, escaped) = characters.next().ok_or_else(|| self.error("unterminated string"))?;
                    text.push(match escaped {
                        '"' | '\\' | '/' | '\'' => escaped,
                        'b' => '\u{8}',
                        'f' => '\u{c}',
                        'n' => '\n',
                        'r' => '\r',
                        't' => '\t',
                        'u' => {
                            let digits: String = characters.by_ref().take(4).map(|(_, character)| character).collect();
                            let code = u32::from_str_radix(&digits, 16).ok().and_then(char::from_u32);
                            code.ok_or_else(|| self.error("\\u expects four hexadecimal digits"))?
                        }
                        _ => return Err(self.error(&format!("unknown escape \\{escaped}"))),
                    });
                }
                _ => text.push(character),
            }
        }
        Err(self.error("unterminated string"))
    }

    /// Reads up to the first slash that is neither escaped nor inside brackets.
    fn regex(&mut self) -> Result<Token, String> {
        let (mut depth, mut is_escaped) = (0_i32, false);
        for (at, character) in self.rest.char_indices().skip(1) {
            match character {
                _ if is_escaped => is_escaped = false,
                '\\' => is_escaped = true,
                '(' | '[' | '{' => depth += 1,
                ')' | ']' | '}' => depth -= 1,
                '/' if depth == 0 => {
                    let pattern = self.rest.get(1..at).unwrap_or_default().to_owned();
                    let (_, rest) = self.rest.split_at(at + 1);
                    self.rest = rest;
                    return Ok(Token::Regex(pattern));
                }
                _ => {}
            }
        }
        Err(self.error("unterminated regular expression"))
    }
}

fn is_word(character: char) -> bool {
    character.is_alphanumeric() || character == '_'
}

/// Whether an operand is expected next, in which case a slash starts a regular expression.
fn begins_operand(previous: Option<&Token>) -> bool {
    match previous {
        None => true,
        Some(Token::Symbol(symbol)) => !matches!(*symbol, ")" | "]" | "}"),
        Some(Token::Name(name)) => matches!(name.as_str(), "and" | "or" | "in"),
        Some(Token::Number(_) | Token::String(_) | Token::Regex(_) | Token::Variable(_)) => false,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn expressions_are_tokenized() {
        let name = |text: &str| Token::Name(text.to_owned());
        for (text, expected) in [
            ("a.b", vec![name("a"), Token::Symbol("."), name("b")]),
            ("a / 2", vec![name("a"), Token::Symbol("/"), Token::Number(2.0)]),
            ("(/[/]\\//", vec![Token::Symbol("("), Token::Regex("[/]\\/".to_owned())]),
            (
                "[0..3]",
                vec![
                    Token::Symbol("["),
                    Token::Number(0.0),
                    Token::Symbol(".."),
                    Token::Number(3.0),
                    Token::Symbol("]"),
                ],
            ),
            ("1.5", vec![Token::Number(1.5)]),
            (
                "$ $x:=1",
                vec![
                    Token::Variable(String::new()),
                    Token::Variable("x".to_owned()),
                    Token::Symbol(":="),
                    Token::Number(1.0),
                ],
            ),
            (r#"'it\'s' "\u0041\n""#, vec![Token::String("it's".to_owned()), Token::String("A\n".to_owned())]),
            ("`a b`", vec![name("a b")]),
        ] {
            assert_eq!(tokens(text), Ok(expected), "{text}");
        }
    }

    #[test]
    fn lexer_errors_include_their_offset() {
        for (text, expected) in [
            ("a 'b", "unterminated string, at byte 2"),
            ("#", "unexpected character, at byte 0"),
            ("'\\x'", "unknown escape \\x, at byte 0"),
            ("(/a", "unterminated regular expression, at byte 1"),
            ("'\\uD800'", "\\u expects four hexadecimal digits, at byte 0"),
        ] {
            assert_eq!(tokens(text), Err(expected.to_owned()), "{text}");
        }
    }
}
