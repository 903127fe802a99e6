//! Adapts the description of a resource's property to its getter, which creates nothing.
//!
//! AWS writes for the create operation, as in "The name of the group to create". Only the first sentence changes, and
//! only where it is about the write of this resource: "The role that AWS uses to create backups" is also true of a getter.

use super::describe::first_sentence;

/// The verbs of a write, after "to".
const WRITES: &[&str] = &["create", "update"];

/// These are writes only after "want to", and only in an argument. In "the role to attach the policy to", and in the
/// output "the policies that you want to attach", the clause says what is meant.
const WANTED: &[&str] = &["add", "apply", "attach", "grant", "store"];

/// The words that lead up to the verb, as in "that you want to create" and "to be created".
const LEADS: &[&str] = &["are", "be", "being", "is", "that", "to", "want", "you", "you're"];

/// After one of these words, a write is a purpose or a condition, and the sentence is incomplete without it.
#[rustfmt::skip]
const NEEDS_CLAUSE: &[&str] = &[
    "allowed", "allows", "enables", "from", "how", "if", "not", "required", "use", "used", "uses", "want", "when",
    "whether", "while",
];

/// The longest name of a resource in prose, as in "AWS Cloud9 development environment".
const MAX_NAME_WORDS: usize = 4;

/// Returns the description of an argument. `resource` is the last part of the CloudFormation type.
pub(crate) fn argument(text: &str, resource: &str) -> String {
    // Further sentences are about generated names and replacements, but an argument only selects.
    let sentence = first_sentence(text);
    let words = Vec::from_iter(sentence.split(' '));
    if sentence.starts_with("If ") && write_verb(&words, WANTED).is_some() {
        return "Identifies the resource to look up.".to_owned();
    }
    rewrite(&words, write_clause(&words, WANTED).map(|(head, _)| head), resource)
}

/// Returns the description of an output, or `None` if it needs no change.
pub(crate) fn output(text: &str, resource: &str) -> Option<String> {
    if let Some(rest) = ["Creates ", "Create "].iter().find_map(|verb| text.strip_prefix(verb)) {
        return Some(format!("In the resource, this property creates {rest}"));
    }
    let sentence = first_sentence(text);
    let words = Vec::from_iter(sentence.split(' '));
    // Other clauses say what the value is for, as in "the subnets in which to create network interfaces".
    let is_about_resource = |object: &[&str]| match object {
        [name @ .., last] if ["in", "for"].contains(&bare(last)) => ends_with_name(name, resource),
        name => name.is_empty() || ends_with_name(name, resource),
    };
    let head = write_clause(&words, &[]).and_then(|(head, object)| is_about_resource(object).then_some(head));
    let rewritten = rewrite(&words, head, resource);
    (rewritten != sentence).then(|| rewritten + text.get(sentence.len()..).unwrap_or_default())
}

/// Returns the sentence, which ends after `head` if there is one.
fn rewrite(words: &[&str], head: Option<&[&str]>, resource: &str) -> String {
    match head {
        Some(head) => format!("{}.", without_new(head, resource).trim_end_matches(',')),
        None => without_new(words, resource),
    }
}

/// Returns the index of the first verb for a write that has yet to happen.
fn write_verb(words: &[&str], wanted: &[&str]) -> Option<usize> {
    (2..words.len()).find(|at| match words.get(at - 2..=*at) {
        Some(&[_, "to", verb]) if WRITES.contains(&bare(verb)) => true,
        Some(&["want", "to", verb]) => wanted.contains(&bare(verb)),
        Some(&[_, "be" | "being", verb]) => bare(verb) == "created",
        Some(&["you", "are", verb] | &[_, "you're", verb]) => bare(verb) == "creating",
        _ => false,
    })
}

