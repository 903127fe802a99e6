//! Generates the two versions of a stack from randomly chosen resource types.

use anyhow::{Result, ensure};
use metadata::view::Resource;
use serde_json::json;
use value::{PropertyPath, Value};

use crate::scenarios::matrix;
use crate::scenarios::models::edits::{self, Change};
use crate::scenarios::models::{Models, Program};

/// The change that each resource of a type undergoes.
const CHANGES: [Change; 5] = [Change::Update, Change::Update, Change::Replacement, Change::Replacement, Change::Update];

/// A resource of the stack.
pub struct Declaration {
    pub name: String,
    pub resource: Resource,
    /// The program before and after the change.
    pub versions: [Program; 2],
}

/// Declares five resources of each of `types` types.
pub fn generate(models: &Models, types: usize, seed: u64) -> Result<Vec<Declaration>> {
    let candidates =
        matrix::select(&[""], 100, seed).into_iter().filter(|resource| matrix::is_expected_to_pass(*resource));
    let groups = candidates.filter_map(|resource| declare(models, resource).transpose()).take(types);
    let groups = groups.collect::<Result<Vec<_>>>()?;
    ensure!(groups.len() == types, "only {} types are suitable, but {types} were requested", groups.len());
    Ok(groups.into_iter().flatten().collect())
}

/// Alternates minimal and maximal programs. Returns `None` unless they can coexist and undergo their changes.
fn declare(models: &Models, resource: Resource) -> Result<Option<Vec<Declaration>>> {
    let (minimal, maximal) = (models.minimal(resource)?, models.maximal(resource)?);
    if !accepts_system_tags(models, resource, &maximal)? {
        return Ok(None);
    }
    let (mut before, mut after) = (Vec::new(), Vec::new());
    for (copy, change) in CHANGES.into_iter().enumerate() {
        let renamed = |program: &Program| {
            let names = edits::distinct_names(resource, &program.inputs, copy);
            anyhow::Ok(models.apply_valid(resource, &program.inputs, &names)?.unwrap_or_else(|| program.clone()))
        };
        let maximal = renamed(&maximal)?;
        let program = if copy % 2 == 0 { renamed(&minimal)? } else { maximal.clone() };
        let Some(changed) = models.changed(resource, &program, &maximal, change)? else { return Ok(None) };
        if !models.is_patchable(resource, &changed)? {
            return Ok(None);
        }
        before.push(program);
        after.push(changed);
    }
    if !models.can_coexist(resource, &before)? || !models.can_coexist(resource, &after)? {
        return Ok(None);
    }
    // Short, lowercase names suit the generated names of every type.
    let index = generated::resources().position(|other| other.token() == resource.token()).unwrap_or_default();
    let pairs = before.into_iter().zip(after).zip('a'..);
    Ok(Some(
        pairs
            .map(|(pair, copy)| Declaration { name: format!("{copy}{index}"), resource, versions: pair.into() })
            .collect(),
    ))
}

/// The chaos profile adds an `aws:` tag. If the schema forbids that key, every update that preserves the tag is invalid.
fn accepts_system_tags(models: &Models, resource: Resource, maximal: &Program) -> Result<bool> {
    const KEY: &str = "aws:cloudcontrol:request";
    let name = resource.tags().map_or("tags", |tags| tags.property);
    let tags = PropertyPath::new().join(name);
    let edit = match maximal.inputs.get(name) {
        Some(Value::Array(list)) if list.first().is_some_and(|tag| tag.get("key").is_some()) => {
            (tags.join(0).join("key"), KEY.into())
        }
        Some(Value::Object(_)) => (tags.join(KEY), "value".into()),
        _ => return Ok(true),
    };
    Ok(models.apply_valid(resource, &maximal.inputs, &[edit])?.is_some())
}

/// Returns `Pulumi.yaml` for one version. Every third resource depends on the one before it.
pub fn source(stack: &[Declaration], version: usize) -> Result<String> {
    let mut source = "name: chaos\nruntime: yaml\nresources:\n".to_owned();
    for (index, Declaration { name, resource, versions }) in stack.iter().enumerate() {
        let properties = value::json::map_to_json(&versions[version].inputs)?.to_string().replace('$', "$$");
        let dependencies = Vec::from_iter((index % 3 == 2).then(|| format!("${{{}}}", stack[index - 1].name)));
        let (token, options) = (resource.token(), json!({"dependsOn": dependencies}));
        source += &format!("  {name}:\n    type: {token}\n    properties: {properties}\n    options: {options}\n");
    }
    Ok(source)
}
