//! Tests what a row claims about AWS.
//!
//! A probe first creates a resource through the provider, which shows that the model is valid. It then calls Cloud
//! Control directly, because the provider believes the row. A rejected update counts only if a control update succeeds.

mod creates;
mod names;
mod unsupported;
mod updates;

use anyhow::{Context, Result};
use serde_json::Value as Json;

use super::cases::{Model, overlaid};
use super::rows::Row;
use super::subject::Subject;
use crate::scenarios::matrix::engine::State;
use crate::scenarios::matrix::testbed::Testbed as _;

/// The result of a probe, with what was observed.
pub enum Verdict {
    Confirmed(String),
    Contradicted(String),
    Untested(String),
}

/// A resource that exists for one probe.
struct Probe<'a> {
    subject: &'a Subject<'a>,
    row: &'a Row,
    id: String,
    /// The model that was sent.
    desired: Model,
    /// The model that AWS returned for it.
    live: Json,
}

/// Leaves its resources in the ledger.
pub fn test(subject: &Subject<'_>, row: &Row) -> Verdict {
    let untested = |error: anyhow::Error| Verdict::Untested(format!("{error:#}"));
    if let Some(model) = subject.case.unsupported.get(&row.type_name) {
        return unsupported::create(subject, &row.type_name, model).unwrap_or_else(untested);
    }
    let experiment: fn(&Probe<'_>) -> Result<Verdict> = match row.section.as_str() {
        "name-limits" => names::limits,
        "names" => names::pattern,
        "overwriting" => creates::overwriting,
        "adjusted" => creates::adjusted,
        "extended" => creates::extended,
        "excluded" | "rejected-empty" => updates::must_be_removed,
        "not-resent" => updates::not_resent,
        "resent" => updates::resent,
        "unchangeable" => updates::unchangeable,
        _ => return Verdict::Untested("there is no probe for this section".to_owned()),
    };
    Probe::create(subject, row).and_then(|probe| experiment(&probe)).unwrap_or_else(untested)
}

impl<'a> Probe<'a> {
    fn create(subject: &'a Subject<'a>, row: &'a Row) -> Result<Self> {
        let (case, engine) = (&subject.case, subject.engine());
        let model = overlaid(&case.inputs, case.triggers.get(&row.section).unwrap_or(&Model::new()));
        let state = subject.create(&engine, engine.check(&State::default(), &subject.inputs(&model)?, 1)?)?;
        let live = subject.runner.aws.get(subject.resource, &state.id)?.context("the new resource is not readable")?;
        Ok(Self { subject, row, desired: subject.desired(state.inputs.as_ref())?, id: state.id, live })
    }

    fn cfn_name(&self, sdk_name: &str) -> Result<&'static str> {
        let property = self.subject.resource.properties().get(sdk_name);
        Ok(property.with_context(|| format!("the type has no property {sdk_name}"))?.cfn_name())
    }
}

/// The JSON pointers of the values at a path of CloudFormation names, in which `*` is any list element.
fn pointers(model: &Json, path: &str) -> Vec<String> {
    let mut pointers = vec![String::new()];
    for segment in path.split('/') {
        let mut longer = Vec::new();
        for pointer in pointers {
            match model.pointer(&pointer) {
                Some(Json::Array(items)) if segment == "*" => {
                    longer.extend((0..items.len()).map(|index| format!("{pointer}/{index}")));
                }
                Some(Json::Object(fields)) if fields.contains_key(segment) => {
                    longer.push(format!("{pointer}/{segment}"))
                }
                _ => {}
            }
        }
        pointers = longer;
    }
    pointers
}

#[cfg(test)]
mod tests {
    #[test]
    fn wildcards_select_existing_values() {
        let model = serde_json::json!({"A": [{"B": 1}, {}, {"B": null}]});
        assert_eq!(super::pointers(&model, "A/*/B"), ["/A/0/B", "/A/2/B"]);
        assert!(super::pointers(&model, "C/*").is_empty());
    }
}
