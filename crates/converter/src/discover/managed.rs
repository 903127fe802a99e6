//! Recognizes the resources of controllers and organizations, from `data/managed.tsv`.

use serde_json::Value as Json;

use super::conditions;
use super::found::{self, Found};
use super::selection::Owner;

const TABLE: &str = include_str!("../../data/managed.tsv");

pub(super) fn reason(found: &Found, model: &Json, owner: Owner) -> Option<&'static str> {
    find(found.type_name(), model, &found.tags(model), owner)
}

/// Whether a controller runs an entry of a shared list, which has the properties of a resource of this type.
pub(super) fn is_controlled_entry(type_name: &str, entry: &Json) -> bool {
    find(type_name, entry, &[], Owner::Controller).is_some()
}

fn find(type_name: &str, model: &Json, tags: &[(String, String)], owner: Owner) -> Option<&'static str> {
    let short = type_name.strip_prefix("AWS::").unwrap_or_default();
    let wanted = if owner == Owner::Account { "account" } else { "controller" };
    let covers = |types: &str| match types.strip_prefix('*') {
        Some(exceptions) => !exceptions.split(" -").any(|it| it == short),
        None => types == short,
    };
    let mut rows = found::rows(TABLE).filter(|[types, _, owner, _]| *owner == wanted && covers(types));
    rows.find(|[_, conditions, ..]| conditions::hold(conditions, model, tags)).map(|[.., reason]| reason)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn cluster_tag_alone_does_not_make_a_network_a_controllers() {
        let tag = |key: &str, value: &str| (key.to_owned(), value.to_owned());
        let tags = [tag("kubernetes.io/cluster/prod", "owned"), tag("KubernetesCluster", "prod")];
        let is_controlled =
            |name: &str, tags| find(&format!("AWS::EC2::{name}"), &Json::Null, tags, Owner::Controller).is_some();
        let types = ["Subnet", "VPC", "RouteTable", "Volume"];
        assert_eq!(types.map(|name| is_controlled(name, &tags[..1])), [false, false, false, true]);
        assert_eq!(types.map(|name| is_controlled(name, &tags[..])), [true; 4]);
    }

    #[test]
    fn every_row_names_a_known_type_property_and_owner() {
        for row @ [name, condition, owner, reason] in found::rows(TABLE) {
            let property = condition.split('=').next().unwrap();
            let resource = generated::resource_by_cfn(&format!("AWS::{name}"));
            let is_known = resource.is_some_and(|it| it.properties().get_cfn(property).is_some());
            assert!(is_known || (name.starts_with('*') && property.starts_with("tag:")), "{row:?}");
            assert!(name.split(" -").skip(1).all(|it| generated::resource_by_cfn(&format!("AWS::{it}")).is_some()));
            assert!(["account", "controller"].contains(&owner) && !reason.is_empty(), "{row:?}");
        }
    }
}
