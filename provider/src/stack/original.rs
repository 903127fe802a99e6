//! Gathers the facts of the take-back table.
//!
//! The engine never reports whether an original was deleted later, or retained. Someone else may have reused its name, or
//! may have imported it, so both its identity and its properties are compared.

use aws::Clients;
use lifecycle::change::{deletes_first, reset_ignored};
use lifecycle::compare::is_equivalent;
use lifecycle::inputs::has_generated_name;
use lifecycle::model::{Object, ResourceType, convert, existence, shared_lists};
use lifecycle::state::{Predecessor, StoredState};
use lifecycle::{DiffRequest, Lifecycle};
use value::{Map, Urn, Value};

use super::steps::Steps;
use super::tables::{Original, RevertFacts};
use super::{Stack, location};
use crate::claims::{Fact, Key};

/// The lower-case names of outputs that hold the time of the create.
const CREATION_TIMES: &str = "createdat createdate createddate createdtime createdtimestamp createtime creationdate \
    creationtime creationtimestamp";

/// An original that a revert may take back.
#[derive(Clone, Copy)]
pub(super) struct Candidate<'a> {
    pub(super) resource_type: ResourceType,
    pub(super) urn: &'a Urn,
    pub(super) old: &'a Predecessor,
    /// Whether the program leaves the name to the provider. A name that the program sets may merely look generated.
    pub(super) omits_name: bool,
    pub(super) ignore_changes: &'a [String],
}

pub(super) async fn facts(candidate: Candidate<'_>, stack: Stack<'_>) -> RevertFacts {
    let (clients, records) = (&*stack.host.clients(stack.region), stack.records);
    let Candidate { resource_type, urn, old, .. } = candidate;
    let type_name = resource_type.cfn_type();
    let can_claim = records.claims.can_publish();
    let holds_data = existence::holds_data(type_name, old.state.inputs_or_outputs());
    let not_read = |original| RevertFacts { original, holds_data, is_unchanged: false, can_claim };
    let live = match location::read(clients, urn, type_name, &old.id).await {
        Ok(Some(model)) => convert::from_cfn(&model, resource_type.properties()),
        Ok(None) => return not_read(Original::Gone),
        Err(_) => return not_read(Original::Unreadable),
    };
    let Ok(live) = live else { return not_read(Original::Unreadable) };
    let key = Key::new(type_name, &old.region, &old.id);
    let refreshed = Fact::refreshed(&key, stack.account(), old.state.created_at);
    let original = match candidate.identity(&live, clients).await {
        // A refresh also reads a namesake that someone has created in its place. Any update changes a function's stamp.
        Original::Unproven if holds_data => Original::Unproven,
        _ if records.claims.holds(&refreshed) => Original::Listed,
        Original::Unprovable if candidate.has_parent_taken_back(&records.steps) => Original::Proven,
        original => original,
    };
    // A killed run has found the name free, and has created what the read finds. Create resumes that request.
    let is_resumed = || {
        let create = records.client.journal.unfinished(urn.as_str());
        create.is_some_and(|create| create.identifier.is_none_or(|identifier| identifier == old.id))
    };
    if matches!(original, Original::Unproven | Original::Unprovable) && is_resumed() {
        return not_read(Original::Gone);
    }
    let is_unchanged = candidate.is_unchanged(live);
    RevertFacts { original, holds_data, is_unchanged, can_claim }
}

