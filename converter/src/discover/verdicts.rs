//! Decides which of the found resources are kept, and why the others are left out.

use std::collections::HashMap;

use serde_json::Value as Json;

use super::aws_created::{self, Recognizer};
use super::evidence::Evidence;
use super::family::Family;
use super::found::Found;
use super::own_stacks::Scope;
use super::place::{self, Holder};
use super::selection::{Owner, Selection};
use super::{inputs, managed, twins};

/// The longest chain of parents that is followed, such as API, resource, method.
const MAX_DEPTH: usize = 6;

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

#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Reason {
    pub owner: Owner,
    /// The file, the stack, the account, the controller, or what AWS created.
    pub detail: String,
    /// Only the parent is known to belong to this owner. The resource itself may have been added by hand.
    pub is_inherited: bool,
}

#[derive(Debug, Clone, Default)]
pub(super) struct Verdict {
    /// The filters select it. Otherwise it was read only for the sake of another resource.
    pub is_selected: bool,
    /// The first of its owners that `--include` does not list.
    pub left_out: Option<Reason>,
    /// An owner other than AWS that `--include` lists, and that therefore also manages the resource.
    pub shared_with: Option<Reason>,
}

impl Verdict {
    pub fn is_kept(&self) -> bool {
        self.is_selected && self.left_out.is_none()
    }
}

pub(super) struct Judge<'a> {
    pub selection: &'a Selection,
    pub evidence: &'a Evidence,
    pub account: &'a str,
    pub region: &'a str,
}

/// A resource whose parents already have their reasons.
struct Case<'a> {
    found: &'a Found,
    model: Json,
    family: &'a Family,
    /// Each parent with its reasons.
    parents: Vec<(&'a Found, &'a [Reason])>,
}

