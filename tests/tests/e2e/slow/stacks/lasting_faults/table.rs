//! Every call of a step fails for good in every way. The program is reverted, and an unrelated resource is edited.
//!
//! `LASTING_FAULTS=all` runs the whole table instead of a sample.

use serde_json::{Value as Json, json};

use super::super::{FUNCTION, Stack, UP, function, program, resource, with_options};
use super::beside;

/// Has no common factor with the number of faults or subjects, so that a sample has each.
const SAMPLE_INTERVAL: usize = 11;
const STORE: &str = "AWS::Omics::AnnotationStore";
const ROLE: &str = "arn:aws:iam::123456789012:role/service";

#[derive(Debug, Clone, Copy, PartialEq)]
enum Step {
    Create,
    Update,
    Delete,
}

#[derive(Debug, Clone, Copy, PartialEq)]
enum Call {
    Write,
    Read,
    /// Only the read before the write succeeds.
    ReadAfterWrite,
    Status,
}

#[derive(Debug, Clone, Copy, PartialEq)]
enum Fault {
    DeniedByCloudControl,
    DeniedByService,
    Refused,
    AfterEffect,
    NeverEnds,
    /// The write fails, and leaves the resource with every input and a failed status.
    FailedStatus,
}

/// Each is a function, whose code is write-only. A function has no status, so a store stands in for that fault.
#[derive(Debug, Clone, Copy, PartialEq)]
enum Subject {
    Named,
    AutoNamed,
    Extension,
    /// Someone else has its name.
    Taken,
}

#[derive(Debug, Clone, Copy)]
struct Case {
    step: Step,
    call: Call,
    fault: Fault,
    subject: Subject,
}

fn cases() -> Vec<Case> {
    use Fault::{AfterEffect, DeniedByCloudControl, DeniedByService, FailedStatus, NeverEnds, Refused};
    let all_steps = [Step::Create, Step::Update, Step::Delete];
    let rows: [(Call, &[Step], &[Fault]); 5] = [
        (Call::Write, &all_steps, &[DeniedByCloudControl, DeniedByService, Refused, AfterEffect, NeverEnds]),
        (Call::Read, &[Step::Create, Step::Update], &[DeniedByService, Refused, NeverEnds]),
        (Call::ReadAfterWrite, &[Step::Update], &[DeniedByCloudControl, Refused, NeverEnds]),
        (Call::Status, &all_steps, &[DeniedByCloudControl, Refused, NeverEnds]),
        (Call::Write, &[Step::Create, Step::Update], &[FailedStatus]),
    ];

    let mut cases = Vec::new();
    for (call, steps, faults) in rows {
        for (&step, &fault) in steps.iter().flat_map(|step| faults.iter().map(move |fault| (step, fault))) {
            let subjects = [Subject::Named, Subject::AutoNamed, Subject::Extension].into_iter();
            let subjects = subjects.chain((step == Step::Create).then_some(Subject::Taken));
            cases.extend(subjects.map(|subject| Case { step, call, fault, subject }));
        }
    }
    cases
}

/// The values that tell the versions of a resource apart.
const VERSIONS: [(&str, u32); 3] = [("old", 256), ("new", 512), ("theirs", 128)];

fn memory(version: &str) -> u32 {
    VERSIONS.iter().find(|(name, _)| *name == version).unwrap().1
}

