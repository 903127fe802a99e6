//! Parsing and formatting of JSON, YAML and timestamps.

pub(crate) mod date;
pub(crate) mod hex;
pub(crate) mod json;
pub(crate) mod yaml;
