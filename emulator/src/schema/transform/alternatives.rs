//! Parses and evaluates the `$OR` alternatives of a property transform.

use serde_json::Value;

use super::evaluate::{Outcome, evaluate};
use super::expression::Expression;
use super::parser::parse;

/// One possible result of a transform.
#[derive(Debug)]
pub(super) struct Alternative {
    expression: Expression,
    /// Whether a string result is a pattern for the stored value rather than the value itself. Guessed from literals.
    pub(super) is_pattern: bool,
}

/// A candidate input for an expression.
pub(super) struct Context<'c> {
    pub(super) value: &'c Value,
    /// Whether the input's schema defines a property.
    pub(super) has_field: &'c dyn Fn(&str) -> bool,
}

/// The result of evaluating an alternative.
#[derive(Debug, Clone, PartialEq)]
pub(super) enum Candidate {
    /// The result is undefined, null or built from missing parts.
    Undefined,
    Value(Value),
    /// A regular expression that the whole stored value matches.
    Pattern(String),
}

impl Alternative {
    /// Parses all alternatives, failing on the first invalid one.
    pub(super) fn all(text: &str) -> Result<Vec<Alternative>, String> {
        let one = |text: &str| {
            let expression = parse(text)?;
            let mut literals = Vec::new();
            expression.literals(&mut literals);
            let is_pattern = literals.into_iter().any(has_regex_syntax);
            Ok(Alternative { expression, is_pattern })
        };
        text.split("$OR").map(one).collect()
    }

    /// Evaluates against the parent object or the root, since published transforms use both.
    ///
    /// The input whose schema defines all referenced properties is used, preferably the parent. If neither does, both
    /// are tried, the parent first.
    pub(super) fn evaluate(&self, parent: &Context<'_>, root: &Context<'_>) -> Result<Candidate, String> {
        let mut input_fields = Vec::new();
        self.expression.input_fields(&mut input_fields);
        let is_selected = |context: &Context<'_>| input_fields.iter().all(|name| (context.has_field)(name));
        let contexts: &[&Context<'_>] = match (is_selected(parent), is_selected(root)) {
            (true, _) => &[parent],
            (false, true) => &[root],
            (false, false) => &[parent, root],
        };

        let mut failure = None;
        for context in contexts {
            match evaluate(&self.expression, context.value) {
                // Ignore a result that was built from missing parts.
                Ok(Outcome { is_partial: true, .. } | Outcome { value: None | Some(Value::Null), .. }) => {}
                Ok(Outcome { value: Some(value), .. }) => {
                    return Ok(match value {
                        Value::String(pattern) if self.is_pattern => Candidate::Pattern(pattern),
                        value => Candidate::Value(value),
                    });
                }
                Err(reason) => failure = Some(reason),
            }
        }
        failure.map_or(Ok(Candidate::Undefined), Err)
    }
}

/// Whether a literal contains regular expression syntax.
fn has_regex_syntax(text: &str) -> bool {
    let has_count = text.split('{').skip(1).any(|rest| rest.starts_with(|character: char| character.is_ascii_digit()));
    let has_class = text.split_once('[').is_some_and(|(_, rest)| rest.contains(']'));
    has_count || has_class || text.contains(".*") || text.contains(".+") || text.starts_with('^')
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn alternatives_yield_values_or_patterns() {
        let root = json!({"Sse": {"Key": "k"}, "Name": "N", "Version": "8.0"});
        let value = |text: &str| Ok(vec![Candidate::Value(json!(text))]);
        for (text, expected) in [
            ("$lowercase(Name)", value("n")),
            ("Sse.Key", value("k")),
            ("Key", value("k")),
            ("$join([\"x\", Key])", value("xk")),
            // Evaluating against the parent would give "x".
            ("$join([\"x\", Sse.Key])", value("xk")),
            ("Missing", Ok(vec![Candidate::Undefined])),
            ("'x' & Missing", Ok(vec![Candidate::Undefined])),
            ("null $OR Name", Ok(vec![Candidate::Undefined, Candidate::Value(json!("N"))])),
            ("$join([Version, \".*\"])", Ok(vec![Candidate::Pattern("8.0.*".to_owned())])),
            ("$number(Name)", Err("$number expects a numeric string".to_owned())),
        ] {
            let parent = Context { value: &root["Sse"], has_field: &|name| name == "Key" };
            let whole = Context { value: &root, has_field: &|name| root.get(name).is_some() };
            let all = Alternative::all(text).unwrap();
            let result: Result<Vec<Candidate>, String> = all.iter().map(|one| one.evaluate(&parent, &whole)).collect();
            assert_eq!(result, expected, "{text}");
        }
    }
}
