//! Reduces a package schema to some services, for slim SDKs.

use std::collections::{BTreeMap, BTreeSet};

use serde_json::value::{RawValue, to_raw_value};

use super::tokens::{MODULES, module_of};

/// The sections of a package schema that are keyed by token.
const SECTIONS: [&str; 3] = ["resources", "functions", "types"];

/// Modules with the provider's settings, functions and shared types. A service refers only to these and to itself.
const SHARED_MODULES: [&str; 3] = ["cloudcontrol", "config", "index"];

type Entries<'a> = BTreeMap<&'a str, &'a RawValue>;

/// An error selecting services.
#[derive(Debug, thiserror::Error)]
pub enum SlimError {
    /// No module has this name.
    #[error("unknown service {name:?}; use the middle part of a token, such as `{similar}`")]
    UnknownService {
        /// The requested name.
        name: String,
        /// The closest module name.
        similar: String,
    },
    /// The input is not a package schema.
    #[error("invalid package schema: {0}")]
    Json(#[from] serde_json::Error),
}

/// Returns `schema` with only the shared modules and `services`, whose case is ignored. Entries are copied verbatim.
///
/// # Errors
///
/// See [`SlimError`].
pub fn select_services(schema: &[u8], services: &[String]) -> Result<Vec<u8>, SlimError> {
    let services: BTreeSet<String> = services.iter().map(|service| module_name(service)).collect();
    let mut package: BTreeMap<&str, Box<RawValue>> = serde_json::from_slice(schema)?;
    let mut modules = BTreeSet::new();
    for (_, section) in package.iter_mut().filter(|(key, _)| SECTIONS.contains(key)) {
        let mut entries: Entries<'_> = serde_json::from_str(section.get())?;
        modules.extend(entries.keys().map(|token| module_of(token).to_owned()));
        entries.retain(|token, _| services.contains(module_of(token)) || SHARED_MODULES.contains(&module_of(token)));
        *section = to_raw_value(&entries)?;
    }
    if let Some(name) = services.difference(&modules).next() {
        let similar = modules.iter().min_by_key(|module| strsim::damerau_levenshtein(name, module));
        return Err(SlimError::UnknownService { name: name.clone(), similar: similar.cloned().unwrap_or_default() });
    }
    Ok(serde_json::to_vec(&package)?)
}

/// Also accepts AWS's name of a renamed service, such as `Config`.
fn module_name(service: &str) -> String {
    let service = service.trim();
    let renamed = MODULES.iter().find(|(name, ..)| name.eq_ignore_ascii_case(service));
    renamed.map_or(service, |(_, module, _)| module).to_lowercase()
}
