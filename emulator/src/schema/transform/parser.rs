//! A precedence-climbing parser for JSONata.

use super::expression::{Expression, Lambda, Operator};
use super::lexer::{Token, tokens};
use super::regex::Regex;

/// Prevents stack overflow on deeply nested input.
const MAX_DEPTH: usize = 64;

pub(super) fn parse(text: &str) -> Result<Expression, String> {
    let mut parser = Parser { tokens: tokens(text)?, at: 0, depth: 0 };
    let expression = parser.expression(0)?;
    match parser.peek() {
        None => Ok(expression),
        Some(token) => Err(format!("{} was not expected", describe(token))),
    }
}

struct Parser {
    tokens: Vec<Token>,
    at: usize,
    depth: usize,
}

impl Parser {
    fn peek(&self) -> Option<&Token> {
        self.tokens.get(self.at)
    }

    fn take(&mut self) -> Result<Token, String> {
        let token = self.tokens.get(self.at).cloned().ok_or("unexpected end of expression")?;
        self.at += 1;
        Ok(token)
    }

    /// Consumes the symbol if it is next.
    fn eat(&mut self, symbol: &str) -> bool {
        let is_next = matches!(self.peek(), Some(Token::Symbol(next)) if *next == symbol);
        self.at += usize::from(is_next);
        is_next
    }

    fn require(&mut self, symbol: &str) -> Result<(), String> {
        if self.eat(symbol) {
            return Ok(());
        }
        Err(match self.peek() {
            Some(token) => format!("{symbol} was expected, not {}", describe(token)),
            None => format!("{symbol} was expected, not the end"),
        })
    }

    /// Parses an expression whose operators have a precedence above `floor`.
    fn expression(&mut self, floor: u8) -> Result<Expression, String> {
        self.depth += 1;
        if self.depth > MAX_DEPTH {
            return Err(format!("the expression is nested more than {MAX_DEPTH} deep"));
        }
        let mut left = self.operand()?;
        // A chain of operators also deepens the tree.
        let mut length = 0;
        while let Some(precedence) = self.peek().map(precedence).filter(|precedence| *precedence > floor) {
            length += 1;
            if length > MAX_DEPTH {
                return Err(format!("more than {MAX_DEPTH} operators follow each other"));
            }
            let token = self.take()?;
            left = self.operation(left, &token, precedence)?;
        }
        self.depth -= 1;
        Ok(left)
    }

    fn operand(&mut self) -> Result<Expression, String> {
        Ok(match self.take()? {
            Token::Number(number) => Expression::Number(number),
            Token::String(text) => Expression::String(text),
            Token::Regex(pattern) => Expression::Regex(Regex::parse(&pattern)?),
            Token::Variable(name) => Expression::Variable(name),
            Token::Name(name) => match name.as_str() {
                "null" => Expression::Null,
                "true" | "false" => Expression::Boolean(name == "true"),
                "function" if self.eat("(") => self.lambda()?,
                _ => Expression::Name(name),
            },
            Token::Symbol("-") => Expression::Negative(Box::new(self.expression(70)?)),
            Token::Symbol("(") => Expression::Block(self.list(";", ")")?),
            Token::Symbol("[") => Expression::Array(self.list(",", "]")?),
            Token::Symbol("{") => Expression::Object(self.object()?),
            Token::Symbol("|") => {
                let target = self.expression(0)?;
                self.require("|")?;
                let update = self.expression(0)?;
                self.require("|")?;
                Expression::Transform(Box::new(target), Box::new(update))
            }
            token => return Err(format!("{} was not expected", describe(&token))),
        })
    }

    fn operation(&mut self, left: Expression, token: &Token, precedence: u8) -> Result<Expression, String> {
        let symbol = match token {
            Token::Symbol(symbol) => *symbol,
            Token::Name(name) => name.as_str(),
            _ => "",
        };

        let left = Box::new(left);
        let operator = match symbol {
            "." => {
                let right = self.expression(precedence)?;
                let mut steps = match *left {
                    Expression::Path(steps) => steps,
                    single => vec![single],
                };
                steps.push(right);
                return Ok(Expression::Path(steps));
            }
            "[" => {
                let condition = self.expression(0)?;
                self.require("]")?;
                let condition = Box::new(condition);
                return Ok(match *left {
                    // A predicate applies to the last step of a path.
                    Expression::Path(mut steps) if !steps.is_empty() => {
                        let last = steps.pop().unwrap_or(Expression::Null);
                        steps.push(Expression::Filter(Box::new(last), condition));
                        Expression::Path(steps)
                    }
                    single => Expression::Filter(Box::new(single), condition),
                });
            }
            "(" => return Ok(Expression::Call(left, self.list(",", ")")?)),
            "?" => {
                let then = Box::new(self.expression(0)?);
                let otherwise = if self.eat(":") { Some(Box::new(self.expression(0)?)) } else { None };
                return Ok(Expression::Condition(left, then, otherwise));
            }
            ":=" => {
                let Expression::Variable(name) = *left else {
                    return Err("only a variable can be assigned".to_owned());
                };
                return Ok(Expression::Bind(name, Box::new(self.expression(precedence - 1)?)));
            }
            "~>" => return Ok(Expression::Apply(left, Box::new(self.expression(precedence)?))),
            ".." => return Ok(Expression::Range(left, Box::new(self.expression(precedence)?))),
            "+" => Operator::Add,
            "-" => Operator::Subtract,
            "*" => Operator::Multiply,
            "/" => Operator::Divide,
            "%" => Operator::Remainder,
            "&" => Operator::Join,
            "=" => Operator::Equal,
            "!=" => Operator::Unequal,
            "<" => Operator::Less,
            "<=" => Operator::LessOrEqual,
            ">" => Operator::Greater,
            ">=" => Operator::GreaterOrEqual,
            "in" => Operator::In,
            "and" => Operator::And,
            "or" => Operator::Or,
            _ => return Err(format!("{} was not expected", describe(token))),
        };

        Ok(Expression::Binary(operator, left, Box::new(self.expression(precedence)?)))
    }

