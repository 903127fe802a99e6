//! Writes the report of an adoption, and checks at the import that AWS still is as it says.

use std::collections::HashSet;

use sha2::{Digest as _, Sha256};
use value::{Map, PropertyPath, Value};

use super::evaluate::{plain_json, replace_secrets};
use super::patch::{Difference, MASK, NOTHING};
use super::survey::Obstacle;
use crate::diagnostic::{Diagnostics, Location, error, warning};
use crate::withheld::{Earlier, Record};

pub(super) const FILE: &str = "adoption.txt";
const KEYS_TITLE: &str = "Config keys of inputs. The import and later conversions read these.";

/// What became of one resource.
pub(super) struct Entry {
    /// The name in the Pulumi stack.
    pub name: String,
    pub type_name: String,
    pub physical_id: Option<String>,
    pub at: Location,
    pub outcome: Outcome,
}

pub(super) enum Outcome {
    Imported(Imported),
    Omitted(Obstacle),
}

pub(super) struct Imported {
    /// A digest of the inputs, without secret and ignored ones.
    checksum: String,
    differences: Vec<Difference>,
    ignored: Vec<(PropertyPath, &'static str)>,
}

impl Imported {
    pub fn new(inputs: &Map, differences: Vec<Difference>, ignored: Vec<(PropertyPath, &'static str)>) -> Self {
        let mut public = Value::from(inputs.clone());
        replace_secrets(&mut public, &Value::Null);
        ignored.iter().for_each(|(path, _)| _ = path.delete(&mut public));
        Self { checksum: hex::encode(&Sha256::digest(plain_json(&public).to_string())[..4]), differences, ignored }
    }
}

impl Difference {
    /// The text above the resource in the program.
    pub fn comment(&self) -> String {
        let Self { path, actual, declared } = self;
        let fate = match actual.as_str() {
            NOTHING => "omitted, as in AWS",
            MASK => "omitted, because AWS returns only a placeholder",
            _ => "AWS's value",
        };
        format!("{path}: {fate}; the template has {declared}.")
    }
}

impl Entry {
    fn title(&self) -> String {
        let id = self.physical_id.as_ref().map(|id| format!(", {id}")).unwrap_or_default();
        one_line(&format!("{} ({}{id})", self.name, self.type_name))
    }

