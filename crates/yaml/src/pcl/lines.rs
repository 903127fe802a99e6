//! Turns a `join` of lines back into one block of text.
//!
//! The converter splits a script that has a `$` or a backslash, because Pulumi's generators for other languages do not
//! escape it. YAML can, so `join("\n", ["cd $HOME", "ls"])` becomes the two lines.

use hcl_edit::expr::{Expression, FuncCall};
use hcl_edit::template::Element;

use super::term::Term;
use super::{Translator, comments};
use crate::diagnostic::Result;
use crate::packages::types::Ty;
use crate::syntax::writer::fits_block_scalar;

/// Stands for any reference in an outline.
const REFERENCE: &str = "${}";

/// The contents of a join and of the joins inside it.
#[derive(Default)]
struct Pieces<'e> {
    /// The items and the separators between them.
    expressions: Vec<&'e Expression>,
    /// The layout of the result. It comes from the syntax, because a translation can add variables.
    outline: String,
}

impl Translator<'_> {
    /// Returns `None` unless `call` joins text and references into lines that YAML can write as a block.
    /// Other text would become one long line in quotes, which is harder to read than the list.
    pub(super) fn joined_lines(&mut self, call: &FuncCall) -> Result<Option<Term>> {
        let mut pieces = Pieces::default();
        if pieces.add_join(call).is_none() || !fits_block_scalar(&pieces.outline) {
            return Ok(None);
        }

        let parts = pieces.expressions.iter().map(|piece| self.expr(piece, &Ty::String)).collect::<Result<_>>()?;
        Ok(Some(self.concatenate(parts, call)))
    }
}

impl<'e> Pieces<'e> {
    fn add_join(&mut self, call: &'e FuncCall) -> Option<()> {
        let is_join = call.name.name.as_str() == "join" && !call.name.is_namespaced() && !call.args.expand_final();
        let arguments: Vec<_> = call.args.iter().collect();
        let [separator, Expression::Array(items)] = arguments[..] else { return None };
        if !is_join || !matches!(separator.as_str(), Some("" | "\n")) {
            return None;
        }

        for (index, item) in items.iter().enumerate() {
            if index > 0 {
                self.add(separator)?;
            }
            self.add(item)?;
        }
        Some(())
    }

    fn add(&mut self, piece: &'e Expression) -> Option<()> {
        match piece {
            // A block has no place for a comment.
            _ if !comments::around(piece).is_empty() => return None,
            Expression::FuncCall(call) => return self.add_join(call),
            Expression::String(text) => self.outline.push_str(text.value()),
            Expression::StringTemplate(template) => {
                self.outline.extend(template.iter().map(|element| match element {
                    Element::Literal(literal) => literal.value().as_str(),
                    Element::Interpolation(_) | Element::Directive(_) => REFERENCE,
                }));
            }
            Expression::Variable(_) => self.outline.push_str(REFERENCE),
            Expression::Traversal(traversal) if traversal.expr.is_variable() => self.outline.push_str(REFERENCE),
            _ => return None,
        }
        self.expressions.push(piece);
        Some(())
    }
}
