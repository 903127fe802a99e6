//! Templates in, PCL and diagnostics out.

mod bad_input;
mod checks;
mod constants;
mod eventual;
mod functions;
mod languages;
mod resources;
mod wrappers;

use std::collections::BTreeMap;

use super::{Options, Project, translate};
use crate::diagnostic::Diagnostics;
use crate::template::Stack;
use crate::{document, template};

fn stack(file: &str, text: &[u8], diagnostics: &mut Diagnostics) -> Stack {
    let root = document::read(file, text, diagnostics);
    let template = diagnostics.check(root).map(|root| template::parse(&root, diagnostics)).unwrap_or_default();
    Stack { template, nested: BTreeMap::new(), id: None }
}

/// Returns the project, and the diagnostics as they are printed.
fn finish(stack: &Stack, mut diagnostics: Diagnostics) -> (Project, String) {
    let project =
        if diagnostics.has_errors() { Project::new() } else { translate(stack, &Options::default(), &mut diagnostics) };
    (project, diagnostics.into_sorted().iter().map(|it| format!("{it}\n")).collect())
}

/// Returns the program and the diagnostics.
fn convert(text: impl AsRef<[u8]>) -> (String, String) {
    let mut diagnostics = Diagnostics::default();
    let (mut project, messages) = finish(&stack("t.yaml", text.as_ref(), &mut diagnostics), diagnostics);
    (project.remove("main.pp").unwrap_or_default(), messages)
}

/// Asserts that `text` has the fragments in order, ignoring the amount of white space.
#[track_caller]
fn assert_has(text: &str, fragments: &[&str]) {
    let flat = text.split_whitespace().collect::<Vec<_>>().join(" ");
    let mut rest = flat.as_str();
    for fragment in fragments {
        rest =
            rest.split_once(fragment).unwrap_or_else(|| panic!("`{fragment}` is missing or misplaced in:\n{text}")).1;
    }
}

/// Asserts the program of a template that has no error, and its warnings.
#[track_caller]
fn check(template: &str, program: &[&str], warnings: &[&str]) -> String {
    let (text, messages) = convert(template);
    assert!(!messages.contains("error: "), "{messages}");
    assert_eq!(messages.matches("warning: ").count(), warnings.len(), "{messages}");
    assert_has(&messages, warnings);
    assert_has(&text, program);
    text
}
