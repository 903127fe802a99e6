//! Decides which of the found resources are kept, and why the others are left out.

use std::collections::HashMap;

use super::aws_created::Recognizer;
use super::reasons::{Case, Judge, Reason};
use super::record::{Record, parents_first};
use super::selection::Owner;
use super::{inputs, twins};

#[derive(Debug, Clone, Default)]
pub(super) struct Verdict {
    /// The filters select it. Otherwise it was read only for the sake of another resource.
    pub is_selected: bool,
    /// The first of its owners that `--include` does not list.
    pub left_out: Option<Reason>,
    /// An owner other than AWS that `--include` lists, and that therefore also manages the resource.
    pub shared_with: Option<Reason>,
    /// Its identifier contains a credential, and must not appear in a file or an output.
    pub has_secret_id: bool,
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

/// The facts from which a verdict follows.
#[derive(Clone, Default)]
struct Finding {
    reasons: Vec<Reason>,
    /// The tag filters accept it or its parent.
    has_tags: bool,
    arn: Option<String>,
}

/// Sets the verdict of each record.
pub(super) fn assign(judge: &Judge<'_>, records: &mut [Record]) {
    let selection = judge.selection;
    let mut by_arn = HashMap::<_, Vec<_>>::new();
    let mut by_id = HashMap::<_, Vec<_>>::new();
    let findings = findings(judge, records);
    for (position, (record, finding)) in records.iter_mut().zip(findings).enumerate() {
        let found = &record.found;
        // `--include` skips main route table associations, which cannot be read.
        let is_included = |it: &Reason| selection.include.contains(&it.owner) && !judge.is_main_association(found);
        let (included, excluded): (Vec<_>, Vec<_>) = finding.reasons.into_iter().partition(is_included);
        record.verdict = Verdict {
            is_selected: found.origin.is_named || (selection.types.contains(found.type_name()) && finding.has_tags),
            left_out: excluded.into_iter().next(),
            shared_with: included.into_iter().find(|it| it.owner != Owner::Aws),
            has_secret_id: found.has_secret_id(),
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
    for record in records.iter_mut().filter(|it| it.verdict.is_kept()) {
        record.verdict.left_out = obstacle(judge, record).map(|detail| Reason::new(Owner::Unsupported, detail));
    }
}

/// Returns a finding for each record.
fn findings(judge: &Judge<'_>, records: &[Record]) -> Vec<Finding> {
    let selection = judge.selection;
    let recognizer = Recognizer::new(records, &judge.evidence.network);
    let mut findings = vec![Finding::default(); records.len()];
    for position in parents_first(records) {
        let Record { found, family, .. } = &records[position];
        let parents = family.parents.iter().map(|it| (&records[*it].found, &findings[*it].reasons[..])).collect();
        let case = Case { found, model: found.model(), family, parents };
        let finding = Finding {
            reasons: judge.reasons(&case, &recognizer),
            has_tags: !selection.has_tags()
                || selection.accepts(&found.tags(&case.model))
                || (family.is_part && family.parents.iter().any(|parent| findings[*parent].has_tags)),
            arn: found.arn(&case.model).map(str::to_owned),
        };
        findings[position] = finding;
    }
    findings
}

/// Returns the reason if no program can declare a resource.
fn obstacle(judge: &Judge<'_>, Record { found, verdict, .. }: &Record) -> Option<String> {
    if verdict.has_secret_id {
        return Some(format!(
            "{}: its id contains a credential, and Pulumi cannot keep an id secret",
            found.type_name()
        ));
    }
    let obstacle = inputs::obstacle(found).map(|cause| format!("{}: {cause}", found.type_name()));
    obstacle.or_else(|| judge.evidence.own.obstacle(found, judge.scope()))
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
