//! Lists the imports of a stack and its nested stacks.

use std::collections::{BTreeMap, HashMap};

use aws_sdk_cloudcontrol::Client;
use futures_util::StreamExt as _;
use provider::aws::cloud_control::Created;
use value::{Map, Value};

use super::cloud_control::{self, Miss, Wanted};
use super::evaluate::{self, Scope, UNKNOWN};
use super::{Import, inputs, risks, state};
use crate::diagnostic::{Diagnostics, error, warning};
use crate::template::{Expr, ExprKind, Resource, Template};

/// Cloud Control throttles reads at a few per second, so more would only be retried.
const MAX_CONCURRENT_READS: usize = 8;

pub(super) struct Importer<'a> {
    pub client: &'a Client,
    /// The type of each component, by template file.
    pub tokens: BTreeMap<String, String>,
    pub diagnostics: &'a mut Diagnostics,
    pub imports: Vec<Import>,
}

/// One Pulumi resource. A native equivalent with `for_each` has several.
struct Instance<'a> {
    declaration: &'a Resource,
    /// Without the names of components.
    name: String,
    wanted: Wanted,
}

impl Importer<'_> {
    /// `parent` is the name of the component that the stack becomes.
    pub async fn add_stack(&mut self, mut scope: Scope<'_>, parent: Option<&str>) {
        let (stack, account, client) = (scope.stack, scope.deployed.description.account(), self.client);
        for level in levels(&stack.template) {
            let instances: Vec<_> = level.into_iter().flat_map(|it| self.instances(it, &scope, parent)).collect();
            let reads: Vec<_> = instances.iter().map(|it| cloud_control::find(client, &it.wanted, &account)).collect();
            let mut reads = futures_util::stream::iter(reads).buffered(MAX_CONCURRENT_READS);
            for instance in &instances {
                match reads.next().await {
                    Some(Ok(found)) => {
                        self.add_resource(instance, &found, parent).await;
                        scope.models.insert(instance.name.clone(), found.model);
                    }
                    Some(Err(miss)) => self.report_miss(instance, miss, parent),
                    None => {}
                }
                if self.diagnostics.is_full() {
                    return;
                }
            }
        }
        for resource in &stack.template.resources {
            let name = &resource.name;
            let Some((child, deployed)) = stack.nested.get(name).zip(scope.deployed.nested.get(name)) else { continue };
            let passed = resource.property("Parameters").and_then(|passed| scope.value(passed, &UNKNOWN));
            let passed = passed.as_ref().and_then(Value::as_object).cloned().unwrap_or_default();
            let name = qualified(parent, name);
            self.imports.push(Import {
                token: self.tokens.get(&child.template.file).cloned().unwrap_or_default(),
                name: name.clone(),
                id: None,
                parent: parent.map(str::to_owned),
                inputs: Map::new(),
                outputs: Map::new(),
            });
            Box::pin(self.add_stack(Scope::new(child, deployed, scope.exports, &passed), Some(&name))).await;
        }
    }

    /// Returns nothing for a resource that is not deployed or not importable, or whose `for_each` list is unknown.
    fn instances<'r>(
        &mut self,
        declaration: &'r Resource,
        scope: &Scope<'_>,
        parent: Option<&str>,
    ) -> Vec<Instance<'r>> {
        let Ok(resource) = risks::importable(declaration) else { return Vec::new() };
        let holds = declaration.condition.as_ref().map_or(Some(true), |condition| scope.holds(condition));
        let name = qualified(parent, &declaration.name);
        let Some(member) = scope.deployed.resources.get(risks::logical_id(declaration)) else {
            if holds == Some(true) {
                self.warn(declaration, &name, "the stack has no physical resource for it");
            }
            return Vec::new();
        };
        // An equivalent can have a condition of its own, such as that of one role in the list of a policy.
        if holds == Some(false) && declaration.origin.is_some() {
            return Vec::new();
        }
        let mut items = vec![(declaration.name.clone(), UNKNOWN)];
        if let Some(list) = &declaration.for_each {
            let list = scope.value(list, &UNKNOWN).unwrap_or_else(|| Vec::new().into());
            let Some(list) = list.unsecret().as_array() else {
                self.warn(declaration, &name, "the list of its instances is unknown");
                return Vec::new();
            };
            let keyed = list.iter().filter_map(|item| Some((evaluate::scalar(item)?, item.clone())));
            items = keyed.map(|(key, item)| (format!("{}-{key}", declaration.name), item)).collect();
        }
        let mut instances = Vec::new();
        for (name, item) in items {
            let properties = scope.entries(&declaration.properties, &item);
            let wanted = Wanted { resource, physical_id: member.physical_id.clone(), properties };
            instances.push(Instance { declaration, name, wanted });
        }
        instances
    }

    async fn add_resource(&mut self, instance: &Instance<'_>, found: &Created, parent: Option<&str>) {
        let (resource, name) = (instance.wanted.resource, qualified(parent, &instance.name));
        let program = inputs::from_properties(&instance.wanted.properties, resource.properties());
        // If the provider rejects the model, its own read reports why.
        let prepared = state::prepare(resource, found, &program).await.unwrap_or_default();
        let at = &instance.declaration.at;
        if !prepared.replaces.is_empty() {
            self.diagnostics.report(warning(
                at,
                format!(
                    "`pulumi up` would replace `{name}`: AWS has another value for {}",
                    prepared.replaces.join(", ")
                ),
                "before `pulumi up`, change the program to the value that `pulumi preview --diff` shows; the \
                 replacement would delete the resource even if the template retains it",
            ));
        }
        if !prepared.resends.is_empty() {
            self.diagnostics.report(warning(
                at,
                format!("the first `pulumi up` may write {} of `{name}`, which AWS does not return", prepared.resends.join(", ")),
                "check that the program has the value that is in effect, or add the input to the option `ignoreChanges`",
            ));
        }
        self.imports.push(Import {
            token: resource.token().to_owned(),
            name,
            id: Some(found.identifier.clone()),
            parent: parent.map(str::to_owned),
            inputs: prepared.inputs,
            outputs: prepared.outputs,
        });
    }

    fn report_miss(&mut self, instance: &Instance<'_>, miss: Miss, parent: Option<&str>) {
        let (declaration, name) = (instance.declaration, qualified(parent, &instance.name));
        match miss {
            Miss::NotFound(reason) => {
                self.warn(declaration, &name, &format!("{reason} (physical id `{}`)", instance.wanted.physical_id));
            }
            Miss::Failed { message, help } => {
                self.diagnostics.report(error(&declaration.at, format!("failed to read `{name}`: {message}"), help));
            }
        }
    }

    fn warn(&mut self, declaration: &Resource, name: &str, reason: &str) {
        let token = generated::resource_by_cfn(&declaration.type_name).map_or("TYPE", |resource| resource.token());
        self.diagnostics.report(warning(
            &declaration.at,
            format!("`{name}` is not imported, so `pulumi up` would create it: {reason}"),
            format!("if it exists, run `pulumi import {token} {name} ID`, with --parent if it is in a component"),
        ));
    }
}

/// Groups resources so that each comes after those whose attributes it uses. One group can be read concurrently.
fn levels(template: &Template) -> Vec<Vec<&Resource>> {
    let (mut levels, mut level_of) = (Vec::<Vec<_>>::new(), HashMap::<&str, usize>::new());
    for resource in &template.resources {
        let used = expressions(resource).filter_map(|expr| match &expr.kind {
            ExprKind::Attribute(name, _) => level_of.get(name.as_str()),
            _ => None,
        });
        let level = used.max().map_or(0, |level| level + 1);
        level_of.insert(&resource.name, level);
        match levels.get_mut(level) {
            Some(resources) => resources.push(resource),
            None => levels.push(vec![resource]),
        }
    }
    levels
}

/// Returns the expressions in the properties and the `for_each` of a resource, with their parts.
pub(super) fn expressions(resource: &Resource) -> impl Iterator<Item = &Expr> {
    resource.properties.iter().map(|(_, value)| value).chain(&resource.for_each).flat_map(evaluate::parts)
}

pub(super) fn qualified(parent: Option<&str>, name: &str) -> String {
    parent.map_or_else(|| name.to_owned(), |parent| format!("{parent}-{name}"))
}
