//! Finds expressions in places where the reference host accepts only some.
//! Other extensions are recorded while the program is loaded and type-checked.

use std::collections::HashSet;

use crate::ast::{Builtin, Declaration, DeclarationKind, Expr, ExprKind, OptionName};
use crate::diagnostic::Diagnostics;
use crate::graph::{Binding, Graph};

pub(crate) fn record_extensions(graph: &Graph<'_>, diagnostics: &Diagnostics) {
    for (index, declaration) in graph.body.declarations.iter().enumerate() {
        declaration.walk(&mut |expr| record_arguments(expr, diagnostics));
        for target in declaration.targets() {
            for (option, expr) in &target.options {
                if let Some(feature) = option_extension(graph, *option, expr) {
                    diagnostics.extension(expr.span, feature);
                }
            }
        }
        record_unordered_references(graph, index, declaration, diagnostics);
    }
}

fn record_arguments(expr: &Expr, diagnostics: &Diagnostics) {
    match &expr.kind {
        ExprKind::Invoke(invoke) => {
            let is_written = |it: &Expr| matches!(it.kind, ExprKind::Object(_) | ExprKind::Literal(value::Value::Null));
            if let Some(arguments) = invoke.arguments.as_ref().filter(|arguments| !is_written(arguments)) {
                diagnostics.extension(arguments.span, "an expression for all arguments of a function");
            }
        }
        ExprKind::Call(Builtin::AssetArchive, arguments) => {
            let is_call = |it: &Expr| matches!(it.kind, ExprKind::Call(..));
            for members in arguments {
                if !matches!(members.kind, ExprKind::Object(_)) || !members.children().into_iter().all(is_call) {
                    diagnostics.extension(members.span, "a reference in `fn::assetArchive`");
                }
            }
        }
        _ => {}
    }
}

fn option_extension(graph: &Graph<'_>, option: OptionName, expr: &Expr) -> Option<&'static str> {
    let is_literal = |expr: &Expr| matches!(expr.kind, ExprKind::Literal(_));
    let is_portable = match option {
        OptionName::AdditionalSecretOutputs
        | OptionName::HideDiffs
        | OptionName::IgnoreChanges
        | OptionName::ReplaceOnChanges => matches!(&expr.kind, ExprKind::List(items) if items.iter().all(is_literal)),
        OptionName::Aliases if expr.children().into_iter().any(is_former_name) => return Some("a name as an alias"),
        OptionName::Aliases => matches!(expr.kind, ExprKind::List(_)),
        OptionName::CustomTimeouts => matches!(expr.kind, ExprKind::Object(_)),
        OptionName::DeleteBeforeReplace | OptionName::Import | OptionName::RetainOnDelete => is_literal(expr),
        OptionName::DependsOn | OptionName::Providers | OptionName::ReplaceWith => {
            let is_name = matches!(&expr.kind, ExprKind::Reference(access) if access.steps.is_empty());
            let is_single_resource = is_name && refers_to_resource(graph, expr);
            return (is_single_resource || matches!(expr.kind, ExprKind::Object(_)))
                .then_some("a value other than a list here");
        }
        OptionName::EnvVarMappings | OptionName::Protect => !refers_to_resource(graph, expr),
        OptionName::DeletedWith | OptionName::Parent | OptionName::Provider | OptionName::ReplacementTrigger => true,
    };
    (!is_portable).then_some("this expression in an option")
}

fn is_former_name(alias: &Expr) -> bool {
    matches!(&alias.kind, ExprKind::Literal(value::Value::String(text)) if !text.is_empty() && !text.starts_with("urn:"))
}

/// The reference host does not wait for the references in config defaults and in some options.
/// It evaluates config first, then the resources in the order of the file, and variables when they are needed.
fn record_unordered_references(graph: &Graph<'_>, index: usize, declaration: &Declaration, diagnostics: &Diagnostics) {
    let mut unordered = Vec::new();
    let mut ordered = Vec::new();
    match &declaration.kind {
        DeclarationKind::Config(config) => unordered.extend(&config.default),
        DeclarationKind::Resource(resource) => {
            ordered.extend(&resource.get_id);
            if resource.get_id.is_some() { &mut unordered } else { &mut ordered }.extend(&resource.properties);
            for (option, expr) in &resource.target.options {
                use OptionName::{Aliases, DependsOn, Parent, Provider, Providers};
                let is_ordered = matches!(option, Aliases | DependsOn | Parent | Provider | Providers);
                if is_ordered { &mut ordered } else { &mut unordered }.push(expr);
            }
        }
        _ => {}
    }

    let awaited: HashSet<_> = ordered.into_iter().flat_map(|expr| referenced(graph, expr)).collect();
    let is_ready = |other: &usize| {
        let is_config = matches!(graph.body.declarations[*other].kind, DeclarationKind::Config(_));
        is_config || *other < index || awaited.contains(other)
    };
    for expr in unordered {
        if !referenced(graph, expr).iter().all(is_ready) {
            diagnostics.extension(expr.span, "a reference to a variable or a later resource here");
        }
    }
}

fn refers_to_resource(graph: &Graph<'_>, expr: &Expr) -> bool {
    referenced(graph, expr).into_iter().any(|index| graph.body.declarations[index].as_resource().is_some())
}

fn referenced(graph: &Graph<'_>, expr: &Expr) -> Vec<usize> {
    let mut indexes = Vec::new();
    expr.walk(&mut |inner| {
        for access in inner.accesses() {
            if let Some(Binding::Declaration(index)) = graph.lookup(&access.root.text) {
                indexes.push(index);
            }
        }
    });
    indexes
}
