//! Resolves names and orders declarations by their dependencies.
//!
//! Traversals use explicit stacks, because a chain of references can be as long as the program.

use std::collections::{BTreeMap, HashMap, HashSet};

use crate::ast::{Body, Declaration, DeclarationKind, ExprKind, Name, Operator};
use crate::config::Inputs;
use crate::diagnostic::{Diagnostic, Diagnostics, Span, error};

/// The properties of the built-in variable `pulumi`.
pub(crate) const PULUMI_PROPERTIES: [&str; 5] = ["cwd", "organization", "project", "rootDirectory", "stack"];

/// The number of names that the message about a cycle lists.
const MAX_CYCLE_NAMES: usize = 20;

/// The number of checks of the config that resources wait for. Each costs a pass over the declarations.
const MAX_CONFIG_CHECKS: usize = 256;

/// The meaning of a name.
pub(crate) enum Binding {
    Pulumi,
    Declaration(usize),
    /// A config value that the program does not declare.
    Input,
}

pub(crate) struct Graph<'a> {
    pub body: &'a Body,
    pub inputs: &'a Inputs,
    names: HashMap<&'a str, usize>,
    /// For each declaration, those that it waits for, with the location at which to report a cycle.
    pub dependencies: Vec<BTreeMap<usize, Span>>,
    /// All declarations, dependencies first.
    pub order: Vec<usize>,
}

impl<'a> Graph<'a> {
    /// Builds the graph and reports duplicate names, unknown names and cycles.
    pub fn build(body: &'a Body, inputs: &'a Inputs, diagnostics: &Diagnostics) -> Self {
        let mut graph = Self { body, inputs, names: HashMap::new(), dependencies: Vec::new(), order: Vec::new() };
        for index in 0..body.declarations.len() {
            graph.declare(index, diagnostics);
        }
        graph.dependencies = body.declarations.iter().map(|it| graph.direct_dependencies(it, diagnostics)).collect();
        graph.add_implicit_dependencies();
        graph.order = graph.sort(diagnostics);
        graph
    }

    pub fn lookup(&self, name: &str) -> Option<Binding> {
        if name == "pulumi" {
            return Some(Binding::Pulumi);
        }
        let declared = self.names.get(self.inputs.local_name(name)).copied();
        declared.map(Binding::Declaration).or_else(|| self.inputs.get(name).map(|_| Binding::Input))
    }

    /// Whether `declaration` is config with a supplied value, so that its default is not used.
    pub fn is_supplied(&self, declaration: &Declaration) -> bool {
        matches!(declaration.kind, DeclarationKind::Config(_)) && self.inputs.get(&declaration.name.text).is_some()
    }

    fn declare(&mut self, index: usize, diagnostics: &Diagnostics) {
        let declaration = &self.body.declarations[index];
        if matches!(declaration.kind, DeclarationKind::Output(_) | DeclarationKind::RequiredVersion(_)) {
            return;
        }
        let Name { text, span } = &declaration.name;
        let conflict = match self.lookup(text) {
            Some(Binding::Pulumi) => "is reserved".to_owned(),
            Some(Binding::Declaration(first)) => {
                let first = self.body.declarations[first].name.span;
                let source = diagnostics.source(first);
                let file = if first.source == span.source { String::new() } else { format!(" of {}", source.name) };
                format!("is also declared on line {}{file}", source.position(first.start).0)
            }
            Some(Binding::Input) if !self.is_supplied(declaration) => "is also a key of the stack's config".to_owned(),
            Some(Binding::Input) | None => {
                self.names.insert(self.inputs.local_name(text), index);
                return;
            }
        };
        let help = "rename it; config, variables and resources share one namespace";
        diagnostics.report(error(*span, format!("the name `{text}` {conflict}")).help(help));
    }

    /// Returns the declarations that `declaration` refers to, and the default provider of a resource.
    fn direct_dependencies(&self, declaration: &Declaration, diagnostics: &Diagnostics) -> BTreeMap<usize, Span> {
        let mut dependencies = BTreeMap::new();
        if self.is_supplied(declaration) {
            return dependencies;
        }
        declaration.walk(&mut |expr| {
            for access in expr.accesses() {
                match self.lookup(&access.root.text) {
                    Some(Binding::Declaration(index)) => _ = dependencies.entry(index).or_insert(access.root.span),
                    None if !diagnostics.is_full() => diagnostics.report(self.unknown_name(&access.root)),
                    Some(Binding::Pulumi | Binding::Input) | None => {}
                }
            }
        });
        let provider = declaration.as_resource().and_then(|resource| self.body.default_provider(&resource.target));
        dependencies.extend(provider.map(|provider| (provider.declaration, declaration.name.span)));
        dependencies
    }

