//! The types that a selection needs, and the IAM actions for them.

use std::collections::{BTreeMap, BTreeSet};

use metadata::view::{Operation, Resource};

use super::selection::Selection;
use super::sources::{self, Source};
use super::{aws_created, claims, policy, scalers, shared_lists, stacks};

/// The beginnings of the actions that read the contents of buckets and tables, in lower case. Some schemas list them for the
/// files and items that a resource is created from.
const CONTENTS: [&str; 9] = [
    "dynamodb:batchgetitem",
    "dynamodb:getitem",
    "dynamodb:getrecords",
    "kinesis:getrecords",
    "s3:getobject",
    "s3:listbucket",
    "s3:listobjects",
    "s3tables:gettabledata",
    "s3vectors:getvectors",
];

pub(super) struct Plan {
    /// The selected types, and those that lead to them or reveal their owner or their scaling.
    pub sources: BTreeMap<&'static str, Vec<Source>>,
    /// The selected types that cannot be listed.
    pub unlisted: Vec<&'static str>,
    /// The selected types that are searched only if `--type` names them.
    pub on_request: Vec<&'static str>,
    /// The types of `--resource`.
    named: Vec<&'static str>,
}

impl Plan {
    pub fn new(selection: &Selection, region: Option<&str>) -> Self {
        let is_offered = |resource| region.and_then(|it| generated::is_offered_in(resource, it)) != Some(false);
        let is_named = |name: &str| selection.named_types.contains(name);
        let offered = selection.types.iter().copied();
        let offered = offered.filter(|name| is_named(name) || generated::resource_by_cfn(name).is_some_and(is_offered));
        let (on_request, selected): (Vec<_>, Vec<_>) =
            offered.partition(|name| sources::is_on_request(name) && !is_named(name));

        let (mut open, mut all) = (selected.clone(), BTreeMap::<_, Vec<Source>>::new());
        open.extend(selected.iter().flat_map(|name| shared_lists::partners(name)));
        let named: Vec<_> = selection.resources.iter().map(|(name, _)| *name).collect();
        open.extend(selected.iter().chain(&named).flat_map(|name| scalers::of_type(name)));
        while let Some(name) = open.pop() {
            let resource = generated::resource_by_cfn(name).filter(|it| is_named(name) || is_offered(*it));
            let Some(resource) = resource.filter(|_| !all.contains_key(name)) else { continue };
            let sources = sources::of(resource, region);
            open.extend(sources.iter().filter_map(|source| source.parent));
            open.extend(aws_created::witnesses(name).filter(|_| selection.types.contains(name)));
            all.insert(name, sources);
        }

        // A type is listed only if a chain of parents leads to it from one that needs none.
        let mut sources = BTreeMap::new();
        loop {
            let is_reached = |it: &Source| it.parent.is_none_or(|parent| sources.contains_key(parent));
            let reached: Vec<_> = all.extract_if(.., |_, sources| sources.iter().any(is_reached)).collect();
            if reached.is_empty() {
                let unlisted = selected.into_iter().filter(|name| !sources.contains_key(name)).collect();
                return Self { sources, unlisted, on_request, named };
            }
            sources.extend(reached);
        }
    }

    pub fn needs_default_network(&self) -> bool {
        ["AWS::EC2::VPC", "AWS::EC2::Subnet", "AWS::EC2::RouteTable", "AWS::EC2::VPCGatewayAttachment"]
            .iter()
            .any(|name| self.sources.contains_key(name))
    }

    pub fn has_global_types(&self) -> bool {
        self.sources.keys().chain(&self.named).any(|name| stacks::spans_regions(name))
    }

