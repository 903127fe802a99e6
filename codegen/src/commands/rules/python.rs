//! Reads what a rule's Python module declares. The module is never run; its string literals suffice.

/// The declarations of a rule that applies a data file to resources.
#[derive(Debug, Default, PartialEq, Eq)]
pub struct Declaration {
    pub name: String,
    pub title: String,
    /// Where it applies, such as `AWS::IAM::Role/Policies/*/PolicyDocument`.
    pub locations: Vec<String>,
    /// The names of the data files that it loads.
    pub files: Vec<String>,
    /// Whether it has a list for each region.
    pub is_regional: bool,
    /// Whether its own code can skip or alter the findings of its schema.
    pub has_code: bool,
}

/// A string literal, joined with those that follow it directly.
struct Literal {
    /// The code since the previous literal, without comments.
    before: String,
    text: String,
}

/// Returns `None` unless the module has a rule with a data file and a location.
pub fn declaration(source: &str) -> Option<Declaration> {
    let mut found = Declaration {
        is_regional: source.contains("(CfnLintJsonSchemaRegional)"),
        has_code: source.contains("def validate(") || source.contains("def _iter_errors("),
        ..Declaration::default()
    };
    for Literal { before, text } in literals(source) {
        let assigned = before.trim_end_matches(|c: char| c == '(' || c.is_whitespace()).strip_suffix('=');
        match assigned.and_then(|code| code.split_whitespace().next_back()) {
            Some("id") if found.name.is_empty() => found.name = text,
            Some("shortdesc") if found.title.is_empty() => found.title = text,
            _ if text.ends_with(".json") && !text.contains('/') => found.files.push(text),
            _ => found.locations.extend(location(&text)),
        }
    }
    found.locations.sort();
    found.locations.dedup();
    let is_named = !found.name.is_empty() && found.name.chars().all(|c| c.is_ascii_alphanumeric());
    (is_named && !found.files.is_empty() && !found.locations.is_empty()).then_some(found)
}

/// Cloud Control has no `AWS::Serverless` types.
fn location(keyword: &str) -> Option<String> {
    let (cfn_type, path) = keyword.strip_prefix("Resources/")?.split_once("/Properties")?;
    let is_type = cfn_type.contains("::") && !cfn_type.starts_with("AWS::Serverless::");
    (is_type && !keyword.contains(char::is_whitespace)).then(|| format!("{cfn_type}{path}"))
}

fn literals(source: &str) -> Vec<Literal> {
    let mut found: Vec<Literal> = Vec::new();
    let mut before = String::new();
    let mut rest = source;
    while let Some(start) = rest.find(['"', '\'', '#']) {
        let (code, tail) = rest.split_at(start);
        before.push_str(code);
        let Some(quote) = ["\"\"\"", "'''", "\"", "'"].into_iter().find(|quote| tail.starts_with(quote)) else {
            rest = tail.find('\n').map_or("", |end| &tail[end..]);
            continue;
        };
        let body = &tail[quote.len()..];
        let mut is_escaped = false;
        let end = body.char_indices().find(|(at, c)| {
            let is_end = !is_escaped && body[*at..].starts_with(quote);
            is_escaped = !is_escaped && *c == '\\';
            is_end
        });
        let Some((end, _)) = end else { break };
        let code = std::mem::take(&mut before);
        match found.last_mut().filter(|_| code.trim().is_empty()) {
            Some(last) => last.text.push_str(&body[..end]),
            None => found.push(Literal { before: code, text: body[..end].to_owned() }),
        }
        rest = &body[end + quote.len()..];
    }
    found
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn literals_declare_a_rule() {
        let source = r#""""It's a rule."""
class Cage(CfnLintJsonSchema):
    id = "E1"  # don't
    shortdesc = (
        "A \"cage\" "
        'has bars'
    )
    def __init__(self):
        super().__init__(
            keywords=[
                "Resources/AWS::Zoo::Cage/Properties",
                # "Resources/AWS::Zoo::Cage/Properties/Door",
                ("Resources/AWS::Zoo::Park"
                 "/Properties/Cages/*"),
                "Resources/AWS::Serverless::Cage/Properties",
            ],
            schema_details=SchemaDetails(module=aws_zoo_cage, filename="bars.json"),
        )
"#;

        let expected = Declaration {
            name: "E1".to_owned(),
            title: r#"A \"cage\" has bars"#.to_owned(),
            locations: vec!["AWS::Zoo::Cage".to_owned(), "AWS::Zoo::Park/Cages/*".to_owned()],
            files: vec!["bars.json".to_owned()],
            ..Declaration::default()
        };
        assert_eq!(declaration(source), Some(expected));

        assert_eq!(declaration(&source.replace("bars.json", "bars")), None);
        assert_eq!(declaration("id = \"E1"), None);
    }
}
