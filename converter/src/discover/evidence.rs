//! Asks AWS about the owners of resources: the stacks of each region, and the parts of networks that EC2 creates.

use std::time::Duration;

use futures_util::StreamExt as _;
use provider::aws::{CloudFormation, DefaultNetwork, Inventory};
use tokio::time::timeout;

use super::own_stacks::OwnStacks;
use super::plan::{self, Plan};
use super::problem::{Cause, Problem, Subject};
use super::stacks::Stacks;
use super::states::States;
use crate::adopt::cloudformation::{all_stacks, provider_error};
use crate::diagnostic::Diagnostic;

const MAX_CONCURRENT_REGIONS: usize = 8;

#[derive(Default)]
pub(super) struct Evidence {
    pub states: States,
    pub own: OwnStacks,
    pub stacks: Stacks,
    pub network: DefaultNetwork,
    /// The associations of the main route tables, which are listed but cannot be read.
    pub main_associations: Vec<String>,
    /// The ARN of the caller.
    pub caller: String,
}

pub(super) struct Gatherer<'a> {
    pub inventory: &'a Inventory,
    /// Creates a client for a region.
    pub client: &'a dyn Fn(&str) -> CloudFormation,
    pub region: &'a str,
    pub limit: Duration,
}

impl Gatherer<'_> {
    pub async fn run(&self, plan: &Plan, evidence: &mut Evidence) -> Vec<Problem> {
        let mut problems = Vec::new();
        match all_stacks(&(self.client)(self.region)).await {
            Ok(stacks) => evidence.stacks.add_own_region(stacks, self.region),
            Err(failure) => problems.push(problem(Subject::Stacks, &failure, &plan::STACK_ACTIONS)),
        }
        if plan.has_global_types() {
            problems.extend(self.other_regions(&mut evidence.stacks).await);
        }
        if plan.needs_default_network() {
            match self.within_limit(self.inventory.default_network()).await {
                Ok(network) => evidence.network = network,
                Err(failure) => problems.push(problem(Subject::Network, &failure, &plan::NETWORK_ACTIONS)),
            }
        }
        if plan.sources.contains_key("AWS::EC2::SubnetRouteTableAssociation") {
            // Without them, their reads are reported as refused.
            evidence.main_associations =
                self.within_limit(self.inventory.main_associations()).await.unwrap_or_default();
        }
        problems
    }

    async fn other_regions(&self, stacks: &mut Stacks) -> Vec<Problem> {
        let regions = match self.within_limit(self.inventory.enabled_regions()).await {
            Ok(regions) => regions,
            Err(failure) => return vec![problem(Subject::OtherStacks, &failure, &[plan::REGIONS_ACTION])],
        };
        let others = futures_util::stream::iter(regions.iter().filter(|it| *it != self.region));
        let read = async |region: &String| (region.clone(), all_stacks(&(self.client)(region)).await);
        let mut failed = Vec::new();
        let mut first = None;
        for (region, result) in others.map(read).buffered(MAX_CONCURRENT_REGIONS).collect::<Vec<_>>().await {
            match result {
                Ok(found) => stacks.add_other_region(found, &region),
                Err(failure) => {
                    failed.push(region);
                    first.get_or_insert(failure);
                }
            }
        }
        let named = first.map(|it| Diagnostic { message: format!("in {}: {}", failed.join(", "), it.message), ..it });
        let problem = named.map(|it| problem(Subject::OtherStacks, &it, &plan::STACK_ACTIONS));
        Vec::from_iter(problem.map(|it| Problem { requests: failed.len(), ..it }))
    }

    async fn within_limit<T>(
        &self,
        call: impl Future<Output = Result<T, impl std::fmt::Display>>,
    ) -> Result<T, Diagnostic> {
        timeout(self.limit, call).await.map_err(provider_error)?.map_err(provider_error)
    }
}

fn problem(subject: Subject, failure: &Diagnostic, actions: &[&str]) -> Problem {
    let actions = actions.iter().map(|action| (*action).to_owned()).collect();
    Problem::new(subject, Cause::of_message(&failure.message), &failure.message, actions)
}
