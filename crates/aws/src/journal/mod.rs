//! Persists running creates for a process that dies before it can respond to the engine.
//!
//! The next run would otherwise create a duplicate. With the journal it reuses the client token, and AWS returns the
//! original request. Once the engine has the result, the state carries the resource and any open request.
//!
//! For example, the provider writes an open entry, AWS starts to create the bucket `logs-1a2b3c4`, and the process is
//! killed. The engine has stored nothing. In the next run, Check takes the name from the entry instead of generating
//! another, so the desired state is the same, and Create sends it with the entry's client token.
//!
//! | entry state | entered | a create of its URN |
//! |---|---|---|
//! | open | before the first request | resumes or awaits the request; see `decide` |
//! | answered | before the resource is returned to the engine | sends a new request; see `unconfirmed` |
//! | removed | when a call carries its identifier, the create fails permanently, or it expires | sends a new request |
//!
//! A Read that finds nothing and a failed Delete do not remove an open entry: the create may still be running. Nor does
//! a Diff or Read of a state that is older than the entry.
//!
//! Journal I/O errors never fail an operation.

use std::path::PathBuf;
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use crate::clock::Clock;
use cache::{Cache, Tracked, stack};
pub use entry::Entry;
use entry::Line;
use files::Files;
pub use location::Place;

mod cache;
pub(crate) mod decide;
pub(crate) mod entry;
mod events;
mod files;
pub mod location;
mod lock;
pub mod shared;
mod unconfirmed;
pub mod uploads;
pub mod warned;

/// The result of a create, for its journal entry.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Outcome {
    /// There is no resource to record and no request to resume.
    Nothing,
    /// The resource is being returned to the engine.
    Made {
        /// Whether the request was resumed from an earlier process.
        picked_up: bool,
    },
    /// The outcome or the identifier is unknown, so the next run must resume the request.
    Open,
}

/// The journal of one configured provider.
#[derive(Debug)]
pub struct Journal {
    /// `None` if the journal is disabled.
    cache: Option<Mutex<Cache>>,
    clock: Clock,
}

/// A disabled journal.
impl Default for Journal {
    fn default() -> Self {
        Self { cache: None, clock: crate::clock::now }
    }
}

impl Journal {
    /// Opens the journal in `folder`, which need not exist, and takes over the abandoned entries of `place`. Stored
    /// entries may also be under `former`, the place before `Place::lasting` has normalized it.
    pub fn open(folder: PathBuf, place: &Place, former: &Place, clock: Clock) -> Self {
        let files = Files::new(folder, place.key()).also_reading(former.key());
        let found = files.read(clock());
        let mut cache = Cache::new(files, place.provider.clone());
        cache.take_over(found, clock().as_secs());
        Self { cache: Some(Mutex::new(cache)), clock }
    }

    /// Returns the current time in Unix seconds.
    pub(crate) fn now(&self) -> u64 {
        (self.clock)().as_secs()
    }

    /// Whether the journal is enabled.
    pub(crate) fn is_on(&self) -> bool {
        self.cache.is_some()
    }

    /// Whether the next process could resume the create of `urn`: the journal is enabled and its write did not fail.
    pub fn can_resume(&self, urn: &str) -> bool {
        self.cache().is_some_and(|cache| cache.entries.get(urn).is_none_or(|tracked| tracked.written))
    }

    /// Returns the open entry for `urn`.
    pub fn unfinished(&self, urn: &str) -> Option<Entry> {
        Some(self.cache()?.entries.get(urn)?.entry.clone()).filter(|entry| !entry.is_stale(self.now()))
    }

    /// Returns an interrupted create of `urn` under another provider resource. It may belong to another stack with the
    /// same name, so it is never resumed.
    pub fn entry_of_other_provider(&self, urn: &str) -> Option<Entry> {
        let cache = self.cache()?;
        let ours = cache.provider.as_deref();
        let mut entries = cache.entries_of(urn);
        entries
            .find(|entry| entry.urn == urn && entry.is_from_other_provider(ours) && !entry.is_stale(self.now()))
            .cloned()
    }

    /// Whether another provider resource started `entry`.
    pub fn is_from_other_provider(&self, entry: &Entry) -> bool {
        self.cache().is_some_and(|cache| entry.is_from_other_provider(cache.provider.as_deref()))
    }

    /// The generated name that an unfinished create of `urn` has for `property`.
    pub fn name(&self, urn: &str, property: &str) -> Option<String> {
        let (name_property, name) = self.unfinished(urn)?.name?;
        (name_property == property).then_some(name)
    }

