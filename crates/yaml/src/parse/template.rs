//! Strings with `${…}`.
//!
//! ```text
//! access   = (name | '[' quoted ']') accessor* '}'
//! accessor = '.' name | '[' (quoted | digits) ']'
//! ```
//!
//! A name is any run of characters except `.`, `[` and `}`. `$$` is a literal `$` anywhere outside an access.

use value::Value;

use crate::ast::{Access, Accessor, ExprKind, Name, Part, Step};
use crate::diagnostic::{Diagnostic, Result, Source, Span, error};

/// Parses `text`, the value of the scalar at `span`.
pub(crate) fn parse(text: &str, span: Span, source: &Source) -> Result<ExprKind> {
    let written = source.text.get(span.start..span.end).unwrap_or_default();
    // Escapes and indentation shift offsets, but the nth `$` of the value is normally the nth `$` in the source.
    let mut dollars = written.match_indices('$').map(|(offset, _)| span.start + offset);
    let mut parts = Vec::new();
    let mut literal = String::new();
    let mut rest = text;

    while let Some(offset) = rest.find('$') {
        literal.push_str(&rest[..offset]);
        rest = &rest[offset..];
        let origin = dollars.next();
        let length = if rest.starts_with("${") {
            let mut scanner = Scanner { text: rest, position: 2, origin, scalar: span };
            parts.extend((!literal.is_empty()).then(|| Part::Text(std::mem::take(&mut literal))));
            parts.push(Part::Access(scanner.access()?));
            scanner.position
        } else {
            literal.push('$');
            if rest.starts_with("$$") { 2 } else { 1 }
        };
        dollars.by_ref().take(rest[1..length].matches('$').count()).for_each(drop);
        rest = &rest[length..];
    }
    literal.push_str(rest);

    if parts.is_empty() {
        return Ok(ExprKind::Literal(Value::String(literal)));
    }
    parts.extend((!literal.is_empty()).then_some(Part::Text(literal)));
    Ok(match <[Part; 1]>::try_from(parts) {
        Ok([Part::Access(access)]) => ExprKind::Reference(access),
        Ok(parts) => ExprKind::Template(parts.into()),
        Err(parts) => ExprKind::Template(parts),
    })
}

/// Scans one access.
struct Scanner<'a> {
    /// The rest of the string, starting at `${`.
    text: &'a str,
    position: usize,
    /// The source offset of `text`, if it was found.
    origin: Option<usize>,
    scalar: Span,
}

impl<'a> Scanner<'a> {
    fn access(&mut self) -> Result<Access> {
        let Some(Step { accessor: Accessor::Key(text), span }) = self.step()? else {
            return Err(self.error("`${…}` must start with a name"));
        };
        let steps = std::iter::from_fn(|| self.step().transpose()).collect::<Result<_>>()?;
        Ok(Access { root: Name { text, span }, is_local: false, steps })
    }

    /// Scans the next accessor, or returns `None` after the closing brace.
    fn step(&mut self) -> Result<Option<Step>> {
        while self.eat(".") {}
        let start = self.position;
        let accessor = if self.eat("}") {
            return Ok(None);
        } else if self.eat("[") {
            self.subscript()?
        } else if self.position == self.text.len() {
            return Err(self.error("`${` has no closing `}`"));
        } else {
            Accessor::Key(self.take_until(&['.', '[', '}']).to_owned())
        };
        Ok(Some(Step { accessor, span: self.span(start) }))
    }

    fn subscript(&mut self) -> Result<Accessor> {
        let accessor = if self.eat("\"") {
            Accessor::Key(self.quoted()?)
        } else {
            let index = self.take_until(&[']', '}']).parse();
            Accessor::Index(index.map_err(|_| self.error("expected an index or a key in double quotes after `[`"))?)
        };
        if self.eat("]") { Ok(accessor) } else { Err(self.error("`[` has no closing `]`")) }
    }

    /// Scans up to the closing quote. `\"` is the only escape.
    fn quoted(&mut self) -> Result<String> {
        let mut key = String::new();
        loop {
            let chunk = self.take_until(&['"']);
            if !self.eat("\"") {
                return Err(self.error("the key has no closing quote"));
            }
            match chunk.strip_suffix('\\') {
                Some(chunk) => key.extend([chunk, "\""]),
                None => return Ok(key + chunk),
            }
        }
    }

    fn eat(&mut self, expected: &str) -> bool {
        let found = self.text[self.position..].starts_with(expected);
        self.position += if found { expected.len() } else { 0 };
        found
    }

    fn take_until(&mut self, delimiters: &[char]) -> &'a str {
        let taken = self.text[self.position..].split(delimiters).next().unwrap_or_default();
        self.position += taken.len();
        taken
    }

    fn span(&self, start: usize) -> Span {
        let Some(origin) = self.origin else { return self.scalar };
        let offset = |position: usize| (origin + position).min(self.scalar.end);
        Span { start: offset(start), end: offset(self.position), ..self.scalar }
    }

    fn error(&self, message: &str) -> Diagnostic {
        error(self.span(0), message)
            .help("a reference looks like `${name.key[0][\"other key\"]}`; `$${` is a literal `${`")
    }
}
