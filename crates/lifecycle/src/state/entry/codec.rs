//! The stored form of a [`StateEntry`], also as earlier releases and the Go provider wrote it.

use std::time::Duration;

use value::{Map, Value};

use super::keys::{self, is_envelope};
use super::{DriftNote, Pending, Placement, Source, StateEntry, flag, into_map, is_set, members, text};
use crate::model::names::is_reserved;
use crate::state::last_write::LastWrite;
use crate::state::origins::Origins;
use crate::state::secrets::secret_if;
use crate::state::shared_lists::Ownership;

/// The fields of a [`DriftNote`].
const RUN: &str = "run";
const FORMER: &str = "former";

impl StateEntry {
    /// Reads the outputs that the engine sends, and forgets the predecessors that have expired by `now`.
    ///
    /// A malformed record of a pending write counts as an unfinished one, and any other malformed key as absent or empty.
    pub fn decode(mut stored: Map, now: Duration) -> (Self, Placement) {
        let placement = Placement::take(&mut stored, now);
        (Self::decode_unplaced(stored), placement)
    }

    /// Returns the outputs for the engine to store. A key is omitted if it has its default.
    pub fn encode(self, placement: Placement) -> Map {
        #[rustfmt::skip] // It names every field, so that the compiler asks for a new one.
        let Self {
            resource_type: (), outputs: mut stored, inputs, created_at, source, lacks_write_only, last_write, expected,
            unapplied, is_unapplied_secret, is_written, origins, are_origins_secret, pending, unsent, program_values,
            guarded, drift_note, default_tags, ownership,
        } = self;
        let list = |names: Vec<String>| (!names.is_empty()).then(|| names.into_iter().map(Value::from).collect());
        let envelope = |members: Map| (!members.is_empty()).then(|| Value::secret(members));
        let note = |DriftNote { run, former }| Value::object([(RUN, run.into()), (FORMER, former.into())]);
        let origins = (origins != Origins::Foreign).then(|| origins.serialize());

        stored.extend(members([
            (keys::INPUTS, inputs.map(Value::secret)),
            (keys::CREATED, created_at.map(Value::Number)),
            (keys::UNCLAIMED, flag(source == Source::Import)),
            (keys::IMPORTED, flag(lacks_write_only)),
            (keys::LAST_WRITE, last_write.map(|record| Value::secret(record.serialize()))),
            (keys::EXPECTED, envelope(expected)),
            (keys::UNAPPLIED, list(unapplied).map(|paths| secret_if(is_unapplied_secret, paths))),
            (keys::WRITTEN, flag(is_written)),
            (keys::ORIGINS, origins.map(|origins| secret_if(are_origins_secret, origins))),
            (keys::PENDING, pending.encode()),
            (keys::UNSENT, unsent.map(|names| list(Vec::from_iter(names)).unwrap_or(Value::Bool(true)))),
            (keys::PROGRAM_VALUES, envelope(program_values)),
            (keys::GUARDED, list(Vec::from_iter(guarded))),
            (keys::DRIFT_NOTE, drift_note.map(note).map(Value::secret)),
            (keys::DEFAULT_TAGS, default_tags.map(|keys| keys.into_iter().map(Value::from).collect())),
            (keys::OWNERSHIP, ownership.serialize()),
        ]));
        placement.put(&mut stored);
        stored
    }

    pub(super) fn decode_unplaced(mut outputs: Map) -> Self {
        // Most entries have few of the keys, which are neighbors in the map.
        let mut hidden = Vec::from_iter(outputs.extract_if(.., |key, _| is_reserved(key)));
        let mut take = |key| hidden.iter().position(|(other, _)| other == key).map(|at| hidden.swap_remove(at).1);

        let (unapplied, origins, unsent) = (take(keys::UNAPPLIED), take(keys::ORIGINS), take(keys::UNSENT));
        let lacks_write_only = is_set(take(keys::IMPORTED).as_ref());
        let mut entry = Self {
            resource_type: (),
            outputs,
            inputs: into_map(take(keys::INPUTS)),
            created_at: take(keys::CREATED).and_then(|time| time.unsecret().as_number()),
            source: match (is_set(take(keys::UNCLAIMED).as_ref()), lacks_write_only) {
                (true, _) => Source::Import,
                (false, true) => Source::ClaimedImport,
                (false, false) => Source::Program,
            },
            lacks_write_only,
            last_write: take(keys::LAST_WRITE).map(|record| LastWrite::parse(record.into_unsecret())),
            expected: into_map(take(keys::EXPECTED)).unwrap_or_default(),
            unapplied: strings(unapplied.as_ref()).unwrap_or_default(),
            is_unapplied_secret: unapplied.is_some_and(|paths| paths.is_secret()),
            is_written: is_set(take(keys::WRITTEN).as_ref()),
            origins: origins.as_ref().map(|origins| Origins::parse(origins.unsecret())).unwrap_or_default(),
            are_origins_secret: origins.is_some_and(|origins| origins.is_secret()),
            pending: take(keys::PENDING).map(|pending| Pending::decode(pending.unsecret())).unwrap_or_default(),
            // Earlier releases stored `true`, which means all.
            unsent: match strings::<Vec<_>>(unsent.as_ref()).unwrap_or_default() {
                names if names.is_empty() && !is_set(unsent.as_ref()) => None,
                names => Some(names.into_iter().collect()),
            },
            program_values: into_map(take(keys::PROGRAM_VALUES)).unwrap_or_default(),
            guarded: strings(take(keys::GUARDED).as_ref()).unwrap_or_default(),
            drift_note: into_map(take(keys::DRIFT_NOTE)).and_then(|mut note| {
                Some(DriftNote { run: text(note.get(RUN))?, former: into_map(note.remove(FORMER))? })
            }),
            default_tags: strings(take(keys::DEFAULT_TAGS).as_ref()),
            ownership: take(keys::OWNERSHIP).as_ref().map(Ownership::parse).unwrap_or_default(),
        };
        entry.outputs.extend(hidden);
        entry
    }
}

/// Removes the secret wrappers that are only a convention, so that the remaining marks are those of real secrets.
pub fn without_envelopes(mut stored: Map) -> Map {
    for (_, value) in stored.iter_mut().filter(|(key, _)| is_envelope(key)) {
        *value = std::mem::take(value).into_unsecret();
    }
    stored
}

fn strings<List: FromIterator<String>>(list: Option<&Value>) -> Option<List> {
    list?.unsecret().as_array()?.iter().map(|item| text(Some(item))).collect()
}
