//! Recognizes an import, and follows its state until the first program has run.
//!
//! The inputs of an import are not the user's yet, so Read marks them. Once the engine's copy of the inputs lacks that mark,
//! a program has run since the import.

use aws::clock;
use lifecycle::advice;
use lifecycle::model::existence;
use lifecycle::state::{StateEntry, Takeover, restore_secrets};
use value::Urn;

use super::{Entry, Inputs, Recorded, Stack};
use crate::resources::Kind;

impl Recorded {
    /// Whether [`Self::with_engine_inputs`] needs them to complete the checkpoint of a converted resource, or to verify a
    /// shared list.
    pub(crate) fn needs_engine_inputs(&self, kind: Kind) -> bool {
        matches!(self.placement.takeover, Some(Takeover::Converted(_)))
            || matches!(kind, Kind::Standard(it) if !self.state.unverified_lists(it.cfn_type()).is_empty())
    }

    /// Adds the engine's copy of the inputs, and ends the resource's import if they show that a program has run.
    pub(crate) fn with_engine_inputs(mut self, kind: Kind, inputs: Option<Inputs>) -> Self {
        let Some(mut inputs) = inputs else { return self };
        self.restore_secrets(&mut inputs);
        if inputs.marks.import.is_none() {
            match (self.placement.takeover.take(), kind) {
                (Some(Takeover::Converted(paths)), _) => paths.fill(&mut self.state, &inputs.values),
                (Some(Takeover::Import), Kind::Standard(it)) => self.state = self.state.claimed(it, &inputs.values),
                _ => {}
            }
            if let (Kind::Standard(it), Some(listed)) = (kind, inputs.marks.listed) {
                self.state.verify_lists(it.cfn_type(), &inputs.values, listed);
            }
        }
        Self { inputs: Some(inputs), ..self }
    }

    /// In the first run after a conversion, takes the values that the converter could not supply from the new inputs. After
    /// a refresh, those are the engine's stored ones.
    pub(super) fn meet(&mut self, news: &mut Inputs) {
        self.restore_secrets(news);
        if let Some(Takeover::Converted(paths)) = &self.placement.takeover {
            paths.fill(&mut self.state, &news.values);
        }
    }

    /// Completes the inputs that the converter has supplied.
    fn restore_secrets(&self, inputs: &mut Inputs) {
        if let (Some(_), Some(Takeover::Converted(_))) = (inputs.marks.import, &self.placement.takeover) {
            restore_secrets(&mut inputs.values, &self.state);
        }
    }
}

impl Stack<'_> {
    /// The warning for an import that has found nothing. The engine only reports that the id does not exist.
    pub(super) fn nothing_to_import(self, kind: Kind, id: &str) -> Option<String> {
        let (type_name, format) = match kind {
            Kind::Standard(it) => (it.cfn_type(), format!("; its id is the `{}`", advice::id_format(it.resource))),
            Kind::Extension(_) => (id.split(['#', '|']).next()?, String::new()),
            Kind::Custom | Kind::Object => return None,
        };

        let region = if self.settings.is_region_secret { "the provider's region" } else { self.region };
        let place = match (existence::is_global(type_name), self.account()) {
            (false, Some(account)) => format!("{region}, account {account}"),
            (false, None) => region.to_owned(),
            (true, Some(account)) => format!("account {account}"),
            (true, None) => "the provider's account".to_owned(),
        };
        Some(format!("found no {type_name} in {place}{format}"))
    }

    /// Returns the entry for a resource that an import has found, and records the time of the import.
    pub(super) fn imported_entry(self, kind: Kind, urn: &Urn, id: &str, state: &mut StateEntry) -> Entry {
        let mut entry = self.new_entry(kind, urn, id, state);
        if self.is_deployment() && entry.type_name.is_some() {
            state.claim_at(clock::now());
            if let Kind::Standard(_) = kind {
                entry.placement.takeover = Some(Takeover::Import);
            }
        }
        self.record_location(&mut entry);
        self.record_spent(&mut entry);
        self.step(urn, |step| step.is_imported = true);
        entry
    }
}
