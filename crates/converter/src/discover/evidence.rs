//! Asks AWS about the owners of resources: the stacks of each region, and the parts of networks that EC2 creates.

use std::collections::BTreeMap;

use aws::DefaultNetwork;
use futures_util::{StreamExt as _, TryStreamExt as _};
use serde_json::{Map, Value as Json};

use super::calls::{Call, CallError, Client, text_at};
use super::claims::Claims;
use super::own_stacks::OwnStacks;
use super::plan::{self, Plan, STACK_ACTIONS};
use super::problem::{Problem, Subject};
use super::stacks::{Owned, Stacks};
use super::states::States;

const MAX_CONCURRENT_REGIONS: usize = 8;
/// CloudFormation throttles reads at about ten per second.
const MAX_CONCURRENT_STACKS: usize = 3;

#[derive(Default)]
pub(super) struct Evidence {
    pub states: States,
    pub own: OwnStacks,
    pub stacks: Stacks,
    /// The other regions in which the organization denies the list of stacks.
    pub denied_regions: Vec<String>,
    pub network: DefaultNetwork,
    /// The associations of the main route tables, which are listed but cannot be read.
    pub main_associations: Vec<String>,
    pub claims: Claims,
    /// The ARN of the caller.
    pub caller: String,
}

impl Evidence {
    /// Adds what does not depend on the resources that a search finds.
    pub async fn gather(&mut self, client: Client<'_>, plan: &Plan) -> Vec<Problem> {
        let mut problems = Vec::new();
        match stacks(client).await {
            Ok(stacks) => self.stacks.add_own_region(stacks, client.region),
            Err(error) => problems.push(error.problem(Subject::Stacks, &STACK_ACTIONS)),
        }
        if plan.has_global_types() {
            problems.extend(self.gather_other_regions(client).await);
        }
        if plan.needs_default_network() {
            match client.ec2(client.inventory.default_network()).await {
                Ok(network) => self.network = network,
                Err(error) => problems.push(error.problem(Subject::Network, &plan::NETWORK_ACTIONS)),
            }
        }
        if plan.sources.contains_key("AWS::EC2::SubnetRouteTableAssociation") {
            // Without them, their reads are reported as refused.
            self.main_associations = client.ec2(client.inventory.main_associations()).await.unwrap_or_default();
        }
        problems
    }

    /// Returns a problem for each cause.
    async fn gather_other_regions(&mut self, client: Client<'_>) -> Vec<Problem> {
        let regions = match client.ec2(client.inventory.enabled_regions()).await {
            Ok(regions) => regions,
            Err(error) => return vec![error.problem(Subject::OtherStacks, &[plan::REGIONS_ACTION])],
        };
        let others: Vec<_> = regions.iter().map(String::as_str).filter(|it| *it != client.region).collect();
        let reads: Vec<_> = others.iter().copied().map(|region| stacks(Client { region, ..client })).collect();
        let results: Vec<_> = futures_util::stream::iter(reads).buffered(MAX_CONCURRENT_REGIONS).collect().await;
        let mut failures = BTreeMap::<_, (CallError, Vec<_>)>::new();
        for (region, result) in others.into_iter().zip(results) {
            match result {
                Ok(found) => self.stacks.add_other_region(found, region),
                Err(error) if error.is_by_organization => self.denied_regions.push(region.to_owned()),
                Err(error) => failures.entry(error.cause).or_insert((error, Vec::new())).1.push(region),
            }
        }
        let problem = |(first, regions): (CallError, Vec<&str>)| {
            let error = CallError { message: format!("in {}: {}", regions.join(", "), first.message), ..first };
            Problem { requests: regions.len(), ..error.problem(Subject::OtherStacks, &STACK_ACTIONS) }
        };
        failures.into_values().map(problem).collect()
    }
}

/// Returns the resources of every stack in the client's region.
async fn stacks(client: Client<'_>) -> Result<Vec<Owned>, CallError> {
    let mut stacks = Vec::new();
    let add = |stack: &Json| {
        let id = text_at(stack, "StackId").unwrap_or_default();
        let root = text_at(stack, "RootId").unwrap_or(id);
        stacks.push(Owned { id: id.to_owned(), root: root.to_owned(), members: Vec::new() });
    };
    client.list(&Call { action: STACK_ACTIONS[0], items: "Stacks/member", ..Call::default() }, add).await?;
    let reads: Vec<_> = stacks.into_iter().map(|stack| with_members(client, stack)).collect();
    futures_util::stream::iter(reads).buffered(MAX_CONCURRENT_STACKS).try_collect().await
}

async fn with_members(client: Client<'_>, mut stack: Owned) -> Result<Owned, CallError> {
    let parameters = Map::from_iter([("StackName".to_owned(), stack.id.as_str().into())]);
    let call = Call { action: STACK_ACTIONS[1], parameters, items: "StackResourceSummaries/member", path: "" };
    let add = |summary: &Json| {
        let text = |name: &str| text_at(summary, name).unwrap_or_default().to_owned();
        if !matches!(text_at(summary, "ResourceStatus"), Some("DELETE_COMPLETE" | "DELETE_SKIPPED")) {
            stack.members.push((text("ResourceType"), text("PhysicalResourceId")));
        }
    };
    match client.list(&call, add).await {
        // The region has a stack, so it is in use, whichever policy denies this call.
        Err(error) if !error.is_gone => Err(CallError { is_by_organization: false, ..error }),
        _ => Ok(stack),
    }
}
