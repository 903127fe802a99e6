//! The facts of a run that decide whether a loss has consent, and the error that asks for one.

use aws::clock;
use aws::config::{Frontend, consent};
use aws_smithy_types::DateTime;
use aws_smithy_types::date_time::Format;
use lifecycle::Failure;
use lifecycle::diagnostics::{Argument, Pulumi, Topic};
use lifecycle::model::existence::{self, Class};
use lifecycle::model::writes::MissingSnapshot;
use lifecycle::state::StateEntry;
use value::Urn;

use super::record::Record;
use super::tables::Loss;
use super::{Entry, Stack, consents, location};
use crate::claims::Fact;

/// The parts of the error about a loss without consent.
pub(super) struct Refusal<'a> {
    pub(super) urn: &'a Urn,
    pub(super) class: Class,
    /// The value of [`unreviewed`].
    pub(super) unreviewed: Option<String>,
    /// Whether the call only plans the loss. The resource option `retainOnDelete`, which no call shows, then prevents it.
    pub(super) is_planned: bool,
    /// What would happen, as in "this run would delete AWS::SQS::Queue orders".
    pub(super) action: String,
    /// Further lines about the situation, each with its line break.
    pub(super) context: String,
    /// The value of [`Record::since`].
    pub(super) since: Option<f64>,
    /// The value of [`Record::missing_snapshot`].
    pub(super) missing_snapshot: Option<MissingSnapshot>,
    /// The step that avoids the loss, as sentences that follow "to keep it,".
    pub(super) keep: String,
    /// The value for `allowDataLossOnce`, unless no consent can name the record in this run.
    pub(super) consent: Option<String>,
    /// The stack that the run deploys. The URNs in a destroy may name another.
    pub(super) stack: Option<String>,
}

impl Entry {
    pub(super) fn record(&self, state: &StateEntry) -> Option<Record> {
        let record = Record::new(self.type_name.as_ref()?, &self.id, &self.region, state.inputs_or_outputs(), state);
        Some(Record { since: record.since.or(self.placement.since), ..record })
    }
}

