//! Appends the provider's behavior to the descriptions of a finished package.
//!
//! The notes come from the runtime metadata and the semantics tables, on which the provider acts too. They follow AWS's
//! text, so that a deprecation notice and the summary stay first.
//!
//! | Note | Source |
//! |---|---|
//! | Read-only | Nested read-only paths, which the SDKs offer because inputs and outputs share their types |
//! | Changes force replacement | Create-only paths, parts of the identifier, nested names in `names.yaml`, and every input of a type without an update handler |
//! | Changes may need a replacement, or AWS rejects them | Conditionally create-only paths, corrected by `updates.yaml` |
//! | Write-only, and advice on a removal | Write-only paths, `updates.yaml` |
//! | No effect, unreadable, or adjusted by AWS | `writes.yaml` |
//! | A handler's fault, and what to do about it | `pitfalls` in `writes.yaml` |
//! | Captures another resource at its creation | `captures` in `writes.yaml`, and type names that end in `Snapshot` or `Backup` |
//! | What a delete leaves behind | `deletes` in `writes.yaml`; without a row, a delete handler's permission to create a snapshot |
//! | Upload with `BucketObject` | Top-level inputs with a bucket and a key, except destinations |
//! | The shapes of an untyped value | A union with a list, which [is published as any value](crate::package::list_unions) |
//! | Shared list | `shared-lists.yaml` |
//! | Holds data, and the data class | `existence.yaml` |
//! | **In Pulumi:** the equivalent of a CloudFormation feature | `crates/lowering/data/cloudformation-features.yaml` |
//!
//! A generic note describes Pulumi; only a row with evidence states what a handler does. A top-level input also lists
//! the notes on paths inside it. A nested type can occur at several paths, so a note that is true of only some of them
//! follows the words "Depending on the enclosing input".
//!
//! CloudFormation's features are found by phrase. If AWS words one differently, add the phrase to its row. The
//! `cloudformation` module gets no equivalents, because it manages real stacks.

mod capture;
mod deletion;
mod facts;
mod features;
mod nested;
mod scope;
mod unions;
mod uploads;

use std::collections::BTreeMap;

use metadata::model;
use semantics::formats::Class;

use crate::package::{Package, Properties, Text, Token, TypeDefinition};
use facts::Facts;
pub(crate) use facts::PackageKind;
use scope::{Note, Scope};

/// An input's description names at most this many nested paths per note.
const MAX_PATHS: usize = 12;

/// Annotates `resources` in `package`, with their nested types.
pub(crate) fn append(package: &mut Package, resources: &[model::Resource], kind: PackageKind) {
    unions::append(package);
    let facts: Vec<_> = resources.iter().map(|resource| Facts::of(resource, kind)).collect();
    let mut types = std::mem::take(&mut package.types);
    std::thread::scope(|scope| {
        scope.spawn(|| append_to_types(&mut types, &nested::Uses::of(resources.iter().zip(&facts))));
        append_to_resources(package, resources, &facts);
    });
    package.types = types;
}

fn append_to_resources(package: &mut Package, resources: &[model::Resource], facts: &[Facts]) {
    for (resource, facts) in resources.iter().zip(facts) {
        let Some(spec) = package.resources.get_mut(&resource.token) else { continue };
        let scope = facts.scope();
        for property in resource.properties.iter().filter(|property| property.input) {
            let notes = input_notes(facts, &scope.enter(&property.name));
            for properties in [&mut spec.inputs, &mut spec.properties] {
                if let Some(property) = properties.get_mut(&property.name) {
                    push_paragraph(&mut property.description, &notes);
                }
            }
        }
        let mut import = split_off_section(&mut spec.description, "## Import\n");
        let examples = split_off_section(&mut spec.description, "{{% examples %}}");
        push_paragraph(&mut spec.description, &facts.resource.join(" "));
        add_equivalents(&resource.token, &mut spec.description, [&mut spec.inputs, &mut spec.properties]);
        add_equivalents(&resource.token, &mut import, []);
        examples.iter().chain(&import).for_each(|section| push_paragraph(&mut spec.description, section));
    }
}

fn append_to_types(types: &mut BTreeMap<Token, TypeDefinition>, uses: &nested::Uses<'_>) {
    for (token, definition) in types {
        match definition {
            TypeDefinition::Enum(enumeration) => add_equivalents(token, &mut enumeration.description, []),
            TypeDefinition::Object(object) => {
                for (name, property) in &mut object.properties {
                    push_paragraph(&mut property.description, &uses.notes(token, name));
                }
                add_equivalents(token, &mut object.description, [&mut object.properties]);
            }
        }
    }
}

/// Returns the notes on a top-level input, then those on paths inside it, which may be untyped or in a shared type.
fn input_notes(facts: &Facts, scope: &Scope<'_>) -> String {
    let own = scope.notes();
    let mut inner: BTreeMap<&Note, Vec<String>> = BTreeMap::new();
    for (path, note) in scope.below().filter(|(_, note)| !own.iter().any(|outer| outer.supersedes(note))) {
        let names: Vec<_> = path.split('/').filter(|segment| *segment != "*").collect();
        inner.entry(note).or_default().push(super::constraints::code(&names.join(".")));
    }
    let mut sentences: Vec<_> = own.iter().map(|note| note.text().to_owned()).collect();
    for (note, paths) in &inner {
        let (shown, rest) = paths.split_at(paths.len().min(MAX_PATHS));
        let more = if rest.is_empty() { String::new() } else { format!(" and {} more", rest.len()) };
        sentences.push(format!("For {}{more}: {}", shown.join(", "), note.text()));
    }
    if let Some(class) = facts.class.filter(|_| own.iter().chain(inner.keys()).any(|note| note.can_replace())) {
        let loss = match class {
            Class::Store | Class::Machine => "A replacement does not get the old resource's data.",
            Class::Identity => "A replacement does not get what the old resource holds.",
        };
        sentences.push(loss.to_owned());
    }
    sentences.join(" ")
}

fn add_equivalents<'p>(
    token: &str,
    description: &'p mut Option<Text>,
    properties: impl IntoIterator<Item = &'p mut Properties>,
) {
    // The first module manages real CloudFormation stacks, where the features exist. The others have no text from AWS.
    if matches!(token.split(':').nth(1), Some("cloudformation" | "config" | "index")) {
        return;
    }
    let properties = properties.into_iter().flatten().map(|(_, property)| &mut property.description);
    for description in properties.chain([description]) {
        if let Some(paragraph) = description.as_deref().and_then(features::equivalents) {
            push_paragraph(description, &paragraph);
        }
    }
}

/// Removes and returns the end of a description, from the last occurrence of `start`.
fn split_off_section(description: &mut Option<Text>, start: &str) -> Option<Text> {
    let position = description.as_ref()?.rfind(start)?;
    let text = description.take()?;
    let (before, section) = text.split_at(position);
    push_paragraph(description, before.trim_end());
    Some(section.into())
}

fn push_paragraph(description: &mut Option<Text>, paragraph: &str) {
    if paragraph.is_empty() {
        return;
    }
    *description = Some(match description {
        Some(text) => [text, "\n\n", paragraph].concat().into(),
        None => paragraph.into(),
    });
}
