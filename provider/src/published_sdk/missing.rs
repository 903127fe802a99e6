//! The resources, inputs and enums that the published SDK lacks. `make check-published` verifies the table.

use std::collections::BTreeMap;

use lowering::package::tokens::PACKAGE;

/// The SDK version that the table describes.
pub(super) const SDK_VERSION: &str = "1.84.0";

const TABLE: &str = include_str!("../../compat/missing-from-published-sdk.tsv");

/// The rows of the table: the kind of each name.
pub(super) struct Missing(BTreeMap<&'static str, &'static str>);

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

    pub(super) fn lacks_enum(&self, token: &str) -> bool {
        self.kind(token) == Some("enum")
    }
}