    fn unknown_name(&self, name: &Name) -> Diagnostic {
        let candidates = self.names.keys().copied().chain(self.inputs.values.keys().map(String::as_str));
        error(name.span, format!("no resource, variable or config is named `{}`", name.text))
            .help("declare it, or write `$${` for a literal `${`")
            .suggest(name.text.trim(), candidates.chain(["pulumi"]))
    }

    /// Makes whatever may use a default provider wait for it, resources for the checks of the config, and everything
    /// for the check of the CLI version. Declarations that the provider or the check itself depends on are exempt.
    fn add_implicit_dependencies(&mut self) {
        let body = self.body;
        for provider in body.default_providers.values().map(|provider| provider.declaration) {
            self.add_prerequisite(provider, |declaration| {
                let mut defaults =
                    declaration.targets().into_iter().filter_map(|target| body.fallback_provider(target));
                defaults.any(|default| default.declaration == provider)
                    || declaration.as_resource().is_some_and(|resource| resource.target.component.is_some())
            });
        }
        let checks = body.declarations.iter().enumerate().filter(|(_, declaration)| {
            let mut is_check = false;
            if let DeclarationKind::Variable(_) = declaration.kind {
                declaration.walk(&mut |expr| {
                    if let ExprKind::Operation(Operator::NotImplemented, note) = &expr.kind {
                        is_check |= note.iter().any(|note| note.as_config_error().is_some());
                    }
                });
            }
            is_check
        });
        for (index, _) in checks.take(MAX_CONFIG_CHECKS) {
            self.add_prerequisite(index, |declaration| declaration.as_resource().is_some());
        }
        if let Some(index) =
            body.declarations.iter().position(|it| matches!(it.kind, DeclarationKind::RequiredVersion(_)))
        {
            self.add_prerequisite(index, |_| true);
        }
    }

    /// Makes the selected declarations wait for `prerequisite`, except those that it depends on itself.
    fn add_prerequisite(&mut self, prerequisite: usize, is_selected: impl Fn(&Declaration) -> bool) {
        let mut exempt = HashSet::from([prerequisite]);
        let mut stack = vec![prerequisite];
        while let Some(index) = stack.pop() {
            stack.extend(self.dependencies[index].keys().filter(|dependency| exempt.insert(**dependency)));
        }
        for (index, declaration) in self.body.declarations.iter().enumerate() {
            if !exempt.contains(&index) && is_selected(declaration) {
                self.dependencies[index].entry(prerequisite).or_insert(declaration.name.span);
            }
        }
    }

    /// Sorts by depth-first search in declaration order.
    fn sort(&self, diagnostics: &Diagnostics) -> Vec<usize> {
        #[derive(Clone, Copy, PartialEq)]
        enum Visit {
            New,
            OnPath(usize),
            Done,
        }

        let mut visits = vec![Visit::New; self.dependencies.len()];
        let mut edges: Vec<_> = self.dependencies.iter().map(BTreeMap::iter).collect();
        let mut order = Vec::new();

        for root in 0..visits.len() {
            let mut path = Vec::from_iter((visits[root] == Visit::New).then_some(root));
            while let Some(&index) = path.last() {
                visits[index] = Visit::OnPath(path.len() - 1);
                let Some((&next, &span)) = edges[index].next() else {
                    visits[index] = Visit::Done;
                    order.extend(path.pop());
                    continue;
                };
                match visits[next] {
                    Visit::New => path.push(next),
                    Visit::OnPath(start) => diagnostics.report(self.cycle(&path[start..], span)),
                    Visit::Done => {}
                }
            }
        }
        order
    }

    fn cycle(&self, path: &[usize], span: Span) -> Diagnostic {
        let name = |index: &usize| self.body.declarations[*index].name.text.as_str();
        let mut names: Vec<_> = path.iter().take(MAX_CYCLE_NAMES).map(name).collect();
        names.extend((path.len() > MAX_CYCLE_NAMES).then_some("…"));
        names.extend(path.first().map(name));
        error(span, format!("circular dependency: {}", names.join(" -> "))).help("remove one of these references")
    }
}
