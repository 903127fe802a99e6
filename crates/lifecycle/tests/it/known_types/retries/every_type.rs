//! A failed change, addition and removal of the inputs of every type whose schema has a failed status.
#![allow(clippy::print_stdout, reason = "prints counts")]

use std::collections::BTreeSet;

use lifecycle::model::Object;
use lifecycle::model::convert::to_cfn;
use metadata::view::{Operation, Property, Resource, Type};
use serde_json::{Value as Json, json};
use value::{Map, Value};

use super::STAYS_FAILED;
use crate::support::deployment::Deployment;
use crate::support::fake_cloud::{FakeCloud, Outcome, Script};
use crate::support::record::Record;
use crate::support::samples::samples_of;

fn table(text: &str) -> Json {
    serde_saphyr::from_str(text).unwrap()
}

/// A type with its own status.
struct Subject {
    resource: Resource,
    /// The outputs of a failed and of a healthy resource.
    failed: Json,
    healthy: Json,
    actions: Vec<Action>,
}

/// An input that acts when it is resent.
struct Action {
    pointer: String,
    /// The pointers of the inputs whose edit needs it.
    needed_by: Vec<String>,
    /// Whether it must go with any other write-only value.
    is_tags_only: bool,
}

/// The state and the model between two runs.
#[derive(Clone)]
struct Scene {
    record: Record,
    model: Json,
}

/// What one run has sent and logged.
#[derive(Debug)]
struct Run {
    is_sent: bool,
    operations: Vec<Json>,
    warnings: String,
    is_ok: bool,
}

fn subjects() -> Vec<Subject> {
    let writes = table(include_str!("../../../../../../cf-schemas/semantics/writes.yaml"));
    let updates = table(include_str!("../../../../../../cf-schemas/semantics/updates.yaml"));
    let pointers = |paths: &Json| {
        Vec::from_iter(paths.as_array().into_iter().flatten().map(|path| format!("/{}", path.as_str().unwrap())))
    };

    let subject = |resource: Resource| {
        resource.handler(Operation::Update)?;
        let rows = ["not-resent", "actions"].into_iter().flat_map(|name| updates[name].as_array().unwrap());
        let is_unconditional = |row: &&Json| row["if-ignored"].is_null() && row["when"].is_null();
        let mut actions = Vec::new();
        for row in rows.filter(|row| row["type"] == resource.cfn_type()).filter(is_unconditional) {
            actions.extend(pointers(&row["paths"]).into_iter().map(|pointer| Action {
                pointer,
                needed_by: pointers(&row["unless-changed"]),
                is_tags_only: row["tags-only"] == true,
            }));
        }

        let unrelated = writes["unrelated-statuses"][resource.cfn_type()].as_array().cloned().unwrap_or_default();
        let is_own =
            |it: &Property| !it.input() && !it.name().starts_with("last") && !unrelated.contains(&it.name().into());
        let is_failed = |value: &&str| ["failed", "unsuccessful"].iter().any(|it| value.to_lowercase().contains(it));
        let (failed, healthy) = resource.properties().iter().filter(is_own).find_map(|output| {
            let name = output.cfn_name();
            let (failed, healthy) = match output.ty() {
                Type::Enum(values) => {
                    (values.iter().filter(is_failed).max()?, values.iter().find(|it| !is_failed(it))?)
                }
                // Few types with actions list their statuses.
                Type::String if !actions.is_empty() && (name.ends_with("Status") || name.ends_with("State")) => {
                    ("failed", "ok")
                }
                _ => return None,
            };
            Some((json!({name: failed}), json!({name: healthy})))
        })?;
        Some(Subject { resource, failed, healthy, actions })
    };
    generated::resources().filter_map(subject).collect()
}

/// Changes the last scalar of a value.
fn edit(value: &mut Value) -> bool {
    match value {
        Value::String(text) => text.push('2'),
        Value::Number(number) => *number -= 1.0,
        Value::Bool(flag) => *flag = !*flag,
        Value::Array(items) => return items.iter_mut().rev().any(edit),
        Value::Object(members) => return members.values_mut().rev().any(edit),
        _ => return false,
    }
    true
}

fn overlap(one: &str, other: &str) -> bool {
    one.split('/').zip(other.split('/')).all(|(one, other)| one == other)
}

impl Run {
    fn touches(&self, pointer: &str) -> bool {
        self.operations.iter().any(|operation| overlap(operation["path"].as_str().unwrap(), pointer))
    }
}

impl Subject {
    /// Updates the resource, whose outputs first become `outputs`. `failure` has those that a failing update leaves.
    async fn run(&self, scene: &mut Scene, outputs: &Json, inputs: &Map, failure: Option<&Json>) -> Run {
        json_patch::merge(&mut scene.model, outputs);
        let cloud = FakeCloud::from(Script {
            model: Some(scene.model.clone()),
            resource: Some(self.resource),
            outcome: if failure.is_some() { Outcome::FailsAfterEffect } else { Outcome::Succeeds },
            made_by_update: failure.cloned(),
            ..Script::default()
        });
        let is_ok = scene.record.update_past_kept_values(inputs, &cloud).await.is_ok();
        scene.model = cloud.model();
        let operations = cloud.patches().iter().flat_map(|patch| patch.as_array().unwrap().clone()).collect();
        Run {
            is_sent: !cloud.requests().is_empty(),
            operations,
            warnings: cloud.with(|script| script.warnings.join("\n")),
            is_ok,
        }
    }

