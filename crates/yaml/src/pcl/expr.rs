//! Dispatches on expressions, and translates constants, lists and objects.

use hcl_edit::expr::{Array, Expression, Object, ObjectKey};

use super::term::{Kind, Term, escape};
use super::{Entries, Translator, comments};
use crate::diagnostic::Result;
use crate::packages::types::Ty;
use crate::syntax::writer::Yaml;

/// Bounds recursion where the parser does not: each step of `a[x][y]…` can add a level.
const MAX_DEPTH: usize = 200;

impl Translator<'_> {
    /// Translates an expression whose value is used as `expected`.
    pub(super) fn expr(&mut self, expr: &Expression, expected: &Ty) -> Result<Term> {
        let depth = self.depth;
        self.depth += expr.as_traversal().map_or(1, |traversal| 1 + traversal.operators.len());
        if self.depth > MAX_DEPTH {
            let message =
                format!("the expression has more than {MAX_DEPTH} levels of nesting, operators and accessors");
            return Err(self.error(expr, message).help("move parts of it to variables"));
        }

        let term = match expr {
            Expression::Null(_) => Term::null(),
            Expression::Bool(value) => Term::Scalar(value.value().to_string(), Kind::Boolean),
            Expression::Number(number) => match number.as_f64().filter(|_| number.is_f64()) {
                Some(value) => Term::number(value),
                None => Term::Scalar(number.value().to_string(), Kind::Number),
            },
            Expression::String(text) => Term::Text(text.value().clone()),
            Expression::StringTemplate(template) => self.quoted_template(template)?,
            Expression::HeredocTemplate(heredoc) => self.heredoc(heredoc)?,
            Expression::Array(items) => self.array(items, expected)?,
            Expression::Object(object) => self.object(object, expected)?,
            Expression::Parenthesis(inner) => self.expr(inner.inner(), expected)?,
            Expression::Variable(name) => self.variable(name)?,
            Expression::Traversal(traversal) => self.traversal(traversal)?,
            Expression::FuncCall(call) => self.function(call, expected)?,
            Expression::UnaryOp(operation) => self.unary(operation)?,
            Expression::BinaryOp(operation) => self.binary(operation)?,
            Expression::Conditional(conditional) => self.conditional(conditional, expected)?,
            Expression::ForExpr(comprehension) => self.comprehension(comprehension, expected)?,
        };
        self.depth = depth;
        Ok(term.convert(expected))
    }

    pub(super) fn constant(&mut self, expr: &Expression) -> Result<String> {
        match self.expr(expr, &Ty::String)? {
            Term::Text(text) => Ok(text),
            _ => Err(self.error(expr, "YAML needs a constant string here").help("replace the expression by its value")),
        }
    }

    fn array(&mut self, array: &Array, expected: &Ty) -> Result<Term> {
        let expected = if let Ty::List(item) = expected { item } else { &Ty::Any };
        let mut items = Vec::new();
        for item in array {
            let value = self.expr(item, expected)?.into_yaml();
            items.push(self.item(item, value, comments::around(item)));
        }
        Ok(Term::Other(Yaml::List(items), Kind::Unknown))
    }

    fn object(&mut self, object: &Object, expected: &Ty) -> Result<Term> {
        let mut entries = Entries::new();
        for (written_key, value) in object {
            let key = match written_key {
                ObjectKey::Ident(name) => Term::Text(name.as_str().to_owned()),
                ObjectKey::Expression(key) => self.expr(key, &Ty::String)?,
            };
            let expected = self.field_type(expected, if let Term::Text(name) = &key { name } else { "" });
            let origin = value.expr();
            let key = self.key(key, origin)?;
            let value = self.expr(origin, &expected)?.into_yaml();
            entries.push((key, self.item(origin, value, comments::around(written_key) + &comments::around(origin))));
        }
        let is_computed = entries.iter().any(|(key, _)| key.contains("${"));
        Ok(Term::Other(Yaml::Mapping(entries), if is_computed { Kind::Unknown } else { Kind::Object }))
    }

    fn key(&mut self, key: Term, origin: &Expression) -> Result<String> {
        let key = match self.reference(key, origin) {
            Term::Text(text) | Term::Scalar(text, _) => escape(&text),
            Term::Path(path, _) => format!("${{{path}}}"),
            Term::Template(text) => text,
            Term::Other(..) => {
                let computed = self.unsupported(origin, "a key that is computed inside a loop or condition");
                return Err(
                    computed.help("build the object with `{for … : KEY => VALUE}`, or move the key to a variable")
                );
            }
        };
        // YAML has no escape for `fn::`, but a key that starts with a reference is never a function.
        let Some((prefix, rest)) = key.split_at_checked(4).filter(|(prefix, _)| prefix.eq_ignore_ascii_case("fn::"))
        else {
            return Ok(key);
        };
        if !self.names.key_prefixes.contains_key(prefix) {
            let name = self.add_variable("keyPrefix", Term::Text(prefix.to_owned()), origin);
            self.names.key_prefixes.insert(prefix.to_owned(), name);
        }
        Ok(format!("${{{}}}{rest}", self.names.key_prefixes[prefix]))
    }
}
