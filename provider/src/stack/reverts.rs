//! Takes back a resource that was replaced but not deleted.
//!
//! The engine deletes a replaced resource at the end of a successful run. For example, the table `orders` becomes
//! `orders-v2`, the update of a function fails, and the user reverts the program. A create of `orders` could only collide.
//! So the state of `orders-v2` holds the state that it replaced, and that create becomes an update of it.

use aws::clock;
use aws::config::region::is_same;
use lifecycle::change::deletes_first;
use lifecycle::cloud::CloudControl as _;
use lifecycle::diagnostics::{Pulumi, Secrets, Topic};
use lifecycle::model::{ResourceType, existence};
use lifecycle::state::{Predecessor, StateEntry};
use lifecycle::{
    CheckResult, Code, CreateRequest, CreateResult, DiffRequest, DiffResult, Failure, Namesake, UpdateRequest, advice,
};
use value::{Map, Urn};

use super::original::{self, Candidate};
use super::plan_check::Verdict;
use super::steps::{Planned, Step};
use super::tables::{self, Obstacle, Revert};
use super::{Entry, Stack, location};
use crate::claims::{Claim, Fact, Key};
use crate::resources::{Implementation, Kind};

impl Stack<'_> {
    /// Plans the take-back of an original that the program's inputs fit, or else records the originals that they may mean.
    ///
    /// The inputs can fit an original although the current resource needs no replacement: the provider is back in the
    /// original's region, the program omits the name again, or a value equals AWS's default.
    pub(super) async fn plan_revert(
        self,
        resource_type: ResourceType,
        entry: &Entry,
        request: &DiffRequest,
        plan: &mut Planned,
        result: &mut DiffResult,
    ) {
        let is_replacement = !result.replaces.is_empty();
        // An ignored value is no reason for a replacement.
        let ignored = if is_replacement { &request.ignore_changes[..] } else { &[] };
        let mut fitting = self.fitting(resource_type, &entry.urn, &request.news, &plan.predecessors, ignored);
        let mut unnamed = Vec::new();
        if !is_replacement {
            // Skip an original that already matched the program when its replacement was created.
            fitting.retain(|candidate| !candidate.old.is_superseded);
            unnamed.extend(fitting.extract_if(.., |candidate| candidate.is_unnamed(&request.news)));
        }
        let found = self.find_original(&fitting, &plan.id).await;

        // An error here would also block a stack whose original is only retained. So a wanted original fails its Delete.
        let mut wanted = fitting;
        if found.is_ok() {
            // The take-back table has decided on those in the provider's region.
            wanted.retain(|candidate| !self.is_here(resource_type, candidate.old));
            // Removing a name renames nothing, so an unnamed program may still mean these originals.
            wanted.extend(unnamed);
        }
        wanted.retain(|candidate| entry.is_global() || is_same(&candidate.old.region, &entry.region));
        plan.wanted = wanted.iter().map(|candidate| candidate.old.id.clone()).collect();

        let Ok(Some(old)) = found else {
            if !is_replacement {
                for id in &plan.wanted {
                    self.records.claims.publish_wanted(entry.urn.as_str(), id);
                }
            }
            return;
        };
        if !is_replacement {
            // The engine needs the name of a property that causes the replacement.
            result.replaces.push(if self.is_elsewhere(entry) { "region" } else { "id" }.to_owned());
            result.stables.clear();
            result.delete_before_replace = false;
        }
        plan.take_back = Some(old);
    }

    /// Stores the plan for the step's later calls. With `state`, it records the entry as an original if a revert would
    /// collide with it or lose its data.
    pub(super) fn remember(self, entry: &Entry, state: Option<&StateEntry>, mut plan: Planned) {
        let Kind::Standard(resource_type) = entry.kind else { return self.step(&entry.urn, |step| step.planned(plan)) };
        let resource = resource_type.resource;
        let is_needed = |state: &&StateEntry| {
            existence::holds_data(resource.cfn_type(), state.inputs_or_outputs())
                || state.inputs.as_ref().is_some_and(|inputs| deletes_first(resource, &entry.urn, inputs, inputs))
        };
        plan.current = state.filter(is_needed).map(|state| Predecessor {
            id: entry.id.clone(),
            region: entry.region.clone(),
            state: state.clone(),
            stamp: None,
            replaced_at: clock::now(),
            is_superseded: false,
        });
        let earlier = plan.predecessors.iter().map(|old| (old, Some(entry.id.clone())));
        for (old, replaced_by) in earlier.chain(plan.current.iter().map(|old| (old, None))) {
            if let Some(inputs) = old.state.inputs.as_ref()
                && self.is_here(resource_type, old)
            {
                let namesake = Namesake { urn: entry.urn.clone(), id: old.id.clone(), replaced_by };
                self.records.steps.add_namesake(resource, inputs, namesake);
            }
        }
        self.step(&entry.urn, |step| step.planned(plan));
    }

    /// Decides, in the Check of a replacement, whether its Create takes an original back. If so, it returns the original's
    /// inputs. The caller must repeat Check with them as the old inputs, to preserve the name.
    pub(crate) async fn check_replacement(
        self,
        resource_type: ResourceType,
        urn: &Urn,
        mut plan: Planned,
        checked: &CheckResult,
    ) -> Result<Option<Map>, Failure> {
        let fitting = self.fitting(resource_type, urn, &checked.inputs, &plan.predecessors, &plan.ignore_changes);
        if plan.take_back.is_none() && checked.failures.is_empty() {
            plan.take_back = self.cancelable(self.find_original(&fitting, &plan.id)).await??;
        }
        let take_back = plan.take_back.clone();
        self.step(urn, |step| step.planned(plan));
        let Some(old) = take_back else { return Ok(None) };
        let arn = location::own_arn(resource_type.cfn_type(), &old.id, &old.state);
        self.records.steps.add_taken_back(arn.into_iter().chain([old.id.as_str()]));
        // The engine replaces a `deletedWith` dependent without a Diff and skips its Delete, so the provider never sees it.
        let warning = format!(
            "{} is taken back with its data: the stack uses it again instead of creating a new resource.\n  \
             An earlier run replaced it but did not delete it.\n  \
             next step: none, unless that run also replaced resources whose `deletedWith` names this one. Their old \
             resources stay in AWS outside the state, so import or delete them.",
            old.id
        );
        self.host.clients(self.region).cloud.warn(urn.as_str(), &Secrets::of(old.state.maps()).hide(warning)).await;
        self.report(urn, Verdict::taken_back(urn, &old.id)).await;
        Ok(old.state.inputs)
    }

    /// Creates the resource, or updates the original that Check has chosen. `predecessors` receives the states that the new
    /// one must keep for a revert.
    pub(super) async fn create_or_take_back(
        self,
        resource_type: ResourceType,
        implementation: Implementation<'_>,
        request: CreateRequest,
        predecessors: &mut Vec<Predecessor>,
    ) -> Result<CreateResult, Failure> {
        let (lifecycle, clients) = (implementation.lifecycle(resource_type), self.host.clients(self.region));
        let forced = |step: &Step| Planned { predecessors: step.predecessors.clone(), ..Planned::default() };
        let plan = match request.preview {
            true => Planned::default(),
            false => self.step(&request.urn, |step| step.plan().unwrap_or_else(|| forced(step))),
        };

        if let Some(mut old) = plan.current {
            let clients = self.host.clients(&old.region);
            let stamp = Box::pin(clients.services.creation_stamp(resource_type.cfn_type(), &old.id));
            old.stamp = self.cancellation.run_until_cancelled(stamp).await.flatten();
            predecessors.push(old);
        }
        predecessors.extend(plan.predecessors);
        for old in predecessors.iter_mut() {
            let alone = std::slice::from_ref(&*old);
            old.is_superseded = !self.fitting(resource_type, &request.urn, &request.properties, alone, &[]).is_empty();
        }

        let Some(Predecessor { id, mut state, .. }) = plan.take_back else {
            return lifecycle.create(request, &clients.cloud).await;
        };
        if !self.records.claims.add(Key::new(resource_type.cfn_type(), self.region, &id), Claim::Created) {
            return Err(Failure::refused(format!(
                "the old resource {id} cannot be taken back into the stack, because {}.\n  \
                 next step: make one of them writable, then retry.",
                reason(Obstacle::Unclaimed)
            )));
        }
        state.claim_at(clock::now());

        let update = UpdateRequest {
            id: id.clone(),
            urn: request.urn,
            state: state.clone(),
            news: request.properties,
            old_inputs: None,
            ignore_changes: plan.ignore_changes,
            timeout: request.timeout,
            preview: false,
        };
        match Box::pin(lifecycle.update(update, &clients.cloud)).await {
            Ok(state) => Ok(CreateResult { id, state }),
            // The resource must become the current one, or its old entry would delete it.
            Err(Failure::Refused { message, .. }) => Err(Failure::partial(id, state, message)),
            Err(failure) => Err(failure),
        }
    }

    fn fitting<'a>(
        self,
        resource_type: ResourceType,
        urn: &'a Urn,
        news: &Map,
        earlier: &'a [Predecessor],
        ignore_changes: &'a [String],
    ) -> Vec<Candidate<'a>> {
        let omits_name = self.generated_name(urn).is_some();
        let candidates = earlier.iter().map(|old| Candidate { resource_type, urn, old, omits_name, ignore_changes });
        candidates.filter(|candidate| candidate.fits(news)).collect()
    }

    /// Applies the take-back table to each candidate, until the result is not `Create`.
    async fn find_original(self, fitting: &[Candidate<'_>], current: &str) -> Result<Option<Predecessor>, Failure> {
        for candidate in fitting.iter().filter(|it| self.is_here(it.resource_type, it.old)) {
            let Candidate { resource_type, urn, old, .. } = *candidate;
            let facts = original::facts(*candidate, self).await;
            let obstacle = match tables::revert(facts) {
                Revert::Create => continue,
                Revert::TakeBack => return Ok(Some(old.clone())),
                Revert::Refuse(obstacle) => obstacle,
            };
            let import = advice::import_step(Some(resource_type.resource), &old.id, current);
            let step = if matches!(obstacle, Obstacle::Unproven | Obstacle::Changed) {
                format!(
                    "run:\n    {}\n  If that fails too and it is yours, {import}",
                    Pulumi::for_step(urn).plain("up --refresh")
                )
            } else {
                format!("if it is yours, {import}")
            };
            let alternative = if candidate.omits_name || candidate.has_generated_id() {
                match Pulumi::for_step(urn).replace(urn) {
                    Ok(command) => format!("Or create a new resource, which gives up the old one:\n    {command}"),
                    Err(wildcard) => format!("{wildcard} To create a new resource, first rename it with `aliases`."),
                }
            } else {
                "Otherwise choose another name, which gives up the old resource.".to_owned()
            };
            let message = format!(
                "{} already exists, but cannot be taken back into the stack, because {}.\n  \
                 An earlier run replaced a resource with this id, and the program now asks for that old resource \
                 again.\n  \
                 next step: {step}. That keeps its data, and deletes the newer resource.\n  \
                 {alternative}{}",
                old.id,
                reason(obstacle),
                Topic::ORIGINAL
            );
            return Err(Failure::Refused { code: Code::AlreadyExists, message });
        }
        Ok(None)
    }

    /// Records that the state has this entry, which proves that it may be taken back.
    pub(super) fn note_refresh(self, entry: &Entry, created_at: Option<f64>) {
        if let Kind::Standard(resource_type) = entry.kind
            && self.is_deployment()
        {
            let key = Key::new(resource_type.cfn_type(), &entry.region, &entry.id);
            self.records.claims.announce(Fact::refreshed(&key, self.account(), created_at));
        }
    }

    /// Handles an entry that a refresh drops. Its originals stay available to a Create later in this run. Returns a warning
    /// for each one that holds data.
    pub(super) fn dropped(self, mut entry: Entry) -> Vec<String> {
        let earlier = std::mem::take(&mut entry.placement.predecessors);
        let warning = |original: &Predecessor| {
            format!(
                "this resource leaves the state, so the provider forgets that it replaced {0}.\n  \
                 If {0} still exists because that run failed, a later run may delete it with its data.\n  \
                 next step: if you revert the program to return to {0}, also {1}.",
                original.id,
                advice::import_step(None, &original.id, "")
            )
        };
        let warnings = earlier.iter().filter(|original| entry.holds_data(&original.state)).map(warning).collect();
        if self.is_deployment() && !earlier.is_empty() {
            self.remember(&entry, None, Planned { predecessors: earlier, may_revert: true, ..Planned::default() });
        }
        warnings
    }

    fn is_here(self, resource_type: ResourceType, old: &Predecessor) -> bool {
        existence::is_global(resource_type.cfn_type()) || is_same(&old.region, self.region)
    }
}

fn reason(obstacle: Obstacle) -> &'static str {
    match obstacle {
        Obstacle::Unreadable => "reading it from AWS failed (a retry may help)",
        Obstacle::Unproven => "the provider cannot verify that it is the same resource",
        Obstacle::Changed => "its properties have changed since this stack last read them",
        Obstacle::Unclaimed => {
            "neither the provider's folder for local records (PULUMI_AWS_NATIVE_JOURNAL) nor the temporary folder is \
             writable"
        }
    }
}
