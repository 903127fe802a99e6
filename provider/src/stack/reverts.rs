//! Takes back a resource that a failed run has replaced.
//!
//! The engine deletes a replaced resource at the end of a successful run, and until then it keeps its name. For example,
//! the table `orders` becomes `orders-v2`, the update of a function fails, and the user reverts the program. A create of
//! `orders` could only collide. So the state of `orders-v2` holds the state that it replaced, and that create becomes an
//! update of it.
//!
//! No call tells the new state that the old resource was deleted after all, and someone else may have its name by now.
//! The resource is therefore taken back only with proof: a generated identifier or name, or the same unique id or
//! creation time.

use metadata::view::Resource;
use value::{Map, Urn, Value};

use super::{Entry, Stack};
use crate::aws::Clients;
use crate::aws::cloud_control::{CloudControl as _, DEFAULT_DEADLINE, Operation, is_generated};
use crate::change::plan::replacement;
use crate::config::region::is_same;
use crate::inputs::autoname::has_generated_name;
use crate::lifecycle::{Lifecycle, advice};
use crate::model::place::{Object, lookup};
use crate::model::requests::{
    CheckRequest, CreateRequest, CreateResult, DiffRequest, DiffResult, Failure, UpdateRequest,
};
use crate::model::resource_type::ResourceType;
use crate::model::{convert, existence};
use crate::process::clock;
use crate::resources::Kind;
use crate::state::checkpoint;
use crate::state::stored::annotations::{self, Predecessor};

/// The lower-case names of outputs that hold the time of the create.
const CREATION_TIMES: [&str; 9] = [
    "createdat",
    "createdate",
    "createddate",
    "createdtime",
    "createdtimestamp",
    "createtime",
    "creationdate",
    "creationtime",
    "creationtimestamp",
];

/// What the Create of a URN would replace.
#[derive(Default)]
pub(crate) struct Replaced {
    /// The program's resource, if it holds a name or an exclusive value and is not deleted first.
    pub(crate) current: Option<Predecessor>,
    earlier: Vec<Predecessor>,
    ignore_changes: Vec<String>,
    /// The new inputs, if they call for a replacement and there are earlier resources.
    planned: Option<Map>,
    /// Whether Check has supplied the generated name of an earlier resource. A program's name may only look generated.
    has_former_name: bool,
}

