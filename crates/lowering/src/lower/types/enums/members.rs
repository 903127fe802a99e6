//! Names enum members.

use crate::compat::names::Member;
use crate::package::EnumValue;
use crate::package::rules::Rule;
use cfn::naming::enum_member;
use std::collections::{BTreeMap, HashMap, HashSet};

/// The locked members of an enum by value.
pub(super) type Locked<'l> = BTreeMap<&'l str, &'l Member>;

/// The members of an enum.
pub(super) struct Members<'t> {
    pub(super) values: Vec<EnumValue>,
    /// The rule that named each value.
    pub(super) rules: Vec<(&'t str, Rule)>,
}

/// Names the distinct values in order. Locked values keep their names, unless another locked value has taken the name.
/// Later values with a duplicate name are numbered.
pub(super) fn members<'t>(values: &'t [String], locked: &Locked<'_>) -> Members<'t> {
    let mut known = HashSet::new();
    let values: Vec<&str> = values.iter().map(String::as_str).filter(|value| known.insert(*value)).collect();
    let mut taken: HashSet<String> = HashSet::new();
    let mut names: Vec<Option<(String, Rule)>> = vec![None; values.len()];

    // Current members take precedence over restored ones.
    for gone in [false, true] {
        for (name, value) in names.iter_mut().zip(&values) {
            let locked_name = locked.get(value).filter(|member| member.gone == gone).map(|member| &member.text);
            let locked_name = locked_name.filter(|locked_name| taken.insert((*locked_name).clone()));
            *name = name.take().or_else(|| locked_name.map(|locked_name| (locked_name.clone(), Rule::NameLocked)));
        }
    }
    taken.extend(
        locked.iter().filter(|(value, member)| is_reserved(value, member)).map(|(_, member)| member.text.clone()),
    );

    // The name that SDK generators give the member which has none here.
    taken.extend(values.contains(&"*").then(|| "Asterisk".to_owned()));

    // Plain names come first, so that a number never takes the name of another value.
    for (name, value) in names.iter_mut().zip(&values) {
        *name = name.take().or_else(|| Some(member_name(value)).filter(|(plain, _)| taken.insert(plain.clone())));
    }
    taken.extend(locked.values().map(|member| member.text.clone()));

    let mut members = Members { values: Vec::with_capacity(values.len()), rules: Vec::with_capacity(values.len()) };
    let mut next: HashMap<String, usize> = HashMap::new();
    for (name, value) in names.into_iter().zip(values) {
        let (name, rule) = match name {
            Some(name) => name,
            None => (numbered(member_name(value).0, &mut next, &mut taken), Rule::MemberNumbered),
        };
        members.rules.push((value, rule));
        members.values.push(EnumValue { description: None, name, value: value.to_owned() });
    }
    members
}

