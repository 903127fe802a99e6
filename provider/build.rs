//! Compiles some of the tables in `cf-schemas/semantics/` to Rust constants, and records the git commit.
#![allow(clippy::disallowed_methods, reason = "a build script reads Cargo's environment")]

use std::collections::BTreeMap;
use std::path::Path;
use std::process::Command;

use serde::Deserialize;
use serde::de::DeserializeOwned;

type Result<T> = std::result::Result<T, Box<dyn std::error::Error>>;

/// `replacement.yaml`, which explains each field.
#[derive(Deserialize)]
#[serde(deny_unknown_fields, rename_all = "kebab-case")]
struct Replacement {
    unconstrained: Vec<String>,
    singletons: Vec<String>,
    singleton_suffixes: Vec<String>,
    exclusive_by_default: Vec<String>,
    exclusive: BTreeMap<String, Vec<String>>,
}

/// `writes.yaml`, which explains each field.
#[derive(Deserialize)]
#[serde(deny_unknown_fields, rename_all = "kebab-case")]
struct Writes {
    overwriting: Vec<OverwritingType>,
    adjusted: BTreeMap<String, Vec<String>>,
    extended: BTreeMap<String, Vec<String>>,
    delete_only: Vec<UnseenInput>,
    unreadable: Vec<UnseenInput>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
#[expect(dead_code, reason = "the provenance is required, but not compiled")]
struct OverwritingType {
    r#type: String,
    source: String,
    evidence: Provenance,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
#[expect(dead_code, reason = "the provenance is required, but not compiled")]
struct UnseenInput {
    r#type: String,
    property: String,
    assumed: Option<String>,
    advice: String,
    source: String,
    evidence: Provenance,
}

#[derive(Deserialize)]
#[serde(rename_all = "lowercase")]
enum Provenance {
    Seen,
    Inferred,
}

/// `updates.yaml`, which explains each field.
#[derive(Deserialize)]
#[serde(deny_unknown_fields, rename_all = "kebab-case")]
struct Updates {
    not_resent: Vec<UpdateRow>,
    resent: Vec<UpdateRow>,
    unchangeable: Vec<UpdateRow>,
    excluded: Vec<UpdateRow>,
    rejected_empty: Vec<UpdateRow>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields, rename_all = "kebab-case")]
struct UpdateRow {
    r#type: String,
    paths: Vec<String>,
    when: Option<String>,
    #[serde(default)]
    is: Vec<String>,
    #[serde(default)]
    unless_changed: Vec<String>,
    #[serde(default)]
    if_ignored: bool,
    #[serde(default)]
    on_change: bool,
    #[serde(rename = "source")]
    _source: String,
    #[serde(rename = "evidence")]
    _evidence: Provenance,
}

/// `stable-outputs.yaml`, which explains each field.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct StableOutputs {
    always: Vec<String>,
    fixed: BTreeMap<String, Vec<String>>,
    dependent: BTreeMap<String, Dependent>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Dependent {
    outputs: Vec<String>,
    inputs: Vec<String>,
}

/// A row of `names.yaml`; `docs/schemas/names.json` explains each field.
#[derive(Deserialize)]
#[serde(deny_unknown_fields, rename_all = "kebab-case")]
struct NameRule {
    pattern: Option<String>,
    #[serde(default)]
    excluded_by: Vec<String>,
    nested: Option<String>,
    copy_of: Option<String>,
    zone_of: Option<String>,
    #[serde(rename = "evidence")]
    _evidence: Provenance,
    #[serde(rename = "source")]
    _source: String,
}

/// A row of `equivalents.yaml`.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Equivalents {
    r#use: Vec<String>,
    #[serde(rename = "evidence")]
    _evidence: Provenance,
    #[serde(rename = "source")]
    _source: String,
}

fn main() {
    record_commit();
    let results = [
        compile("equivalents", emit_equivalents),
        compile("names", emit_names),
        compile("replacement", emit_replacement),
        compile("stable-outputs", emit_stable_outputs),
        compile("updates", emit_updates),
        compile("writes", emit_writes),
    ];
    for error in results.into_iter().filter_map(Result::err) {
        error.to_string().lines().for_each(|line| println!("cargo::error={line}"));
    }
}

/// Sets `GIT_COMMIT` for `--version`. Development builds update it only when the sources change, so that a commit
/// alone does not recompile the crate.
fn record_commit() {
    println!("cargo::rerun-if-changed=src");
    if std::env::var("PROFILE").is_ok_and(|profile| profile == "release")
        && let Some(reflog) = rev_parse(&["--git-path", "logs/HEAD"])
    {
        println!("cargo::rerun-if-changed={reflog}");
    }
    println!("cargo::rustc-env=GIT_COMMIT={}", rev_parse(&["--short", "HEAD"]).as_deref().unwrap_or("unknown"));
}

