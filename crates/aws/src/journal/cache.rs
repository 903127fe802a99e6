//! The journal's in-memory state: the entries loaded from files, plus this process's changes.

use std::collections::{BTreeMap, HashMap, HashSet};

use super::Entry;
use super::entry::Line;
use super::files::{Files, Scan};
use super::unconfirmed::Unconfirmed;

#[derive(Debug)]
pub(super) struct Cache {
    pub(super) files: Files,
    /// The open entries, by [`Cache::key`].
    pub(super) entries: BTreeMap<String, Tracked>,
    /// The ID of this provider's resource in the state.
    pub(super) provider: Option<String>,
    /// The creates that were returned to the engine and that no later call has confirmed.
    pub(super) answered: Unconfirmed,
    /// The URNs whose state this run has received, so that no other provider of the run will resume their entries.
    pub(super) served: HashSet<String>,
    /// Whether the end-of-run warnings have been reported.
    pub(super) finished: bool,
    /// The identifiers of resumed creates, by URN.
    pub(super) resumed: HashMap<String, String>,
    /// Whether this process's file overrides entries in the files of running processes.
    pub(super) overrides_others: bool,
    /// The latest line timestamp, which keeps timestamps monotonic if the clock is set back.
    pub(super) latest: u64,
    /// The URN prefix of this process's stack and project.
    pub(super) stack: Option<String>,
}

/// An entry and its status in this process.
#[derive(Debug)]
pub(super) struct Tracked {
    pub(super) entry: Entry,
    /// It is stored in the file of another running process.
    pub(super) elsewhere: bool,
    /// It has been persisted.
    pub(super) written: bool,
    /// It comes from another process and has not been resumed, or an earlier run of this process answered it.
    pub(super) inherited: bool,
}

/// Returns the stack and project prefix of a URN.
pub(super) fn stack(urn: &str) -> Option<&str> {
    let (at, _) = urn.match_indices("::").nth(1)?;
    urn.get(..at)
}

impl Cache {
    pub(super) fn new(files: Files, provider: Option<String>) -> Self {
        Self {
            files,
            entries: BTreeMap::new(),
            provider,
            answered: Unconfirmed::default(),
            served: HashSet::new(),
            finished: false,
            resumed: HashMap::new(),
            overrides_others: false,
            latest: 0,
            stack: None,
        }
    }

    /// Returns the URN, qualified by the provider ID if the entry belongs to another provider resource.
    pub(super) fn key(&self, entry: &Entry) -> String {
        match &entry.provider {
            Some(theirs) if entry.is_from_other_provider(self.provider.as_deref()) => {
                format!("{}\n{theirs}", entry.urn)
            }
            _ => entry.urn.clone(),
        }
    }

    /// Returns the entries whose [`Cache::key`] is `urn`, qualified or not.
    pub(super) fn entries_of(&self, urn: &str) -> impl Iterator<Item = &Entry> {
        // A qualified key is the URN, a newline and the provider ID, so it sorts directly after the plain one.
        self.entries.range(urn.to_owned()..format!("{urn}\n{}", char::MAX)).map(|(_, tracked)| &tracked.entry)
    }

    /// Loads the scanned lines, and moves those of exited processes into this process's file.
    pub(super) fn take_over(&mut self, found: Scan, now: u64) {
        let Scan { exited, running, abandoned } = found;
        let has_running = !running.is_empty();
        let is_removal = |line: &&Line| line.gone.is_some() && line.answered.is_none();
        // A removal by an exited process must keep hiding the entry in a running process's file.
        let removals_elsewhere: Vec<Line> = exited.iter().filter(is_removal).filter(|_| has_running).cloned().collect();

        let mut lines: Vec<(Line, bool)> = exited.into_iter().map(|line| (line, false)).collect();
        lines.extend(running.into_iter().map(|line| (line, true)));
        lines.sort_by_key(|(line, _)| line.time);
        self.latest = lines.last().map_or(0, |(line, _)| line.time);

        // An answered line also has `gone`: it closes the open entry, but only a removal drops the answered one.
        let closed: HashSet<String> = lines.iter().filter_map(|(line, _)| line.gone.clone()).collect();
        let removals = lines.iter().map(|(line, _)| line).filter(is_removal);
        let removed: HashSet<String> = removals.filter_map(|line| line.gone.clone()).collect();

        let (mut open, mut answered) = (BTreeMap::new(), BTreeMap::new());
        for (line, elsewhere) in lines {
            if let Some(entry) = line.answered.clone() {
                if !entry.is_stale(now) && !removed.contains(&entry.client_token) {
                    answered.insert(entry.client_token.clone(), (line, entry, elsewhere));
                }
                continue;
            }
            let Some(entry) = line.entry.clone().filter(|entry| !entry.is_stale(now)) else { continue };
            // A retry has a new token. When it ends, the attempts before it must not become open again.
            if closed.contains(&entry.client_token) {
                open.remove(&self.key(&entry));
            } else {
                open.insert(self.key(&entry), (line, entry, elsewhere));
            }
        }

        // Preserve timestamps, so that later lines of running processes still win.
        let own = open
            .values()
            .chain(answered.values())
            .filter(|(_, _, elsewhere)| !elsewhere)
            .map(|(line, _, _)| line.clone());
        let retained: Vec<Line> = own.chain(removals_elsewhere.iter().cloned()).collect();
        // An answered line may be all that hides the open entry of a process that is still running.
        self.overrides_others =
            !removals_elsewhere.is_empty() || (has_running && answered.values().any(|(.., elsewhere)| !elsewhere));
        if self.write(&retained) {
            for file in abandoned {
                let _ = file.remove();
            }
        }

        let tracked = |(_, entry, elsewhere)| Tracked { entry, elsewhere, written: true, inherited: true };
        self.entries = open.into_iter().map(|(key, found)| (key, tracked(found))).collect();
        answered.into_values().for_each(|found| self.answered.insert(tracked(found)));
    }

    /// Appends to this process's file and returns whether that succeeded. Failures are logged.
    pub(super) fn write(&mut self, lines: &[Line]) -> bool {
        let written = self.files.append(lines);
        if let Err(error) = &written {
            tracing::debug!(%error, "failed to write the create journal");
        }
        written.is_ok()
    }

    /// Removes this process's file unless it is still needed. Returns whether it was unneeded.
    pub(super) fn remove_file(&mut self) -> bool {
        let needed = self.overrides_others
            || self.entries.values().chain(self.answered.iter()).any(|tracked| !tracked.elsewhere);
        if needed {
            return false;
        }
        if let Err(error) = self.files.remove() {
            tracing::debug!(%error, "failed to remove the create journal");
        }
        true
    }
}
