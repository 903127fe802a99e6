//! An AWS Cloud Control emulator, driven by the resource schemas.
//!
//! ```no_run
//! # async fn example() -> Result<(), emulator::EmulatorError> {
//! let emulator = emulator::Emulator::builder().seed(7).start().await?;
//! // Use this as AWS_ENDPOINT_URL, with any credentials.
//! let endpoint = emulator.url();
//! # Ok(())
//! # }
//! ```
//!
//! Except in tests, a module imports only from modules listed before it.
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
//! | `services`, `operations`, `admin` | the companion services, Cloud Control, the admin API |
//! | `server`, `fuzz` | listeners and routing; fuzz targets |
//! | `cli` | the command line, part of the binary only |
//!
//! Type-specific Cloud Control behavior is data in `data/`.
//!
//! Known gaps:
//!
//! - A `stuck` request keeps all later requests from expiring.
//! - With `role-switches-account`, a request that was made in another account cannot be polled.
//! - Random drift skips the handler rules, and `drift set` inserts at a list index instead of replacing.
//! - A `drop` rule whose path crosses a list makes an update delete the old values.
//! - GetFunction returns `Layers` as strings, and S3 selects an operation by the first query key that it does not know.
//! - A profile's `time-scale` is not limited like the flag.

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

pub use self::admin::{
    Admin, AdminError, CallFilter, CallView, Check, DriftChange, Imported, RequestAction, RequestFilter, RequestView,
    ResourceFilter, ResourceLocation, ResourceView, RuleView,
};
pub use self::api::error::{ApiError, Code};
pub use self::api::handler_error::HandlerErrorCode;
pub use self::clock::Clock;
pub use self::codec::text::decode as decode_text;
pub use self::config::function_rule::{CfnResponse, CfnStatus, FunctionAction, FunctionError, FunctionRule};
pub use self::config::json_schemas::json_schemas;
pub use self::config::service_data::file::Latencies;
pub use self::config::{
    AdminAccess, Auth, Coerce, Conditional, ConflictReporting, Credential, Credentials, Defaults, Denial, Detail,
    Durability, FirstStatus, LogLimit, Nulls, OnReadOnly, Options, Profile, ProfileError, References, RetryAfter,
    SWITCHES, Switch, Switches, Throttle, TlsFiles, Unprovisionable,
};
pub use self::engine::bus::{Change, ResourceChange, Subscription};
pub use self::engine::store::Cause;
pub use self::engine::store::token::Token;
pub use self::error::{EmulatorError, SchemaReport};
pub use self::faults::action::Class;
pub use self::faults::{Action, Glob, Operations, Per, Rule, RuleId, Selector, Span};
pub use self::model::synthesize::sample::Size;
pub use self::model::update::SideEffect;
pub use self::schema::library::SchemaSource;
pub use self::schema::report::{TypeReport, check_schemas};
pub use self::server::{Emulator, EmulatorBuilder};
