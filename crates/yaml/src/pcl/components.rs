//! Translates each directory that a `component` block names into one entry of the section `components`.

use std::collections::{BTreeMap, BTreeSet, HashMap};

use hcl_edit::structure::{Block, BlockLabel};

use super::module::LOGICAL_NAME;
use super::names::camel_case;
use super::term::Term;
use super::{Entries, Translator, config, module};
use crate::ast::LOCAL_PACKAGE;
use crate::diagnostic::{Diagnostic, Result};
use crate::packages::types::Ty;
use crate::syntax::writer::{Item, Yaml};

const MAX_NESTING: usize = 32;

/// Links can give one directory any number of paths.
const MAX_COMPONENTS: usize = 1000;

#[derive(Default)]
pub(super) struct Components {
    definitions: Entries,
    /// The names of the inputs of each component that has only a type token.
    without_source: BTreeMap<String, BTreeSet<String>>,
    /// The name of each component by its directory.
    names: HashMap<String, String>,
    /// The types of the inputs by type token.
    inputs: HashMap<String, HashMap<String, Ty>>,
    /// The directories that are being translated, outermost first.
    open: Vec<String>,
}

impl Components {
    pub fn into_definitions(mut self) -> Entries {
        for (token, inputs) in self.without_source {
            let optional = || Term::mapping([("default", Term::null())]).into_yaml().into();
            let inputs = module::section("inputs", inputs.into_iter().map(|name| (name, optional())).collect());
            self.definitions.push((token, Item { spaced: true, ..Yaml::Mapping(Vec::from_iter(inputs)).into() }));
        }
        self.definitions
    }

    pub fn input_type(&self, token: &str, name: &str) -> Option<Ty> {
        self.inputs.get(token)?.get(name).cloned()
    }

    /// Names a component as Pulumi's other languages do, so that its URN is the same: `./my-app` is `MyApp`.
    fn add(&mut self, directory: &str) -> String {
        let words = directory.rsplit('/').next().unwrap_or_default().split(|it: char| !it.is_alphanumeric());
        let base = words.fold(String::new(), |name, word| camel_case(&name, word));
        let mut name = base.clone();
        let mut suffix = 1;
        while name.is_empty() || self.names.values().any(|other| *other == name) {
            suffix += 1;
            name = format!("{base}{suffix}");
        }
        self.names.insert(directory.to_owned(), name.clone());
        name
    }
}

impl Translator<'_> {
    /// Returns the type token of the component at `path`, and translates it on its first use.
    pub(super) fn component(&mut self, path: &BlockLabel) -> Result<String> {
        let directory = resolve(self.directory, path.as_str()).ok_or_else(|| {
            self.error(path, "the component is outside the project").help("move it below the program's directory")
        })?;

        let mut components = self.components.borrow_mut();
        if directory.is_empty() || components.open.contains(&directory) {
            return Err(self.error(path, "the component includes itself").help("remove this instance"));
        }
        if let Some(name) = components.names.get(&directory) {
            return Ok(token(name));
        }
        if components.open.len() >= MAX_NESTING || components.names.len() >= MAX_COMPONENTS {
            let message = format!("more than {MAX_COMPONENTS} components, or more than {MAX_NESTING} levels of them");
            return Err(self.error(path, message).help("check for a link to an enclosing directory"));
        }

        let name = components.add(&directory);
        let files = self.request.tree.read(&directory).map_err(|cause| Diagnostic {
            span: cause.span.or(Some(self.span(path))),
            help: cause.help.or(Some("check the path".to_owned())),
            ..cause
        })?;
        if files.is_empty() {
            return Err(self.error(path, format!("`{directory}` has no `.pp` files")).help("check the path"));
        }

        components.open.push(directory.clone());
        drop(components);
        let (sections, comment) = module::translate(self.request, self.components, &directory, &files);

        let mut components = self.components.borrow_mut();
        components.open.pop();
        let definition = Item { spaced: true, ..self.item(path, Yaml::Mapping(sections), comment) };
        components.inputs.insert(token(&name), config::input_types(&files));
        components.definitions.push((name.clone(), definition));
        Ok(token(&name))
    }

    /// Notes `component NAME { token = "…" }`, which only groups resources and records its inputs.
    pub(super) fn component_without_source(&mut self, block: &Block) -> Result<String> {
        let token = self.constant(&self.required(block, "token")?.value)?;
        let inputs =
            block.body.attributes().map(|it| it.key.as_str()).filter(|it| !["token", LOGICAL_NAME].contains(it));
        let mut components = self.components.borrow_mut();
        components.without_source.entry(token.clone()).or_default().extend(inputs.map(str::to_owned));
        Ok(token)
    }
}

fn token(name: &str) -> String {
    format!("{LOCAL_PACKAGE}:index:{name}")
}

/// Resolves `path` from `directory`, or returns `None` if it is absolute or leaves the root.
fn resolve(directory: &str, path: &str) -> Option<String> {
    let mut segments = Vec::new();
    for segment in directory.split('/').chain(path.split(['/', '\\'])) {
        match segment {
            "" | "." => {}
            ".." => _ = segments.pop()?,
            _ => segments.push(segment),
        }
    }
    (!path.starts_with(['/', '\\'])).then(|| segments.join("/"))
}
