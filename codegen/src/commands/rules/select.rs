//! Selects the rules to embed and applies the corrections of `cf-schemas/rules.yaml`.

use std::collections::{BTreeMap, BTreeSet};

use serde::Deserialize;
use serde_json::{Map, Value};
use sha2::{Digest, Sha256};

use super::kept::{self, Forms, Unreviewed};
use super::python::{self, Declaration};
use super::schema;

/// The texts of the package's files, by path.
pub type Files = BTreeMap<String, String>;

/// The longest `enum` that does not count as a list that ages.
const MAX_ENUM_VALUES: usize = 24;
const AGES: &str = "it is a list that ages";

/// The contents of `cf-schemas/rules.yaml`.
#[derive(Debug, Default, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub struct Corrections {
    /// The reason to omit each rule.
    omitted: BTreeMap<String, String>,
    /// The rules whose own code only rewords findings.
    reviewed: Vec<String>,
    /// For each type that Cloud Control does not support, the types that take over its locations.
    successors: BTreeMap<String, Vec<String>>,
    /// For a pattern of any rule, the description that messages show in its place.
    expected: BTreeMap<String, String>,
    adjusted: Vec<Adjustment>,
}

#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
struct Adjustment {
    rules: Vec<String>,
    #[expect(dead_code, reason = "required for the reader of the file")]
    reason: String,
    /// The resource types to which the row applies; by default, all.
    #[serde(default)]
    types: Vec<String>,
    /// The end of the data file's path, if the module loads several.
    file: Option<String>,
    /// The properties below the rule's location to which the schema applies.
    #[serde(default)]
    at: Vec<String>,
    /// The property whose keys name the `${placeholders}` that AWS replaces.
    substitutions: Option<String>,
    /// Whether the data file is a table of deprecation dates instead of a schema.
    #[serde(default)]
    lifecycle: bool,
    #[serde(default)]
    patch: json_patch::Patch,
}

/// A rule of the package.
#[derive(Debug, Default)]
pub struct Rule {
    pub title: String,
    /// Its lines of the output; empty if it is omitted.
    pub lines: String,
    /// Its digest, or the reason to omit it or to keep its accepted form.
    pub state: String,
    /// Whether some of its lines are accepted ones, which stay until a review.
    pub is_kept: bool,
    /// The resource types that the package's form of it names.
    types: BTreeSet<String>,
}

/// Why a rule is not embedded.
enum Omission {
    Intended(String),
    NeedsReview(String),
}

/// Returns the package's rules by name.
pub fn select(
    files: &Files,
    corrections: &Corrections,
    accepted: &Forms<'_>,
    warnings: &mut Vec<String>,
) -> BTreeMap<String, Rule> {
    let mut rules = BTreeMap::new();
    let mut unreviewed = Vec::new();
    for (_, source) in files.iter().filter(|(path, _)| path.ends_with(".py")) {
        let Some(mut declaration) = python::declaration(source) else { continue };
        add_successors(&mut declaration.locations, corrections);
        let result = lines(&declaration, source, files, corrections);
        let Declaration { name, title, has_code, locations, .. } = declaration;
        if let Err(Omission::NeedsReview(reason)) = &result {
            unreviewed.push(Unreviewed { name: name.clone(), reason: one_line(reason), locations: locations.clone() });
        }

        let rule = match result {
            Ok(lines) => {
                // A change of the code can outdate its review.
                let code = if has_code { source.as_str() } else { "" };
                let digest = Sha256::digest(format!("{lines}{code}"));
                let types = locations.iter().map(|location| type_of(location).to_owned()).collect();
                Rule { title, lines, state: hex::encode(&digest[..6]), is_kept: false, types }
            }
            Err(Omission::Intended(reason) | Omission::NeedsReview(reason)) => {
                Rule { title, state: format!("omitted: {}", one_line(&reason)), ..Rule::default() }
            }
        };
        rules.insert(name, rule);
    }

    let adjusted = corrections.adjusted.iter().flat_map(|row| &row.rules);
    let named = corrections.omitted.keys().chain(&corrections.reviewed).chain(adjusted);
    warnings.extend(named.filter(|name| !rules.contains_key(*name)).map(|name| format!("there is no rule {name}")));
    warnings.extend(kept::restore(&mut rules, &unreviewed, accepted));
    rules
}

/// Returns a warning for each location whose type no program can use, unless `successors` lists that type.
pub fn unusable_locations(
    rules: &BTreeMap<String, Rule>,
    corrections: &Corrections,
    usable: &BTreeSet<&str>,
) -> Vec<String> {
    let mut warnings = Vec::new();
    for (name, rule) in rules {
        for cfn_type in &rule.types {
            if !usable.contains(cfn_type.as_str()) && !corrections.successors.contains_key(cfn_type) {
                warnings.push(format!(
                    "{name} applies to {cfn_type}, which Cloud Control does not support; list the types that replace \
                     it under `successors`"
                ));
            }
        }
    }
    warnings
}

fn one_line(text: &str) -> String {
    Vec::from_iter(text.split_whitespace()).join(" ")
}

fn type_of(location: &str) -> &str {
    location.split('/').next().unwrap_or_default()
}

fn add_successors(locations: &mut Vec<String>, corrections: &Corrections) {
    for location in locations.clone() {
        let cfn_type = type_of(&location);
        let successors = corrections.successors.get(cfn_type).into_iter().flatten();
        locations.extend(successors.map(|successor| location.replacen(cfn_type, successor, 1)));
    }
    locations.sort();
    locations.dedup();
}

