//! template/functions