    /// Parses expressions up to `end`, allowing a trailing separator.
    fn list(&mut self, separator: &str, end: &str) -> Result<Vec<Expression>, String> {
        let mut parts = Vec::new();
        while !self.eat(end) {
            parts.push(self.expression(0)?);
            if !self.eat(separator) {
                self.require(end)?;
                break;
            }
        }
        Ok(parts)
    }

    fn object(&mut self) -> Result<Vec<(Expression, Expression)>, String> {
        let mut fields = Vec::new();
        while !self.eat("}") {
            let name = self.expression(0)?;
            self.require(":")?;
            fields.push((name, self.expression(0)?));
            if !self.eat(",") {
                self.require("}")?;
                break;
            }
        }
        Ok(fields)
    }

    /// Parses the rest of a lambda after `function(`.
    fn lambda(&mut self) -> Result<Expression, String> {
        let mut parameters = Vec::new();
        while !self.eat(")") {
            match self.take()? {
                Token::Variable(name) => parameters.push(name),
                token => return Err(format!("a parameter was expected, not {}", describe(&token))),
            }
            if !self.eat(",") {
                self.require(")")?;
                break;
            }
        }
        self.require("{")?;
        let body = self.expression(0)?;
        self.require("}")?;
        Ok(Expression::Lambda(Lambda { parameters, body: Box::new(body) }))
    }
}

/// Returns the left binding power of a token; 0 if it is not an operator.
fn precedence(token: &Token) -> u8 {
    match token {
        Token::Symbol("[" | "(") => 80,
        Token::Symbol(".") => 75,
        Token::Symbol("*" | "/" | "%") => 60,
        Token::Symbol("+" | "-" | "&") => 50,
        Token::Symbol("=" | "!=" | "<" | "<=" | ">" | ">=" | "~>") => 40,
        Token::Name(name) if name == "in" => 40,
        Token::Name(name) if name == "and" => 30,
        Token::Name(name) if name == "or" => 25,
        Token::Symbol("?" | "..") => 20,
        Token::Symbol(":=") => 10,
        _ => 0,
    }
}

fn describe(token: &Token) -> String {
    match token {
        Token::Number(number) => number.to_string(),
        Token::String(text) => format!("\"{text}\""),
        Token::Regex(pattern) => format!("/{pattern}/"),
        Token::Name(name) => name.clone(),
        Token::Variable(name) => format!("${name}"),
        Token::Symbol(symbol) => (*symbol).to_owned(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn syntax_errors_are_reported() {
        let nested = "(".repeat(100);
        let chained = "a.".repeat(100) + "b";
        for (text, expected) in [
            ("", "unexpected end of expression"),
            ("a b", "b was not expected"),
            ("a[1", "] was expected, not the end"),
            ("(a; b", ") was expected, not the end"),
            ("1 := 2", "only a variable can be assigned"),
            ("function(a){a}", "a parameter was expected, not a"),
            ("{'a' 1}", ": was expected, not 1"),
            ("a ? b :", "unexpected end of expression"),
            ("*", "* was not expected"),
            (&nested, "the expression is nested more than 64 deep"),
            (&chained, "more than 64 operators follow each other"),
            ("/(/", "unterminated regular expression, at byte 0"),
            ("/*/", "the regular expression /*/ repeats nothing"),
        ] {
            assert_eq!(parse(text).map(|_| ()), Err(expected.to_owned()), "{text}");
        }
    }

    #[test]
    fn operators_bind_as_in_jsonata() {
        for (text, expected) in [
            ("1 + 2 * 3", "1 + (2 * 3)"),
            ("a = b ? c : d = e", "(a = b) ? c : (d = e)"),
            ("a and b or c and d", "(a and b) or (c and d)"),
            ("a & b = c", "(a & b) = c"),
            ("$x := a ? b : c", "$x := (a ? b : c)"),
        ] {
            // Ignore the blocks that parentheses create.
            let stringify = |text: &str| format!("{:?}", parse(text)).replace("Block([", "").replace("])", "");
            let bare = |text: String| text.replace(['(', ')', '[', ']'], "");
            assert_eq!(bare(stringify(text)), bare(stringify(expected)), "{text}");
        }
    }
}
