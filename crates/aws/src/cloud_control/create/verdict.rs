//! The table that maps an unsuccessful create to its journal entry, its state and its message.
//!
//! | resource | request | journal | state | note |
//! |---|---|---|---|---|
//! | ours, and not known to be absent | open | answered if the state carries the request, else open | open create | |
//! | ours, and not known to be absent | ended | answered | failed create | |
//! | anything else | failed, and resumed | a new request follows | | |
//! | anything else | failed, canceled or rejected | removed | | by the resource |
//! | anything else | open, or rejected and resumed | open | | by the resource |

use lifecycle::cloud::Ending;
use lifecycle::state::Creation;

use super::ownership::Provenance;
use crate::journal::Outcome;

const NOT_RECORDED: &str = "it is not added to the state because this operation may not have created it";

/// All that is known when a create ends without success.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Facts {
    pub(crate) ending: Ending,
    pub(crate) resource: Option<Resource>,
    /// An earlier process sent the request.
    pub(crate) is_resumed: bool,
    /// The engine has canceled the run.
    pub(crate) is_interrupted: bool,
    /// The caller stores the token of an open request, and the engine is there to receive it.
    pub(crate) is_request_stored: bool,
}

/// The resource that a create named.
#[derive(Debug, Clone, Copy)]
pub struct Resource {
    pub(crate) claim: Provenance,
    pub(crate) read: Read,
    /// The attempt that named it has failed.
    pub(crate) has_failed: bool,
    /// AWS reported the identifier. Otherwise it comes from the inputs.
    pub(crate) is_reported: bool,
}

/// The result of reading it afterward.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Read {
    Found,
    Absent,
    Unavailable,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Verdict {
    /// The resumed request is of no use, so a new one is sent.
    Restart,
    /// The resource enters the state.
    Record { journal: Outcome, creation: Creation },
    /// The state stays as it is.
    Report { journal: Outcome, note: Note },
}

/// What an error says about a resource that is not recorded.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Note {
    /// The request has no resource and, unless it is open or canceled, no effect.
    Unnamed,
    /// The identifier came from the inputs and does not exist.
    Nothing,
    NotCreated,
    Foreign,
    Unproven(Read),
}

pub(crate) fn verdict(facts: Facts) -> Verdict {
    let Facts { ending, is_resumed, .. } = facts;
    let note = match facts.resource {
        None => Note::Unnamed,
        Some(Resource { claim, read, has_failed, is_reported }) => match (claim, read) {
            (Provenance::Foreign, _) => Note::Foreign,
            (_, Read::Absent) if has_failed && !is_reported => Note::Nothing,
            // Handlers can report an identifier without creating it. NotFound is trusted after a definite failure.
            (_, Read::Absent) if has_failed => Note::NotCreated,
            (Provenance::Unproven, Read::Absent) if ending == Ending::Canceled => Note::NotCreated,
            (Provenance::Unproven, read) => Note::Unproven(read),
            (Provenance::Ours, _) => return record(facts),
        },
    };
    let journal = match ending {
        Ending::Failed(_) if is_resumed && !facts.is_interrupted => return Verdict::Restart,
        // The rejection of a resubmission reveals nothing about the original request.
        Ending::Rejected if is_resumed => Outcome::Open,
        Ending::Failed(_) | Ending::Canceled | Ending::Rejected => Outcome::Nothing,
        Ending::Open | Ending::Forgotten | Ending::Succeeded => Outcome::Open,
    };
    Verdict::Report { journal, note }
}

fn record(facts: Facts) -> Verdict {
    let is_open = facts.ending == Ending::Open;
    let journal = match is_open && !facts.is_request_stored {
        true => Outcome::Open,
        false => Outcome::Made { picked_up: facts.is_resumed },
    };
    Verdict::Record { journal, creation: if is_open { Creation::Open } else { Creation::Failed } }
}

impl Note {
    pub(crate) fn text(self, identifier: &str) -> Option<String> {
        Some(match self {
            Self::Unnamed | Self::Nothing | Self::Foreign => return None,
            Self::NotCreated => format!("AWS reported the identifier {identifier}, but no such resource exists"),
            Self::Unproven(Read::Found) => format!("{identifier} exists, but {NOT_RECORDED}"),
            Self::Unproven(Read::Absent) => {
                format!("{identifier} does not exist yet; even if it appears, {NOT_RECORDED}")
            }
            Self::Unproven(Read::Unavailable) => format!("{identifier} may exist, but {NOT_RECORDED}"),
        })
    }

    /// Whether the resource may exist outside the state, so that it could be imported.
    pub(crate) fn may_exist(self) -> bool {
        matches!(self, Self::Foreign | Self::Unproven(_))
    }

    /// Whether an accepted request that ended so may have changed something.
    pub(crate) fn may_have_effects(self, ending: Ending) -> bool {
        match self {
            Self::Unnamed => matches!(ending, Ending::Open | Ending::Canceled),
            Self::Unproven(_) => true,
            Self::Nothing | Self::NotCreated | Self::Foreign => false,
        }
    }
}

#[cfg(test)]
mod tests {
    use lifecycle::cloud::Cause;

    use super::*;

    fn all_facts() -> Vec<Facts> {
        let flags = |count: u32| (0..1 << count).map(|bits: u32| [bits & 1 != 0, bits & 2 != 0, bits & 4 != 0]);
        let mut resources = vec![None];
        for claim in [Provenance::Ours, Provenance::Foreign, Provenance::Unproven] {
            for read in [Read::Found, Read::Absent, Read::Unavailable] {
                let resource =
                    |[has_failed, is_reported, _]: [bool; 3]| Resource { claim, read, has_failed, is_reported };
                resources.extend(flags(2).map(resource).map(Some));
            }
        }
        let mut all = Vec::new();
        for ending in [Ending::Rejected, Ending::Open, Ending::Failed(Cause::Other), Ending::Canceled] {
            for [is_resumed, is_interrupted, is_request_stored] in flags(3) {
                let facts = |resource: &Option<Resource>| Facts {
                    ending,
                    resource: *resource,
                    is_resumed,
                    is_interrupted,
                    is_request_stored,
                };
                all.extend(resources.iter().map(facts));
            }
        }
        all
    }

    #[test]
    fn nothing_foreign_is_recorded_and_nothing_of_ours_is_dropped() {
        for facts in all_facts() {
            let is_recorded = matches!(verdict(facts), Verdict::Record { .. });
            let is_ours = facts.resource.is_some_and(|resource| resource.claim == Provenance::Ours);
            let is_absent = facts.resource.is_some_and(|resource| resource.has_failed && resource.read == Read::Absent);
            assert_eq!(is_recorded, is_ours && !is_absent, "{facts:?}");
        }
    }

    #[test]
    fn open_request_stays_in_the_journal_or_the_state() {
        for facts in all_facts().into_iter().filter(|facts| facts.ending == Ending::Open) {
            let is_kept = match verdict(facts) {
                Verdict::Restart => false,
                Verdict::Record { journal: Outcome::Open, .. } | Verdict::Report { journal: Outcome::Open, .. } => true,
                Verdict::Record { creation, .. } => facts.is_request_stored && creation == Creation::Open,
                Verdict::Report { .. } => false,
            };
            assert!(is_kept, "{facts:?}");
        }
    }
}
