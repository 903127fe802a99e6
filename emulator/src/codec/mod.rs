//! Parsing and formatting of JSON, YAML and timestamps.

pub(crate) mod date;
pub(crate) mod json;
pub(crate) mod typed;
pub(crate) mod yaml;
