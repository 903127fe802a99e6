//! Service behavior that schemas do not describe, enabled by a profile's `model-facts`.
//!
//! | module | content |
//! |---|---|
//! | [`facts`] | the table of facts derived from recordings of real AWS |
//! | [`fill`] | defaults, names and list entries that the service adds |
//! | [`unique`] | values that only one resource can hold |

pub(crate) mod facts;
pub(crate) mod fill;
pub(crate) mod unique;
