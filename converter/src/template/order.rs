//! template/order
