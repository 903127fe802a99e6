//! Applies fault rules to calls.
//!
//! Rules are evaluated inside transactions, so their counters are persisted with the state. Random values derive from
//! the content of the call, so they do not depend on how different calls interleave.

mod call_errors;
mod connection;
mod reads;
mod requests;
pub(crate) mod rules;
mod token_bucket;

use std::time::{Duration, SystemTime};

pub(crate) use self::call_errors::{admit, handler};
pub(crate) use self::connection::connection_fault;
pub(crate) use self::reads::{apply_variations, read_fault, rejected_readback};
pub(crate) use self::requests::modify_plan;
pub(crate) use self::rules::Rules;
use crate::api::error::ApiError;
use crate::api::handler_error::MessageContext;
use crate::api::scope::Scope;
use crate::entropy::Digest;

/// A call, as fault rules see it.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Subject<'a> {
    /// For example `CreateResource`, or `sts:AssumeRole` for a companion service.
    pub(crate) operation: &'a str,
    /// Empty for calls without a type.
    pub(crate) type_name: &'a str,
    pub(crate) scope: &'a Scope,
    /// The primary identifier if known, otherwise the identifier in the request.
    pub(crate) identifier: Option<&'a str>,
    /// A digest of the call's content, including its desired state, patch, list inputs or request token.
    pub(crate) digest: Digest,
    pub(crate) now: SystemTime,
}

impl<'a> Subject<'a> {
    pub(crate) fn message_context(&self) -> MessageContext<'a> {
        let action = match self.operation {
            "CreateResource" => "CREATE",
            "UpdateResource" => "UPDATE",
            "DeleteResource" => "DELETE",
            "ListResources" => "LIST",
            _ => "READ",
        };
        MessageContext { type_name: self.type_name, identifier: self.identifier.unwrap_or_default(), action }
    }
}

/// Whether a call may execute.
#[derive(Debug)]
pub(crate) enum Admission {
    Pass,
    /// The error and its HTTP status.
    Error(ApiError, u16),
}

/// The effect of fault rules on one read.
#[derive(Debug, PartialEq)]
pub(crate) enum ReadFault {
    AsIs,
    Missing,
    /// The previous model, returned instead of the stored one.
    Stale(Box<str>),
    With(Vec<ReadVariation>),
}

/// A change to the presentation of a model in a read.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum ReadVariation {
    Sparse,
    Reorder,
    Recase { paths: Vec<String>, to_upper: bool },
}

/// A fault on the connection.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum ConnectionFault {
    Delay(Duration),
    /// Executes the call, waits this much real time, then closes the connection.
    Hang(Duration),
    /// Resets the connection before the call takes effect.
    Reset,
    /// Resets the connection after the call takes effect.
    ResetAfter,
    Truncate {
        bytes: usize,
    },
    /// Executes the call twice and sends the second response.
    Twice,
}
