//! The emulator's state and its changes over time.
//!
//! [`core`], [`store`], [`lifecycle`] and [`injection`] depend on each other because they share one transaction.

pub(crate) mod bus;
pub(crate) mod core;
pub(crate) mod index_keys;
pub(crate) mod injection;
pub(crate) mod lifecycle;
pub(crate) mod log;
pub(crate) mod metrics;
pub(crate) mod persist;
pub(crate) mod shared_lists;
pub(crate) mod store;
