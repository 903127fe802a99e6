//! A local AWS Cloud Control, driven by the resource schemas.
//!
//! ```no_run
//! # async fn example() -> Result<(), emulator::EmulatorError> {
//! let emulator = emulator::Emulator::builder().seed(7).start().await?;
//! // AWS_ENDPOINT_URL, any credentials:
//! let endpoint = emulator.url();
//! # Ok(())
//! # }
//! ```
//!
//! A module imports only from modules listed before it.
//!
//! | layer | purpose |
//! |---|---|
//! | `clock`, `entropy`, `error`, `codec` | time, seeded random values, start-up errors, JSON, YAML and dates |
//! | `api` | the Cloud Control API model: operations, request members, error codes |
//! | `schema` | resource types: loading, validation, property transforms |
//! | `faults` | definitions of fault rules |
//! | `config` | options, switches, profiles and per-service data |
//! | `model` | pure functions on resource models: identifiers, patches, defaults, generated values |
//! | `engine` | state, transactions, persistence, the request lifecycle, fault injection |
//! | `wire` | HTTP bodies, responses, callers and signatures |
//! | `operations`, `services`, `admin` | Cloud Control, the companion services, the admin API |
//! | `server`, `fuzz` | listeners and routing; fuzz targets |
//! | `cli` | the command line, part of the binary only |
//!
//! Type-specific Cloud Control behavior is data in `data/`, where each entry states its reason.

mod admin;
mod api;
mod clock;
mod codec;
mod config;
mod engine;
mod entropy;
mod error;
pub mod faults;
pub mod fuzz;
mod model;
mod operations;
mod schema;
mod server;
mod services;
mod wire;

pub use admin::{
    Admin, AdminError, CallView, Check, Drifted, Drive, Imported, Place, RequestView, ResourceView, RuleView, Which,
    WhichCalls, WhichRequests,
};
pub use api::error::{ApiError, Code};
pub use api::handler_error::HandlerErrorCode;
pub use clock::Clock;
pub use config::function_rule::{CfnResponse, CfnStatus, FunctionAction, FunctionError, FunctionRule};
pub use config::json_schemas::json_schemas;
pub use config::service_data::file::Latencies;
pub use config::{
    AdminAccess, Auth, Coerce, Conditional, Credential, Credentials, Defaults, Denial, Detail, Durability, FirstStatus,
    LogLimit, Nulls, OnReadOnly, Options, Profile, ProfileError, References, RetryAfter, SWITCHES, Switch, Switches,
    Throttle, TlsFiles, Told, Unprovisionable,
};
pub use engine::bus::{Change, Subscription, What};
pub use engine::store::Cause;
pub use engine::store::token::Token;
pub use error::{EmulatorError, SchemaReport};
pub use faults::action::Class;
pub use faults::{Action, Glob, Operations, Per, Rule, RuleId, Selector, Span};
pub use model::synthesize::sample::Size;
pub use schema::library::SchemaSource;
pub use schema::report::{TypeReport, check_schemas};
pub use server::{Emulator, EmulatorBuilder};
