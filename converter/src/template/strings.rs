//! template/strings
