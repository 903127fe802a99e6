//! The old and new side of a change, prepared in the same way for Diff and Update.

use std::borrow::Cow;

use metadata::view::Operation;
use value::{Map, Urn};

use crate::change::plan::{Plan, Recorded, ignore};
use crate::inputs::autoname;
use crate::model::place::Object;
use crate::model::resource_type::ResourceType;
use crate::state::adoption::{Adoption, Gap};
use crate::state::checkpoint;
use crate::state::last_write::LastWrite;
use crate::state_keys;

pub(super) struct Sides<'a> {
    resource_type: ResourceType,
    /// The recorded outputs.
    pub(super) olds: Cow<'a, Map>,
    /// The inputs that the engine recorded, which count for a state without a checkpoint.
    old_inputs: Option<Cow<'a, Map>>,
    /// The new inputs, without ignored changes and without a name that was generated for the existing resource.
    pub(super) news: Cow<'a, Map>,
    /// Set if the recorded inputs come from an import and not from a program.
    pub(super) adoption: Option<Adoption>,
}

impl<'a> Sides<'a> {
    pub(super) fn new(
        resource_type: ResourceType,
        urn: &Urn,
        (olds, old_inputs): (&'a Map, Option<&'a Map>),
        news: &'a Map,
        ignore_changes: &[String],
    ) -> Self {
        let object = Object::of(resource_type);
        let olds = checkpoint::with_suppressed_edits(checkpoint::canonical(olds, object), old_inputs, object);
        let old_inputs =
            old_inputs.map(|inputs| checkpoint::canonical_inputs(inputs, object)).filter(|inputs| !inputs.is_empty());
        let recorded = checkpoint::inputs(&olds).or(old_inputs.as_deref());
        let reset = ignore::reset(ignore_changes, recorded.unwrap_or(&olds), news);
        let mut news = reset.map_or(Cow::Borrowed(news), Cow::Owned);
        // Check cannot distinguish a new resource from an existing one without any inputs, and names both.
        if let Some(spec) = resource_type.auto_name()
            && recorded.is_none_or(|inputs| !inputs.contains_key(spec.property))
            && olds.get(spec.property) != news.get(spec.property)
            && autoname::has_generated_name(spec, urn, &news)
        {
            news.to_mut().remove(spec.property);
        }
        let imported = recorded.filter(|_| checkpoint::has_flag(&olds, state_keys::UNCLAIMED));
        let adoption = imported.map(|imported| Adoption::new(resource_type, imported, &news));
        Self { resource_type, olds, old_inputs, news, adoption }
    }

    pub(super) fn recorded(&self) -> Recorded<'_> {
        let checkpoint = checkpoint::inputs(&self.olds);
        let adopted = self.adoption.as_ref().map(|adoption| &adoption.inputs);
        Recorded {
            inputs: adopted.or(checkpoint).or(self.old_inputs.as_deref()),
            outputs: &self.olds,
            imported: checkpoint.is_none() || checkpoint::is_imported(&self.olds),
        }
    }

    pub(super) fn plan(&self) -> Plan {
        let mut plan = Plan::new(self.resource_type, self.recorded(), &self.news);
        // Only Update can store which imported values the program has taken over.
        plan.record_only |= self.adoption.as_ref().is_some_and(|adoption| adoption.gap != Gap::None);
        plan.record_only |= self.has_unsent_values();
        plan
    }

    /// Whether a failed create may have left write-only values unset.
    pub(super) fn has_unsent_values(&self) -> bool {
        checkpoint::has_flag(&self.olds, state_keys::UNSENT) && self.resource_type.handler(Operation::Update).is_some()
    }

    /// AWS's form of the recorded inputs. For an imported resource that is what the import read.
    pub(super) fn last_write(&self) -> LastWrite {
        match &self.adoption {
            Some(adoption) => LastWrite::capture(self.resource_type, &adoption.inputs, &self.olds),
            None => LastWrite::load(self.resource_type, &self.olds),
        }
    }
}
