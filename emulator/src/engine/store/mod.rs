//! The in-memory store of resources, requests, client tokens and counters. Calls access it through [`Txn`].

pub(crate) mod record;
pub(crate) mod request;
pub(crate) mod resource;
pub(crate) mod resource_table;
pub(crate) mod state;
#[cfg(test)]
mod tests;
pub(crate) mod token;
pub(crate) mod txn;

use serde::{Deserialize, Serialize};

pub(crate) use self::request::{ClientToken, Operation, Request, Status};
pub(crate) use self::resource::{NewResource, ReadLag, Resource};
pub(crate) use self::state::State;
pub(crate) use self::token::Token;
pub(crate) use self::txn::{CallTrace, Txn};
use crate::api::name::Name;

/// The key of a resource table. The region is empty for global types.
#[derive(Debug, Clone, PartialEq, Eq, Hash, PartialOrd, Ord, Serialize, Deserialize)]
pub(crate) struct TableKey {
    pub(crate) account: Name,
    pub(crate) region: Name,
    pub(crate) type_name: Name,
}

/// The newest state version that a call read or wrote. It must be durable before the response is sent.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord)]
#[must_use]
pub(crate) struct RequiredVersion(pub(crate) u64);

/// The source of a change.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub enum Cause {
    /// An accepted request.
    Request(Token),
    /// The admin API, including the reset that precedes an import.
    Admin,
    /// Never published: the resources that a snapshot adds produce no changes.
    Import,
    /// A companion service.
    Service,
}
