//! The name lock: every published name and its owner.
//!
//! A resource that wants a locked token gets the next free name instead. Removed names stay locked, so that they never
//! change meaning. See `docs/dev/names.md`.
//!
//! The naming rules alone cannot promise that, because AWS keeps adding schemas that want the same names. For example,
//! `AWS::Zoo::Cage` has a definition `Door`, published as the type `zoo:CageDoor`. A new resource `AWS::Zoo::CageDoor`
//! would collide with it in the Go SDK, so the resource becomes `CageDoor2`, with the alias `CageDoor`.

mod aliases;
mod claims;
mod consistency;
mod format;
mod resolve;
mod update;

pub use claims::{Claim, Claims};
pub use consistency::Disagreement;
pub use format::NameLockError;
pub(crate) use resolve::{NameStatus, Resolver};
pub use update::Forgotten;

use litemap::LiteMap;
use std::collections::BTreeMap;

/// All published names, by module.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct NameLock {
    /// The modules.
    pub modules: BTreeMap<String, LockedModule>,
}

/// The names of a module; each is the last part of a token.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct LockedModule {
    /// Functions other than getters. The value is true for removed ones.
    pub(crate) functions: BTreeMap<String, bool>,
    /// Resources.
    pub resources: BTreeMap<String, LockedResource>,
    /// Object and enum types.
    pub types: BTreeMap<String, LockedType>,
}

/// A resource.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct LockedResource {
    /// The owning CloudFormation type, or `None` for a hand-written resource.
    pub(crate) cfn_type: Option<String>,
    /// The getter's name, if one was ever published.
    pub(crate) getter: Option<String>,
    /// CloudFormation names by SDK name.
    pub(crate) properties: LockedMembers,
    /// Whether it is no longer published.
    pub gone: bool,
}

/// An object or enum type.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct LockedType {
    /// Object or enum.
    pub(crate) kind: TypeKind,
    /// The owning resources. Empty for a hand-written type.
    pub(crate) claims: Claims,
    /// For an object, CloudFormation names by SDK name. For an enum, member names by value.
    pub members: LockedMembers,
    /// Whether it is no longer published.
    pub(crate) gone: bool,
}

/// The kind of a named type.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum TypeKind {
    /// An object.
    Object,
    /// An enum.
    Enum,
}

/// Locked properties or enum members. A compact map, because there are tens of thousands.
pub type LockedMembers = LiteMap<String, Member>;

/// A locked property or enum member.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Member {
    /// The property's CloudFormation name, or the enum member's name.
    pub text: String,
    /// Whether it is no longer published.
    pub gone: bool,
}

/// Splits a token into module and name.
pub(super) fn parts(token: &str) -> Option<(&str, &str)> {
    let mut parts = token.splitn(3, ':').skip(1);
    parts.next().zip(parts.next())
}
