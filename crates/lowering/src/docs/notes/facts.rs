//! Collects the notes on one resource type and on the paths of its inputs.

use std::collections::BTreeMap;

use metadata::model::{Property, Resource, Type};
use semantics::formats::Class;
use semantics::kept_values;

use super::scope::{Note, Scope};
use super::{capture, deletion, uploads};
use crate::source::tables::{self, CREDENTIALS, SharedList};

const UNREVIEWED: &str = " That is only assumed, because no maintainer of the provider has reviewed this type.";

const DATA_OPTIONS: &str = "With the provider setting `protectData: true`, every replacement and delete needs consent. \
    The resource option `protect` prevents both, and `retainOnDelete` keeps the old resource. Deploy either option with \
    `pulumi up` before the change that deletes or replaces it.";

const KEPT: &str = "AWS keeps the value if you remove this input";

/// Sentences that point from a type to another one that its users need.
const SEE_ALSO: [(&str, &str); 2] = [
    ("AWS::ApiGateway::RestApi", "A stage serves a change only after its `apigateway.Deployment` is replaced."),
    (uploads::FUNCTION_CODE.0, uploads::FUNCTION_CODE_NOTE),
];

/// The input of `delete-only` that the provider implements itself in the built-in package.
const EMPTY_ON_DELETE: (&str, &str) = ("AWS::ECR::Repository", "emptyOnDelete");

/// The package that is being described.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum PackageKind {
    BuiltIn,
    Standalone,
}

#[derive(Default)]
pub(super) struct Facts {
    /// Sentences for the resource's own description.
    pub resource: Vec<String>,
    pub class: Option<Class>,
    /// Notes by SDK path. The empty path is the whole resource.
    inputs: Vec<(String, Note)>,
}

impl Facts {
    pub(super) fn of(resource: &Resource, kind: PackageKind) -> Self {
        let mut facts = Self::default();
        facts.add_metadata(resource);
        if resource.cfn_type.starts_with("AWS::") {
            facts.add_tables(resource, kind);
        }
        facts
    }

