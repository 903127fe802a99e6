//! Sets `replaceOnChanges` on outputs and nested properties.

use crate::lower::model::Registered;
use crate::package::{Properties, Token, TypeDefinition, TypeSpec};
use std::collections::{BTreeMap, BTreeSet};

type Types = BTreeMap<Token, Registered>;

/// Marks the target of each create-only path. Returns the paths that cannot be marked, such as those that cross a map,
/// union or shared tag type, and `id`, whose output is named `awsId`.
pub(crate) fn mark(paths: &BTreeSet<String>, outputs: &mut Properties, types: &mut Types) -> Vec<String> {
    paths.iter().filter(|path| mark_path(path, outputs, types).is_none()).cloned().collect()
}

fn mark_path(path: &str, outputs: &mut Properties, types: &mut Types) -> Option<()> {
    let Target { token, property } = find(path, outputs, types)?;
    let spec = match token {
        None => outputs.get_mut(&property),
        Some(token) => match &mut types.get_mut(&token)?.definition {
            TypeDefinition::Object(object) => object.properties.get_mut(&property),
            TypeDefinition::Enum(_) => None,
        },
    };
    spec?.replace_on_changes = true;
    Some(())
}

/// Clears each nested mark that the inputs also reach by a path that is not create-only.
///
/// A mark belongs to a type, so SDKs apply it wherever the type occurs, and the engine would replace the resource for a
/// change that Diff reports as an update. The provider uses its own create-only paths.
pub(crate) fn unmark_shared(paths: &BTreeSet<String>, inputs: &Properties, types: &mut Types) {
    if !paths.iter().any(|path| path.contains('/')) {
        return;
    }
    let paths = Vec::from_iter(paths.iter().map(|path| Vec::from_iter(path.split('/').filter(|name| *name != "*"))));
    // Each entry is an updatable value's type, and the rests of the create-only paths that lead into it.
    let mut pending = Vec::new();
    for (name, input) in inputs {
        pending.extend(element(&input.ty).zip(inside(&paths, name)));
    }

    let mut seen = BTreeSet::new();
    while let Some((token, paths)) = pending.pop() {
        let definition = types.get_mut(&token).map(|registered| &mut registered.definition);
        let Some(TypeDefinition::Object(object)) = definition else { continue };
        if paths.is_empty() && !seen.insert(token) {
            continue;
        }
        for (name, property) in &mut object.properties {
            let Some(rests) = inside(&paths, name) else { continue };
            property.replace_on_changes = false;
            pending.extend(element(&property.ty).map(|token| (token, rests)));
        }
    }
}

/// Returns the rests of the paths that start with `name`, or `None` if one of them ends there.
fn inside<'p>(paths: &[Vec<&'p str>], name: &str) -> Option<Vec<Vec<&'p str>>> {
    let rests = paths.iter().filter_map(|path| path.split_first().filter(|(first, _)| **first == name));
    rests.map(|(_, rest)| (!rest.is_empty()).then(|| rest.to_vec())).collect()
}

/// Returns the named type inside any lists and maps.
fn element(mut spec: &TypeSpec) -> Option<Token> {
    while let TypeSpec::Array(inner) | TypeSpec::Map(inner) = spec {
        spec = inner;
    }
    spec.token().cloned()
}

/// The target of a property path.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Target {
    /// The enclosing nested type, or `None` for the resource.
    pub token: Option<Token>,
    /// SDK name.
    pub property: String,
}

/// Resolves an SDK path to a property that can be marked.
pub(crate) fn find(path: &str, outputs: &Properties, types: &Types) -> Option<Target> {
    let mut segments = path.split('/');
    let head = segments.next()?;
    let mut spec = outputs.get(head)?;
    let mut target = Target { token: None, property: head.to_owned() };
    for segment in segments.filter(|segment| *segment != "*") {
        let token = descend(&spec.ty)?;
        spec = match &types.get(&token)?.definition {
            TypeDefinition::Object(object) => object.properties.get(segment)?,
            TypeDefinition::Enum(_) => return None,
        };
        target = Target { token: Some(token), property: segment.to_owned() };
    }
    Some(target)
}

/// Returns the named type of `spec` or of its elements, unless all resources share that type.
fn descend(spec: &TypeSpec) -> Option<Token> {
    let token = match spec {
        TypeSpec::Array(items) => items.token()?,
        other => other.token()?,
    };
    (!token.starts_with("aws-native:index:")).then(|| token.clone())
}

/// Clears `replaceOnChanges` on the inline types reachable from `spec` without crossing a definition.
///
/// The Go generator loses these flags when it rebuilds a getter's inline types. Clearing them keeps the SDKs identical;
/// the provider uses its own create-only paths.
pub(crate) fn unmark_inline(spec: &TypeSpec, types: &mut Types) {
    let mut stack = vec![spec.clone()];
    let mut seen = BTreeSet::new();
    while let Some(spec) = stack.pop() {
        match spec {
            TypeSpec::Ref(token) => {
                let Some(registered) = types.get_mut(&token).filter(|registered| registered.inline) else { continue };
                let TypeDefinition::Object(object) = &mut registered.definition else { continue };
                if !seen.insert(token) {
                    continue;
                }
                for (_, property) in &mut object.properties {
                    property.replace_on_changes = false;
                    stack.push(property.ty.clone());
                }
            }
            TypeSpec::Array(inner) | TypeSpec::Map(inner) => stack.push(*inner),
            TypeSpec::Union(arms) => stack.extend(arms),
            TypeSpec::Any
            | TypeSpec::Boolean
            | TypeSpec::Integer
            | TypeSpec::Number
            | TypeSpec::String
            | TypeSpec::Region => {}
        }
    }
}
