//! JSONata string functions.

use serde_json::{Value, json};

use super::Arguments;
use crate::schema::transform::operand::{Evaluated, Operand, number};
use crate::schema::transform::regex::{Match, Regex};

/// The default limit of `$match` and `$replace`, and the maximum number of regular expression matches in `$split`.
const MAX_MATCHES: usize = 10_000;

/// Calls a string function. `regex` is its second argument if that is a regular expression.
pub(super) fn call<'e>(arguments: &Arguments<'_, 'e>, text: &str, regex: Option<&Regex>) -> Evaluated<'e> {
    match arguments.name {
        "lowercase" => arguments.allocate(text.to_lowercase()),
        "uppercase" => arguments.allocate(text.to_uppercase()),
        "trim" => arguments.allocate(text.split_whitespace().collect::<Vec<_>>().join(" ")),
        "substring" => {
            let characters: Vec<char> = text.chars().collect();
            let start = number(&arguments.get(1))?.unwrap_or_default();
            let start = if start < 0.0 { (characters.len() as f64 + start).max(0.0) } else { start } as usize;
            let length = number(&arguments.get(2))?.map_or(characters.len(), |length| length.max(0.0) as usize);
            arguments.allocate(characters.iter().skip(start).take(length).collect())
        }
        "substringAfter" | "substringBefore" => {
            let Some(mark) = arguments.text(1)? else { return Ok(Operand::Undefined) };
            let parts = text.split_once(&*mark);
            let part = parts.map(|(before, after)| if arguments.name == "substringAfter" { after } else { before });
            arguments.allocate(part.unwrap_or(text).to_owned())
        }
        "pad" => pad(arguments, text),
        "contains" => {
            let is_present = match regex {
                Some(regex) => regex.find(&text.chars().collect::<Vec<_>>(), 0)?.is_some(),
                None => arguments.text(1)?.is_some_and(|part| text.contains(&*part)),
            };
            Ok(Value::Bool(is_present).into())
        }
        "split" => split(arguments, text, regex),
        "match" => {
            let regex = regex.ok_or("$match expects a regular expression")?;
            matches(arguments, text, regex)
        }
        "replace" => replace(arguments, text, regex),
        name => Err(format!("unknown function ${name}")),
    }
}

pub(super) fn join<'e>(arguments: &Arguments<'_, 'e>) -> Evaluated<'e> {
    let Operand::Data(_) = arguments.get(0) else { return Ok(Operand::Undefined) };
    let separator = arguments.text(1)?.unwrap_or_default();
    let items = arguments.get(0).items();
    let strings: Option<Vec<&str>> = items.iter().map(|item| item.data()?.as_str()).collect();
    arguments.allocate(strings.ok_or("$join expects strings")?.join(&separator))
}

fn pad<'e>(arguments: &Arguments<'_, 'e>, text: &str) -> Evaluated<'e> {
    let Some(width) = number(&arguments.get(1))? else { return arguments.allocate(text.to_owned()) };
    let filling = arguments.text(2)?.filter(|filling| !filling.is_empty()).unwrap_or_else(|| " ".to_owned());
    let missing = (width.abs() as usize).saturating_sub(text.chars().count());
    arguments.evaluation.charge(missing)?;
    let filling: String = filling.chars().cycle().take(missing).collect();
    arguments.allocate(if width < 0.0 { filling + text } else { text.to_owned() + &filling })
}

fn split<'e>(arguments: &Arguments<'_, 'e>, text: &str, regex: Option<&Regex>) -> Evaluated<'e> {
    let parts: Vec<String> = match (regex, arguments.text(1)?) {
        (Some(regex), _) => {
            let characters: Vec<char> = text.chars().collect();
            let (mut parts, mut from) = (Vec::new(), 0);
            for found in find_all(regex, &characters, MAX_MATCHES)? {
                parts.push(part(&characters, from, found.start));
                from = found.end;
            }
            parts.push(part(&characters, from, characters.len()));
            parts
        }
        (None, None) => return Ok(Operand::Undefined),
        (None, Some(separator)) if separator.is_empty() => text.chars().map(String::from).collect(),
        (None, Some(separator)) => text.split(&*separator).map(str::to_owned).collect(),
    };
    let limit = arguments.count(2)?.unwrap_or(parts.len());
    let parts: Vec<Value> = parts.into_iter().take(limit).map(Value::String).collect();
    arguments.evaluation.charge(text.len() + parts.len())?;
    Ok(Value::Array(parts).into())
}

