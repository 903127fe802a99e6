//! Checks that the run after a failed create does not accept the resource, and that the run after a failed update repairs it.
//!
//! Each write fails because another resource is missing. The check then adds that resource, as a user would, and reports
//! what a read returns, how the next run ends and what an empty patch does. The Go provider sends such a patch.

use anyhow::{Context, Result, bail, ensure};
use aws::cloud_control::api::Mutation;
use serde_json::{Value as Json, json};

use super::Finding;
use super::deployed::Deployed;
use super::failed::{Attempt, Failed, NextRun};
use super::network::Network;
use super::stack::{Stack, entries};
use super::tool_gateway::{POLICY, ToolGateway};

/// Part of the provider's error when it has nothing to send after a failed create.
const REFUSAL: &str = "AWS reports this resource as failed";

/// What became of a failed resource.
struct Examination {
    observations: Vec<String>,
    /// Whether the next run failed, so that the user needs the provider's advice.
    is_blocked: bool,
}

/// The policy names a tool that its gateway does not have yet.
pub(super) fn policy_create(stack: &Stack<'_>) -> Result<Finding> {
    let gateway = ToolGateway::create(stack)?;
    let inputs = gateway.policy_inputs("late");
    let mut failed = match Failed::create(stack, POLICY, &inputs)? {
        Attempt::Failed(failed) => failed,
        Attempt::Untested(reason) => return Ok(Finding::Untested(reason)),
    };
    gateway.add_target("late")?;

    let examination = examine(&mut failed, &inputs)?;
    examination.with_replacement(|| {
        failed.deployed.delete()?;
        expect_healthy(&stack.create(POLICY, &inputs)?)
    })
}

/// The edit names a tool that the gateway does not have yet.
///
/// If AWS stores that edit, the next run sends a patch that changes nothing in the model. The provider assumes that the
/// handler still gets it and calls the service, so the check fails unless the policy recovers.
pub(super) fn policy_update(stack: &Stack<'_>) -> Result<Finding> {
    let gateway = ToolGateway::create(stack)?;
    gateway.add_target("early")?;
    let (old, new) = (gateway.policy_inputs("early"), gateway.policy_inputs("late"));
    let mut failed = match Failed::update(stack.create(POLICY, &old)?, &new)? {
        Attempt::Failed(failed) => failed,
        Attempt::Untested(reason) => return Ok(Finding::Untested(reason)),
    };
    gateway.add_target("late")?;

    let (model, unapplied) = read_back(&failed)?;
    let read = describe_read(model.as_ref(), &unapplied);
    let is_unchanged = unapplied.is_empty() && model.as_ref().is_some_and(|model| !is_healthy(model));
    let sent = "the next run sends the unchanged model";
    let outcome = match failed.run(&new)? {
        NextRun::Failed(message) if is_unchanged => bail!("{read}; {sent}, which AWS rejects: {message}"),
        NextRun::Failed(message) => {
            ensure!(!unapplied.is_empty(), "{read}, and the next run fails for another reason: {message}");
            if let NextRun::Failed(revert) = failed.run(&old)? {
                bail!("{read}; the next run fails ({message}); a revert fails: {revert}");
            }
            format!("the next run fails ({message}); a revert succeeds")
        }
        NextRun::Succeeded | NextRun::Recreates if is_unchanged => {
            ensure!(failed.deployed.read()? != model, "{read}; {sent}, which has no effect");
            format!("{sent}, which reaches the handler")
        }
        NextRun::Succeeded | NextRun::Recreates => "the next run succeeds".to_owned(),
    };
    expect_healthy(&failed.deployed).with_context(|| format!("{read}; {outcome}"))?;
    Ok(Finding::Observed(format!("{read}; {outcome}")))
}

/// The VPC has no internet gateway yet. The check does not replace the NAT gateway, because a working one is billed.
pub(super) fn nat_gateway(stack: &Stack<'_>) -> Result<Finding> {
    let network = Network::create(stack)?;
    let subnets = network.subnets(1, false)?;
    let address = stack.create("AWS::EC2::EIP", &json!({"domain": "vpc", "tags": stack.name_tags("address")}))?;
    let allocation = address.output("allocationId")?;
    let inputs = json!({"subnetId": subnets.first(), "allocationId": allocation, "tags": stack.name_tags("early")});
    let mut failed = match Failed::create(stack, "AWS::EC2::NatGateway", &inputs)? {
        Attempt::Failed(failed) => failed,
        Attempt::Untested(reason) => return Ok(Finding::Untested(reason)),
    };
    network.gateway()?;
    Ok(Finding::Observed(examine(&mut failed, &inputs)?.observations.join("; ")))
}