    /// Persists `entry` before the request is sent.
    pub fn begin(&self, mut entry: Entry) {
        let Some(mut cache) = self.cache() else { return };
        cache.answered.note_create(&entry.urn);
        entry.provider = cache.provider.clone().or(entry.provider);
        let line = self.line(&mut cache, entry.clone());
        let written = cache.write(&[line]);
        let urn = entry.urn.clone();
        let replaced = cache.entries.insert(urn, Tracked { entry, elsewhere: false, written, inherited: false });
        cache.overrides_others |= replaced.is_some_and(|tracked| tracked.elsewhere);
    }

    /// Persists the request token and identifier of a running create.
    pub(crate) fn note(&self, urn: &str, request_token: Option<&str>, identifier: Option<&str>) {
        let Some(mut cache) = self.cache() else { return };
        let Some(tracked) = cache.entries.get_mut(urn) else { return };
        let entry = &mut tracked.entry;
        let is_new =
            |stored: &Option<String>, reported: Option<&str>| reported.is_some() && stored.as_deref() != reported;
        if !is_new(&entry.request_token, request_token) && !is_new(&entry.identifier, identifier) {
            return;
        }
        entry.request_token = request_token.map(str::to_owned).or_else(|| entry.request_token.take());
        entry.identifier = identifier.map(str::to_owned).or_else(|| entry.identifier.take());
        let entry = entry.clone();
        let line = self.line(&mut cache, entry);
        if cache.write(&[line])
            && let Some(tracked) = cache.entries.get_mut(urn)
        {
            tracked.written = true;
        }
    }

    /// Records the outcome of the create of `urn`.
    pub fn end(&self, urn: &str, outcome: Outcome) {
        let Some(mut cache) = self.cache() else { return };
        match outcome {
            Outcome::Open => {}
            Outcome::Nothing => self.remove(&mut cache, urn),
            Outcome::Made { picked_up } => {
                // The engine sends no call for the old resource before a forced replacement. An entry that stayed open
                // would make that create return the resource that it should replace.
                let Some(identifier) = cache.entries.get(urn).map(|tracked| tracked.entry.identifier.clone()) else {
                    return;
                };
                let Some(identifier) = identifier else { return self.remove(&mut cache, urn) };
                self.remove_answered(&mut cache, urn, &identifier);
                let Some(tracked) = cache.entries.remove(urn) else { return };
                let line = Line::answered(self.time(&mut cache), &tracked.entry);
                cache.overrides_others |= tracked.elsewhere;
                cache.answered.insert(Tracked { elsewhere: false, inherited: false, ..tracked });
                cache.write(&[line]);
                if picked_up {
                    cache.resumed.insert(urn.to_owned(), identifier);
                }
            }
        }
    }

    /// Removes the entry of a resource whose identifier the engine has sent, which proves that the state has it.
    pub fn settle(&self, urn: &str, identifier: &str) {
        self.infer_stack(urn);
        self.confirm(urn, identifier);
        let Some(mut cache) = self.cache() else { return };
        if !cache.entries.is_empty() {
            cache.served.insert(urn.to_owned());
        }
        if cache.entries.get(urn).is_some_and(|tracked| tracked.entry.identifier.as_deref() == Some(identifier)) {
            self.remove(&mut cache, urn);
        }
    }

    /// [`Self::settle`] for a state that was created at `created_at`, in Unix milliseconds, if that is known.
    ///
    /// After a delete-before-replace, the engine keeps the deleted resource's state until the create has returned. That
    /// state can have the same identifier, but it is older than the entry and proves nothing.
    pub fn settle_unless_older(&self, urn: &str, identifier: &str, created_at: Option<f64>) {
        let began = self.unfinished(urn).map(|entry| Duration::from_secs(entry.began).as_secs_f64() * 1000.0);
        match created_at.zip(began) {
            Some((created_at, began)) if created_at < began => self.infer_stack(urn),
            _ => self.settle(urn, identifier),
        }
    }

    /// The identifiers of the creates of `urn` that an earlier run answered and that no call has confirmed.
    pub(crate) fn answered_earlier(&self, urn: &str) -> Vec<String> {
        self.cache().map(|cache| cache.answered.earlier(urn)).unwrap_or_default()
    }

    /// The creates of earlier runs that [`Self::finish`] would report.
    pub(crate) fn unrecorded(&self) -> Vec<Entry> {
        self.cache().map(|cache| cache.answered.unrecorded()).unwrap_or_default()
    }

