//! Prints PCL.

use super::{Body, Declaration, Operator, Term, comment_text};

const KEYWORDS: [&str; 6] = ["false", "for", "if", "in", "null", "true"];

pub(crate) fn print(header: Option<&str>, declarations: &[Declaration]) -> String {
    let mut printer = Printer { text: String::new(), depth: 0 };
    header.iter().for_each(|header| printer.comment(header));
    let mut follows_local = false;
    for declaration in declarations {
        let is_local = matches!(declaration.body, Body::Local(..));
        let is_grouped = is_local && follows_local && declaration.comments.is_empty();
        if !printer.text.is_empty() && !is_grouped {
            printer.text.push('\n');
        }
        follows_local = is_local;
        declaration.comments.iter().for_each(|comment| printer.comment(comment));
        printer.body(&declaration.body);
        printer.text.push('\n');
    }
    printer.text
}

struct Printer {
    text: String,
    depth: usize,
}

impl Printer {
    fn comment(&mut self, comment: &str) {
        for line in comment_text(comment).lines() {
            self.text.extend(["//", if line.is_empty() { "" } else { " " }, line, "\n"]);
        }
    }

    fn body(&mut self, body: &Body) {
        match body {
            Body::Local(name, value) => {
                self.text.extend([name, " = "]);
                self.term(value);
            }
            Body::Block { keyword, labels, attributes, options } => {
                self.text.push_str(keyword);
                for label in labels {
                    self.text.push(' ');
                    self.quoted(label);
                }
                self.text.push_str(" {");
                self.attributes(attributes);

                if !options.is_empty() {
                    self.depth += 1;
                    self.new_line();
                    self.text.push_str("options {");
                    self.attributes(options);
                    self.close('}');
                    self.depth -= 1;
                }

                self.close('}');
            }
        }
    }

    fn attributes(&mut self, attributes: &[(String, Term)]) {
        self.depth += 1;
        for (name, value) in attributes {
            self.new_line();
            self.text.extend([name, " = "]);
            self.term(value);
        }
        self.depth -= 1;
    }

    fn term(&mut self, term: &Term) {
        match term {
            Term::Null | Term::JsonNull => self.text.push_str("null"),
            Term::Boolean(value) => self.text.push_str(if *value { "true" } else { "false" }),
            Term::Number(text) | Term::Name(text) => self.text.push_str(text),
            Term::String(text) => self.quoted(text),
            Term::Interpolation(parts) => self.interpolation(parts),
            Term::List(items) => self.list(items),
            Term::Object(entries) => self.object(entries),
            Term::Attribute(object, name) => {
                self.operand(object);
                self.text.extend([".", name]);
            }
            Term::Index(operands) => {
                self.operand(&operands[0]);
                self.text.push('[');
                self.term(&operands[1]);
                self.text.push(']');
            }
            Term::Call(function, arguments) => {
                self.text.extend([function, "("]);
                self.separated(arguments, ", ", Self::term);
                self.text.push(')');
            }
            Term::Choice(operands) => {
                for (operand, next) in operands.iter().zip([" ? ", " : ", ""]) {
                    if matches!(operand, Term::Choice(_)) {
                        self.operand(operand)
                    } else {
                        self.term(operand)
                    }
                    self.text.push_str(next);
                }
            }
            Term::Operation(operator, operands) => {
                let symbol = match operator {
                    Operator::Equal => " == ",
                    Operator::NotEqual => " != ",
                    Operator::Less => " < ",
                    Operator::And => " && ",
                    Operator::Or => " || ",
                };
                self.separated(operands, symbol, Self::operand);
            }
            Term::Not(operand) => {
                self.text.push('!');
                self.operand(operand);
            }
            Term::Present(items) => {
                self.text.push_str("[for item in ");
                self.list(items);
                self.text.push_str(" : item if item != null]");
            }
            Term::Keyed(list) => {
                self.text.push_str("{ for item in ");
                self.term(list);
                self.text.push_str(" : item => item }");
            }
            Term::Values(map) => {
                self.text.push_str("[for item in ");
                self.term(map);
                self.text.push_str(" : item]");
            }
            Term::Matching(list, [key, value], expected) => {
                self.text.push_str("[for item in ");
                self.term(list);
                self.text.extend([" : item.", value, " if item.", key, " == "]);
                self.quoted(expected);
                self.text.push(']');
            }
        }
    }

    fn operand(&mut self, term: &Term) {
        let is_compound = matches!(term, Term::Choice(_) | Term::Operation(..));
        self.text.push_str(if is_compound { "(" } else { "" });
        self.term(term);
        self.text.push_str(if is_compound { ")" } else { "" });
    }

    fn separated(&mut self, terms: &[Term], separator: &str, print: fn(&mut Self, &Term)) {
        for (index, term) in terms.iter().enumerate() {
            self.text.push_str(if index > 0 { separator } else { "" });
            print(self, term);
        }
    }

    fn list(&mut self, items: &[Term]) {
        self.text.push('[');
        if items.len() <= 1 {
            self.separated(items, "", Self::term);
            return self.text.push(']');
        }
        self.depth += 1;
        for item in items {
            self.new_line();
            self.term(item);
            self.text.push(',');
        }
        self.depth -= 1;
        self.close(']');
    }

    fn object(&mut self, entries: &[(String, Term)]) {
        self.text.push('{');
        self.depth += 1;
        for (key, value) in entries {
            self.new_line();
            let is_word = key.starts_with(|first: char| first.is_ascii_alphabetic())
                && key.chars().all(|it| it.is_ascii_alphanumeric() || it == '_');
            if is_word && !KEYWORDS.contains(&key.as_str()) {
                self.text.push_str(key)
            } else {
                self.quoted(key)
            }
            self.text.push_str(" = ");
            self.term(value);
        }
        self.depth -= 1;
        self.close('}');
    }

    fn close(&mut self, bracket: char) {
        if !self.text.ends_with('{') {
            self.new_line();
        }
        self.text.push(bracket);
    }

    fn new_line(&mut self) {
        self.text.push('\n');
        self.text.extend(std::iter::repeat_n("  ", self.depth));
    }

    fn interpolation(&mut self, parts: &[Term]) {
        self.text.push('"');
        for part in parts {
            if let Term::String(literal) = part {
                self.escaped(literal);
            } else {
                self.text.push_str("${");
                self.term(part);
                self.text.push('}');
            }
        }
        self.text.push('"');
    }

    fn quoted(&mut self, text: &str) {
        self.text.push('"');
        self.escaped(text);
        self.text.push('"');
    }

    fn escaped(&mut self, text: &str) {
        let mut characters = text.chars().peekable();
        while let Some(character) = characters.next() {
            match character {
                '"' | '\\' => self.text.extend(['\\', character]),
                '\n' => self.text.push_str("\\n"),
                '\r' => self.text.push_str("\\r"),
                '\t' => self.text.push_str("\\t"),
                // HCL's own escape, `$${`, is ambiguous after another `$`.
                '$' | '%' if characters.peek().is_some_and(|next| *next == '{' || *next == character) => {
                    self.text.push_str(&format!("\\u{:04x}", u32::from(character)));
                }
                _ if character.is_control() => self.text.push_str(&format!("\\u{:04x}", u32::from(character))),
                _ => self.text.push(character),
            }
        }
    }
}
