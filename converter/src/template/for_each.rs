//! template/for_each
