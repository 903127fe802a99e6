//! Finds out what each declaration of a stack and its nested stacks is in AWS.

use std::collections::{BTreeMap, HashMap};

use futures_util::StreamExt as _;
use lifecycle::cloud::Created;
use lifecycle::model::convert;
use metadata::view::{self, Operation};
use provider::adopted::Adopted;
use value::{Map, Value};

use super::cloud_control::{self, Client, Miss, Wanted};
use super::evaluate::{self, Scope, UNKNOWN};
use crate::commands;
use crate::diagnostic::{Diagnostics, error};
use crate::template::{ExprKind, Resource, Template};

/// Cloud Control throttles reads at a few per second, so more would only be retried.
const MAX_CONCURRENT_READS: usize = 8;

/// By the name of the resource. One whose condition is false has no entry.
pub(super) type Survey = BTreeMap<String, Finding>;

pub(super) enum Finding {
    Native(Found),
    /// The instances of a declaration with `for_each`, by item.
    Repeated(Vec<(String, Result<Found, Obstacle>)>),
    Custom,
    Nested(Survey),
    Omitted(Obstacle),
}

/// It has no `Debug`, because reads contain unmarked secrets.
pub(super) struct Found {
    pub resource: view::Resource,
    pub read: Created,
    /// The model with SDK names.
    pub live: Map,
}

/// Why a resource cannot be imported, and what the user can do.
#[derive(Clone)]
pub(super) struct Obstacle {
    pub cause: String,
    pub help: String,
}

pub(super) struct Surveyor<'a> {
    pub client: &'a Client,
    pub diagnostics: &'a mut Diagnostics,
    /// The name of the resource that has each type and identifier.
    pub owners: HashMap<(&'static str, String), String>,
}

/// One Pulumi resource that is to be read.
struct Instance<'a> {
    declaration: &'a Resource,
    item: Option<String>,
    wanted: Wanted,
}

impl Surveyor<'_> {
    /// `parent` is the name of the component that the stack becomes.
    pub async fn stack(&mut self, mut scope: Scope<'_>, parent: Option<&str>) -> Survey {
        let (stack, account, client) = (scope.stack, scope.deployed.description.account(), self.client);
        let mut survey = Survey::new();
        for level in levels(&stack.template) {
            let mut instances = Vec::new();
            for declaration in level.into_iter().filter(|it| !scope.deployed.nested.contains_key(&it.name)) {
                let finding =
                    classify(declaration, &scope, &mut instances).unwrap_or_else(|it| Some(Finding::Omitted(it)));
                survey.extend(finding.map(|finding| (declaration.name.clone(), finding)));
            }

            let reads: Vec<_> = instances.iter().map(|it| cloud_control::find(client, &it.wanted, &account)).collect();
            let mut reads = futures_util::stream::iter(reads).buffered(MAX_CONCURRENT_READS);
            for instance in &instances {
                let Some(read) = reads.next().await.filter(|_| !self.diagnostics.is_full()) else { return survey };
                let (name, result) = (&instance.declaration.name, self.accept(instance, read, parent));
                match (survey.get_mut(name), &instance.item, result) {
                    (Some(Finding::Repeated(all)), Some(item), result) => all.push((item.clone(), result)),
                    (.., Ok(found)) => {
                        scope.models.insert(name.clone(), found.read.model.clone());
                        survey.insert(name.clone(), Finding::Native(found));
                    }
                    (.., Err(obstacle)) => _ = survey.insert(name.clone(), Finding::Omitted(obstacle)),
                }
            }
        }

        for resource in &stack.template.resources {
            let name = &resource.name;
            let Some((child, deployed)) = stack.nested.get(name).zip(scope.deployed.nested.get(name)) else { continue };
            let child = Scope::new(child, deployed, scope.exports, &scope.arguments(resource));
            let nested = Box::pin(self.stack(child, Some(&qualified(parent, name)))).await;
            survey.insert(name.clone(), Finding::Nested(nested));
        }
        survey
    }

    fn accept(
        &mut self,
        instance: &Instance<'_>,
        read: Result<Created, Miss>,
        parent: Option<&str>,
    ) -> Result<Found, Obstacle> {
        let (resource, declaration) = (instance.wanted.resource, instance.declaration);
        let name = qualified(parent, &instance_name(declaration, instance.item.as_deref()));
        let missing = |cause| Obstacle {
            cause,
            help: format!(
                "if it exists, run `{}` and add the code that it prints",
                commands::import(resource.token(), &shlex::try_quote(&name).unwrap_or_default(), "<ID>")
            ),
        };

        let read = read.map_err(|miss| match miss {
            Miss::NotFound(cause) => missing(cause),
            Miss::Failed { message, help } => {
                self.diagnostics.report(error(&declaration.at, format!("failed to read `{name}`: {message}"), help));
                missing(message)
            }
        })?;
        let live = convert::from_cfn(&read.model, resource.properties());
        let live = live.map_err(|cause| missing(format!("its model is invalid: {cause}")))?;

        // Two policies on one topic are one resource in AWS, and the removal of either would delete it.
        let owner = self.owners.entry((resource.cfn_type(), read.identifier.clone())).or_insert_with(|| name.clone());
        if *owner != name {
            return Err(obstacle(&format!("in AWS it is the same resource as `{owner}`"), "edit that one instead"));
        }
        Ok(Found { resource, read, live })
    }
}