    /// Returns the broken rules, or `None` if the edit causes no update in place.
    async fn examine(&self, input: Property, old: &Map, new: &Map) -> Option<Vec<String>> {
        let mut record =
            Record::clone(&Deployment::undeployed(self.resource.token().trim_start_matches("aws-native:")));
        let cloud = FakeCloud::from(Script {
            resource: Some(self.resource),
            made: Some(self.healthy.clone()),
            ..Script::default()
        });
        to_cfn(new, Object::of(self.resource)).ok()?;
        record.create(old, &cloud).await.ok()?;
        let (mut scene, created) = (Scene { record, model: cloud.model() }, cloud.model());
        let first = self.run(&mut scene, &self.healthy, new, Some(&self.failed)).await;
        if first.operations.is_empty() {
            return None;
        }

        let pointer = format!("/{}", input.cfn_name());
        let is_hidden = self.resource.write_only().iter().any(|path| overlap(path, input.name()));
        let mut broken = Vec::new();
        let mut check = |holds: bool, rule: &str, run: &Run| {
            broken.extend(
                (!holds).then(|| format!("{} {pointer}: {rule}: {:.600}", self.resource.token(), format!("{run:?}"))),
            );
        };

        // Only an update that no read can confirm is sent twice.
        let recovered = self.run(&mut scene.clone(), &self.healthy, new, None).await;
        check(is_hidden || !recovered.is_sent, "a recovered resource is not updated", &recovered);
        check(recovered.is_ok && !recovered.warnings.contains(STAYS_FAILED), "a recovery is quiet", &recovered);

        // The second retry follows one whose failure has changed the status again.
        let mut retried = scene.clone();
        for failure in [Some(&self.healthy), None] {
            let run = self.run(&mut retried, &self.failed, new, failure).await;
            // Neither a removal nor an empty object has a value to restate.
            let has_value = |it: &Json| it["op"] != "remove" && it["value"] != json!({});
            let mut edits = first.operations.iter().filter(|it| overlap(it["path"].as_str().unwrap(), &pointer));
            let is_repeatable = edits.any(has_value) && new.contains_key(input.name());
            let is_sent = if is_repeatable { run.touches(&pointer) } else { run.is_sent };
            check(is_sent && run.is_ok == failure.is_none(), "the edit is sent again", &run);
            check(run.warnings.contains(STAYS_FAILED) == run.is_ok, "a success quotes the status", &run);
            let is_action = |path: &Json| self.actions.iter().any(|it| overlap(&it.pointer, path.as_str().unwrap()));
            let sends_write_only = run.operations.iter().any(|it| it["op"] == "add" && !is_action(&it["path"]));
            for action in &self.actions {
                let is_edit = action.needed_by.iter().chain([&action.pointer]).any(|path| overlap(path, &pointer));
                // After a failed edit of a write-only input, all such inputs are restored, whatever the status is.
                let is_needed = recovered.touches(&action.pointer) || (action.is_tags_only && sends_write_only);
                check(
                    is_edit || is_needed || !run.touches(&action.pointer),
                    &format!("{} stays", action.pointer),
                    &run,
                );
            }
        }
        assert!(!retried.record.state.contains_key("__pending"), "{} {pointer}", self.resource.token());

        // The status makes no difference to a revert, whether AWS has stored the edit or not.
        for model in [scene.model.clone(), created] {
            let scene = Scene { model, ..scene.clone() };
            let usual = self.run(&mut scene.clone(), &self.healthy, old, None).await;
            let revert = self.run(&mut scene.clone(), &self.failed, old, None).await;
            check(
                (revert.is_sent, &revert.operations, revert.is_ok) == (usual.is_sent, &usual.operations, usual.is_ok),
                "a revert is as usual",
                &revert,
            );
        }
        Some(broken)
    }
}

/// Tries each kind of edit on up to `limit` inputs of a type.
async fn sweep(limit: usize) {
    let (subjects, mut tested) = (subjects(), BTreeSet::new());
    let (mut edits, mut broken) = (0, Vec::new());
    for subject in &subjects {
        let full = samples_of(subject.resource, |property| property.input()).next().unwrap();
        let mut counts = [0; 3];
        for input in subject.resource.properties().iter().filter(|input| full.contains_key(input.name())) {
            let (mut changed, mut lacking) = (full.clone(), full.clone());
            edit(changed.get_mut(input.name()).unwrap());
            lacking.remove(input.name());
            let kinds = [(&full, &changed), (&lacking, &full), (&full, &lacking)];
            for ((old, new), count) in kinds.into_iter().zip(&mut counts).take(if input.required() { 1 } else { 3 }) {
                if *count < limit
                    && let Some(found) = subject.examine(input, old, new).await
                {
                    (*count, edits) = (*count + 1, edits + 1);
                    tested.insert(subject.resource.token());
                    broken.extend(found);
                }
            }
        }
    }

    let untested = Vec::from_iter(subjects.iter().map(|it| it.resource.token()).filter(|it| !tested.contains(it)));
    let acting = subjects.iter().filter(|it| !it.actions.is_empty()).count();
    let summary = format!("{edits} edits of {} types, {acting} with actions; no edit of {untested:?}", tested.len());
    assert!(broken.is_empty(), "{summary}\n{}", broken.join("\n"));
    assert!(tested.len() > 190 && acting > 3, "{summary}");
    println!("{summary}");
}

#[tokio::test]
async fn failed_edit_of_each_kind_is_sent_again() {
    sweep(1).await;
}

mod slow {
    #[tokio::test]
    async fn failed_edit_of_every_input_is_sent_again() {
        super::sweep(usize::MAX).await;
    }
}
