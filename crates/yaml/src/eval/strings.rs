//! `lower`, `upper` and `fromJSON`.

use value::Value;
use value::json::SIGNATURE_KEY;

use super::Evaluator;
use super::effects::Outcome;
use super::shared::Shared;
use super::size::Size;
use crate::ast::Expr;
use crate::diagnostic::{Span, error};
use crate::marks::Marks;

impl Evaluator<'_> {
    /// Evaluates a string, or the text of a number or boolean. Returns `None` if it is unknown.
    pub(super) async fn text(&self, expr: &Expr, marks: &mut Marks) -> Outcome<Option<String>> {
        let value = self.share(expr).await?;
        let text = self.key_text(&value, expr.span, marks);
        Ok(text.map_err(|_| value.expected("a string, number or boolean", expr.span))?)
    }
}

/// Each character becomes one character, as in Terraform and in Pulumi's `std` package.
pub(super) fn lower(text: &str) -> Shared {
    Value::String(text.chars().filter_map(|character| character.to_lowercase().next()).collect()).into()
}

/// A character without a single upper-case form, such as `ß`, stays as it is.
pub(super) fn upper(text: &str) -> Shared {
    let convert = |character: char| {
        let mut upper = character.to_uppercase();
        upper.next().filter(|_| upper.len() == 0).unwrap_or(character)
    };
    Value::String(text.chars().map(convert).collect()).into()
}

pub(super) fn from_json(text: &str, span: Span) -> Outcome<Shared> {
    // Each element but the first follows one of these, so a document that is too large is never built.
    Size::default().check_limits(structural_characters(text), 0, span)?;
    let value = value::json::parse(text.trim_start_matches('\u{feff}').as_bytes()).map_err(|cause| {
        error(span, cause.to_string()).help("correct the JSON, or add a fallback with `fn::pulumi:try`")
    })?;
    if value.any(&|part| part.get(SIGNATURE_KEY).is_some()) {
        return Err(error(span, "the JSON has a key that is reserved by the Pulumi protocol").into());
    }
    Ok(value.into())
}

/// Counts `[`, `{` and `,` outside strings.
fn structural_characters(json: &str) -> usize {
    let (mut bytes, mut is_quoted, mut count) = (json.bytes(), false, 0);
    while let Some(byte) = bytes.next() {
        match byte {
            b'\\' => _ = bytes.next(),
            b'"' => is_quoted = !is_quoted,
            b'[' | b'{' | b',' if !is_quoted => count += 1,
            _ => {}
        }
    }
    count
}
