//! Finds the second identifier of a resource, where AWS accepts one part as a name or as an ARN.
//!
//! For example, an ECS service has the two ids `SERVICE_ARN|shop` and `SERVICE_ARN|arn:aws:ecs:…:cluster/shop`.
//! `name-or-arn-parts` in `existence.yaml` lists such parts. The ARN must be in the entry's region and the provider's
//! account. A provider that has not looked up its account takes it from the resource's own ARN, and only turns a name
//! into an ARN. An import by a JSON id stores the plain id.
//!
//! An entry claims both, and its Delete looks for claims on both. A key stays the digest of one identifier, so the
//! processes of earlier releases see these claims whichever identifier they have, and theirs count here.
//!
//! Only an ECS cluster or a Lambda function in an identifier has a second spelling. Without the caller's account, the
//! resource's own ARN must supply one, so only clusters, services and functions have it then.
//!
//! An entry that holds data also claims its own ARN, which any spelling and even another type of the same resource share.
//! In any other case, the Delete of an old entry deletes the resource that the new entry manages under the other spelling.

use aws::partition::Partition;
use lifecycle::model::existence;
use lifecycle::state::StateEntry;
use metadata::view::Resource;

use super::location::own_arn;
use super::{Entry, Stack};
use crate::claims::Key;
use crate::resources::Kind;

/// The account in which a name is meant.
#[derive(Clone, Copy)]
enum Account<'a> {
    /// The account of the credentials.
    Caller(&'a str),
    /// The account in the resource's own ARN. An id that has an ARN may be that of another account's resource, so only
    /// a name is known to be in this one.
    Owner(&'a str),
}

impl Stack<'_> {
    /// The keys under which another entry may have the same resource.
    pub(super) fn other_keys(self, entry: &Entry, state: &StateEntry) -> impl Iterator<Item = Key> + use<> {
        // An unreviewed type may be a policy or a setting, whose identifier is the ARN of its parent.
        let is_known_to_hold_data = |name: &&str| existence::is_stateful(name) && existence::is_reviewed(name);
        let stateful = entry.type_name.as_deref().filter(is_known_to_hold_data);
        // In a composite identifier, the ARN may be that of a parent.
        let arn = stateful.and_then(|type_name| own_arn(type_name, &entry.id, state)).filter(|arn| !arn.contains('|'));
        self.other_key(entry, state).into_iter().chain(arn.map(|arn| Key::new("", "", arn)))
    }

    /// The key of the entry's identifier in its other spelling, if it has one.
    fn other_key(self, entry: &Entry, state: &StateEntry) -> Option<Key> {
        let Kind::Standard(resource_type) = entry.kind else { return None };
        let type_name = resource_type.resource.cfn_type();
        let part = existence::name_or_arn_part(type_name)?;
        let account = match self.account() {
            Some(account) => Account::Caller(account),
            None => Account::Owner(own_arn(type_name, "", state)?.split(':').nth(4)?),
        };
        let id = respelled(resource_type.resource, part, &entry.id, &entry.region.to_lowercase(), account)?;
        Some(Key::new(type_name, &entry.region, &id))
    }
}

/// Exchanges the name in one part of `id` for its ARN, or the reverse. A qualifier stays with the name.
fn respelled(
    resource: Resource,
    (format, property): (&str, &str),
    id: &str,
    region: &str,
    account: Account<'_>,
) -> Option<String> {
    let (Account::Caller(number) | Account::Owner(number)) = account;
    let prefix = format
        .replace("{partition}", Partition::of(region).name)
        .replace("{region}", region)
        .replace("{account}", number);

    let (names, name) = (resource.primary_identifier(), resource.properties().get_cfn(property)?.name());
    let mut parts = Vec::from_iter(id.split('|').map(str::to_owned));
    if parts.len() != names.len() {
        return None;
    }

    let part = parts.get_mut(names.iter().position(|it| it == name)?)?;
    *part = match (part.starts_with("arn:"), account) {
        (false, _) => format!("{prefix}{part}"),
        (true, Account::Caller(_)) => part.strip_prefix(&prefix)?.to_owned(),
        (true, Account::Owner(_)) => return None,
    };
    Some(parts.join("|"))
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used, reason = "tests panic on failure")]
    use super::*;

    const FUNCTION: &str = "arn:aws:lambda:eu-west-1:1:function:";

    fn other(type_name: &str, id: &str, region: &str, account: Account<'_>) -> Option<String> {
        let part = existence::name_or_arn_part(type_name)?;
        respelled(generated::resource_by_cfn(type_name).unwrap(), part, id, region, account)
    }

    /// Earlier releases claim and look up only the id that they have, so both directions are needed.
    #[test]
    fn name_and_arn_lead_to_each_other() {
        let cluster = "arn:aws-cn:ecs:cn-north-1:1:cluster/shop";
        for (type_name, region, short, long) in [
            ("AWS::ECS::Service", "cn-north-1", "arn:service|shop", format!("arn:service|{cluster}")),
            ("AWS::ECS::TaskSet", "cn-north-1", "shop|web|1", format!("{cluster}|web|1")),
            ("AWS::Lambda::Function", "eu-west-1", "api", format!("{FUNCTION}api")),
            ("AWS::Lambda::Permission", "eu-west-1", "api:live|s3", format!("{FUNCTION}api:live|s3")),
        ] {
            assert_eq!(other(type_name, short, region, Account::Caller("1")).as_ref(), Some(&long));
            assert_eq!(other(type_name, &long, region, Account::Caller("1")).as_deref(), Some(short));
            assert_eq!(other(type_name, short, region, Account::Owner("1")).as_ref(), Some(&long));
            assert_eq!(other(type_name, &long, region, Account::Owner("1")), None);
        }
    }

    #[test]
    fn other_arns_and_unlisted_parts_have_one_spelling() {
        for (type_name, id) in [
            ("AWS::Lambda::Permission", "arn:aws:lambda:eu-west-1:2:function:api|s3"),
            ("AWS::Lambda::Permission", "arn:aws:lambda:eu-west-1:11:function:api|s3"),
            ("AWS::Lambda::Permission", "arn:aws:lambda:eu-west-2:1:function:api|s3"),
            ("AWS::Lambda::Permission", "arn:aws-cn:lambda:eu-west-1:1:function:api|s3"),
            ("AWS::Lambda::Permission", "arn:aws:lambda:eu-west-1:1:layer:api|s3"),
            ("AWS::Lambda::Permission", "api"),
            ("AWS::Lambda::Permission", "api|s3|more"),
            ("AWS::EKS::AccessEntry", "arn:aws:iam::1:role/admin|shop"),
        ] {
            assert_eq!(other(type_name, id, "eu-west-1", Account::Caller("1")), None, "{id}");
        }
    }
}