impl Candidate<'_> {
    /// Whether an update can apply `news` to the original, and a create would collide with it or lose its data.
    pub(super) fn fits(self, news: &Map) -> bool {
        let Self { resource_type, urn, old, .. } = self;
        let Some(inputs) = old.state.inputs.as_ref() else { return false };
        let mut diff = DiffRequest {
            id: old.id.clone(),
            urn: urn.clone(),
            state: old.state.clone(),
            news: news.clone(),
            old_inputs: None,
            ignore_changes: self.ignore_changes.to_vec(),
        };
        if let Some(spec) = resource_type.auto_name()
            && self.omits_name
        {
            diff.news.remove(spec.property);
            diff.news.extend(inputs.get(spec.property).map(|name| (spec.property.to_owned(), name.clone())));
        }
        Lifecycle::new(resource_type, &None, None).diff(&diff).replaces.is_empty()
            && (existence::holds_data(resource_type.cfn_type(), old.state.inputs_or_outputs())
                || deletes_first(resource_type.resource, urn, inputs, news))
    }

    /// Whether the original has an explicit name, which the program omits and the current resource does not have.
    pub(super) fn is_unnamed(self, news: &Map) -> bool {
        let Some(spec) = self.resource_type.auto_name() else { return false };
        let Some(inputs) = self.old.state.inputs.as_ref() else { return false };
        self.omits_name
            && !has_generated_name(spec, self.urn, inputs)
            && inputs.get(spec.property).is_some_and(|name| Some(name) != news.get(spec.property))
    }

    /// Whether the provider generated the original's name, and the program still omits it.
    fn has_generated_name(self) -> bool {
        let Some(spec) = self.resource_type.auto_name() else { return false };
        let Some(inputs) = self.old.state.inputs.as_ref() else { return false };
        self.omits_name && has_generated_name(spec, self.urn, inputs)
    }

    /// Whether a create-only input names a resource that this run takes back, as a role's policy names its role.
    fn has_parent_taken_back(self, steps: &Steps) -> bool {
        let resource = self.resource_type.resource;
        let own_name = resource.auto_name().map(|spec| spec.property);
        let inputs = self.old.state.inputs.as_ref().into_iter().flatten();
        inputs
            .filter(|(name, _)| resource.create_only().contains(name) && own_name != Some(name))
            .any(|(_, input)| input.unsecret().as_str().is_some_and(|reference| steps.is_taken_back(reference)))
    }

    pub(super) fn has_generated_id(self) -> bool {
        location::has_generated_id(&self.old.id, &self.old.state, &self.old.region)
    }

    /// Decides whether `live` is the original. An equal unique id or creation time proves that. Unless one of those
    /// differs, so does a generated identifier or name.
    async fn identity(self, live: &Map, clients: &Clients) -> Original {
        let Self { resource_type, old, .. } = self;
        let own_id = format!("{}id", resource_type.cfn_type().rsplit("::").next().unwrap_or_default().to_lowercase());
        // Other ids, such as a load balancer's hosted zone, are the same for many resources.
        let is_stamp = |name: &str, value: &Value| match name.to_lowercase() {
            name if name == own_id || name.ends_with("resourceid") => {
                value.as_str().is_some_and(|id| location::has_generated_id(id, &old.state, &old.region))
            }
            name => CREATION_TIMES.split(' ').any(|time| time == name),
        };

        let outputs = resource_type.properties().iter().filter(|property| !property.input());
        let stamps = outputs.filter_map(|property| Some((property.name(), live.get(property.name())?)));
        // For each unique id or creation time, whether it is equal. `None` if one side is unknown.
        let mut agreement: Vec<Option<bool>> = stamps
            .filter(|(name, value)| is_stamp(name, value))
            .map(|(name, value)| old.state.outputs.get(name).map(|old| old.unsecret() == value))
            .collect();
        if let Some(stamp) = &old.stamp {
            let live = clients.services.creation_stamp(resource_type.cfn_type(), &old.id).await;
            agreement.push(live.map(|live| live == *stamp));
        }

        if agreement.contains(&Some(false)) {
            Original::Unproven
        } else if agreement.contains(&Some(true)) || self.has_generated_id() || self.has_generated_name() {
            Original::Proven
        } else if agreement.is_empty() {
            Original::Unprovable
        } else {
            Original::Unproven
        }
    }

    /// Whether the writable properties equal the last read. Tags and shared lists are skipped: other resources change them.
    fn is_unchanged(self, live: Map) -> bool {
        let resource_type = self.resource_type;
        let parse = || StoredState::of(resource_type, self.old.state.clone(), None);
        let before = parse();
        let (after, ..) = parse().refreshed(live);
        let reset = reset_ignored(self.ignore_changes, &before.outputs, &after.outputs);
        let after = reset.as_ref().unwrap_or(&after.outputs);
        let is_shared = |name: &str| {
            resource_type.resource.tags().is_some_and(|tags| tags.property == name)
                || shared_lists::of(resource_type.cfn_type())
                    .any(|list| list.path.split('/').next().is_some_and(|top| top.eq_ignore_ascii_case(name)))
        };
        let mut writable = resource_type.properties().iter().filter(|it| it.input() && !is_shared(it.name()));
        writable.all(|property| match (before.outputs.get(property.name()), after.get(property.name())) {
            (Some(old), Some(new)) => is_equivalent(old, new, Object::of(resource_type).place(property)),
            (old, new) => old.or(new).is_none_or(|value| value.unsecret().is_null()),
        })
    }
}
