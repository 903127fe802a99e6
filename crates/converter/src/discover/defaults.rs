//! Removes the values that AWS would fill in again: defaults of the schema, defaults that were recorded on AWS, and empty
//! values. The provider leaves an omitted value unchanged, so a wrong default could only affect a new copy of the resource.

use std::collections::HashMap;
use std::sync::LazyLock;

use metadata::view::{Properties, Resource, Type};
use serde_json::Value as Json;

use super::found::{self, values_at};

/// The emulator has a table of its own, so a test against it can reveal a wrong edit of this one.
const TABLE: &str = include_str!("../../data/defaults.tsv");

/// A row of the table. A value with a placeholder never equals a real one.
struct Fact {
    kind: &'static str,
    value: Json,
    /// `{"path": POINTER, "is": VALUE}`, or null.
    condition: Json,
}

/// By the type and the path, with the conditional ones first.
static FACTS: LazyLock<HashMap<(&str, &str), Vec<Fact>>> = LazyLock::new(|| {
    let mut facts = HashMap::<_, Vec<_>>::new();
    for [name, path, kind, value, condition] in found::rows(TABLE) {
        let [value, condition] = [value, condition].map(|text| serde_json::from_str(text).unwrap_or_default());
        facts.entry((name, path)).or_default().push(Fact { kind, value, condition });
    }
    facts
});

/// The defaults of one resource, some of which depend on its other values.
struct Defaults {
    type_name: &'static str,
    model: Json,
}

pub(super) fn remove(resource: Resource, model: &mut Json) {
    // A name that AWS would choose is still this resource's name.
    let mut names: Vec<_> = resource.primary_identifier().iter().collect();
    names.extend(resource.auto_name().map(|name| name.property));
    let defaults = Defaults { type_name: resource.cfn_type(), model: model.clone() };
    defaults.members(model, (resource.properties(), &names), "");
}

impl Defaults {
    /// Returns the value of the first row that applies and has one of `kinds`.
    fn recorded(&self, path: &str, kinds: &[&str]) -> Option<Json> {
        let applies = |Fact { kind, condition, .. }: &&Fact| {
            let actual = condition["path"].as_str().map(|it| self.model.pointer(it.trim_start_matches("/properties")));
            kinds.contains(kind) && actual.is_none_or(|actual| actual == Some(&condition["is"]))
        };
        let fact = FACTS.get(&(self.type_name, path))?.iter().find(applies)?;
        Some(fact.value.clone()).filter(|value| !value.is_null())
    }

    fn members(&self, object: &mut Json, (properties, kept): (Properties, &[&str]), path: &str) {
        let Json::Object(members) = object else { return };
        let (mut redundant, is_entry) = (Vec::new(), members.contains_key("Key"));

        for (name, value) in members.iter_mut() {
            let Some(property) = properties.get_cfn(name) else { continue };
            let path = format!("{path}/{name}");
            let declared = || serde_json::from_str(property.default()?).ok();
            let default = self.recorded(&path, &["default", "absent"]).or_else(declared);
            let is_default = default.as_ref() == Some(value);
            let was_empty = *value == "" || value.as_array().is_some_and(Vec::is_empty);

            if !is_default {
                self.within(value, property.ty(), &path, default.as_ref());
            }
            // An empty string or list can turn a default off.
            let is_empty = match was_empty {
                true => default.is_none() && !is_entry,
                false => value.as_array().is_some_and(Vec::is_empty),
            };
            if (is_default || is_empty) && !property.required() && !kept.contains(&property.name()) {
                redundant.push(name.clone());
            }
        }

        // The presence of an object can select a feature, so it does not become empty.
        if redundant.len() < members.len() || path.is_empty() {
            redundant.iter().for_each(|name| _ = members.remove(name));
        }
    }

    fn within(&self, value: &mut Json, ty: Type, path: &str, default: Option<&Json>) {
        match (ty, value) {
            (Type::Object(object), value) => self.members(value, (object.properties(), &[]), path),
            (Type::Array(element), Json::Array(items)) => {
                // Each attribute of a load balancer, for example, has its own default.
                let added = self.recorded(path, &["entries"]);
                let attributes =
                    default.into_iter().flat_map(|it| values_at(it, "*")).filter(|it| it["Key"].is_string());
                let known = Vec::from_iter(added.iter().flat_map(|it| values_at(it, "*")).chain(attributes));
                items.retain(|item| !known.contains(&item));
                items.iter_mut().for_each(|item| self.within(item, element.get(), &format!("{path}/*"), None));
            }
            _ => {}
        }
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    fn without_defaults(type_name: &str, mut model: Json) -> Json {
        remove(generated::resource_by_cfn(type_name).unwrap(), &mut model);
        model
    }

    #[test]
    fn only_defaults_go() {
        let queue =
            json!({"QueueName": "q", "DelaySeconds": 0, "VisibilityTimeout": 60, "SqsManagedSseEnabled": false});
        assert_eq!(
            without_defaults("AWS::SQS::Queue", queue),
            json!({"QueueName": "q", "VisibilityTimeout": 60, "SqsManagedSseEnabled": false})
        );
        let attribute = |value: &str| json!({"Key": "load_balancing.algorithm.type", "Value": value});
        let group = |value| {
            without_defaults(
                "AWS::ElasticLoadBalancingV2::TargetGroup",
                json!({"Protocol": "HTTP", "HealthCheckProtocol": "HTTP", "TargetGroupAttributes": [attribute(value)]}),
            )
        };
        assert_eq!(group("round_robin"), json!({"Protocol": "HTTP"}));
        assert_eq!(
            group("weighted_random"),
            json!({"Protocol": "HTTP", "TargetGroupAttributes": [attribute("weighted_random")]})
        );
        let tcp = json!({"Protocol": "TCP", "HealthCheckProtocol": "HTTP"});
        assert_eq!(without_defaults("AWS::ElasticLoadBalancingV2::TargetGroup", tcp.clone()), tcp);
    }
}
