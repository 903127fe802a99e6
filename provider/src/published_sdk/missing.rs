//! The resources, inputs and types that the published SDK lacks. `make check-published` verifies the table.

use std::collections::BTreeMap;

use lowering::package::tokens::PACKAGE;

/// The SDK version that the table describes.
pub(super) const SDK_VERSION: &str = "1.84.0";

const TABLE: &str = include_str!("../../compat/missing-from-published-sdk.tsv");

/// The rows of the table: the remaining columns by name.
pub(super) struct Missing(BTreeMap<&'static str, &'static str>);

/// The type that the served schema has in place of one that the SDK lacks.
pub(super) enum Substitute {
    String,
    Any,
    /// The SDK's token for the same object type.
    Renamed(String),
}

impl Missing {
    pub(super) fn load() -> Self {
        Self(TABLE.lines().filter(|line| !line.starts_with('#')).filter_map(|line| line.split_once('\t')).collect())
    }

    fn kind(&self, token: &str) -> Option<&'static str> {
        self.0.get(token.strip_prefix(PACKAGE)?.strip_prefix(':')?).copied()
    }

    pub(super) fn lacks_resource(&self, token: &str) -> bool {
        self.kind(token) == Some("resource")
    }

    pub(super) fn lacks_input(&self, owner: &str, name: &str) -> bool {
        self.kind(&format!("{owner}.{name}")).is_some()
    }

    pub(super) fn substitute(&self, token: &str) -> Option<Substitute> {
        match self.kind(token)? {
            "enum" => Some(Substitute::String),
            "object" => Some(Substitute::Any),
            columns => columns.strip_prefix("object\t").map(|name| Substitute::Renamed(format!("{PACKAGE}:{name}"))),
        }
    }
}
