//! Finds the owners of one resource, from what it shows itself and from its parents.

use serde_json::Value as Json;

use super::aws_created::{Kind, Recognizer};
use super::claims::{Claim, Manager};
use super::evidence::Evidence;
use super::family::Family;
use super::found::Found;
use super::managed;
use super::own_stacks::Scope;
use super::place::{self, Holder};
use super::selection::{Owner, Selection};

/// The order in which the reasons for one resource are reported.
const OWNERS: [Owner; 7] = [
    Owner::Pulumi,
    Owner::Cloudformation,
    Owner::Account,
    Owner::Aws,
    Owner::Controller,
    Owner::Region,
    Owner::Excluded,
];

#[derive(Debug, Clone)]
pub(super) struct Reason {
    pub owner: Owner,
    /// The file, the stack, the account, the controller, or what AWS created.
    pub detail: String,
    /// Only the parent is known to belong to this owner. The resource itself may have been added by hand.
    pub is_inherited: bool,
    /// It is set if the owner is AWS.
    kind: Option<Kind>,
}

impl Reason {
    pub fn new(owner: Owner, detail: impl Into<String>) -> Self {
        Self { owner, detail: detail.into(), is_inherited: false, kind: None }
    }

    fn of_aws(kind: Kind) -> Self {
        Self { kind: Some(kind), ..Self::new(Owner::Aws, kind.description()) }
    }

    fn of_manager(manager: &Manager) -> Self {
        let named = |kind, name: &str| Self { detail: format!("managed by {name}"), ..Self::of_aws(kind) };
        match manager {
            Manager::Service(None) => Self::of_aws(Kind::OtherService),
            Manager::Service(Some(name)) => named(Kind::OtherService, name),
            Manager::Publisher(name) => named(Kind::Managed, name),
        }
    }
}

pub(super) struct Judge<'a> {
    pub selection: &'a Selection,
    pub evidence: &'a Evidence,
    pub account: &'a str,
    pub region: &'a str,
}

/// A resource whose parents already have their reasons.
pub(super) struct Case<'a> {
    pub found: &'a Found,
    pub model: Json,
    pub family: &'a Family,
    /// Each parent with its reasons.
    pub parents: Vec<(&'a Found, &'a [Reason])>,
}

impl Judge<'_> {
    /// Returns a reason for each owner, in the order of [`OWNERS`].
    pub fn reasons(&self, case: &Case<'_>, recognizer: &Recognizer<'_>) -> Vec<Reason> {
        let claim = self.evidence.claims.of(case.found);
        let reason = |owner: Owner| {
            self.direct(owner, case, claim, recognizer).or_else(|| {
                let reason = inherited(owner, case)?;
                if self.is_known_as_own(owner, case, claim) {
                    return None;
                }
                Some(Reason { is_inherited: owner != Owner::Aws, ..reason.clone() })
            })
        };
        OWNERS.into_iter().filter_map(reason).collect()
    }

    pub fn scope(&self) -> Scope<'_> {
        Scope { account: self.account, region: self.region }
    }

    pub fn is_main_association(&self, found: &Found) -> bool {
        self.evidence.main_associations.contains(&found.identifier)
    }

    /// Returns a reason if the resource itself shows that it belongs to `owner`. `--resource` overrides every owner
    /// except a stack, a state, and AWS as the owner of a main route table association.
    fn direct(
        &self,
        owner: Owner,
        case: &Case<'_>,
        claim: Option<&Claim>,
        recognizer: &Recognizer<'_>,
    ) -> Option<Reason> {
        let Case { found, model, .. } = case;
        let text = |detail: &str| Some(Reason::new(owner, detail));
        let is_copy = || claim.and_then(|it| it.region.as_deref()).is_some_and(|it| it != self.region);

        match owner {
            Owner::Pulumi => {
                let file = self.evidence.states.file_of(found, model, self.account, self.region);
                text(file.or_else(|| self.evidence.own.other_owner(found, model, self.scope()))?)
            }
            Owner::Cloudformation => {
                let reasons = case.parents.iter().flat_map(|(_, reasons)| *reasons);
                let stacks: Vec<_> = reasons.filter(|it| it.owner == owner).map(|it| &*it.detail).collect();
                text(&self.evidence.stacks.owner(found, model, &stacks)?)
            }
            Owner::Aws if self.is_main_association(found) => Some(Reason::of_aws(Kind::VpcPart)),
            _ if found.origin.is_named => None,
            Owner::Aws => match recognizer.kind(found, model, case.family) {
                Some(kind) => Some(Reason::of_aws(kind)),
                None if place::holder(found, model) == Holder::Aws => Some(Reason::of_aws(Kind::Managed)),
                None => claim?.manager.as_ref().map(Reason::of_manager),
            },
            Owner::Account => {
                let claimed = claim.and_then(|it| it.account.clone()).map(Holder::Account);
                match claimed.unwrap_or_else(|| place::holder(found, model)) {
                    _ if found.arn(model) == Some(&self.evidence.caller) => text("the user who runs this search"),
                    Holder::Account(other) if other != self.account => text(&format!("the account {other}")),
                    _ => text(managed::reason(found, model, owner)?),
                }
            }
            Owner::Controller => text(managed::reason(found, model, owner)?),
            Owner::Region if is_copy() || place::is_elsewhere(found, model, self.region) => text("another region"),
            Owner::Excluded => text(&self.selection.excluded_key(&found.tags(model))?),
            Owner::Region | Owner::Unsupported => None,
        }
    }

    /// Whether a resource is the user's, although its parent belongs to `owner`.
    fn is_known_as_own(&self, owner: Owner, case: &Case<'_>, claim: Option<&Claim>) -> bool {
        let Case { found, model, family, .. } = case;
        let has_account = || {
            claim.is_some_and(|it| it.account.is_some())
                || (!family.is_part && place::holder(found, model) != Holder::Unknown)
        };
        match owner {
            _ if found.origin.is_named => true,
            Owner::Excluded => false,
            // Another account would have been a reason of its own.
            Owner::Account if has_account() => true,
            _ => self.evidence.own.entry_of(found, self.scope()).is_some(),
        }
    }
}

/// Returns the parent's reason if it extends to the resource.
fn inherited<'c>(owner: Owner, case: &Case<'c>) -> Option<&'c Reason> {
    let is_listed_under = case.found.origin.parent.is_some();
    let is_part = case.family.is_part || is_listed_under;
    let mut reasons = case
        .parents
        .iter()
        .filter_map(|&(parent, reasons)| Some((parent, reasons.iter().find(|it| it.owner == owner)?)));
    let found = match owner {
        // In another account's VPC, even a subnet, which can have tags and is listed by itself, is that account's.
        Owner::Account => reasons.next(),
        _ if !is_part => None,
        // A stack's list has its security group, but not the rules that the template declares inside the group. It would
        // have an association with a resource of the user's.
        Owner::Pulumi | Owner::Cloudformation if case.parents.iter().any(|(_, reasons)| reasons.is_empty()) => None,
        Owner::Pulumi | Owner::Cloudformation => reasons.next_back(),
        Owner::Aws => reasons.find(|(parent, reason)| {
            reason.kind.is_some_and(|it| it.includes_parts(parent.type_name(), is_listed_under))
        }),
        Owner::Controller | Owner::Region | Owner::Excluded | Owner::Unsupported => reasons.next(),
    };
    found.map(|(_, reason)| reason)
}
