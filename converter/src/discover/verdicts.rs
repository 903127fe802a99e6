//! Decides which of the found resources are kept, and why the others are left out.

use std::collections::HashMap;

use provider::aws::DefaultNetwork;

use super::aws_created::{self, Recognizer};
use super::family::Family;
use super::found::Found;
use super::selection::{Owner, Selection};
use super::stacks::Stacks;
use super::states::States;

/// The longest chain of parents that is followed, such as API, resource, method.
const MAX_DEPTH: usize = 6;

/// The types that lose against another type with the same ARN.
const SECOND_CHOICES: [&str; 2] = ["AWS::DynamoDB::GlobalTable", "AWS::KMS::ReplicaKey"];

#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Reason {
    pub owner: Owner,
    /// The file, the stack, or what AWS created.
    pub detail: String,
    /// The owner has its parent. It may have been added by hand.
    pub is_inherited: bool,
}

#[derive(Debug, Clone, Default)]
pub(super) struct Verdict {
    /// The filters select it. Otherwise it was read only for the sake of another resource.
    pub is_selected: bool,
    /// The first owner that no flag includes.
    pub left_out: Option<Reason>,
    /// A stack or a state that manages it, although a flag includes it.
    pub shared_with: Option<Reason>,
}

impl Verdict {
    pub fn is_kept(&self) -> bool {
        self.is_selected && self.left_out.is_none()
    }
}

/// What is known about the owners of resources.
#[derive(Default)]
pub(super) struct Evidence {
    pub states: States,
    pub stacks: Stacks,
    pub network: DefaultNetwork,
}

pub(super) fn of(
    all: &[Found],
    families: &[Family],
    selection: &Selection,
    evidence: &Evidence,
    region: &str,
) -> Vec<Verdict> {
    let recognizer = Recognizer::new(all, &evidence.network);
    let (mut reasons, mut has_tags) = (vec![Vec::<Reason>::new(); all.len()], vec![false; all.len()]);
    let mut arns = HashMap::<String, Vec<usize>>::new();
    for position in parents_first(families) {
        let (found, family) = (&all[position], &families[position]);
        let model = found.model();
        let of_parents = |owner| family.parents.iter().map(move |it| (*it, owner));
        let reason_of = |(parent, owner): (usize, Owner)| reasons[parent].iter().find(|it| it.owner == owner);
        let parent_stacks: Vec<_> =
            of_parents(Owner::Cloudformation).filter_map(reason_of).map(|it| &*it.detail).collect();
        let direct = [
            (Owner::Pulumi, evidence.states.file_of(found, &model, region).map(str::to_owned)),
            (Owner::Cloudformation, evidence.stacks.owner(found, &model, &parent_stacks)),
            (
                Owner::Aws,
                recognizer.reason(found, &model, family).filter(|_| !found.origin.is_named).map(str::to_owned),
            ),
        ];
        // A stack's list has its security group, but not the rules that the template declares inside the group.
        let inherited = |owner| match owner {
            _ if !family.is_part || found.origin.is_named => None,
            Owner::Aws => of_parents(owner)
                .filter(|(it, _)| aws_created::includes_parts(all[*it].type_name()))
                .find_map(reason_of),
            Owner::Pulumi | Owner::Cloudformation => {
                of_parents(owner).map(reason_of).collect::<Option<Vec<_>>>()?.pop()
            }
        };
        let own = direct.into_iter().filter_map(|(owner, detail)| match detail {
            Some(detail) => Some(Reason { owner, detail, is_inherited: false }),
            None => inherited(owner).map(|it| Reason { is_inherited: owner != Owner::Aws, ..it.clone() }),
        });
        reasons[position] = own.collect();
        has_tags[position] = !selection.has_tags()
            || selection.accepts(&found.tags(&model))
            || (family.is_part && family.parents.iter().any(|parent| has_tags[*parent]));
        found.arn(&model).into_iter().for_each(|arn| arns.entry(arn.to_owned()).or_default().push(position));
    }
    let verdict = |(position, found): (usize, &Found)| {
        let (included, excluded): (Vec<_>, Vec<_>) =
            reasons[position].iter().partition(|it| selection.include.contains(&it.owner));
        Verdict {
            is_selected: found.origin.is_named || (selection.types.contains(found.type_name()) && has_tags[position]),
            left_out: excluded.first().copied().cloned(),
            shared_with: included.into_iter().find(|it| it.owner != Owner::Aws).cloned(),
        }
    };
    let mut verdicts: Vec<_> = all.iter().enumerate().map(verdict).collect();
    arns.into_values().for_each(|same| keep_one_type(all, families, same, &mut verdicts));
    verdicts
}

/// Two types can show one resource, and deleting either would delete both.
fn keep_one_type(all: &[Found], families: &[Family], mut same: Vec<usize>, verdicts: &mut [Verdict]) {
    same.retain(|it| !families[*it].is_part && (verdicts[*it].is_selected || verdicts[*it].left_out.is_some()));
    let first = same.iter().copied().min_by_key(|it| {
        let is_second = SECOND_CHOICES.contains(&all[*it].type_name());
        (verdicts[*it].left_out.is_none(), !all[*it].origin.is_named, is_second, *it)
    });
    let Some(first) = first else { return };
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