impl Stack<'_> {
    /// Whether the settings forbid this loss of a resource, unless a consent names its record.
    pub(super) fn needs_consent(self, urn: &Urn, class: Class, loss: Loss) -> bool {
        // Other callers than the engine have no stack whose config could hold a consent.
        let is_active = self.settings.protects_data.is_some() || self.records.claims.is_engine();
        is_active && consents::is_guarded(self.settings, urn, class, loss)
    }

    pub(super) fn has_consent(self, digest: &str) -> bool {
        self.settings.consents.digests.contains(digest) || self.records.claims.holds(&Fact::Consents(digest.to_owned()))
    }

    /// Keeps the consents that name inputs from covering a resource that the stack gets only now.
    pub(super) fn record_spent(self, entry: &mut Entry) {
        if entry.type_name.as_deref().is_some_and(existence::is_stateful) {
            let consents = self.settings.consents.digests.iter();
            entry.placement.spent = consents.filter(|digest| consent::is_of_inputs(digest)).cloned().collect();
        }
    }

    /// Records the time of a create whose outputs have none, because its identifier is generated.
    pub(super) fn record_time(self, entry: &mut Entry, state: &StateEntry) {
        if self.is_deployment() && entry.holds_data(state) && state.created_at.is_none() {
            entry.placement.since = Some((clock::now().as_secs_f64() * 1000.0).round());
        }
    }

    /// Whether a read finds that nothing is left to lose. It runs only before a refusal.
    pub(super) async fn is_gone(self, urn: &Urn, record: &Record) -> Result<bool, Failure> {
        let clients = self.host.clients(&record.region);
        let found = self.cancelable(location::read(&clients, urn, &record.type_name, &record.id)).await?;
        Ok(matches!(found, Ok(None)))
    }

    pub(super) fn refuse_loss(self, refusal: &Refusal<'_>) -> Failure {
        let Refusal { action, context, keep, .. } = refusal;
        let lost = if refusal.class == Class::Identity { "and lose what it holds" } else { "and lose its data" };
        let forbidden = if self.settings.protects_data == Some(true) { ", which `protectData` forbids" } else { "" };
        let accept = refusal.consent.as_ref().map(|consent| self.how_to_accept(refusal, consent)).unwrap_or_default();
        let facts = [
            refusal.unreviewed.clone(),
            refusal.since.and_then(age),
            refusal.missing_snapshot.map(no_snapshot),
            self.others(refusal),
        ];
        let facts: String = facts.into_iter().flatten().flat_map(|fact| ["\n  ".to_owned(), fact]).collect();
        Failure::refused(format!(
            "{action} {lost}{forbidden}.{context}{facts}\n  next step: to keep it, {keep}.{accept}{}",
            Topic::PROTECTED_DATA
        ))
    }

    /// The engine stops at the first refusal, so only the command finds the others. It needs a project.
    fn others(self, refusal: &Refusal<'_>) -> Option<String> {
        let stack = refusal.stack.as_deref().filter(|_| self.frontend == Frontend::Cli && refusal.consent.is_some())?;
        let command = Pulumi::for_stack(Some(stack)).own("check-plan");
        Some(format!("To list every consent that this plan needs, run `{command}`."))
    }

    /// The lines that give the consent, in the place where the user's frontend reads settings.
    fn how_to_accept(self, refusal: &Refusal<'_>, consent: &str) -> String {
        let (key, quoted) = (consent::key(refusal.urn), serde_json::Value::from(consent));
        let step = match (self.frontend, &refusal.stack) {
            (Frontend::Sst, Some(_)) => format!(
                "add this to \"aws-native\" under `providers` in sst.config.ts:\n    \
                 allowDataLossOnce: {{ {key}: {quoted} }}"
            ),
            (Frontend::Ubx, Some(_)) => format!(
                "add this to the `config` of the provider `aws` in the IR:\n    \
                 \"allow_data_loss_once\": {{\"{key}\": {quoted}}}"
            ),
            // The destroy of these two has only the settings that the state has.
            (Frontend::Sst, None) => {
                return "\n  To remove the whole stage, set `protectData: \"false\"` for it in sst.config.ts, and run \
                        `sst refresh` first."
                    .to_owned();
            }
            (Frontend::Ubx, None) => {
                return "\n  To destroy the whole stack, set `protect_data` to false in its provider's `config`, and \
                        run Apply first."
                    .to_owned();
            }
            (Frontend::Cli | Frontend::AutomationApi, stack) => {
                let path = format!("aws-native:{}.{key}", consent::SETTING);
                let command =
                    Pulumi::for_stack(stack.as_deref()).set_config(&["--path"], &path, Argument::Known(consent));
                let is_api = self.frontend == Frontend::AutomationApi;
                let verb = if is_api { "set this key, as `setConfig` does with `path` on" } else { "run" };
                format!("{verb}:\n    {command}")
            }
        };

        let retained = if refusal.is_planned { ", or an earlier run deployed `retainOnDelete`" } else { "" };
        let remark = match self.frontend {
            _ if self.settings.consents.keys.contains(&key) => {
                "\n  That withdraws the earlier consent, which does not name it."
            }
            _ if self.settings.protects_data.is_some() => "",
            Frontend::Sst => "\n  A disposable stage can set `protectData: \"false\"`.",
            _ => "\n  A disposable stack can set `protectData: false`.",
        };
        format!("\n  If you accept the loss{retained}, {step}{remark}")
    }
}

/// The reason why a type that may hold nothing is a store.
pub(crate) fn unreviewed(type_name: &str) -> Option<String> {
    let reason =
        "Its type counts as a store, because no maintainer of this provider has reviewed whether it holds data.";
    (!existence::is_reviewed(type_name)).then(|| reason.to_owned())
}

/// The sentence that distinguishes a resource from a recent namesake. A young one can hold data too, so it judges nothing.
pub(crate) fn age(since: f64) -> Option<String> {
    let time = DateTime::from_secs_f64((since / 1000.0).floor()).fmt(Format::DateTime).ok()?;
    Some(format!("It entered the stack at {time}."))
}

pub(crate) fn no_snapshot(MissingSnapshot { input, advice }: MissingSnapshot) -> String {
    format!("No snapshot is taken, because Cloud Control ignores {input}; {advice}.")
}
