//! The marks in the engine's copy of the inputs.
//!
//! A program that changes nothing causes no update, so the outputs cannot learn that it has run. But the engine then
//! stores the result of its Check in place of the old inputs.

use value::{Map, Value};

use super::keys::{LISTED, UNCLAIMED};

const WITHOUT_SECRETS: &str = "withoutSecrets";

#[derive(Clone, Copy, Default)]
pub struct InputMarks {
    /// Set if the inputs come from an import, and not yet from a program.
    pub import: Option<ImportMark>,
    /// Set if a program has listed the items of the shared lists. It is their number, which a later copy would change.
    pub listed: Option<usize>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum ImportMark {
    Whole,
    /// Only the checkpoint has the secrets, which `pulumi import` would print.
    WithoutSecrets,
}

impl InputMarks {
    /// Removes the marks from the inputs that the engine sends.
    pub fn take(inputs: &mut Map) -> Self {
        let import = inputs.remove(UNCLAIMED).map(|mark| match mark.as_str() {
            Some(WITHOUT_SECRETS) => ImportMark::WithoutSecrets,
            _ => ImportMark::Whole,
        });
        let listed = inputs.extract_if(.., |key, _| key.starts_with(LISTED)).next();
        Self { import, listed: listed.and_then(|(key, _)| key.strip_prefix(LISTED)?.parse().ok()) }
    }

    pub fn put(self, inputs: &mut Map) {
        inputs.extend(self.import.map(|mark| match mark {
            ImportMark::Whole => (UNCLAIMED.to_owned(), true.into()),
            ImportMark::WithoutSecrets => (UNCLAIMED.to_owned(), WITHOUT_SECRETS.into()),
        }));
        // The engine's comparison of inputs takes a null for absent. After a switch back, any other value would make the
        // Go provider update the resource, which removes the items of separate resources.
        inputs.extend(self.listed.map(|count| (format!("{LISTED}{count}"), Value::Null)));
    }
}
