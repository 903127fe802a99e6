//! Removes the inputs that AWS derives from other inputs, by `data/derived.tsv`, so that each value is declared once.

use serde_json::Value as Json;

use super::{conditions, found};

const TABLE: &str = include_str!("../../data/derived.tsv");

pub(super) fn remove(type_name: &str, model: &mut Json) {
    let short = type_name.strip_prefix("AWS::").unwrap_or(type_name);
    let rows = found::rows::<4>(TABLE).filter(|[types, ..]| types.split(' ').any(|it| it == short));
    for [_, path, names, condition] in rows {
        let segments: Vec<_> = path.split('/').filter(|it| *it != ".").collect();
        remove_at(model, &segments, names, condition);
    }
}

fn remove_at(value: &mut Json, path: &[&str], names: &str, condition: &str) {
    match (path.split_first(), value) {
        (Some((&"*", rest)), Json::Array(items)) => {
            items.iter_mut().for_each(|it| remove_at(it, rest, names, condition))
        }
        (Some((key, rest)), value) => {
            value.get_mut(key).into_iter().for_each(|it| remove_at(it, rest, names, condition))
        }
        (None, value) => {
            if conditions::hold(condition, value, &[])
                && let Json::Object(members) = value
            {
                members.retain(|name, _| names.split(' ').all(|it| it != name));
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use metadata::view::Type;
    use serde_json::json;

    use super::*;

    #[test]
    fn one_spelling_stays() {
        let forward = |groups: Json| json!({"TargetGroupArn": "arn:a", "ForwardConfig": {"TargetGroups": groups}});
        for (type_name, mut model, expected) in [
            (
                "EC2::Instance",
                json!({"SecurityGroupIds": ["sg-1"], "SecurityGroups": ["web"]}),
                json!({"SecurityGroupIds": ["sg-1"]}),
            ),
            ("EC2::Instance", json!({"SecurityGroups": ["web"]}), json!({"SecurityGroups": ["web"]})),
            ("EC2::SecurityGroupIngress", json!({"GroupId": "sg-1", "GroupName": "web"}), json!({"GroupId": "sg-1"})),
            ("EC2::Route", json!({"GatewayId": "igw-1", "VpcEndpointId": "igw-1"}), json!({"GatewayId": "igw-1"})),
            (
                "ElasticLoadBalancingV2::Listener",
                json!({"DefaultActions": [forward(json!([{"TargetGroupArn": "arn:a"}]))]}),
                json!({"DefaultActions": [{"TargetGroupArn": "arn:a"}]}),
            ),
        ] {
            remove(&format!("AWS::{type_name}"), &mut model);
            assert_eq!(model, expected, "{type_name}");
        }
    }

    #[test]
    fn every_row_names_optional_inputs() {
        let mut unknown = Vec::new();
        for [types, path, names, condition] in found::rows(TABLE) {
            for type_name in types.split(' ') {
                let mut properties = generated::resource_by_cfn(&format!("AWS::{type_name}")).unwrap().properties();
                for key in path.split('/').filter(|it| ![".", "*"].contains(it)) {
                    let ty = properties.get_cfn(key).unwrap().ty();
                    let ty = if let Type::Array(element) = ty { element.get() } else { ty };
                    let Type::Object(object) = ty else { panic!("{type_name} {path}") };
                    properties = object.properties();
                }
                let tested =
                    condition.split(" & ").filter_map(|it| it.trim_start_matches('!').split(['=', '/']).next());
                let wrong = names.split(' ').filter(|it| properties.get_cfn(it).is_none_or(|it| it.required()));
                let wrong = wrong.chain(tested.filter(|it| properties.get_cfn(it).is_none()));
                unknown.extend(wrong.map(|name| (type_name, name)));
            }
        }
        assert_eq!(unknown, []);
    }
}