fn rev_parse(arguments: &[&str]) -> Option<String> {
    let output = Command::new("git").args(["--git-dir=../.git", "rev-parse"]).args(arguments).output().ok()?;
    output.status.success().then(|| String::from_utf8_lossy(&output.stdout).trim().to_owned())
}

fn compile<T: DeserializeOwned>(name: &str, emit: fn(&T) -> Vec<String>) -> Result<()> {
    let path = format!("../cf-schemas/semantics/{name}.yaml");
    println!("cargo::rerun-if-changed={path}");
    let yaml = std::fs::read_to_string(&path).map_err(|error| format!("{path}: {error}"))?;
    let table = serde_saphyr::from_str(&yaml).map_err(|error| format!("{path}: {error}"))?;
    let output = Path::new(&std::env::var("OUT_DIR")?).join(format!("{name}.rs"));
    Ok(std::fs::write(output, emit(&table).join("\n"))?)
}

fn emit_equivalents(table: &BTreeMap<String, Equivalents>) -> Vec<String> {
    vec![map("EQUIVALENTS", &table.iter().map(|(name, row)| (name.clone(), row.r#use.clone())).collect())]
}

fn emit_names(table: &BTreeMap<String, NameRule>) -> Vec<String> {
    let rows = table.iter().map(|(name, NameRule { pattern, excluded_by, nested, copy_of, zone_of, .. })| {
        format!(
            "NameRule {{ cfn_type: {name:?}, pattern: {pattern:?}, compiled: OnceLock::new(), \
             excluded_by: &{excluded_by:?}, nested: {nested:?}, copy_of: {copy_of:?}, zone_of: {zone_of:?} }}"
        )
    });
    vec![format!("static RULES: [NameRule; {}] = [{}];", table.len(), rows.collect::<Vec<_>>().join(", "))]
}

fn emit_replacement(table: &Replacement) -> Vec<String> {
    vec![
        list("UNCONSTRAINED", &table.unconstrained),
        list("SINGLETONS", &table.singletons),
        list("SINGLETON_SUFFIXES", &table.singleton_suffixes),
        list("EXCLUSIVE_BY_DEFAULT", &table.exclusive_by_default),
        map("EXCLUSIVE", &table.exclusive),
    ]
}

fn emit_writes(table: &Writes) -> Vec<String> {
    let overwriting: Vec<_> = table.overwriting.iter().map(|row| row.r#type.clone()).collect();
    vec![
        list("OVERWRITING", &overwriting),
        map("ADJUSTED", &table.adjusted),
        map("EXTENDED", &table.extended),
        unseen_inputs("DELETE_ONLY", &table.delete_only),
        unseen_inputs("UNREADABLE", &table.unreadable),
    ]
}

fn unseen_inputs(name: &str, rows: &[UnseenInput]) -> String {
    let rows = rows.iter().map(|UnseenInput { r#type, property, assumed, advice, .. }| {
        format!(
            "UnseenInput {{ cfn_type: {type:?}, property: {property:?}, assumed: {assumed:?}, advice: {advice:?} }}"
        )
    });
    array(name, "UnseenInput", rows)
}

fn emit_updates(table: &Updates) -> Vec<String> {
    vec![
        update_rows("NOT_RESENT", &table.not_resent),
        update_rows("RESENT", &table.resent),
        update_rows("UNCHANGEABLE", &table.unchangeable),
        update_rows("EXCLUDED", &table.excluded),
        update_rows("REJECTED_EMPTY", &table.rejected_empty),
    ]
}

fn update_rows(name: &str, rows: &[UpdateRow]) -> String {
    let rows =
        rows.iter().map(|UpdateRow { r#type: ty, paths, when, is, unless_changed, if_ignored, on_change, .. }| {
            format!(
                "Row {{ cfn_type: {ty:?}, paths: &{paths:?}, when: {when:?}, is: &{is:?}, \
             unless_changed: &{unless_changed:?}, if_ignored: {if_ignored}, on_change: {on_change} }}"
            )
        });
    format!("pub(crate) {}", array(name, "Row", rows))
}

fn emit_stable_outputs(table: &StableOutputs) -> Vec<String> {
    let rows = table.dependent.iter().map(|(name, row)| format!("({name:?}, &{:?}, &{:?})", row.outputs, row.inputs));
    vec![
        list("ALWAYS", &table.always),
        map("FIXED", &table.fixed),
        array("DEPENDENT", "(&str, &[&str], &[&str])", rows),
    ]
}

fn list(name: &str, items: &[String]) -> String {
    format!("const {name}: &[&str] = &{items:?};")
}

fn map(name: &str, rows: &BTreeMap<String, Vec<String>>) -> String {
    array(name, "(&str, &[&str])", rows.iter().map(|(key, items)| format!("({key:?}, &{items:?})")))
}

fn array(name: &str, row_type: &str, rows: impl ExactSizeIterator<Item = String>) -> String {
    format!("const {name}: [{row_type}; {}] = [{}];", rows.len(), rows.collect::<Vec<_>>().join(", "))
}
