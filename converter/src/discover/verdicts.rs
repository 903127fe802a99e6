//! Decides which of the found resources are kept, and why the others are left out.

use std::collections::HashMap;

use serde_json::Value as Json;

use super::aws_created::{Kind, Recognizer};
use super::evidence::Evidence;
use super::family::Family;
use super::found::Found;
use super::own_stacks::Scope;
use super::place::{self, Holder};
use super::record::{Record, parents_first};
use super::selection::{Owner, Selection};
use super::{inputs, managed, twins};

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
    fn new(owner: Owner, detail: impl Into<String>) -> Self {
        Self { owner, detail: detail.into(), is_inherited: false, kind: None }
    }

    fn of_aws(kind: Kind) -> Self {
        Self { kind: Some(kind), ..Self::new(Owner::Aws, kind.description()) }
    }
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

    /// Whether the program or another owner declares it.
    pub fn is_accounted_for(&self) -> bool {
        self.is_selected || self.left_out.is_some()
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

/// The facts from which a verdict follows.
#[derive(Clone, Default)]
struct Finding {
    /// In the order of [`OWNERS`].
    reasons: Vec<Reason>,
    /// The tag filters accept it or its parent.
    has_tags: bool,
    arn: Option<String>,
}

impl Judge<'_> {
    /// Sets the verdict of each record.
    pub fn run(&self, records: &mut [Record]) {
        let mut by_arn = HashMap::<_, Vec<_>>::new();
        let mut by_id = HashMap::<_, Vec<_>>::new();
        let findings = self.findings(records);
        for (position, (record, finding)) in records.iter_mut().zip(findings).enumerate() {
            let found = &record.found;
            // `--include` skips main route table associations, which cannot be read.
            let is_included =
                |it: &Reason| self.selection.include.contains(&it.owner) && !self.is_main_association(found);
            let (included, excluded): (Vec<_>, Vec<_>) = finding.reasons.into_iter().partition(is_included);
            record.verdict = Verdict {
                is_selected: found.origin.is_named
                    || (self.selection.types.contains(found.type_name()) && finding.has_tags),
                left_out: excluded.into_iter().next(),
                shared_with: included.into_iter().find(|it| it.owner != Owner::Aws),
            };
            if let Some(arn) = finding.arn
                && !record.family.is_part
            {
                by_arn.entry(arn).or_default().push(position);
            }
            if let [first, _, ..] = twins::of(found.type_name())[..] {
                by_id.entry((first, found.identifier.clone())).or_default().push(position);
            }
        }
        keep_one_type(records, by_id.into_values().chain(by_arn.into_values()));
        for Record { found, verdict, .. } in records.iter_mut().filter(|it| it.verdict.is_kept()) {
            let obstacle = inputs::obstacle(found).map(|cause| format!("{}: {cause}", found.type_name()));
            let obstacle = obstacle.or_else(|| self.evidence.own.obstacle(found, self.scope()));
            verdict.left_out = obstacle.map(|detail| Reason::new(Owner::Unsupported, detail));
        }
    }

    /// Returns a finding for each record.
    fn findings(&self, records: &[Record]) -> Vec<Finding> {
        let recognizer = Recognizer::new(records, &self.evidence.network);
        let mut findings = vec![Finding::default(); records.len()];
        for position in parents_first(records) {
            let Record { found, family, .. } = &records[position];
            let parents = family.parents.iter().map(|it| (&records[*it].found, &findings[*it].reasons[..])).collect();
            let case = Case { found, model: found.model(), family, parents };
            let reasons = OWNERS.iter().filter_map(|&owner| {
                let inherited =
                    || Some(Reason { is_inherited: owner != Owner::Aws, ..self.inherited(owner, &case)?.clone() });
                self.direct(owner, &case, &recognizer).or_else(inherited)
            });
            let finding = Finding {
                reasons: reasons.collect(),
                has_tags: !self.selection.has_tags()
                    || self.selection.accepts(&found.tags(&case.model))
                    || (family.is_part && family.parents.iter().any(|parent| findings[*parent].has_tags)),
                arn: found.arn(&case.model).map(str::to_owned),
            };
            findings[position] = finding;
        }
        findings
    }

    fn scope(&self) -> Scope<'_> {
        Scope { account: self.account, region: self.region }
    }

    fn is_main_association(&self, found: &Found) -> bool {
        self.evidence.main_associations.contains(&found.identifier)
    }

    /// Returns a reason if the resource itself shows that it belongs to `owner`. `--resource` overrides every owner
    /// except a stack, a state, and AWS as the owner of a main route table association.
    fn direct(&self, owner: Owner, case: &Case<'_>, recognizer: &Recognizer<'_>) -> Option<Reason> {
        let Case { found, model, .. } = case;
        let text = |detail: &str| Some(Reason::new(owner, detail));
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
            Owner::Aws => {
                let by_arn = || (place::holder(found, model) == Holder::Aws).then_some(Kind::Managed);
                recognizer.kind(found, model, case.family).or_else(by_arn).map(Reason::of_aws)
            }
            Owner::Account => match place::holder(found, model) {
                _ if found.arn(model) == Some(&self.evidence.caller) => text("the user who runs this search"),
                Holder::Account(other) if other != self.account => text(&format!("the account {other}")),
                _ => text(managed::reason(found, model, owner)?),
            },
            Owner::Controller => text(managed::reason(found, model, owner)?),
            Owner::Region if place::is_elsewhere(found, model, self.region) => text("another region"),
            Owner::Excluded => text(&self.selection.excluded_key(&found.tags(model))?),
            Owner::Region | Owner::Unsupported => None,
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
                            reason.kind.is_some_and(|kind| kind.includes_parts(it.type_name(), is_listed_under))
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
fn keep_one_type(records: &mut [Record], groups: impl Iterator<Item = Vec<usize>>) {
    let (all, mut verdicts): (Vec<_>, Vec<_>) = records.iter_mut().map(|it| (&it.found, &mut it.verdict)).unzip();
    for mut same in groups {
        same.retain(|it| verdicts[*it].is_accounted_for());
        let ranked = same.iter().copied().zip(twins::ranks(&all, &same));
        let first =
            ranked.min_by_key(|(it, rank)| (verdicts[*it].left_out.is_none(), !all[*it].origin.is_named, *rank, *it));
        let Some((first, _)) = first else { continue };
        for other in same.into_iter().filter(|it| all[*it].type_name() != all[first].type_name()) {
            let owner = verdicts[first].left_out.clone();
            verdicts[other].is_selected &= owner.is_some();
            verdicts[other].left_out = verdicts[other].left_out.take().or(owner);
        }
    }
}
