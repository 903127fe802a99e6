//! Turns metadata that is built at run time into the same views as generated metadata.

use std::collections::BTreeMap;
use std::sync::{Mutex, PoisonError};

use metadata::model;
use metadata::view::{Record, Resource};

use crate::model::requests::Failure;

/// Encoded metadata: the string pool and the words.
type Content = (&'static str, &'static [u32]);

/// Views need `'static` records. Each distinct record is leaked once, so repeated calls use no more memory.
static RECORDS: Mutex<BTreeMap<Content, &'static Record>> = Mutex::new(BTreeMap::new());

/// Returns the view of a model whose properties are sorted by name.
pub fn intern(model: &model::Resource) -> Result<Resource, Failure> {
    let encoded = metadata::encode(model).map_err(|error| Failure::invalid_argument(error.to_string()))?;
    let mut records = RECORDS.lock().unwrap_or_else(PoisonError::into_inner);
    let known: &BTreeMap<(&str, &[u32]), _> = &records;
    if let Some(record) = known.get(&(encoded.strings.as_str(), encoded.words.as_slice())) {
        return Ok(Resource::from(*record));
    }
    let record = encoded.leak();
    records.insert((record.strings(), record.words()), record);
    Ok(record.into())
}
