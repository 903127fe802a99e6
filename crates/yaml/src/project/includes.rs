//! Merges the files that `fn::pulumi:include` names into the program.

use std::collections::HashSet;
use std::path::{Path, PathBuf};

use super::files::read_source;
use crate::ast::{DeclarationKind, Name, Program};
use crate::diagnostic::{Diagnostics, Result, error};
use crate::parse::{FREE_KEY_PREFIX, check_default_provider_pins, parse};

const MAX_DEPTH: usize = 64;

/// Includes each file once. `main` is the path of the program's own file, unless a compiler printed it.
pub(super) fn expand(program: &mut Program, directory: &Path, main: Option<&Path>, diagnostics: &Diagnostics) {
    let paths = std::mem::take(&mut program.includes);
    if paths.is_empty() {
        return;
    }
    let root = directory.canonicalize().unwrap_or_else(|_| directory.to_owned());
    let chain = Vec::from_iter(main.and_then(|main| root.join(main).canonicalize().ok()));
    Includer { program, root: &root, chain, included: HashSet::new(), diagnostics }.include_all(&root, &paths);
    check_default_provider_pins(&program.body, diagnostics);
    let mut outputs = HashSet::new();
    for declaration in &program.body.declarations {
        let Name { text, span } = &declaration.name;
        if matches!(declaration.kind, DeclarationKind::Output(_)) && !outputs.insert(text) {
            diagnostics.report(error(*span, format!("another file also has the output `{text}`")).help("rename one"));
        }
    }
}

struct Includer<'a> {
    program: &'a mut Program,
    /// The program's directory. Like the other paths, it has its links resolved.
    root: &'a Path,
    /// The files that lead to the current one.
    chain: Vec<PathBuf>,
    included: HashSet<PathBuf>,
    diagnostics: &'a Diagnostics,
}

impl Includer<'_> {
    fn include_all(&mut self, base: &Path, paths: &[Name]) {
        for path in paths {
            let result = self.include(base, path);
            self.diagnostics.recover(result);
        }
    }

    fn include(&mut self, base: &Path, written: &Name) -> Result<()> {
        let path = self.locate(base, written)?;
        if !self.included.insert(path.clone()) {
            return Ok(());
        }
        let source = read_source(self.root, &path, self.diagnostics).map_err(|cause| cause.or_at(written.span))?;
        let file = parse(&source, self.diagnostics)?;
        let nested = self.merge(file);
        self.chain.push(path.clone());
        self.include_all(path.parent().unwrap_or(self.root), &nested);
        self.chain.pop();
        Ok(())
    }

    fn locate(&self, base: &Path, Name { text, span }: &Name) -> Result<PathBuf> {
        let path = base.join(text).canonicalize().map_err(|cause| {
            error(*span, format!("failed to read `{text}`: {cause}"))
                .help("the path starts at the directory of this file, and cannot have wildcards")
        })?;
        if !path.starts_with(self.root) {
            let outside = error(*span, format!("`{text}` is outside the program's directory, or links there"));
            return Err(outside.help("move the file into that directory"));
        }
        if let Some(start) = self.chain.iter().position(|earlier| *earlier == path) {
            let cycle = self.chain[start..].iter().chain([&path]);
            let names: Vec<_> = cycle.map(|it| it.strip_prefix(self.root).unwrap_or(it).to_string_lossy()).collect();
            let message = format!("`{text}` includes itself: {}", names.join(" -> "));
            return Err(error(*span, message).help("remove this path; all files share their names already"));
        }
        if self.chain.len() > MAX_DEPTH {
            let deep = error(*span, format!("includes are nested more than {MAX_DEPTH} levels deep"));
            return Err(deep.help("include the files from the program itself"));
        }
        Ok(path)
    }

    /// Moves the declarations of `file` into the program, and returns the paths that it includes.
    fn merge(&mut self, file: Program) -> Vec<Name> {
        // Resources that were moved here without their `resources:` line would otherwise be deleted.
        for key in file.other_keys.iter().filter(|key| !key.text.starts_with(FREE_KEY_PREFIX)) {
            let help =
                "use `config`, `variables`, `resources`, `outputs` or `components`; keys for anchors start with `x-`";
            self.diagnostics.report(error(key.span, format!("unknown section `{}`", key.text)).help(help));
        }
        let body = &mut self.program.body;
        for (package, mut provider) in file.body.default_providers {
            let span = file.body.declarations[provider.declaration].name.span;
            provider.declaration += body.declarations.len();
            self.diagnostics.recover(body.add_default_provider(package, provider, span));
        }
        body.declarations.extend(file.body.declarations);
        self.program.components.extend(file.components);
        self.program.namespace = self.program.namespace.take().or(file.namespace);
        file.includes
    }
}