impl Case {
    fn type_name(self) -> &'static str {
        if self.fault == Fault::FailedStatus { STORE } else { FUNCTION }
    }

    fn model(self, version: &str) -> Json {
        if self.type_name() == STORE {
            return json!({"Name": "worker", "StoreFormat": "VCF", "Description": version});
        }
        json!({
            "FunctionName": "worker", "Role": ROLE, "Runtime": "python3.13", "Handler": "index.handler",
            "Code": {"ZipFile": version}, "MemorySize": memory(version),
        })
    }

    /// The version of each resource in AWS.
    fn versions(self, stack: &Stack) -> Vec<&'static str> {
        let version = |found: &Json| {
            let agrees = |version: &&str| {
                let model = self.model(version);
                ["/Code/ZipFile", "/MemorySize", "/Description"]
                    .iter()
                    .all(|path| model.pointer(path).is_none_or(|value| found.pointer(path) == Some(value)))
            };
            VERSIONS.iter().map(|(name, _)| *name).find(agrees).unwrap_or("mixed")
        };
        stack.whole_models(self.type_name()).iter().map(version).collect()
    }

    fn declare(self, version: &str) -> Json {
        let (mut declared, name) = if self.type_name() == STORE {
            (resource("omics:AnnotationStore", json!({"storeFormat": "VCF", "description": version})), "name")
        } else {
            let mut function = function(json!({"memorySize": memory(version)}));
            function["properties"]["code"]["zipFile"] = version.into();
            (function, "functionName")
        };
        match self.subject {
            Subject::Named | Subject::Taken => declared["properties"][name] = "worker".into(),
            Subject::AutoNamed => {}
            Subject::Extension => {
                let inputs =
                    json!({"type": self.type_name(), "properties": self.model(version), "writeOnly": ["Code.ZipFile"]});
                declared = resource("index:ExtensionResource", inputs);
            }
        }

        if self.fault != Fault::NeverEnds && self.call != Call::Status {
            return declared;
        }
        with_options(
            declared,
            json!({"customTimeouts": {"create": "8s", "read": "8s", "update": "8s", "delete": "8s"}}),
        )
    }

    fn inject(self, stack: &Stack) {
        let mut when = match self.call {
            Call::Write => json!({"operation": format!("{:?}", self.step).to_lowercase()}),
            Call::Read => json!({"operation": "read"}),
            Call::ReadAfterWrite => json!({"operation": "read", "after": 1}),
            Call::Status => json!({"operation": "poll"}),
        };
        when["type"] = self.type_name().into();
        let then = match (self.fault, self.call) {
            (Fault::DeniedByCloudControl, _) => json!({"error": {"code": "AccessDeniedException"}}),
            (Fault::DeniedByService, _) => json!({"fail": {"code": "AccessDenied"}}),
            (Fault::Refused, Call::Status) => json!({"error": {"code": "ValidationException"}}),
            (Fault::Refused, _) => json!({"fail": {"code": "InvalidRequest"}}),
            (Fault::AfterEffect, _) => json!({"fail": {"code": "GeneralServiceException", "left": "everything"}}),
            (Fault::FailedStatus, _) => {
                let left = json!({"part": {"fraction": 1, "status": "FAILED"}});
                json!({"fail": {"code": "GeneralServiceException", "left": left}})
            }
            (Fault::NeverEnds, Call::Write) => json!({"stuck": {}}),
            (Fault::NeverEnds, _) => json!({"hang": {}}),
        };
        stack.cloud.rule(&json!({"when": when, "then": then})).unwrap();
        stack.refuse_cancellation();
    }

    fn check(self) {
        let original = (self.step != Step::Create).then(|| self.declare("old"));
        let changed = (self.step != Step::Delete).then(|| self.declare("new"));
        let stack = Stack::deployed(&beside(original.clone(), 7));
        if self.subject == Subject::Taken {
            stack.cloud.create_resource("eu-west-1", self.type_name(), &self.model("theirs")).unwrap();
        }

        self.inject(&stack);
        stack.sandbox.write_program(&program(&beside(changed, 7))).unwrap();
        let failed = stack.sandbox.run(&UP).unwrap();
        // A delete has succeeded once a read shows that the resource is gone.
        let may_succeed = self.step == Step::Delete && stack.ids(FUNCTION).is_empty();
        assert!(!failed.ok || may_succeed, "{}", failed.all());
        let is_recorded = stack.sandbox.state().unwrap().len() == 3;

        if self.fault == Fault::FailedStatus {
            let retry = stack.sandbox.run(&UP).unwrap();
            let is_named = retry.all().contains("AWS reports this resource as failed");
            let is_resent = retry.all().contains("operation UPDATE failed");
            let is_update = self.step == Step::Update;
            assert!(!retry.ok && [is_named, is_resent] == [is_recorded && !is_update, is_update], "{}", retry.all());
        }

        let reverted = beside(original.clone(), 14);
        let revert = stack.deploy_past_the_fault(&reverted);
        assert_eq!(stack.retention(), 14, "{}", revert.all());
        if revert.ok && self.step == Step::Update {
            assert_eq!(self.versions(&stack), ["old"], "the revert succeeded:\n{}", revert.all());
        }

        stack.end_faults();
        let healed = stack.up(&reverted, if self.step == Step::Delete { &["--refresh"] } else { &[] });
        let log = format!("{}\n{}\n{healed}", failed.all(), revert.all());
        let is_reported = !is_recorded && failed.all().contains("it is not added to the state");
        match self.subject {
            Subject::Taken => assert!(!is_recorded && self.versions(&stack) == ["theirs"], "{log}"),
            _ if original.is_some() => assert_eq!(self.versions(&stack), ["old"], "{log}"),
            // Without a schema, no read before the create can prove whose the name is.
            Subject::Extension if is_reported => assert_eq!(self.versions(&stack), ["new"], "{log}"),
            _ => assert!(self.versions(&stack).is_empty(), "{log}"),
        }
        stack.run(&reverted, &["preview", "--refresh", "--expect-no-changes"], true);
    }
}

#[test]
#[allow(clippy::disallowed_methods, reason = "the environment selects the cases")]
fn no_lasting_fault_holds_the_stack_or_outlives_its_end() {
    let cases = match std::env::var("LASTING_FAULTS") {
        Ok(only) => Vec::from_iter(cases().into_iter().filter(|it| only == "all" || format!("{it:?}").contains(&only))),
        Err(_) => Vec::from_iter(cases().into_iter().step_by(SAMPLE_INTERVAL)),
    };
    assert!(!cases.is_empty(), "LASTING_FAULTS is neither `all` nor part of a case");

    // The cases mostly wait.
    let mut failures: Vec<&Case> = Vec::new();
    for group in cases.chunks(3) {
        let start = |&case: &Case| std::thread::Builder::new().name(format!("{case:?}")).spawn(move || case.check());
        let threads = Vec::from_iter(group.iter().map(start));
        failures.extend(threads.into_iter().zip(group).filter_map(|(it, case)| it.unwrap().join().err().map(|_| case)));
    }
    assert!(failures.is_empty(), "{} of {} cases failed: {failures:?}", failures.len(), cases.len());
}
