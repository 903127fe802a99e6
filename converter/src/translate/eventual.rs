//! Finds the parameters of components that receive outputs.
//!
//! Pulumi's generators treat the inputs of a component as plain values, so `"${vpcId}-logs"` would print an output
//! instead of waiting for it. The component therefore converts those inputs to outputs itself.

use std::collections::{HashMap, HashSet};

use crate::template::{DynamicReference, Expr, ExprKind, Resource, Stack, Template};

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Eventual {
    /// An output that cannot be secret.
    Public,
    MaybeSecret,
}

/// Returns such parameters by the file of their template. `stacks` lists each template before those that it nests.
pub(super) fn parameters<'s>(stacks: impl Iterator<Item = &'s Stack>) -> HashMap<&'s str, HashMap<&'s str, Eventual>> {
    let mut found: HashMap<&str, HashMap<&str, Eventual>> = HashMap::new();
    for stack in stacks.filter(|stack| !stack.nested.is_empty()) {
        let sources = Sources::new(stack, found.get(stack.template.file.as_str()).cloned().unwrap_or_default());
        for instance in &stack.template.resources {
            let Some(nested) = stack.nested.get(&instance.name) else { continue };
            for (name, value) in instance.property("Parameters").map(Expr::entries).unwrap_or_default() {
                if let Some(eventual) = sources.classify(value) {
                    let known = found.entry(&nested.template.file).or_default().entry(name).or_insert(eventual);
                    *known = eventual.max(*known);
                }
            }
        }
    }
    found
}

/// The declarations of a template that give outputs or secrets.
pub(super) struct Sources<'s> {
    parameters: HashMap<&'s str, Eventual>,
    /// The resources that a secret reaches.
    tainted: HashSet<&'s str>,
}

impl<'s> Sources<'s> {
    /// `parameters` are those that an instance passes an output for.
    pub fn new(stack: &'s Stack, mut parameters: HashMap<&'s str, Eventual>) -> Self {
        for parameter in &stack.template.parameters {
            if parameter.is_secret || parameter.has_dynamic_default() {
                parameters.insert(&parameter.name, Eventual::MaybeSecret);
            } else if parameter.is_ssm_name {
                parameters.entry(&parameter.name).or_insert(Eventual::Public);
            }
        }
        let mut sources = Self { parameters, tainted: HashSet::new() };
        // Resources follow their dependencies, so one pass finds those that a secret reaches through others.
        for resource in &stack.template.resources {
            if resource.is_custom()
                || resource.properties.iter().any(|(_, value)| sources.classify(value) == Some(Eventual::MaybeSecret))
                || stack.nested.get(&resource.name).is_some_and(has_secret_source)
            {
                sources.tainted.insert(&resource.name);
            }
        }
        sources
    }

    pub fn classify(&self, value: &Expr) -> Option<Eventual> {
        classify(value, &self.parameters, &self.tainted)
    }
}

fn classify(value: &Expr, parameters: &HashMap<&str, Eventual>, tainted: &HashSet<&str>) -> Option<Eventual> {
    let mut result = None;
    value.walk(&mut |expr| {
        result = result.max(match &expr.kind {
            ExprKind::Parameter(name) => parameters.get(name.as_str()).copied(),
            // An id is never secret, but an attribute can repeat a secret input or a function's `NoEcho` response.
            ExprKind::Attribute(name, _) | ExprKind::ComputedAttribute(name, _) if tainted.contains(name.as_str()) => {
                Some(Eventual::MaybeSecret)
            }
            ExprKind::Dynamic(reference) => Some(secrecy(reference)),
            ExprKind::Supplied(supplied) => supplied.is_secret.then_some(Eventual::MaybeSecret),
            ExprKind::Ref(_)
            | ExprKind::Attribute(..)
            | ExprKind::ComputedAttribute(..)
            | ExprKind::Cidr(_)
            | ExprKind::GetAzs(_)
            | ExprKind::ImportValue(_) => Some(Eventual::Public),
            ExprKind::Pseudo(pseudo) => super::settings::function(*pseudo).map(|_| Eventual::Public),
            _ => None,
        });
    });
    result
}

fn has_secret_source(stack: &Stack) -> bool {
    let Template { parameters, mappings, resources, outputs, .. } = &stack.template;
    let properties = resources.iter().flat_map(|resource| &resource.properties);
    let mut values = properties.chain(mappings).map(|(_, value)| value).chain(outputs.iter().map(|it| &it.value));
    parameters.iter().any(|it| it.is_secret || it.has_dynamic_default())
        || resources.iter().any(Resource::is_custom)
        || values.any(|value| classify(value, &HashMap::new(), &HashSet::new()) == Some(Eventual::MaybeSecret))
        || stack.nested.values().any(has_secret_source)
}

fn secrecy(reference: &DynamicReference) -> Eventual {
    match reference {
        DynamicReference::Parameter { is_secure: false, .. } => Eventual::Public,
        DynamicReference::Parameter { .. } | DynamicReference::Secret { .. } => Eventual::MaybeSecret,
    }
}
