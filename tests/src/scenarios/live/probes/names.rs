//! Probes of the names that a service accepts. Each name has the run's prefix.

use anyhow::{Context, Result, ensure};

use super::super::cases::Model;
use super::{Probe, Verdict};

/// The beginnings that some services reserve, and the characters that some reject.
const BEGINNINGS: [&str; 4] = ["sg-", "aws/", "aws", "ssm"];
const CHARACTERS: [char; 5] = ['%', ':', '/', '.', '_'];
/// The maximum number of names that are tried against one pattern.
const MAX_VIOLATIONS: usize = 3;

/// A description, a model, and whether the row considers its name valid.
type Trial = (String, Model, bool);

/// Claim: the service accepts names within the limits and rejects others. The prefix is longer than any minimum.
pub fn limits(probe: &Probe<'_>) -> Result<Verdict> {
    let (fields, prefix) = (&probe.row.fields, &probe.subject.runner.ledger.prefix);
    let mut trials = Vec::new();
    if let Some(max) = fields["max"].as_u64().and_then(|max| usize::try_from(max).ok())
        && (prefix.len()..usize::from(u16::MAX)).contains(&max)
    {
        for (length, is_valid) in [(max, true), (max + 1, false)] {
            trials.push((
                format!("a name of {length} characters"),
                named(probe, format!("{prefix:x<length$}"))?,
                is_valid,
            ));
        }
    }
    if fields["letters"] == "lower" {
        trials.push(("an uppercase letter".to_owned(), named(probe, format!("{prefix}X"))?, false));
    }
    if let Some(separator) = fields["separator"].as_str() {
        trials.push(("a dash".to_owned(), named(probe, format!("{prefix}-x"))?, separator == "dash"));
    }
    if let (Some(condition), Some(suffix)) = (fields["suffix"]["when"].as_str(), fields["suffix"]["text"].as_str()) {
        let condition = probe.cfn_name(condition)?;
        for (word, ending, is_valid) in [("with", suffix, true), ("without", "", false)] {
            let mut desired = named(probe, format!("{prefix}s{ending}"))?;
            desired.insert(condition.to_owned(), true.into());
            trials.push((format!("{condition} {word} {suffix}"), desired, is_valid));
        }
    }
    run(probe, trials, &["min"])
}

/// Claim: the service rejects names that do not match the pattern.
pub fn pattern(probe: &Probe<'_>) -> Result<Verdict> {
    let pattern = probe.row.fields["pattern"].as_str().and_then(cfn::java_pattern::compile);
    let (pattern, prefix) = (pattern.context("only patterns have a probe")?, &probe.subject.runner.ledger.prefix);
    let beginning = BEGINNINGS.into_iter().map(|beginning| format!("{beginning}{prefix}"));
    let names = beginning.chain(CHARACTERS.map(|character| format!("{prefix}{character}x")));
    let mut trials = Vec::new();
    for name in names.filter(|name| pattern.is_found(name) == Some(false)).take(MAX_VIOLATIONS) {
        trials.push((format!("the name {name}"), named(probe, name)?, false));
    }
    run(probe, trials, &["copy-of", "excluded-by", "nested", "zone-of"])
}

/// `untested` are the fields of such rows that no trial covers.
fn run(probe: &Probe<'_>, trials: Vec<Trial>, untested: &[&str]) -> Result<Verdict> {
    ensure!(!trials.is_empty(), "no name with the run's prefix can test the row");
    let mut observations = Vec::new();
    for (description, desired, is_valid) in trials {
        let rejection = probe.subject.create_directly(&desired)?.rejection()?;
        probe.subject.clean_up();
        let observation = match &rejection {
            None => format!("{description} was accepted"),
            Some(reason) => format!("{description} was rejected with {reason}"),
        };
        if rejection.is_none() != is_valid {
            return Ok(Verdict::Contradicted(observation));
        }
        observations.push(observation);
    }
    let untested = untested.iter().filter(|field| probe.row.fields.get(field).is_some());
    observations.extend(untested.map(|field| format!("`{field}` was not tested")));
    Ok(Verdict::Confirmed(observations.join("; ")))
}

/// The probe's model with another name.
fn named(probe: &Probe<'_>, name: String) -> Result<Model> {
    let spec = probe.subject.resource.auto_name().context("the type has no generated name")?;
    let mut desired = probe.desired.clone();
    desired.insert(probe.cfn_name(spec.property)?.to_owned(), name.into());
    Ok(desired)
}
