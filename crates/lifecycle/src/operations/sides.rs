//! The old and new side of a change, prepared in the same way for Diff and Update.

use std::borrow::Cow;
use std::collections::BTreeSet;

use value::{Map, Urn};

use crate::change::patch::Restored;
use crate::change::plan::{Plan, Recorded, ignore, withheld};
use crate::inputs::autoname::origin::NameOrigin;
use crate::model::ignore_changes::IgnoreChanges;
use crate::model::resource_type::ResourceType;
use crate::model::tags::immutable::{self, Withheld};
use crate::state::adoption::{Adoption, Gap};
use crate::state::entry::StateEntry;
use crate::state::shared_lists::Finding;
use crate::state::stored::{Ambiguous, Earlier, StoredState, TakenOver};

pub(super) struct Sides<'a> {
    resource_type: ResourceType,
    pub(super) state: StoredState,
    /// The origin of the name in the new inputs, if Check has found it.
    pub(super) name: Option<NameOrigin>,
    /// For an unsettled state, the inputs that its outputs show to be applied.
    applied: Option<Map>,
    /// The new inputs, without ignored or withheld changes, and without an automatic name that would rename a resource
    /// whose stored inputs have none.
    pub(super) news: Cow<'a, Map>,
    pub(super) ignore_changes: IgnoreChanges,
    /// Set if imported inputs were narrowed to those that the program takes over.
    pub(super) adoption: Option<Adoption>,
    /// The imported entries of shared lists that the program omits.
    pub(super) omitted: Vec<Finding>,
    /// The values that the state has taken over from the program, and that only an update can store.
    pub(super) assumed: TakenOver,
    pub(super) ambiguous: Ambiguous,
    /// The top-level properties in whose immutable values `news` omits the program's nulls.
    pub(super) withheld_nulls: Vec<String>,
    /// The keys of the default tags whose changes `news` omits, because the tags are immutable.
    pub(super) withheld_tags: BTreeSet<String>,
    /// Whether the new inputs differ from those of the engine's last run, or those are not available.
    is_edit: bool,
    /// Whether the state is unsettled, other than by values that no read shows and that the program ignores.
    must_settle: bool,
}

impl<'a> Sides<'a> {
    pub(super) fn new(
        resource_type: ResourceType,
        urn: &Urn,
        stored: &StateEntry,
        old_inputs: Option<&Map>,
        news: &'a Map,
        name: Option<NameOrigin>,
        ignore_changes: &[String],
    ) -> Self {
        let (mut state, assumed) =
            StoredState::of(resource_type, stored.clone(), old_inputs).without_rejected_entries(news).assuming(news);
        let ambiguous = state.take_ambiguous(news, Earlier { checkpoint: stored.inputs.as_ref(), engine: old_inputs });
        let is_edit = old_inputs != Some(news);

        let outputs = state.outputs();
        let ignore_changes = IgnoreChanges::parse(ignore_changes);
        let are_ignored = |paths| Restored::of(resource_type, &state, paths, &ignore_changes).are_ignored;
        let must_settle =
            state.is_unsettled() && !(state.awaits_restore() && state.pending_paths().is_some_and(are_ignored));
        let applied =
            state.inputs().filter(|_| must_settle || state.has_pending_write()).map(|_| state.applied(outputs));
        let old = applied.as_ref().or(state.inputs()).unwrap_or(outputs);
        let reset = ignore::reset_checked(resource_type, &ignore_changes, old, old_inputs, news);
        let mut news = reset.map_or(Cow::Borrowed(news), Cow::Owned);

        // Check cannot distinguish a new resource from an existing one without any inputs, and names both.
        if let Some(spec) = resource_type.auto_name()
            && state.inputs().is_none_or(|inputs| !inputs.contains_key(spec.property))
            && outputs.get(spec.property) != news.get(spec.property)
            && NameOrigin::is_automatic(name, spec, urn, &news)
        {
            news.to_mut().remove(spec.property);
        }

        let recorded = state.inputs().unwrap_or(outputs);
        let (news, withheld_tags) = match immutable::withhold(resource_type, recorded, state.default_tags(), &news) {
            Some(Withheld { news, keys }) => (Cow::Owned(news), keys),
            None => (news, BTreeSet::new()),
        };

        let omitted = state.omitted_entries(&news);
        let (state, adoption) = state.claimed_by(&news);
        let (news, withheld_nulls) =
            match withheld::nulls(resource_type, state.inputs().unwrap_or(&stored.outputs), &news) {
                Some((news, names)) => (Cow::Owned(news), names),
                None => (news, Vec::new()),
            };

        Self {
            resource_type,
            state,
            name,
            applied,
            news,
            ignore_changes,
            adoption,
            omitted,
            assumed,
            ambiguous,
            withheld_nulls,
            withheld_tags,
            is_edit,
            must_settle,
        }
    }

    /// Prepares the state for an update, which consults it many times.
    pub(super) fn for_update(self) -> Self {
        Self { state: self.state.with_last_write().with_possible_forms(&self.news), ..self }
    }

    pub(super) fn recorded(&self) -> Recorded<'_> {
        Recorded {
            inputs: self.applied.as_ref().or(self.state.inputs()),
            outputs: self.state.outputs(),
            imported: self.state.is_imported(),
            written: self.state.has_written_inputs(),
        }
    }

    pub(super) fn plan(&self) -> Plan {
        let mut plan = Plan::of(self.resource_type, self.recorded(), &self.news, self.is_edit);
        // Only Update can store which imported values the program has taken over.
        plan.record_only |= self.adoption.as_ref().is_some_and(|adoption| adoption.gap != Gap::None);
        plan.record_only |= self.state.has_unignored_program_value(&self.ignore_changes);
        plan.record_only |= self.must_settle || self.assumed.has_any || self.ambiguous.has_new_secret;
        plan
    }
}
