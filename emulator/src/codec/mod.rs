//! Parsing and formatting of text, JSON, YAML and timestamps.

pub(crate) mod date;
pub(crate) mod json;
pub(crate) mod text;
pub(crate) mod typed;
pub(crate) mod yaml;
