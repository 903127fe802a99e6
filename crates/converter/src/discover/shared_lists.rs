//! Declares each entry of a shared list once.
//!
//! An entry that is also a resource is declared as that resource, which keeps rules and policies out of cycles. The parent
//! lists the rest, except what a service fills in or another owner manages. The provider leaves those entries alone.

use std::sync::LazyLock;

use semantics::formats::SharedList;
use semantics::names::Member;
use serde_json::Value as Json;

use super::found::{scalar, service, values_at};

const TABLE: &str = include_str!("../../../../cf-schemas/semantics/shared-lists.yaml");
/// The keys of an entry that have another name in the separate resource.
const RENAMED: [(&str, &str); 2] = [("Sid", "StatementId"), ("DeviceName", "Device")];

/// The rows, with `filled-in` as a part of `key`.
#[allow(clippy::expect_used, reason = "the provider's build script parses the same file into the same type")]
static LISTS: LazyLock<Vec<SharedList>> = LazyLock::new(|| {
    let mut lists: Vec<SharedList> = serde_saphyr::from_str(TABLE).expect("invalid shared-lists.yaml");
    lists.iter_mut().for_each(|list| list.key.extend(list.filled_in.take()));
    lists
});

/// Whether each resource of a type is one entry.
fn has_entries_of(list: &SharedList, type_name: &str) -> bool {
    let properties = generated::resource_by_cfn(type_name).map(|it| it.properties());
    let has_key = |path: &Member| {
        let name = path.split('/').next().unwrap_or(path);
        properties.is_some_and(|it| [name, renamed(name)].iter().any(|name| it.get_cfn(name).is_some()))
    };
    let is_filler = list.filled_by.iter().any(|it| it == type_name) && service(type_name) == service(&list.r#type);
    is_filler && !list.key.is_empty() && list.key.iter().all(has_key)
}

/// EC2 returns -1 or nothing for the ports of a rule that has none.
fn key_of(list: &SharedList, entry: &Json) -> Vec<Vec<String>> {
    let values = |path: &Member| {
        let values = [values_at(entry, path), values_at(entry, renamed(path))].into_iter().find(|it| !it.is_empty());
        let values = values.into_iter().flatten().filter_map(scalar).map(|value| value.to_lowercase());
        values.filter(|value| !value.is_empty() && value != "-1").collect()
    };
    if list.key.is_empty() { vec![Vec::from_iter(scalar(entry))] } else { list.key.iter().map(values).collect() }
}

fn renamed(name: &str) -> &str {
    RENAMED.iter().find(|(old, _)| *old == name).map_or(name, |(_, new)| new)
}

/// Returns the types that show the same entries as a type: a parent's separate entries, or the parent of those.
pub(super) fn partners(type_name: &str) -> Vec<&'static str> {
    let children = LISTS.iter().filter(|list| list.r#type == type_name);
    let children = children.flat_map(|list| list.filled_by.iter().filter(|it| has_entries_of(list, it)));
    let parents = LISTS.iter().filter(|list| list.filled_by.iter().any(|it| it == type_name));
    let parents = parents.filter(|list| has_entries_of(list, type_name)).map(|list| &list.r#type);
    children.chain(parents).map(|name| &**name).collect()
}

/// Whether a resource is an entry in the resource of type `parent` that its property refers to.
pub(super) fn is_entry(type_name: &str, property: &str, parent: &str) -> bool {
    let mut lists = LISTS.iter().filter(|list| list.r#type == parent && has_entries_of(list, type_name));
    // A rule belongs to its `GroupId`, not to its `SourceSecurityGroupId` or `SourceSecurityGroupName`.
    lists.any(|list| !list.key.iter().any(|key| super::found::stem(key).0 == super::found::stem(property).0))
}

/// Whether resources of a type add entries to those of type `parent` that they refer to.
pub(super) fn fills(type_name: &str, parent: &str) -> bool {
    LISTS.iter().any(|list| list.r#type == parent && list.filled_by.iter().any(|it| it == type_name))
}

/// A resource that refers to the parent, and is declared or has another owner.
pub(super) struct Filler {
    pub type_name: &'static str,
    pub identifier: String,
    pub model: Json,
    /// See [`is_entry`].
    pub is_entry: bool,
}

/// Removes the entries that `fillers` account for. `is_declared` tells whether a value is the id of a declared resource.
pub(super) fn remove_entries(
    type_name: &str,
    model: &mut Json,
    fillers: &[Filler],
    is_declared: &dyn Fn(&str) -> bool,
) {
    for list in LISTS.iter().filter(|list| list.r#type == type_name) {
        let Some(Json::Array(entries)) = model.pointer_mut(&format!("/{}", &*list.path)) else { continue };
        let (mut taken, mut is_filled_by_a_service) = (std::collections::HashSet::new(), false);
        for filler in fillers.iter().filter(|filler| list.filled_by.iter().any(|it| it == filler.type_name)) {
            if has_entries_of(list, filler.type_name) {
                taken.extend(filler.is_entry.then(|| key_of(list, &filler.model)));
            } else if service(filler.type_name) != service(type_name) {
                is_filled_by_a_service = true;
            } else if type_name == "AWS::IAM::ManagedPolicy" {
                // An attachment shows at both ends, and stays with the role, user or group.
                taken.insert(vec![vec![filler.identifier.clone()]]);
            } else {
                taken.extend(
                    values_at(&filler.model, &format!("{}/*", &*list.path)).into_iter().map(|it| key_of(list, it)),
                );
            }
        }

        // The targets that a group or service has registered come and go.
        let is_own = |entry: &Json| {
            let values = list.key.iter().flat_map(|path| values_at(entry, path)).chain([entry]);
            !is_filled_by_a_service || values.filter_map(Json::as_str).any(is_declared)
        };
        entries.retain(|entry| !taken.contains(&key_of(list, entry)) && is_own(entry));
    }
}

/// Removes the entries that a controller runs, even if no list has returned them as resources.
pub(super) fn remove_controlled(type_name: &str, model: &mut Json) {
    for list in LISTS.iter().filter(|list| list.r#type == type_name) {
        let Some(Json::Array(entries)) = model.pointer_mut(&format!("/{}", &*list.path)) else { continue };
        entries.retain(|entry| !list.filled_by.iter().any(|it| super::managed::is_controlled_entry(it, entry)));
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    fn remaining(type_name: &str, mut model: Json, filler: (&'static str, &str, Json, bool)) -> Json {
        let filler =
            Filler { type_name: filler.0, identifier: filler.1.to_owned(), model: filler.2, is_entry: filler.3 };
        remove_entries(type_name, &mut model, &[filler], &|id| id == "i-declared");
        model
    }

    #[test]
    fn a_separate_rule_takes_only_its_own_entry() {
        let [open, closed] =
            ["0.0.0.0/0", "10.0.0.0/8"].map(|range| json!({"IpProtocol": "-1", "FromPort": -1, "CidrIp": range}));
        let (group, rule) =
            (json!({"SecurityGroupIngress": [open, closed]}), json!({"IpProtocol": "-1", "CidrIp": "0.0.0.0/0"}));
        let after = |is_entry| {
            remaining(
                "AWS::EC2::SecurityGroup",
                group.clone(),
                ("AWS::EC2::SecurityGroupIngress", "", rule.clone(), is_entry),
            )
        };
        assert_eq!(after(true), json!({"SecurityGroupIngress": [closed]}));
        assert_eq!(after(false), group);
        let is_entry = |property| is_entry("AWS::EC2::SecurityGroupIngress", property, "AWS::EC2::SecurityGroup");
        assert!(is_entry("groupId") && !is_entry("sourceSecurityGroupId") && !is_entry("sourceSecurityGroupName"));
    }

    #[test]
    fn attachments_stay_with_the_role_and_registered_targets_go() {
        let role = ("AWS::IAM::Role", "app", json!({}), false);
        assert_eq!(
            remaining("AWS::IAM::ManagedPolicy", json!({"Roles": ["app", "other"]}), role),
            json!({"Roles": ["other"]})
        );
        let targets = json!({"Targets": [{"Id": "i-declared"}, {"Id": "10.0.0.7"}]});
        assert_eq!(
            remaining("AWS::ElasticLoadBalancingV2::TargetGroup", targets, ("AWS::ECS::Service", "", json!({}), false)),
            json!({"Targets": [{"Id": "i-declared"}]})
        );
    }

    #[test]
    fn partners_go_both_ways() {
        assert_eq!(partners("AWS::IAM::Role"), ["AWS::IAM::RolePolicy"]);
        assert_eq!(partners("AWS::SNS::Subscription"), ["AWS::SNS::Topic"]);
    }
}
