//! Repairs sentences from which AWS's tools have dropped a product name.
//!
//! The documentation package leaves two spaces in its place, and the tables restore the name there. They are
//! model-written from a survey of the package schema. With one space, only the grammar shows the loss, and is repaired.

use std::borrow::Cow;

use super::corrections::replace_all;
use super::markdown::map_prose;

/// Gaps that the words around them explain, in any service. These come first.
const PHRASES: &[(&str, &str)] = &[
    ("AWS  ", "AWS KMS "),
    ("Amazon  ", "Amazon SNS "),
    ("End User Messaging  ", "End User Messaging SMS "),
    ("Cloud Control  ", "Cloud Control API "),
    ("the  topic", "the Amazon SNS topic"),
    ("an  REST API", "an Amazon API Gateway REST API"),
    ("(  buckets", "(Amazon S3 buckets"),
    ("  ( Amazon ECR )", " Amazon ECR"),
    (",  SDK", ", an AWS SDK"),
    ("by contacting  .", "by contacting AWS Support."),
    ("In the  and  Regions", "In the AWS GovCloud (US-East) and AWS GovCloud (US-West) Regions"),
    ("`lambda:  :  :", "`arn:aws:lambda:region:account-id:"),
    ("ARN* - `:function:", "ARN* - `account-id:function:"),
];

/// The name that is missing from the other gaps of a service.
const PRODUCTS: &[(&str, &str)] = &[
    ("AWS::CodeStarNotifications", "AWS Chatbot"),
    ("AWS::GreengrassV2", "AWS IoT Greengrass Core"),
    ("AWS::IVS", "Amazon IVS"),
    ("AWS::IVSChat", "Amazon IVS Chat"),
    ("AWS::IoTAnalytics", "AWS IoT Analytics"),
    ("AWS::IoTWireless", "AWS IoT Wireless"),
    ("AWS::LookoutEquipment", "Amazon Lookout for Equipment"),
    ("AWS::SSMIncidents", "AWS Chatbot"),
    ("AWS::SSO", "IAM Identity Center"),
    ("AWS::VerifiedPermissions", "Verified Permissions"),
];

/// The words that a product name can follow. After others, two spaces are a typo.
const BEFORE_PRODUCT: &[&str] =
    &["The", "allows", "an", "and", "are", "as", "by", "in", "or", "specified", "that", "the", "to"];

/// Restores the names in a text of the documentation package. In a schema, two spaces may be a typo.
pub(super) fn fill<'t>(service: &str, text: &'t str) -> Cow<'t, str> {
    if !text.contains("  ") {
        return text.into();
    }
    let text = replace_all(text, PHRASES);
    let Some((_, product)) = PRODUCTS.iter().find(|row| row.0 == service) else { return text };
    let fill_prose = |prose: &str| {
        let mut out = String::with_capacity(prose.len());
        for (index, part) in prose.split("  ").enumerate() {
            if index > 0 {
                let word = out.rsplit([' ', '\n']).next().unwrap_or_default();
                let lacks_subject = word.ends_with(['.', ',']) && part.starts_with(char::is_lowercase);
                let is_gap =
                    (BEFORE_PRODUCT.contains(&word) || lacks_subject) && part.starts_with(|it| !" \n".contains(it));
                out += &if is_gap { format!(" {product} ") } else { "  ".to_owned() };
            }
            out += part;
        }
        out
    };
    map_prose(&text, fill_prose).into()
}

/// Whether the first paragraph lacks a word, as in "the  instance".
pub(super) fn has_gap(text: &str) -> bool {
    let paragraph = text.split("\n\n").next().unwrap_or_default();
    paragraph.match_indices("  ").filter_map(|(at, _)| paragraph.split_at_checked(at)).any(|(before, after)| {
        before.ends_with(char::is_alphabetic) && after.chars().nth(2).is_some_and(char::is_alphabetic)
    })
}

/// Repairs the words that were written for a name that is gone, in clean Markdown.
pub(super) fn close(text: String) -> String {
    if !["an ", "An ", " in](", " with]("].iter().any(|part| text.contains(part)) {
        return text;
    }
    map_prose(&text, |prose| without_dangling_prepositions(&with_right_articles(prose)))
}

/// Turns "an cluster", which was "an Aurora DSQL cluster", into "a cluster".
fn with_right_articles(prose: &str) -> String {
    let mut out = String::with_capacity(prose.len());
    let mut words = prose.split_inclusive(' ').peekable();
    while let Some(word) = words.next() {
        match word.strip_suffix("n ").filter(|start| matches!(start.rsplit('\n').next(), Some("a" | "A"))) {
            Some(start) if words.peek().is_some_and(|next| starts_with_consonant(next)) => out.extend([start, " "]),
            _ => out += word,
        }
    }
    out
}

