//! The decisions that can lose a resource, as pure functions. `docs/dev/engine-steps.md` prints their tables, and the
//! tests compare every combination of facts with that page.

use lifecycle::model::existence::Class;

/// How a run would lose a resource.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Loss {
    /// One that a Diff or a Check announces.
    Replacement,
    /// Any Delete in an `up`, and the destroy of a resource that asks for a final snapshot.
    Removal,
    Destroy,
    /// The destroy of a resource that another stack has recorded.
    Foreign,
}

/// `setting` is `protectData`.
///
/// The engine stops deleting at the first refusal, so a refused log group would keep roles and open ports in place. Most
/// replacements of a machine only give it a new image.
pub(super) fn needs_consent(setting: Option<bool>, class: Class, loss: Loss) -> bool {
    setting.unwrap_or(match class {
        Class::Store => loss != Loss::Destroy,
        Class::Identity => matches!(loss, Loss::Replacement | Loss::Foreign),
        Class::Machine => false,
    })
}

/// The facts about an entry that the engine deletes. `deletion` gathers them.
#[derive(Debug, Clone, Copy)]
pub(super) struct DeleteFacts {
    pub(super) is_claimed: bool,
    pub(super) is_failed_or_skipped: bool,
    pub(super) is_half_replaced: bool,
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
        DeleteFacts { is_wanted_again: true, .. } => Deletion::WantedAgain,
        DeleteFacts { is_protected: true, .. } => Deletion::Protected,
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
    /// This run has refreshed the original's own record, so the state still has it.
    Listed,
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
        Original::Unproven | Original::Unprovable => Obstacle::Unproven,
        Original::Proven if !facts.is_unchanged => Obstacle::Changed,
        _ if !facts.can_claim => Obstacle::Unclaimed,
        Original::Proven | Original::Listed => return Revert::TakeBack,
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
    fn every_loss_follows_the_page() {
        for (setting, name) in [(None, "unset"), (Some(true), "true"), (Some(false), "false")] {
            for class in [Class::Store, Class::Identity, Class::Machine] {
                for loss in [Loss::Replacement, Loss::Removal, Loss::Destroy, Loss::Foreign] {
                    let cells =
                        [name.to_owned(), format!("{class:?}"), format!("{loss:?}")].map(|it| it.to_lowercase());
                    let expected = documented("## The consent table", &cells);
                    assert_eq!(cell(needs_consent(setting, class, loss)), expected, "{cells:?}");
                }
            }
        }
    }

    #[test]
    fn every_delete_follows_the_page_and_only_one_without_an_objection_runs() {
        for flags in combinations() {
            let [is_claimed, is_failed_or_skipped, is_half_replaced, is_wanted_again, is_protected] = flags;
            let facts =
                DeleteFacts { is_claimed, is_failed_or_skipped, is_half_replaced, is_wanted_again, is_protected };
            let verdict = deletion(facts);
            assert_eq!(format!("{verdict:?}"), documented("## The Delete table", &flags.map(cell)), "{facts:?}");
            assert_eq!(verdict == Deletion::Delete, !flags.contains(&true), "{facts:?}");
        }
    }

    #[test]
    fn every_revert_follows_the_page_and_none_abandons_data() {
        use Original::{Gone, Listed, Proven, Unprovable, Unproven, Unreadable};
        for original in [Gone, Unreadable, Listed, Proven, Unproven, Unprovable] {
            for flags in combinations() {
                let [holds_data, is_unchanged, can_claim] = flags;
                let facts = RevertFacts { original, holds_data, is_unchanged, can_claim };
                let verdict = revert(facts);
                let cells = [&[format!("{original:?}").to_lowercase()], &flags.map(cell)[..]].concat();
                assert_eq!(format!("{verdict:?}"), documented("## The take-back table", &cells), "{facts:?}");
                assert!(verdict != Revert::Create || original == Gone || !holds_data, "{facts:?}");
                let has_proof = original == Listed || (original == Proven && is_unchanged);
                assert_eq!(verdict == Revert::TakeBack, can_claim && has_proof, "{facts:?}");
            }
        }
    }
}
