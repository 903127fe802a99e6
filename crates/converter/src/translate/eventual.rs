//! Finds the parameters of components that receive outputs, and the conditions that read one.
//!
//! Pulumi's generators treat the inputs of a component as plain values, so `"${vpcId}-logs"` would print an output
//! instead of waiting for it. The component therefore converts those inputs to outputs itself.

use std::collections::{HashMap, HashSet};

use crate::template::{Condition, DynamicReference, Expr, ExprKind, Resource, Stack, Template};

/// The most operations of a condition that is repeated at each use. Conditions that use others twice grow exponentially.
const MAX_INLINED: usize = 200;

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Eventual {
    /// An output that cannot be secret.
    Public,
    MaybeSecret,
}

/// What the instances of a component pass to it.
#[derive(Clone, Default)]
pub(super) struct Arguments<'s> {
    /// The parameters for which an instance passes an output.
    pub outputs: HashMap<&'s str, Eventual>,
    /// The parameters for which an instance may pass `""`.
    emptiable: HashSet<&'s str>,
}

/// Returns the arguments by the file of their template. `stacks` lists each template before those that it nests.
pub(super) fn arguments<'s>(stacks: impl Iterator<Item = &'s Stack>) -> HashMap<&'s str, Arguments<'s>> {
    let mut found: HashMap<&str, Arguments> = HashMap::new();
    for stack in stacks.filter(|stack| !stack.nested.is_empty()) {
        let sources = Sources::new(stack, &found.get(stack.template.file.as_str()).cloned().unwrap_or_default());
        for instance in &stack.template.resources {
            let Some(nested) = stack.nested.get(&instance.name) else { continue };
            let known = found.entry(&nested.template.file).or_default();
            let passed = instance.property("Parameters").map(Expr::entries).unwrap_or_default();
            let passed: HashMap<_, _> = passed.iter().map(|(name, value)| (name.as_str(), value)).collect();
            for parameter in &nested.template.parameters {
                let value = passed.get(parameter.name.as_str());
                if let Some(eventual) = value.and_then(|value| sources.classify(value)) {
                    let highest = known.outputs.entry(&parameter.name).or_insert(eventual);
                    *highest = eventual.max(*highest);
                }
                let has_default = parameter.default.as_ref().is_some_and(|it| !it.is_empty());
                if !value.map_or(has_default, |value| sources.is_never_empty(value)) {
                    known.emptiable.insert(&parameter.name);
                }
            }
        }
    }
    found
}

/// The conditions of a template that read an output. Generated code waits for it only where the comparison is written out.
pub(super) struct Conditions<'s> {
    /// The parameters that are outputs even in a condition.
    parameters: HashMap<&'s str, Eventual>,
    /// Those of them that are never empty.
    filled: HashSet<&'s str>,
    named: HashMap<&'s str, Named<'s>>,
}

struct Named<'s> {
    definition: &'s Condition,
    eventual: Eventual,
    /// With each such condition that it uses written out.
    size: usize,
}

impl<'s> Conditions<'s> {
    pub fn new(template: &'s Template, arguments: &Arguments<'s>) -> Self {
        let mut parameters = arguments.outputs.clone();
        let mut filled: HashSet<_> =
            parameters.keys().copied().filter(|it| !arguments.emptiable.contains(it)).collect();
        for parameter in template.parameters.iter().filter(|it| it.is_ssm_name) {
            parameters.entry(&parameter.name).or_insert(Eventual::Public);
            // SSM stores no empty value.
            filled.insert(&parameter.name);
        }

        let mut conditions = Self { parameters, filled, named: HashMap::new() };
        for (name, definition) in &template.conditions {
            let Some(eventual) = conditions.classify(definition) else { continue };
            let mut size = 0_usize;
            definition.walk(&mut |part| {
                let used = if let Condition::Named(name) = part { conditions.named.get(name.as_str()) } else { None };
                size = size.saturating_add(used.map_or(1, |it| it.size));
            });
            conditions.named.insert(name, Named { definition, eventual, size });
        }
        conditions
    }

    pub fn contains(&self, name: &str) -> bool {
        self.named.contains_key(name)
    }

    /// Returns the definition of such a condition, unless it is too large to repeat.
    pub fn inlined(&self, name: &str) -> Option<&'s Condition> {
        self.named.get(name).filter(|it| it.size <= MAX_INLINED).map(|it| it.definition)
    }

    /// Whether one side is `""` and the other an output that never is, as in the usual test for an optional parameter.
    pub fn are_never_equal(&self, [left, right]: &[Expr; 2]) -> bool {
        [(left, right), (right, left)].iter().any(|(value, other)| {
            other.constant() == Some("")
                && matches!(&value.kind, ExprKind::Parameter(name) if self.filled.contains(name.as_str()))
        })
    }

    pub fn classify(&self, condition: &Condition) -> Option<Eventual> {
        let mut result = None;
        condition.walk(&mut |part| {
            result = result.max(match part {
                Condition::Named(name) => self.named.get(name.as_str()).map(|it| it.eventual),
                Condition::Equals(values) if !self.are_never_equal(values) => {
                    values.iter().filter_map(|value| self.classify_operand(value)).max()
                }
                _ => None,
            });
        });
        result
    }

    /// In a condition, pseudo parameters and `NoEcho` parameters are plain config.
    pub fn classify_operand(&self, value: &Expr) -> Option<Eventual> {
        highest(value, &|kind| match kind {
            ExprKind::Parameter(name) => self.parameters.get(name.as_str()).copied(),
            kind => lookup(kind),
        })
    }
}

