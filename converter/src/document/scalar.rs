//! document/scalar
