//! End-to-end scenarios and benchmarks, shared by the tests and the binaries in `bin/`.

pub mod bench;
pub mod chaos;
pub mod comparison;
pub mod convert;
pub mod demo;
pub mod discover;
pub mod fuzz;
pub mod histories;
pub mod interop;
pub mod kills;
pub mod live;
pub mod load;
pub mod matrix;
mod models;
pub mod package;
mod refusal;
pub mod scale;
pub mod soak;
pub mod stacks;
