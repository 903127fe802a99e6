//! The Cloud Control API model: operations, request members, error codes and scopes.

pub(crate) mod error;
pub(crate) mod handler_error;
pub(crate) mod members;
pub(crate) mod name;
pub(crate) mod scope;

/// The API names of all operations.
pub(crate) const NAMES: [&str; 8] = [
    "CreateResource",
    "GetResource",
    "UpdateResource",
    "DeleteResource",
    "ListResources",
    "GetResourceRequestStatus",
    "ListResourceRequests",
    "CancelResourceRequest",
];
