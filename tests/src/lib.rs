//! End-to-end test support, the demo and the benchmarks. Each crate tests its own behavior; this one combines them.
//!
//! | Module | Purpose |
//! |---|---|
//! | `harness` | starts and drives the Pulumi CLI, the provider, the emulator and stubs |
//! | `checks` | static checks of sources and traceability tables |
//! | `scenarios` | the demo, benchmarks, fuzz targets, the lifecycle matrix, and chaos, kill, soak and migration tests |

// Internal. A plain `doc(hidden)` would also turn off the `missing_docs` lint.
#![cfg_attr(doc, doc(hidden))]

pub mod checks;
pub mod harness;
mod released;
pub mod scenarios;

#[doc(hidden)]
pub use released::*;
