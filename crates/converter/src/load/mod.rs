//! Reads a template file, with the local templates of its nested stacks.

pub(crate) mod declared;
mod file;
mod program;
mod sam;

use std::collections::{BTreeMap, HashMap};
use std::path::{Path, PathBuf};
use std::rc::Rc;

pub(crate) use file::{find_template, project_directory, text_in, text_in_project};

use crate::diagnostic::{Diagnostic, Diagnostics, Location, error};
use crate::document::{self, Kind, Node};
use crate::template::{self, ExprKind, Resource, Stack, Template};

const MAX_NESTING_DEPTH: usize = 16;
/// The limits of all stacks together. A template counts once for each stack that uses it.
const MAX_STACKS: usize = 1000;
const MAX_TOTAL_NODES: usize = 2 * document::MAX_NODES;
const MAX_TOTAL_BYTES: usize = 4 * document::MAX_BYTES;

/// Reads `file`, which is relative to `directory`. Returns `None` after an error.
///
/// `region` selects the partition of the ARNs that the SAM translator writes.
pub(crate) fn stack(
    directory: &Path,
    file: &str,
    region: Option<&str>,
    diagnostics: &mut Diagnostics,
) -> Option<Stack> {
    let mut loader = Loader { directory, region, files: HashMap::new(), ancestors: Vec::new(), total: Size::default() };
    let stack = loader.stack(file, None, diagnostics);
    stack.filter(|_| !diagnostics.has_errors())
}

struct Loader<'a> {
    directory: &'a Path,
    region: Option<&'a str>,
    /// By canonical path, so that all spellings of a path share one component. `None` after an error.
    files: HashMap<PathBuf, Option<Rc<File>>>,
    /// The files that enclose the current stack, outermost first.
    ancestors: Vec<Rc<File>>,
    total: Size,
}

struct File {
    template: Template,
    /// The path of each nested stack's local template, by the stack's name.
    nested: Vec<(String, NestedPath)>,
    size: Size,
}

struct NestedPath {
    file: String,
    at: Location,
}

#[derive(Default)]
struct Size {
    stacks: usize,
    nodes: usize,
    bytes: usize,
}

impl Loader<'_> {
    /// `at` is the location that names the file, if the stack is nested.
    fn stack(&mut self, name: &str, at: Option<&Location>, diagnostics: &mut Diagnostics) -> Option<Stack> {
        if self.total.is_excessive() || diagnostics.is_full() {
            return None;
        }
        let path = diagnostics.check(file::locate(self.directory, name, at))?;
        if !self.files.contains_key(&path) {
            let file = self.read(&path, name, at, diagnostics);
            self.files.insert(path.clone(), file.map(Rc::new));
        }
        let file = self.files.get(&path)?.clone()?;
        diagnostics.check(self.admit(&file, at))?;

        self.ancestors.push(file.clone());
        let mut nested = BTreeMap::new();
        for (name, path) in &file.nested {
            nested.extend(self.stack(&path.file, Some(&path.at), diagnostics).map(|stack| (name.clone(), stack)));
        }
        self.ancestors.pop();
        Some(Stack { template: file.template.clone(), nested, id: None })
    }

    /// Counts one more use of `file`, and checks it against the limits.
    fn admit(&mut self, file: &Rc<File>, at: Option<&Location>) -> Result<(), Diagnostic> {
        self.total.stacks += 1;
        self.total.nodes += file.size.nodes;
        self.total.bytes += file.size.bytes;
        if self.total.is_excessive() {
            let message = format!(
                "the nested stacks add up to more than {MAX_STACKS} stacks, {MAX_TOTAL_NODES} values or {} MiB",
                MAX_TOTAL_BYTES >> 20
            );
            return Err(error(at, message, "convert the nested templates separately"));
        }
        if let Some(start) = self.ancestors.iter().position(|ancestor| Rc::ptr_eq(ancestor, file)) {
            let cycle: Vec<_> = self.ancestors.iter().skip(start).chain([file]).map(|it| &*it.template.file).collect();
            let message = format!("the nested stacks form a cycle: {}", cycle.join(" -> "));
            return Err(error(at, message, "remove one of these stacks, or correct its TemplateURL"));
        }
        if self.ancestors.len() > MAX_NESTING_DEPTH {
            let message = format!("stacks are nested more than {MAX_NESTING_DEPTH} levels deep");
            return Err(error(at, message, "convert the inner templates separately"));
        }
        Ok(())
    }

    fn read(&self, path: &Path, name: &str, at: Option<&Location>, diagnostics: &mut Diagnostics) -> Option<File> {
        let bytes = diagnostics.check(file::read(path, name, at))?;
        let root = document::read(name, &bytes, diagnostics);
        let root = diagnostics.check(root)?;
        // SAM cannot read loops, and the size of a stack includes their instances.
        let root = template::expand_loops(&root, diagnostics);
        let (root, looped) = diagnostics.check(root)?;
        let (root, fixed) = sam::expand(root.into_owned(), self.region, diagnostics)?;
        let mut template = Template { file: name.to_owned(), ..template::parse(&root, diagnostics) };
        template.mark_looped(&looped);
        template.mark_expanded(&fixed, "the SAM template");
        let declarations = root.get("Resources").and_then(|it| it.entries().ok()).unwrap_or_default();
        let declarations: HashMap<_, _> = declarations.iter().map(|(name, node)| (name, node)).collect();
        let mut nested = Vec::new();
        for resource in template.resources.iter().filter(|resource| resource.is_nested_stack()) {
            let path = self.nested_path(resource, declarations.get(&resource.name).copied(), name);
            nested.extend(path.map(|path| (resource.name.clone(), path)));
        }
        let mut size = Size::default();
        size.add(&root);
        Some(File { template, nested, size })
    }

    /// Returns the local template of a nested stack. A stack without one stays a CloudFormation stack.
    fn nested_path(&self, stack: &Resource, declaration: Option<&Node>, parent: &str) -> Option<NestedPath> {
        let url = stack.property("TemplateURL")?;
        if let ExprKind::String(path) = &url.kind
            && !path.contains("://")
        {
            return Some(NestedPath { file: file::beside(parent, path), at: url.at.clone() });
        }
        // The CDK writes the URL of its asset bucket, and records the file that it uploads there.
        let asset = declaration?.get("Metadata")?.get("aws:asset:path")?;
        let file = file::beside(parent, asset.text().ok()?);
        self.directory.join(&file).is_file().then(|| NestedPath { file, at: asset.at.clone() })
    }
}

impl Size {
    fn add(&mut self, node: &Node) {
        self.nodes += 1;
        match &node.kind {
            Kind::Null | Kind::Boolean(_) => {}
            Kind::Number(text) | Kind::String(text) => self.bytes += text.len(),
            Kind::List(items) => items.iter().for_each(|item| self.add(item)),
            Kind::Mapping(entries) => {
                for (key, value) in entries {
                    self.bytes += key.len();
                    self.add(value);
                }
            }
        }
    }

    fn is_excessive(&self) -> bool {
        self.stacks > MAX_STACKS || self.nodes > MAX_TOTAL_NODES || self.bytes > MAX_TOTAL_BYTES
    }
}
