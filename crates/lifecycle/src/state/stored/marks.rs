//! Gives a read the secret marks that the state knows, or can infer.

use std::collections::BTreeSet;

use value::{Map, Value};

use super::StoredState;
use crate::state::inferred_secrets::{self, Known};
use crate::state::{credentials, masks, secrets};

impl StoredState {
    /// Fills in the masked values of a read, and marks its secrets.
    pub(crate) fn marked(&self, mut live: Map) -> Map {
        if let Some(inputs) = &self.inputs {
            masks::fill(inputs, &mut live, self.object());
            self.ownership.mark_foreign(self.resource_type, inputs, &mut live);
        }
        let mut live = self.with_secret_marks(live);
        self.known(&self.outputs).mark_new(&mut live, |_| true);
        live
    }

    /// Gives a read the marks of the stored one and of a failed update, and marks its credentials.
    pub(crate) fn with_secret_marks(&self, mut live: Map) -> Map {
        match self.inputs.as_ref().filter(|_| self.outputs.values().any(Value::contains_secret)) {
            // The removal of a foreign entry with a secret would hide its whole list for good.
            Some(inputs) => secrets::mark(&self.listed(inputs, &self.outputs), &mut live, self.object()),
            None => secrets::mark(&self.outputs, &mut live, self.object()),
        }
        credentials::mark(self.resource_type.cfn_type(), &mut live);
        if let Some(sent) = &self.pending.sent {
            sent.mark(&mut live);
        }
        live
    }

    pub(super) fn known<'a>(&'a self, earlier: &'a Map) -> Known<'a> {
        let inputs = self.inputs.as_ref().unwrap_or(const { &Map::new() });
        Known { resource: self.resource_type.resource, inputs, earlier, guarded: &self.guarded }
    }

    /// Marks the secrets in the selected outputs, except those that the read `earlier` has in clear.
    pub(super) fn with_searched_outputs(mut self, earlier: &Map, selects: impl Fn(&Self, &str) -> bool) -> Self {
        let mut outputs = std::mem::take(&mut self.outputs);
        self.known(earlier).mark_new(&mut outputs, |name| selects(&self, name));
        Self { outputs, ..self }
    }

    /// Whether an input is a string. It may be a large document, whose output is the program's however AWS formats it.
    pub(super) fn is_text(&self, name: &str) -> bool {
        self.inputs.as_ref().and_then(|inputs| inputs.get(name)?.as_str()).is_some()
    }

    /// The inputs in which the last program had a secret.
    pub(super) fn guarded_inputs(&self) -> BTreeSet<String> {
        let Some(inputs) = &self.inputs else { return BTreeSet::new() };
        let names =
            inputs.keys().filter(|name| inferred_secrets::has_secret(self.resource_type.resource, inputs, name));
        names.chain(&self.guarded).cloned().collect()
    }
}