/// Whether this is a plain word that starts with a consonant's sound, unlike "hour", "mp4", "nginx" and "ssh".
fn starts_with_consonant(word: &str) -> bool {
    let word = word.split(['\n', ' ']).next().unwrap_or_default().trim_end_matches(['.', ',']);
    let is_vowel = |letter: &u8| b"aeiou".contains(letter);
    let is_plain = word.len() > 3 && word.bytes().all(|letter| letter.is_ascii_lowercase());
    is_plain
        && match word.as_bytes() {
            // The names of these letters start with a vowel.
            [b's', b'h' | b't', next, ..] | [b'f' | b'l' | b'm' | b'n' | b'r' | b's', next, ..] => is_vowel(next),
            [b'h' | b'x', ..] | [] => false,
            [first, ..] => !is_vowel(first),
        }
}

/// Cuts the title in `[Policies and permissions in](URL) in the *User Guide*`. The guide has lost the same name, and
/// the plural tells such a title from "Signing in".
fn without_dangling_prepositions(prose: &str) -> String {
    let mut out = String::with_capacity(prose.len());
    for (index, part) in prose.split("](").enumerate() {
        if index > 0 {
            let guide = part.split_once(')').and_then(|(_, after)| after.strip_prefix(" in the *")).unwrap_or_default();
            let title = [" in", " with"].iter().find_map(|word| out.strip_suffix(word)).filter(|it| it.ends_with('s'));
            if let Some(title) =
                title.filter(|_| ["User Guide*", "Developer Guide*"].iter().any(|it| guide.starts_with(it)))
            {
                out.truncate(title.len());
            }
            out += "](";
        }
        out += part;
    }
    out
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn gap_gets_the_product_of_its_service() {
        for (text, expected) in [
            ("Specifies an  key pair.  uses it.", "Specifies an Amazon IVS key pair. Amazon IVS uses it."),
            ("With `A` ,  passes it to  .", "With `A` , Amazon IVS passes it to Amazon IVS ."),
            ("> The  console", "> The Amazon IVS console"),
        ] {
            assert_eq!(fill("AWS::IVS", text), expected);
            assert_eq!(fill("AWS::Zoo", text), text);
        }
        for text in ["One.  Two.", "We use  it.", "One of the  \n  +  A", "`the  key`", "```\n\nthe  key\n```"] {
            assert_eq!(fill("AWS::IVS", text), text);
        }
    }

    #[test]
    fn phrase_takes_precedence_over_the_product() {
        let filled = fill("AWS::CodeStarNotifications", "The ARN of the  topic or  client.");
        assert_eq!(filled, "The ARN of the Amazon SNS topic or AWS Chatbot client.");
        for (gap, _) in PHRASES.iter().filter(|(gap, _)| gap.contains("  ")) {
            let intact = gap.replace("  ", " ");
            assert!(!fill("AWS::Zoo", gap).contains("  "), "{gap}");
            assert_eq!(fill("AWS::Zoo", &format!("{intact}x.  Y")), format!("{intact}x.  Y"));
        }
    }

    #[test]
    fn article_fits_the_word_that_remains() {
        for (text, expected) in [
            ("Specifies an cluster.", "Specifies a cluster."),
            ("One.\nAn static policy of an firewall, too", "One.\nA static policy of a firewall, too"),
        ] {
            assert_eq!(close(text.to_owned()), expected);
        }
        for name in ["hour", "https://a.b", "mp4", "nginx", "sshd", "stdout", "xlarge", "S3 bucket", "item", "`key`"] {
            assert_eq!(close(format!("an {name} ")), format!("an {name} "));
        }
        for text in ["It can delete", "Scan files", "`an cluster `", "```\nan cluster \n```"] {
            assert_eq!(close(text.to_owned()), text);
        }
    }

    #[test]
    fn title_loses_its_last_preposition_only_if_the_guide_lost_its_name() {
        let link = |title: &str, guide: &str| format!("See [{title}](https://a.b) in the *{guide}*.");
        assert_eq!(close(link("Policies in", "User Guide")), link("Policies", "User Guide"));
        assert_eq!(close(link("Large messages with", "Developer Guide")), link("Large messages", "Developer Guide"));
        for text in [link("Signing in", "User Guide"), link("How a user signs in", "IAM User Guide")] {
            assert_eq!(close(text.clone()), text);
        }
    }
}
