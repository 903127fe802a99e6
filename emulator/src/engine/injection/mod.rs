//! Applies fault rules to calls.
//!
//! Rules are evaluated inside the transaction of the call, so their counters are persisted with the state. Random
//! values derive from the content of the call, so a run is reproducible however its calls interleave.

mod call_errors;
mod connection;
mod reads;
mod requests;
pub(crate) mod rules;
mod token_bucket;

use std::time::{Duration, SystemTime};

pub(crate) use call_errors::{front, handler};
pub(crate) use connection::on_the_wire;
pub(crate) use reads::{in_form, reading, refuses_readback};
pub(crate) use requests::shape;
pub(crate) use rules::Rules;

use crate::api::error::ApiError;
use crate::api::handler_error::Matter;
use crate::api::scope::Scope;
use crate::entropy::Digest;

/// What a rule is asked about: one call.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Subject<'a> {
    /// `CreateResource`, or `sts:AssumeRole` of another service.
    pub(crate) operation: &'a str,
    /// Empty for calls that name no type.
    pub(crate) type_name: &'a str,
    pub(crate) scope: &'a Scope,
    /// As the caller wrote it, or the primary identifier where it is known.
    pub(crate) identifier: Option<&'a str>,
    /// The content of the call: desired state, patch or token.
    pub(crate) digest: Digest,
    pub(crate) now: SystemTime,
}

impl<'a> Subject<'a> {
    /// The same for the default texts of handler errors.
    pub(crate) fn matter(&self) -> Matter<'a> {
        let action = match self.operation {
            "CreateResource" => "CREATE",
            "UpdateResource" => "UPDATE",
            "DeleteResource" => "DELETE",
            "ListResources" => "LIST",
            _ => "READ",
        };
        Matter { type_name: self.type_name, identifier: self.identifier.unwrap_or_default(), action }
    }
}

/// What becomes of a call before anything of it is looked at.
#[derive(Debug)]
pub(crate) enum Front {
    Pass,
    /// The error, and the HTTP status that it is sent with.
    Error(ApiError, u16),
}

/// What a read sees of a resource.
#[derive(Debug, PartialEq)]
pub(crate) enum Reading {
    AsIs,
    Missing,
    /// This model instead of the stored one.
    Text(Box<str>),
    With(Vec<ReadForm>),
}

/// How a model that is read differs from the stored one in form only.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum ReadForm {
    Sparse,
    Reorder,
    Recase { paths: Vec<String>, to_upper: bool },
}

/// What happens to the connection instead of, or beside, the answer.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum WireFault {
    Delay(Duration),
    /// After the call took effect, for this much real time; then the connection ends.
    Hang(Duration),
    /// Before the call took effect.
    Reset,
    /// After it did: the answer is lost.
    ResetAfter,
    Truncate {
        bytes: usize,
    },
    /// The call is executed twice and the second answer sent.
    Twice,
}
