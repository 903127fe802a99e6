//! The ARN and physical id of an `EventBridge` rule, both of which omit the default bus.
//!
//! The rule `nightly` on the bus `jobs` has the physical id `jobs|nightly` and an ARN that ends in `rule/jobs/nightly`.

use super::Account;

pub(super) const TYPE: &str = "AWS::Events::Rule";

/// Returns the ARN of a rule. `declared_bus` is the name or ARN in the template.
pub(super) fn arn(physical_id: &str, declared_bus: Option<&str>, account: &Account) -> String {
    if physical_id.starts_with("arn:") && !physical_id.contains('|') {
        return physical_id.to_owned();
    }
    let (bus, name) = physical_id.rsplit_once('|').unwrap_or((declared_bus.unwrap_or("default"), physical_id));
    let Account { partition, region, id } = account;
    let own = format!("arn:{partition}:events:{region}:{id}");
    // A bus that is given by ARN may belong to another account.
    match bus.split_once(":event-bus/").unwrap_or((&own, bus)) {
        (owner, "default") => format!("{owner}:rule/{name}"),
        (owner, bus) => format!("{owner}:rule/{bus}/{name}"),
    }
}

/// Returns the physical id of the rule with this ARN.
pub(super) fn physical_id(arn: &str) -> Option<String> {
    let (_, path) = arn.split_once(":rule/")?;
    // The name of a partner's bus contains slashes; that of a rule cannot.
    Some(match path.rsplit_once('/') {
        Some((bus, name)) => format!("{bus}|{name}"),
        None => path.to_owned(),
    })
}
