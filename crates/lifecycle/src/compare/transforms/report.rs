//! Warnings about property transforms that were skipped.

use metadata::view::Resource;

use crate::model::marks::Rule;

const MAX_QUOTED_CHARS: usize = 120;

/// Returns a warning for each rule that failed to parse, to be shown once per process.
pub(crate) fn unreadable(resource: Resource, rules: impl IntoIterator<Item = Rule>) -> Vec<String> {
    rules.into_iter().map(|rule| warning(resource.cfn_type(), rule)).collect()
}

/// Returns the warning for an exhausted budget.
pub(crate) fn ended(resource: Resource) -> String {
    format!(
        "{}: the inputs are too large to evaluate all property transforms; the diff may show spurious changes",
        resource.cfn_type()
    )
}

fn warning(cfn_type: &str, rule: Rule) -> String {
    let expression: String = rule.expression.chars().take(MAX_QUOTED_CHARS).collect();
    format!("{cfn_type}: ignoring the property transform for {}, which cannot be parsed: {expression}", rule.path)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn long_expressions_are_truncated() {
        let model = metadata::model::Resource {
            cfn_type: "AWS::Test::Told".to_owned(),
            ..metadata::model::Resource::default()
        };
        let resource: Resource = metadata::encode(&model).expect("a well-formed model").leak().into();
        let long: &'static str = "é".repeat(200).leak();
        let rules = || [Rule { path: "a/*/b", expression: "$(" }, Rule { path: "c", expression: long }];
        let expected = [
            "AWS::Test::Told: ignoring the property transform for a/*/b, which cannot be parsed: $(".to_owned(),
            format!(
                "AWS::Test::Told: ignoring the property transform for c, which cannot be parsed: {}",
                "é".repeat(MAX_QUOTED_CHARS)
            ),
        ];
        assert_eq!(unreadable(resource, rules()), expected);
    }
}
