//! Finds the types that show the same resources, such as the subnet groups of RDS, Neptune and DocumentDB.
//!
//! Such types list with the same API call, and are identified by their own key.

use std::collections::{BTreeSet, HashMap};
use std::sync::LazyLock;

use heck::ToSnakeCase;
use metadata::view::{Operation, Resource};

use super::found::{Found, is_own, noun, service};

/// The types that lose against any other.
const SECOND_CHOICES: [&str; 3] = ["AWS::DynamoDB::GlobalTable", "AWS::EC2::VPCEndpoint", "AWS::KMS::ReplicaKey"];

/// For each type with twins, all types of its group in order.
static GROUPS: LazyLock<HashMap<&str, Vec<&str>>> = LazyLock::new(|| {
    let mut by_call = HashMap::<_, BTreeSet<_>>::new();
    for resource in generated::resources() {
        list_calls(resource).for_each(|call| _ = by_call.entry(call).or_default().insert(resource.cfn_type()));
    }
    let is_listed = |call: &str, type_name: &str| call.ends_with(&format!("{}s", noun(type_name).to_ascii_lowercase()));
    by_call.retain(|call, types| {
        // Redshift describes security groups in order to list its subnet groups.
        types.retain(|it| is_listed(call, it) || call.starts_with(&format!("{}:", service(it).to_ascii_lowercase())));
        types.len() > 1 && types.iter().any(|it| is_listed(call, it))
    });
    let mut groups = HashMap::<_, BTreeSet<_>>::new();
    for types in by_call.into_values() {
        types.iter().for_each(|it| groups.entry(*it).or_default().extend(&types));
    }
    groups.into_iter().map(|(name, types)| (name, Vec::from_iter(types))).collect()
});

/// Returns the calls of a list handler that end with the last word of the type, in lower case.
fn list_calls(resource: Resource) -> impl Iterator<Item = String> {
    let parts = resource.primary_identifier();
    let has_own_key = parts.len() == 1 && parts.iter().all(|it| is_own(resource, it));
    let ending = format!("{}s", noun(resource.cfn_type()).to_snake_case().rsplit('_').next().unwrap_or_default());
    let calls =
        resource.handler(Operation::List).filter(|_| has_own_key).into_iter().flat_map(|it| it.permissions.iter());
    let calls = calls.map(|it| it.trim().to_ascii_lowercase());
    calls.filter(move |it| it.ends_with(&ending) && (it.contains(":list") || it.contains(":describe")))
}

/// Returns a type and its twins, in the same order for each of them.
pub(super) fn of(type_name: &'static str) -> Vec<&'static str> {
    GROUPS.get(type_name).cloned().unwrap_or_else(|| vec![type_name])
}

/// Rates the types under which one resource was found. The lowest wins: the service of its engine, or else of the resources
/// that use it, or else the service that lists it.
pub(super) fn ranks(all: &[&Found], same: &[usize]) -> Vec<u8> {
    let services: Vec<_> = same.iter().map(|it| service(all[*it].type_name())).collect();
    let quoted = same.first().map(|it| format!("\"{}\"", all[*it].identifier)).unwrap_or_default();

    let mut engines = Vec::new();
    let mut users = Vec::new();
    // Most groups have one resource, and must not cost a pass over all others.
    let candidates = if services.iter().any(|it| Some(it) != services.first()) { all } else { &[] };
    for (position, found) in candidates.iter().enumerate() {
        if services.contains(&service(found.type_name())) && found.text.contains(&quoted) {
            let model = found.model();
            engines.extend(["Engine", "Family"].iter().filter_map(|it| model[it].as_str().map(str::to_owned)));
            users.extend((!same.contains(&position)).then(|| service(found.type_name()).to_ascii_lowercase()));
        }
    }
    let hints = if engines.is_empty() { users } else { engines };

    let rank = |found: &Found| {
        let own = service(found.type_name()).to_ascii_lowercase();
        match () {
            () if SECOND_CHOICES.contains(&found.type_name()) => 3,
            () if hints.iter().any(|hint| hint.starts_with(&own)) => 0,
            () if list_calls(found.resource).any(|call| call.split(':').next() == Some(&own)) => 1,
            () => 2,
        }
    };
    same.iter().map(|it| rank(all[*it])).collect()
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::super::found::example;
    use super::*;

    /// A wrong group would hide one of two resources that share a name, so each new one needs a review.
    #[test]
    fn groups_are_the_reviewed_ones() {
        let groups: BTreeSet<_> = GROUPS.values().map(|types| types.join(" ").replace("AWS::", "")).collect();
        assert_eq!(
            Vec::from_iter(groups),
            [
                "Backup::BackupVault Backup::LogicallyAirGappedBackupVault",
                "CloudWatch::Alarm CloudWatch::CompositeAlarm CloudWatch::LogAlarm",
                "ConnectCampaigns::Campaign ConnectCampaignsV2::Campaign",
                "DocDB::DBCluster Neptune::DBCluster RDS::DBCluster",
                "DocDB::DBClusterParameterGroup Neptune::DBClusterParameterGroup RDS::DBClusterParameterGroup",
                "DocDB::DBInstance Neptune::DBInstance RDS::DBInstance",
                "DocDB::DBSubnetGroup Neptune::DBSubnetGroup RDS::DBSubnetGroup",
                "DocDB::EventSubscription Neptune::EventSubscription RDS::EventSubscription",
                "DocDB::GlobalCluster Neptune::GlobalCluster RDS::GlobalCluster",
                "DynamoDB::GlobalTable DynamoDB::Table",
                "EC2::TransitGatewayAttachment EC2::TransitGatewayVpcAttachment",
                "EC2::VPCEndpoint OpenSearchServerless::VpcEndpoint",
                "EC2::Volume WorkspacesInstances::Volume",
                "ElasticLoadBalancing::LoadBalancer ElasticLoadBalancingV2::LoadBalancer",
                "KMS::Key KMS::ReplicaKey",
                "Neptune::DBParameterGroup RDS::DBParameterGroup",
                "RTBFabric::InboundExternalLink RTBFabric::Link RTBFabric::OutboundExternalLink",
                "WellArchitected::AgentOrganizationalProfile WellArchitected::AgentProfile"
            ]
        );
    }

    #[test]
    fn the_engine_chooses_the_type() {
        let group = |service: &str| example(&format!("{service}::DBSubnetGroup"), "db", &json!({}));
        let cluster = |engine| example("RDS::DBCluster", "c", &json!({"DBSubnetGroupName": "db", "Engine": engine}));
        assert_eq!(ranks(&[&group("Neptune"), &group("RDS"), &cluster("neptune")], &[0, 1]), [0, 1]);
        assert_eq!(ranks(&[&group("Neptune"), &group("RDS"), &cluster("aurora-mysql")], &[0, 1]), [2, 1]);
    }
}