fn matches<'e>(arguments: &Arguments<'_, 'e>, text: &str, regex: &Regex) -> Evaluated<'e> {
    let characters: Vec<char> = text.chars().collect();
    let limit = arguments.count(2)?.unwrap_or(MAX_MATCHES);
    let mut results = Vec::new();
    for found in find_all(regex, &characters, limit)? {
        arguments.evaluation.charge(text.len() + found.groups.len())?;
        let group = |group: &Option<(usize, usize)>| {
            group.map_or(Value::Null, |(start, end)| Value::String(part(&characters, start, end)))
        };
        let groups: Vec<Value> = found.groups.iter().map(group).collect();
        let whole = part(&characters, found.start, found.end);
        results.push(json!({"match": whole, "index": found.start, "groups": groups}).into());
    }
    arguments.evaluation.sequence(results)
}

fn replace<'e>(arguments: &Arguments<'_, 'e>, text: &str, regex: Option<&Regex>) -> Evaluated<'e> {
    let Some(new) = arguments.text(2)? else { return Ok(Operand::Undefined) };
    let limit = arguments.count(3)?.unwrap_or(MAX_MATCHES);
    let Some(regex) = regex else {
        let Some(old) = arguments.text(1)? else { return Ok(Operand::Undefined) };
        if old.is_empty() {
            return Err("$replace cannot search for an empty string".to_owned());
        }
        arguments.evaluation.charge(text.matches(&*old).count().saturating_mul(new.len()))?;
        return arguments.allocate(text.replacen(&*old, &new, limit));
    };
    let characters: Vec<char> = text.chars().collect();
    let (mut replaced, mut from) = (String::new(), 0);
    for found in find_all(regex, &characters, limit)? {
        replaced.push_str(&part(&characters, from, found.start));
        let replacement = expand_groups(&new, &characters, &found);
        arguments.evaluation.charge(replacement.len())?;
        replaced.push_str(&replacement);
        from = found.end;
    }
    replaced.push_str(&part(&characters, from, characters.len()));
    arguments.allocate(replaced)
}

/// Expands group references such as `$1` in a replacement.
fn expand_groups(new: &str, characters: &[char], found: &Match) -> String {
    let mut text = String::new();
    let mut rest = new;
    while let Some((before, after)) = rest.split_once('$') {
        text.push_str(before);
        let digits = after.bytes().take_while(u8::is_ascii_digit).count();
        rest = after;
        if let Some(literal) = after.strip_prefix('$') {
            text.push('$');
            rest = literal;
            continue;
        }

        // Use the longest digit prefix that names an existing group.
        let group = (1..=digits).rev().find_map(|length| {
            let (number, rest) = after.split_at_checked(length)?;
            let number: usize = number.parse().ok()?;
            (number <= found.groups.len()).then_some((number, rest))
        });
        match group {
            Some((0, after)) => {
                text.push_str(&part(characters, found.start, found.end));
                rest = after;
            }
            Some((number, after)) => {
                let range = found.groups.get(number - 1).copied().flatten();
                text.push_str(&range.map_or_else(String::new, |(start, end)| part(characters, start, end)));
                rest = after;
            }
            None => text.push('$'),
        }
    }

    text + rest
}

/// Returns up to `limit` consecutive matches.
fn find_all(regex: &Regex, characters: &[char], limit: usize) -> Result<Vec<Match>, String> {
    let (mut all, mut from) = (Vec::new(), 0);
    while all.len() < limit
        && let Some(found) = regex.find(characters, from)?
    {
        if found.start == found.end {
            return Err("a regular expression matches the empty string".to_owned());
        }
        from = found.end;
        all.push(found);
    }
    Ok(all)
}

fn part(characters: &[char], start: usize, end: usize) -> String {
    characters.get(start..end).into_iter().flatten().collect()
}