/// The model of a failed resource, and the names of the sent properties that it lacks.
fn read_back(failed: &Failed<'_>) -> Result<(Option<Json>, Vec<String>)> {
    let desired = failed.deployed.subject.desired(Some(&failed.sent))?;
    let model = failed.deployed.read()?;
    let unapplied = desired.iter().filter(|(name, value)| !model.as_ref().is_some_and(|it| covers(&it[name], value)));
    let unapplied = unapplied.map(|(name, _)| name.clone()).collect();
    Ok((model, unapplied))
}

fn describe_read(model: Option<&Json>, unapplied: &[String]) -> String {
    match model {
        None => "a read does not find the resource".to_owned(),
        Some(model) if unapplied.is_empty() => format!("a read has {} and all inputs", describe(model)),
        Some(model) => format!("a read has {}, but not the sent {}", describe(model), unapplied.join(", ")),
    }
}

/// Fails if the run after a failed create succeeds while AWS shows no healthy status, or advises no replacement.
fn examine(failed: &mut Failed<'_>, inputs: &Json) -> Result<Examination> {
    let (model, unapplied) = read_back(failed)?;
    let read = describe_read(model.as_ref(), &unapplied);

    let next_run = failed.run(inputs)?;
    let outcome = match &next_run {
        NextRun::Recreates => "the next run creates another".to_owned(),
        NextRun::Succeeded => {
            expect_healthy(&failed.deployed).with_context(|| format!("{read}, and the next run succeeds"))?;
            "the next run succeeds with a healthy resource".to_owned()
        }
        NextRun::Failed(message) if message.contains(REFUSAL) => {
            ensure!(message.contains("--replace"), "{read}, and the error does not mention `--replace`: {message}");
            "the next run refuses the resource".to_owned()
        }
        NextRun::Failed(message) => {
            ensure!(!unapplied.is_empty(), "{read}, and the next run fails for another reason: {message}");
            format!("the next run fails ({message})")
        }
    };
    let (mut observations, is_blocked) = (vec![read, outcome], matches!(next_run, NextRun::Failed(_)));
    if is_blocked {
        observations.push(empty_patch(&failed.deployed)?);
    }
    Ok(Examination { observations, is_blocked })
}

impl Examination {
    /// Follows the provider's advice, if the user would need it.
    fn with_replacement(mut self, apply: impl FnOnce() -> Result<()>) -> Result<Finding> {
        if self.is_blocked {
            apply().with_context(|| format!("{}; a replacement fails", self.observations.join("; ")))?;
            self.observations.push("a replacement succeeds".to_owned());
        }
        Ok(Finding::Observed(self.observations.join("; ")))
    }
}

/// Sends an empty patch without the provider, and describes the result.
fn empty_patch(deployed: &Deployed<'_>) -> Result<String> {
    deployed.ensure_running()?;
    let mutation = Mutation::Update { identifier: &deployed.state.id, patch: "[]" };
    let response = deployed.subject.runner.aws.write(deployed.subject.resource, mutation)?;
    let end = response.failure.map_or("succeeds".to_owned(), |(code, message)| format!("fails ({code}: {message})"));
    let left = deployed.read()?.as_ref().map_or("no resource".to_owned(), describe);
    Ok(format!("an empty patch {end} and leaves {left}"))
}

/// The handler has waited for the final status, so one read is enough.
fn expect_healthy(deployed: &Deployed<'_>) -> Result<()> {
    let model = deployed.read()?.context("the resource is gone")?;
    ensure!(is_healthy(&model), "AWS then shows {}", describe(&model));
    Ok(())
}

fn is_healthy(model: &Json) -> bool {
    status(model).is_some_and(|(_, value)| !value.to_lowercase().ends_with("failed"))
}

/// The name and the value of the model's status.
fn status(model: &Json) -> Option<(&str, &str)> {
    let mut named = model.as_object()?.iter().filter(|(name, _)| name.ends_with("Status") || name.ends_with("State"));
    named.find_map(|(name, value)| Some((name.as_str(), value.as_str()?)))
}

fn describe(model: &Json) -> String {
    status(model).map_or("no status".to_owned(), |(name, value)| format!("{name} {value}"))
}

/// Whether a live value has everything that was sent. AWS may add properties and list entries.
fn covers(live: &Json, sent: &Json) -> bool {
    match sent {
        Json::Object(fields) => fields.iter().all(|(name, field)| covers(&live[name], field)),
        Json::Array(items) => items.iter().all(|item| entries(live).iter().any(|entry| covers(entry, item))),
        Json::Null | Json::Bool(_) | Json::Number(_) | Json::String(_) => live == sent,
    }
}
