//! Translates PCL, the language that `pulumi convert` and `pulumi import` generate code from, into a YAML program.
//!
//! Translation follows the syntax, without a binder, and preserves order, comments and logical names.
//! Schemas serve to convert scalars, name positional arguments and choose `return`.
//! `concat`, `contains`, `jsondecode`, `lower`, `merge` and `upper` of the `std` package become extensions.
//! `project::convert` then checks the result like any program, which finds cycles, type errors and extensions.

mod backtracking;
mod comments;
mod components;
mod config;
mod expr;
mod functions;
mod invoke;
mod lines;
mod module;
mod names;
mod operators;
pub(crate) mod packages;
pub(crate) mod read;
mod resource;
pub(crate) mod schemas;
mod template;
mod term;
mod traversal;

use std::cell::RefCell;
use std::rc::Rc;

use components::Components;
use names::{Local, Names};
use read::{File, Tree};

use crate::diagnostic::{Diagnostic, Diagnostics, Source, Span, error};
use crate::packages::Packages;
use crate::syntax::writer::{Document, Item, Yaml};

/// The name of the generated file.
pub(crate) const PROGRAM_FILE: &str = "Main.yaml";

type Entries = Vec<(String, Item)>;

pub(crate) struct Request<'a> {
    /// The source of components.
    pub tree: &'a dyn Tree,
    /// Absent for the code of `pulumi import`, which is a fragment: it may refer to names that it does not declare.
    pub project: Option<ProjectContext<'a>>,
    pub diagnostics: &'a Diagnostics,
}

pub(crate) struct ProjectContext<'a> {
    pub packages: &'a Packages<'a>,
    pub schemas: &'a schemas::Schemas<'a>,
}

/// Returns the program for the files of the root directory, or `None` after reporting errors.
pub(crate) fn generate(request: &Request<'_>, files: &[File]) -> Option<Document> {
    let components = RefCell::<Components>::default();
    let (mut sections, final_comment) = module::translate(request, &components, "", files);
    sections.extend(module::section("components", components.into_inner().into_definitions()));
    sections.iter_mut().for_each(|(_, section)| section.spaced = true);
    let mut document = Document::new(&Yaml::Mapping(sections));
    document.comment(&final_comment, 0);
    (!request.diagnostics.has_errors()).then_some(document)
}

/// Translates one declaration of the program or of a component.
struct Translator<'a> {
    request: &'a Request<'a>,
    components: &'a RefCell<Components>,
    /// The directory of the file, relative to the program's. It is empty outside components.
    directory: &'a str,
    source: &'a Rc<Source>,
    names: &'a mut Names,
    /// The section `variables`, which also receives the expressions that YAML cannot write in place.
    variables: &'a mut Entries,
    /// The name for such a variable.
    name_hint: String,
    /// The loop variables in scope, innermost last.
    locals: Vec<Local>,
    /// Whether the current expression is evaluated exactly once, so that it can move to a variable.
    movable: bool,
    /// Whether a `try` or `can` catches the failure of the current expression.
    guarded: bool,
    depth: usize,
}

impl Translator<'_> {
    fn span(&self, syntax: &impl hcl_edit::Span) -> Span {
        let range = syntax.span().unwrap_or_default();
        self.source.span(range.start, range.end)
    }

    fn error(&self, syntax: &impl hcl_edit::Span, message: impl Into<String>) -> Diagnostic {
        error(self.span(syntax), message)
    }

    fn unsupported(&self, syntax: &impl hcl_edit::Span, feature: &str) -> Diagnostic {
        self.error(syntax, format!("{feature} cannot be expressed in YAML"))
            .help("remove it from the source, or convert to another language")
    }

    fn item(&self, syntax: &impl hcl_edit::Span, value: Yaml, comment: String) -> Item {
        Item { comment, origin: Some(self.span(syntax)), ..value.into() }
    }

    /// Runs `translate` for an expression that is evaluated conditionally or repeatedly.
    fn in_place<T>(&mut self, translate: impl FnOnce(&mut Self) -> T) -> T {
        let movable = std::mem::replace(&mut self.movable, false);
        let result = translate(self);
        self.movable = movable;
        result
    }
}