    pub(super) fn scope(&self) -> Scope<'_> {
        self.inputs.iter().map(|(path, note)| (path.as_str(), note)).collect()
    }

    /// Adds a note, unless the path leads to no property, as some in AWS's schemas do.
    fn add(&mut self, resource: &Resource, path: &str, note: Note) {
        let path = sdk_path(resource, path.trim_end_matches("/*"));
        self.inputs.extend(path.map(|path| (path, note)));
    }

    fn add_metadata(&mut self, resource: &Resource) {
        if resource.handlers.update.is_none() && resource.handlers.create.is_some() {
            self.inputs.push((String::new(), Note::Replaces));
        }
        // An update cannot change the id, whether or not the schema lists its parts as create-only.
        let identifier = resource.primary_identifier.iter().filter(|path| !is_within(path, &resource.read_only));
        resource.create_only.iter().chain(identifier).for_each(|path| self.add(resource, path, Note::Replaces));
        resource.conditional_create_only.iter().for_each(|path| self.add(resource, path, Note::Conditional));
        resource.write_only.iter().for_each(|path| self.add(resource, path, Note::WriteOnly));
        // A top-level path is either no input or has a notice, and the note on an object covers its members.
        let is_outermost =
            |path: &str| path.rsplit_once('/').is_some_and(|(parent, _)| !is_within(parent, &resource.read_only));
        // A path that is also create-only can be set at first.
        let read_only = resource.read_only.iter().filter(|it| is_outermost(it) && !resource.create_only.contains(it));
        read_only.for_each(|path| self.add(resource, path, Note::ReadOnly));
    }

    fn add_tables(&mut self, resource: &Resource, kind: PackageKind) {
        let listed = tables::get(&tables::STATEFUL, &resource.cfn_type);
        self.class = listed.or_else(|| (!tables::is_stateless(&resource.cfn_type)).then_some(Class::Store));
        let reason = if listed.is_some() { "" } else { UNREVIEWED };
        self.resource.extend(self.class.map(|class| format!("{}{reason} {DATA_OPTIONS}", data_note(class))));
        self.resource.extend(deletion::note(resource));
        self.resource.extend(capture::note(resource));
        self.resource.extend(SEE_ALSO.iter().filter(|row| row.0 == resource.cfn_type).map(|row| row.1.to_owned()));
        self.add_uploads(resource);
        let credentials =
            CREDENTIALS.lines().filter_map(|line| line.strip_prefix(&resource.cfn_type)?.strip_prefix('\t'));
        let credentials = credentials.filter_map(|rest| sdk_path(resource, rest.split('\t').next()?));
        let credentials: Vec<_> = credentials.map(|path| path.replace("/*", "").replace('/', ".")).collect();
        if !credentials.is_empty() {
            self.resource.push(format!("Secret outputs: `{}`.", credentials.join("`, `")));
        }
        if let Some(path) = tables::get(&tables::NESTED_NAMES, &resource.cfn_type) {
            self.add(resource, path, Note::Replaces);
        }
        for list in tables::SHARED_LISTS.iter().filter(|list| list.cfn_type == resource.cfn_type) {
            self.add(resource, list.path, shared_list(list));
        }
        self.add_updates(resource);
        self.add_writes(resource, kind);
        if self.class.is_some() {
            let conditional = self.inputs.iter_mut().filter(|(_, note)| *note == Note::Conditional);
            conditional.for_each(|(_, note)| *note = Note::ConditionalWithData);
        }
    }

    fn add_uploads(&mut self, resource: &Resource) {
        for input in uploads::inputs(resource) {
            let mut text = uploads::NOTE.to_owned();
            if (resource.cfn_type.as_str(), input.name.as_str()) == uploads::FUNCTION_CODE {
                text = format!("{text} {}", uploads::FUNCTION_CODE_NOTE);
            }
            self.add(resource, &input.name, Note::Other(text));
        }
    }

    fn add_updates(&mut self, resource: &Resource) {
        let cfn_type = resource.cfn_type.as_str();
        let accepted = tables::ACCEPTED.iter().filter(|row| row.cfn_type == cfn_type);
        for path in accepted.filter(|row| row.only.is_empty() && row.is.is_empty()).flat_map(|row| row.paths) {
            let accepted = sdk_path(resource, path);
            self.inputs.retain(|(path, note)| *note != Note::Conditional || !is_within(path, accepted.as_slice()));
        }
        for row in tables::CONDITIONAL.iter().filter(|row| row.cfn_type == cfn_type) {
            row.paths.iter().for_each(|path| self.add(resource, path, Note::Conditional));
        }
        for row in tables::UNCHANGEABLE.iter().filter(|row| row.cfn_type == cfn_type) {
            let note = match row.advice.filter(|_| !row.is.is_empty()) {
                Some(advice) => Note::Other(format!("AWS rejects changes while it is in use; {advice}.")),
                None if row.only.is_empty() => Note::Unchangeable,
                None => Note::Other("AWS rejects changes and removals, but accepts additions.".to_owned()),
            };
            row.paths.iter().for_each(|path| self.add(resource, path, note.clone()));
        }
        self.add_removals(resource);
    }

    fn add_removals(&mut self, resource: &Resource) {
        let cfn_type = resource.cfn_type.as_str();
        let mut notes = BTreeMap::from_iter(kept_values::of(cfn_type).map(|path| (path, format!("{KEPT}."))));
        for row in tables::GRANTING.iter().filter(|row| row.cfn_type == cfn_type) {
            let note = format!("{KEPT}; to end the access, set it to `{}`.", row.instead);
            notes.extend(row.paths.iter().map(|path| (*path, note.clone())));
        }
        for row in tables::REMOVED.iter().filter(|row| row.cfn_type == cfn_type) {
            for path in row.paths.iter().copied() {
                let kept = if row.entries { "AWS keeps the items that you remove" } else { KEPT };
                match row.advice {
                    _ if row.reset.is_some() => notes.insert(path, "Removing this input resets it.".to_owned()),
                    Some(advice) => notes.insert(path, format!("{kept}; {advice}.")),
                    None => notes.insert(path, format!("{kept}.")),
                };
            }
        }
        notes.into_iter().for_each(|(path, note)| self.add(resource, path, Note::Other(note)));
    }

    fn add_writes(&mut self, resource: &Resource, kind: PackageKind) {
        let cfn_type = resource.cfn_type.as_str();
        if tables::OVERWRITING.iter().any(|row| row.cfn_type == cfn_type) {
            let text =
                "AWS would overwrite an existing resource of the same name, so the provider rejects such a create.";
            self.resource.push(text.to_owned());
        }

        if let Some(names) = tables::get(&tables::ADJUSTED, cfn_type) {
            self.resource.push(format!("AWS may adjust the values of `{}`.", names.join("`, `")));
        }
        for name in tables::get(&tables::EXTENDED, cfn_type).unwrap_or_default() {
            self.add(resource, name, Note::Other("AWS adds entries of its own.".to_owned()));
        }

        for row in tables::DELETE_ONLY.iter().filter(|row| row.cfn_type == cfn_type) {
            let text = if kind == PackageKind::BuiltIn && (cfn_type, row.property) == EMPTY_ON_DELETE {
                "The provider deletes the images, also in a replacement. Deploy a change with `pulumi up` before you \
                 delete the repository."
                    .to_owned()
            } else {
                let assumed = row.assumed.map(|value| format!(", which assumes `{value}`")).unwrap_or_default();
                let guard =
                    if row.snapshot { " If it is set, even `pulumi destroy` asks for your consent." } else { "" };
                format!(
                    "**This input has no effect**: Cloud Control does not pass it to the delete{assumed}; {}.{guard}",
                    row.advice
                )
            };
            self.add(resource, row.property, Note::Other(text));
        }

        for row in tables::PITFALLS.iter().filter(|row| row.cfn_type == cfn_type) {
            self.add(resource, row.property, Note::Other(row.note.to_owned()));
        }
        for row in tables::UNREADABLE.iter().filter(|row| row.cfn_type == cfn_type) {
            let value = row.assumed.map_or("set".to_owned(), |value| format!("not `{value}`"));
            let text =
                format!("**Cloud Control cannot read or delete the resource** if this is {value}; {}.", row.advice);
            self.add(resource, row.property, Note::Other(text));
        }
    }
}

