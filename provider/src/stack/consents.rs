//! Which consents a Delete lacks. This reads nothing, so that `check-plan` judges a plan as the provider will.

use aws::config::{StackSettings, consent};
use lifecycle::model::existence::Class;
use value::{Map, Urn};

use super::record::Record;
use super::tables::{self, Loss};

/// The Delete of a record.
pub(crate) struct Delete<'a> {
    pub(crate) urn: &'a Urn,
    pub(crate) record: &'a Record,
    /// Without `forceDestroy`.
    pub(crate) inputs: &'a Map,
    /// The digests of inputs that were meant for an earlier record.
    pub(crate) spent: &'a [String],
    pub(crate) purpose: Purpose,
}

/// Why the engine sends a Delete.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Purpose {
    /// The run deploys a program.
    Up,
    Destroy,
    /// A destroy of a record that a stack of another name has deployed.
    DestroyOfCopy,
}

impl Delete<'_> {
    /// The digests of the consent that this Delete needs. It is empty if it may run.
    pub(crate) fn missing(&self, settings: &StackSettings, has_consent: impl Fn(&str) -> bool) -> Vec<String> {
        let Self { urn, record, .. } = self;
        let Some(class) = record.class.filter(|_| !record.is_unfinished) else { return Vec::new() };
        let own = consent::of_record(urn, &record.id, record.created_at);
        let of_inputs = consent::of_inputs(urn, self.inputs);
        let has_inputs = self.purpose == Purpose::Up && has_consent(&of_inputs);
        let loss = match self.purpose {
            // Check cannot see that this consent is spent, so it may have passed a replacement.
            Purpose::Up if has_inputs => Loss::Replacement,
            Purpose::Up => Loss::Removal,
            Purpose::DestroyOfCopy => Loss::Foreign,
            // The program has asked to keep the data, and AWS would not.
            Purpose::Destroy if record.missing_snapshot.is_some() => Loss::Removal,
            Purpose::Destroy => Loss::Destroy,
        };
        let is_covered = has_consent(&own) || (has_inputs && !self.spent.contains(&of_inputs));
        if is_covered || !is_guarded(settings, urn, class, loss) {
            return Vec::new();
        }
        // The new consent takes the place of that one, which the next Check may need again.
        std::iter::once(own).chain(has_inputs.then_some(of_inputs)).collect()
    }
}

/// Whether the settings forbid this loss of a resource, unless a consent names its record.
pub(crate) fn is_guarded(settings: &StackSettings, urn: &Urn, class: Class, loss: Loss) -> bool {
    tables::needs_consent(settings.protects_data, class, loss) && !settings.exempts(urn)
}
