//! Splits a `propertyTransform` at `$OR`, a CloudFormation extension to JSONata.

use std::borrow::Cow;

/// One of the expressions that a `propertyTransform` joins.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Alternative<'e> {
    /// The expression, with `\/` in string literals replaced by `/`.
    pub text: Cow<'e, str>,
    /// The expression without the contents of string and regex literals.
    code: String,
    /// The names in `code`, in order.
    words: Vec<String>,
}

impl<'e> Alternative<'e> {
    /// Finishes an alternative and resets `code` and `escaped`.
    fn of(source: &'e str, code: &mut String, escaped: &mut bool) -> Self {
        let text = source.trim();
        let text = if std::mem::take(escaped) { Cow::Owned(unescaped(text)) } else { Cow::Borrowed(text) };
        let words = code.split(|character| !is_name_char(character)).filter(|word| !word.is_empty());
        Self { text, words: words.map(str::to_owned).collect(), code: std::mem::take(code) }
    }

    /// Whether the expression may read this property: its name occurs outside literals, ignoring case.
    pub(crate) fn reads(&self, name: &str) -> bool {
        self.spelling(name).is_some()
    }

    /// Returns the expression's spelling of a property name. Some rules write `KmsKeyId` for `KMSKeyId`.
    pub(crate) fn spelling(&self, name: &str) -> Option<&str> {
        if name.bytes().all(|byte| byte.is_ascii_alphanumeric()) || name.chars().all(is_name_char) {
            return closest(name, self.words.iter().map(String::as_str).filter(|word| word.eq_ignore_ascii_case(name)));
        }

        // A map's key, such as `a-b`, can span several words.
        let (all, wanted) = (self.code.to_ascii_lowercase(), name.to_ascii_lowercase());
        // ASCII lowercasing preserves byte offsets.
        let found = all.match_indices(&wanted).filter_map(|(start, _)| {
            let (before, rest) = self.code.split_at_checked(start)?;
            let (spelled, after) = rest.split_at_checked(name.len())?;
            (!before.ends_with(is_name_char) && !after.starts_with(is_name_char)).then_some(spelled)
        });
        closest(name, found)
    }
}

fn is_name_char(character: char) -> bool {
    character.is_alphanumeric() || character == '_' || character == '$'
}

/// The exact spelling if there is one, and otherwise the first.
fn closest<'s>(name: &str, spellings: impl Iterator<Item = &'s str>) -> Option<&'s str> {
    spellings.min_by_key(|spelled| *spelled != name)
}

/// The alternatives of an expression, in order.
pub fn alternatives(expression: &str) -> Vec<Alternative<'_>> {
    let mut found = Vec::new();
    let (mut start, mut code, mut escaped) = (0, String::new(), false);
    let mut rest = expression.char_indices().peekable();
    while let Some((index, character)) = rest.next() {
        let is_regex = character == '/' && expects_operand(&code);
        if matches!(character, '"' | '\'') || is_regex {
            code.push(character);
            while let Some((_, inner)) = rest.next() {
                if inner == '\\' {
                    let next = rest.next();
                    escaped |= !is_regex && matches!(next, Some((_, '/')));
                } else if inner == character {
                    break;
                }
            }
            code.push(character);
        } else if expression[index..].starts_with(OR) {
            found.push(Alternative::of(&expression[start..index], &mut code, &mut escaped));
            start = index + OR.len();
            // Skip the rest of `$OR`.
            rest.nth(OR.len() - 2);
        } else {
            code.push(character);
        }
    }
    found.push(Alternative::of(&expression[start..], &mut code, &mut escaped));
    found
}

const OR: &str = "$OR";

/// Whether a `/` here starts a regular expression rather than a division.
fn expects_operand(before: &str) -> bool {
    before.trim_end().chars().next_back().is_none_or(|last| "(,[{=:?!&|~;<>+-*%".contains(last))
}

/// Replaces `\/` with `/` in string literals.
fn unescaped(text: &str) -> String {
    let mut plain = String::with_capacity(text.len());
    let mut quote = None;
    let mut characters = text.chars().peekable();
    while let Some(character) = characters.next() {
        match (quote, character) {
            (Some(_), '\\') => match characters.next() {
                Some('/') => plain.push('/'),
                Some(other) => plain.extend(['\\', other]),
                None => plain.push('\\'),
            },
            (Some(open), _) => {
                quote = (open != character).then_some(open);
                plain.push(character);
            }
            (None, _) => {
                quote = matches!(character, '"' | '\'').then_some(character);
                plain.push(character);
            }
        }
    }
    plain
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn expressions_are_split_outside_literals() {
        check("$lowercase(Name)", &["$lowercase(Name)"]);
        check("A $OR B", &["A", "B"]);
        check("A$OR\n B  $OR C", &["A", "B", "C"]);
        check("$split(A, \" $OR \")[0] $OR A", &["$split(A, \" $OR \")[0]", "A"]);
        check("$split(A, ' $OR ')[0]", &["$split(A, ' $OR ')[0]"]);
        check("$replace(A, /\" $OR /, '') $OR A", &["$replace(A, /\" $OR /, '')", "A"]);
        check("$split(A, \"\\\" $OR \")", &["$split(A, \"\\\" $OR \")"]);
        check("A / B $OR C / D", &["A / B", "C / D"]);
        check("$floor(A/16) $OR B/2", &["$floor(A/16)", "B/2"]);
        // Slashes are unescaped in strings but not in regular expressions.
        check("$join([\"a\\/b\\\\\", A])", &["$join([\"a/b\\\\\", A])"]);
        check("$replace(A, /a\\/b/, \"\\/\")", &["$replace(A, /a\\/b/, \"/\")"]);
        check("", &[""]);
        check("\"open $OR A", &["\"open $OR A"]);
        check("é $OR ü", &["é", "ü"]);

        #[track_caller]
        fn check(expression: &str, expected: &[&str]) {
            let found: Vec<_> = alternatives(expression).into_iter().map(|alternative| alternative.text).collect();
            assert_eq!(found, expected, "{expression}");
        }
    }

    #[test]
    fn names_are_read_outside_of_quotes() {
        let reads = |expression: &str, name: &str| alternatives(expression)[0].reads(name);
        assert!(reads("$lowercase(Name)", "Name"));
        assert!(reads("Source.Owner=\"x\" ? A : B", "Owner"));
        assert!(!reads("$lowercase(FunctionName)", "Name"));
        assert!(!reads("\"Domain\"", "Domain"));
        assert!(!reads("$match(A, /Domain/)", "Domain"));
        assert!(!reads("$Domain", "Domain"));
        assert!(!reads("A", ""));
        let spelling =
            |expression: &'static str, name: &str| alternatives(expression)[0].spelling(name).map(str::to_owned);
        assert_eq!(spelling("$join([\"a\", KmsKeyId])", "KMSKeyId").as_deref(), Some("KmsKeyId"));
        assert_eq!(spelling("KmsKeyId & KMSKeyId", "KMSKeyId").as_deref(), Some("KMSKeyId"));
        assert_eq!(spelling("é.Name", "name").as_deref(), Some("Name"));
        assert_eq!(spelling("KmsKeyId & kmskeyid", "KMSKeyId").as_deref(), Some("KmsKeyId"));
        assert_eq!(spelling("`A-b` & `a-b`", "a-b").as_deref(), Some("a-b"));
        assert_eq!(spelling("`xa-b` & `A-b`", "a-b").as_deref(), Some("A-b"));
        assert_eq!(spelling("a & b", "a-b"), None);
    }
}