/// Scripts match "This resource holds data" and "Data class: NAME." in the output of `explain`. Both come first, so that
/// no line break divides them.
fn data_note(class: Class) -> &'static str {
    match class {
        Class::Store => {
            "**This resource holds data.** Data class: store. By default, `pulumi up` neither replaces nor deletes it \
             without your consent, and `pulumi destroy` deletes it."
        }
        Class::Identity => {
            "**This resource holds an identity or logs.** Data class: identity. By default, `pulumi up` does not \
             replace it without your consent, but deletes it if the program no longer declares it."
        }
        Class::Machine => {
            "**This resource holds data.** Data class: machine. By default, `pulumi up` replaces or deletes it, with \
             its disks, without asking for consent."
        }
    }
}

fn shared_list(list: &SharedList) -> Note {
    let default = if list.has_default { " First setting the list removes AWS's default entries." } else { "" };
    Note::Other(format!(
        "Shared list: the program owns only the entries that it lists. Others, such as those from `{}`, stay unless \
         the provider setting `exclusiveLists` has this type.{default}",
        list.filled_by.join("` or `")
    ))
}

fn is_within(path: &str, outers: &[String]) -> bool {
    outers.iter().filter_map(|outer| path.strip_prefix(outer)).any(|rest| rest.is_empty() || rest.starts_with('/'))
}

/// Resolves a path of SDK or CloudFormation names. Keys of maps and untyped values stay as they are.
fn sdk_path(resource: &Resource, path: &str) -> Option<String> {
    let mut segments = path.split('/');
    let first = find(&resource.properties, segments.next()?)?;
    let (mut names, mut types) = (vec![first.name.as_str()], vec![&first.ty]);

    for segment in segments {
        let (mut name, mut children) = (segment, Vec::new());
        while let Some(ty) = types.pop() {
            let child = match ty {
                Type::Union(arms) => {
                    types.extend(arms);
                    continue;
                }
                Type::Array(element) | Type::Map(element) => &**element,
                Type::Any => ty,
                Type::Object(index) => match resource.types.get(*index as usize)?.properties.as_slice() {
                    [] => ty,
                    properties => {
                        let Some(property) = find(properties, segment) else { continue };
                        name = &property.name;
                        &property.ty
                    }
                },
                Type::Boolean | Type::Integer | Type::Number | Type::String | Type::Enum(_) => continue,
            };
            if !children.contains(&child) {
                children.push(child);
            }
        }

        names.push(name);
        types = children;
    }
    (!types.is_empty()).then(|| names.join("/"))
}

fn find<'r>(properties: &'r [Property], name: &str) -> Option<&'r Property> {
    match properties.binary_search_by(|property| property.name.as_str().cmp(name)) {
        Ok(index) => properties.get(index),
        Err(_) => properties.iter().find(|property| property.cfn_name == name),
    }
}
