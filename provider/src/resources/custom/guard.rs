//! The converter's import guard, which stands for nothing in AWS and only `pulumi import` can add to a stack.
//!
//! Its `data` lists the discovered resources that the import skipped, as `TOKEN::NAME`. They depend on the guard, so the
//! engine diffs it before it creates one that the user has restored to the program.

use std::collections::HashSet;
use std::sync::{Mutex, PoisonError};

use lifecycle::diagnostics::Pulumi;
use lifecycle::{Code, DiffRequest, Failure};
use value::{Urn, Value};

use crate::resources::inputs::field;

pub(super) const ID: &str = "import-guard";
/// The logical name of the guard of an adopted stack.
pub const ADOPTION_GUARD: &str = "importTheStackFirst";

/// The resources that one run must not create.
#[derive(Default)]
pub(crate) struct Unimported(Mutex<HashSet<String>>);

impl Unimported {
    /// Adds the list of a guard. Any other resource that has a Diff is in the stack, so it may be replaced.
    pub(crate) fn note(&self, diff: &DiffRequest) {
        let mut keys = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        if diff.id == ID && diff.urn.type_token() == super::TOKEN {
            let skipped = field(&diff.state.outputs, "data").and_then(|data| data.get("skipped")?.as_array());
            keys.extend(skipped.into_iter().flatten().filter_map(Value::as_str).map(str::to_owned));
        } else if !keys.is_empty() {
            keys.remove(&key(&diff.urn));
        }
    }

    pub(crate) fn check_create(&self, urn: &Urn) -> Result<(), Failure> {
        let keys = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        if keys.is_empty() || !keys.contains(&key(urn)) {
            return Ok(());
        }
        let message = format!(
            "this discovered resource was skipped by the import, so this run would create it again\n  next step: \
             {}; to create a new one, remove its `runPulumiImportFirst` guard from the program",
            import_step(urn)
        );
        Err(Failure::Refused { code: Code::FailedPrecondition, message })
    }
}

pub(super) fn import_step(urn: &Urn) -> String {
    let (source, rest) = match urn.name() {
        ADOPTION_GUARD => ("--stack <NAME>", "name of the CloudFormation stack"),
        _ => ("--discover", "filters of the conversion"),
    };
    format!("run `{}` with the {rest}", Pulumi::for_step(urn).import_converted(source))
}

fn key(urn: &Urn) -> String {
    format!("{}::{}", urn.type_token(), urn.name())
}
