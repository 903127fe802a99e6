//! Replaces types that Cloud Control does not manage with native types that do the same.
//!
//! Each of them applies to a list, and its equivalent to one item. A policy `Logs` with `Roles: [!Ref A, !Ref B]` becomes
//! the role policies `Logs` and `LogsB`. The first keeps the logical id, so references to it stay valid.
//!
//! The CDK's metadata resource and filler resources are removed, and two properties get the form that SDKs can express.

use std::collections::{HashMap, HashSet};

use super::functions::Result;
use super::{Condition, Expr, ExprKind, Origin, Resource};
use crate::diagnostic::error;
use crate::document::{BYTES_PER_NODE, Budget};

struct Equivalent {
    source: &'static str,
    list: &'static str,
    target: &'static str,
    /// The property that receives an item. Without one, the item is an object of properties.
    property: Option<&'static str>,
}

const EQUIVALENTS: [Equivalent; 6] = [
    Equivalent {
        source: "AWS::IAM::Policy",
        list: "Roles",
        target: "AWS::IAM::RolePolicy",
        property: Some("RoleName"),
    },
    Equivalent {
        source: "AWS::IAM::Policy",
        list: "Users",
        target: "AWS::IAM::UserPolicy",
        property: Some("UserName"),
    },
    Equivalent {
        source: "AWS::IAM::Policy",
        list: "Groups",
        target: "AWS::IAM::GroupPolicy",
        property: Some("GroupName"),
    },
    Equivalent {
        source: "AWS::SQS::QueuePolicy",
        list: "Queues",
        target: "AWS::SQS::QueueInlinePolicy",
        property: Some("Queue"),
    },
    // The package has this type only for compatibility. Cloud Control does not support it, because it has no read handler.
    Equivalent {
        source: "AWS::SNS::TopicPolicy",
        list: "Topics",
        target: "AWS::SNS::TopicInlinePolicy",
        property: Some("TopicArn"),
    },
    Equivalent {
        source: "AWS::Route53::RecordSetGroup",
        list: "RecordSets",
        target: "AWS::Route53::RecordSet",
        property: None,
    },
];

/// Usage statistics of the CDK, which are not a resource in the account.
const CDK_METADATA: &str = "AWS::CDK::Metadata";

/// An item of a list, or a computed list, with the conditions under which it is present.
struct Member<'e> {
    value: &'e Expr,
    is_list: bool,
    conditions: Vec<Condition>,
}

pub(super) fn replace(resources: Vec<Resource>, budget: &mut Budget) -> Result<Vec<Resource>> {
    let mut taken: HashSet<_> = resources.iter().map(|resource| resource.name.clone()).collect();
    let mut replacements: HashMap<String, Vec<String>> = HashMap::new();
    let mut result = Vec::new();
    for mut resource in resources {
        respell(&mut resource);
        if resource.type_name == CDK_METADATA || is_filler(&resource) {
            replacements.insert(resource.name, Vec::new());
        } else if EQUIVALENTS.iter().any(|it| it.source == resource.type_name) {
            let parts = split(&resource, &mut taken, budget)?;
            replacements.insert(resource.name, parts.iter().map(|part| part.name.clone()).collect());
            result.extend(parts);
        } else {
            result.push(resource);
        }
    }
    for resource in &mut result {
        let names = std::mem::take(&mut resource.depends_on).into_iter();
        resource.depends_on = names.flat_map(|name| replacements.get(&name).cloned().unwrap_or(vec![name])).collect();
        budget.spend(resource.depends_on.len(), 0, &resource.at)?;
    }
    Ok(result)
}

fn respell(resource: &mut Resource) {
    let has_string = resource.property("DefinitionString").is_some();
    for (name, value) in &mut resource.properties {
        match (resource.type_name.as_str(), name.as_str()) {
            // SDKs have an object without properties, which Go and Java cannot fill. AWS also returns only the string.
            ("AWS::StepFunctions::StateMachine", "Definition") if !has_string => "DefinitionString".clone_into(name),
            ("AWS::ApiGatewayV2::Route", "RequestParameters") => list_entries(value),
            _ => {}
        }
    }
}

/// SDKs have a list where AWS expects this map. The provider takes the keys from `MapKey`.
fn list_entries(map: &mut Expr) {
    match &mut map.kind {
        ExprKind::If { then, otherwise, .. } => [then, otherwise].into_iter().for_each(|branch| list_entries(branch)),
        ExprKind::Object(entries) => {
            let items = std::mem::take(entries).into_iter().map(|(key, mut item)| {
                let key = ("MapKey".to_owned(), item.with(ExprKind::String(key)));
                item.replace(&mut |part| match &part.kind {
                    ExprKind::Object(members) => Some(ExprKind::Object([std::slice::from_ref(&key), members].concat())),
                    _ => None,
                });
                item
            });
            map.kind = ExprKind::List(items.collect());
        }
        _ => {}
    }
}