/// Adds the instances that must be read, or returns what is known without a read.
fn classify<'r>(
    declaration: &'r Resource,
    scope: &Scope<'_>,
    instances: &mut Vec<Instance<'r>>,
) -> Result<Option<Finding>, Obstacle> {
    let holds = declaration.condition.as_ref().map_or(Some(true), |condition| scope.holds(condition));
    let member = match (scope.deployed.resources.get(logical_id(declaration)), holds) {
        (None, Some(true)) => {
            return Err(obstacle("the stack has no physical resource for it", "declare it if you need it"));
        }
        // An equivalent can have a condition of its own, such as that of one role in the list of a policy.
        (Some(_), Some(false)) if declaration.origin.is_some() => return Ok(None),
        (None, _) => return Ok(None),
        (Some(member), _) => member,
    };

    if declaration.is_custom() {
        let token = declaration.property("ServiceToken").and_then(|token| scope.value(token, &UNKNOWN));
        let inputs = Map::from_iter(token.map(|token| ("serviceToken".to_owned(), token)));
        return match Adopted::custom_resource(inputs, &member.physical_id, Value::Null, None) {
            Some(_) => Ok(Some(Finding::Custom)),
            None => Err(obstacle(
                "its ServiceToken is an SNS topic, or a function that is omitted or unknown",
                "manage what it created directly",
            )),
        };
    }

    let resource = importable(declaration)?;
    let mut items = vec![None];
    if let Some(list) = &declaration.for_each {
        let unknown = || obstacle("the list of its instances is unknown", "import each with `pulumi import`");
        let list = scope.value(list, &UNKNOWN).unwrap_or_else(|| Vec::new().into());
        items = evaluate::scalars(&list).ok_or_else(unknown)?.into_iter().map(Some).collect();
        items.sort();
        items.dedup();
    }

    for item in items {
        let properties = scope.entries(&declaration.properties, &item.as_deref().map_or(UNKNOWN, Value::from));
        let wanted = Wanted { resource, physical_id: member.physical_id.clone(), properties };
        instances.push(Instance { declaration, item, wanted });
    }
    Ok(declaration.for_each.as_ref().map(|_| Finding::Repeated(Vec::new())))
}

fn importable(resource: &Resource) -> Result<view::Resource, Obstacle> {
    match generated::resource_by_cfn(&resource.type_name) {
        Some(found) if found.handler(Operation::Read).is_some() => Ok(found),
        None if is_extension(resource) => Err(obstacle(
            "its type is from the account's registry",
            &format!(
                "run `{}` and add the code that it prints",
                commands::import("aws-native:index:ExtensionResource", "<NAME>", "<TYPE#PHYSICAL_ID>")
            ),
        )),
        _ => Err(obstacle(
            "Cloud Control does not manage its type",
            "the release keeps it; import it with another provider, or leave it unmanaged",
        )),
    }
}

pub(super) fn is_extension(resource: &Resource) -> bool {
    !["AWS::", "Alexa::"].iter().any(|vendor| resource.type_name.starts_with(vendor))
}

fn obstacle(cause: &str, help: &str) -> Obstacle {
    Obstacle { cause: cause.to_owned(), help: help.to_owned() }
}

/// Groups resources so that each comes after those whose attributes it uses. One group can be read concurrently.
fn levels(template: &Template) -> Vec<Vec<&Resource>> {
    let (mut levels, mut level_of) = (Vec::<Vec<_>>::new(), HashMap::<&str, usize>::new());
    for resource in &template.resources {
        let used = resource.values().flat_map(evaluate::parts).filter_map(|expr| match &expr.kind {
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

pub(super) fn logical_id(resource: &Resource) -> &str {
    resource.origin.as_ref().map_or(&resource.name, |origin| &origin.logical_id)
}

pub(super) fn instance_name(declaration: &Resource, item: Option<&str>) -> String {
    item.map_or_else(|| declaration.name.clone(), |item| format!("{}-{item}", declaration.name))
}

pub(super) fn qualified(parent: Option<&str>, name: &str) -> String {
    parent.map_or_else(|| name.to_owned(), |parent| format!("{parent}-{name}"))
}
