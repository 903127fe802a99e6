//! Compiles only if every public path of release 1.85.0 still resolves.

#![allow(unused_imports, reason = "importing is the test")]

use tests::architecture::{ALLOWED as _, IMPURE_DEPENDENCIES as _, PURE as _, WIRE_FOLDERS as _};
use tests::bench::generator::{Run as _, printed as _, run as _};
use tests::bench::provider::Provider as _;
use tests::bench::table::{Row as _, render as _};
use tests::bench::{cpu_nanoseconds as _, median as _, memory_kib as _};
use tests::binaries::{built as _, repository as _, tools as _};
use tests::cloud::{ACCOUNT as _, Cloud as _, Met as _, Seen as _, Weather as _};
use tests::endpoint::{Endpoint as _, Manner as _};
use tests::engine_child::{Engine as _, family as _, lives as _, plugin_behind as _, plugins as _, signal as _};
use tests::fuzz::codec::run as _;
use tests::fuzz::convert::run as _;
use tests::fuzz::driver::{Search as _, search as _};
use tests::fuzz::identifiers::run as _;
use tests::fuzz::patch::run as _;
use tests::fuzz::paths::run as _;
use tests::fuzz::rpc::run as _;
use tests::fuzz::{TARGETS as _, Target as _};
use tests::interop::{Interop as _, PUBLISHED as _};
use tests::kills::point::{Moment as _, Point as _, Step as _, Victim as _};
use tests::kills::run as _;
use tests::kills::tally::{Outcome as _, Tally as _};
use tests::literals::{below as _, of as _};
use tests::load::client::Client as _;
use tests::load::phases::{Load as _, TYPE as _};
use tests::load::{Figures as _, Measured as _};
use tests::ministack::Ministack as _;
use tests::plan::{Plan as _, Step as _};
use tests::provider::{Client as _, Process as _, properties as _, structure as _};
use tests::proxy::{Call as _, Listener as _, Phase as _, Proxy as _, Verdict as _};
use tests::random::Random as _;
use tests::sandbox::{Said as _, Sandbox as _};
use tests::scale::{Cost as _, Costs as _, Side as _, measure as _, table as _};
use tests::soak::{Outcome as _, soak as _};
use tests::story::{
    API_KEY as _, DB_PASSWORD as _, Evidence as _, Story as _, resources as _, tell as _, tell_briefly as _,
    tell_under as _,
};
use tests::table::{known_tests as _, problems as _, rows as _};
