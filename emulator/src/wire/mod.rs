//! HTTP types shared by all services: bodies, responses, callers and signatures.

pub(crate) mod body;
pub(crate) mod caller;
pub(crate) mod form;
pub(crate) mod host;
pub(crate) mod response;
pub(crate) mod session;
pub(crate) mod signature;
pub(crate) mod xml;
