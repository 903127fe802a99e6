//! Keeps the accepted form of a rule until its new form is reviewed, so that an unattended refresh drops no check.

use std::collections::BTreeMap;
use std::fmt::Write as _;

use super::select::Rule;

/// The accepted lines of `rules.tsv`.
#[derive(Debug)]
pub struct Forms<'a>(Vec<Form<'a>>);

#[derive(Debug)]
struct Form<'a> {
    name: &'a str,
    /// Separated by spaces.
    locations: &'a str,
    schema: &'a str,
}

/// A rule of the package that cannot be embedded without a review.
#[derive(Debug)]
pub struct Unreviewed {
    pub name: String,
    pub reason: String,
    pub locations: Vec<String>,
}

impl<'a> Forms<'a> {
    /// # Errors
    ///
    /// The number of the first line that is not a name, locations and a JSON object.
    pub fn parse(text: &'a str) -> Result<Self, usize> {
        let lines = text.lines().zip(1..).filter(|(line, _)| !line.is_empty() && !line.starts_with('#'));
        lines.map(|(line, number)| Form::parse(line).ok_or(number)).collect::<Result<_, _>>().map(Self)
    }
}

impl<'a> Form<'a> {
    fn parse(line: &'a str) -> Option<Self> {
        let (name, rest) = line.split_once('\t')?;
        let (locations, schema) = rest.split_once('\t')?;
        serde_json::from_str::<serde_json::Map<_, _>>(schema).ok()?;
        Some(Self { name, locations, schema })
    }

    fn add_to(&self, rule: &mut Rule, locations: &str) {
        let _ = writeln!(rule.lines, "{}\t{locations}\t{}", self.name, self.schema);
        rule.is_kept = true;
    }
}

/// Adds the accepted lines that `rules` lacks because of the `unreviewed` ones. Returns a warning for each of those.
pub fn restore(rules: &mut BTreeMap<String, Rule>, unreviewed: &[Unreviewed], accepted: &Forms<'_>) -> Vec<String> {
    let mut warnings = Vec::new();
    for Unreviewed { name, reason, .. } in unreviewed {
        let rule = rules.entry(name.clone()).or_default();
        accepted.0.iter().filter(|form| form.name == name).for_each(|form| form.add_to(rule, form.locations));
        let outcome = if rule.is_kept { "keeps its accepted form" } else { "is omitted" };
        warnings.push(format!("{name} {outcome} until it is reviewed: {reason}"));
        if rule.is_kept {
            rule.state = format!("kept as accepted: {reason}");
        }
    }
    for heir in unreviewed {
        accepted.0.iter().for_each(|form| restore_moved(rules, heir, form));
    }
    warnings
}

/// The package may split or rename a rule. The earlier rule then keeps the locations that have moved to `heir`.
fn restore_moved(rules: &mut BTreeMap<String, Rule>, heir: &Unreviewed, form: &Form<'_>) {
    let current = rules.get(form.name).map(|rule| rule.lines.as_str());
    // A rule without lines is omitted on purpose.
    if current == Some("") {
        return;
    }
    let columns = current.unwrap_or_default().lines().filter_map(|line| line.split('\t').nth(1));
    let covered = Vec::from_iter(columns.flat_map(|locations| locations.split(' ')));
    let has_moved = |location: &&str| !covered.contains(location) && heir.locations.iter().any(|it| it == location);
    let moved = Vec::from_iter(form.locations.split(' ').filter(has_moved)).join(" ");
    if moved.is_empty() {
        return;
    }
    let rule = rules.entry(form.name.to_owned()).or_default();
    if rule.lines.is_empty() {
        "no longer in the package".clone_into(&mut rule.title);
    }
    form.add_to(rule, &moved);
    let separator = if rule.state.is_empty() { "" } else { ", and " };
    let _ = write!(rule.state, "{separator}kept as accepted at {moved} until {} is reviewed", heir.name);
}