/// The declarations of a template that give outputs or secrets.
pub(super) struct Sources<'s> {
    parameters: HashMap<&'s str, Eventual>,
    conditions: Conditions<'s>,
    /// The resources that a secret reaches.
    tainted: HashSet<&'s str>,
    /// The type of each resource whose attributes AWS defines.
    types: HashMap<&'s str, &'s str>,
}

impl<'s> Sources<'s> {
    pub fn new(stack: &'s Stack, arguments: &Arguments<'s>) -> Self {
        let Template { parameters, resources, .. } = &stack.template;
        let conditions = Conditions::new(&stack.template, arguments);
        let secrets = parameters.iter().filter(|it| it.is_secret || it.has_dynamic_default());
        let secrets = secrets.map(|it| (it.name.as_str(), Eventual::MaybeSecret));
        let parameters = conditions.parameters.clone().into_iter().chain(secrets).collect();
        let native = resources.iter().filter(|it| !it.is_custom() && !it.is_nested_stack());
        let types = native.map(|it| (it.name.as_str(), it.type_name.as_str())).collect();

        let mut sources = Self { parameters, conditions, tainted: HashSet::new(), types };
        // Resources follow their dependencies, so one pass finds those that a secret reaches through others.
        for resource in resources {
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
        highest(value, &|kind| match kind {
            ExprKind::Parameter(name) => self.parameters.get(name.as_str()).copied(),
            // An id is never secret, but an attribute can repeat a secret input or a function's `NoEcho` response.
            ExprKind::Attribute(name, _) | ExprKind::ComputedAttribute(name, _)
                if self.tainted.contains(name.as_str()) =>
            {
                Some(Eventual::MaybeSecret)
            }
            ExprKind::Ref(_) | ExprKind::Attribute(..) | ExprKind::ComputedAttribute(..) => Some(Eventual::Public),
            ExprKind::Pseudo(pseudo) => super::settings::function(*pseudo).map(|_| Eventual::Public),
            ExprKind::If { condition, .. } => self.conditions.classify(condition),
            kind => lookup(kind),
        })
    }

    fn is_never_empty(&self, value: &Expr) -> bool {
        match &value.kind {
            // CloudFormation exports no empty value.
            ExprKind::Ref(_) | ExprKind::ImportValue(_) => true,
            ExprKind::Pseudo(pseudo) => super::settings::function(*pseudo).is_some(),
            ExprKind::Attribute(name, attribute) => {
                self.types.get(name.as_str()).is_some_and(|type_name| is_identifier(type_name, attribute))
            }
            ExprKind::Parameter(name) => self.conditions.filled.contains(name.as_str()),
            ExprKind::Concat(parts) => parts.iter().any(|part| self.is_never_empty(part)),
            ExprKind::If { then, otherwise, .. } => self.is_never_empty(then) && self.is_never_empty(otherwise),
            _ => value.constant().is_some_and(|text| !text.is_empty()),
        }
    }
}

/// Whether the attribute identifies the resource itself, as `GroupId` does a `SecurityGroup`, or something that it requires,
/// as `VpcId` does for a `Subnet`. AWS may return `""` for the id or ARN of anything else.
fn is_identifier(type_name: &str, attribute: &str) -> bool {
    let Some(owner) = attribute.strip_suffix("Arn").or_else(|| attribute.strip_suffix("Id")) else { return false };
    let property = generated::resource_by_cfn(type_name).and_then(|it| it.properties().get_cfn(attribute));
    type_name.to_lowercase().ends_with(&owner.to_lowercase()) || property.is_some_and(|it| it.input() && it.required())
}

fn highest(value: &Expr, classify: &dyn Fn(&ExprKind) -> Option<Eventual>) -> Option<Eventual> {
    let mut result = None;
    value.walk(&mut |expr| result = result.max(classify(&expr.kind)));
    result
}

/// Classifies what is an output in any template.
fn lookup(kind: &ExprKind) -> Option<Eventual> {
    match kind {
        ExprKind::Dynamic(reference) => Some(secrecy(reference)),
        ExprKind::Supplied(supplied) => supplied.is_secret.then_some(Eventual::MaybeSecret),
        ExprKind::Cidr(_) | ExprKind::GetAzs(_) | ExprKind::ImportValue(_) => Some(Eventual::Public),
        _ => None,
    }
}

fn has_secret_source(stack: &Stack) -> bool {
    let Template { parameters, mappings, resources, outputs, .. } = &stack.template;
    let properties = resources.iter().flat_map(|resource| &resource.properties);
    let mut values = properties.chain(mappings).map(|(_, value)| value).chain(outputs.iter().map(|it| &it.value));
    parameters.iter().any(|it| it.is_secret || it.has_dynamic_default())
        || resources.iter().any(Resource::is_custom)
        || values.any(|value| highest(value, &lookup) == Some(Eventual::MaybeSecret))
        || stack.nested.values().any(has_secret_source)
}

fn secrecy(reference: &DynamicReference) -> Eventual {
    match reference {
        DynamicReference::Parameter { is_secure: false, .. } => Eventual::Public,
        DynamicReference::Parameter { .. } | DynamicReference::Secret { .. } => Eventual::MaybeSecret,
    }
}
