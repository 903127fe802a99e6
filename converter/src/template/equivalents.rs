//! template/equivalents
