//! Makes the code that `pulumi import` prints run with a published SDK.
//!
//! The engine prints the inputs that Read returns, with the types of the served schema. Under the version of a published
//! SDK, an import outside a YAML project omits the inputs listed in [`missing`], and the schema replaces the types listed
//! there. The schema keeps every resource and input, because YAML programs use them without an SDK.
//!
//! The table describes one SDK version. Under a newer one, an import omits nothing, as with the Go provider. The schema
//! then still replaces the types that no SDK up to that version has gained, which are nearly all listed enums. So both a
//! newer and an older SDK may lack a printed name. A new value of an enum that the SDK has is printed as it is, and needs a
//! newer SDK. A binary that runs from `PATH`, or under one of this provider's own versions, changes nothing, as a
//! generated SDK needs.

use std::path::Path;

use semver::Version;

use crate::pulumi_files;

pub(crate) mod import;
mod missing;
pub(crate) mod schema;

/// This provider's patch numbers start here.
const FIRST_OWN_PATCH: u64 = 1000;

/// The version of the Go provider for which the directory of `program` is named, in the plugin cache or in a project.
pub(crate) fn served_by(program: &Path) -> Option<Version> {
    program.parent().and_then(directory_version).filter(has_version)
}

/// The version in the name of a plugin's directory.
pub(crate) fn directory_version(directory: &Path) -> Option<Version> {
    Version::parse(directory.file_name()?.to_str()?.strip_prefix("resource-aws-native-v")?).ok()
}

/// Whether a version is one of the Go provider and its SDKs.
pub(crate) fn has_version(version: &Version) -> bool {
    version.patch < FIRST_OWN_PATCH
}

/// The version of the newest published SDK that is known to lack the resource, if it does.
pub(crate) fn version_without(token: &str) -> Option<&'static str> {
    missing::Missing::load().lacks_resource(token).then_some(missing::SDK_VERSION)
}

/// Whether the project around the working directory, which the engine sets, is a YAML program and so has no SDK.
pub(crate) fn is_yaml_project() -> bool {
    let file = pulumi_files::nearest(&std::env::current_dir().unwrap_or_default(), "Pulumi");
    let project = file.and_then(|file| pulumi_files::read::<serde_json::Value>(&file).ok());
    project.is_some_and(|project| project["runtime"] == "yaml" || project["runtime"]["name"] == "yaml")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_versions_of_the_go_provider_select_the_published_sdk() {
        for (directory, expected) in [
            ("resource-aws-native-v1.84.0", true),
            ("resource-aws-native-v0.100.1", true),
            ("resource-aws-native-v1.90.0", true),
            ("resource-aws-native-v1.85.0", true),
            ("resource-aws-native-v1.85.1000", false),
            (concat!("resource-aws-native-v", env!("CARGO_PKG_VERSION")), false),
            ("resource-aws-native-vnext", false),
            ("bin", false),
        ] {
            assert_eq!(served_by(&Path::new(directory).join("plugin")).is_some(), expected, "{directory}");
        }
    }
}