/// Splits a sentence into the words before its clause about a write, and the words for what that clause writes.
/// The latter are empty if that is the subject of the sentence.
fn write_clause<'w>(words: &'w [&'w str], wanted: &[&str]) -> Option<(&'w [&'w str], &'w [&'w str])> {
    let (before, rest) = words.split_at_checked(write_verb(words, wanted)?)?;
    let is_verb = |word: &&&str| ["or", "update", "updated", "updating", "delete", "deleted"].contains(&bare(word));
    let object = rest.get(1 + rest.iter().skip(1).take_while(is_verb).count()..)?;
    let is_lead = |word: &&str| LEADS.contains(word) || ["will", "should"].contains(word);
    let (head, lead) = before.split_at_checked(before.iter().rposition(|word| !is_lead(word))? + 1)?;

    let (head, object) = match head.iter().rposition(|word| ["where", "which"].contains(word)) {
        Some(at) => {
            let subject = head.get(at + 1..)?;
            let head = match head.get(..=at)? {
                [head @ .., "in" | "for" | "to", "which"] | [head @ .., "where"] => head,
                _ => return None,
            };
            // Otherwise the verb belongs to a later clause.
            let is_passive = rest.first().is_some_and(|verb| bare(verb) == "created");
            if !subject.is_empty() && (!is_passive || subject.len() > MAX_NAME_WORDS + 1) {
                return None;
            }
            (head, if subject.is_empty() { object } else { subject })
        }
        // In "the time that a snapshot will be created", the clause starts before its subject.
        None if lead.first().is_some_and(|word| ["will", "should", "is", "are"].contains(word)) => return None,
        None => (head, object),
    };
    let needs_clause = head.iter().any(|word| NEEDS_CLAUSE.contains(&bare(word).to_ascii_lowercase().as_str()))
        || head.last().is_some_and(|word| word.starts_with("permission"));
    // The cut must not be inside code, a link or parentheses.
    let count = |mark: char| head.iter().map(|word| word.matches(mark).count()).sum::<usize>();
    let is_closed = count('`').is_multiple_of(2) && count('[') == count(']') && count('(') == count(')');
    (head.len() > 1 && !needs_clause && is_closed).then_some((head, object))
}

/// Joins the words, with "of the view" for "of the new view" if the resource is a view.
fn without_new(words: &[&str], resource: &str) -> String {
    let mut kept = Vec::with_capacity(words.len());
    let mut rest = words;
    while let [word, following @ ..] = rest {
        kept.push(*word);
        rest = following;
        let name = match following {
            ["the", "new", "or", "updated" | "modified", name @ ..]
            | ["the", "newly", "created", name @ ..]
            | ["the", "to-be-updated", name @ ..]
            | ["the" | "a" | "your", "new", name @ ..] => name,
            _ => continue,
        };
        let is_resource = (1..=name.len()).take(MAX_NAME_WORDS).any(|end| {
            let (name, after) = name.split_at(end);
            // A "new queue entry" is not the queue.
            let is_whole = after.first().is_none_or(|next| ["for", "in", "resource"].contains(&bare(next)));
            ends_with_name(name, resource) && (is_whole || name.last().is_some_and(|last| last.ends_with(',')))
        });
        if is_resource && ["about", "by", "for", "of", "to", "with"].contains(word) {
            kept.push("the");
            rest = name;
        }
    }
    kept.join(" ")
}

/// Whether the words are a name such as "the app client" for the resource `UserPoolClient`.
fn ends_with_name(words: &[&str], resource: &str) -> bool {
    let [others @ .., last] = words else { return false };
    let last = bare(last).to_ascii_lowercase();
    let is_name =
        others.len() <= MAX_NAME_WORDS && !others.iter().any(|word| ["for", "in", "of", "on", "with"].contains(word));
    is_name && (last == "resource" || (last.len() > 1 && resource.to_ascii_lowercase().ends_with(&last)))
}

fn bare(word: &str) -> &str {
    word.trim_matches(['.', ',', '`'])
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn clause_about_the_write_of_the_resource_is_cut() {
        for (text, expected) in [
            ("The name of the table to create.", "The name of the table."),
            ("The name of the new table to be created or updated.", "The name of the table."),
            ("The table that you want to create, update, or delete.", "The table."),
            ("A name for the table that you're creating", "A name for the table."),
            ("A summary of the table being created.", "A summary of the table."),
            ("The ID of the account where you want to create a new table.", "The ID of the account."),
            ("The ID of the zone in which the table is to be created.", "The ID of the zone."),
            ("The name of the keyspace to create the table in.", "The name of the keyspace."),
            ("The ARN of the new or updated table.", "The ARN of the table."),
            ("Tags to add to a new table resource.", "Tags to add to the table resource."),
        ] {
            assert_eq!(argument(&format!("{text}\n\nMore."), "GlobalTable"), expected);
            let kept = output(&format!("{text}\n\nThe new table."), "GlobalTable");
            assert_eq!(kept, Some(format!("{expected}\n\nThe new table.")));
        }
    }

    #[test]
    fn other_sentences_about_creating_stay() {
        for text in [
            "The role that AWS uses to create the table.",
            "The role with permissions to create a table.",
            "The snapshot from which to create the table.",
            "Specifies whether to create the table.",
            "The indexes that you want AWS to create.",
            "The daily time that a table will be created.",
            "The ID that AWS assigns when the table is created.",
            "The name of the role to attach the table to.",
            "The name of [the table to create](https://a.b).",
            "The ARN of the new replica.",
            "The timeout of a new table scan.",
            "Whether an edit triggers a new table.",
            "Created by AWS.",
            "to create",
            "",
        ] {
            assert_eq!((argument(text, "Table").as_str(), output(text, "Table")), (text, None));
        }
    }

    #[test]
    fn only_an_argument_loses_a_clause_about_something_else() {
        for clause in ["in which to create network interfaces", "to which you want to add the table"] {
            let text = format!("The ID of the subnet {clause}.");
            assert_eq!((argument(&text, "Table").as_str(), output(&text, "Table")), ("The ID of the subnet.", None));
        }
    }

    #[test]
    fn sentence_that_starts_with_the_write_is_reworded() {
        let expected = "In the resource, this property creates or updates a policy.";
        assert_eq!(output("Creates or updates a policy.", "Table").as_deref(), Some(expected));
        assert_eq!(argument("If you are creating one, its name.", "Table"), "Identifies the resource to look up.");
        assert_eq!(argument("If it has one, its name.", "Table"), "If it has one, its name.");
    }
}
