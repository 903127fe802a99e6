//! Translates the files of one directory into the sections of a program or component.

use std::cell::RefCell;
use std::collections::HashSet;

use hcl_edit::structure::{Attribute, Block, Structure};

use super::components::Components;
use super::names::{Names, camel_case};
use super::read::File;
use super::term::Kind;
use super::{Entries, Request, Translator, comments, config};
use crate::diagnostic::Result;
use crate::packages::types::Ty;
use crate::syntax::writer::{Item, Yaml};

pub(super) const LOGICAL_NAME: &str = "__logicalName";

#[derive(Default)]
struct Sections {
    settings: Entries,
    config: Entries,
    resources: Entries,
    outputs: Entries,
    declared: HashSet<String>,
    output_names: HashSet<String>,
}

/// Returns the sections and the comments at the end of the files. Reports the first error of each declaration.
pub(super) fn translate(
    request: &Request<'_>,
    components: &RefCell<Components>,
    directory: &str,
    files: &[File],
) -> (Entries, String) {
    let mut names = declare(files, !directory.is_empty());
    let (mut sections, mut variables) = (Sections::default(), Entries::new());

    for File { source, body } in files {
        for structure in body {
            let name = name_of(structure).unwrap_or_default();
            let mut translator = Translator {
                request,
                components,
                directory,
                source,
                name_hint: camel_case(name, "value"),
                names: &mut names,
                variables: &mut variables,
                locals: Vec::new(),
                movable: true,
                guarded: false,
                depth: 0,
            };
            request.diagnostics.recover(translator.declaration(structure, &mut sections));
        }
    }

    let sections = [
        section("pulumi", sections.settings),
        section(if directory.is_empty() { "config" } else { "inputs" }, sections.config),
        section("variables", variables),
        section("resources", sections.resources),
        section("outputs", sections.outputs),
    ];
    (sections.into_iter().flatten().collect(), files.iter().map(|file| comments::around(&file.body)).collect())
}

pub(super) fn section(name: &str, entries: Entries) -> Option<(String, Item)> {
    (!entries.is_empty()).then(|| (name.to_owned(), Yaml::Mapping(entries).into()))
}

/// Collects the names first, because PCL allows a reference before its declaration.
fn declare(files: &[File], is_component: bool) -> Names {
    let structures = || files.iter().flat_map(|file| &file.body);
    let mut declarations = Vec::new();
    for structure in structures().filter(|structure| is_referable(structure)) {
        // A caller sets the inputs of a component by their PCL names.
        let block = structure.as_block().filter(|block| !(is_component && block.has_ident("config")));
        let logical_name = block.and_then(|block| block.body.get_attribute(LOGICAL_NAME)?.value.as_str());
        declarations.extend(name_of(structure).map(|name| (name, logical_name)));
    }
    let mut names = Names::new(&declarations);
    for block in structures().filter_map(Structure::as_block) {
        match (block.ident.as_str(), block.labels.first()) {
            ("config", Some(name)) => names.set_kind(name.as_str(), config::kind(block)),
            ("resource" | "read", Some(name)) => names.set_kind(name.as_str(), Kind::Remote),
            _ => {}
        }
    }
    names
}

fn is_referable(structure: &Structure) -> bool {
    structure
        .as_block()
        .is_none_or(|block| matches!(block.ident.as_str(), "config" | "resource" | "read" | "component"))
}

fn name_of(structure: &Structure) -> Option<&str> {
    match structure {
        Structure::Attribute(attribute) => Some(attribute.key.as_str()),
        Structure::Block(block) => block.labels.first().map(|label| label.as_str()),
    }
}

impl Translator<'_> {
    fn declaration(&mut self, structure: &Structure, sections: &mut Sections) -> Result<()> {
        let name = name_of(structure).unwrap_or_default();
        if is_referable(structure) && !sections.declared.insert(name.to_owned()) {
            return Err(self.error(structure, format!("`{name}` is declared twice")).help("rename one"));
        }

        let block = match structure {
            Structure::Attribute(attribute) => return self.local_variable(attribute),
            Structure::Block(block) => block,
        };
        let key = self.names.key(name).to_owned();
        let mut comment = comments::around(block) + &comments::around(&block.body);

        match (block.ident.as_str(), block.labels.len()) {
            ("config", 1 | 2) => {
                let config = self.config(block, &key, &mut comment)?;
                sections.config.push((key, self.item(block, config, comment)));
            }
            ("resource" | "read", 2) | ("component", 1 | 2) => {
                let resource = self.resource(block, name, &key)?;
                sections.resources.push((key, Item { spaced: true, ..self.item(block, resource, comment) }));
            }
            ("output", 1 | 2) => {
                let name = self.constant_attribute(block, LOGICAL_NAME)?.unwrap_or_else(|| name.to_owned());
                if !sections.output_names.insert(name.clone()) {
                    return Err(self.error(block, format!("output `{name}` is declared twice")).help("rename one"));
                }
                self.check_fields(block, &["value", "description", LOGICAL_NAME], &mut comment)?;
                let value = self.expr(&self.required(block, "value")?.value, &Ty::Any)?;
                sections.outputs.push((name, self.item(block, value.into_yaml(), comment)));
            }
            ("pulumi", 0) => {
                self.check_fields(block, &["requiredVersionRange"], &mut comment)?;
                if let Some(range) = block.body.get_attribute("requiredVersionRange") {
                    let range = self.expr(&range.value, &Ty::String)?.into_yaml();
                    sections.settings.push(("requiredVersion".to_owned(), self.item(block, range, comment)));
                }
            }
            // `packages::declared` reads these in the root directory of a project.
            ("package", 0 | 1) => {}
            ("config" | "resource" | "read" | "component" | "output" | "pulumi" | "package", _) => {
                let invalid = self.error(block, format!("wrong number of labels for `{}`", block.ident.as_str()));
                return Err(invalid.help("a resource, for example, starts with `resource NAME \"TYPE\"`"));
            }
            (kind, _) => return Err(self.unsupported(block, &format!("a `{kind}` block"))),
        }
        Ok(())
    }

    fn local_variable(&mut self, attribute: &Attribute) -> Result<()> {
        let name = attribute.key.as_str();
        let value = self.expr(&attribute.value, &Ty::Any)?;
        self.names.set_kind(name, value.kind());
        let item = self.item(attribute, value.into_yaml(), comments::around(attribute));
        self.variables.push((self.names.key(name).to_owned(), item));
        Ok(())
    }

    /// Rejects content of `block` other than `fields`, and adds its comments and its description to `comment`.
    pub(super) fn check_fields(&mut self, block: &Block, fields: &[&str], comment: &mut String) -> Result<()> {
        for structure in &block.body {
            let name = structure.as_attribute().map_or("", |attribute| attribute.key.as_str());
            if !fields.contains(&name) {
                let unknown = self.error(structure, format!("unexpected content in `{}`", block.ident.as_str()));
                return Err(unknown.suggest(name, fields.iter().copied()));
            }
            *comment += &comments::around(structure);
        }
        // The reference host warns about a `description` field.
        comment.extend(self.constant_attribute(block, "description")?);
        Ok(())
    }

    pub(super) fn required<'b>(&self, block: &'b Block, name: &str) -> Result<&'b Attribute> {
        let missing = || self.error(block, format!("`{}` has no `{name}`", block.ident.as_str())).help("add it");
        block.body.get_attribute(name).ok_or_else(missing)
    }

    pub(super) fn constant_attribute(&mut self, block: &Block, name: &str) -> Result<Option<String>> {
        block.body.get_attribute(name).map(|attribute| self.constant(&attribute.value)).transpose()
    }
}
