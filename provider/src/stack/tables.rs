//! The two decisions that can lose a resource, as pure functions. `docs/dev/engine-steps.md` prints both tables, and the
//! tests compare every combination of facts with that page.

/// The facts about an entry that the engine deletes. `deletion` gathers them.
#[derive(Debug, Clone, Copy)]
pub(super) struct DeleteFacts {
    pub(super) is_claimed: bool,
    pub(super) is_failed_or_skipped: bool,
    pub(super) is_half_replaced: bool,
    pub(super) holds_data: bool,
    pub(super) is_wanted_again: bool,
    pub(super) is_protected: bool,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Deletion {
    Spare,
    FailedOrSkipped,
    HalfReplaced,
    WantedAgain,
    Protected,
    Delete,
}

pub(super) fn deletion(facts: DeleteFacts) -> Deletion {
    match facts {
        DeleteFacts { is_claimed: true, .. } => Deletion::Spare,
        DeleteFacts { is_failed_or_skipped: true, .. } => Deletion::FailedOrSkipped,
        DeleteFacts { is_half_replaced: true, .. } => Deletion::HalfReplaced,
        DeleteFacts { holds_data: true, is_wanted_again: true, .. } => Deletion::WantedAgain,
        DeleteFacts { holds_data: true, is_protected: true, .. } => Deletion::Protected,
        DeleteFacts { .. } => Deletion::Delete,
    }
}

/// The facts about an original that the program's inputs fit. `original` gathers them.
#[derive(Debug, Clone, Copy)]
pub(super) struct RevertFacts {
    pub(super) original: Original,
    pub(super) holds_data: bool,
    pub(super) is_unchanged: bool,
    pub(super) can_claim: bool,
}

/// The result of reading the original's identifier.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Original {
    Gone,
    Unreadable,
    /// The resource that has the identifier is the original.
    Proven,
    /// The type offers a proof of identity, which is missing or differs.
    Unproven,
    /// The type offers no proof of identity.
    Unprovable,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Revert {
    Create,
    TakeBack,
    Refuse(Obstacle),
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Obstacle {
    Unreadable,
    Unproven,
    Changed,
    Unclaimed,
}

pub(super) fn revert(facts: RevertFacts) -> Revert {
    let obstacle = match facts.original {
        Original::Gone => return Revert::Create,
        Original::Unreadable => Obstacle::Unreadable,
        Original::Unproven => Obstacle::Unproven,
        Original::Unprovable if facts.holds_data => Obstacle::Unproven,
        _ if !facts.is_unchanged => Obstacle::Changed,
        _ if !facts.can_claim => Obstacle::Unclaimed,
        Original::Proven | Original::Unprovable => return Revert::TakeBack,
    };
    if facts.holds_data { Revert::Refuse(obstacle) } else { Revert::Create }
}

#[cfg(test)]
mod tests {
    use super::*;

    const PAGE: &str = include_str!("../../../docs/dev/engine-steps.md");

    /// The result in the first row under `heading` whose cells are each empty or equal to their fact.
    fn documented(heading: &str, facts: &[String]) -> String {
        let (_, section) = PAGE.split_once(heading).unwrap();
        let lines = section.lines().skip_while(|line| !line.starts_with('|')).take_while(|line| line.starts_with('|'));
        let mut rows = lines.skip(2).map(|line| Vec::from_iter(line.split('|').skip(1).map(str::trim)));
        let row = rows.find(|row| row.iter().zip(facts).all(|(cell, fact)| cell.is_empty() || cell == fact)).unwrap();
        row[facts.len()].split('`').nth(1).unwrap().to_owned()
    }

    fn combinations<const N: usize>() -> impl Iterator<Item = [bool; N]> {
        (0..1 << N).map(|bits: u32| std::array::from_fn(|index| bits >> index & 1 == 1))
    }

    fn cell(fact: bool) -> String {
        if fact { "yes" } else { "no" }.to_owned()
    }

    #[test]
    fn every_delete_follows_the_page_and_only_one_without_an_objection_runs() {
        for flags in combinations() {
            let [is_claimed, is_failed_or_skipped, is_half_replaced, holds_data, wanted, protected] = flags;
            let facts = DeleteFacts {
                is_claimed,
                is_failed_or_skipped,
                is_half_replaced,
                holds_data,
                is_wanted_again: wanted,
                is_protected: protected,
            };
            let verdict = deletion(facts);
            assert_eq!(format!("{verdict:?}"), documented("## The Delete table", &flags.map(cell)), "{facts:?}");
            let has_objection = flags[..3].contains(&true) || (holds_data && (wanted || protected));
            assert_eq!(verdict == Deletion::Delete, !has_objection, "{facts:?}");
        }
    }

    #[test]
    fn every_revert_follows_the_page_and_none_abandons_data() {
        use Original::{Gone, Proven, Unprovable, Unproven, Unreadable};
        for original in [Gone, Unreadable, Proven, Unproven, Unprovable] {
            for flags in combinations() {
                let [holds_data, is_unchanged, can_claim] = flags;
                let facts = RevertFacts { original, holds_data, is_unchanged, can_claim };
                let verdict = revert(facts);
                let cells = [&[format!("{original:?}").to_lowercase()], &flags.map(cell)[..]].concat();
                assert_eq!(format!("{verdict:?}"), documented("## The take-back table", &cells), "{facts:?}");
                assert!(verdict != Revert::Create || original == Gone || !holds_data, "{facts:?}");
                assert!(verdict != Revert::TakeBack || (can_claim && is_unchanged), "{facts:?}");
            }
        }
    }
}