/// Returns one line for each distinct schema of the rule.
fn lines(rule: &Declaration, source: &str, files: &Files, corrections: &Corrections) -> Result<String, Omission> {
    if let Some(reason) = corrections.omitted.get(&rule.name) {
        return Err(Omission::Intended(reason.clone()));
    }
    if rule.is_regional {
        return Err(Omission::Intended(AGES.to_owned()));
    }
    // Check words a finding as a refusal, and `strictValidation` enforces it. A date only ever warns.
    let has_dates = corrections.adjusted.iter().any(|row| row.lifecycle && row.rules.contains(&rule.name));
    if !rule.name.starts_with('E') && !has_dates {
        return Err(Omission::Intended("it is not an error in cfn-lint, so AWS may accept the request".to_owned()));
    }

    let mut by_schema = BTreeMap::<String, Vec<String>>::new();
    for location in &rule.locations {
        let cfn_type = type_of(location);
        let applies = |row: &&Adjustment| {
            row.rules.contains(&rule.name) && (row.types.is_empty() || row.types.iter().any(|name| name == cfn_type))
        };
        let rows = Vec::from_iter(corrections.adjusted.iter().filter(applies));
        let path = data_file(rule, source, files, &rows).map_err(Omission::NeedsReview)?;
        let mut schema = Value::from(convert(path, files, &rows)?);
        describe_patterns(&mut schema, &corrections.expected);

        let locations = by_schema.entry(schema.to_string()).or_default();
        let below = Vec::from_iter(rows.iter().flat_map(|row| &row.at).map(|name| format!("{location}/{name}")));
        locations.extend(if below.is_empty() { vec![location.clone()] } else { below });
    }

    if rule.has_code && !corrections.reviewed.contains(&rule.name) {
        return Err(Omission::NeedsReview("its own code may skip findings".to_owned()));
    }
    Ok(by_schema
        .iter()
        .map(|(schema, locations)| format!("{}\t{}\t{schema}\n", rule.name, locations.join(" ")))
        .collect())
}

/// Several folders have files of one name, so the module must also mention the folder.
fn data_file<'f>(rule: &Declaration, source: &str, files: &'f Files, rows: &[&Adjustment]) -> Result<&'f str, String> {
    let chosen = rows.iter().find_map(|row| row.file.as_ref());
    let names = chosen.map_or(rule.files.as_slice(), std::slice::from_ref);
    let is_named = |path: &&String| names.iter().any(|name| path.ends_with(&format!("/{name}")));
    let mut paths = Vec::from_iter(files.keys().filter(is_named));
    if paths.len() > 1 {
        let words = Vec::from_iter(source.split(|c: char| !c.is_ascii_alphanumeric() && c != '_'));
        paths.retain(|path| path.rsplit('/').nth(1).is_some_and(|folder| words.contains(&folder)));
    }
    match paths[..] {
        [path] => Ok(path),
        [] => Err("its data file is missing or too large".to_owned()),
        _ => Err("it has several data files".to_owned()),
    }
}

fn convert(path: &str, files: &Files, rows: &[&Adjustment]) -> Result<Map<String, Value>, Omission> {
    let load = |path: &str| serde_json::from_str::<Value>(files.get(path)?).ok();
    let mut document = load(path).ok_or_else(|| Omission::NeedsReview(format!("{path} is not JSON")))?;
    if rows.iter().any(|row| row.lifecycle) {
        return Ok(Map::from_iter([("lifecycle".to_owned(), document)]));
    }
    let (folder, _) = path.rsplit_once('/').unwrap_or_default();
    schema::inline_documents(&mut document, |name| load(&format!("{folder}/{name}.json")))
        .map_err(Omission::NeedsReview)?;
    for row in rows {
        json_patch::patch(&mut document, &row.patch)
            .map_err(|error| Omission::NeedsReview(format!("its patch does not apply: {error}")))?;
    }
    if has_long_enum(&document) {
        return Err(Omission::Intended(AGES.to_owned()));
    }
    let mut schema = schema::normalize(&document).map_err(|reason| match reason == schema::SEVERAL_RESOURCES {
        true => Omission::Intended(reason),
        false => Omission::NeedsReview(reason),
    })?;
    let substitutions = rows.iter().find_map(|row| row.substitutions.as_deref());
    schema.extend(substitutions.map(|name| ("substitutions".to_owned(), Value::from(name))));
    Ok(schema)
}

fn describe_patterns(value: &mut Value, expected: &BTreeMap<String, String>) {
    match value {
        Value::Object(members) => {
            if let Some(text) = members.get("pattern").and_then(Value::as_str).and_then(|pattern| expected.get(pattern))
            {
                members.insert("expected".to_owned(), text.as_str().into());
            }
            members.values_mut().for_each(|member| describe_patterns(member, expected));
        }
        Value::Array(items) => items.iter_mut().for_each(|item| describe_patterns(item, expected)),
        _ => {}
    }
}

fn has_long_enum(value: &Value) -> bool {
    match value {
        Value::Object(members) => {
            members.get("enum").and_then(Value::as_array).is_some_and(|values| values.len() > MAX_ENUM_VALUES)
                || members.values().any(has_long_enum)
        }
        Value::Array(items) => items.iter().any(has_long_enum),
        _ => false,
    }
}
