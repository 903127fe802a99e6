//! Finds the resources that auto scaling changes, from `data/scalers.tsv`.
//!
//! A scaler counts even if the filters or an owner omit it, because it changes the capacity all the same.

use std::collections::HashSet;

use serde_json::Value as Json;

use super::conditions::matches;
use super::found::{self, scalar, values_at};
use super::record::Record;

const TABLE: &str = include_str!("../../data/scalers.tsv");

/// Returns the rows with the full names of both types.
fn rows() -> impl Iterator<Item = [&'static str; 4]> {
    let full = |name: &str| Some(generated::resource_by_cfn(&format!("AWS::{name}"))?.cfn_type());
    found::rows(TABLE)
        .filter_map(move |[scaled, scaler, path, patterns]| Some([full(scaled)?, full(scaler)?, path, patterns]))
}

/// Returns the types that can scale a type.
pub(super) fn of_type(type_name: &str) -> Vec<&'static str> {
    let short = type_name.strip_prefix("AWS::");
    if !found::rows::<1>(TABLE).any(|[scaled]| Some(scaled) == short) {
        return Vec::new();
    }
    rows().filter(|[scaled, ..]| *scaled == type_name).map(|[_, scaler, ..]| scaler).collect()
}

/// Returns the position of each scaled resource, with the type of its scaler.
pub(super) fn of_records(records: &[Record]) -> HashSet<(usize, &'static str)> {
    let mut pairs = HashSet::new();
    for [scaled, scaler, path, patterns] in rows() {
        let models = |name: &'static str| {
            let all = records.iter().enumerate().filter(move |(_, it)| it.found.type_name() == name);
            all.map(|(position, it)| (position, it.found.model()))
        };
        let targets: Vec<_> =
            models(scaler).filter_map(|(_, model)| scalar(values_at(&model, path).first()?)).collect();
        for (position, model) in models(scaled) {
            let mut patterns = patterns.split(' ').filter_map(|pattern| fill(pattern, &model));
            if patterns.any(|pattern| targets.iter().any(|target| matches(&pattern, target))) {
                pairs.insert((position, scaler));
            }
        }
    }
    pairs
}

/// Replaces the placeholders. Returns nothing if the model lacks a value.
fn fill(pattern: &str, model: &Json) -> Option<String> {
    let mut pieces = pattern.split('{');
    let mut text = pieces.next()?.to_owned();
    for piece in pieces {
        let (placeholder, rest) = piece.split_once('}')?;
        let (name, default) = placeholder.split_once('=').map_or((placeholder, None), |(name, it)| (name, Some(it)));
        let value = model[name].as_str().or(default)?;
        text += if value.starts_with("arn:") { value.rsplit(['/', ':']).next()? } else { value };
        text += rest;
    }
    Some(text)
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::super::found::example;
    use super::super::record;
    use super::*;

    #[test]
    fn every_scaler_of_an_ignored_path_has_a_row() {
        assert_eq!(rows().count(), found::rows::<4>(TABLE).count());
        for [name, _, when, _] in found::rows(include_str!("../../data/ignored-paths.tsv")) {
            let scalers: Vec<_> = when.split(' ').filter(|it| it.starts_with("AWS::")).collect();
            assert_eq!(of_type(name), scalers, "{name}");
        }
    }

    #[test]
    fn scaler_names_the_resource_with_its_parent() {
        let target = |id| example("ApplicationAutoScaling::ScalableTarget", "", &json!({"ResourceId": id}));
        let service = |cluster: Json| example("ECS::Service", "", &json!({"ServiceName": "web", "Cluster": cluster}));
        let table = |name| example("DynamoDB::Table", "", &json!({"TableName": name}));
        let function = "arn:aws:lambda:eu-west-1:123456789012:function:worker";
        let group = "arn:aws:autoscaling:eu-west-1:123456789012:autoScalingGroup:1:autoScalingGroupName/nodes";
        let all = vec![
            service("arn:aws:ecs:eu-west-1:123456789012:cluster/prod".into()),
            service("test".into()),
            service(Json::Null),
            table("orders"),
            table("order"),
            example("Lambda::Alias", "", &json!({"FunctionName": function, "Name": "live"})),
            example("AutoScaling::AutoScalingGroup", "", &json!({"AutoScalingGroupName": "nodes"})),
            example("ECS::CapacityProvider", "", &json!({"AutoScalingGroupProvider": {"AutoScalingGroupArn": group}})),
            target("service/prod/web"),
            target("service/default/web"),
            target("table/orders/index/by-date"),
            target("function:worker:live"),
        ];
        let mut positions =
            Vec::from_iter(of_records(&record::of(all, &Default::default())).into_iter().map(|it| it.0));
        positions.sort_unstable();
        assert_eq!(positions, [0, 2, 3, 5, 6]);
    }
}
