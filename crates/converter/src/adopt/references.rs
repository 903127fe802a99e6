//! Replaces the references that a program cannot follow: those to resources that it omits, and to values that only
//! CloudFormation had.

use std::collections::{BTreeSet, HashMap};

use super::evaluate::{Scope, UNKNOWN, scalar};
use super::literal;
use super::survey::{Finding, Found, Survey, is_extension, logical_id};
use super::unknowns::Opaque;
use crate::physical_id;
use crate::template::{Expr, ExprKind, Resource, Supplied};

/// The only type of AWS whose attributes are secrets and that Cloud Control lacks.
const ACCESS_KEY: &str = "AWS::IAM::AccessKey";

pub(super) struct References {
    /// What stands for `Ref`, by resource.
    ids: HashMap<String, ExprKind>,
    /// For each removed declaration, what its dependents must depend on instead: its instances and its own dependencies.
    /// If `Waiter` depends on `Queue` and is omitted, its entry is `Queue`, so what came after `Waiter` still follows `Queue`.
    successors: HashMap<String, BTreeSet<String>>,
}

impl References {
    /// Also gives the scope the models and ids that the program sees.
    pub fn new(scope: &mut Scope<'_>, survey: &Survey) -> Self {
        let mut ids = HashMap::new();
        for resource in &scope.stack.template.resources {
            let (name, member) = (resource.name.clone(), scope.deployed.resources.get(logical_id(resource)));
            let physical_id = member.map_or("", |member| &member.physical_id);
            let constant = match scope.unknowns.leaks(physical_id) {
                true => {
                    let (name, description) = (format!("{name} id"), format!("the physical id of `{name}`"));
                    scope.unknowns.config.insert(description.clone(), physical_id.into());
                    ExprKind::Supplied(Box::new(Supplied::new(name, description, true)))
                }
                false => literal::string(physical_id, &resource.at),
            };

            match survey.get(&name) {
                None => {}
                Some(Finding::Custom) => {
                    _ = scope.unknowns.opaque.entry(name).or_insert(Opaque::Custom { is_secret: false })
                }
                Some(Finding::Omitted(_)) => {
                    let is_secret = resource.is_custom() || is_extension(resource) || resource.type_name == ACCESS_KEY;
                    scope.unknowns.opaque.insert(name.clone(), Opaque::Omitted { is_secret });
                    ids.insert(name, constant);
                }
                Some(Finding::Nested(_) | Finding::Repeated(_)) => _ = ids.insert(name, constant),
                Some(Finding::Native(found)) => {
                    scope.models.insert(name.clone(), found.read.model.clone());
                    if resource.origin.is_some() {
                        scope.ids.insert(name, found.read.identifier.clone());
                    } else if computed_id(resource, found, scope).as_deref() != Some(physical_id) {
                        // The table of physical ids lacks this type or is wrong about it.
                        let part = physical_id::equal_part(found.resource, physical_id, &found.read.model);
                        ids.insert(name.clone(), part.map_or(constant, |part| ExprKind::Attribute(name, part)));
                    }
                }
            }
        }

        Self { ids, successors: HashMap::new() }
    }

    /// Records that the program lacks a declaration, and has `instances` in its place.
    pub fn remove(&mut self, resource: &Resource, instances: &[Resource]) {
        let names = instances.iter().map(|it| it.name.as_str()).chain(resource.dependencies());
        self.successors.insert(resource.name.clone(), names.map(str::to_owned).collect());
    }

    /// Resolves the references in a declaration, and keeps its place in the order of creation and deletion.
    pub fn resolve_in(&self, resource: &mut Resource, scope: &mut Scope<'_>, is_active: bool, parent: Option<&str>) {
        let before: BTreeSet<_> = resource.dependencies().into_iter().map(str::to_owned).collect();
        let read: BTreeSet<_> = resource.values().flat_map(Expr::resources).map(str::to_owned).collect();
        for value in resource.for_each.iter_mut().chain(resource.properties.iter_mut().map(|(_, value)| value)) {
            self.resolve(value, scope, is_active, parent);
        }
        resource.depends_on.retain(|name| !self.successors.contains_key(name));
        let remaining: BTreeSet<_> = resource.dependencies().into_iter().map(str::to_owned).collect();
        let mut added = BTreeSet::new();
        for name in before.difference(&remaining) {
            added.extend(self.successors.get(name).cloned().unwrap_or_else(|| BTreeSet::from([name.clone()])));
            if read.contains(name) && matches!(scope.unknowns.opaque.get(name), Some(Opaque::Omitted { .. })) {
                resource.comments.push(format!(
                    "`{name}` is omitted from the program, so references to it are its deployed values."
                ));
            }
        }
        resource.depends_on.extend(added.difference(&remaining).cloned());
    }

    /// A declaration whose condition is false needs no config for the attributes of a custom resource.
    pub fn resolve(&self, value: &mut Expr, scope: &mut Scope<'_>, is_active: bool, parent: Option<&str>) {
        value.replace(&mut |expr| match &expr.kind {
            ExprKind::Ref(name) => self.ids.get(name).cloned(),
            _ if !is_active && scope.is_custom_attribute(expr) => None,
            _ => scope.stand_in(expr, parent),
        });
    }
}

fn computed_id(resource: &Resource, found: &Found, scope: &Scope<'_>) -> Option<String> {
    let is_set = |name: &str| {
        let value = resource.property(name).and_then(|value| scope.value(value, &UNKNOWN));
        value.is_some_and(|value| !value.is_null() && !matches!(scalar(&value).as_deref(), Some("" | "default")))
    };
    physical_id::computed(found.resource, &is_set, &found.read.identifier, &found.read.model)
}