/// A type and a name in lower case.
pub(super) type Name = (&'static str, String);

/// A replaced resource that may still have its name.
pub(super) struct Namesake {
    urn: Urn,
    id: String,
    /// The value of the resource option `import` that takes it back.
    import_id: String,
    /// Whether this run replaces it, rather than an earlier one.
    is_planned: bool,
}

impl Replaced {
    /// The states for the new resource to keep, the latest first.
    pub(crate) fn into_previous(self) -> Vec<Predecessor> {
        self.current.into_iter().chain(self.earlier).collect()
    }
}

impl Stack<'_> {
    pub(super) fn remember_replaced(self, entry: Entry, request: &DiffRequest, result: &DiffResult, may_replace: bool) {
        let Kind::Standard(ResourceType { resource, .. }) = entry.kind else { return };
        let may_create_first = may_replace && !result.delete_before_replace;
        let is_unique = |inputs: &Map| replacement::deletes_first(resource, &entry.urn, inputs, inputs);
        let current =
            (may_create_first && checkpoint::inputs(&request.olds).is_some_and(is_unique)).then(|| Predecessor {
                id: entry.id.clone(),
                region: entry.region().to_owned(),
                state: request.olds.clone(),
                stamp: None,
                replaced_at: clock::now(),
            });
        let may_revert = !result.replaces.is_empty() && !entry.annotations.previous.is_empty();
        self.remember(entry, current, &request.ignore_changes, may_revert.then(|| request.news.clone()));
    }

    /// Passes the entry's predecessors, and `current`, to a Create later in this run.
    pub(super) fn remember(
        self,
        entry: Entry,
        current: Option<Predecessor>,
        ignore_changes: &[String],
        planned: Option<Map>,
    ) {
        let (Kind::Standard(ResourceType { resource, .. }), earlier) = (entry.kind, entry.annotations.previous) else {
            return;
        };
        if current.is_none() && earlier.is_empty() {
            return;
        }
        let mut calls = self.memory.calls();
        for (old, is_planned) in earlier.iter().map(|old| (old, false)).chain(current.iter().map(|old| (old, true))) {
            let name = checkpoint::inputs(&old.state)
                .filter(|_| self.is_here(resource, old))
                .and_then(|it| name(resource, it));
            // After a change of region, both have the same id.
            let import_id = advice::json_identifier(resource, &old.id).filter(|_| old.id == entry.id && !is_planned);
            let import_id = import_id.unwrap_or_else(|| old.id.clone());
            let namesake = Namesake { urn: entry.urn.clone(), id: old.id.clone(), import_id, is_planned };
            calls.namesakes.extend(name.map(|name| (name, namesake)));
        }
        let ignore_changes = ignore_changes.to_vec();
        calls.replaced.insert(
            entry.urn.as_str().to_owned(),
            Replaced { current, earlier, ignore_changes, planned, has_former_name: false },
        );
    }

    /// Ends a message about a planned replacement that returns to the name of an earlier resource.
    pub(super) fn revert_note(self, entry: &Entry, news: &Map) -> Option<String> {
        let Kind::Standard(ResourceType { resource, .. }) = entry.kind else { return None };
        let wanted = name(resource, news)?;
        let has_name = |inputs: &Map| name(resource, inputs).as_ref() == Some(&wanted);
        let mut earlier = entry.annotations.previous.iter().filter(|old| self.is_here(resource, old));
        let old = earlier.find(|old| checkpoint::inputs(&old.state).is_some_and(has_name))?;
        Some(format!(
            "; this concerns the current resource, {}; if a failed run has left the earlier {}, that one keeps its data",
            entry.id, old.id
        ))
    }

    /// Returns old inputs for the Check of a replacement: the generated name of the resource to which it returns.
    ///
    /// With a new name, that resource could not be taken back, and the create would compete with it for its exclusive
    /// value, such as the priority of a rule.
    pub(crate) fn former_name(
        self,
        (resource, lifecycle): (Resource, Lifecycle<'_>),
        check: &CheckRequest,
    ) -> Option<Map> {
        let CheckRequest { urn, olds, news, naming, .. } = check;
        let spec = resource.auto_name().filter(|_| olds.is_empty() && naming.is_none())?;
        if news.get(spec.property).is_some_and(|name| !name.unsecret().is_null()) {
            return None;
        }
        let mut calls = self.memory.calls();
        let Replaced { earlier, planned, has_former_name, .. } = calls.replaced.get_mut(urn.as_str())?;
        let former = earlier.iter().filter(|old| self.is_here(resource, old)).find_map(|old| {
            let inputs = checkpoint::inputs(&old.state).filter(|inputs| has_generated_name(spec, urn, inputs))?;
            let (name, mut news) = (inputs.get(spec.property)?, planned.clone()?);
            let current = news.insert(spec.property.to_owned(), name.clone())?;
            (current.unsecret() != name.unsecret() && can_update(lifecycle, urn, old, news))
                .then(|| Map::from([(spec.property.to_owned(), name.clone())]))
        });
        *has_former_name = former.is_some();
        former
    }

    pub(crate) fn take_replaced(self, urn: &Urn) -> Replaced {
        self.memory.calls().replaced.remove(urn.as_str()).unwrap_or_default()
    }

    /// The warning for a planned create whose name another resource gives up only at the end of the run.
    pub(crate) fn name_conflict(self, resource: Resource, request: &CreateRequest) -> Option<String> {
        let calls = self.memory.calls();
        let holder = calls.namesakes.get(&name(resource, &request.properties)?)?;
        (holder.is_planned && holder.urn != request.urn).then(|| {
            format!(
                "this create fails while the old resource of `{0}` has the same name; unless `{0}` has the resource option \
                 `deleteBeforeReplace`, it is deleted only at the end of the run{1}",
                holder.urn.name(),
                advice::data::cost_clause(resource.cfn_type())
            )
        })
    }

    /// Improves the error of a create that collided with a replaced resource.
    pub(crate) fn explain_collision(self, resource: Resource, request: &CreateRequest, message: &mut String) {
        advice::refine_collision(message, || {
            let calls = self.memory.calls();
            let Namesake { urn, id, import_id, .. } = calls.namesakes.get(&name(resource, &request.properties)?)?;
            let import =
                format!("set the resource option `import: {import_id}` for one run, which keeps it with its data");
            Some(match *urn == request.urn {
                true => format!(
                    "this resource had the name before it was replaced, and the old resource is deleted only when a run \
                     succeeds; the provider cannot verify that {id} is the original resource; if it is, {import}; otherwise choose another name"
                ),
                false => format!(
                    "`{0}` had the name before it was replaced, and its old resource is deleted only when a run succeeds; \
                     if {id} is still that one, {import}, or deploy once without this name, which deletes it; \
                     `deleteBeforeReplace` on `{0}` avoids such a conflict",
                    urn.name()
                ),
            })
        });
    }

    /// Updates an earlier resource of this URN instead of creating it again. Returns `None` if there is no provable one.
    pub(crate) async fn take_back(
        self,
        (resource_type, lifecycle): (ResourceType, Lifecycle<'_>),
        request: &CreateRequest,
        replaced: &mut Replaced,
        clients: &Clients,
    ) -> Option<Result<CreateResult, Failure>> {
        let (urn, news, ignore_changes) = (&request.urn, &request.properties, &replaced.ignore_changes);
        let fits =
            |old: &Predecessor| self.is_here(*resource_type, old) && can_update(lifecycle, urn, old, news.clone());
        let at = replaced.earlier.iter().position(fits)?;
        if !self.is_proven(resource_type, urn, &replaced.earlier[at], replaced.has_former_name, clients).await {
            return None;
        }
        let Predecessor { id, mut state, .. } = replaced.earlier.remove(at);
        // The engine replaces those children without a Diff and skips their Delete, so the provider never sees them.
        let warning = format!(
            "{id} is taken back with its data: a failed run replaced it but did not delete it; if that run also replaced \
             resources whose `deletedWith` names this one, their originals stay in AWS outside the state, so import or \
             delete them"
        );
        clients.cloud.warn(urn.as_str(), &warning).await;
        annotations::mark_claimed_at(&mut state, clock::now());
        let update = UpdateRequest {
            id: id.clone(),
            urn: urn.clone(),
            olds: state.clone(),
            news: news.clone(),
            old_inputs: None,
            ignore_changes: ignore_changes.clone(),
            timeout: request.timeout,
            reads_first: false,
            preview: false,
        };
        Some(match lifecycle.update(update, &clients.cloud).await {
            Ok(properties) => Ok(CreateResult { id, properties }),
            // The resource must become the current one, or its old entry would delete it.
            Err(Failure::Refused { message, .. }) => {
                let inputs = checkpoint::inputs(&state).cloned().unwrap_or_default();
                Err(Failure::InitFailed { id, properties: state, inputs, message })
            }
            Err(failure) => Err(failure),
        })
    }

    /// Whether the resource that has the predecessor's identifier is still the predecessor.
    async fn is_proven(
        self,
        resource_type: ResourceType,
        urn: &Urn,
        old: &Predecessor,
        is_name_generated: bool,
        clients: &Clients,
    ) -> bool {
        let (resource, type_name) = (resource_type.resource, resource_type.cfn_type());
        let read = Operation { urn: urn.as_str(), type_name, deadline: DEFAULT_DEADLINE, secrets: None };
        let Ok(Some(model)) = clients.cloud.read(&read, &old.id).await else { return false };
        if old.stamp.is_some() {
            return clients.services.creation_stamp(type_name, &old.id).await == old.stamp;
        }
        convert::from_cfn(&model, resource.properties())
            .is_ok_and(|live| shows_same_resource(resource_type, old, is_name_generated, &live))
    }

    fn is_here(self, resource: Resource, old: &Predecessor) -> bool {
        existence::is_global(resource.cfn_type()) || is_same(&old.region, self.region)
    }
}

/// Whether the predecessor has the create-only values of `news`.
fn can_update(lifecycle: Lifecycle<'_>, urn: &Urn, old: &Predecessor, news: Map) -> bool {
    let (id, urn, olds) = (old.id.clone(), urn.clone(), old.state.clone());
    let diff = DiffRequest { id, urn, olds, news, old_inputs: None, ignore_changes: Vec::new() };
    lifecycle.diff(&diff).replaces.is_empty()
}

/// Whether the identifier or the name is generated, or the unique ids and creation times of the old state are all in
/// a new read.
fn shows_same_resource(resource_type: ResourceType, old: &Predecessor, is_name_generated: bool, live: &Map) -> bool {
    let Some(inputs) = checkpoint::inputs(&old.state) else { return false };
    let Ok(desired) = convert::to_cfn(inputs, Object::of(resource_type)) else { return false };
    let is_random = is_generated(&old.id, &desired, &old.region) || is_name_generated;
    let own_id = format!("{}id", resource_type.cfn_type().rsplit("::").next().unwrap_or_default().to_lowercase());
    let is_stamp = |name: &str, value: &Value| {
        let name = name.to_lowercase();
        // Other ids, such as a load balancer's hosted zone, are the same for many resources.
        let is_id = name == own_id || name.ends_with("resourceid");
        CREATION_TIMES.contains(&name.as_str())
            || (is_id && value.as_str().is_some_and(|id| is_generated(id, &desired, &old.region)))
    };
    let outputs = resource_type.properties().iter().filter(|property| !property.input());
    let stamps = outputs.filter_map(|property| Some((property.name(), old.state.get(property.name())?.unsecret())));
    let agreement: Vec<bool> = stamps
        .filter(|(name, value)| !value.is_null() && is_stamp(name, value))
        .map(|(name, value)| live.get(name) == Some(value))
        .collect();
    !agreement.contains(&false) && (!agreement.is_empty() || is_random)
}

/// The name property, or else the only part of the identifier.
fn name(resource: Resource, inputs: &Map) -> Option<Name> {
    let identifier = resource.primary_identifier();
    let path =
        resource.auto_name().map(|spec| spec.property).or(identifier.get(0).filter(|_| identifier.len() == 1))?;
    Some((resource.cfn_type(), lookup(inputs, path)?.unsecret().as_str()?.to_lowercase()))
}