impl Judge<'_> {
    pub fn run(&self, all: &[Found], families: &[Family]) -> Vec<Verdict> {
        let selection = self.selection;
        let recognizer = Recognizer::new(all, &self.evidence.network);
        let mut reasons = vec![Vec::<Reason>::new(); all.len()];
        let mut has_tags = vec![false; all.len()];
        let mut by_arn = HashMap::<_, Vec<_>>::new();
        let mut by_id = HashMap::<_, Vec<_>>::new();
        for position in parents_first(families) {
            let found = &all[position];
            let family = &families[position];
            let parents = family.parents.iter().map(|it| (&all[*it], &reasons[*it][..])).collect();
            let case = Case { found, model: found.model(), family, parents };
            let own = OWNERS.iter().filter_map(|&owner| match self.direct(owner, &case, &recognizer) {
                Some(detail) => Some(Reason { owner, detail, is_inherited: false }),
                None => {
                    self.inherited(owner, &case).map(|it| Reason { is_inherited: owner != Owner::Aws, ..it.clone() })
                }
            });
            let own = own.collect();
            has_tags[position] = !selection.has_tags()
                || selection.accepts(&found.tags(&case.model))
                || (family.is_part && family.parents.iter().any(|parent| has_tags[*parent]));
            if let Some(arn) = found.arn(&case.model).filter(|_| !family.is_part) {
                by_arn.entry(arn.to_owned()).or_default().push(position);
            }
            if let [first, _, ..] = twins::of(found.type_name())[..] {
                by_id.entry((first, &found.identifier)).or_default().push(position);
            }
            reasons[position] = own;
        }
        let verdict = |(position, found): (usize, &Found)| {
            // `--include` skips main route table associations, which cannot be read.
            let is_included = |it: &&Reason| selection.include.contains(&it.owner) && !self.is_main_association(found);
            let (included, excluded): (Vec<_>, Vec<_>) = reasons[position].iter().partition(is_included);
            Verdict {
                is_selected: found.origin.is_named
                    || (selection.types.contains(found.type_name()) && has_tags[position]),
                left_out: excluded.first().copied().cloned(),
                shared_with: included.into_iter().find(|it| it.owner != Owner::Aws).cloned(),
            }
        };
        let mut verdicts: Vec<_> = all.iter().enumerate().map(verdict).collect();
        by_id.into_values().chain(by_arn.into_values()).for_each(|same| keep_one_type(all, same, &mut verdicts));
        for (verdict, found) in verdicts.iter_mut().zip(all).filter(|(verdict, _)| verdict.is_kept()) {
            let obstacle = inputs::obstacle(found).map(|cause| format!("{}: {cause}", found.type_name()));
            let obstacle = obstacle.or_else(|| self.evidence.own.obstacle(found, self.scope()));
            verdict.left_out = obstacle.map(|detail| Reason { owner: Owner::Unsupported, detail, is_inherited: false });
        }
        verdicts
    }

    fn scope(&self) -> Scope<'_> {
        Scope { account: self.account, region: self.region }
    }

    fn is_main_association(&self, found: &Found) -> bool {
        self.evidence.main_associations.contains(&found.identifier)
    }

    /// Returns the detail if the resource itself shows that it belongs to `owner`. `--resource` overrides every owner
    /// except a stack, a state, and AWS as the owner of a main route table association.
    fn direct(&self, owner: Owner, case: &Case<'_>, recognizer: &Recognizer<'_>) -> Option<String> {
        let Case { found, model, .. } = case;
        let text = |text: &str| Some(text.to_owned());
        match owner {
            Owner::Pulumi => {
                let file = self.evidence.states.file_of(found, model, self.account, self.region);
                text(file.or_else(|| self.evidence.own.other_owner(found, model, self.scope()))?)
            }
            Owner::Cloudformation => {
                let reasons = case.parents.iter().flat_map(|(_, reasons)| *reasons);
                let stacks: Vec<_> = reasons.filter(|it| it.owner == owner).map(|it| &*it.detail).collect();
                self.evidence.stacks.owner(found, model, &stacks)
            }
            Owner::Aws if self.is_main_association(found) => text(aws_created::VPC_PART),
            _ if found.origin.is_named => None,
            Owner::Aws => {
                let by_arn = || (place::holder(found, model) == Holder::Aws).then_some(aws_created::MANAGED);
                text(recognizer.reason(found, model, case.family).or_else(by_arn)?)
            }
            Owner::Account => match place::holder(found, model) {
                _ if found.arn(model) == Some(&self.evidence.caller) => text("the user who runs this search"),
                Holder::Account(other) if other != self.account => Some(format!("the account {other}")),
                _ => text(managed::reason(found, model, owner)?),
            },
            Owner::Controller => text(managed::reason(found, model, owner)?),
            Owner::Region => place::is_elsewhere(found, model, self.region).then(|| "another region".to_owned()),
            Owner::Excluded => self.selection.excluded_key(&found.tags(model)),
            Owner::Unsupported => None,
        }
    }

    /// Returns the parent's reason if it extends to the resource.
    fn inherited<'c>(&self, owner: Owner, case: &Case<'c>) -> Option<&'c Reason> {
        let Case { found, family, .. } = case;
        let is_listed_under = found.origin.parent.is_some();
        let mut reasons =
            case.parents.iter().map(|(it, reasons)| Some((it, reasons.iter().find(|it| it.owner == owner)?)));
        match owner {
            _ if found.origin.is_named => None,
            // A stack's list has its security group, but not the rules that the template declares inside the group.
            Owner::Pulumi | Owner::Cloudformation if family.is_part => {
                Some(reasons.collect::<Option<Vec<_>>>()?.pop()?.1)
            }
            Owner::Aws if family.is_part => {
                let mut reasons = reasons.flatten();
                Some(
                    reasons
                        .find(|(it, reason)| {
                            aws_created::includes_parts(it.type_name(), &reason.detail, is_listed_under)
                        })?
                        .1,
                )
            }
            Owner::Account if !family.is_part && place::holder(found, &case.model) != Holder::Unknown => None,
            Owner::Account | Owner::Controller | Owner::Region if family.is_part || is_listed_under => {
                reasons.find_map(|it| Some(it?.1))
            }
            Owner::Excluded if family.is_part => reasons.find_map(|it| Some(it?.1)),
            _ => None,
        }
    }
}

/// Keeps one of the types that list the same resource, because deleting it as one type would delete it for all.
fn keep_one_type(all: &[Found], mut same: Vec<usize>, verdicts: &mut [Verdict]) {
    same.retain(|it| verdicts[*it].is_selected || verdicts[*it].left_out.is_some());
    let ranked = same.iter().copied().zip(twins::ranks(all, &same));
    let first =
        ranked.min_by_key(|(it, rank)| (verdicts[*it].left_out.is_none(), !all[*it].origin.is_named, *rank, *it));
    let Some((first, _)) = first else { return };
    for other in same.into_iter().filter(|it| all[*it].type_name() != all[first].type_name()) {
        let owner = verdicts[first].left_out.clone();
        verdicts[other].is_selected &= owner.is_some();
        verdicts[other].left_out = verdicts[other].left_out.take().or(owner);
    }
}

/// Returns all positions, with parents before their parts unless they form a cycle.
pub(super) fn parents_first(families: &[Family]) -> Vec<usize> {
    let mut depths = vec![0; families.len()];
    for _ in 0..MAX_DEPTH {
        depths =
            families.iter().map(|it| it.parents.iter().map(|parent| depths[*parent] + 1).max().unwrap_or(0)).collect();
    }
    let mut order: Vec<_> = (0..families.len()).collect();
    order.sort_by_key(|position| depths[*position]);
    order
}