/// A template needs one resource, so one that has only outputs declares an empty resource that is never created.
fn is_filler(resource: &Resource) -> bool {
    resource.properties.is_empty()
        && resource.is_custom()
        && matches!(resource.condition, Some(Condition::Constant(false)))
}

fn split(resource: &Resource, taken: &mut HashSet<String>, budget: &mut Budget) -> Result<Vec<Resource>> {
    let equivalents: Vec<_> = EQUIVALENTS.iter().filter(|it| it.source == resource.type_name).collect();
    let mut shared = resource.clone();
    shared.properties.retain(|(name, _)| equivalents.iter().all(|it| it.list != name));
    shared.origin = Some(Origin { logical_id: resource.name.clone() });

    let mut size = 1 + shared.depends_on.len();
    for (_, value) in &shared.properties {
        value.walk(&mut |expr| size += 1 + expr.constant().map_or(0, str::len) / BYTES_PER_NODE);
    }

    let mut parts = Vec::new();
    for equivalent in &equivalents {
        let mut members = Vec::new();
        if let Some(list) = resource.property(equivalent.list) {
            collect(list, true, resource.condition.iter().cloned().collect(), &mut members);
        }
        for member in members {
            budget.spend(size, 0, &resource.at)?;
            let mut part = Resource { type_name: equivalent.target.to_owned(), ..shared.clone() };
            if !parts.is_empty() {
                part.name = unused_name(&resource.name, member.value, parts.len() + 1, taken);
            }
            apply(&mut part, equivalent, member)?;
            parts.push(part);
        }
    }

    if parts.is_empty() {
        let lists: Vec<_> = equivalents.iter().map(|it| it.list).collect();
        let help = format!("add an item to {}, or remove the resource", lists.join(" or "));
        return Err(error(&resource.at, format!("`{}` applies to nothing", resource.name), help));
    }
    Ok(parts)
}

/// Lists the members of a list or item. An `Fn::If` may contribute those of both branches, each with its condition.
fn collect<'e>(value: &'e Expr, is_list: bool, conditions: Vec<Condition>, members: &mut Vec<Member<'e>>) {
    match &value.kind {
        ExprKind::NoValue | ExprKind::Null => {}
        ExprKind::List(items) if is_list => {
            items.iter().for_each(|item| collect(item, false, conditions.clone(), members));
        }
        ExprKind::If { condition, then, otherwise }
            if is_list || value.may_be_absent() || matches!(then.kind, ExprKind::Object(_) | ExprKind::If { .. }) =>
        {
            let negation = Condition::Not(Box::new(condition.clone()));
            collect(then, is_list, [&conditions[..], std::slice::from_ref(condition)].concat(), members);
            collect(otherwise, is_list, [conditions, vec![negation]].concat(), members);
        }
        _ => members.push(Member { value, is_list, conditions }),
    }
}

fn apply(part: &mut Resource, equivalent: &Equivalent, mut member: Member) -> Result<()> {
    part.condition =
        if member.conditions.len() > 1 { Some(Condition::And(member.conditions)) } else { member.conditions.pop() };
    match (equivalent.property, &member.value.kind) {
        (Some(property), _) if member.is_list => {
            part.for_each = Some(member.value.clone());
            part.properties.insert(0, (property.to_owned(), member.value.with(ExprKind::Item)));
        }
        (Some(property), _) => part.properties.insert(0, (property.to_owned(), member.value.clone())),
        (None, ExprKind::Object(own)) if !member.is_list => {
            part.properties.retain(|(name, _)| own.iter().all(|(key, _)| key != name));
            part.properties.extend(own.iter().cloned());
            part.at = member.value.at.clone();
        }
        (None, _) => {
            let message = format!("`{}` must be a list of mappings", equivalent.list);
            return Err(error(&member.value.at, message, "write each item out"));
        }
    }
    Ok(())
}

/// Names a part after the resource or parameter that it applies to, or else after its position.
fn unused_name(logical_id: &str, member: &Expr, position: usize, taken: &mut HashSet<String>) -> String {
    let mut name = match &member.kind {
        ExprKind::Ref(target) | ExprKind::Parameter(target) => format!("{logical_id}{target}"),
        _ => format!("{logical_id}{position}"),
    };
    while !taken.insert(name.clone()) {
        name = format!("{name}_{position}");
    }
    name
}
