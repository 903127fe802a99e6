//! Packages that Parameterize builds from a user's schemas, and slim SDKs.

mod formats;
mod parameterize;
mod slow;
