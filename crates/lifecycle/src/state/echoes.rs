//! Marks the outputs that repeat a secret write-only input under another name.
//!
//! For example, a state machine's `definitionString` reads back with its `definitionSubstitutions` filled in. The pairs
//! are data, because a search for the secret's text would also mark every ARN if a secret map has the region.
//!
//! Names match regardless of case, so the pairs apply to an `ExtensionResource` too.

use std::collections::BTreeSet;

use value::{Map, Value};

use super::outline::Outline;
use super::secrets::wrap;
use crate::diagnostics::redact;
use crate::model::writes;

/// Marks the values in `live` that repeat a secret of `inputs`.
pub(crate) fn mark(cfn_type: &str, inputs: &Map, live: &mut Map) {
    mark_if(cfn_type, |input| named(inputs, input).is_some_and(Value::contains_secret), live);
}

/// [`mark`] for a request of which only the outline is known.
pub(super) fn mark_sent(cfn_type: &str, sent: &Outline, live: &mut Map) {
    mark_if(cfn_type, |input| sent.secret_names().any(|name| name.eq_ignore_ascii_case(input)), live);
}

/// [`mark`] for state from an earlier provider, whose refresh may also have copied the plain output to the inputs.
pub(super) fn mark_stored(cfn_type: &str, inputs: &mut Map, outputs: &mut Map) {
    for (input, output) in writes::echoes(cfn_type) {
        let Some((source, read)) = named(inputs, input).zip(named(outputs, output)) else { continue };
        if read.is_secret() || named(inputs, output) != Some(read) {
            continue;
        }

        // A template without placeholders equals its read too, and marking it would differ from the program.
        let mut secrets = BTreeSet::new();
        redact::collect(source, false, &mut secrets);
        if read.any(&|part| part.as_str().is_some_and(|text| secrets.iter().any(|secret| text.contains(secret)))) {
            wrap_named(inputs, output);
        }
    }
    mark(cfn_type, inputs, outputs);
}

fn mark_if(cfn_type: &str, has_secret: impl Fn(&str) -> bool, live: &mut Map) {
    for (_, output) in writes::echoes(cfn_type).filter(|(input, _)| has_secret(input)) {
        wrap_named(live, output);
    }
}

fn named<'a>(properties: &'a Map, name: &str) -> Option<&'a Value> {
    properties.iter().find(|(key, _)| key.eq_ignore_ascii_case(name)).map(|(_, value)| value)
}

fn wrap_named(properties: &mut Map, name: &str) {
    for (key, value) in properties {
        if key.eq_ignore_ascii_case(name) && !value.is_null() && !value.is_unknown() {
            wrap(value);
        }
    }
}