/// Attributes each name to the rule that would produce it without the lock, or else to the lock.
pub(super) fn rules_with_lock<'t>(strings: &'t [String], locked: &Members<'t>) -> Vec<(&'t str, Rule)> {
    let unlocked = members(strings, &Locked::default());
    let names = unlocked.values.iter().map(|value| value.name.as_str());
    let unlocked: BTreeMap<&str, (&str, Rule)> =
        unlocked.rules.iter().zip(names).map(|((value, rule), name)| (*value, (name, *rule))).collect();
    let named = locked.rules.iter().zip(&locked.values);
    let rule = |(value, found): (&(&'t str, Rule), &EnumValue)| match unlocked.get(value.0) {
        Some((name, rule)) if *name == found.name => (value.0, *rule),
        _ => (value.0, Rule::NameLocked),
    };
    named.map(rule).collect()
}

/// Whether a locked name is unavailable to other values: it was removed, or is not derived from its value. Otherwise
/// another spelling of the value may take it, as in the Go provider.
fn is_reserved(value: &str, member: &Member) -> bool {
    member.gone || member.text != member_name(value).0
}

/// Returns a value's default name and the rule that produced it.
fn member_name(value: &str) -> (String, Rule) {
    let name = enum_member(value);
    match name.as_str() {
        "" if value.is_empty() => ("Empty".to_owned(), Rule::MemberEmpty),
        // SDK generators name this member themselves.
        "" if value == "*" => (name, Rule::MemberStar),
        // The value has no identifier characters.
        "" => {
            let code_points = value.chars().map(|character| format!("U{:04X}", u32::from(character))).collect();
            (code_points, Rule::MemberCodePoints)
        }
        // Go has wrapper types of these names for every enum.
        "Input" | "Output" => (format!("{name}Type"), Rule::MemberWrapper),
        _ => (name, Rule::MemberWords),
    }
}

/// Appends the next free number. `next` caches the first candidate for each name.
fn numbered(name: String, next: &mut HashMap<String, usize>, taken: &mut HashSet<String>) -> String {
    let number = next.entry(name.clone()).or_insert(2);
    loop {
        let candidate = format!("{name}{number}");
        *number += 1;
        if taken.insert(candidate.clone()) {
            return candidate;
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn members_have_distinct_names() {
        for (values, expected) in [
            (
                &["OMNI_VORE", "omni-vore", "HERBIVORE", "omniVore"][..],
                &[
                    ("OmniVore", "OMNI_VORE"),
                    ("OmniVore2", "omni-vore"),
                    ("Herbivore", "HERBIVORE"),
                    ("OmniVore3", "omniVore"),
                ][..],
            ),
            // Numbering skips the default names of other values.
            (&["a", "A", "a2"], &[("A", "a"), ("A3", "A"), ("A2", "a2")]),
            (&["a", "a"], &[("A", "a")]),
            (&["--", "ö"], &[("U002DU002D", "--"), ("U00F6", "ö")]),
            (
                &["Input", "InputAndOutput", "OUTPUT"],
                &[("InputType", "Input"), ("InputAndOutput", "InputAndOutput"), ("OutputType", "OUTPUT")],
            ),
            (&["", "A"], &[("Empty", ""), ("A", "A")]),
            (&["GET", "*"], &[("Get", "GET"), ("", "*")]),
            (&["Asterisk", "*"], &[("Asterisk2", "Asterisk"), ("", "*")]),
        ] {
            check(values, expected);
        }
    }

    #[test]
    fn locked_values_keep_their_names() {
        for (values, locked, expected) in [
            // A numbered name survives reordering.
            (&["A", "a"][..], &[("a", "A", false), ("A", "A2", false)][..], &[("A2", "A"), ("A", "a")][..]),
            // A new value gets a new number.
            (
                &["á", "-a", "A", "a"],
                &[("a", "A", false), ("A", "A2", false)],
                &[("U00E1", "á"), ("A3", "-a"), ("A2", "A"), ("A", "a")],
            ),
            // A removed value's name stays reserved and is restored with it.
            (&["A"], &[("a", "A", true)], &[("A2", "A")]),
            (&["a", "A"], &[("a", "A", true)], &[("A", "a"), ("A2", "A")]),
            (&["b"], &[("a", "A", false), ("A", "A2", false)], &[("B", "b")]),
            (&["a2"], &[("a", "A", false), ("A", "A2", false)], &[("A22", "a2")]),
            // Another spelling of an absent value takes its name.
            (&["A"], &[("a", "A", false)], &[("A", "A")]),
            // Both spellings have had the name.
            (&["a", "A"], &[("a", "A", true), ("A", "A", false)], &[("A2", "a"), ("A", "A")]),
        ] {
            let locked: Vec<(&str, Member)> = locked
                .iter()
                .map(|(value, text, gone)| (*value, Member { text: (*text).to_owned(), gone: *gone }))
                .collect();
            let locked = locked.iter().map(|(value, member)| (*value, member)).collect();
            check_locked(values, &locked, expected);
        }
    }

    #[track_caller]
    fn check(values: &[&str], expected: &[(&str, &str)]) {
        check_locked(values, &Locked::default(), expected);
    }

    #[track_caller]
    fn check_locked(values: &[&str], locked: &Locked<'_>, expected: &[(&str, &str)]) {
        let strings: Vec<String> = values.iter().map(|value| (*value).to_owned()).collect();
        let members = members(&strings, locked);
        let found: Vec<_> = members.values.iter().map(|member| (member.name.as_str(), member.value.as_str())).collect();
        assert_eq!(found, expected, "{values:?}");
    }
}
