//! Connects the resources of a program to the components that it declares.

use std::collections::HashMap;

use crate::ast::{Body, Component, DeclarationKind, Program};
use crate::diagnostic::{Diagnostics, Result, error};

/// Bounds the recursion of the evaluator.
const MAX_DEPTH: usize = 32;

/// Makes the components of a program local, and reports invalid names, cycles and excessive nesting.
pub(super) fn link(program: &mut Program, diagnostics: &Diagnostics) {
    let mut components = std::mem::take(&mut program.components);
    let indexes: HashMap<_, _> = components.iter().map(Component::local_token).zip(0..).collect();
    let project = program.name.as_ref().map(|name| name.text.as_str());
    for component in &mut components {
        diagnostics.extension(component.name.span, "a component inside a program");
        let token = component.local_token();
        if token.split(':').count() != 3 || token.split(':').any(str::is_empty) || token.starts_with("pulumi:") {
            let invalid = error(component.name.span, format!("invalid component name `{}`", component.name.text));
            diagnostics
                .report(invalid.help("write `NAME`, or `PACKAGE:MODULE:NAME` with a package other than `pulumi`"));
        }
        link_body(&mut component.body, project, &indexes, diagnostics);
    }
    link_body(&mut program.body, project, &indexes, diagnostics);
    let mut nesting = Nesting { components: &components, path: Vec::new(), depths: HashMap::new() };
    diagnostics.recover((0..components.len()).try_for_each(|index| nesting.depth(index).map(drop)));
    program.local_components = components;
}

fn link_body(body: &mut Body, project: Option<&str>, indexes: &HashMap<String, usize>, diagnostics: &Diagnostics) {
    for declaration in &mut body.declarations {
        let DeclarationKind::Resource(resource) = &mut declaration.kind else { continue };
        let written = &resource.target.token.text;
        let short = || indexes.get_key_value(&Component::short_token(written, project)?);
        if let Some((token, index)) = indexes.get_key_value(written).or_else(short) {
            resource.target.component = Some(*index);
            resource.target.token.text.clone_from(token);
            if let Some(id) = &resource.get_id {
                diagnostics.report(error(id.span, "a component cannot be read with `get`").help("use `properties`"));
            }
        }
    }
}

struct Nesting<'a> {
    components: &'a [Component],
    path: Vec<usize>,
    depths: HashMap<usize, usize>,
}

impl Nesting<'_> {
    /// Returns the number of levels that an instance of the component has.
    fn depth(&mut self, index: usize) -> Result<usize> {
        if let Some(depth) = self.depths.get(&index) {
            return Ok(*depth);
        }

        let components = self.components;
        let mut depth = 1;
        self.path.push(index);
        for resource in components[index].body.declarations.iter().filter_map(|it| it.as_resource()) {
            let (Some(inner), span) = (resource.target.component, resource.target.token.span) else { continue };
            if let Some(start) = self.path.iter().position(|outer| *outer == inner) {
                let names: Vec<_> =
                    self.path[start..].iter().chain([&inner]).map(|it| &*components[*it].name.text).collect();
                let message = format!("component `{}` contains itself: {}", names[0], names.join(" -> "));
                return Err(error(span, message).help("remove one of these resources"));
            }
            if self.path.len() < MAX_DEPTH {
                depth = depth.max(1 + self.depth(inner)?);
            }
            if self.path.len() >= MAX_DEPTH || depth > MAX_DEPTH {
                let deep = error(span, format!("components are nested more than {MAX_DEPTH} levels deep"));
                return Err(deep.help("merge some of them"));
            }
        }

        self.path.pop();
        self.depths.insert(index, depth);
        Ok(depth)
    }
}
