//! Normalizes AWS's descriptions to Markdown that is safe in SDK comments.
//!
//! The input is irregular Markdown, HTML, or plain text with `+` lists and double backticks. Code keeps its case, and
//! [`clean`] is idempotent.
//!
//! SDK generators put descriptions into comments, so these sequences are broken up:
//!
//! | Sequence | Reason |
//! |---|---|
//! | `*/`, `"""` | Ends a comment or a docstring |
//! | `\u` without four hex digits, or for `*`, `/` or `\` | javac decodes escapes in comments |
//! | `{{%` | Starts a shortcode of Pulumi's generators |
//!
//! In the second case, an invisible U+2060 follows the backslash. Other escapes stay, so that patterns can be copied.

mod emphasis;
mod html;
mod inline;
mod lines;

use std::borrow::Cow;

/// Nested markup needs another round. Real descriptions need at most two.
const MAX_ROUNDS: usize = 8;

/// Returns the description as trimmed Markdown.
pub(crate) fn clean(text: &str) -> String {
    let mut text = normalize_characters(text).into_owned();
    for _ in 0..MAX_ROUNDS {
        let next = round(&text);
        if next == text {
            break;
        }
        text = next;
    }
    separate_escapes(text)
}

/// Applies `edit` to each run of text outside code spans and fenced code.
pub(super) fn map_prose(text: &str, edit: impl Fn(&str) -> String) -> String {
    let mut out = String::with_capacity(text.len());
    for (index, block) in text.split_inclusive("```").enumerate() {
        if index % 2 == 1 {
            out += block;
            continue;
        }
        for span in inline::code_spans(block) {
            out += &if span.is_code { Cow::Borrowed(span.text) } else { edit(span.text).into() };
        }
    }
    out
}

/// Puts an invisible word joiner into the sequences that an SDK's toolchain would interpret inside a comment.
///
/// javac decodes `\u` there, and rejects it without four hex digits. Harmless escapes stay, so that patterns can be
/// copied. Pulumi's generators read `{{%` as the start of a shortcode.
pub(super) fn separate_escapes(text: String) -> String {
    if !text.contains("\\u") && !text.contains("{{%") {
        return text;
    }
    let mut parts = text.split("\\u");
    let mut out = parts.next().unwrap_or_default().to_owned();
    for part in parts {
        let digits = part.get(..4).filter(|digits| digits.bytes().all(|digit| digit.is_ascii_hexdigit()));
        // An escaped `*` or `/` could end the comment, and an escaped backslash could start another escape.
        let is_harmless =
            digits.is_some_and(|digits| !matches!(u8::from_str_radix(digits, 16), Ok(b'*' | b'/' | b'\\')));
        out.push_str(if is_harmless { "\\u" } else { "\\\u{2060}u" });
        out.push_str(part);
    }
    out.replace("{{%", "{{\u{2060}%")
}

/// Normalizes quotes and whitespace, and drops invisible characters.
fn normalize_characters(text: &str) -> Cow<'_, str> {
    let is_plain = |character: char| character == '\n' || (' '..='\u{7e}').contains(&character);
    if text.chars().all(is_plain) {
        return Cow::Borrowed(text);
    }
    let replaced = text.replace("\r\n", "\n").chars().filter_map(normalize_character).collect();
    Cow::Owned(replaced)
}

fn normalize_character(character: char) -> Option<char> {
    match character {
        '\u{201c}' | '\u{201d}' | '\u{201e}' | '\u{201f}' => Some('"'),
        '\u{2018}' | '\u{2019}' | '\u{201a}' | '\u{201b}' => Some('\''),
        '\u{2028}' | '\u{2029}' | '\r' => Some('\n'),
        '\u{a0}' | '\u{2007}' | '\u{202f}' | '\t' => Some(' '),
        '\u{200b}'..='\u{200f}' | '\u{202a}'..='\u{202e}' | '\u{2060}'..='\u{2069}' | '\u{feff}' => None,
        '\n' => Some('\n'),
        control if control.is_control() => None,
        other => Some(other),
    }
}

/// Runs one cleaning pass. Fenced code is only trimmed and made safe for comments.
fn round(text: &str) -> String {
    let mut out = String::with_capacity(text.len() + 16);
    let mut prose = String::new();
    let mut in_code = false;
    for line in text.lines() {
        let is_fence = is_fence(line);
        if is_fence && !in_code {
            flush(&mut prose, &mut out);
        }
        if is_fence || in_code {
            out.push_str(&line.trim_end().replace("*/", "* /").replace("\"\"\"", "\"\" \""));
            out.push('\n');
        } else {
            prose.push_str(line);
            prose.push('\n');
        }
        in_code ^= is_fence;
    }
    if in_code {
        out.push_str("```\n");
    }
    flush(&mut prose, &mut out);
    out.trim().to_owned()
}

