//! Detects and classifies the API changes between two inventories.

mod behavior;
mod compare;
mod data_signs;
mod deployment;
mod kind;
mod markdown;
mod marks;
mod removed_types;
mod renames;
mod review;
mod rows;
mod stack;
mod unions;

pub use kind::{Impact, Kind};
pub use review::Review;
pub use stack::StackReport;

use crate::compat::inventory::module_of;
use serde::Serialize;

/// The kind of baseline, which determines what can be compared.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Base {
    /// An inventory, which supports every comparison.
    Inventory,
    /// A package schema, which lacks CloudFormation names and most path lists.
    PackageSchema,
    /// A name lock, which has only names.
    NameLock,
}

impl Base {
    /// Describes the limits of a comparison with this baseline.
    pub(crate) fn limits(self) -> Option<&'static str> {
        match self {
            Base::Inventory => None,
            Base::PackageSchema => Some(
                "The base is a package schema. It states no CloudFormation names, no read-only or write-only paths, \
                 and create-only paths only where it marks them, so renames of resources and properties show as \
                 removed and added, and the other marks are not compared.",
            ),
            Base::NameLock => Some(
                "The base is a name lock. It states names alone, so types, flags and identifiers are not compared.",
            ),
        }
    }
}

/// One change.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Change {
    /// The module, which is the token's middle part.
    pub(crate) module: String,
    /// The effect on programs.
    pub(crate) impact: Impact,
    /// The kind of change.
    pub kind: Kind,
    /// The resource, type or function. For a rename, the new token.
    pub token: String,
    /// The affected property, path or enum value.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) path: Option<String>,
    /// The old value, if relevant.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub before: Option<String>,
    /// The new value, if relevant. For a removed resource, the reason that its schema was skipped.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub after: Option<String>,
    /// The consequence for users.
    pub(crate) why: &'static str,
}

impl Change {
    fn new(kind: Kind, token: &str) -> Change {
        Change {
            module: module_of(token).to_owned(),
            impact: kind.impact(),
            kind,
            token: token.to_owned(),
            path: None,
            before: None,
            after: None,
            why: kind.why(),
        }
    }

    fn at(self, path: &str) -> Change {
        Change { path: Some(path.to_owned()), ..self }
    }

    fn with_values(self, before: &str, after: &str) -> Change {
        let given = |text: &str| (!text.is_empty()).then(|| text.to_owned());
        Change { before: given(before), after: given(after), ..self }
    }

    /// The token with the path: `aws-native:s3:Bucket.bucketName`.
    pub fn place(&self) -> String {
        match &self.path {
            Some(path) => format!("{}.{path}", self.token),
            None => self.token.clone(),
        }
    }
}

/// All changes between a base and a run.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Changes {
    /// The kind of baseline.
    pub base: Base,
    /// See [`Base::limits`].
    #[serde(skip_serializing_if = "Option::is_none")]
    pub limits: Option<&'static str>,
    /// The changes in order of module, with breaking ones first within each module.
    pub changes: Vec<Change>,
}

impl Changes {
    /// The changes that break programs.
    pub fn breaking(&self) -> impl Iterator<Item = &Change> {
        self.changes.iter().filter(|change| change.impact == Impact::Breaking)
    }
}
