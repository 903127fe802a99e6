//! The message about changes that only a plain refresh accepts.

use std::collections::BTreeMap;

use value::{Map, Segment, Urn, Value};

use crate::diagnostics::commands::Pulumi;
use crate::diagnostics::redact::Secrets;
use crate::model::detector::is_credential;
use crate::state::entry::StateEntry;
use crate::state::omitted::Change;
use crate::state::reads::value_at;
use crate::state::stored::unaccepted::Unaccepted;
use crate::state::unlisted::HIDDEN;

/// The warning of a deployment that has seen such changes. The program and the entry show what is secret.
pub(in crate::operations) fn unaccepted(
    changes: &Unaccepted,
    urn: &Urn,
    program: &Map,
    entry: &StateEntry,
) -> Option<String> {
    (!changes.is_empty()).then(|| {
        format!(
            "AWS has changed values or items that the program lacks: {}.\n  \
             This run neither undoes nor accepts them, whatever its diff of outputs shows, so a drift job still fails.\n  \
             next step: undo them in AWS, set them in the program, or accept them with `{}`.{}",
            Vec::from_iter(changes.paths()).join(", "),
            Pulumi::for_step(urn).refresh_one(urn),
            former_values(&changes.values, program, entry)
        )
    })
}

/// An input or one of its properties, as a program would write it.
#[derive(Default)]
struct Line {
    value: Option<String>,
    members: BTreeMap<String, Line>,
}

impl Line {
    fn members(&self) -> Vec<String> {
        let text = |line: &Self| line.value.clone().unwrap_or_else(|| format!("{{ {} }}", line.members().join(", ")));
        self.members.iter().map(|(name, line)| format!("{name}: {}", text(line))).collect()
    }
}

fn former_values(changes: &[Change], program: &Map, entry: &StateEntry) -> String {
    let (known, secrets) = ([program, &entry.outputs], Secrets::of(entry.maps().chain([program])));
    let (mut inputs, mut unset) = (Line::default(), Vec::new());
    for change in changes {
        let path = change.path();
        let Some(former) = change.former() else {
            unset.push(path.to_string());
            continue;
        };

        // An earlier provider's outputs may lack the marks that the latest read has.
        let is_secret = former.contains_secret()
            || known.iter().any(|known| {
                known.get(change.name()).is_some_and(Value::is_secret)
                    || value_at(known, &path).is_some_and(Value::contains_secret)
            })
            || former.any(&|part| part.as_str().is_some_and(|text| is_credential("", text)));
        let json = value::json::to_json(&former).ok().filter(|_| !is_secret);
        let line = path.segments().iter().fold(&mut inputs, |line, step| match step {
            Segment::Key(name) => line.members.entry(name.clone()).or_default(),
            Segment::Index(_) => line,
        });
        line.value = Some(json.map_or_else(|| HIDDEN.to_owned(), |json| secrets.hide(json.to_string())));
    }

    let mut text = String::new();
    if !inputs.members.is_empty() {
        text += "\n  To restore the former values, add these inputs to the program:\n    ";
        text += &inputs.members().join("\n    ");
    }
    if !unset.is_empty() {
        text += &format!("\n  These had no value, so remove them in AWS: {}.", unset.join(", "));
    }
    text
}