    /// Returns the actions that only read, and the others that the handlers' schemas list.
    pub fn actions(&self) -> (BTreeSet<String>, BTreeSet<String>) {
        let listed = self.sources.keys().flat_map(|name| [(*name, Operation::List), (*name, Operation::Read)]);
        let named = self.named.iter().map(|name| (*name, Operation::Read));
        let handlers =
            listed.chain(named).filter_map(|(name, it)| Some(actions(generated::resource_by_cfn(name)?, it)));
        let mut own = STACK_ACTIONS.to_vec();
        own.extend(NETWORK_ACTIONS.iter().filter(|_| self.needs_default_network()));
        own.extend(self.has_global_types().then_some(REGIONS_ACTION));
        own.extend(self.sources.keys().filter_map(|name| claims::action(name)));
        let all: BTreeSet<_> = handlers.flatten().chain(own.into_iter().map(str::to_owned)).collect();
        all.into_iter().partition(|action| policy::only_reads(action))
    }
}

pub(super) const STACK_ACTIONS: [&str; 2] = ["cloudformation:DescribeStacks", "cloudformation:ListStackResources"];
pub(super) const REGIONS_ACTION: &str = "ec2:DescribeRegions";
pub(super) const NETWORK_ACTIONS: [&str; 3] = ["ec2:DescribeRouteTables", "ec2:DescribeSubnets", "ec2:DescribeVpcs"];

/// Returns the IAM actions for a list or a read.
pub(super) fn actions(resource: Resource, operation: Operation) -> Vec<String> {
    let Some(handler) = resource.handler(operation) else { return Vec::new() };
    let call = if operation == Operation::List { "cloudformation:ListResources" } else { "cloudformation:GetResource" };
    // Some schemas write `EC2:`.
    let normalize =
        |action: &str| action.trim().split_once(':').map(|(it, name)| format!("{}:{name}", it.to_lowercase()));
    // HeadBucket needs `s3:ListBucket`.
    let is_needed = |action: &String| {
        (resource.cfn_type() == "AWS::S3::Bucket" && action == "s3:ListBucket")
            || !CONTENTS.iter().any(|start| action.to_lowercase().starts_with(start))
    };
    [call].into_iter().chain(handler.permissions.iter()).filter_map(normalize).filter(is_needed).collect()
}

#[cfg(test)]
mod tests {
    use super::super::selection::Filters;
    use super::*;

    fn plan(types: &[&str]) -> (Plan, Selection) {
        let types = types.iter().map(|it| (*it).to_owned()).collect();
        let selection = Selection::new(&Filters { types, ..Filters::default() }).unwrap();
        (Plan::new(&selection, None), selection)
    }

    #[test]
    fn a_child_needs_its_chain_of_parents() {
        let (plan, _) = plan(&["elasticloadbalancingv2:ListenerRule", "opensearchservice:Domain"]);
        let nouns: Vec<_> = plan.sources.keys().map(|name| super::super::found::noun(name)).collect();
        assert_eq!(nouns, ["Listener", "ListenerRule", "LoadBalancer"]);
        assert_eq!(plan.unlisted, ["AWS::OpenSearchService::Domain"]);
    }

    #[test]
    fn nearly_every_type_can_be_listed() {
        let (plan, selection) = plan(&[]);
        assert!(plan.unlisted.len() * 100 < selection.types.len() * 7, "{} {:?}", plan.unlisted.len(), plan.unlisted);
        assert!(plan.on_request.contains(&"AWS::Logs::LogStream"));
    }

    #[test]
    fn policy_neither_writes_nor_reads_contents() {
        let (reads, others) = plan(&[]).0.actions();
        let is_content = |it: &&String| ["s3:getobject", "item"].iter().any(|part| it.to_lowercase().ends_with(part));
        assert_eq!(
            reads.iter().filter(is_content).find(|it| it.starts_with("s3:") || it.starts_with("dynamodb:")),
            None
        );
        assert!(
            ["s3:ListAllMyBuckets", "apigateway:GET", "ec2:DescribeVpcs", "kms:ListAliases"]
                .iter()
                .all(|it| reads.contains(*it))
        );
        assert!(others.contains("sts:GetWebIdentityToken"));
        assert!(
            others.contains("iam:PassRole") && !reads.iter().any(|it| it.contains(":Create") || it.ends_with(":*"))
        );
    }
}