/// Whether a line begins or ends fenced code.
fn is_fence(line: &str) -> bool {
    line.trim_start().strip_prefix("```").is_some_and(|rest| !rest.contains('`'))
}

fn flush(prose: &mut String, out: &mut String) {
    if prose.trim().is_empty() {
        if !prose.is_empty() && !out.is_empty() {
            out.push('\n');
        }
        prose.clear();
        return;
    }
    let ends_blank = prose.ends_with("\n\n");
    let text = lines::tidy(&inline::tidy(&html::to_markdown(&inline::without_stray_backticks(prose))));
    out.push_str(if prose.starts_with('\n') && !out.is_empty() { "\n" } else { "" });
    out.push_str(&text);
    out.push_str(if ends_blank { "\n\n" } else { "\n" });
    prose.clear();
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    #[track_caller]
    fn check(text: &str, expected: &str) {
        assert_eq!(clean(text), expected, "{text:?}");
        assert_eq!(clean(expected), expected, "a second time: {text:?}");
    }

    #[test]
    fn docs_have_no_curly_quotes() {
        check("\u{201c}Not Before\" don\u{2019}t", "\"Not Before\" don't");
        check("If you do\u{2028} not", "If you do\n\nnot");
        check("Route\u{a0}53\u{200b}", "Route 53");
    }

    #[test]
    fn html_becomes_markdown() {
        check("<p>One\n            two.</p>\n  <p>Three.</p>", "One two.\n\nThree.");
        check("Use <code>ABC</code> or <i>def</i>, <b>never</b> both.", "Use `ABC` or *def*, **never** both.");
        check("<ul><li><p>One</p></li><li>Two</li></ul>", "- One\n- Two");
        check("<p>See <a href=\"https://a.b/c\">the\n page</a>.</p>", "See [the page](https://a.b/c).");
        check("<code> <a href=\"https://a.b/c\">Rule</a> </code>", "[`Rule`](https://a.b/c)");
        check("<p>A.</p> <note> <p>B.</p> </note>", "A.\n\n**Note:** B.");
        check("<important>C.</important>", "**Important:** C.");
        check("1 &lt; 2 &amp; &quot;x&quot;&nbsp;y", "1 < 2 & \"x\" y");
        check("arn:aws:<region>:x and `arn:<region>`", "arn:aws:`<region>`:x and `arn:<region>`");
        check("a < b > c, <https://a.b>", "a < b > c, <https://a.b>");
    }

    #[test]
    fn spacing_is_normalized() {
        check("See [A](https://a.b/c) .", "See [A](https://a.b/c).");
        check("Use `A` , `B` , or `C` .", "Use `A`, `B`, or `C`.");
        check("the *Guide* . More", "the *Guide*. More");
        check("a ( `b` ) c", "a (`b`) c");
        check("a (`b` ), or (`c` ).", "a (`b`), or (`c`).");
        check("Use ``aws:`` or `` x ``.", "Use `aws:` or `x`.");
        check("the `[Ref](https://a.b/c)` function", "the [`Ref`](https://a.b/c) function");
        check("your AWS account .", "your AWS account.");
        check("AWS Region . Each", "AWS Region. Each");
        check("In Lambda , the limit", "In Lambda, the limit");
        check("one of - _ . / or , and a-z . A-Z", "one of - _ . / or , and a-z . A-Z");
        check("a period such as . or _", "a period such as . or _");
        check("ends with .tf or .txt", "ends with .tf or .txt");
    }

    #[test]
    fn lists_and_paragraphs_are_normalized() {
        check("One of:\n  +  A\n  +  B\n  \n  Then.", "One of:\n\n- A\n- B\n\nThen.");
        check("A.\n B.", "A.\n\nB.");
        check("A. \n\n\n\nB.  ", "A.\n\nB.");
        check("One of:\n- A\n  - B\n- C", "One of:\n\n- A\n  - B\n- C");
        check("> Note\n> \n> - A", "> Note\n>\n> - A");
    }

    #[test]
    fn links_are_absolute_or_plain() {
        check("see [A](/AmazonS3/latest/a.html)", "see [A](https://docs.aws.amazon.com/AmazonS3/latest/a.html)");
        check("see [A](./a.html) and [B](#b)", "see A and B");
        check("`[a](b)?`", "`[a](b)?`");
        check("[A](https://docs.aws.amazon.com//RDS/a.html)", "[A](https://docs.aws.amazon.com/RDS/a.html)");
    }

    #[test]
    fn link_to_another_site_loses_the_prefix_of_aws() {
        for target in
            ["https://docs.aws.amazon.com/http://a.b/c", "https://docs.aws.amazon.com/ http://a.b/c ", "/http://a.b/c"]
        {
            check(&format!("[A]({target})"), "[A](http://a.b/c)");
        }
        let query = "[A](https://docs.aws.amazon.com/go?to=https://a.b/c)";
        check(query, query);
        check("see [](https://a.b/c).", "see [https://a.b/c](https://a.b/c).");
    }

    #[test]
    fn code_loses_emphasis_but_not_wildcards() {
        check("`arn: *partition* :s3::: *bucket name* / *key*`", "`arn:partition:s3:::bucket name/key`");
        check("`*base* -- *zone* --x-s3`", "`base--zone--x-s3`");
        check("`openssl crl -in *path* -noout`", "`openssl crl -in path -noout`");
        check("`id = *value*`", "`id = value`");
        check("`region: *id* :map/Example*`", "`region:id:map/Example*`");
        for wildcards in ["`*prod*`", "`cron(0 * * * ? *)`", "`*.html *.css`", "`a *b *c`", "`s3:*Object* x`"] {
            check(wildcards, wildcards);
        }
    }

    #[test]
    fn note_within_a_line_starts_a_paragraph() {
        check("> One. > Two. > - Three", "> One.\n\n> Two.\n\n> - Three");
        check("PENDING > ACTIVE, and `a. > b`", "PENDING > ACTIVE, and `a. > b`");
    }

    #[test]
    fn comment_blocks_cannot_end_early() {
        check("no \"*/\" here", "no \"*&#47;\" here");
        check("matches `^a*/[0-9]+$` only", "matches `^a*`/`[0-9]+$` only");
        check("except \"/\", \"\"\", or \"@\"", "except \"/\", `\"`, or \"@\"");
    }

    #[test]
    fn escapes_in_comments_stay_text() {
        for (text, expected) in [
            (r"as in \u or C:\users\u00e", r"as in \~u or C:\~users\~u00e"),
            (r"\u002a\u002F \u005Cu \u+123 \u123é", r"\~u002a\~u002F \~u005Cu \~u+123 \~u123é"),
            (r"`[\u0020-\uD7FF]`", r"`[\u0020-\uD7FF]`"),
            ("```\n\\u\n```", "```\n\\~u\n```"),
            ("{{% examples %}}\u{202e}", "{{~% examples %}}"),
        ] {
            check(text, &expected.replace('~', "\u{2060}"));
        }
    }

    #[test]
    fn docs_keep_the_case_of_policy_keys() {
        let policy = "{\"Version\": \"2012-10-17\", \"Statement\": [{\"Effect\": \"Allow\"}]}";
        check(&format!("For example `{policy}`."), &format!("For example `{policy}`."));
        let fenced = format!("For example:\n\n```json\n{policy}\n  \"Sid\": \"1\"\n```\n\nThat is all.");
        check(&fenced, &fenced);
        check("```\n{ \"A\": 1\n", "```\n{ \"A\": 1\n```");
    }

    /// A naive search from every delimiter would be quadratic on these inputs.
    #[test]
    fn long_input_takes_linear_time() {
        let code = "`a` ".repeat(200_000);
        check(&format!("{code}."), &format!("{code}.").replace(" .", "."));
        check(&"<d> ".repeat(50_000), "`<d>` ".repeat(50_000).trim_end());
        check(&"<a ".repeat(200_000), "<a ".repeat(200_000).trim_end());
        check(&format!("&{}lt;", "amp;".repeat(200_000)), "<");
        let links = format!("{}{}", "[a ".repeat(100_000), "](b) ".repeat(100_000));
        assert_eq!(clean(&links), format!("{}{}", "a ".repeat(100_000), " ".repeat(100_000)).trim());
    }

    proptest! {
        #[test]
        fn cleaning_is_idempotent(
            parts in prop::collection::vec(
                prop::sample::select(vec![
                    "a", "B", " ", "  ", "\n", "\n\n", "`", "``", "```", "<p>", "</p>", "<code>", "</code>", "<li>", "<",
                    ">", "&amp;", "&lt;", "lt;", "&", "[", "](", "/x)", ")", "https://a", "*", "/", "\"", "\"\"", ".", ",",
                    "- ", "+ ", "> ", "<a href=\"b\">", "</a>", "<x>", "<note>", "|", "(", "#", "<b>", "</b>",
                ]),
                0..24,
            )
        ) {
            let once = clean(&parts.concat());
            prop_assert_eq!(clean(&once), once);
        }
    }
}