    /// The line by which the import recognizes a change.
    fn summary(&self) -> String {
        match &self.outcome {
            Outcome::Imported(imported) => format!("{}  {}", imported.checksum, self.title()),
            Outcome::Omitted(_) => format!("omitted   {}", self.title()),
        }
    }
}

fn heading(stack_id: &str) -> String {
    one_line(&format!("Adoption of {stack_id}"))
}

fn one_line(text: &str) -> String {
    text.replace(char::is_control, " ")
}

pub(super) fn text(stack_id: &str, entries: &[Entry], keys: &Record) -> String {
    let section = |title: &str, lines: &dyn Fn(&Outcome) -> Vec<String>| {
        let mut text = String::new();
        for entry in entries {
            let lines: String = lines(&entry.outcome).iter().map(|line| format!("    {}\n", one_line(line))).collect();
            text.extend((!lines.is_empty()).then(|| format!("  {}\n{lines}", entry.title())));
        }
        format!("\n{title}\n{}", if text.is_empty() { "  none\n" } else { &text })
    };
    let imported = |outcome: &Outcome, lines: &dyn Fn(&Imported) -> Vec<String>| match outcome {
        Outcome::Imported(imported) => lines(imported),
        Outcome::Omitted(_) => Vec::new(),
    };
    let describe = |it: &Difference| format!("{}: AWS has {}; the template has {}", it.path, it.actual, it.declared);

    let omitted = entries.iter().filter(|entry| matches!(entry.outcome, Outcome::Omitted(_))).count();
    let mut text =
        format!("{}\n{} of {} resources can be imported.\n", heading(stack_id), entries.len() - omitted, entries.len());

    text += &section("Differences. The program has AWS's value, or secret config for it.", &|outcome| {
        imported(outcome, &|it| it.differences.iter().map(describe).collect())
    });
    text += &section("Ignored inputs. Edits of these in the program have no effect.", &|outcome| {
        imported(outcome, &|it| {
            it.ignored.iter().map(|(path, manager)| format!("{path}: {manager} may change it")).collect()
        })
    });
    text += &section("Omitted. Pulumi neither creates nor manages these.", &|outcome| match outcome {
        Outcome::Omitted(Obstacle { cause, help }) => vec![cause.clone(), format!("next step: {help}")],
        Outcome::Imported(_) => Vec::new(),
    });

    text += &format!("\n{KEYS_TITLE}\n{}", if keys.is_empty() { "  none\n" } else { "" });
    text.extend(keys.iter().map(|(variable, key)| format!("  {key} {variable}\n")));

    text += "\nAll resources, with a checksum of their inputs. The import stops if one has changed since.\n";
    text.extend(entries.iter().map(|entry| format!("  {}\n", entry.summary())));
    text
}

/// Whether a report is that of a stack.
pub(super) fn is_about(report: &str, stack_id: &str) -> bool {
    let heading = heading(stack_id);
    report.lines().any(|line| line.trim() == heading)
}

/// Returns the config keys of the program that was converted with `report`.
pub(super) fn earlier_keys(report: &str, entries: &[Entry]) -> Earlier {
    let lines = report.lines().map(str::trim);
    let mut section = lines.clone().skip_while(|line| *line != KEYS_TITLE);
    if section.next().is_some() {
        let pairs = section.take_while(|line| !line.is_empty()).filter_map(|line| line.split_once(' '));
        return Earlier::Recorded(pairs.map(|(key, variable)| (variable.to_owned(), key.to_owned())).collect());
    }
    let lines: HashSet<_> = lines.collect();
    let unchanged = entries.iter().filter(|entry| lines.contains(entry.summary().as_str()));
    Earlier::Numbered(unchanged.map(|entry| entry.name.clone()).collect())
}

/// Warns about each resource that is omitted, and once about the differences.
pub(super) fn warn(entries: &[Entry], diagnostics: &mut Diagnostics) {
    let differing = warn_omitted(entries, "is omitted from the program", diagnostics);
    if let Some(names) = differing {
        let message = format!("the program keeps AWS's values where the template has others, in {names}");
        diagnostics.report(warning(None, message, format!("read {FILE}, which lists each difference")));
    }
}

/// Fails if a resource no longer is as the program that was converted with `report` says. Warns if the program has another
/// source.
pub(super) fn check(report: Option<&str>, stack_id: &str, entries: &[Entry], diagnostics: &mut Diagnostics) {
    let lines: HashSet<_> = report.iter().flat_map(|text| text.lines()).map(str::trim).collect();
    if report.is_some_and(|text| is_about(text, stack_id)) {
        let changed: Vec<_> = entries.iter().filter(|entry| !lines.contains(entry.summary().as_str())).collect();
        if !changed.is_empty() {
            let message =
                format!("AWS has changed since the conversion, so the program does not match {}", names(&changed));
            let help = format!(
                "convert the stack again with `--force`, which overwrites the program; or remove {FILE}, import, and edit the \
                 program until `pulumi preview` is empty"
            );
            diagnostics.report(error(None, message, help));
        }
        return;
    }

    let help = "convert this stack with `--stack`, or edit the program until `pulumi preview` is empty";
    if report.is_some() {
        let message = format!("according to {FILE}, the program was converted from another stack than {stack_id}");
        diagnostics.report(warning(None, message, help));
    }
    if let Some(names) =
        warn_omitted(entries, "is not imported, so a program that declares it would create it", diagnostics)
    {
        let message = format!("a program with the template's values would write to {names}, for which AWS has others");
        diagnostics.report(warning(None, message, help));
    }
}

/// Returns the names of the resources that have differences.
fn warn_omitted(entries: &[Entry], fate: &str, diagnostics: &mut Diagnostics) -> Option<String> {
    let mut differing = Vec::new();
    for entry in entries {
        match &entry.outcome {
            Outcome::Imported(imported) => differing.extend((!imported.differences.is_empty()).then_some(entry)),
            Outcome::Omitted(Obstacle { cause, help }) => {
                diagnostics.report(warning(
                    &entry.at,
                    format!("`{}` ({}) {fate}: {cause}", entry.name, entry.type_name),
                    help,
                ));
            }
        }
    }
    (!differing.is_empty()).then(|| names(&differing))
}

fn names(entries: &[&Entry]) -> String {
    Vec::from_iter(entries.iter().map(|entry| format!("`{}`", entry.name))).join(", ")
}
