//! The resources, inputs and types that the published SDK lacks. `make check-published` verifies the table.

use std::collections::BTreeMap;

use lowering::package::tokens::PACKAGE;
use semver::Version;

/// The SDK version that the table describes.
pub(super) const SDK_VERSION: &str = "1.84.0";

const TABLE: &str = include_str!("../../compat/missing-from-published-sdk.tsv");

/// The types of [`TABLE`] that a later SDK has, each with that SDK's version.
const ADDED_TYPES: &str = include_str!("../../compat/added-to-published-sdk.tsv");

/// Whether the resources and inputs of the table are known to be missing from an SDK.
pub(super) fn describes(sdk: &Version) -> bool {
    Version::parse(SDK_VERSION).is_ok_and(|version| *sdk <= version)
}

fn rows(table: &'static str) -> impl Iterator<Item = (&'static str, &'static str)> {
    table.lines().filter(|line| !line.starts_with('#')).filter_map(|line| line.split_once('\t'))
}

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
        Self(rows(TABLE).collect())
    }

    /// Without the types that this SDK has gained.
    pub(super) fn from_sdk(sdk: &Version) -> Self {
        let mut missing = Self::load();
        for (name, _) in rows(ADDED_TYPES).filter(|(_, since)| Version::parse(since).is_ok_and(|since| *sdk >= since)) {
            missing.0.remove(name);
        }
        missing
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

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_added_type_is_a_listed_one_that_a_later_sdk_has() {
        for (name, since) in rows(ADDED_TYPES) {
            let (token, since) = (format!("{PACKAGE}:{name}"), Version::parse(since).unwrap());
            let earlier = Version::new(since.major, since.minor - 1, 0);
            assert!(!describes(&since) && Missing::from_sdk(&earlier).substitute(&token).is_some(), "{name}");
            assert!(Missing::from_sdk(&since).substitute(&token).is_none(), "{name}");
        }
    }
}