    /// Removes the answered creates of a resource that the engine is known to have, or that no longer exists.
    pub fn confirm(&self, urn: &str, identifier: &str) {
        if let Some(mut cache) = self.cache() {
            self.remove_answered(&mut cache, urn, identifier);
        }
    }

    /// Removes this process's file unless it still has entries or overrides those of another process.
    pub fn settle_delivered(&self) {
        if let Some(mut cache) = self.cache() {
            cache.remove_file();
        }
    }

    /// Ends the run. Returns warnings about resources that the state may lack, each once.
    pub fn finish(&self) -> Vec<String> {
        let Some(mut cache) = self.cache() else { return Vec::new() };
        let was_finished = std::mem::replace(&mut cache.finished, true);
        let unrecorded = cache.answered.take_unrecorded();
        let served = std::mem::take(&mut cache.served);
        drop(cache);
        self.settle_delivered();
        let abandoned = if was_finished { Vec::new() } else { self.abandoned() };
        let mut warnings: Vec<_> = unrecorded.iter().map(decide::unrecorded_warning).collect();
        for entry in &abandoned {
            if !self.is_from_other_provider(entry) {
                warnings.push(self.report_event(entry).unwrap_or_else(|| decide::abandoned_warning(entry)));
            } else if served.contains(events::resource(entry)) {
                warnings.push(self.report_event(entry).unwrap_or_else(|| decide::other_provider_warning(entry)));
            } else {
                // Another provider of this run may be resuming its own creates, so those are only logged.
                tracing::warn!("{}", decide::other_provider_warning(entry));
            }
        }
        warnings
    }

    /// Starts a run for another engine with this provider ID.
    pub fn reopen(&self, provider: Option<String>) {
        let Some(mut cache) = self.cache() else { return };
        cache.provider = provider;
        cache.finished = false;
        cache.answered.begin_run();
        let entries = std::mem::take(&mut cache.entries).into_values();
        let entries: Vec<_> = entries.map(|tracked| (cache.key(&tracked.entry), tracked)).collect();
        cache.entries.extend(entries);
    }

    /// Infers this process's stack from a URN.
    pub fn infer_stack(&self, urn: &str) {
        let Some(mut cache) = self.cache() else { return };
        if cache.stack.is_none() {
            cache.stack = stack(urn).map(str::to_owned);
        }
    }

    /// Returns the interrupted creates and events under this stack's name that were not resumed, including those of
    /// other provider resources. The program may have removed or renamed them.
    pub fn abandoned(&self) -> Vec<Entry> {
        let Some(cache) = self.cache() else { return Vec::new() };
        let of_stack =
            |tracked: &&Tracked| cache.stack.is_some() && stack(&tracked.entry.urn) == cache.stack.as_deref();
        let open = |tracked: &&Tracked| tracked.inherited && !tracked.elsewhere && !tracked.entry.is_stale(self.now());
        cache.entries.values().filter(open).filter(of_stack).map(|tracked| tracked.entry.clone()).collect()
    }

    /// Whether this process obtained `identifier` by resuming an earlier process's create.
    pub fn was_resumed(&self, urn: &str, identifier: &str) -> bool {
        self.cache().is_some_and(|cache| cache.resumed.get(urn).is_some_and(|resumed| resumed == identifier))
    }

    fn remove(&self, cache: &mut Cache, key: &str) {
        if let Some(tracked) = cache.entries.remove(key) {
            self.write_removal(cache, tracked);
        }
    }

    fn remove_answered(&self, cache: &mut Cache, urn: &str, identifier: &str) {
        for tracked in cache.answered.remove(urn, identifier) {
            self.write_removal(cache, tracked);
        }
    }

    fn write_removal(&self, cache: &mut Cache, tracked: Tracked) {
        cache.overrides_others |= tracked.elsewhere;
        if !cache.remove_file() {
            let time = self.time(cache);
            cache.write(&[Line::gone(time, tracked.entry.client_token)]);
        }
    }

    fn line(&self, cache: &mut Cache, entry: Entry) -> Line {
        Line { time: self.time(cache), entry: Some(entry), ..Line::default() }
    }

    /// The time that orders lines, in milliseconds: now, or that of the latest line if the clock was set back.
    fn time(&self, cache: &mut Cache) -> u64 {
        let now = u64::try_from((self.clock)().as_millis()).unwrap_or(u64::MAX);
        cache.latest = cache.latest.max(now);
        cache.latest
    }

    fn cache(&self) -> Option<MutexGuard<'_, Cache>> {
        self.cache.as_ref().map(|cache| cache.lock().unwrap_or_else(PoisonError::into_inner))
    }
}
