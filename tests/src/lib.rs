//! End-to-end test support, the demo and the benchmarks. Each crate tests its own behavior; this one combines them.
//!
//! | Module | Purpose |
//! |---|---|
//! | `harness` | starts and drives the Pulumi CLI, the provider, the emulator and stubs |
//! | `checks` | static checks of sources and traceability tables |
//! | `scenarios` | demos, benchmarks, fuzz targets and long-running tests, such as the lifecycle matrix |

pub mod checks;
pub mod harness;
pub mod scenarios;
