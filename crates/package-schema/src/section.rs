//! The index of one schema section, and the resolution of the token spellings that programs use.

use std::collections::{BTreeMap, HashMap};
use std::sync::{Arc, OnceLock};

use bytes::Bytes;
use regex_lite::Regex;
use serde::de::DeserializeOwned;
use serde_json::value::RawValue;

use crate::error::Error;
use crate::suggest::closest;

/// The resources, functions or types of a package, by token.
pub struct Section<T> {
    entries: BTreeMap<String, Entry<T>>,
    module_format: Option<Regex>,
    /// Built on the first lookup that is not an exact match.
    spellings: OnceLock<Spellings>,
}

struct Entry<T> {
    json: Bytes,
    parsed: OnceLock<Arc<T>>,
}

#[derive(Default)]
struct Spellings {
    /// Tokens by their spelling after `meta.moduleFormat`; `None` if that is ambiguous.
    normalized: HashMap<String, Option<String>>,
    lowercase: HashMap<String, String>,
}

impl<T: DeserializeOwned> Section<T> {
    /// Indexes `definitions`, which must borrow from `document`.
    pub(crate) fn new(
        document: &Bytes,
        definitions: BTreeMap<String, &RawValue>,
        module_format: Option<Regex>,
    ) -> Self {
        let entry = |raw: &RawValue| Entry { json: document.slice_ref(raw.get().as_bytes()), parsed: OnceLock::new() };
        let entries = definitions.into_iter().map(|(token, raw)| (token, entry(raw))).collect();
        Self { entries, module_format, spellings: OnceLock::new() }
    }

    /// Returns the canonical tokens in alphabetical order.
    pub fn tokens(&self) -> impl Iterator<Item = &str> {
        self.entries.keys().map(String::as_str)
    }

    /// Returns the definition of a canonical token, parsing it on first use.
    ///
    /// # Errors
    ///
    /// [`Error::Definition`] if the definition is malformed.
    pub fn get(&self, token: &str) -> Result<Option<Arc<T>>, Error> {
        let Some(entry) = self.entries.get(token) else { return Ok(None) };
        if let Some(parsed) = entry.parsed.get() {
            return Ok(Some(Arc::clone(parsed)));
        }
        let parsed = serde_json::from_slice(&entry.json)
            .map_err(|source| Error::Definition { token: token.to_owned(), source })?;
        Ok(Some(Arc::clone(entry.parsed.get_or_init(|| Arc::new(parsed)))))
    }

    /// Returns the canonical token for `package:module:Name` or `package:Name`.
    ///
    /// Case is ignored, and the module may omit its file part: `aws:s3:Bucket` finds `aws:s3/bucket:Bucket`.
    pub fn resolve(&self, written: &str) -> Option<&str> {
        let (package, module, name) = split_token(written)?;
        self.find(written)
            .or_else(|| self.find(&format!("{package}:{module}:{name}")))
            .or_else(|| self.find(&format!("{package}:{module}/{name}:{name}")))
    }

    /// Suggests a token for one that does not resolve: a similar one, or the same name in another module.
    ///
    /// The suggestion is not always canonical: its module may omit the file part.
    pub fn suggest(&self, written: &str) -> Option<&str> {
        let (package, module, name) = split_token(written)?;
        let spellings = self.spellings().normalized.iter().filter(|(_, token)| token.is_some());
        let same_name = |token: &&str| token.rsplit(':').next().is_some_and(|last| last.eq_ignore_ascii_case(name));
        closest(&format!("{package}:{module}:{name}"), self.tokens().chain(spellings.map(|(key, _)| key.as_str())))
            .or_else(|| self.tokens().find(same_name))
    }

    fn find(&self, spelling: &str) -> Option<&str> {
        if let Some((token, _)) = self.entries.get_key_value(spelling) {
            return Some(token);
        }
        let spellings = self.spellings();
        let normalized = spellings.normalized.get(spelling).and_then(Option::as_deref);
        normalized.or_else(|| spellings.lowercase.get(&spelling.to_lowercase()).map(String::as_str))
    }

    fn spellings(&self) -> &Spellings {
        self.spellings.get_or_init(|| {
            let mut spellings = Spellings::default();
            for token in self.entries.keys() {
                spellings.lowercase.entry(token.to_lowercase()).or_insert_with(|| token.clone());
                if let Some(normalized) = self.normalize(token) {
                    let entry = spellings.normalized.entry(normalized);
                    entry.and_modify(|ambiguous| *ambiguous = None).or_insert_with(|| Some(token.clone()));
                }
            }
            spellings
        })
    }

    fn normalize(&self, token: &str) -> Option<String> {
        let (package, module, name) = split_token(token)?;
        let module = self.module_format.as_ref()?.captures(module)?.get(1)?.as_str();
        Some(format!("{package}:{module}:{name}"))
    }
}

/// Splits a token into package, module and name. An omitted or empty module is `index`.
fn split_token(token: &str) -> Option<(&str, &str, &str)> {
    match token.split(':').collect::<Vec<_>>()[..] {
        [package, name] | [package, "", name] => Some((package, "index", name)),
        [package, module, name] => Some((package, module, name)),
        _ => None,
    }
}
