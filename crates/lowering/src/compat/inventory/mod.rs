//! A reviewable record of the package's API, which [`crate::compat::changes`] compares between versions.

mod format;
pub mod package_schema;

pub(crate) use format::map_tokens;
pub use format::{InventoryError, LEFT_OUT};

use litemap::LiteMap;
use std::collections::{BTreeMap, BTreeSet};

/// Properties by SDK name.
pub type Members = LiteMap<String, PropertyFacts>;

/// The API of one version of the package.
///
/// An inventory built from a package schema or a name lock has default values for the facts that its source lacks.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct Inventory {
    /// Resources by token.
    pub resources: BTreeMap<String, ResourceFacts>,
    /// Object and enum types by token.
    pub types: BTreeMap<String, TypeFacts>,
    /// Tokens of the functions other than getters.
    pub functions: BTreeSet<String>,
    /// Skip reasons by type name, or by file name if the type is unknown.
    pub(crate) left_out: BTreeMap<String, String>,
}

/// One resource.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct ResourceFacts {
    /// CloudFormation type name; `None` for the hand-written ones.
    pub(crate) cfn_type: Option<String>,
    /// Token of the getter, when there is one.
    pub(crate) getter: Option<String>,
    /// SDK paths of the identifier's parts, in order.
    pub(crate) identifier: Vec<String>,
    /// Top-level properties by SDK name.
    pub properties: Members,
    /// SDK paths whose change replaces the resource.
    pub(crate) create_only: BTreeSet<String>,
    /// SDK paths that the service sets.
    pub(crate) read_only: BTreeSet<String>,
    /// SDK paths that are never read back.
    pub(crate) write_only: BTreeSet<String>,
}

/// One property, of a resource or of an object type.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct PropertyFacts {
    /// CloudFormation name.
    pub cfn_name: String,
    /// Type notation: `string`, `[T]` for lists, `{T}` for maps, `(A|B)` for unions, `#token` for named types.
    pub ty: String,
    /// Whether programs may set it. Always true in object types.
    pub input: bool,
    /// Whether programs must set it.
    pub required: bool,
    /// Whether it is a required output. Always false in object types.
    pub always: bool,
    /// Whether it has `replaceOnChanges`. Only set in object types; resources use [`ResourceFacts::create_only`].
    pub replaces: bool,
}

/// One named type.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum TypeFacts {
    /// Properties by SDK name.
    Object(Members),
    /// Member names by value; an empty name means that SDKs derive one.
    Enum(LiteMap<String, String>),
}

/// The tokens in a type, in order.
pub(crate) fn tokens_in(ty: &str) -> Vec<&str> {
    ty.split('#').skip(1).map(|rest| rest.split(['|', ')', ']', '}']).next().unwrap_or(rest)).collect()
}

/// The module of a token, which is its middle part.
pub(crate) fn module_of(token: &str) -> &str {
    token.split(':').nth(1).unwrap_or_default()
}
