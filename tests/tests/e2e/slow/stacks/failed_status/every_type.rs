//! One stack has a resource of every type whose schema has an output with a failed value.

use std::collections::BTreeMap;

use lifecycle::model::convert::from_cfn;
use metadata::view::{Property, Resource, Type};
use serde_json::{Value as Json, json};

use super::super::{Stack, UP, program, urn};
use super::FAILED;

/// The outputs that describe something other than the resource.
const UNRELATED: [&str; 12] = [
    "apiportal:Portal publishStatus",
    "bedrock:RetrievalInstruction lastTransitionStatus",
    "invoicing:ProcurementPortalPreference einvoiceDeliveryPreferenceStatus",
    "invoicing:ProcurementPortalPreference purchaseOrderRetrievalPreferenceStatus",
    "iot:SoftwarePackageVersion sbomValidationStatus",
    "logs:ScheduledQuery lastExecutionStatus",
    "macie:Member relationshipStatus",
    "odb:AutonomousDatabase dataSafeStatus",
    "odb:AutonomousDatabase databaseManagementStatus",
    "odb:AutonomousDatabase operationsInsightsStatus",
    "rtbfabric:ResponderGateway certificateAssociationStatus",
    "securityagent:TargetDomain verificationStatus",
];

struct Subject {
    resource: Resource,
    /// Each output with a failed and a healthy value.
    statuses: Vec<(Property, &'static str, &'static str)>,
}

impl Subject {
    fn of(resource: Resource) -> Option<Self> {
        let status = |property: Property| {
            let Type::Enum(values) = property.ty() else { return None };
            let is_failed =
                |value: &&str| ["failed", "unsuccessful"].iter().any(|it| value.to_lowercase().contains(it));
            Some((property, values.iter().find(is_failed)?, values.iter().find(|value| !is_failed(value))?))
        };
        let statuses = Vec::from_iter(resource.properties().iter().filter(|it| !it.input()).filter_map(status));
        (!statuses.is_empty()).then_some(Self { resource, statuses })
    }

    fn token(&self) -> &'static str {
        self.resource.token().trim_start_matches("aws-native:")
    }

    fn is_unrelated(&self, output: Property) -> bool {
        UNRELATED.contains(&format!("{} {}", self.token(), output.name()).as_str())
    }

    fn has_own_status(&self) -> bool {
        self.statuses.iter().any(|(output, ..)| !self.is_unrelated(*output))
    }

    fn declare(&self, stack: &Stack) -> Json {
        let request = json!({"type": self.resource.cfn_type(), "size": "minimal"});
        let mut response = ureq::post(format!("{}/_emu/generate", stack.cloud.url())).send_json(request).unwrap();
        let generated: Json = response.body_mut().read_json().unwrap();
        let mut inputs = from_cfn(&generated["desiredState"], self.resource.properties()).unwrap();
        // A gateway of ECS is protected by default, which blocks any replacement.
        if self.token() == "ecs:Gateway" {
            inputs.insert("deletionProtection".to_owned(), false.into());
        }
        let properties = value::json::map_to_json(&inputs).unwrap().to_string().replace('$', "$$");
        json!({"type": self.resource.token(), "properties": properties.parse::<Json>().unwrap()})
    }

    /// An unrelated status is always failed.
    fn set_status(&self, stack: &Stack, is_failed: bool) {
        let patch = self.statuses.iter().map(|&(output, failed, healthy)| {
            let value = if is_failed || self.is_unrelated(output) { failed } else { healthy };
            json!({"op": "add", "path": format!("/{}", output.cfn_name()), "value": value})
        });
        let id = stack.ids(self.resource.cfn_type()).pop().unwrap_or_else(|| panic!("{}", self.token()));
        stack.cloud.drift(self.resource.cfn_type(), &id, &patch.collect()).unwrap();
    }
}

/// Short and in lowercase, which suits the generated names of every type.
fn name(index: usize) -> String {
    format!("r{index}")
}

/// Runs every step that can run, and returns the error of each resource by its name.
fn errors(stack: &Stack, resources: &Json, flags: &[&str]) -> BTreeMap<String, String> {
    stack.sandbox.write_program(&program(resources)).unwrap();
    let run = stack.sandbox.run(&[&UP[..], &["--continue-on-error", "--parallel=64"], flags].concat()).unwrap();
    let output = run.all();
    let sections = output.rsplit("Diagnostics:").next().unwrap().split("\n  aws-native:").skip(1);
    let named = sections.filter(|section| section.contains("error: ")).map(|section| {
        let name = section.split(['(', ')']).nth(1).unwrap();
        (name.to_owned(), section.to_owned())
    });
    let errors = BTreeMap::from_iter(named);
    assert_eq!(run.ok, errors.is_empty(), "{output}");
    errors
}

/// A stack in which every create has failed after its whole effect.
fn after_failed_creates(subjects: &[Subject], is_failed: bool) -> (Stack, Json) {
    let mut stack = Stack::new();
    stack.sandbox.set_env("PULUMI_EXPERIMENTAL", "true");
    stack.sandbox.set_env("PULUMI_SKIP_CHECKPOINTS", "true");
    let resources: Json = subjects.iter().enumerate().map(|(index, it)| (name(index), it.declare(&stack))).collect();
    stack.always("create", "*", json!({"fail": {"code": "NotStabilized", "left": "everything"}}));
    assert_eq!(errors(&stack, &resources, &[]).len(), subjects.len());
    stack.cloud.clear_rules().unwrap();
    subjects.iter().for_each(|subject| subject.set_status(&stack, is_failed));
    (stack, resources)
}

#[test]
fn failed_status_fails_the_next_run_until_its_step_and_a_healthy_one_does_not() {
    let subjects = Vec::from_iter(generated::resources().filter_map(Subject::of));
    assert!(subjects.len() > 200, "{}", subjects.len());

    let (stack, resources) = after_failed_creates(&subjects, false);
    assert_eq!(errors(&stack, &resources, &[]), BTreeMap::new());

    let (stack, mut resources) = after_failed_creates(&subjects, true);
    let mut advice = errors(&stack, &resources, &[]);
    let urns =
        Vec::from_iter(subjects.iter().enumerate().map(|(index, it)| (name(index), urn(it.token(), &name(index)))));
    for (subject, (name, urn)) in subjects.iter().zip(&urns) {
        let is_advised = |error: &String| error.contains(FAILED) && error.contains(&format!("up --replace '{urn}'"));
        assert_eq!(
            advice.get(name).map(is_advised),
            subject.has_own_status().then_some(true),
            "{:?}",
            advice.get(name)
        );
    }

    // The second attempt follows the advice for a replacement that has collided.
    for condition in ["set `deleteBeforeReplace` for one run", "Set `deleteBeforeReplace` if both cannot exist"] {
        for name in advice.iter().filter(|(_, error)| error.contains(condition)).map(|(name, _)| name) {
            resources[name]["options"] = json!({"deleteBeforeReplace": true});
        }
        let replaced = urns.iter().filter(|(name, _)| advice.contains_key(name));
        let flags = Vec::from_iter(replaced.flat_map(|(_, urn)| ["--replace", urn]));
        let remaining = errors(&stack, &resources, &flags);
        advice.retain(|name, _| remaining.contains_key(name));
    }
    assert_eq!(advice, BTreeMap::new());
    assert_eq!(errors(&stack, &resources, &["--refresh", "--expect-no-changes"]), BTreeMap::new());
    assert_eq!(stack.cloud.all_resources().unwrap().len(), subjects.len());
}
